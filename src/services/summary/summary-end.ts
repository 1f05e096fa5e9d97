import { pickBookmark } from '#core/scenario/bookmark.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { getScenarioForExport } from '#engine/client/run/view-state.ts'
import { cancelQueuedMoves } from '../actions/playback.ts'
import { getLessonStore } from '../lesson-player/lesson-state.ts'
import { stopAtSharedMoment } from '../sharing/link-introduction.ts'
import { findWalkthroughEnd } from '../sharing/link-state.ts'
import { getSharedName } from '../sharing/shared-name.ts'
import { uiStore } from '../ui-state/ui-store.ts'
import { findSeenSummary, getSeenSummaryStore } from './open-summary.ts'

/**
 * Returns the position at which a run's summary ends: the playhead, an unedited link's shared position, or the end of
 * the summary that the user has seen, whichever is last. So rewinding does not shrink it.
 */
export function findSummaryEnd(run: Run): StoredPosition {
  const { at, skip } = [findWalkthroughEnd(run), findSeenSummary(run)?.end].reduce<StoredPosition>(
    (last, position) => (position && isAfter(position, last) ? position : last),
    getScenarioForExport(run).view,
  )
  return { at, skip }
}

/** Notes that the user sees the summary up to `end`. */
export function rememberSummary(run: Run, end: StoredPosition): void {
  watchSeenSummary(run)
  const { scenario } = run.state.getState()
  const seen = findSeenSummary(run)
  if (seen !== null && !isAfter(end, seen.end)) return
  const suggestedName = getSharedName(run)
  getSeenSummaryStore(run).setState({ scenario, end, suggestedName, origin: seen?.origin ?? null })
}

/** Forgets the summary once it is about something else, and takes the user back to their place when it closes. */
const watchSeenSummary = memoizePerRun((run) => {
  const store = getSeenSummaryStore(run)
  const forget = () => store.setState(null, true)
  // An earlier slide must not show what a later one asks about.
  getLessonStore(run).subscribe(({ index }, before) => index !== before.index && forget())
  run.state.subscribe(({ openCount }, before) => {
    if (openCount !== before.openCount) return forget()
    // Whoever plays on beyond the end is somewhere new, and no longer needs a way back.
    const seen = findSeenSummary(run)
    if (seen?.origin && run.player.now > seen.end.at + 1) store.setState({ origin: null })
  })
  uiStore.subscribe(({ dialog }, before) => {
    if (before.dialog === 'summary' && dialog !== 'summary') void returnToOrigin(run)
  })
})

async function returnToOrigin(run: Run): Promise<void> {
  const origin = findSeenSummary(run)?.origin
  if (!origin) return
  const { view, limit } = origin
  getSeenSummaryStore(run).setState({ origin: null })
  cancelQueuedMoves(run)
  run.player.setLimit(null)
  run.state.setState({ selection: view.selection })
  await run.player.seek(pickBookmark(view))
  if (limit === null || run.player.compareTo(view) !== 0) return
  const shared = findWalkthroughEnd(run)
  if (shared === null) run.player.setLimit(limit)
  else stopAtSharedMoment(run, shared)
}

/** Whether `a` comes later in a run than `b`. */
export const isAfter = (a: StoredPosition, b: StoredPosition): boolean =>
  a.at === b.at ? (a.skip ?? Infinity) > (b.skip ?? Infinity) : a.at > b.at
