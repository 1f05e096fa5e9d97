// The one account of a run's log repairs (§5.3). The story, the episodes and the pictures all read it, so they
// agree on what belongs to a repair, and which stages it has.

import type { ServerId } from '#core/base/ids.ts'
import type { RepairStage } from '#core/scenario/stages.ts'
import { type FactRecord, findRecord, type MessageRecord } from '#core/simulation/history/records.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'
import type { LogGap } from '#core/simulation/observations/log-gaps.ts'

/** A leader's work to bring one follower's log in line with its own. One that deletes nothing is a catch-up. */
export interface Repair {
  readonly leader: ServerId
  readonly follower: ServerId
  readonly round: RepairRound
  /** The follower's first fact in it. */
  readonly first: FactRecord
  /** How much there was to do at the start. See `measureRepair`. */
  readonly size: number
  /** The highest index at which the follower has failed the consistency check, or 0. */
  rejectedIndex: number
  /** Whether the follower has conflicting entries. This is usually known before it deletes them. */
  deletes: boolean
  /** The event in which it first deletes entries. */
  deletesIn?: number
  /** A fact of the event that completes it, if it is complete. */
  completion?: FactRecord | undefined
  /** The last index of the snapshot that the follower has installed, if any. */
  snapshotIndex?: number
  /** A repair is interrupted if its follower stops, loses touch with its leader or moves on to another term. */
  status: 'underWay' | 'complete' | 'interrupted'
  /** Whether Auto speed tells every stage of it. `RepairPicker` decides that at its first beat. */
  isExplained?: boolean
}

/** The repairs that one leader makes at about the same time, as after a partition has healed. */
export interface RepairRound {
  readonly leader: ServerId
  /** In the order in which they began. */
  readonly repairs: Repair[]
  /** The follower that the story follows from start to end, once it has chosen. The others are summed up. */
  followed?: number
}

/** What one event contributes to a repair. */
export interface RepairEvent {
  readonly repair: Readonly<Repair>
  /** In order, each with its facts, the main one first. The transfer of a snapshot has none. */
  readonly stages: readonly { readonly stage: RepairStage; readonly facts: readonly FactRecord[] }[]
}

interface TrackedRepair extends Repair {
  /** The last index that the follower has accepted, or 0 until it accepts any. */
  copiedUpTo: number
  /** The index of the latest event that was part of it. */
  lastEvent: number
  /** Whether an event has had the `request` stage, which a repair has only once. */
  hasRequestStage: boolean
}

/** A repair that is due, according to the requests that a leader has sent. */
interface Need extends Pick<Repair, 'leader' | 'follower'> {
  /** How the two logs differed at the latest of those requests. */
  gap: LogGap
  /** The events that sent the first and the latest of those requests. */
  readonly firstSentIn: number
  lastSentIn: number
  /** The latest round that began while the repair was due. */
  round?: RepairRound | undefined
}

/** These facts change whom a leader can reach, so what its earlier requests suggest no longer holds. */
const CHANGES_REACH: ReadonlySet<FactKind> = new Set<FactKind>([
  'Partitioned',
  'Isolated',
  'Healed',
  'LinkRestored',
  'SiteReconnected',
  'SiteRestarted',
  'ServerRestarted',
  'ServerResumed',
])

/** Whether a fact interrupts the repair of its server. */
const isInterruption = (fact: Fact) =>
  fact.kind === 'ServerCrashed' ||
  fact.kind === 'ServerPaused' ||
  fact.kind === 'PreVoteStarted' ||
  fact.kind === 'BecameCandidate' ||
  fact.kind === 'TermAdopted'

/** Bounds the memory of a long run. */
const MAX_RECENT_REPAIRS = 1000
/** A deleted entry is a rarer sight than a copied one. */
const CONFLICT_WEIGHT = 2

/** Returns the size by which repairs are ranked: the entries to copy, plus twice those to delete. */
const measureRepair = (gap: LogGap | undefined): number =>
  gap === undefined ? 0 : gap.missing + CONFLICT_WEIGHT * gap.conflicting

/** Turns the records of a simulated run or a trace into repairs. What it says of an event never depends on later ones. */
export class RepairTracker {
  /**
   * At most one for each leader and follower. A request across a gap adds it. It is removed when the follower appends
   * entries or installs a snapshot in a repair, or when the leader wins again.
   */
  private needs: Need[] = []
  /** Each follower's latest repair. A complete one stays until an interruption, because late replies still belong to it. */
  private readonly latestByFollower = new Map<ServerId, TrackedRepair>()
  /** The latest round, which new repairs may join. `null` from each victory until the next repair begins. */
  private round: RepairRound | null = null
  /** The repair of each fact that has been read and is part of one. */
  private readonly repairsByRecord = new WeakMap<FactRecord, Repair>()
  /** The latest repairs in the order in which they began, for finding the one that a request leads to. */
  private readonly recent: TrackedRepair[] = []

