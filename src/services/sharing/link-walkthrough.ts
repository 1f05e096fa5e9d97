// Plays or steps through a link's walkthrough. The recipient uses the ordinary playback controls, and this file makes
// them stop at the shared position.

import { createStore } from 'zustand/vanilla'
import { comparePositions, type PlaybackPosition } from '#analysis/story/position.ts'
import { type Micros, millis } from '#core/base/ids.ts'
import type { ScenarioViewState } from '#core/scenario/scenario.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { isBeforePosition } from '#engine/client/run/view-state.ts'
import { SMALLEST_LOG_WINDOW } from '#engine/protocol/protocol.ts'
import {
  cancelQueuedMoves,
  isPlayingOn,
  pausePlayback,
  seekToStart,
  setPlaying,
  setStepGuard,
  stepPlayback,
} from '../actions/playback.ts'
import { activeComparison } from '../ui-state/ui-store.ts'
import { playToView } from './link-introduction.ts'
import { findWalkthroughEnd, getLinkIntroductionStore, type LinkIntroduction } from './link-state.ts'

/** Returns the store that says whether the walkthrough is in progress. */
export const getWalkthroughStore = memoizePerRun(() => createStore(() => ({ isFollowing: false })))

/**
 * How far `offerWalkthrough` simulates to find a first beat. The shared position may be days of simulated
 * time away. If the recipient has canceled the long seek to it, the search must not do that same work again.
 */
const BEAT_SEARCH_LIMIT = millis(60_000)

/**
 * Offers the walkthrough once the run is displayed, unless no beat comes before the shared position. If playback is
 * before that position, as in a lead-in or after a reload, the walkthrough is in progress from there.
 */
export async function offerWalkthrough(run: Run, sharedView: ScenarioViewState): Promise<void> {
  const { player, records, state } = run
  const { openCount } = state.getState()
  const isScenarioReplaced = () => state.getState().openCount !== openCount
  const hasEarlierBeat = () => {
    // A long run discards its oldest facts, so `beats` may lack the earliest beats. In that case, assume
    // that there was one.
    if (records.evicted.facts > 0) return true
    const firstAt = player.schedule.beats[0]?.at
    if (firstAt === undefined) return false
    // A beat at exactly the shared time counts only if some of the events at that time have run by the shared
    // position.
    const includesEventsAtSharedTime = sharedView.skip !== 0
    return includesEventsAtSharedTime ? firstAt <= sharedView.at : firstAt < sharedView.at
  }
  if (sharedView.at === 0) return
  await player.settled()
  // Simulate ahead if no beat is known yet. After a reload, or with a lead-in, the displayed position
  // can lie before the first one.
  const searchEnd = Math.min(sharedView.at, BEAT_SEARCH_LIMIT) as Micros
  if (!hasEarlierBeat()) await run.simulateTo(searchEnd, () => isScenarioReplaced() || hasEarlierBeat())
  if (isScenarioReplaced() || !hasEarlierBeat()) return
  getLinkIntroductionStore(run).setState({ walkthroughEnd: sharedView })
  if (isBeforePosition(run, sharedView)) followWalkthrough(run)
}

/** Plays a link's lead-in once more. */
export async function replayLeadIn(
  run: Run,
  { from, to }: NonNullable<LinkIntroduction['leadIn']>,
): Promise<void> {
  await run.player.seek(toRunPosition(from))
  followWalkthrough(run)
  await playToView(run, to)
}

/** Plays the walkthrough from the start, and pauses at its end. Does nothing if there is no walkthrough. */
export function playWalkthrough(run: Run): void {
  if (rewindWalkthrough(run)) setPlaying(run, true)
}

/** Steps forward once, as the › button does. If the walkthrough is not in progress, it is started first. */
export function advanceWalkthrough(run: Run): void {
  const { isFollowing } = getWalkthroughStore(run).getState()
  if (isFollowing || rewindWalkthrough(run)) void stepPlayback(run, 1)
}

/** Seeks to the start of the run and begins the walkthrough. Returns false if there is none. */
function rewindWalkthrough(run: Run): boolean {
  if (findWalkthroughEnd(run) === null) return false
  seekToStart(run)
  // Deselect a selected message, because at the start of the run it has not been sent yet.
  if (run.state.getState().selection?.kind === 'message') run.state.setState({ selection: null })
  followWalkthrough(run)
  return true
}

/**
 * Makes playing and stepping stop at the shared position, however the recipient pauses, steps and seeks
 * before it. This lasts until playback gets there, or the recipient seeks beyond it, edits the run or opens a
 * comparison.
 */
function followWalkthrough(run: Run): void {
  const store = getWalkthroughStore(run)
  const sharedView = findWalkthroughEnd(run)
  if (sharedView === null || store.getState().isFollowing) return
  store.setState({ isFollowing: true })
  setStepGuard(run, async (rest) => {
    if (await isPastEnd(run, rest, sharedView)) stopAtEnd(run, sharedView)
  })
  // `onTick` calls its listener in every animation frame, until the listener returns 'done'.
  run.player.onTick(() => {
    const isCanceled = findWalkthroughEnd(run) !== sharedView || activeComparison() !== null
    if (!isCanceled && steerToEnd(run, sharedView) === 'underWay') return
    store.setState({ isFollowing: false })
    setStepGuard(run, null)
    return 'done'
  })
}

/**
 * Keeps playback headed for the end of the walkthrough. Call it in every animation frame until the
 * walkthrough is over.
 */
function steerToEnd(run: Run, sharedView: ScenarioViewState): 'underWay' | 'over' {
  const { player, state } = run
  // Leave playback alone while it seeks, or while an earlier `playTo` is still under way.
  if (player.isSeeking() || player.hasDestination()) return 'underWay'
  if (isBeforePosition(run, sharedView)) {
    // Turn continuous playback, but not stepping, into playback that stops at the shared position.
    if (isPlayingOn(run)) void playToView(run, sharedView)
    return 'underWay'
  }

  const { playing, stepping } = state.getState()
  const isStepping = stepping !== null
  const isAnimatingLastStep = isStepping && playing && player.now === sharedView.at
  if (isAnimatingLastStep) return 'underWay'
  // A recipient who seeks beyond the shared position stays there.
  const hasJumpedPastEnd = !isStepping && player.now > sharedView.at
  if (hasJumpedPastEnd) return 'over'
  // Playback has arrived, or the simulation has halted.
  stopAtEnd(run, sharedView)
  return 'over'
}

/** Whether a rest lies past the shared position. If stepping lacks the shared stage, all of that event does. */
async function isPastEnd(run: Run, rest: PlaybackPosition, view: ScenarioViewState): Promise<boolean> {
  const { at, stage } = view
  const frame = rest.at === at ? await run.frameAt(toRunPosition(view), SMALLEST_LOG_WINDOW) : null
  if (frame === null) return rest.at > at
  const { eventCount } = frame
  const end = stage === undefined ? { at, eventCount } : run.player.findStageRest({ at, eventCount }, stage)
  return comparePositions(rest, end ?? { at, eventCount: eventCount - 1 }) > 0
}

/** Pauses at exactly the shared position, with the sender's selection. */
function stopAtEnd(run: Run, sharedView: ScenarioViewState): void {
  const { player, state } = run
  cancelQueuedMoves(run)
  pausePlayback(run)
  void player.seek(toRunPosition(sharedView), sharedView.stage)
  state.setState({ selection: sharedView.selection })
}
