// The playback controls of a run: play, pause, speed, seeking, and jumping to the next event of some kind.
//
// Stepping and the other relative moves go through a queue, so that each of several rapid key presses starts where the
// previous one ended.

import type { Micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { findAdjacentRest } from '#engine/client/run/find-rest.ts'
import { prefersReducedMotion } from '#engine/client/run/frame-loop.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { AUTO_RATES, CONSTANT_RATES } from '#engine/client/run/state.ts'
import type { Landmark, WorkerRequestParams } from '#engine/protocol/protocol.ts'
import { showToast } from '../ui-state/ui-store.ts'

/**
 * Starts playback, unless the run has ended or its first frame has not arrived. It also starts in those cases if a
 * second run, which plays beside this one, has not ended.
 */
export function resumePlayback(run: Run): void {
  const { frame } = run.state.getState()
  const canContinue = frame !== null && frame.end === null
  if (canContinue || run.player.canPlayPastEnd()) run.player.play()
}

/** Pauses playback at the displayed time. */
export function pausePlayback(run: Run): void {
  run.player.pause()
}

/** Starts or pauses playback. Unlike `resumePlayback`, it also works while a scenario is loading. */
export function setPlaying(run: Run, playing: boolean): void {
  if (playing) run.player.play()
  else run.player.pause()
}

/**
 * Plays a run that the user has opened but has not asked to play. It pauses instead if `isWanted` is false or
 * the user prefers reduced motion.
 */
export function autoplay(run: Run, isWanted = true): void {
  setPlaying(run, isWanted && !prefersReducedMotion())
}

/**
 * Whether a run is playing continuously, as opposed to being paused or stepping to the next rest. Code that
 * interrupts playback should resume it afterward only if this was true.
 */
export function isPlayingOn(run: Run): boolean {
  const { playing, stepping } = run.state.getState()
  return playing && stepping === null
}

/** Pauses a playing run, or starts a paused one. */
export function togglePlayback(run: Run): void {
  if (run.state.getState().playing) pausePlayback(run)
  else resumePlayback(run)
}

/**
 * Whether a run is playing, and if not, who paused it: the user, a lesson's slide, or a lesson's goal. The user's own
 * pause outlasts an edit, whereas the other two end with the next edit.
 */
export type PlaybackStatus = 'playing' | 'pausedByUser' | 'pausedBySlide' | 'pausedByGoal'

/** Returns the playback status that the user sees. */
export const getPlaybackStatus = (run: Run): PlaybackStatus =>
  run.state.getState().playing ? 'playing' : getPausedStatusSource(run).get()

/** Lets whatever controls a run, such as a lesson or another window, supply its status while it is not playing. */
export function setPausedStatusSource(run: Run, get: () => PlaybackStatus): void {
  getPausedStatusSource(run).get = get
}

const getPausedStatusSource = memoizePerRun(() => ({ get: (): PlaybackStatus => 'pausedByUser' }))

/** Sets the playback speed, as a multiple of the default speed, which is called Auto. */
export function setPlaybackSpeed(run: Run, autoRate: number): void {
  run.state.setState({ autoRate, constantRate: null })
}

/** Switches to a constant speed, given as a fraction of real time. */
export function setConstantSpeed(run: Run, constantRate: number): void {
  run.state.setState({ autoRate: 1, constantRate })
}

/** Slows playback down by one notch (+1), or speeds it up by one (−1), if there is such a speed of the same kind. */
export function changePlaybackSpeed(run: Run, slowDownBy: 1 | -1): void {
  const { autoRate, constantRate } = run.state.getState()
  const findNext = (rates: readonly number[], current: number) =>
    (slowDownBy === 1 ? rates.findLast((rate) => rate < current) : rates.find((rate) => rate > current)) ??
    current
  if (constantRate === null) setPlaybackSpeed(run, findNext(AUTO_RATES, autoRate))
  else setConstantSpeed(run, findNext(CONSTANT_RATES, constantRate))
}

/** Cancels a long seek and any edits that wait for it, and pauses at the time simulated so far. */
export function cancelSeekAndPause(run: Run): void {
  run.dropQueuedActions()
  run.player.cancelSeek()
  pausePlayback(run)
}

/** Seeks to the simulated time `at` (µs) without pausing. */
export function seekToTime(run: Run, at: number): void {
  cancelQueuedMoves(run)
  showTime(run, at)
}

/**
 * Seeks without pausing to where playback at Auto speed would be after `viewingMs` milliseconds. Resolves
 * when that position is displayed.
 */
export function seekToViewingTime(run: Run, viewingMs: number): Promise<void> {
  cancelQueuedMoves(run)
  return run.player.seek({ schedule: run.player.schedule, viewingMs: Math.max(0, viewingMs) })
}

const showTime = (run: Run, at: number): void =>
  void run.player.seek({ kind: 'time', at: Math.max(0, Math.floor(at)) as Micros })

/** Pauses and seeks to the point at which the given number of events have happened. */
export function seekToEvent(run: Run, eventCount: number): void {
  cancelQueuedMoves(run)
  pausePlayback(run)
  void run.player.seek({ kind: 'events', eventCount: Math.max(0, eventCount) })
}

/**
 * Plays to the next rest and pauses there (1), or jumps back to the previous rest (−1). If nothing more will
 * happen in the run, it plays one round of heartbeats. If the user prefers reduced motion, it jumps instead
 * of playing. Resolves once the move has begun.
 * @param compared A second run that is shown beside this one on the same clock. Stepping stops at its rests
 * too.
 */
export function stepPlayback(run: Run, direction: 1 | -1, compared?: Run): Promise<void> {
  const { player, state } = run
  if (isPlayingOn(run)) pausePlayback(run)
  getAutoResumeState(run).resumesAfterEdit = false
  return enqueueMove(run, async (_, isCancelled) => {
    // If the previous press is still playing to its rest, › skips to that rest first, while ‹ abandons it.
    if (direction === 1 && state.getState().stepping !== null) player.skipToDestination()
    pausePlayback(run)
    await player.settled()
    const { now } = player
    const rest = await findAdjacentRest(run, direction, isCancelled, compared)
    const hasPlayedOn = state.getState().playing || player.now !== now
    if (isCancelled() || hasPlayedOn || state.getState().status.kind === 'failed') return
    if (direction === -1) return player.seek(rest)
    player.stepTo(rest)
    if (!prefersReducedMotion()) return
    player.skipToDestination()
    await player.settled()
  })
}

/** Pauses and moves one event forward (1) or backward (−1). Compared runs move by all the events of one instant. */
export function stepPlaybackByEvent(run: Run, by: 1 | -1): void {
  pausePlayback(run)
  void enqueueMove(run, (eventCount) => {
    if (run.player.follower !== null) return stepComparedRuns(run, by)
    // Playback can show an event in several stages. Partway through one, `eventCount` already includes that
    // event, so moving forward only finishes it.
    const isInsideEvent =
      run.player.seekTarget === null && run.player.getMoment()?.position.stage !== undefined
    const target = isInsideEvent && by === 1 ? eventCount : eventCount + by
    void run.player.seek({ kind: 'events', eventCount: Math.max(0, target) })
  })
}

/** Seeks to the next event of either run (1), or to just before the latest (−1). */
function stepComparedRuns(run: Run, by: 1 | -1): void {
  const frames = [run.player, run.player.follower].flatMap((player) => player?.getMoment()?.frame ?? [])
  const at =
    by === 1
      ? Math.min(...frames.map(({ nextEventAt }) => nextEventAt))
      : Math.max(...frames.map(({ lastEventAt }) => lastEventAt)) - 1
  if (at < 0) void run.player.seek({ kind: 'events', eventCount: 0 })
  else if (at < Infinity) showTime(run, at)
}

/** Moves the playhead by the given simulated time (µs). A negative value moves it backward. */
export function stepPlaybackByTime(run: Run, by: number): void {
  void enqueueMove(run, async (_, isCancelled) => {
    await run.player.settled()
    if (!isCancelled()) showTime(run, run.player.now + by)
  })
}

/** A kind of event to which the user can jump: an election, a commit, or an intervention (`act`). */
export type JumpTarget = Exclude<Landmark, 'notable'>

const NO_EARLIER_TARGET_TEXT: Readonly<Record<JumpTarget, string>> = {
  election: t('There is no earlier election.'),
  commit: t('There is no earlier commit.'),
  act: t('There is no earlier intervention.'),
}

/** The messages for a search ahead that found nothing up to `time`, in milliseconds. */
const NO_LATER_TARGET_TEXT: Readonly<Record<JumpTarget, (time: string) => string>> = {
  election: (time) => t('There are no more elections up to {time} ms.', { time }),
  commit: (time) => t('There are no more commits up to {time} ms.', { time }),
  act: () => t('There is no later intervention.'),
}

/**
 * Pauses and seeks to the next (1) or previous (−1) election, commit or intervention. Shows a
 * toast if there is none.
 */
export function seekToAdjacentEventOfKind(run: Run, target: JumpTarget, direction: 1 | -1): Promise<void> {
  pausePlayback(run)
  return enqueueMove(run, async (shownCount, isCancelled) => {
    // Compared runs show an instant whole, so a search backward starts at the first of its events.
    const { eventCountAtTime = 1 } = run.state.getState().frame ?? {}
    const skipsInstant = direction === -1 && run.player.follower !== null
    const from = skipsInstant ? shownCount - eventCountAtTime + 1 : shownCount
    const response = await findEvent(run, { target, from, direction }, isCancelled)
    if (response === null) return
    const { eventCount, searchedTo } = response
    if (eventCount !== null) void run.player.seek({ kind: 'events', eventCount })
    else if (direction === -1) showToast(NO_EARLIER_TARGET_TEXT[target])
    else showToast(NO_LATER_TARGET_TEXT[target](formatWholeMillis(searchedTo)))
  })
}

/** Formats a time in µs as a number of milliseconds, without the unit. */
export const formatWholeMillis = (time: Micros): string => (time / 1000).toFixed(0)

/** Runs a search in the worker to its end. Returns `null` if it is cancelled or the worker fails. */
export async function findEvent(run: Run, query: WorkerRequestParams['find'], isCancelled: IsCancelled) {
  for (;;) {
    const response = await run.request({ kind: 'find', ...query })
    if (response === null || isCancelled()) return null
    const { eventCount, searchedTo } = response
    // `'later'` means that the worker ran out of time. Repeating the request continues the search.
    if (eventCount !== 'later') return { eventCount, searchedTo }
  }
}

/** Pauses and seeks to the state before the first event. */
export function seekToStart(run: Run): void {
  seekToEvent(run, 0)
}

/** Pauses and seeks to the simulated time `at` (µs). */
export function pauseAtTime(run: Run, at: number): void {
  pausePlayback(run)
  seekToTime(run, at)
}

/**
 * Returns whether a queued move should be dropped, because the user has since jumped elsewhere or edited the
 * scenario.
 */
type IsCancelled = () => boolean

/**
 * Returns a run's queue of moves. `last` resolves when all of them are done. `seekCount` grows with each jump
 * to an absolute position, which cancels the moves that were queued before it.
 */
const getMoveQueue = memoizePerRun(() => ({
  last: Promise.resolve(),
  seekCount: 0,
}))

/** Resolves once the last of the queued moves has begun its seek. */
export const waitForQueuedMoves = (run: Run): Promise<void> => getMoveQueue(run).last

/** Drops the moves that have been requested but have not begun. Call it before seeking elsewhere. */
export function cancelQueuedMoves(run: Run): void {
  getMoveQueue(run).seekCount++
}

/**
 * Queues a move, such as "next event", so that rapid key presses all take effect.
 * @param move Performs the seek. It receives the position to start from, as a number of events.
 */
export function enqueueMove(
  run: Run,
  move: (eventCount: number, isCancelled: IsCancelled) => unknown,
): Promise<void> {
  const queue = getMoveQueue(run)
  const initialSeekCount = queue.seekCount
  const enqueue = () => {
    const { scenario } = run.state.getState()
    const isCancelled = () =>
      queue.seekCount !== initialSeekCount || run.state.getState().scenario !== scenario
    queue.last = queue.last.then(async () => {
      const eventCount = isCancelled() ? null : await getTargetEventCount(run)
      if (eventCount !== null && !isCancelled()) await move(eventCount, isCancelled)
    })
    return trackWork(queue.last)
  }
  // Let earlier edits finish before `enqueue` notes the scenario, so that only a later edit cancels the move.
  return new Promise((resolve) => run.afterQueuedActions(() => resolve(enqueue())))
}

/**
 * Returns the number of events at the position that playback shows or is seeking to, or `null` if there is no
 * frame.
 */
async function getTargetEventCount({ player, state }: Run): Promise<number | null> {
  const { seekTarget, follower } = player
  if (seekTarget?.kind === 'events' && follower === null) return seekTarget.eventCount
  await player.settled()
  if (follower !== null) await follower.settled()
  return state.getState().frame?.eventCount ?? null
}

/**
 * Pauses playback and resumes it after the next edit, giving the user time to act on an in-flight message.
 * Does nothing if already paused. A user who was stepping stays paused.
 */
export function pauseUntilNextEdit(run: Run): void {
  const { playing, stepping } = run.state.getState()
  if (!playing) return
  run.player.pause()
  getAutoResumeState(run).resumesAfterEdit = stepping === null
}

/** Returns the flag that `pauseUntilNextEdit` sets. The next edit, or pressing Play, clears it and resumes playback. */
const getAutoResumeState = memoizePerRun((run) => {
  const autoResume = { resumesAfterEdit: false }
  run.state.subscribe(({ playing, operations }, before) => {
    const wasEdited = operations !== before.operations
    if (autoResume.resumesAfterEdit && (playing || wasEdited)) {
      autoResume.resumesAfterEdit = false
      run.player.play()
    }
  })
  return autoResume
})

/** Removes all of a run's breakpoints. */
export function clearBreakpoints(run: Run): void {
  run.state.setState({ breakpoints: [] })
}
