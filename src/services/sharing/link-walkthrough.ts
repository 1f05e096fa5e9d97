// Plays or steps through a link's walkthrough: the run from its start up to the position that the sender
// shared. The recipient uses the ordinary playback controls, and this file makes them stop at that position.

import { createStore } from 'zustand/vanilla'
import type { ScenarioViewState } from '#core/scenario/scenario.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import {
  cancelQueuedMoves,
  isPlayingOn,
  pausePlayback,
  seekToStart,
  setPlaying,
  stepPlayback,
} from '../actions/playback.ts'
import { activeComparison } from '../ui-state/ui-store.ts'
import { findWalkthroughEnd } from './link-introduction.ts'

/**
 * Returns the store with the recipient's progress. `isFollowing` is true while the walkthrough is in
 * progress. `hasArrived` is true from its end until playback leaves the shared position.
 */
export const getWalkthroughStore = memoizePerRun(() =>
  createStore(() => ({ isFollowing: false, hasArrived: false })),
)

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
export function followWalkthrough(run: Run): void {
  const store = getWalkthroughStore(run)
  const sharedView = findWalkthroughEnd(run)
  if (sharedView === null || store.getState().isFollowing) return
  store.setState({ isFollowing: true, hasArrived: false })
  // `onTick` calls its listener in every animation frame, until the listener returns 'done'.
  run.player.onTick(() => {
    const isCanceled = findWalkthroughEnd(run) !== sharedView || activeComparison() !== null
    if (!isCanceled && steerToEnd(run, sharedView) === 'underWay') return
    store.setState({ isFollowing: false })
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
  const { frame, stepping } = state.getState()

  // Before the shared position. `frame.end` is something else: it is set if the simulation has halted.
  const canRunContinue = frame?.end === null
  if (player.now < sharedView.at && canRunContinue) {
    // Turn continuous playback, but not stepping, into playback that stops at the shared position.
    // `hurriesWhenQuiet` fast-forwards through long stretches in which nothing important happens.
    if (isPlayingOn(run)) void player.playTo(toRunPosition(sharedView), { hurriesWhenQuiet: true })
    return 'underWay'
  }

  const isStepping = stepping !== null
  const isSteppingThroughLastEvents =
    isStepping && player.now === sharedView.at && hasMoreToShowAtEnd(run, sharedView)
  if (isSteppingThroughLastEvents) return 'underWay'
  // A recipient who seeks beyond the shared position stays there.
  const hasJumpedPastEnd = !isStepping && player.now > sharedView.at
  if (hasJumpedPastEnd) return 'over'
  // Playback has arrived, stepping has overshot, or the simulation has halted.
  stopAtEnd(run, sharedView)
  return 'over'
}

/**
 * Whether stepping has reached the time of the shared position, but not yet shown all that precedes it.
 * Several events can share that time, and one event can be shown in several stages.
 */
function hasMoreToShowAtEnd(run: Run, sharedView: ScenarioViewState): boolean {
  const { frame, playing, stage } = run.state.getState()
  const isInsideEvent = stage !== undefined
  // Both counts are of events at exactly that time. `eventCountNow` is how many have run, and `skip` is how
  // many come before the shared position.
  const hasEventsLeft =
    frame?.at === sharedView.at && sharedView.skip !== null && frame.eventCountNow < sharedView.skip
  return playing || isInsideEvent || hasEventsLeft
}

/** Pauses at exactly the shared position, with the sender's selection. */
function stopAtEnd(run: Run, sharedView: ScenarioViewState): void {
  const { player, state } = run
  cancelQueuedMoves(run)
  pausePlayback(run)
  void player.seek(toRunPosition(sharedView))
  state.setState({ selection: sharedView.selection })
  markArrival(run, sharedView)
}

/** Sets `hasArrived`, and clears it once playback leaves the end. The seek to the end may be unfinished. */
function markArrival(run: Run, sharedView: ScenarioViewState): void {
  const store = getWalkthroughStore(run)
  store.setState({ hasArrived: true })
  let eventCountAtEnd: number | undefined
  run.player.onTick((now, frame) => {
    if (run.player.isSeeking()) return
    eventCountAtEnd ??= frame.eventCount
    const isAtEnd = now === sharedView.at && frame.eventCount === eventCountAtEnd
    if (isAtEnd && findWalkthroughEnd(run) === sharedView) return
    store.setState({ hasArrived: false })
    return 'done'
  })
}
