// Divides the events of a run into parts, which playback shows one after another, each under a caption.
//
// A routine event has no parts, and most other events have one. But an event that replicates a command or repairs a log
// (§5.3) can be shown in stages, with a part for each. For example, when S2 handles one AppendEntries, the logs
// `match`, S2 has to `delete` an entry, and then it can `copy` the leader's.

import { dequal } from 'dequal'
import { type Repair, type RepairEvent, RepairTracker } from '#analysis/episodes/repairs.ts'
import { listResends } from '#analysis/episodes/resends.ts'
import { INNER_STAGES, type InnerStage, type RepairStage, type Stage } from '#analysis/episodes/stages.ts'
import { MANUAL_CLIENT_ID } from '#core/base/ids.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import {
  type FactRecord,
  findRecord,
  isCutOrRestoration,
  type MessageRecord,
  type RecordOf,
} from '#core/simulation/history/records.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import {
  findKeyEventCategory,
  isFaultTopic,
  type KeyEventCategory,
  type KeyEventTopic,
} from './key-event-topics.ts'

/** What playback shows of an event under one caption. */
export interface EventPart {
  /**
   * Decides which parts share a caption. For a stage, the topic is `'stage'` by default, and `reason` is a key such as
   * a range of entries.
   */
  readonly category: KeyEventCategory
  /** The facts that the caption describes. Never empty. */
  readonly facts: readonly FactRecord[]
  /** The part's stage, if more of the event follows it. Absent if the part shows the event to its end. */
  readonly endsAfter?: InnerStage | undefined
  /** Set if the next event continues the same change to the links, so that playback must not hold in between. */
  readonly isUnfinished?: true
}

/**
 * Which commands and repairs are shown in stages. The `instructive` ones are the user's commands until one has been
 * committed, the first catch-up, and the repairs that delete.
 */
export type StagedEvents = 'all' | 'instructive' | 'none'

interface Options {
  readonly staged: StagedEvents
  /** The server that the user has selected. All of its stages are shown. */
  readonly selected: number | null
}

/** A command that a leader has appended, and that is being shown in stages. */
interface TrackedCommand {
  readonly leader: number
  readonly index: number
  /** False if only `append` and `send` are shown as stages, so that the user can act between the two. */
  readonly hasAllStages: boolean
  /** False once the `send` stage has been shown, the command is committed, or its leader has stepped down. */
  needsSendStage: boolean
  /** How many more `resend` stages it may get. 0 once it is committed, or its leader has stepped down. */
  resendsLeft: number
}

/** The facts that the caption of a commit describes. */
const COMMIT_FACTS: readonly FactKind[] = ['Committed', 'CommandDuplicated', 'CommandLost']

/** The repetition limit of `instructive` stages: for one leader's commands, and for the repairs between two faults. */
const MAX_INSTRUCTIVE = 3

/** Bounds the work for each event under load. */
const MAX_TRACKED_COMMANDS = 200

/** A link that loses everything would otherwise give one command endless stages. */
const MAX_RESEND_STAGES = 3

/** The `cause` of a fact record that no earlier event led to. */
const NO_CAUSE = -1

/**
 * Reads a run's events in order, and divides each into parts. It looks ahead only to the script's actions at
 * the same instant.
 */
export class EventSplitter {
  readonly repairs: RepairTracker
  private readonly script: readonly ScriptItem[]
  private readonly options: Options
  private commands: TrackedCommand[] = []
  /** By leader, the index of the first entry of its term. From there on, its log holds no other leader's commands. */
  private readonly firstIndexOfOwnTerm = new Map<number, number>()
  private hasShownCommit = false
  private hasShownCatchUp = false
  private deletionsSinceFault = 0
  private readonly stagedRepairs = new WeakSet<Repair>()
  /**
   * Set if the latest append is followed by its leader's crash before the entry is sent. See
   * `crashesBeforeSending`.
   */
  private appendBeforeCrash: { readonly leader: number; readonly at: number } | null = null

  constructor({ script }: Pick<Scenario, 'script'>, options: Options) {
    this.script = script
    this.options = options
    // Whole events tell every deletion alike, so it does not matter which comes first.
    this.repairs = new RepairTracker({
      selected: options.selected,
      prefersLargest: options.staged === 'none',
    })
  }

