// Divides the events of a run into the parts that playback tells one after another. See `stages.ts`.

import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { MANUAL_CLIENT_ID } from '#core/simulation/cluster/clients.ts'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import type { Fact, FactKind, FactOfKind } from '#core/simulation/model/facts.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import {
  findKeyEventSubject,
  isFaultTopic,
  type KeyEventSubject,
  type KeyEventTopic,
} from './key-event-topics.ts'
import { type RepairEvent, RepairTracker } from './repair-tracker.ts'
import { INNER_STAGES, type InnerStage, type Stage } from './stages.ts'

/** What playback shows of an event under one caption. */
export interface EventPart {
  readonly subject: KeyEventSubject
  /** The facts that it tells. Never empty. */
  readonly facts: readonly FactRecord[]
  /** Where in the event it ends. Absent if nothing of the event is left to show. */
  readonly endsAfter?: InnerStage | undefined
}

/** Which commands and repairs are told in stages. */
export type StagedEvents = 'all' | 'first' | 'none'

interface Options {
  readonly staged: StagedEvents
  /** The server that the user has selected. Each of its stages is told. */
  readonly selected: number | null
}

/** A command that a leader has appended, and whose stages are told. */
interface TrackedCommand {
  readonly leader: number
  readonly index: number
  /** False if only its appending and its sending are told apart, so that the user can act between them. */
  readonly hasAllStages: boolean
  isSent: boolean
}

/** What the caption of a commit tells. */
const COMMIT_FACTS: readonly FactKind[] = ['Committed', 'CommandDuplicated', 'CommandLost']

/** Bounds the work for each event under load. */
const MAX_TRACKED_COMMANDS = 200

/** Reads a run's events in order, and divides each into parts. The result depends on no later event. */
export class EventSplitter {
  readonly repairs: RepairTracker
  private readonly script: readonly ScriptItem[]
  private readonly options: Options
  private commands: TrackedCommand[] = []
  /** By leader, the index of the first entry of its term. From there on, its log holds no other leader's commands. */
  private readonly firstOwnIndexes = new Map<number, number>()
  private hasSeenCommand = false
  /** The latest append whose leader crashes before it sends the entry. */
  private unsent: { readonly leader: number; readonly at: number } | null = null

  constructor({ script, settings }: Pick<Scenario, 'script' | 'settings'>, options: Options) {
    this.script = script
    this.options = options
    this.repairs = new RepairTracker(settings, options.selected)
  }

  /** The simulated time before which repairs are told in stages, in µs. */
  get repairsStagedUntil(): number {
    return { all: Infinity, first: this.repairs.firstEndsAt, none: 0 }[this.options.staged]
  }

  /** Returns the parts of an event, given its recorded facts and the messages that it sent. A routine event has none. */
  split(facts: readonly FactRecord[], messages: readonly MessageRecord[]): EventPart[] {
    if (facts.length === 0) return this.listSending(facts, messages)
    const subject = findKeyEventSubject(facts)
    const repair = this.repairs.readEvent(facts)
    // While one follower is followed, the rejections of the others would only interrupt it.
    if (subject?.topic === 'appendRefused' && repair?.isFollowed === false)
      return listRoleChange(facts).map((part) => ({ ...part, endsAfter: undefined }))
    if (this.dropsUnsentEntry(facts)) return []
    if (subject !== null && isFaultTopic(subject.topic) && this.options.staged === 'first') this.commands = []
    for (const { fact } of facts) this.readLeadership(fact)

    const stages =
      this.options.staged !== 'none' && isDivisibleEvent(facts)
        ? this.listStages(facts, messages, repair)
        : []
    if (stages.length === 0) return subject === null ? [] : [{ subject, facts }]
    const parts = [...listRoleChange(facts), ...stages]
    const last = parts.pop() as EventPart
    if (last.endsAfter === 'append' && this.unsent?.at === facts[0]?.at) return [last]
    const others = facts.filter((record) => !parts.some((part) => part.facts.includes(record)))
    return [...parts, { subject: last.subject, facts: [...new Set([...last.facts, ...others])] }]
  }

  private listStages(
    facts: readonly FactRecord[],
    messages: readonly MessageRecord[],
    repair: RepairEvent | null,
  ): EventPart[] {
    if (repair !== null) {
      if ((facts[0] as FactRecord).at >= this.repairsStagedUntil) return []
      const stages = repair.isFollowed ? listRepairStages(facts, repair) : sumUpRepair(facts)
      if (stages.length > 0) {
        // A retry can be the first request with a command, which then needs no stage for its sending.
        this.noteFirstSending(messages)
        return stages
      }
    }
    return [
      ...this.listLeaderStages(facts, messages),
      ...this.listFollowerStages(facts),
      ...listVoteAfterRoleChange(facts, this.options.staged),
    ]
  }

