// Picks the slides of a run's short version: what was done to the cluster, the rule that decided it, and the outcome.
// It starts from the story's outline, and leaves out what the next slide says better.

import type { Beat } from '#analysis/story/beat.ts'
import type { ClaimId } from '#content/narration/facts/claim.ts'
import { isFault, type RestOutline } from './episode-rests.ts'
import { joinCommitSlides, type RunSlide } from './rest-slides.ts'

/** A rest's slide, and what places it in the run. */
export interface RestSlides extends RunSlide, RestOutline {
  /** Its slide in the short version, if its beat is a candidate for that. */
  readonly short: RunSlide | undefined
}

/** Whether a beat that Auto speed tells may get a short slide. A command's append says more than its request. */
export function isShortBeat({ level, topic, reason, stage }: Beat): boolean {
  const isNoOpCommit = topic === 'commit' && stage === undefined
  if (topic === 'request' || isNoOpCommit) return false
  const isRule =
    topic === 'stepDown' || topic === 'commitHeld' || (reason === 'LogBehind' && stage === 'vote')
  return level === 'outline' || topic === 'append' || (stage === 'copy' && topic !== 'batch') || isRule
}

/** Returns the slides of the short version, by the index of their rest. */
export function pickShortSlides(rests: readonly RestSlides[]): Map<number, RunSlide> {
  const candidates = rests.filter((rest) =>
    rest.isStuck
      ? rest === rests.at(-1) || rest.claims[0]?.id === 'writeIsStuck'
      : rest.short !== undefined || rest.topic === 'violation',
  )
  const needed = candidates.filter(isNeededIfCatchUp).filter(isNeeded)
  const slides = new Map<number, RunSlide>()
  let commits: RunSlide[] = []
  for (const [i, rest] of needed.entries()) {
    const slide = rest.short ?? rest
    commits = isPlainCommit(rest) ? [...commits, slide] : []
    if (commits.length > 0 && isPlainCommit(needed[i + 1])) continue
    slides.set(rests.indexOf(rest), commits.length > 1 ? joinCommitSlides(commits) : slide)
  }
  return slides
}

const hasClaim = (rest: RestSlides | undefined, id: ClaimId): boolean =>
  (rest?.short ?? rest)?.claims.some((claim) => claim.id === id) === true

/** Several such commits in a row share one slide. */
const isPlainCommit = (rest: RestSlides | undefined): boolean => hasClaim(rest, 'neverLost')

/** A catch-up gets a slide only as the outcome of a fault's end, or as the last thing before a fault or the run's end. */
function isNeededIfCatchUp({ topic, isStuck }: RestSlides, i: number, all: readonly RestSlides[]): boolean {
  // The stage that ends a repair has no topic of its own.
  const isCatchUp = !isStuck && (topic === 'catchUp' || topic === 'stage')
  return !isCatchUp || i === all.length - 1 || isFault(all[i - 1]) || isFault(all[i + 1])
}

function isNeeded({ topic, isStuck }: RestSlides, i: number, all: readonly RestSlides[]): boolean {
  const later = all.slice(i + 1)
  const [next] = later
  if (isStuck || next === undefined) return true
  switch (topic) {
    case 'append':
      return next.topic !== 'commit' && !next.isStuck
    case 'commitHeld':
      return next.topic !== topic && later.some((rest) => hasClaim(rest, 'committedByOwnEntry'))
    case 'splitVote':
      // On the way to a fault's outcome, a split vote is only a delay.
      return next.topic !== topic && !(all.some(isFault) && later.some((rest) => rest.topic === 'newLeader'))
    case 'erasure':
      return all[i - 1]?.topic !== topic
    default:
      return true
  }
}