  /**
   * Returns the parts of an event, given its recorded facts and the messages that it sent. A routine event
   * has none.
   */
  split(facts: readonly FactRecord[], messages: readonly MessageRecord[]): EventPart[] {
    const repair = this.repairs.readEvent(facts, messages)
    // A heartbeat has no facts, but it can be the first message to carry a command.
    if (facts.length === 0) return this.listSending(facts, messages)
    if (this.dropsUnsentEntry(facts)) return []
    const category = findKeyEventCategory(facts)
    this.updateTracking(facts, category)
    if (category !== null && facts.some((record) => this.precedesLinkChange(record)))
      return [{ category, facts, isUnfinished: true }]

    const canHaveStages = this.options.staged !== 'none' && isDivisibleEvent(facts)
    // A follower that hears of a command's commit along with the others shares their caption.
    const learnsWithOthers = repair?.stages[0]?.stage === 'apply' && this.listFollowerStages(facts).length > 0
    const isExplained = repair?.isFeatured && !learnsWithOthers && (!canHaveStages || this.admit(repair))
    if (canHaveStages && repair !== null && isExplained) {
      // A retry can be the first request with a command, which then needs no stage for its sending.
      this.noteFirstSending(messages)
      return this.coverWholeEvent(
        repair.stages.map((stage) => toRepairPart(stage, facts)),
        facts,
      )
    }
    // The rejections of a repair that is only summed up would interrupt the story.
    if (!isExplained && category?.topic === 'appendRefused' && repair?.stages.length)
      return listRoleChange(facts).map((part) => ({ ...part, endsAfter: undefined }))

    const stages = canHaveStages ? this.listStages(facts, messages) : []
    if (stages.length === 0) return category === null ? [] : [{ category, facts }]
    return this.coverWholeEvent([...listRoleChange(facts), ...stages], facts)
  }

  /** Whether to show the stages that an event has in a featured repair. That is decided at the repair's request. */
  private admit({ repair, stages: [first] }: RepairEvent): boolean {
    if (first?.stage === 'request') {
      const isInstructive = repair.deletes
        ? this.deletionsSinceFault < MAX_INSTRUCTIVE
        : !this.hasShownCatchUp
      if (isInstructive || this.options.staged === 'all') this.stagedRepairs.add(repair)
      if (repair.deletes) this.deletionsSinceFault++
      else this.hasShownCatchUp = true
    }
    return first !== undefined && this.stagedRepairs.has(repair)
  }

  /** Updates what is known about the leaders and the tracked commands after an event. */
  private updateTracking(facts: readonly FactRecord[], category: KeyEventCategory | null): void {
    if (category !== null && isFaultTopic(category.topic)) {
      this.deletionsSinceFault = 0
      // Once a commit has been explained, a fault matters more than what is left of the commands' stages.
      if (this.hasShownCommit && this.options.staged === 'instructive') this.commands = []
    }
    for (const { fact } of facts) {
      this.noteStartOfOwnTerm(fact)
      this.cancelObsoleteSendStages(fact)
    }
  }

  /** Extends the last of an event's parts to the end of the event, with all the facts that no other part has. */
  private coverWholeEvent(parts: readonly EventPart[], facts: readonly FactRecord[]): EventPart[] {
    const earlier = parts.slice(0, -1)
    const last = parts.at(-1) as EventPart
    // If the leader crashes right after appending, show only the append. The remainder of the event is the sending,
    // which must not appear to have happened.
    const eventAt = facts[0]?.at
    const crashesAfterThisAppend = last.endsAfter === 'append' && this.appendBeforeCrash?.at === eventAt
    if (crashesAfterThisAppend) return [last]
    const remaining = facts.filter((record) => !earlier.some((part) => part.facts.includes(record)))
    return [...earlier, { category: last.category, facts: [...new Set([...last.facts, ...remaining])] }]
  }

  /** Lists the stages of an event outside the repair that is being explained. */
  private listStages(facts: readonly FactRecord[], messages: readonly MessageRecord[]): EventPart[] {
    const summary = summarizeOtherRepair(facts)
    if (summary.length > 0) return summary
    return [
      ...this.listLeaderStages(facts, messages),
      ...this.listFollowerStages(facts),
      ...listVoteAfterRoleChange(facts, this.options.staged),
    ]
  }