  private listLeaderStages(facts: readonly FactRecord[], messages: readonly MessageRecord[]): EventPart[] {
    const parts: EventPart[] = []
    const append = findRecord(facts, 'CommandAppended')
    if (append !== undefined && this.track(append, facts)) {
      const { server, index } = append.fact
      parts.push(toPart('append', append, { topic: 'append', reason: `${server}:${index}` }))
      if (this.unsent?.at === append.at) return parts
    }
    const commit = findRecord(facts, 'Committed')
    if (commit !== undefined && this.hasCommandIn(commit.fact, commit.fact.server))
      parts.push({
        ...toPart('commit', commit, { topic: 'commit', reason: nameEntries(commit.fact) }),
        facts: facts.filter(({ fact }) => COMMIT_FACTS.includes(fact.kind)),
      })
    return [...parts, ...this.listSending(facts, messages)]
  }

  /** Returns the stage in which a command is first sent, if one of an event's messages does that. */
  private listSending(facts: readonly FactRecord[], messages: readonly MessageRecord[]): EventPart[] {
    const request = this.noteFirstSending(messages)
    if (request?.entries === undefined) return []
    // A heartbeat or a finished disk write can send the command too, and neither records that as a fact.
    const { event, sentAt: at, from: server, to, entries } = request
    const fact = { kind: 'EntriesSent', rule: '§5.3', why: 'NewCommand', server, to, ...entries } as Fact
    const record = facts.find((one) => one.fact.kind === fact.kind && !('heldFor' in one.fact)) ?? {
      event,
      at,
      cause: -1,
      fact,
    }
    return [toPart('send', record, { topic: 'send', joins: 'never' })]
  }

  /** The followers that store or learn of the same entries share a caption. */
  private listFollowerStages(facts: readonly FactRecord[]): EventPart[] {
    return facts.flatMap((record) => {
      const { fact } = record
      const isStore = fact.kind === 'EntriesAppended' && this.hasCommandIn(fact, fact.leader)
      const isLearn = fact.kind === 'CommitLearned' && this.hasCommandIn(fact, fact.leader)
      if (!isStore && !isLearn) return []
      return toPart(isStore ? 'store' : 'learn', record, {
        reason: nameEntries({ ...fact, server: fact.leader }),
        topic: 'followers',
        joins: fact.server === this.options.selected ? 'latest' : 'uninterrupted',
      })
    })
  }

  /** Starts to track an appended command if its stages are to be told, and returns whether they are. */
  private track({ fact, at }: RecordOf<'CommandAppended'>, facts: readonly FactRecord[]): boolean {
    const { server: leader, index, client, command } = fact
    const isUsersCommand = client === MANUAL_CLIENT_ID && isKeyValueCommand(command)
    const isFirst = isUsersCommand && !this.hasSeenCommand
    this.hasSeenCommand ||= isUsersCommand
    this.unsent = isUsersCommand && this.crashesBeforeSending(leader, at, facts) ? { leader, at } : null
    const hasAllStages = isFirst || this.options.staged === 'all'
    const wasSentInPause = isUsersCommand && findRecord(facts, 'MessageExpedited') !== undefined
    if (!hasAllStages && !wasSentInPause && this.unsent === null) return false
    this.commands = [
      ...this.commands.slice(1 - MAX_TRACKED_COMMANDS),
      { leader, index, hasAllStages, isSent: false },
    ]
    return true
  }

  /**
   * The simulation appends and sends in one event. A script crashes the leader between the two by dropping the messages
   * and crashing it at that same instant. Playback then shows neither the messages nor their loss.
   */
  private crashesBeforeSending(leader: number, at: number, facts: readonly FactRecord[]): boolean {
    const acts = this.script.filter((item) => item.at === at).map(({ act }) => act)
    const isDropped = (to: number) =>
      acts.some((act) => act.kind === 'Drop' && act.message.from === leader && act.message.to === to)
    const recipients = facts.flatMap(({ fact }) => (fact.kind === 'EntriesSent' ? fact.to : []))
    const crashes = acts.some((act) => act.kind === 'Crash' && act.server === leader)
    return crashes && recipients.length > 0 && recipients.every(isDropped)
  }

  private readLeadership(fact: Fact): void {
    if (fact.kind === 'BecameLeader') this.firstOwnIndexes.delete(fact.server)
    const isAppend = fact.kind === 'NoOpAppended' || fact.kind === 'CommandAppended'
    if (isAppend && !this.firstOwnIndexes.has(fact.server)) this.firstOwnIndexes.set(fact.server, fact.index)
    // The only voter commits a command without sending it.
    if (fact.kind === 'Committed')
      for (const command of this.commands)
        command.isSent ||= command.leader === fact.server && command.index <= fact.last
    // A slow disk can release a former leader's requests, but they no longer replicate anything.
    if (fact.kind === 'SteppedDown' || fact.kind === 'TermAdopted')
      for (const command of this.commands) command.isSent ||= command.leader === fact.server
  }

  private dropsUnsentEntry([first]: readonly FactRecord[]): boolean {
    const { unsent } = this
    return first?.fact.kind === 'MessageLost' && first.at === unsent?.at && first.fact.from === unsent.leader
  }

