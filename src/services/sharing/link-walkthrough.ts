// Plays or steps through a link's walkthrough: its run from the start up to the moment that was shared.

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

/** Returns the store that says whether the recipient is on the way through the walkthrough, or has followed it to its end and is still there. */
export const getWalkthroughStore = memoizePerRun(() =>
  createStore(() => ({ isFollowing: false, hasArrived: false })),
)

/** Plays the walkthrough from the start, and pauses at the shared moment. Does nothing if there is no walkthrough. */
export function playWalkthrough(run: Run): void {
  if (rewindWalkthrough(run)) setPlaying(run, true)
}

/** Plays the next step of the walkthrough, or its first if the recipient is not on the way through it. */
export function advanceWalkthrough(run: Run): void {
  if (getWalkthroughStore(run).getState().isFollowing || rewindWalkthrough(run)) void stepPlayback(run, 1)
}

function rewindWalkthrough(run: Run): boolean {
  if (findWalkthroughEnd(run) === null) return false
  seekToStart(run)
  // A selected message has not been sent yet.
  if (run.state.getState().selection?.kind === 'message') run.state.setState({ selection: null })
  followWalkthrough(run)
  return true
}

/**
 * Makes playing and stepping stop at the shared moment, however the recipient pauses, steps and seeks on the way. That
 * ends at the moment, after a seek beyond it, and with an edit or a comparison.
 */
export function followWalkthrough(run: Run): void {
  const store = getWalkthroughStore(run)
  const end = findWalkthroughEnd(run)
  if (end === null || store.getState().isFollowing) return
  store.setState({ isFollowing: true, hasArrived: false })
  run.player.onTick(() => {
    const isOver =
      findWalkthroughEnd(run) !== end || activeComparison() !== null || steerToEnd(run, end) === 'over'
    if (!isOver) return
    store.setState({ isFollowing: false })
    return 'done'
  })
}

/** Keeps playback headed for the end of the walkthrough. Call it in every animation frame until the walkthrough is over. */
function steerToEnd(run: Run, end: ScenarioViewState): 'underWay' | 'over' {
  const { player, state } = run
  if (player.isSeeking() || player.hasDestination()) return 'underWay'
  const { frame, playing, stepping } = state.getState()
  if (player.now < end.at && frame?.end === null) {
    if (isPlayingOn(run)) void player.playTo(toRunPosition(end), { hurriesWhenQuiet: true })
    return 'underWay'
  }
  // Several steps can share the time of the shared moment.
  const isBeforeLastEvent = frame?.at === end.at && frame.eventCountNow < (end.skip ?? 0)
  const isUnfinished = playing || state.getState().stage !== undefined || isBeforeLastEvent
  if (stepping !== null && player.now === end.at && isUnfinished) return 'underWay'
  if (stepping === null && player.now > end.at) return 'over'
  cancelQueuedMoves(run)
  pausePlayback(run)
  void player.seek(toRunPosition(end))
  state.setState({ selection: end.selection })
  markArrival(run, end)
  return 'over'
}

/** Sets `hasArrived` until the playhead leaves the end of the walkthrough, which it is at or is seeking to. */
function markArrival(run: Run, end: ScenarioViewState): void {
  const store = getWalkthroughStore(run)
  store.setState({ hasArrived: true })
  let eventCount: number | undefined
  run.player.onTick((now, frame) => {
    if (run.player.isSeeking()) return
    eventCount ??= frame.eventCount
    if (findWalkthroughEnd(run) === end && now === end.at && frame.eventCount === eventCount) return
    store.setState({ hasArrived: false })
    return 'done'
  })
}
