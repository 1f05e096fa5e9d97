// A leader often repairs the logs of several followers at once (§5.3). Playback follows one of them from start to end.

import { greatest } from 'd3-array'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import type { Fact, FactOfKind } from '#core/simulation/model/facts.ts'
import type { Settings } from '#core/simulation/model/settings.ts'

/** What an event means for a repair. */
export interface RepairEvent {
  /** Whether its follower is the followed one. */
  readonly isFollowed: boolean
  /** Whether the followed server had accepted no entries yet. A long log is sent in several batches. */
  readonly isFirstBatch: boolean
}

/** The repairs that one leader makes at about the same time. */
interface Repair {
  readonly leader: number
  readonly followed: number
  /** The index of the last entry that the followed server has accepted, or 0 before the first. */
  copiedUpTo: number
  isComplete: boolean
  /** The simulated time at which it is over unless more of it happens, in µs. */
  endsAt: number
}

/** Reads a run's records in order, and chooses the follower to follow: the selected one, or the one with the most to repair. */
export class RepairTracker {
  private first: Repair | null = null
  private current: Repair | null = null
  /** The followers that needed repair when their latest request was sent, and whether that request can reach them. */
  private readonly needs = new Map<number, { readonly size: number; isReachable: boolean }>()
  /** The followers that have rejected a request, and accepted no entries since. */
  private readonly rejecting = new Set<number>()
  /** The longest pause within a repair, in µs. A working leader reaches each follower within an election timeout. */
  private maxPause: number
  private readonly selected: number | null

  constructor({ electionTimeoutMin }: Settings, selected: number | null) {
    this.maxPause = electionTimeoutMin
    this.selected = selected
  }

  /** The simulated time at which the run's first repair is over, in µs. It can move on until that time has come. */
  get firstEndsAt(): number {
    return this.first?.endsAt ?? Infinity
  }

  readMessage({ to, repairSize, significantTransitTime }: MessageRecord): void {
    if (repairSize !== undefined)
      this.needs.set(to, { size: repairSize, isReachable: significantTransitTime !== undefined })
  }

  /** Reads all the facts of one event. Returns `null` if it is no part of a repair. */
  readEvent(facts: readonly FactRecord[]): RepairEvent | null {
    for (const record of facts) this.readChange(record)
    const { at } = facts[0] as FactRecord
    const [servers] = facts.flatMap(({ fact }) => this.findServers(fact) ?? [])
    if (servers === undefined)
      return facts.some((record) => this.appliesCopy(record))
        ? { isFollowed: true, isFirstBatch: false }
        : null

    const isFirstRejection =
      !this.rejecting.has(servers.follower) && facts.some(({ fact }) => fact.kind === 'AppendRefused')
    if (isFirstRejection && this.current?.isComplete) this.end(at)
    const repair = this.continueOrStart(servers, at)
    const isFirstBatch = repair.copiedUpTo === 0
    for (const { fact } of facts) this.readProgress(fact, repair)
    return { isFollowed: servers.follower === repair.followed, isFirstBatch }
  }

  /** Returns the leader and the follower, if a fact is part of a repair. */
  private findServers(fact: Fact): { leader: number; follower: number } | null {
    if (fact.kind === 'NextBackedUp') return { leader: fact.server, follower: fact.follower }
    const isRepair =
      fact.kind === 'EntriesErased' ||
      fact.kind === 'SnapshotInstalled' ||
      // A leader that still counts lost entries ignores the rejection, and repairs nothing.
      (fact.kind === 'AppendRefused' &&
        fact.why.kind !== 'StaleTerm' &&
        fact.staleMatchIndex === undefined) ||
      (fact.kind === 'EntriesAppended' && this.isCatchingUp(fact))
    return isRepair ? { leader: fact.leader, follower: fact.server } : null
  }

  /** An ordinary request also counts as a partial catch-up if a later one is lost first. That is no repair. */
  private isCatchingUp({ server, catchUp }: FactOfKind<'EntriesAppended'>): boolean {
    return (
      this.rejecting.has(server) ||
      catchUp === 'complete' ||
      (catchUp === 'partial' && this.needs.has(server))
    )
  }

  /** Whether the followed server learns, in a later event, that the entries of its repair are committed. */
  private appliesCopy({ fact, at }: FactRecord): boolean {
    const repair = this.current
    if (repair === null || fact.kind !== 'CommitLearned' || at >= repair.endsAt) return false
    return fact.server === repair.followed && fact.first <= repair.copiedUpTo
  }

  private continueOrStart({ leader, follower }: { leader: number; follower: number }, at: number): Repair {
    let repair = this.current
    const needsOwnRepair = follower === repair?.followed ? repair.isComplete : follower === this.selected
    if (repair === null || repair.leader !== leader || at >= repair.endsAt || needsOwnRepair) {
      this.end(at)
      repair = {
        leader,
        followed: this.chooseFollower(follower),
        copiedUpTo: 0,
        isComplete: false,
        endsAt: at,
      }
    }
    repair.endsAt = at + this.maxPause
    this.current = repair
    this.first ??= repair
    return repair
  }

  /** @param earliest The follower whose repair has begun first. It wins a tie. */
  private chooseFollower(earliest: number): number {
    const reachable = [...this.needs].flatMap(([id, { isReachable }]) => (isReachable ? id : []))
    const priority = (id: number) => (id === this.selected ? Infinity : (this.needs.get(id)?.size ?? 0))
    return greatest([earliest, ...reachable], priority) ?? earliest
  }

  private readProgress(fact: Fact, repair: Repair): void {
    if (fact.kind === 'AppendRefused') this.rejecting.add(fact.server)
    if (fact.kind !== 'EntriesAppended' && fact.kind !== 'SnapshotInstalled') return
    this.rejecting.delete(fact.server)
    if (fact.server !== repair.followed || fact.kind === 'SnapshotInstalled') return
    repair.copiedUpTo = fact.last
    repair.isComplete = fact.catchUp !== 'partial'
  }

  /** Takes note of what changes who needs repair, or who can be reached. */
  private readChange({ fact, at }: FactRecord): void {
    switch (fact.kind) {
      case 'SettingsChanged':
        this.maxPause = fact.settings.electionTimeoutMin ?? this.maxPause
        break
      case 'BecameLeader':
        this.needs.clear()
        this.rejecting.clear()
        this.end(at)
        break
      case 'MatchAdvanced':
        this.needs.delete(fact.follower)
        break
      case 'ServerCrashed':
        this.needs.delete(fact.server)
        if (fact.server === this.current?.followed) this.end(at)
        break
      case 'Healed':
      case 'Partitioned':
      case 'Isolated':
        for (const need of this.needs.values()) need.isReachable = fact.kind === 'Healed'
        this.end(at)
        break
      case 'ServerRestarted':
      case 'CommandAppended':
        if (this.current?.isComplete && this.needs.size === 0) this.end(at)
    }
  }

  private end(at: number): void {
    if (this.current !== null) this.current.endsAt = Math.min(this.current.endsAt, at)
  }
}
