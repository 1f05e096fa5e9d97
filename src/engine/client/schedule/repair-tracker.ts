// A leader often repairs the logs of several followers at once (§5.3), which is too much to watch. Playback
// shows the repair of one of them in detail, from start to end. This file chooses that server, the
// "featured" follower, and works out from a run's records when a repair begins and ends.

import { greatest } from 'd3-array'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import type { Fact, FactOfKind } from '#core/simulation/model/facts.ts'
import type { Settings } from '#core/simulation/model/settings.ts'

/** What an event means for a repair. */
export interface RepairEvent {
  /** Whether the event's follower is the featured one. */
  readonly isFeatured: boolean
  /** Whether the featured follower had accepted no entries yet. A long log is sent in several batches. */
  readonly isFirstBatch: boolean
}

/** The repairs that one leader makes at about the same time. */
interface Repair {
  readonly leader: number
  readonly featured: number
  /** The index of the last entry that the featured follower has accepted, or 0 before the first. */
  copiedUpTo: number
  isFeaturedCaughtUp: boolean
  /**
   * The simulated time from which events no longer belong to this repair, in µs. Each event of the repair postpones
   * it. It can lie after the featured follower has caught up, so that learning of the commit still belongs here.
   */
  endsAt: number
}

/**
 * Reads a run's records in order. It features the follower that the user has selected, or else the one with
 * the most to repair.
 */
export class RepairTracker {
  private firstRepair: Repair | null = null
  private current: Repair | null = null
  /**
   * The followers that needed repair when their latest request was sent: how much, and whether that request
   * can reach them.
   */
  private readonly needsByFollower = new Map<number, { readonly size: number; isReachable: boolean }>()
  /** The followers that have rejected a request, and accepted no entries since. */
  private readonly rejectingFollowers = new Set<number>()
  /** The longest pause within a repair, in µs. A working leader reaches each follower within an election timeout. */
  private maxPauseMicros: number
  private readonly selected: number | null

  constructor({ electionTimeoutMin }: Settings, selected: number | null) {
    this.maxPauseMicros = electionTimeoutMin
    this.selected = selected
  }

  /** The `endsAt` of the run's first repair, in µs, or `Infinity` if no repair has begun. */
  get firstRepairEndsAt(): number {
    return this.firstRepair?.endsAt ?? Infinity
  }

  /** Notes how much repair the recipient of a message needs, if any. */
  readMessage({ to, repairSize, significantTransitTime }: MessageRecord): void {
    // Only an AppendEntries that repairs a log has a `repairSize`: the number of entries that its recipient lacks,
    // plus twice the number that it must erase.
    if (repairSize === undefined) return
    // The simulation records this transit time for such a request only if it can be delivered.
    const isReachable = significantTransitTime !== undefined
    this.needsByFollower.set(to, { size: repairSize, isReachable })
  }

  /** Reads all the facts of one event. Returns `null` if it is no part of a repair. */
  readEvent(facts: readonly FactRecord[]): RepairEvent | null {
    for (const record of facts) this.updateForClusterChange(record)
    const { at } = facts[0] as FactRecord
    const [servers] = facts.flatMap(({ fact }) => this.findLeaderAndFollower(fact) ?? [])
    if (servers === undefined) {
      // Nothing is repaired here, but the last stage of a repair is to learn that the copied entries are committed.
      const learnsOfCommit = facts.some((record) => this.learnsRepairIsCommitted(record))
      return learnsOfCommit ? { isFeatured: true, isFirstBatch: false } : null
    }

    // Once the featured follower is up to date, a fresh rejection by any follower starts a new repair.
    const isFirstRejection =
      !this.rejectingFollowers.has(servers.follower) &&
      facts.some(({ fact }) => fact.kind === 'AppendRefused')
    if (isFirstRejection && this.current?.isFeaturedCaughtUp) this.endCurrentRepair(at)
    const repair = this.continueOrStart(servers, at)
    const isFirstBatch = repair.copiedUpTo === 0
    for (const { fact } of facts) this.readProgress(fact, repair)
    return { isFeatured: servers.follower === repair.featured, isFirstBatch }
  }

  /** Returns the leader and the follower, if a fact is part of a repair. */
  private findLeaderAndFollower(fact: Fact): { leader: number; follower: number } | null {
    if (fact.kind === 'NextBackedUp') return { leader: fact.server, follower: fact.follower }
    const isRepair =
      fact.kind === 'EntriesErased' ||
      fact.kind === 'SnapshotInstalled' ||
      (fact.kind === 'AppendRefused' && makesLeaderBackUp(fact)) ||
      (fact.kind === 'EntriesAppended' && this.isCatchingUp(fact))
    return isRepair ? { leader: fact.leader, follower: fact.server } : null
  }

