import { dequal } from 'dequal'
import { BLANK_LESSON } from '#content/lessons/lesson.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { resetStageTool, setSelection } from '#services/selection/selection.ts'
import {
  type MirroredStep,
  openSpeakerWindowChannel,
  type PresentationStatus,
  type PresenterCommand,
  type SpeakerWindowChannel,
} from './channel.ts'

/**
 * Keeps `run` in sync with the audience window of presentation `id`, and forwards local edits and answers to that
 * window. Returns the channel; closing it stops the mirroring.
 */
export function mirrorPresentation(
  run: Run,
  id: string,
  onStatus: (status: PresentationStatus) => void,
): SpeakerWindowChannel<PresenterCommand> {
  const store = getLessonStore(run)
  let mirrored: MirroredStep | null = null
  const channel = openSpeakerWindowChannel('audience', id, (status) => {
    if (status === 'ping') return channel.send({ kind: 'hello' })
    mirrored = status.current
    showPosition(run, status)
    showStep(run, mirrored)
    onStatus(status)
  })
  const stopForwardingEdits = run.state.subscribe(({ operations }, before) => {
    if (operations === before.operations) return
    // The lesson store has just started over with the new scenario.
    showStep(run, mirrored)
    const step = operations.at(-1)
    if (step === undefined || operations.length <= before.operations.length) return
    channel.send({ kind: 'edit', step })
    if (mirrored?.attempt == null) return
    // As in the audience window, a move toward a goal uses up the selection.
    setSelection(run, null)
    resetStageTool(run)
  })
  const stopForwardingAnswers = store.subscribe(({ lesson, chosenAnswers, isAnswerRevealed }, before) => {
    const isChange = lesson === before.lesson && chosenAnswers !== before.chosenAnswers
    if (isChange && chosenAnswers !== mirrored?.chosenAnswers)
      channel.send({ kind: 'answer', chosenAnswers, isAnswerRevealed })
  })
  channel.send({ kind: 'hello' })
  return {
    send: channel.send,
    close() {
      stopForwardingEdits()
      stopForwardingAnswers()
      channel.close()
    },
  }
}

function showPosition(run: Run, { scenario, position }: PresentationStatus): void {
  const isSame =
    scenario === null ||
    dequal(pickSimulationConfig(scenario), pickSimulationConfig(run.state.getState().scenario))
  if (isSame) return void run.player.seek(position)
  const { at, skip } = position
  void run.open({ ...scenario, view: { ...scenario.view, at, skip, selection: null } })
}

/** Gives the run a lesson of only the audience's step, so that the picture has the same marks and controls. */
function showStep(run: Run, mirrored: MirroredStep | null): void {
  const store = getLessonStore(run)
  const rest = { opened: null, detourFrom: null }
  if (mirrored === null) return store.setState({ ...rest, lesson: BLANK_LESSON, index: -1, attempt: null })
  const { step, ...progress } = mirrored
  const steps = [{ ...step, scene: run.state.getState().scenario }]
  const { lesson } = store.getState()
  // Every status message brings a new copy.
  const shown = dequal(lesson.steps, steps) ? lesson : { ...BLANK_LESSON, steps }
  store.setState({ ...rest, ...progress, lesson: shown, index: 0 })
}

/** Returns the parts of a scenario that determine its history. */
const pickSimulationConfig = ({ seed, servers, settings, initial, script }: Scenario) => ({
  seed,
  servers,
  settings,
  initial,
  script,
})