  /** Lists the stages in which a leader appends, commits or first sends a tracked command. */
  private listLeaderStages(facts: readonly FactRecord[], messages: readonly MessageRecord[]): EventPart[] {
    const parts: EventPart[] = []
    const append = findRecord(facts, 'CommandAppended')
    if (append !== undefined && this.track(append, facts)) {
      const { server, index } = append.fact
      parts.push(toPart('append', append, { topic: 'append', reason: `${server}:${index}` }))
      if (this.appendBeforeCrash?.at === append.at) return parts
    }
    const commit = findRecord(facts, 'Committed')
    if (commit !== undefined && this.includesTrackedCommand(commit.fact, commit.fact.server)) {
      this.hasShownCommit = true
      parts.push({
        ...toPart('commit', commit, { topic: 'commit', reason: toEntriesKey(commit.fact) }),
        facts: facts.filter(({ fact }) => COMMIT_FACTS.includes(fact.kind)),
      })
    }
    return [...parts, ...this.listSending(facts, messages)]
  }

  /** Returns the stage in which a command is first sent, if one of an event's messages does that. */
  private listSending(facts: readonly FactRecord[], messages: readonly MessageRecord[]): EventPart[] {
    const request = this.noteFirstSending(messages)
    if (request?.entries === undefined) return []
    // A fact with `heldFor` does not count: its messages are still waiting for the disk.
    const recorded = facts.find(({ fact }) => fact.kind === 'EntriesSent' && !('heldFor' in fact))
    // A heartbeat or a finished disk write can send the command too. Neither records an `EntriesSent`, so
    // make one up.
    const { event, sentAt: at, from: server, to, entries } = request
    const fact = { kind: 'EntriesSent', rule: '§5.3', why: 'NewCommand', server, to, ...entries } as Fact
    const record = recorded ?? { event, at, cause: NO_CAUSE, fact }
    return [toPart('send', record, { topic: 'send', joins: 'never' })]
  }

  /**
   * Returns the stage in which a leader makes up for lost messages, if an otherwise routine event does that.
   * @param sent The event's messages.
   * @param messages Those of the whole run.
   */
  listResending(sent: readonly MessageRecord[], messages: readonly MessageRecord[]): EventPart[] {
    const request = sent.find(({ entries }) => entries !== undefined)
    if (request === undefined) return []
    const { event, sentAt: at, from: server } = request
    const waiting = this.commands.filter(({ leader, resendsLeft }) => leader === server && resendsLeft > 0)
    if (waiting.length === 0) return []
    const resend = listResends(event, messages).find((one) =>
      waiting.some(({ index }) => isInRange(index, one)),
    )
    if (resend === undefined) return []
    for (const command of waiting) command.resendsLeft--
    const { to, first, last } = resend
    const fact = { kind: 'EntriesSent', rule: '§5.3', why: 'Unanswered', server, to, first, last } as Fact
    return [toPart('resend', { event, at, cause: NO_CAUSE, fact }, { topic: 'send', joins: 'never' })]
  }

  /**
   * Lists the stages in which a follower stores a tracked command or learns that it is committed. Followers
   * that do so for the same entries share a caption.
   */
  private listFollowerStages(facts: readonly FactRecord[]): EventPart[] {
    return facts.flatMap((record) => {
      const { fact } = record
      const isStore = fact.kind === 'EntriesAppended' && this.includesTrackedCommand(fact, fact.leader)
      const isLearn = fact.kind === 'CommitLearned' && this.includesTrackedCommand(fact, fact.leader)
      if (!isStore && !isLearn) return []
      return toPart(isStore ? 'store' : 'learn', record, {
        reason: toEntriesKey({ ...fact, server: fact.leader }),
        topic: 'followers',
        joins: fact.server === this.options.selected ? 'latest' : 'uninterrupted',
      })
    })
  }

  /** Starts to track an appended command if it is to be shown in stages, and returns whether it is. */
  private track({ fact, at }: RecordOf<'CommandAppended'>, facts: readonly FactRecord[]): boolean {
    const { server: leader, index, client, command } = fact
    const isUsersCommand = client === MANUAL_CLIENT_ID && isKeyValueCommand(command)
    const isInstructive =
      isUsersCommand &&
      !this.hasShownCommit &&
      this.commands.filter(
        (other) => other.leader === leader && other.index >= (this.firstIndexOfOwnTerm.get(leader) ?? 0),
      ).length < MAX_INSTRUCTIVE
    this.appendBeforeCrash =
      isUsersCommand && this.crashesBeforeSending(leader, at, facts) ? { leader, at } : null
    const hasAllStages = isInstructive || this.options.staged === 'all'
    // A command that the user sends while playback is paused is delivered to the leader at once.
    const wasSentInPause = isUsersCommand && findRecord(facts, 'MessageExpedited') !== undefined
    if (!hasAllStages && !wasSentInPause && this.appendBeforeCrash === null) return false
    const tracked = {
      leader,
      index,
      hasAllStages,
      needsSendStage: true,
      resendsLeft: hasAllStages ? MAX_RESEND_STAGES : 0,
    }
    this.commands = [...this.commands, tracked].slice(-MAX_TRACKED_COMMANDS)
    return true
  }