  /** Returns the repair that a fact is part of, or that a leader's request leads to, as far as events have been read. */
  findRepairOf(record: FactRecord | MessageRecord): Readonly<Repair> | undefined {
    if ('fact' in record) return this.repairsByRecord.get(record)
    return this.recent.find(
      ({ leader, follower, lastEvent }) =>
        leader === record.from && follower === record.to && lastEvent > record.event,
    )
  }

  /** Reads the next event's facts, and the messages that it sent. Returns `null` if it is no part of a repair. */
  readEvent(facts: readonly FactRecord[], sent: readonly MessageRecord[]): RepairEvent | null {
    for (const { fact } of facts) this.noteInterruption(fact)
    let repair: TrackedRepair | undefined
    for (const record of facts) repair = this.assignToRepair(record) ?? repair
    const event = repair === undefined ? null : this.advance(repair, facts)
    for (const message of sent) this.noteNeed(message)
    return event
  }

  private noteNeed({ from, to, event, gap }: MessageRecord): void {
    if (gap === undefined) return
    const servers = { leader: from as ServerId, follower: to as ServerId }
    const latest = { gap, lastSentIn: event }
    const need = this.findNeed(servers)
    if (need === undefined) this.needs.push({ ...servers, ...latest, firstSentIn: event })
    else Object.assign(need, latest)
  }

  private noteInterruption(fact: Fact): void {
    if (isInterruption(fact)) {
      const repair = this.latestByFollower.get(fact.server)
      if (repair?.status === 'underWay') repair.status = 'interrupted'
      if (repair?.status === 'complete') this.latestByFollower.delete(repair.follower)
    }
    if (fact.kind === 'BecameLeader') {
      this.needs = this.needs.filter(({ leader }) => leader !== fact.server)
      this.round = null
    }
    if (CHANGES_REACH.has(fact.kind)) for (const need of this.needs) need.round = undefined
  }

  /** Adds a fact to the repair that it continues or begins, if any, and returns that repair. */
  private assignToRepair(record: FactRecord): TrackedRepair | undefined {
    const { fact } = record
    const servers = getLeaderAndFollower(fact)
    if (servers === null) return undefined
    const latest = this.latestByFollower.get(servers.follower)
    const isSame = latest?.leader === servers.leader && this.continues(latest, fact)
    if (!isSame && !beginsRepair(record, this.findNeed(servers))) return undefined
    const repair = isSame ? latest : this.begin(servers, record)
    this.repairsByRecord.set(record, repair)
    repair.lastEvent = record.event
    return repair
  }

  /**
   * Whether a fact belongs to its follower's latest repair. Replies, the entries after a snapshot and the news of a
   * commit can all come after a repair has seemed complete.
   */
  private continues({ status, round, copiedUpTo, snapshotIndex }: TrackedRepair, fact: Fact): boolean {
    switch (fact.kind) {
      case 'NextBackedUp':
      case 'SnapshotAcknowledged':
        return true
      case 'MatchAdvanced':
        return fact.to <= copiedUpTo
      case 'EntriesAppended':
        return status === 'underWay' || (fact.catchUp !== undefined && fact.first - 1 === snapshotIndex)
      case 'CommitLearned':
        if (status !== 'complete') return status === 'underWay'
        return round === this.round && fact.last <= copiedUpTo
      default:
        return status === 'underWay'
    }
  }

  private begin(servers: Servers, record: FactRecord): TrackedRepair {
    const need = this.findNeed(servers)
    const round = this.findRoundToJoin(servers.leader, need) ?? this.beginRound(servers.leader)
    const repair: TrackedRepair = {
      ...servers,
      round,
      first: record,
      size: measureRepair(need?.gap),
      deletes: need !== undefined && need.gap.conflicting > 0,
      status: 'underWay',
      rejectedIndex: 0,
      copiedUpTo: 0,
      lastEvent: record.event,
      hasRequestStage: false,
    }
    round.repairs.push(repair)
    if (this.recent.push(repair) > MAX_RECENT_REPAIRS) this.recent.shift()
    this.latestByFollower.set(servers.follower, repair)
    return repair
  }

  /** A repair joins the current round if it was already due when that began, or if it overlaps one of its repairs. */
  private findRoundToJoin(leader: ServerId, need: Need | undefined): RepairRound | null {
    const { round } = this
    if (round?.leader !== leader) return null
    return need?.round === round || round.repairs.some(({ status }) => status === 'underWay') ? round : null
  }

  private beginRound(leader: ServerId): RepairRound {
    this.round = { leader, repairs: [] }
    for (const need of this.needs) if (need.leader === leader) need.round = this.round
    return this.round
  }

