// Picks the slides of a run's short version: what was done to the cluster, the rule that decided it, and the outcome.
// It starts from the story's outline, leaves out what the next slide says better, and adds rules while there is room.

import type { Beat } from '#analysis/story/beat.ts'
import type { Topic } from '#analysis/story/topics.ts'
import type { Claim, ClaimId } from '#content/narration/facts/claim.ts'
import { isFault, type RestOutline } from './episode-rests.ts'
import { joinCommitSlides, type RunSlide } from './rest-slides.ts'

/** A rest's slide, and what places it in the run. */
export interface RestSlides extends RunSlide, RestOutline {
  /** Its slide in the short version. Only a beat that Auto speed tells has one. */
  readonly short: RunSlide | undefined
  /** Whether the short version starts from it. See `isKeyBeat`. */
  readonly isKey: boolean
}

/** Rules are added only up to this many slides, which is about what a lecture has room for. */
const ROOM = 9

/** The topics that can explain how an outcome came about, the most telling first. */
const RULE_TOPICS: readonly Topic[] = [
  'bug',
  'splitVote',
  'voteRefused',
  'preVote',
  'snapshotSent',
  'snapshotTaken',
  'changeHeld',
  'read',
  'resend',
  'timeout',
]

/** Whether a beat that Auto speed tells is something done to the cluster, an outcome, or a rule that always decides one. */
export function isKeyBeat({ level, topic, reason, stage, facts }: Beat): boolean {
  // A write's append and commit say more than its request and reply. A membership change has no such stages.
  if (topic === 'request' || topic === 'reply')
    return facts.some(({ fact }) => 'command' in fact && fact.command.kind === 'ChangeMembers')
  const isNoOpCommit = topic === 'commit' && stage === undefined
  if (isNoOpCommit) return false
  const isRule =
    topic === 'stepDown' || topic === 'commitHeld' || (reason === 'LogBehind' && stage === 'vote')
  return level === 'outline' || topic === 'append' || (stage === 'copy' && topic !== 'batch') || isRule
}

/** Returns the slides of the short version, by the index of their rest. */
export function pickShortSlides(rests: readonly RestSlides[]): Map<number, RunSlide> {
  const candidates = rests.filter((rest) =>
    rest.isStuck
      ? (rest === rests.at(-1) && !rest.claims.every(isAboutAbsence)) || rest.claims[0]?.id === 'writeIsStuck'
      : rest.isKey || rest.topic === 'violation',
  )
  const picked = new Set(candidates.filter(isNeededIfCatchUp).filter(isNeeded))
  let slides = joinCommits(rests, picked)
  for (const rule of listRules(rests)) {
    const withRule = joinCommits(rests, picked.add(rule))
    if (withRule.size > ROOM) break
    slides = withRule
  }
  return slides
}

/**
 * Lists the first rest of each rule's topic between the first leader, who only sets the scene, and the last outcome.
 * After those come the election that follows a split vote, and the entries that arrive despite a fault.
 */
function listRules(rests: readonly RestSlides[]): RestSlides[] {
  const start = rests.findIndex(({ topic }) => topic === 'newLeader')
  const told = rests.slice(start + 1, -1).filter(({ short }) => short !== undefined)
  const consequences = told.filter(
    ({ topic, step }, i) =>
      (topic === 'timeout' && told[i - 1]?.topic === 'splitVote') ||
      (step.stage === 'store' && isFault(told[i - 1])),
  )
  return [...RULE_TOPICS.flatMap((rule) => told.find(({ topic }) => topic === rule) ?? []), ...consequences]
}

/** Returns the slides of the picked rests. Several plain commits in a row share one. */
function joinCommits(rests: readonly RestSlides[], picked: ReadonlySet<RestSlides>): Map<number, RunSlide> {
  const inOrder = rests.filter((rest) => picked.has(rest))
  const slides = new Map<number, RunSlide>()
  let commits: RunSlide[] = []
  for (const [i, rest] of inOrder.entries()) {
    const slide = rest.short ?? rest
    commits = isPlainCommit(rest) ? [...commits, slide] : []
    if (commits.length > 0 && isPlainCommit(inOrder[i + 1])) continue
    slides.set(rests.indexOf(rest), commits.length > 1 ? joinCommitSlides(commits) : slide)
  }
  return slides
}

const hasClaim = (rest: RestSlides | undefined, id: ClaimId): boolean =>
  (rest?.short ?? rest)?.claims.some((claim) => claim.id === id) === true

/** That a server is still down, and so misses entries, adds nothing to the slide of its crash. */
const isAboutAbsence = ({ id }: Claim): boolean =>
  id === 'serversStopped' || id === 'lackEntries' || id === 'lackCommands'

const isPlainCommit = (rest: RestSlides | undefined): boolean => hasClaim(rest, 'neverLost')

/** A catch-up gets a slide only as the outcome of a fault's end or of a lost message, or as the last thing before a fault or the run's end. */
function isNeededIfCatchUp({ topic, isStuck }: RestSlides, i: number, all: readonly RestSlides[]): boolean {
  // The stage that ends a repair has no topic of its own.
  const isCatchUp = !isStuck && (topic === 'catchUp' || topic === 'stage')
  const followsFault = isFault(all[i - 1]) || all.slice(0, i).some((rest) => rest.topic === 'messageFault')
  const isLastChange = all.slice(i + 1).every((rest) => rest.topic === 'commitHeld')
  return !isCatchUp || isLastChange || followsFault || isFault(all[i + 1])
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
