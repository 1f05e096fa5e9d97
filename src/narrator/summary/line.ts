// What the files that tell a part have in common, and the choice of its sentences.

import { sort, sum } from 'd3-array'
import type { ClusterSummary } from '#analysis/queries/cluster.ts'
import type { ServerId, Term } from '#core/base/ids.ts'
import type { World } from '#core/simulation/world.ts'
import type { Account } from './account.ts'
import type { EntryLife } from './entry-lives.ts'
import type { Part, Winners } from './parts.ts'
import type { NamedEntry, SummaryClaim, SummaryClaimId } from './sentences.ts'

/** A part of a run, and all that is known about it. */
export interface PartView {
  readonly account: Account
  readonly winners: Winners
  readonly part: Part
  /** The account's facts in this part. */
  readonly facts: Account['facts']
  /** The simulation at the part's end. */
  readonly world: World
  readonly cluster: ClusterSummary
  /** Those that led at the part's start. */
  readonly oldLeaders: readonly { readonly server: ServerId; readonly term: Term }[]
  readonly isLast: boolean
  /** Prepares entries for a sentence, in log order. */
  readonly name: (lives: readonly EntryLife[]) => NamedEntry[]
}

/** A sentence that a panel could have. A `needed` one always stays, and the others as far as there is room. */
export interface Line {
  readonly claim: SummaryClaim
  /** The event at which it stands. `AT_END` for a sentence about the part's end. */
  readonly event: number
  readonly weight: (typeof WEIGHTS)[number]
}

const WEIGHTS = ['needed', 'major', 'minor', 'filler'] as const

export const AT_END = Number.POSITIVE_INFINITY

export const line = (weight: Line['weight'], event: number, claim: SummaryClaim): Line => ({
  weight,
  event,
  claim,
})

/** Returns server IDs in order, each once. */
export const sortIds = (ids: readonly ServerId[]): ServerId[] => sort(new Set(ids))

const MAX_WORDS = 32
/** A sentence that adds little is only for a panel that is shorter than this. */
const MAX_WORDS_WITH_FILLER = 18

/** About how many English words a sentence has without its lists. The choice is the same in every language. */
const WORDS: Partial<Record<SummaryClaimId, number>> = {
  crash: 1,
  restart: 1,
  resume: 1,
  pause: 2,
  heal: 3,
  committed: 2,
  committedBy: 2,
  erased: 3,
  lost: 1,
  reachesMinority: 4,
  reachesMajority: 10,
  winsDespiteRefusal: 10,
  winsByLastTerm: 8,
  stepsDownForTerm: 9,
  stillActsAsLeader: 9,
  awaitsOwnEntry: 10,
  committedAgain: 10,
  makesMistake: 9,
  campaignInVain: 8,
  omitsFaults: 8,
  lacksMajority: 8,
  partition: 2,
  splitVote: 10,
  wins: 8,
  refusedForLeader: 9,
  committedOn: 5,
  refusedForVote: 8,
  reports: 8,
}
const USUAL_WORDS = 5
/** A longer list is shortened. */
const MAX_WORDS_OF_LIST = 6

function countWords({ claim }: Line): number {
  const lists = Object.values(claim).filter((value) => Array.isArray(value))
  const inLists = sum(lists, ({ length }) => Math.min(MAX_WORDS_OF_LIST, length > 1 ? length + 1 : length))
  return (WORDS[claim.id] ?? USUAL_WORDS) + inLists
}

/** Chooses about 30 words, and puts them in the order of the run. */
export function chooseSentences(lines: readonly Line[]): SummaryClaim[] {
  const chosen = new Set<Line>()
  let words = 0
  for (const candidate of sort(lines, ({ weight }) => WEIGHTS.indexOf(weight))) {
    const total = words + countWords(candidate)
    const limit = candidate.weight === 'filler' ? MAX_WORDS_WITH_FILLER : MAX_WORDS
    if (candidate.weight !== 'needed' && total > limit) continue
    chosen.add(candidate)
    words = total
  }
  return sort(
    lines.filter((kept) => chosen.has(kept)),
    ({ event }) => event,
  ).map(({ claim }) => claim)
}
