// The stages of a command: append, send, store, commit, reply and learn (§5.3), and those of one that is stuck or is
// sent again. `commands.ts` chooses which of them Auto speed tells.

import {
  type FactRecord,
  findRecord,
  type MessageRecord,
  type RecordedEvent,
  type RecordOf,
} from '#core/simulation/history/records.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'
import { type BeatContent, type EntryRange, toStage } from './beat.ts'
import { listResends } from './resends.ts'
import { isUserCommandMilestone } from './topics.ts'

/** The record of a leader appending a command to its log. */
export type Append = RecordOf<'CommandAppended'>

/** A command that its leader is still trying to commit, and what its stages have shown so far. */
interface PendingCommand {
  readonly append: Append
  isSent: boolean
  /** Whether a stage has said that it cannot be committed. */
  isStuck: boolean
  resendCount: number
}

/** The facts that say what a commit means for its commands. */
export const COMMIT_FACTS: readonly FactKind[] = ['Committed', 'CommandDuplicated', 'CommandLost']
/** Bounds the work for each event under load. */
const MAX_TRACKED_COMMANDS = 200
/** A link that loses everything would otherwise give one command endless stages. */
const MAX_RESEND_STAGES = 3

/** Finds the stages of commands. It must be given the events in order. */
export class CommandStages {
  /** The latest appends of all leaders, oldest first. They stay after their commit, which followers learn of later. */
  private readonly appends: Append[] = []
  /** Oldest first. A command is added at its append, and removed when it is committed or its leader stops leading. */
  private pending: PendingCommand[] = []
  /**
   * By leader, the index of its first append since its latest victory. From there on, its log holds no other leader's
   * commands.
   */
  private readonly firstIndexOfOwnTerm = new Map<number, number>()

  /** Reads the next event, and returns its stages in order. */
  read(event: RecordedEvent): BeatContent[] {
    for (const { fact } of event.facts) this.noteLeadership(fact)
    return [
      ...this.readAppend(event),
      ...this.readCommit(event),
      ...this.readSending(event),
      ...event.facts.flatMap((record) => this.listFollowerStage(record)),
    ]
  }

  /**
   * If an event's leader has lost its majority, marks the user's pending writes as stuck, and returns the stage that says
   * so. A write that was stuck from its append on gets no such stage.
   */
  markStuckWrites(
    { at, sent }: RecordedEvent,
    ahead: readonly RecordedEvent[],
    roundMicros: number,
  ): BeatContent[] {
    const leader = sent.find(({ lacksMajority }) => lacksMajority)?.from
    const stuck = this.pending.filter(
      ({ append: { fact }, isStuck }) => fact.server === leader && !isStuck && isUserCommandMilestone(fact),
    )
    const facts = stuck.map(({ append }) => append)
    const [first, last] = [facts[0], facts.at(-1)]
    if (leader === undefined || first === undefined || last === undefined) return []
    // The replies that are still in flight may be enough.
    const commitsSoon = (next: RecordedEvent) =>
      next.at - at <= roundMicros && findRecord(next.facts, 'Committed')?.fact.server === leader
    if (ahead.some(commitsSoon)) return []
    for (const command of stuck) command.isStuck = true
    const entries = { leader, first: first.fact.index, last: last.fact.index }
    return [toStage('stuck', first, { topic: 'stuckWrite', entries, facts })]
  }

  /** If an event sends a pending command again after a loss, counts that, and returns its stage. `messages` are the run's. */
  countResend({ event, sent }: RecordedEvent, messages: readonly MessageRecord[]): BeatContent[] {
    const leader = sent.find(({ entries }) => entries)?.from
    const waiting = this.pending.filter(
      ({ append, resendCount }) => append.fact.server === leader && resendCount < MAX_RESEND_STAGES,
    )
    if (leader === undefined || waiting.length === 0) return []
    for (const { first, last } of listResends(event, messages)) {
      const entries = { leader, first, last }
      const append = waiting.findLast((command) => includesAppend(entries, command.append))?.append
      if (append === undefined) continue
      for (const command of waiting) command.resendCount++
      return [toStage('resend', append, { topic: 'send', entries, messages: sent })]
    }
    return []
  }

