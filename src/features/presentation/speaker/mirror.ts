import { dequal } from 'dequal'
import type { Scenario } from '#core/scenario/scenario.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import type { Run } from '#engine/client/run/run.ts'
import { type PlaybackStatus, pausePlayback, setPausedStatusSource } from '#services/actions/playback.ts'
import { getWaitingActionsStore } from '#services/actions/quick-actions.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { resetRingTool, setSelection } from '#services/selection/selection.ts'
import { getDebuggerStore } from '#ui/hooks/debugger-state.ts'
import {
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
  let mirrored = store.getState()
  let isSuspended = false
  let playback: PlaybackStatus = 'pausedBySlide'
  setPausedStatusSource(run, () => playback)
  // The run's scenario is a copy, so it is never the one in `opened`, and a lesson that has that counts as suspended.
  const showLesson = () => store.setState({ ...mirrored, opened: isSuspended ? mirrored.opened : null }, true)
  const channel = openSpeakerWindowChannel('audience', id, (status) => {
    if (status === 'ping') return channel.send({ kind: 'hello' })
    const { lesson, ...progress } = status.lessonState ?? mirrored
    // Every change of the state brings a new copy of the lesson.
    mirrored = { ...progress, lesson: dequal(lesson, mirrored.lesson) ? mirrored.lesson : lesson }
    isSuspended = status.isSuspended
    playback = status.playback
    showPosition(run, status)

    getDebuggerStore(run).setState({ tab: status.debuggerTab })
    showLesson()
    onStatus(status)
  })
  const stopForwardingEdits = run.state.subscribe(({ operations }, before) => {
    if (operations === before.operations) return
    // The lesson store has just started over with the new scenario.
    showLesson()
    const step = operations.at(-1)
    if (step === undefined || operations.length <= before.operations.length) return
    channel.send({ kind: 'edit', step })
    if (isSuspended || mirrored.attempt === null) return
    // As in the audience window, a move toward a goal uses up the selection.
    setSelection(run, null)
    resetRingTool(run)
  })
  // An action that waits for a leader starts playback, which belongs to the audience window.
  const stopForwardingPlay = run.state.subscribe(({ playing }) => {
    if (!playing || getWaitingActionsStore(run).getState().actions.length === 0) return
    pausePlayback(run)
    if (playback !== 'playing') channel.send({ kind: 'command', id: 'time.play' })
  })
  const stopForwardingAnswers = store.subscribe(({ lesson, chosenAnswers, isAnswerRevealed }, before) => {
    const isChange = lesson === before.lesson && chosenAnswers !== before.chosenAnswers
    if (isChange && chosenAnswers !== mirrored.chosenAnswers)
      channel.send({ kind: 'answer', chosenAnswers, isAnswerRevealed })
  })
  channel.send({ kind: 'hello' })
  return {
    send: channel.send,
    close() {
      stopForwardingEdits()
      stopForwardingPlay()
      stopForwardingAnswers()
      channel.close()
    },
  }
}

function showPosition(run: Run, { scenario, position, step }: PresentationStatus): void {
  const isSame =
    scenario === null ||
    dequal(pickSimulationConfig(scenario), pickSimulationConfig(run.state.getState().scenario))
  if (!isSame) void run.open({ ...scenario, view: { ...scenario.view, ...position, selection: null } })
  else if (step === null || run.records.knownTo < step.at) void run.player.seek(toRunPosition(position))
  // A stage can be found only once its event has been simulated.
  if (step !== null) run.withSettledFrame(() => void run.player.jumpToRest(step.kind, step))
}

/** Returns the parts of a scenario that determine its history. */
const pickSimulationConfig = ({ seed, servers, settings, initial, script }: Scenario) => ({
  seed,
  servers,
  settings,
  initial,
  script,
})
