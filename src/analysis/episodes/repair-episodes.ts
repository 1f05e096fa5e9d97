import { greatest, groups, least } from 'd3-array'
import { countLeadingMatches } from '#core/base/count-while.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import type { FactKind } from '#core/simulation/model/facts.ts'
import type { Repair } from '../story/repair-tracker.ts'
import type { Story } from '../story/story.ts'
import { type Episode, type EpisodeBoundary, toEpisodeBoundary } from './episode.ts'

/** What has been told of one follower's repair. */
interface Span {
  readonly repair: Readonly<Repair>
  readonly start: EpisodeBoundary
  readonly end: EpisodeBoundary
  readonly hasSnapshot: boolean
}

/** After one of these facts, an earlier step-down is no longer the beginning of a repair. */
const MOVES_ON: readonly FactKind[] = ['ServerCrashed', 'BecameLeader', 'CommandAppended']

/**
 * Lists an episode for each round of repairs (§5.3), and another for those of its followers that install a snapshot
 * (§7). An episode starts when its first request is sent, or with the message that deposed one of its followers.
 */
export function listRepairs(
  told: readonly FactRecord[],
  story: Story,
  messages: readonly MessageRecord[],
): Episode[] {
  const spans = new Map<Repair, Span>()
  const stepDowns = new Map<ServerId, FactRecord>()
  for (const record of told) {
    const { fact } = record
    if (fact.kind === 'TermAdopted' && fact.role === 'leader') stepDowns.set(fact.server, record)
    else if (MOVES_ON.includes(fact.kind)) stepDowns.clear()
    const repair = story.findRepairOf(record)
    if (repair === undefined || !('server' in fact) || fact.server !== repair.follower) continue
    const causes = [repair.first, stepDowns.get(repair.follower) ?? repair.first]
    const start = spans.get(repair)?.start ?? findFirst(causes.map((cause) => findSending(cause, messages)))
    const hasSnapshot = spans.get(repair)?.hasSnapshot || fact.kind === 'SnapshotInstalled'
    spans.set(repair, { repair, start, end: toEpisodeBoundary(record), hasSnapshot })
    stepDowns.delete(repair.follower)
  }
  const lastEvent = told.at(-1)?.event ?? 0
  // The story has read ahead, so it knows of repairs that are not complete by the last of these beats.
  const findCompletion = ({ completion }: Repair) =>
    completion && completion.event <= lastEvent ? completion : null
  return groups(
    spans.values(),
    ({ repair }) => repair.round,
    ({ hasSnapshot }) => hasSnapshot,
  ).flatMap(([{ leader, repairs }, parts]) =>
    parts.map(([, part]) => ({
      kind: chooseKind(part),
      leader,
      followers: [...new Set(part.map(({ repair }) => repair.follower))].sort((a, b) => a - b),
      start: findFirst(part.map(({ start }) => start)),
      // Under load, a repair's completion may have no beat.
      end: findLast(part.flatMap(({ repair, end }) => [end, findCompletion(repair) ?? end])),
      isComplete: repairs.every(findCompletion),
    })),
  )
}

function chooseKind(spans: readonly Span[]): 'catchUp' | 'repair' | 'snapshot' {
  if (spans.some(({ hasSnapshot }) => hasSnapshot)) return 'snapshot'
  return spans.some(({ repair }) => repair.rejectedIndex > 0 || repair.deletesIn !== undefined)
    ? 'repair'
    : 'catchUp'
}

const findFirst = (boundaries: readonly EpisodeBoundary[]) =>
  least(boundaries, ({ event }) => event) as EpisodeBoundary

const findLast = (boundaries: readonly EpisodeBoundary[]) =>
  toEpisodeBoundary(greatest(boundaries, ({ event }) => event) as EpisodeBoundary)

/** Returns the event that sent the message behind a fact, or the fact's own event if that is not on record. */
function findSending(record: FactRecord, messages: readonly MessageRecord[]): EpisodeBoundary {
  const message = messages[countLeadingMatches(messages, ({ event }) => event < record.cause)]
  return message?.event === record.cause
    ? { event: message.event, at: message.sentAt }
    : toEpisodeBoundary(record)
}
