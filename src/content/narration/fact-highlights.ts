import { isServer, type LogIndex, logIndex, type ServerId } from '#core/base/ids.ts'
import type { HighlightTarget } from '#core/scenario/step.ts'
import { factImportance } from '#core/simulation/history/notable-events.ts'
import type { Fact } from '#core/simulation/model/facts.ts'

/** Kinds of event in order of importance, used to choose which one to narrate when several happen at once. */
const PRIORITY_ORDER: readonly Fact['kind'][] = [
  // Explains the election that starts in the same event.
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
  // Explains the crash and restart facts of the same event.
  'StorageLost',
  'LogTailLost',
  'VariableEdited',
  'DiskStalled',
  'DiskRecovered',
]

/**
 * Returns the most important of several things that happened, for a caption with room for only one. Ties go
 * to the earliest. Returns `undefined` for an empty list.
 */
export function findMostImportantFact(facts: readonly Fact[]): Fact | undefined {
  let found: Fact | undefined
  let bestRank = Infinity
  for (const fact of facts) {
    const rank = rankOf(fact)
    if (rank >= bestRank) continue
    bestRank = rank
    found = fact
  }
  return found
}

/** Returns a fact's priority, where 0 is the most important. */
function rankOf(fact: Fact): number {
  const importance = factImportance(fact)
  if (importance !== 'notable') return PRIORITY_ORDER.length + (importance === 'minor' ? 1 : 2)
  const index = PRIORITY_ORDER.indexOf(fact.kind)
  return index === -1 ? PRIORITY_ORDER.length : index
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
  const fields: Readonly<Record<string, unknown>> = { ...fact }
  const idFields = fact.kind in INDEX_CHANGE_KINDS ? SERVER_FIELDS : [...SERVER_FIELDS, 'from', 'to']
  const servers = new Set(
    [...idFields.map((field) => fields[field]), ...listServers(fact)].filter(
      (id): id is ServerId => typeof id === 'number' && isServer(id as ServerId),
    ),
  )
  const holders = 'storedOn' in fact ? fact.storedOn : [...servers].slice(0, 1)
  const entries = entriesIn(fields).flatMap((index) =>
    holders.map((server): HighlightTarget => ({ kind: 'entry', server, index })),
  )
  return [...[...servers].map((server): HighlightTarget => ({ kind: 'server', server })), ...entries]
}

function listServers(fact: Fact): readonly ServerId[] {
  if (fact.kind === 'VoteSplit') return fact.tallies.map(({ candidate }) => candidate)
  return 'servers' in fact && typeof fact.servers !== 'number' ? fact.servers : []
}

function entriesIn({ first, last, index }: Readonly<Record<string, unknown>>): readonly LogIndex[] {
  if (typeof index === 'number' && index > 0) return [logIndex(index)]
  return typeof first === 'number' && typeof last === 'number' ? listHighlightedIndexes(first, last) : []
}

/** Returns the log indexes to highlight for an inclusive range, which may be empty or too long to show in full. */
export function listHighlightedIndexes(first: number, last: number): readonly LogIndex[] {
  const from = Math.max(1, first, last - MAX_HIGHLIGHTED_ENTRIES + 1)
  return Array.from({ length: last - from + 1 }, (_, i) => logIndex(from + i))
}
