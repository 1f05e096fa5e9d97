// Plays or steps through a link's walkthrough. The recipient uses the ordinary playback controls, and this file makes
// them stop at the shared position.

import { createStore } from 'zustand/vanilla'
import { comparePositions } from '#analysis/story/position.ts'
import type { ScenarioViewState } from '#core/scenario/scenario.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { countEventsShownAt } from '#engine/client/schedule/playback-position.ts'
import {
  cancelQueuedMoves,
  isPlayingOn,
  pausePlayback,
  seekToStart,
  setPlaying,
  stepPlayback,
} from '../actions/playback.ts'
import { activeComparison } from '../ui-state/ui-store.ts'
import { playToView } from './link-introduction.ts'
import { findWalkthroughEnd } from './link-state.ts'

/** Returns the store that says whether the walkthrough is in progress. */
export const getWalkthroughStore = memoizePerRun(() => createStore(() => ({ isFollowing: false })))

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
  store.setState({ isFollowing: true })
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
  if (isBeforeEnd(run, sharedView)) {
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
  // Playback has arrived, stepping has overshot, or the simulation has halted.
  stopAtEnd(run, sharedView)
  return 'over'
}

/**
 * Whether anything before the shared position is still to be shown. Several events can share its time, and each can
 * have several stages.
 */
function isBeforeEnd({ player }: Run, { at, skip, stage }: ScenarioViewState): boolean {
  const moment = player.getMoment()
  if (moment === null || moment.now > at) return false
  const { frame, position } = moment
  const hasEventsLeft = frame.nextEventAt <= at && (countEventsShownAt(frame, at) ?? 0) < (skip ?? Infinity)
  if (frame.end === null && (moment.now < at || hasEventsLeft)) return true
  const endOfEvent = { ...position, stage: undefined }
  const end = stage === undefined ? null : player.findStageRest(endOfEvent, stage)
  return comparePositions(position, end ?? endOfEvent) < 0
}

/** Pauses at exactly the shared position, with the sender's selection. */
function stopAtEnd(run: Run, sharedView: ScenarioViewState): void {
  const { player, state } = run
  cancelQueuedMoves(run)
  pausePlayback(run)
  void player.seek(toRunPosition(sharedView), sharedView.stage)
  state.setState({ selection: sharedView.selection })
}