  private noteLeadership(fact: Fact): void {
    if (fact.kind === 'BecameLeader') this.firstIndexOfOwnTerm.delete(fact.server)
    const isAppend = fact.kind === 'NoOpAppended' || fact.kind === 'CommandAppended'
    if (isAppend && !this.firstIndexOfOwnTerm.has(fact.server))
      this.firstIndexOfOwnTerm.set(fact.server, fact.index)
    // A slow disk can release a former leader's requests, but they no longer replicate anything.
    if (fact.kind === 'SteppedDown' || fact.kind === 'TermAdopted' || fact.kind === 'ServerCrashed')
      this.pending = this.pending.filter(({ append }) => append.fact.server !== fact.server)
  }

  private readAppend({ facts, sent }: RecordedEvent): BeatContent[] {
    const append = findRecord(facts, 'CommandAppended')
    if (append === undefined) return []
    const isStuck = sent.some(({ lacksMajority }) => lacksMajority)
    pushBounded(this.appends, append)
    pushBounded(this.pending, { append, isSent: false, isStuck, resendCount: 0 })
    const { server: leader, index } = append.fact
    const entries = { leader, first: index, last: index }
    const reason = isStuck && isUserCommandMilestone(append.fact) ? 'NoMajority' : undefined
    return [toStage('append', append, { topic: 'append', entries, reason })]
  }

  private readCommit(event: RecordedEvent): BeatContent[] {
    const commit = findRecord(event.facts, 'Committed')
    if (commit === undefined) return []
    const { server: leader, first, last } = commit.fact
    const entries = { leader, first, last }
    this.pending = this.pending.filter(({ append }) => !includesAppend(entries, append))
    const facts = event.facts.filter(({ fact }) => COMMIT_FACTS.includes(fact.kind))
    return this.holdsCommand(entries) ? [toStage('commit', commit, { topic: 'commit', entries, facts })] : []
  }

  /**
   * Marks the commands that an event sends for the first time, and returns one stage for the last of them. This goes by
   * the messages, because a heartbeat or a finished disk write can send a command without recording a fact.
   */
  private readSending({ facts, sent }: RecordedEvent): BeatContent[] {
    const ranges = sent.flatMap(({ from, entries }) => (entries ? { leader: from, ...entries } : []))
    if (ranges.length === 0) return []
    // The messages of a fact with `heldFor` are still waiting for the disk.
    const record = facts.find(({ fact }) => fact.kind === 'EntriesSent' && fact.heldFor === undefined)
    let stages: BeatContent[] = []
    for (const command of this.pending.filter(({ isSent }) => !isSent)) {
      const entries = ranges.find((range) => includesAppend(range, command.append))
      if (entries === undefined) continue
      command.isSent = true
      stages = [toStage('send', record ?? command.append, { topic: 'send', entries, messages: sent })]
    }
    return stages
  }

  private listFollowerStage(record: FactRecord): BeatContent[] {
    const { fact } = record
    if (fact.kind !== 'EntriesAppended' && fact.kind !== 'CommitLearned') return []
    const entries = { leader: fact.leader, first: fact.first, last: fact.last }
    const stage = fact.kind === 'EntriesAppended' ? 'store' : 'learn'
    return this.holdsCommand(entries) ? [toStage(stage, record, { topic: 'followers', entries })] : []
  }

  /** Whether some entries include a command, which their leader has appended or inherited from an earlier one. */
  private holdsCommand({ leader, first, last }: EntryRange): boolean {
    const firstOwnIndex = this.firstIndexOfOwnTerm.get(leader)
    const isInherited = (index: number) => firstOwnIndex === undefined || index < firstOwnIndex
    return this.appends.some(
      ({ fact: { server, index } }) =>
        index >= first && index <= last && (server === leader || isInherited(index)),
    )
  }
}

/** Whether some entries include one that their own leader has appended. */
export const includesAppend = ({ leader, first, last }: EntryRange, { fact }: Append): boolean =>
  fact.server === leader && fact.index >= first && fact.index <= last

function pushBounded<T>(list: T[], item: T): void {
  if (list.push(item) > MAX_TRACKED_COMMANDS) list.shift()
}
