// Leaves the summary to play or step through a part of its run. The user's place is kept meanwhile, and closing the
// summary later returns there.

import { pickBookmark } from '#core/scenario/bookmark.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getScenarioForExport } from '#engine/client/run/view-state.ts'
import { cancelQueuedMoves, setPlaying, stepPlayback } from '../actions/playback.ts'
import { findWalkthroughEnd } from '../sharing/link-state.ts'
import { advanceWalkthrough, playWalkthrough } from '../sharing/link-walkthrough.ts'
import { closeDialog, uiStore } from '../ui-state/ui-store.ts'
import { findSeenSummary, getSeenSummaryStore } from './open-summary.ts'
import { isAfter } from './summary-end.ts'

interface Part {
  readonly from: StoredPosition
  readonly to: StoredPosition
}

type Pace = 'play' | 'step'

/** Closes the summary, and plays a part or takes its first step. Playback skips quiet stretches, and stops at its end. */
export async function playPart(run: Run, { from, to }: Part, pace: Pace = 'play'): Promise<void> {
  const { player, state } = run
  const { selection, limit, scenario } = state.getState()
  const origin = findSeenSummary(run)?.origin ?? { view: getScenarioForExport(run).view, limit }
  leaveSummary(run)
  getSeenSummaryStore(run).setState({ origin })
  // A selected message may not have been sent yet.
  if (selection?.kind === 'message') state.setState({ selection: null })
  cancelQueuedMoves(run)
  await player.seek(pickBookmark(from))
  // A long seek leaves the user time to edit, or to open the summary again.
  const isCalledOff = state.getState().scenario !== scenario || uiStore.getState().dialog !== null
  if (isCalledOff || findSeenSummary(run)?.origin !== origin) return
  player.setLimit(pickBookmark(to), { hurries: true })
  if (pace === 'play') setPlaying(run, true)
  else await stepPlayback(run, 1)
}

/** Like `playPart`, for all that the summary covers. If that is a link's walkthrough, it ends as the sender left it. */
export function playFromStart(run: Run, whole: Part, pace: Pace): void {
  const shared = findWalkthroughEnd(run)
  if (shared === null || isAfter(whole.to, shared)) return void playPart(run, whole, pace)
  leaveSummary(run)
  run.player.setLimit(null)
  if (pace === 'play') playWalkthrough(run)
  else advanceWalkthrough(run)
}

/** Closes the summary without going back to where the user was. */
function leaveSummary(run: Run): void {
  getSeenSummaryStore(run).setState({ origin: null })
  closeDialog()
}
