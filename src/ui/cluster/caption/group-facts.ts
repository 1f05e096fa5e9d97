import { dequal } from 'dequal'
import type { FactGroup } from '#content/narration/facts/groups.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import type { LogIndex, ServerId, Term } from '#core/base/ids.ts'
import { type ClientCommand, isKeyValueCommand, isSamePayload } from '#core/raft/model/commands.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact, FactOfKind } from '#core/simulation/model/facts.ts'
import { canShareSentence, isCatchUp, isPlainCommit } from './similar-facts.ts'

/** How many facts back to look for the command in an entry. */
const MAX_LOOKBACK = 2000

/**
 * Finds the servers that did the same as in `record`, and the commands that it was about.
 * @param neighbors The records that share a caption with `record`, including itself.
 * @param facts All the records of the run.
 */
export function groupSimilarFacts(
  record: FactRecord,
  neighbors: readonly FactRecord[],
  facts: readonly FactRecord[],
): Omit<FactGroup, 'records'> & { readonly records: readonly FactRecord[] } {
  const records = [...new Set([...neighbors, record])].filter((other) => canShareSentence(other, record))
  const servers = new Set(records.flatMap(({ fact }) => ('server' in fact ? fact.server : [])))
  const lists = records.map((member) => listCommands(member, facts))
  const isErasure = record.fact.kind === 'EntriesErased'
  return {
    fact: record.fact,
    records,
    servers: [...servers].sort((a, b) => a - b),
    commands: isErasure ? findCommonList(lists) : lists.flat(),
    hasCaughtUp:
      isErasure &&
      records.every(({ event }) => neighbors.some((other) => other.event === event && isCatchUp(other.fact))),
  }
}

const findCommonList = ([first = [], ...others]: readonly FactGroup['commands'][]): FactGroup['commands'] =>
  others.every((other) => dequal(other, first)) ? first : []

/** Lists the commands that a fact is about, as far as they are known. */
function listCommands(record: FactRecord, facts: readonly FactRecord[]): FactGroup['commands'] {
  const { fact } = record
  if ('command' in fact) return [fact.command]
  if (fact.kind === 'Committed' && fact.commands && isPlainCommit(fact)) return fact.commands
  if (fact.kind === 'EntriesErased') {
    const sent = (fact.removed ?? []).flatMap(({ command, request }) =>
      request !== null && isKeyValueCommand(command) ? command : [],
    )
    if (sent.length === fact.last - fact.first + 1) return sent
  }
  const command = findCommand(record, facts)
  return command === null ? [] : [command]
}

/** Returns the command in the only entry that a fact is about, if its leader's append is on record. */
function findCommand(record: FactRecord, facts: readonly FactRecord[]): ClientCommand | string | null {
  const entry = identifyOnlyEntry(record.fact)
  if (entry === null) return null
  const append = findAppend(entry, record.event, facts)
  if (append === null) return null
  if (append.kind === 'EntryAdded') return append.text || null
  const { command } = append
  if (!isKeyValueCommand(command)) return null
  // An edit may have changed the command since.
  const removed = record.fact.kind === 'EntriesErased' ? record.fact.removed?.[0] : undefined
  return removed === undefined || isSamePayload(command, removed.command) ? command : null
}

/** An entry, identified by its index and either its term or the leader whose log it is in. */
interface EntryQuery {
  readonly index: LogIndex
  readonly term?: Term
  readonly leader?: ServerId
}

function identifyOnlyEntry(fact: Fact): EntryQuery | null {
  if (!('first' in fact && 'last' in fact) || fact.first !== fact.last) return null
  const index = fact.last
  if (fact.kind === 'EntriesErased') return { index, term: fact.mine }
  const isNew = fact.kind === 'Committed' && isPlainCommit(fact) && fact.committedBefore === undefined
  return isNew ? { index, leader: fact.server } : null
}

/** Searches back from the event with index `lastEvent` for the leader's append of an entry. */
function findAppend(
  { index, term, leader }: EntryQuery,
  lastEvent: number,
  facts: readonly FactRecord[],
): FactOfKind<'CommandAppended' | 'EntryAdded'> | null {
  const end = countLeadingMatches(facts, ({ event }) => event <= lastEvent)
  for (let i = end - 1; i >= Math.max(0, end - MAX_LOOKBACK); i--) {
    const { fact } = facts[i] as FactRecord
    // What the leader appended at this index in an earlier term may have been replaced.
    if (fact.kind === 'BecameLeader' && fact.server === leader) return null
    const isAppend = fact.kind === 'CommandAppended' || fact.kind === 'EntryAdded'
    if (isAppend && fact.index === index && (fact.server === leader || fact.term === term)) return fact
  }
  return null
}
