// The speaker's end of the connection between a presentation's two windows. The *audience window* on the projector owns
// the simulation. The *speaker window* has a copy (`run`), which follows each status message. What the presenter does
// to that copy is forwarded, and the audience window then repeats it.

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
  let audienceState = store.getState()
  let isSuspended = false
  let playback: PlaybackStatus = 'pausedBySlide'
  setPausedStatusSource(run, () => playback)
  // A lesson is *suspended* while the presenter tries something out. `isLessonSuspended` detects that by comparing the
  // run's scenario with `opened.scenario` by identity. Messages are cloned, so in this window the two always differ.
  // Clear `opened` unless the audience window is suspended, so that both windows get the same result.
  const showLesson = () =>
    store.setState({ ...audienceState, opened: isSuspended ? audienceState.opened : null }, true)
  const channel = openSpeakerWindowChannel('audience', id, (status) => {
    if (status === 'ping') return channel.send({ kind: 'hello' })
    const { lesson, ...progress } = status.lessonState ?? audienceState
    // Each message with a lesson state brings a new copy of the lesson. Keep the old object if the two are equal,
    // because lessons are compared by identity.
    audienceState = {
      ...progress,
      lesson: dequal(lesson, audienceState.lesson) ? audienceState.lesson : lesson,
    }
    isSuspended = status.isSuspended
    playback = status.playback
    showPosition(run, status)
    getDebuggerStore(run).setState({ tab: status.debuggerTab })
    showLesson()
    onStatus(status)
  })
  const stopForwardingEdits = run.state.subscribe(({ operations }, before) => {
    if (operations === before.operations) return
    // Opening or editing a scenario resets the lesson store, so restore the audience window's state.
    showLesson()
    const edit = operations.at(-1)
    const hasNewEdit = edit !== undefined && operations.length > before.operations.length
    if (!hasNewEdit) return
    channel.send({ kind: 'edit', step: edit })
    const isMoveTowardGoal = !isSuspended && audienceState.attempt !== null
    if (!isMoveTowardGoal) return
    // As in the audience window, a move toward a slide's goal clears the selection and the tool.
    setSelection(run, null)
    resetRingTool(run)
  })
  // An action that has to wait for a leader starts playback. Only the audience window may play, so pause this copy and
  // start playback there.
  const stopForwardingPlay = run.state.subscribe(({ playing }) => {
    if (!playing || getWaitingActionsStore(run).getState().actions.length === 0) return
    pausePlayback(run)
    if (playback !== 'playing') channel.send({ kind: 'command', id: 'time.play' })
  })
  const stopForwardingAnswers = store.subscribe(({ lesson, chosenAnswers, isAnswerRevealed }, before) => {
    const hasAnswerChanged = lesson === before.lesson && chosenAnswers !== before.chosenAnswers
    const cameFromAudienceWindow = chosenAnswers === audienceState.chosenAnswers
    if (hasAnswerChanged && !cameFromAudienceWindow)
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

/**
 * Brings `run` to the audience window's scenario and position. A *rest*, if the status has one, is a more exact place
 * at which playback has stopped, possibly partway through an event.
 */
function showPosition(run: Run, { scenario, position, step: rest }: PresentationStatus): void {
  const hasSameHistory =
    scenario === null ||
    dequal(pickSimulationConfig(scenario), pickSimulationConfig(run.state.getState().scenario))
  // A rest can be found only once its event has been simulated, so seek first if the run has not gotten that far.
  const needsSeek = rest === null || run.records.knownTo < rest.at
  if (!hasSameHistory)
    void run.open({ ...scenario, view: { ...scenario.view, ...position, selection: null } })
  else if (needsSeek) void run.player.seek(toRunPosition(position))
  if (rest !== null) run.withSettledFrame(() => void run.player.jumpToRest(rest.kind, rest))
}

/** Returns the parts of a scenario that determine its history. */
const pickSimulationConfig = ({ seed, servers, settings, initial, script }: Scenario) => ({
  seed,
  servers,
  settings,
  initial,
  script,
})
