import { groups, least } from 'd3-array'
import { countLeadingMatches } from '#core/base/count-while.ts'
import type { ServerId } from '#core/base/ids.ts'
import { type FactRecord, groupByEvent, type MessageRecord } from '#core/simulation/history/records.ts'
import type { FactKind } from '#core/simulation/model/facts.ts'
import { type Episode, type EpisodeBoundary, toEpisodeBoundary } from './episode.ts'
import { type Repair, RepairTracker } from './repairs.ts'

/** Something that a follower did in a repair, and the sending of the message that led to it. */
interface Progress {
  readonly repair: Readonly<Repair>
  readonly record: FactRecord
  readonly start: EpisodeBoundary
}

/**
 * Returns an episode for each round of repairs (§5.3), and another for the snapshots that it transfers (§7). An episode
 * starts when its first request is sent, or with the message that deposed one of its followers as leader.
 */
export function findRepairEpisodes(
  facts: readonly FactRecord[],
  messages: readonly MessageRecord[],
): Episode[] {
  return groupByRound(listProgress(facts, messages)).flatMap((all) => {
    const ofKinds = (...kinds: FactKind[]) => all.filter(({ record }) => kinds.includes(record.fact.kind))
    const hasMismatch = ofKinds('AppendRefused', 'EntriesErased').length > 0
    const firstCopy = all.findIndex(({ record }) => record.fact.kind === 'EntriesAppended')
    const copies = firstCopy === -1 ? [] : all.slice(firstCopy)
    return [
      ...(hasMismatch ? toEpisode('repair', all) : toEpisode('catchUp', copies)),
      ...toEpisode('snapshot', ofKinds('ChunkReceived', 'SnapshotInstalled')),
    ]
  })
}

/** A request that is still in flight when a round ends can begin another. Such overlapping rounds count as one. */
function groupByRound(progress: Iterable<Progress>): Progress[][] {
  const rounds: Progress[][] = []
  for (const [{ leader }, round] of groups(progress, ({ repair }) => repair.round)) {
    const last = rounds.at(-1)?.at(-1)
    const overlaps =
      last?.repair.leader === leader && round.some(({ start }) => start.event <= last.record.event)
    const earlier = overlaps ? (rounds.pop() ?? []) : []
    rounds.push([...earlier, ...round].sort((a, b) => a.record.event - b.record.event))
  }
  return rounds
}

function* listProgress(
  facts: readonly FactRecord[],
  messages: readonly MessageRecord[],
): Generator<Progress> {
  const tracker = new RepairTracker()
  /** The leaders that have stepped down and done nothing since. */
  const stepDowns = new Map<ServerId, FactRecord>()
  for (const event of groupByEvent({ facts, messages })) {
    tracker.readEvent(event.facts, event.sent)
    for (const record of event.facts) {
      const { fact } = record
      if (!('server' in fact)) continue
      const repair = tracker.findRepairOf(record)
      if (repair?.follower === fact.server) {
        const sendings = [record, stepDowns.get(fact.server) ?? record].map((one) =>
          findSending(one, messages),
        )
        yield { repair, record, start: findEarliest(sendings) }
      }
      if (fact.kind === 'TermAdopted' && fact.role === 'leader') stepDowns.set(fact.server, record)
      else if (repair !== undefined || MOVES_ON.includes(fact.kind)) stepDowns.delete(fact.server)
    }
  }
}

const MOVES_ON: readonly FactKind[] = ['TermAdopted', 'ServerCrashed', 'BecameCandidate', 'EntriesAppended']

function toEpisode(kind: 'catchUp' | 'repair' | 'snapshot', progress: readonly Progress[]): Episode[] {
  const last = progress.at(-1)
  if (last === undefined) return []
  return [
    {
      kind,
      leader: last.repair.leader,
      followers: [...new Set(progress.map(({ repair }) => repair.follower))].sort((a, b) => a - b),
      start: findEarliest(progress.map(({ start }) => start)),
      end: toEpisodeBoundary(last.record),
      // A repair can finish without the snapshot that it began with.
      isComplete:
        last.record.fact.kind !== 'ChunkReceived' &&
        progress.every(({ repair }) => repair.status === 'complete'),
    },
  ]
}

const findEarliest = (boundaries: readonly EpisodeBoundary[]) =>
  least(boundaries, ({ event }) => event) as EpisodeBoundary

/** Returns the event that sent the message behind a fact, or the fact's own event if that is not on record. */
function findSending(record: FactRecord, messages: readonly MessageRecord[]): EpisodeBoundary {
  const message = messages[countLeadingMatches(messages, ({ event }) => event < record.cause)]
  return message?.event === record.cause
    ? { event: message.event, at: message.sentAt }
    : toEpisodeBoundary(record)
}