  /**
   * Whether the script crashes a leader between appending an entry and sending it. The simulation does both
   * in one event, so a script imitates such a crash by dropping the messages and crashing the leader at that
   * same instant. Playback then shows neither the messages nor their loss.
   */
  private crashesBeforeSending(leader: number, at: number, facts: readonly FactRecord[]): boolean {
    const acts = this.script.filter((item) => item.at === at).map(({ act }) => act)
    const isDropped = (to: number) =>
      acts.some((act) => act.kind === 'Drop' && act.message.from === leader && act.message.to === to)
    const recipients = facts.flatMap(({ fact }) => (fact.kind === 'EntriesSent' ? fact.to : []))
    const crashes = acts.some((act) => act.kind === 'Crash' && act.server === leader)
    return crashes && recipients.length > 0 && recipients.every(isDropped)
  }

  /** Whether a record cuts or restores a link, and the script changes another in the very next event. */
  private precedesLinkChange({ fact, at }: FactRecord): boolean {
    if (!isCutOrRestoration(fact)) return false
    const act = { kind: fact.kind === 'LinkCut' ? 'Cut' : 'Mend', from: fact.from, to: fact.to }
    const items = this.script.filter((item) => item.at === at)
    const [own, next] = items.slice(items.findLastIndex((item) => dequal(item.act, act)))
    if (own === undefined || next === undefined || next.skip > own.skip + 1) return false
    return next.act.kind === 'Cut' || next.act.kind === 'Mend'
  }

  /** Keeps `firstIndexOfOwnTerm` up to date. */
  private noteStartOfOwnTerm(fact: Fact): void {
    if (fact.kind === 'BecameLeader') this.firstIndexOfOwnTerm.delete(fact.server)
    const isAppend = fact.kind === 'NoOpAppended' || fact.kind === 'CommandAppended'
    if (isAppend && !this.firstIndexOfOwnTerm.has(fact.server))
      this.firstIndexOfOwnTerm.set(fact.server, fact.index)
  }

  /** Cancels the `send` and `resend` stages that are no longer worth showing after `fact`. */
  private cancelObsoleteSendStages(fact: Fact): void {
    // A slow disk can release a former leader's requests, but they no longer replicate anything. If it leads again,
    // its entries are from an earlier term, and sending them is a repair.
    const endsTerm =
      fact.kind === 'SteppedDown' || fact.kind === 'TermAdopted' || fact.kind === 'ServerCrashed'
    if (!endsTerm && fact.kind !== 'Committed') return
    const last = endsTerm ? Infinity : fact.last
    for (const command of this.commands) {
      if (command.leader !== fact.server || command.index > last) continue
      command.needsSendStage = false
      command.resendsLeft = 0
    }
  }

  /** Whether an event is one of the dropped messages that `crashesBeforeSending` describes. */
  private dropsUnsentEntry([first]: readonly FactRecord[]): boolean {
    const { appendBeforeCrash } = this
    return (
      first?.fact.kind === 'MessageLost' &&
      first.at === appendBeforeCrash?.at &&
      first.fact.from === appendBeforeCrash.leader
    )
  }

  /** Marks the commands that some messages carry as sent. Returns a message that is the first to carry one, if any. */
  private noteFirstSending(messages: readonly MessageRecord[]): MessageRecord | undefined {
    let first: MessageRecord | undefined
    for (const command of this.commands.filter(({ needsSendStage }) => needsSendStage)) {
      const request = messages.find(
        ({ from, entries }) =>
          from === command.leader && entries !== undefined && isInRange(command.index, entries),
      )
      command.needsSendStage = request === undefined
      first ??= request
    }
    return first
  }

  /**
   * Whether some entries in the log of `currentLeader` include a command that is shown in all its stages. That
   * leader may have appended the command itself, or inherited it from an earlier leader.
   */
  private includesTrackedCommand(entries: EntryRange, currentLeader: number): boolean {
    const firstOwnIndex = this.firstIndexOfOwnTerm.get(currentLeader)
    const isInherited = (index: number) => firstOwnIndex === undefined || index < firstOwnIndex
    return this.commands.some(
      ({ leader, index, hasAllStages }) =>
        hasAllStages && isInRange(index, entries) && (leader === currentLeader || isInherited(index)),
    )
  }
}

