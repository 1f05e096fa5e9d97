import { dequal } from 'dequal'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import { resetStageTool, setSelection } from '#services/selection/selection.ts'
import { getTourStore } from '#services/tour/tour.ts'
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
  const tour = getTourStore(run)
  let mirrored: MirroredStep | null = null
  const channel = openSpeakerWindowChannel('audience', id, (status) => {
    if (status === 'ping') return channel.send({ kind: 'hello' })
    mirrored = status.current
    showPosition(run, status)
    showStep(run, mirrored)
    onStatus(status)
  })
  const stopForwardingEdits = run.state.subscribe(({ steps }, before) => {
    if (steps === before.steps) return
    // The tour store has just started over with the new scenario.
    showStep(run, mirrored)
    const step = steps.at(-1)
    if (step === undefined || steps.length <= before.steps.length) return
    channel.send({ kind: 'edit', step })
    if (mirrored?.attempt == null) return
    // As in the audience window, a move toward a goal uses up the selection.
    setSelection(run, null)
    resetStageTool(run)
  })
  const stopForwardingAnswers = tour.subscribe(({ entries, chosenAnswers, isAnswerRevealed }, before) => {
    const isChange = entries === before.entries && chosenAnswers !== before.chosenAnswers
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

const UNNAMED_PART = { title: '', notes: '', fragment: null }

/** Gives the run a tour of only the audience's step, so that the picture has the same marks and controls. */
function showStep(run: Run, mirrored: MirroredStep | null): void {
  const tour = getTourStore(run)
  const rest = { opened: null, detourFrom: null }
  if (mirrored === null) return tour.setState({ ...rest, entries: [], index: -1, attempt: null })
  const { step, omits, ...progress } = mirrored
  const { scenario } = run.state.getState()
  const { entries, scenes } = tour.getState()
  // Every status message brings a new copy.
  const isShown = entries.length === 1 && scenes[0] === scenario && dequal(entries[0]?.step, step)
  const shown = isShown
    ? {}
    : { scenes: [scenario], entries: [{ scene: 0, part: UNNAMED_PART, step, omits }] }
  tour.setState({ ...rest, ...shown, ...progress, index: 0 })
}

/** Returns the parts of a scenario that determine its history. */
const pickSimulationConfig = ({ seed, servers, settings, initial, script }: Scenario) => ({
  seed,
  servers,
  settings,
  initial,
  script,
})
