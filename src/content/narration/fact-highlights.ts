import { isServer, type LogIndex, logIndex, type ServerId } from '#core/base/ids.ts'
import type { HighlightTarget } from '#core/scenario/step.ts'
import { type FactImportance, factImportance } from '#core/simulation/history/notable-events.ts'
import type { Fact } from '#core/simulation/model/facts.ts'

/**
 * Every fact is classified as `notable`, `minor` or `quiet` (routine). Notable facts of these kinds are narrated in
 * preference to all others, in this order.
 */
const PRIORITY_ORDER: readonly Fact['kind'][] = [
  // Comes before the election facts, because it explains the election that starts in the same event.
  'ConfigurationForced',
  'Impossible',
  'BugTriggered',
  'BecameLeader',
  'VoteSplit',
  'EntriesErased',
  'SteppedDown',
  'TermAdopted',
  'CommandDuplicated',
  'Committed',
  // A loss of data outranks the crash and restart facts of the same event, because it explains them.
  'StorageLost',
  'LogTailLost',
  'VariableEdited',
  'DiskStalled',
  'DiskRecovered',
]

/** The ranks of all other facts, which come after those in `PRIORITY_ORDER`. */
const DEFAULT_RANKS: Readonly<Record<FactImportance, number>> = {
  notable: PRIORITY_ORDER.length,
  minor: PRIORITY_ORDER.length + 1,
  quiet: PRIORITY_ORDER.length + 2,
}

/**
 * Returns the most important of several facts, for a caption with space for only one. Ties go to the earliest.
 * Returns `undefined` for an empty list.
 */
export function findMostImportantFact(facts: readonly Fact[]): Fact | undefined {
  let bestFact: Fact | undefined
  let bestRank = Infinity
  for (const fact of facts) {
    const rank = rankOf(fact)
    if (rank >= bestRank) continue
    bestRank = rank
    bestFact = fact
  }
  return bestFact
}

/** Returns a fact's rank, where 0 is the most important. */
function rankOf(fact: Fact): number {
  const importance = factImportance(fact)
  const hasPriority = importance === 'notable' && PRIORITY_ORDER.includes(fact.kind)
  return hasPriority ? PRIORITY_ORDER.indexOf(fact.kind) : DEFAULT_RANKS[importance]
}

/** The names of the fields in which a `Fact` can hold a server ID. */
const SERVER_FIELDS = ['server', 'candidate', 'voter', 'leader', 'follower'] as const

/** The fact kinds whose `from` and `to` fields are log indexes rather than node IDs. */
const INDEX_CHANGE_KINDS: Record<Extract<Fact, { from: LogIndex } | { to: LogIndex }>['kind'], true> = {
  MatchAdvanced: true,
  NextBackedUp: true,
  NextCorrected: true,
}

/** The most log entries to highlight per server. A longer range is cut to its last entries. */
const MAX_HIGHLIGHTED_ENTRIES = 12

/** Returns the servers and log entries that a fact refers to, so the UI can highlight them. */
export function findHighlightTargetsForFact(fact: Fact): readonly HighlightTarget[] {
  const servers = listMentionedServers(fact)
  // Entries are highlighted in the logs that the fact says store them, or else in the log of its first server.
  const entryHolders = 'storedOn' in fact ? fact.storedOn : servers.slice(0, 1)
  const entryTargets = listMentionedIndexes({ ...fact }).flatMap((index) =>
    entryHolders.map((server): HighlightTarget => ({ kind: 'entry', server, index })),
  )
  const serverTargets = servers.map((server): HighlightTarget => ({ kind: 'server', server }))
  return [...serverTargets, ...entryTargets]
}

/** A fact of any kind, for reading a field by name. Different kinds use the same names for servers and indexes. */
type FactFields = Readonly<Record<string, unknown>>

/** Lists the servers that a fact mentions, without repeats. Clients are left out. */
function listMentionedServers(fact: Fact): ServerId[] {
  const fields: FactFields = { ...fact }
  const idFields = fact.kind in INDEX_CHANGE_KINDS ? SERVER_FIELDS : [...SERVER_FIELDS, 'from', 'to']
  const ids = [...idFields.map((field) => fields[field]), ...getServerList(fact)]
  return [...new Set(ids.filter((id): id is ServerId => typeof id === 'number' && isServer(id as ServerId)))]
}

/** Returns the servers of a fact that is about a whole list of them. In some facts, `servers` is only a count. */
function getServerList(fact: Fact): readonly ServerId[] {
  if (fact.kind === 'VoteSplit') return fact.tallies.map(({ candidate }) => candidate)
  return 'servers' in fact && typeof fact.servers !== 'number' ? fact.servers : []
}

/** Lists the log indexes that a fact mentions, as either one `index` or a range from `first` to `last`. */
function listMentionedIndexes({ first, last, index }: FactFields): readonly LogIndex[] {
  if (typeof index === 'number' && index > 0) return [logIndex(index)]
  return typeof first === 'number' && typeof last === 'number' ? listHighlightedIndexes(first, last) : []
}

/** Returns the log indexes to highlight for an inclusive range, which may be empty or too long to show in full. */
export function listHighlightedIndexes(first: number, last: number): readonly LogIndex[] {
  const from = Math.max(1, first, last - MAX_HIGHLIGHTED_ENTRIES + 1)
  return Array.from({ length: last - from + 1 }, (_, i) => logIndex(from + i))
}
