// The speaker's end of the connection between a presentation's two windows. The audience window owns the simulation.
// The speaker window has a copy (`run`), which follows each status message. What the presenter does to that copy is
// forwarded, and the audience window then repeats it.

import { dequal } from 'dequal'
import { moveView, type Scenario } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getPlanStore } from '#services/actions/plan-state.ts'
import { type PlaybackStatus, pausePlayback, setPausedStatusSource } from '#services/actions/playback.ts'
import { hasUnfinishedActions } from '#services/actions/waiting-actions.ts'
import { closeWhy, getWhyStore, isWhyOpen } from '#services/actions/why.ts'
import { getLessonStore, type LessonState } from '#services/lesson-player/lesson-state.ts'
import { resetRingTool, setSelection } from '#services/selection/selection.ts'
import { getDebuggerStore } from '#ui/components/hooks/debugger-state.ts'
import {
  type OpenWhy,
  openSpeakerWindowChannel,
  type PresentationStatus,
  type PresenterCommand,
  type SpeakerWindowChannel,
} from './channel.ts'

/** The window at the other end of the channel. */
const PEER = 'audience'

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
  let isApplyingStatus = false
  let latestStatus: PresentationStatus | undefined
  // This copy stays paused, so have it report the audience window's playback status as its own. Until the first
  // message arrives, assume that playback is waiting at a slide.
  let playback: PlaybackStatus = 'pausedBySlide'
  setPausedStatusSource(run, () => playback)
  const showLesson = () => store.setState(toLocalLessonState(audienceState, { isSuspended }), true)
  const channel = openSpeakerWindowChannel(PEER, id, (status) => {
    // The audience window has just started or reloaded, so connect again.
    if (status === 'ping') return channel.send({ kind: 'hello' })
    channel.send({ kind: 'received' })
    if (status === 'busy') return latestStatus && onStatus(latestStatus)
    latestStatus = status
    const { lesson, ...progress } = status.lessonState ?? audienceState
    // Each message with a lesson state brings a new copy of the lesson. Keep the old object if the two are equal,
    // because lessons are compared by identity.
    audienceState = {
      ...progress,
      lesson: dequal(lesson, audienceState.lesson) ? audienceState.lesson : lesson,
    }
    isSuspended = status.isSuspended
    // The audience window knows nothing of the actions that wait here, so it stops at its slide.
    const hasReachedSlide = playback === 'playing' && status.playback === 'pausedBySlide'
    if (hasReachedSlide && hasUnfinishedActions(run)) channel.send({ kind: 'play' })
    playback = status.playback
    isApplyingStatus = true
    showPosition(run, status)
    getDebuggerStore(run).setState({ tab: status.debuggerTab })
    showLesson()
    showWhy(run, status.why)
    isApplyingStatus = false
    onStatus(status)
  })
  const stopForwardingEdits = run.state.subscribe(({ operations, isFrozen }, before) => {
    if (isFrozen !== before.isFrozen) channel.send({ kind: 'freeze', isFrozen })
    if (operations === before.operations) return
    // Opening or editing a scenario resets the lesson store, so restore the audience window's state.
    showLesson()
    const edit = operations.at(-1)
    const hasNewEdit = edit !== undefined && operations.length > before.operations.length
    if (!hasNewEdit) return
    channel.send({ kind: 'edit', edit })
    // While the presenter attempts a goal, each edit clears the selection and the tool, as it does in the audience
    // window.
    const isAttemptingGoal = !isSuspended && audienceState.attempt !== null
    if (!isAttemptingGoal) return
    setSelection(run, null)
    resetRingTool(run)
  })
  // An action that has to wait for a leader starts playback. Only the audience window may play, so pause this copy and
  // start playback there.
  const stopForwardingPlay = run.state.subscribe(({ playing }) => {
    if (!playing || !hasUnfinishedActions(run)) return
    pausePlayback(run)
    if (playback !== 'playing') channel.send({ kind: 'play' })
  })
  const stopForwardingPlans = getPlanStore(run).subscribe(({ plan }, before) => {
    // After Undo or Redo, the audience window brings its own copy of a plan back.
    const isNew = plan !== before.plan && typeof run.state.getState().operations.at(-1) === 'object'
    if (plan !== null && isNew) channel.send({ kind: 'plan', plan })
  })
  const stopForwardingAnswers = store.subscribe(({ lesson, chosenAnswers, isAnswerRevealed }, before) => {
    const hasAnswerChanged = lesson === before.lesson && chosenAnswers !== before.chosenAnswers
    const cameFromAudienceWindow = chosenAnswers === audienceState.chosenAnswers
    if (hasAnswerChanged && !cameFromAudienceWindow)
      channel.send({ kind: 'answer', chosenAnswers, isAnswerRevealed })
  })
  const stopForwardingWhy = getWhyStore(run).subscribe(({ isOpen, subject }, before) => {
    const hasChanged = isOpen !== before.isOpen || (isOpen && subject !== before.subject)
    if (hasChanged && !isApplyingStatus) channel.send({ kind: 'why', why: isOpen ? { subject } : null })
  })
  // A window that closes in the middle of a choice must not leave the projector standing still.
  const unfreeze = () => channel.send({ kind: 'freeze', isFrozen: false })
  addEventListener('pagehide', unfreeze)
  channel.send({ kind: 'hello' })
  return {
    send: channel.send,
    close() {
      stopForwardingEdits()
      stopForwardingPlay()
      stopForwardingPlans()
      stopForwardingAnswers()
      stopForwardingWhy()
      removeEventListener('pagehide', unfreeze)
      unfreeze()
      channel.close()
    },
  }
}

/**
 * Adapts the audience window's lesson state for use in this window.
 *
 * A lesson counts as suspended when the run's scenario is not the object in `opened`. Messages are cloned, so here that
 * would always be true. Without `opened`, a lesson never counts as suspended, so drop it unless the audience window is
 * suspended.
 */
const toLocalLessonState = (state: LessonState, { isSuspended }: { isSuspended: boolean }): LessonState => ({
  ...state,
  opened: isSuspended ? state.opened : null,
})

/** Shows the same answer to "Why?" as the audience window. */
function showWhy(run: Run, why: OpenWhy): void {
  const store = getWhyStore(run)
  if (why === null) return isWhyOpen(run) ? closeWhy(run) : undefined
  if (!isWhyOpen(run) || !dequal(why.subject, store.getState().subject))
    store.setState({ isOpen: true, ...why })
}

/** Brings `run` to the audience window's scenario and position. */
function showPosition(run: Run, { scenario: newScenario, position }: PresentationStatus): void {
  const hasSameHistory =
    newScenario === null ||
    dequal(pickSimulationConfig(newScenario), pickSimulationConfig(run.state.getState().scenario))
  if (hasSameHistory) void run.player.seek(position)
  else void run.open({ ...newScenario, view: moveView({ selection: null }, position) })
}

/** Returns the parts of a scenario that determine its history. */
const pickSimulationConfig = ({ seed, servers, settings, initial, script }: Scenario) => ({
  seed,
  servers,
  settings,
  initial,
  script,
})