  /**
   * Whether a follower appends entries as part of a repair. `catchUp` is set if it had missed them, and is `partial`
   * if it still lacks others.
   * That can also happen without a repair: entry 5 is in flight to S2 when the request with entry 6 is lost. So
   * `partial` counts only if the follower needed repair when a request was sent to it.
   */
  private isCatchingUp({ server, catchUp }: FactOfKind<'EntriesAppended'>): boolean {
    return (
      this.rejectingFollowers.has(server) ||
      catchUp === 'complete' ||
      (catchUp === 'partial' && this.needsByFollower.has(server))
    )
  }

  /** Whether the featured follower learns, in a later event, that the entries of its repair are committed. */
  private learnsRepairIsCommitted({ fact, at }: FactRecord): boolean {
    const repair = this.current
    if (repair === null || fact.kind !== 'CommitLearned' || at >= repair.endsAt) return false
    return fact.server === repair.featured && fact.first <= repair.copiedUpTo
  }

  /** Returns the repair to which an event at time `at` belongs, which is the current one or a new one. */
  private continueOrStart({ leader, follower }: { leader: number; follower: number }, at: number): Repair {
    let repair = this.current
    const isFeatured = follower === repair?.featured
    const hasFeaturedFallenBehindAgain = isFeatured && repair?.isFeaturedCaughtUp === true
    const shouldFeatureSelected = !isFeatured && follower === this.selected
    const needsOwnRepair = hasFeaturedFallenBehindAgain || shouldFeatureSelected
    if (repair === null || repair.leader !== leader || at >= repair.endsAt || needsOwnRepair) {
      this.endCurrentRepair(at)
      repair = {
        leader,
        featured: this.chooseFollower(follower),
        copiedUpTo: 0,
        isFeaturedCaughtUp: false,
        endsAt: at,
      }
    }
    repair.endsAt = at + this.maxPauseMicros
    this.current = repair
    this.firstRepair ??= repair
    return repair
  }

  /**
   * Returns the follower to feature, among `earliest` and the reachable followers that need repair.
   * @param earliest The follower whose repair has begun first. It wins a tie.
   */
  private chooseFollower(earliest: number): number {
    const reachable = [...this.needsByFollower].flatMap(([id, { isReachable }]) => (isReachable ? id : []))
    const priority = (id: number) =>
      id === this.selected ? Infinity : (this.needsByFollower.get(id)?.size ?? 0)
    return greatest([earliest, ...reachable], priority) ?? earliest
  }

  /** Notes which followers are rejecting requests, and how far the featured follower has caught up. */
  private readProgress(fact: Fact, repair: Repair): void {
    if (fact.kind === 'AppendRefused') this.rejectingFollowers.add(fact.server)
    if (fact.kind !== 'EntriesAppended' && fact.kind !== 'SnapshotInstalled') return
    this.rejectingFollowers.delete(fact.server)
    if (fact.server !== repair.featured || fact.kind === 'SnapshotInstalled') return
    repair.copiedUpTo = fact.last
    repair.isFeaturedCaughtUp = fact.catchUp !== 'partial'
  }

  /** Notes changes in which followers need repair or can be reached, and ends a repair that a fact cuts off. */
  private updateForClusterChange({ fact, at }: FactRecord): void {
    switch (fact.kind) {
      case 'SettingsChanged':
        this.maxPauseMicros = fact.settings.electionTimeoutMin ?? this.maxPauseMicros
        break
      case 'BecameLeader':
        this.needsByFollower.clear()
        this.rejectingFollowers.clear()
        this.endCurrentRepair(at)
        break
      case 'MatchAdvanced':
        this.needsByFollower.delete(fact.follower)
        break
      case 'ServerCrashed':
        this.needsByFollower.delete(fact.server)
        if (fact.server === this.current?.featured) this.endCurrentRepair(at)
        break
      case 'Healed':
      case 'Partitioned':
      case 'Isolated':
        // After a partition, assume that no follower can be reached. The next request to each corrects this.
        for (const need of this.needsByFollower.values()) need.isReachable = fact.kind === 'Healed'
        this.endCurrentRepair(at)
        break
      case 'ServerRestarted':
      case 'CommandAppended':
        // A restart or a new command leads to more replication. If every follower has caught up, end the repair now,
        // so that this replication is not taken for more of it.
        if (this.current?.isFeaturedCaughtUp && this.needsByFollower.size === 0) this.endCurrentRepair(at)
    }
  }

  private endCurrentRepair(at: number): void {
    if (this.current !== null) this.current.endsAt = Math.min(this.current.endsAt, at)
  }
}

/**
 * Whether a rejection makes the leader retry from an earlier index. It does not if the leader's term is
 * stale, or if the leader's matchIndex still covers entries that the follower has lost: it then ignores the
 * rejection.
 */
const makesLeaderBackUp = ({ why, staleMatchIndex }: FactOfKind<'AppendRefused'>): boolean =>
  why.kind !== 'StaleTerm' && staleMatchIndex === undefined
