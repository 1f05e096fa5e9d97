// Plays or steps through a link's walkthrough. The recipient uses the ordinary playback controls, and the player's limit
// makes them stop at the shared position. The walkthrough is in progress for as long as that limit is set.

import { type Micros, millis } from '#core/base/ids.ts'
import { withTelling } from '#core/scenario/bookmark.ts'
import type { ScenarioViewState } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import { findSelectedServer } from '#engine/client/run/state.ts'
import { seekToStart, setPlaying, stepPlayback } from '../actions/playback.ts'
import { activeComparison } from '../ui-state/ui-store.ts'
import { stopAtSharedMoment } from './link-introduction.ts'
import { findWalkthroughEnd, getLinkIntroductionStore, type LinkIntroduction } from './link-state.ts'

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
  if (player.compareTo(sharedView) < 0) followWalkthrough(run)
}

/** Plays a link's lead-in once more. */
export async function replayLeadIn(
  run: Run,
  { from, to }: NonNullable<LinkIntroduction['leadIn']>,
): Promise<void> {
  await run.player.seek(from)
  stopAtSharedMoment(run, to)
  setPlaying(run, true)
}

/** Plays the walkthrough from the start, and pauses at its end. Does nothing if there is no walkthrough. */
export function playWalkthrough(run: Run): void {
  if (rewindWalkthrough(run)) setPlaying(run, true)
}

/** Steps forward once, as the › button does. If the walkthrough is not in progress, it is started first. */
export function advanceWalkthrough(run: Run): void {
  if (run.state.getState().limit !== null || rewindWalkthrough(run)) void stepPlayback(run, 1)
}

/** Whether playback has stopped at the walkthrough's end and is still there, in a run that goes on. */
export function canContinuePastWalkthrough(run: Run): boolean {
  const end = findWalkthroughEnd(run)
  const { playing, limit, frame } = run.state.getState()
  if (end === null || playing || limit !== null || frame?.end !== null) return false
  const { hasArrived = false } = getLinkIntroductionStore(run).getState()
  return hasArrived && run.player.compareTo(withTelling(end, findSelectedServer(end))) === 0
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

/** Makes playing and stepping stop at the end of the walkthrough, unless the run is edited or compared with another. */
function followWalkthrough(run: Run): void {
  const sharedView = findWalkthroughEnd(run)
  if (sharedView !== null && activeComparison() === null) stopAtSharedMoment(run, sharedView)
}
