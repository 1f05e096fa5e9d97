// Finds where a leader brings followers up to date, as "episodes": stretches of a run that the seek bar
// marks and replays. The input is the run's facts (the records of what happened) and its messages, both in
// event order.

import { countLeadingMatches } from '#core/base/count-while.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import { type Episode, type EpisodeBoundary, toEpisodeBoundary } from './episode.ts'

/** An episode of kind `catchUp` (the leader appends), `repair` (it backs up or overwrites) or `snapshot`. */
type SyncEpisode = Extract<Episode, { readonly followers: unknown }>

/** A "sync" is a leader's effort to bring one follower up to date. */
interface FollowerSync {
  kind: SyncEpisode['kind']
  readonly leader: ServerId
  readonly follower: ServerId
  readonly start: EpisodeBoundary
  end: EpisodeBoundary
  isComplete: boolean
  /** The highest index at which the follower has failed the consistency check, or 0 if it has not. */
  missingIndex: number
}

/**
 * Finds the log repairs (§5.3). A repair starts when the leader sends the first AppendEntries that a
 * follower rejects or that erases entries. If that follower has just stepped down as leader, it starts with
 * the message that deposed it. The repair ends when the follower has the entry that it was missing.
 *
 * If a follower accepts what it missed right away, the episode is a `catchUp` instead. Overlapping repairs
 * and catch-ups by one leader form one episode.
 */
export function findRepairEpisodes(
  facts: readonly FactRecord[],
  messages: readonly MessageRecord[],
): Episode[] {
  // Every sync starts as a plain catch-up, and becomes a repair if the follower rejects a request or erases entries.
  const tracker = new SyncTracker('catchUp')
  // For each leader that was just deposed, the event that sent the message that deposed it.
  const stepDowns = new Map<ServerId, EpisodeBoundary>()
  const startOrExtendSync = (
    record: FactRecord,
    { server, leader }: { server: ServerId; leader: ServerId },
  ) => {
    const sending = findSending(record, messages)
    const stepDown = stepDowns.get(server) ?? sending
    // Start at the earlier sending. The message that deposed the follower may have been sent later and
    // overtaken this one.
    const start = stepDown.event < sending.event ? stepDown : sending
    return tracker.extend(record, { leader, follower: server }, start)
  }
  for (const record of facts) {
    const { fact } = record
    tracker.endIfInterrupted(record)
    switch (fact.kind) {
      case 'TermAdopted':
        // `role` is the server's role before it adopted the term.
        if (fact.role === 'leader') stepDowns.set(fact.server, findSending(record, messages))
        else stepDowns.delete(fact.server)
        break
      case 'ServerCrashed':
      case 'BecameCandidate':
        stepDowns.delete(fact.server)
        break
      case 'AppendRefused': {
        const { why } = fact
        if (why.kind === 'StaleTerm') break
        const sync = startOrExtendSync(record, fact)
        const index = why.kind === 'LogTooShort' ? why.prevLogIndex : why.index
        sync.kind = 'repair'
        sync.missingIndex = Math.max(sync.missingIndex, index)
        break
      }
      case 'EntriesErased': {
        const sync = startOrExtendSync(record, fact)
        sync.kind = 'repair'
        break
      }
      case 'EntriesAppended': {
        const hadMissedEntries = fact.catchUp !== undefined
        const stillLacksEntries = fact.catchUp === 'partial'
        if (hadMissedEntries || tracker.isUnderWay(fact.leader, fact.server)) {
          const sync = startOrExtendSync(record, fact)
          sync.isComplete = !stillLacksEntries && fact.last >= sync.missingIndex
        }
        stepDowns.delete(fact.server)
        break
      }
      case 'SnapshotInstalled':
        if (tracker.isUnderWay(fact.leader, fact.server)) {
          const sync = startOrExtendSync(record, fact)
          sync.isComplete = true
        }
        stepDowns.delete(fact.server)
        break
      default:
        break
    }
  }
  return joinOverlapping(tracker.all)
}

/** Finds the snapshot transfers (§7), from the sending of the first chunk that arrives to the installation. */
export function findSnapshotEpisodes(
  facts: readonly FactRecord[],
  messages: readonly MessageRecord[],
): Episode[] {
  const transfers = new SyncTracker('snapshot')
  for (const record of facts) {
    const { fact } = record
    transfers.endIfInterrupted(record)
    if (fact.kind !== 'ChunkReceived' && fact.kind !== 'SnapshotInstalled') continue
    const servers = { leader: fact.leader, follower: fact.server }
    const transfer = transfers.extend(record, servers, findSending(record, messages))
    transfer.isComplete = fact.kind === 'SnapshotInstalled'
  }
  return joinOverlapping(transfers.all)
}

/** Keeps track of the sync that is under way for each follower. */
class SyncTracker {
  readonly all: FollowerSync[] = []
  private readonly latest = new Map<ServerId, FollowerSync>()
  private readonly initialKind: FollowerSync['kind']

  constructor(initialKind: FollowerSync['kind']) {
    this.initialKind = initialKind
  }

  isUnderWay(leader: ServerId, follower: ServerId): boolean {
    const latest = this.latest.get(follower)
    return latest?.leader === leader && !latest.isComplete
  }

  /** Extends the follower's sync through `record`. If none is under way, begins one at `start`. */
  extend(
    record: FactRecord,
    servers: Pick<FollowerSync, 'leader' | 'follower'>,
    start: EpisodeBoundary,
  ): FollowerSync {
    const end = toEpisodeBoundary(record)
    const latest = this.latest.get(servers.follower)
    if (latest !== undefined && this.isUnderWay(servers.leader, servers.follower)) {
      latest.end = end
      return latest
    }
    const sync = { kind: this.initialKind, ...servers, start, end, isComplete: false, missingIndex: 0 }
    this.all.push(sync)
    this.latest.set(servers.follower, sync)
    return sync
  }

  /** Stops extending the sync of a follower that crashes or moves to another term, since it has to start over. */
  endIfInterrupted({ fact }: FactRecord): void {
    if (fact.kind === 'ServerCrashed' || fact.kind === 'TermAdopted' || fact.kind === 'BecameCandidate')
      this.latest.delete(fact.server)
  }
}

/** Returns the event that sent the message behind a fact, or the fact's own event if that is not on record. */
function findSending(record: FactRecord, messages: readonly MessageRecord[]): EpisodeBoundary {
  const message = messages[countLeadingMatches(messages, ({ event }) => event < record.cause)]
  return message?.event === record.cause
    ? { event: message.event, at: message.sentAt }
    : toEpisodeBoundary(record)
}

/** Merges consecutive syncs into one episode if they have the same leader and overlap in time. */
function joinOverlapping(syncs: readonly FollowerSync[]): Episode[] {
  const episodes: SyncEpisode[] = []
  const ordered = [...syncs].sort((a, b) => a.start.event - b.start.event)
  for (const { kind, leader, follower, start, end, isComplete } of ordered) {
    const last = episodes.at(-1)
    if (last?.leader !== leader || last.end.event < start.event)
      episodes.push({ kind, leader, followers: [follower], start, end, isComplete })
    else
      episodes[episodes.length - 1] = {
        ...last,
        // One repair among plain catch-ups makes the whole episode a repair.
        kind: kind === 'catchUp' ? last.kind : kind,
        followers: [...new Set([...last.followers, follower])].sort((a, b) => a - b),
        end: end.event > last.end.event ? end : last.end,
        isComplete: isComplete && last.isComplete,
      }
  }
  return episodes
}