  /** Updates a repair with one of its events, and returns what that event contributes. */
  private advance(repair: TrackedRepair, facts: readonly FactRecord[]): RepairEvent {
    const stages = listStages(facts, repair)
    repair.hasRequestStage ||= stages[0]?.stage === 'request'
    for (const record of facts) noteProgress(repair, record)
    if (repair.status === 'complete') repair.completion ??= facts[0]
    else repair.completion = undefined
    if (facts.some(({ fact }) => fact.kind === 'EntriesAppended' || fact.kind === 'SnapshotInstalled'))
      this.needs = this.needs.filter(({ follower }) => follower !== repair.follower)
    return { repair, stages }
  }

  private findNeed({ leader, follower }: Servers): Need | undefined {
    return this.needs.find((need) => need.leader === leader && need.follower === follower)
  }
}

type Servers = Pick<Repair, 'leader' | 'follower'>

/** Returns `null` for a fact that is never part of a repair. */
function getLeaderAndFollower(fact: Fact): Servers | null {
  switch (fact.kind) {
    case 'NextBackedUp':
    case 'MatchAdvanced':
    case 'SnapshotAcknowledged':
      return { leader: fact.server, follower: fact.follower }
    case 'AppendRefused':
      return fact.why.kind === 'StaleTerm' ? null : { leader: fact.leader, follower: fact.server }
    case 'EntriesErased':
    case 'EntriesAppended':
    case 'CommitLearned':
    case 'ChunkReceived':
    case 'SnapshotInstalled':
      return { leader: fact.leader, follower: fact.server }
    default:
      return null
  }
}

/** These facts of a follower always begin a repair, unless they continue one. A leader's facts never do. */
const BEGINS_REPAIR: readonly FactKind[] = [
  'AppendRefused',
  'EntriesErased',
  'ChunkReceived',
  'SnapshotInstalled',
]

/** An append begins a repair only if the follower had missed the entries. One that merely lags under load has not. */
function beginsRepair({ fact, cause }: FactRecord, need: Need | undefined): boolean {
  if (fact.kind !== 'EntriesAppended') return BEGINS_REPAIR.includes(fact.kind)
  if (fact.catchUp === 'complete') return true
  if (need === undefined) return false
  return fact.catchUp === 'partial' || (cause >= need.firstSentIn && cause <= need.lastSentIn)
}

function noteProgress(repair: TrackedRepair, { fact, event }: FactRecord): void {
  if (fact.kind === 'AppendRefused' && fact.why.kind !== 'StaleTerm') {
    const index = fact.why.kind === 'LogTooShort' ? fact.why.prevLogIndex : fact.why.index
    repair.rejectedIndex = Math.max(repair.rejectedIndex, index)
  } else if (fact.kind === 'EntriesErased') {
    repair.deletes = true
    repair.deletesIn ??= event
  } else if (fact.kind === 'EntriesAppended') {
    repair.copiedUpTo = fact.last
    repair.status = fact.catchUp !== 'partial' && fact.last >= repair.rejectedIndex ? 'complete' : 'underWay'
  } else if (fact.kind === 'SnapshotInstalled') {
    repair.snapshotIndex = fact.lastIncludedIndex
    repair.status = 'complete'
  }
}

/** Lists the stages of an event, given the repair as it was before. */
function listStages(facts: readonly FactRecord[], repair: TrackedRepair): RepairEvent['stages'] {
  const rejection = findRecord(facts, 'AppendRefused')
  // A leader ignores the rejection of entries that its matchIndex covers, so nothing comes of it.
  if (rejection?.fact.staleMatchIndex !== undefined || findRecord(facts, 'SnapshotInstalled')) return []
  const copy = findRecord(facts, 'EntriesAppended')
  const arrival = rejection ?? copy
  const newLeader = findRecord(facts, 'TermAdopted') ?? findRecord(facts, 'YieldedToLeader')
  const stepsDown = newLeader?.fact.kind === 'TermAdopted' && newLeader.fact.role === 'leader'
  // The logs are compared once, and only if some entry precedes the new ones.
  const hasMatch = copy !== undefined && copy.fact.first > 1 && repair.copiedUpTo === 0
  const losses = facts.filter(({ fact }) => fact.kind === 'CommandLost')
  const stages: RepairEvent['stages'][number][] = []
  const addIfFound = (stage: RepairStage, main: FactRecord | undefined, others: FactRecord[] = []) => {
    if (main !== undefined) stages.push({ stage, facts: [main, ...others] })
  }
  if (!repair.hasRequestStage) addIfFound('request', arrival, newLeader && !stepsDown ? [newLeader] : [])
  if (arrival && stepsDown) addIfFound('stepDown', newLeader)
  addIfFound('reject', rejection)
  addIfFound('backUp', findRecord(facts, 'NextBackedUp'))
  if (hasMatch) addIfFound('match', copy)
  addIfFound('delete', findRecord(facts, 'EntriesErased'), losses)
  addIfFound('copy', copy)
  addIfFound('apply', findRecord(facts, 'CommitLearned'))
  return stages
}