interface EntryRange {
  readonly first: number
  readonly last: number
}

const isInRange = (index: number, { first, last }: EntryRange): boolean => index >= first && index <= last

/** Identifies some entries of one server's log, so that the parts that concern them can be grouped. */
const toEntriesKey = ({ server, first, last }: EntryRange & { readonly server: number }): string =>
  `${server}:${first}-${last}`

/** Whether an event can have stages. One that is a fault, triggers a bug or stops the run is shown whole. */
export const isDivisibleEvent = (facts: readonly FactRecord[]): boolean =>
  facts.every((record) => {
    const topic = findKeyEventCategory([record])?.topic
    return topic === undefined || !(isFaultTopic(topic) || topic === 'bug' || topic === 'violation')
  })

/** The stages of a repair that have a topic of their own. */
const REPAIR_TOPICS: Readonly<Partial<Record<RepairStage, KeyEventTopic>>> = {
  stepDown: 'stepDown',
  reject: 'appendRefused',
  backUp: 'backUp',
  delete: 'erasure',
}

function toRepairPart(
  { stage, facts }: RepairEvent['stages'][number],
  eventFacts: readonly FactRecord[],
): EventPart {
  const hasMoreBatches = findRecord(eventFacts, 'EntriesAppended')?.fact.catchUp === 'partial'
  const isBatch = hasMoreBatches && (stage === 'copy' || stage === 'apply')
  const topic = isBatch ? 'batch' : (REPAIR_TOPICS[stage] ?? 'stage')
  return { ...toPart(stage, facts[0] as FactRecord, { topic, joins: 'never' }), facts }
}

/**
 * Summarizes an event in a repair whose stages are not shown. Returns one part if the follower deletes
 * entries or finishes catching up, and otherwise none.
 */
function summarizeOtherRepair(facts: readonly FactRecord[]): EventPart[] {
  const changes = facts.filter(({ fact }) => fact.kind === 'EntriesErased' || fact.kind === 'EntriesAppended')
  const category = findKeyEventCategory(changes)
  return category === null ? [] : [{ category: { ...category, stage: 'otherRepair' }, facts: changes }]
}

/** Returns the part in which a server changes its role before the rest of the event, if one does. */
function listRoleChange(facts: readonly FactRecord[]): EventPart[] {
  const changes = facts.filter(({ fact }) =>
    ['TermAdopted', 'YieldedToLeader', 'BecameCandidate'].includes(fact.kind),
  )
  const category = findKeyEventCategory(changes)
  return category === null ? [] : [{ category, facts: changes, endsAfter: 'roleChange' }]
}

/**
 * Returns a separate part for a refused or split vote that follows a change of role in the same event:
 * - S1 is the leader. It steps down for a candidate's term (§5.1), and then refuses its vote (§5.4.1), or its vote
 *   leaves no candidate able to win (§5.2).
 * - S1 becomes a candidate, and its vote for itself leaves no candidate able to win. This gets two parts only if all
 *   stages are shown.
 * Returns no part for any other event.
 */
function listVoteAfterRoleChange(facts: readonly FactRecord[], staged: StagedEvents): EventPart[] {
  const outcome = findRecord(facts, 'VoteRefused') ?? findRecord(facts, 'VoteSplit')
  if (outcome === undefined) return []
  const stepsDown = findRecord(facts, 'TermAdopted')?.fact.role === 'leader'
  const showsCandidacyFirst = staged === 'all' && findRecord(facts, 'BecameCandidate') !== undefined
  if (!stepsDown && !showsCandidacyFirst) return []
  const outcomeFacts = facts.slice(facts.indexOf(outcome))
  const category = findKeyEventCategory(outcomeFacts) as KeyEventCategory
  return [{ category: { ...category, joins: 'never' }, facts: outcomeFacts }]
}

/** Returns the part that shows one fact as a stage. */
const toPart = (stage: Stage, record: FactRecord, category: Partial<KeyEventCategory>): EventPart => ({
  category: { topic: 'stage', kind: record.fact.kind, stage, ...category },
  facts: [record],
  endsAfter: stage === 'stepDown' ? 'roleChange' : INNER_STAGES.find((inner) => inner === stage),
})