  /** Marks the commands that some messages carry as sent. Returns a message that is the first to carry one, if any. */
  private noteFirstSending(messages: readonly MessageRecord[]): MessageRecord | undefined {
    let first: MessageRecord | undefined
    for (const command of this.commands.filter(({ isSent }) => !isSent)) {
      const request = messages.find(
        ({ from, entries }) =>
          from === command.leader && entries !== undefined && isInRange(command.index, entries),
      )
      command.isSent = request !== undefined
      first ??= request
    }
    return first
  }

  /** Whether some entries of a leader's log include a command that is tracked to its end. */
  private hasCommandIn(entries: EntryRange, owner: number): boolean {
    const inheritedBefore = this.firstOwnIndexes.get(owner) ?? Infinity
    return this.commands.some(
      ({ leader, index, hasAllStages }) =>
        hasAllStages && isInRange(index, entries) && (leader === owner || index < inheritedBefore),
    )
  }
}

interface EntryRange {
  readonly first: number
  readonly last: number
}

const isInRange = (index: number, { first, last }: EntryRange): boolean => index >= first && index <= last

const nameEntries = ({ server, first, last }: EntryRange & { readonly server: number }): string =>
  `${server}:${first}-${last}`

/** Whether an event can have stages. One that is a fault, triggers a bug or stops the run is told whole. */
export const isDivisibleEvent = (facts: readonly FactRecord[]): boolean =>
  facts.every((record) => {
    const topic = findKeyEventSubject([record])?.topic
    return topic === undefined || !(isFaultTopic(topic) || topic === 'bug' || topic === 'violation')
  })

/** Lists the stages that one event has in the repair of the followed server. */
function listRepairStages(facts: readonly FactRecord[], { isFirstBatch }: RepairEvent): EventPart[] {
  const stage = (kind: Stage, record: FactRecord | undefined, topic: KeyEventTopic = 'stage') =>
    record === undefined ? [] : [toPart(kind, record, { topic, joins: 'never' })]
  const erasure = findRecord(facts, 'EntriesErased')
  const copy = findRecord(facts, 'EntriesAppended')
  const losses = facts.filter(({ fact }) => fact.kind === 'CommandLost')
  const batchTopic = copy?.fact.catchUp === 'partial' ? 'batch' : 'stage'
  // If the new entries start the log, there is no entry before them to compare.
  const hasPrefix = copy !== undefined && copy.fact.first > 1
  return [
    ...stage('reject', findRecord(facts, 'AppendRefused'), 'appendRefused'),
    ...stage('backUp', findRecord(facts, 'NextBackedUp'), 'backUp'),
    ...stage('match', hasPrefix && isFirstBatch ? copy : undefined),
    ...stage('delete', erasure, 'erasure').map((part) => ({ ...part, facts: [...part.facts, ...losses] })),
    ...stage('copy', copy, batchTopic),
    ...stage('apply', findRecord(facts, 'CommitLearned'), batchTopic),
  ]
}

/** Returns the one part in which an event deletes or completes the log of a follower that is not followed, if it does. */
function sumUpRepair(facts: readonly FactRecord[]): EventPart[] {
  const changes = facts.filter(({ fact }) => fact.kind === 'EntriesErased' || fact.kind === 'EntriesAppended')
  const subject = findKeyEventSubject(changes)
  return subject === null ? [] : [{ subject: { ...subject, stage: 'otherRepair' }, facts: changes }]
}

/** Returns the part in which a server changes its role before the rest of the event, if one does. */
function listRoleChange(facts: readonly FactRecord[]): EventPart[] {
  const changes = facts.filter(({ fact }) =>
    ['TermAdopted', 'YieldedToLeader', 'BecameCandidate'].includes(fact.kind),
  )
  const subject = findKeyEventSubject(changes)
  return subject === null ? [] : [{ subject, facts: changes, endsAfter: 'roleChange' }]
}

/**
 * A leader steps down for a candidate's term (§5.1), and may then refuse it (§5.4.1) or split the vote (§5.2). A server
 * can also split the vote by becoming a candidate, which a step tells with the other candidates first.
 */
function listVoteAfterRoleChange(facts: readonly FactRecord[], staged: StagedEvents): EventPart[] {
  const outcome = findRecord(facts, 'VoteRefused') ?? findRecord(facts, 'VoteSplit')
  const changesRole =
    findRecord(facts, 'TermAdopted')?.fact.role === 'leader' ||
    (staged === 'all' && findRecord(facts, 'BecameCandidate'))
  if (outcome === undefined || !changesRole) return []
  const told = facts.slice(facts.indexOf(outcome))
  return [{ subject: { ...(findKeyEventSubject(told) as KeyEventSubject), joins: 'never' }, facts: told }]
}

const toPart = (stage: Stage, record: FactRecord, subject: Partial<KeyEventSubject>): EventPart => ({
  subject: { topic: 'stage', kind: record.fact.kind, stage, ...subject },
  facts: [record],
  endsAfter: INNER_STAGES.find((inner) => inner === stage),
})

type RecordOf<Kind extends FactKind> = FactRecord & { readonly fact: FactOfKind<Kind> }

const findRecord = <Kind extends FactKind>(facts: readonly FactRecord[], kind: Kind) =>
  facts.find((record): record is RecordOf<Kind> => record.fact.kind === kind)
