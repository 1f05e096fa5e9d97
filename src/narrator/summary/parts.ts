// Divides a run into the parts that get a panel. A part ends just before the campaign that brings a new leader, and at
// a violation. It also ends just before a server returns to logs that differ, so that its panel shows them before the
// repair.

import { bisector, groups, sort } from 'd3-array'
import type { Term } from '#core/base/ids.ts'
import type { FactKind, FactOfKind } from '#core/simulation/model/facts.ts'
import type { Account, Dated } from './account.ts'
import { MAX_PANELS, type SummaryPosition } from './summary.ts'

export interface Part {
  readonly from: SummaryPosition
  readonly to: SummaryPosition
  /** How many parts it would be if there were no limit on panels. */
  readonly count: number
}

type Span = Pick<Part, 'from' | 'to'>

const byEvent = bisector(({ event }: Dated<unknown>) => event)

/** Returns those of a list, sorted by event, that happened in a part. */
export const within = <T extends Dated<unknown>>(list: readonly T[], { from, to }: Span): T[] =>
  list.slice(byEvent.left(list, from.eventCount), byEvent.left(list, to.eventCount))

/** Lists the facts of one kind, each with its event. */
export const listFacts = <Kind extends FactKind>(
  facts: Account['facts'],
  kind: Kind,
): Dated<FactOfKind<Kind>>[] =>
  facts.flatMap(({ event, fact }) => (fact.kind === kind ? { ...(fact as FactOfKind<Kind>), event } : []))

/** The winners of each term of a run that has any. Only a bug gives a term two. */
export type Winners = ReadonlyMap<Term, readonly number[]>

export const listWinners = ({ facts }: Account): Winners =>
  new Map(
    groups(listFacts(facts, 'BecameLeader'), ({ term }) => term).map(([term, victories]) => [
      term,
      victories.map(({ server }) => server),
    ]),
  )

/** Whether the logs have only gained no-ops. Such a run is told by its elections. */
export const isOfElections = ({ lives }: Account): boolean =>
  lives.changes.every(({ event, life }) => event < 0 || life.entry.command.kind === 'NoOp')

const START = { at: 0, skip: 0, eventCount: 0 } as SummaryPosition

/** Returns the parts of a run up to `end`. */
export function divideRun(account: Account, winners: Winners, end: SummaryPosition): Part[] {
  const isByElections = isOfElections(account)
  const violationEnds = groups(account.violations, ({ kind }) => kind).flatMap(
    ([, [first]]) => first?.after ?? [],
  )
  const isViolation = ({ eventCount }: SummaryPosition) =>
    violationEnds.some((at) => at.eventCount === eventCount)
  const startsWithLogs = account.lives.changes[0]?.event === -1
  const isWorthAPanel = (span: Span) =>
    (span.from === START && startsWithLogs) ||
    within(account.lives.changes, span).length > 0 ||
    within(account.refusals, span).some(
      ({ why, candidate, term }) => why === 'LogBehind' && !winners.get(term)?.includes(candidate),
    ) ||
    (isByElections && within(account.facts, span).some(({ fact }) => isDecision(fact.kind)))

  const parts: Part[] = []
  const ends = [...violationEnds, ...account.returns, ...listCampaignStarts(account, winners, isByElections)]
  for (const to of sort(ends, ({ eventCount }) => eventCount)) {
    const previous = parts.at(-1)
    const span = { from: previous?.to ?? START, to }
    const isEmpty = to.eventCount === end.eventCount || to.eventCount === previous?.to.eventCount
    if (!isEmpty && (isViolation(to) || isWorthAPanel(span))) parts.push({ ...span, count: 1 })
  }
  parts.push({ from: parts.at(-1)?.to ?? START, to: end, count: 1 })

  const isQuiet = (part: Part) =>
    !isViolation(part.to) &&
    within(account.lives.changes, part).every(({ kind }) => kind !== 'erased' && kind !== 'lost')
  return mergeEarliest(
    mergeEarliest(parts, (part, next) => isQuiet(part) && isQuiet(next)),
    (part) => !isViolation(part.to),
  )
}

const isDecision = (kind: FactKind): boolean => kind === 'BecameLeader' || kind === 'VoteSplit'

/**
 * Lists the start of each winning campaign. With `withSplits`, also lists that of the first campaign in each split
 * vote.
 */
function listCampaignStarts(account: Account, winners: Winners, withSplits: boolean): SummaryPosition[] {
  const splitTerms = new Set(withSplits ? listFacts(account.facts, 'VoteSplit').map(({ term }) => term) : [])
  return account.campaigns
    .filter(({ server, term }) => winners.get(term)?.includes(server) || splitTerms.delete(term))
    .map(({ start }) => start)
}

/** Merges neighbors, from the start of the run on, until there are few enough parts. */
function mergeEarliest(parts: readonly Part[], canMerge: (part: Part, next: Part) => boolean): Part[] {
  let excess = parts.length - MAX_PANELS
  const merged: Part[] = []
  for (const [i, part] of parts.entries()) {
    const last = merged.at(-1)
    if (last !== undefined && excess > 0 && canMerge(parts[i - 1] as Part, part)) {
      merged[merged.length - 1] = { from: last.from, to: part.to, count: last.count + part.count }
      excess--
    } else merged.push(part)
  }
  return merged
}
