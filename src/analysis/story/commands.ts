// The beats of a command: append, send, store, commit, reply and learn (§5.3). Commands that are under way together
// are one episode. The story follows the first, and the others ride along.

import { dequal } from 'dequal'
import { MANUAL_CLIENT_ID } from '#core/base/ids.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import {
  type FactRecord,
  findRecord,
  type MessageRecord,
  type RecordedEvent,
  type RecordOf,
} from '#core/simulation/history/records.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'
import { type Beat, type BeatContent, type EntryRange, type Hindsight, toStage } from './beat.ts'
import { listResends } from './resends.ts'
import { isEssentialFact, isFaultTopic, isUserCommandMilestone, type Topic } from './topics.ts'

type Append = RecordOf<'CommandAppended'>

/** A command that its leader is still trying to commit. */
interface PendingCommand {
  readonly append: Append
  isSent: boolean
  /** Whether a beat has said that it cannot be committed. */
  isStuck: boolean
  resendCount: number
}

const COMMIT_FACTS: readonly FactKind[] = ['Committed', 'CommandDuplicated', 'CommandLost']
/** Bounds the work for each event under load. */
const MAX_TRACKED_COMMANDS = 200
/** A link that loses everything would otherwise give one command endless stages. */
const MAX_RESEND_STAGES = 3

/** Finds the stages of commands. It must be given the events in order. */
export class CommandStages {
  private readonly appends: Append[] = []
  private pending: PendingCommand[] = []
  /** By leader, the index of the first entry of its term. From there on, its log holds no other leader's commands. */
  private readonly firstIndexOfOwnTerm = new Map<number, number>()

  /** Returns the stages of an event, in order. */
  read(event: RecordedEvent): BeatContent[] {
    for (const { fact } of event.facts) this.readLeadership(fact)
    return [
      ...this.listAppend(event),
      ...this.listCommit(event.facts),
      ...this.listSending(event),
      ...event.facts.flatMap((record) => this.listFollowerStage(record)),
    ]
  }

  /** Returns the stage in which a leader that has lost its majority still tries to replicate the user's writes. */
  listStuckWrite(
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

  /** Returns the stage in which an event makes up for lost messages, if it does. `messages` are the run's. */
  listResending({ event, sent }: RecordedEvent, messages: readonly MessageRecord[]): BeatContent[] {
    const leader = sent.find(({ entries }) => entries)?.from
    if (leader === undefined) return []
    const waiting = this.pending.filter(
      ({ append, resendCount }) => append.fact.server === leader && resendCount < MAX_RESEND_STAGES,
    )
    for (const { first, last } of waiting.length === 0 ? [] : listResends(event, messages)) {
      const entries = { leader, first, last }
      const append = waiting.findLast((command) => includes(entries, command.append))?.append
      if (append === undefined) continue
      for (const command of waiting) command.resendCount++
      return [toStage('resend', append, { topic: 'send', entries, messages: sent })]
    }
    return []
  }

  private readLeadership(fact: Fact): void {
    if (fact.kind === 'BecameLeader') this.firstIndexOfOwnTerm.delete(fact.server)
    const isAppend = fact.kind === 'NoOpAppended' || fact.kind === 'CommandAppended'
    if (isAppend && !this.firstIndexOfOwnTerm.has(fact.server))
      this.firstIndexOfOwnTerm.set(fact.server, fact.index)
    // A slow disk can release a former leader's requests, but they no longer replicate anything.
    if (fact.kind === 'SteppedDown' || fact.kind === 'TermAdopted' || fact.kind === 'ServerCrashed')
      this.pending = this.pending.filter(({ append }) => append.fact.server !== fact.server)
  }

  private listAppend({ facts, sent }: RecordedEvent): BeatContent[] {
    const append = findRecord(facts, 'CommandAppended')
    if (append === undefined) return []
    if (this.appends.push(append) > MAX_TRACKED_COMMANDS) this.appends.shift()
    const isStuck = sent.some(({ lacksMajority }) => lacksMajority)
    if (this.pending.push({ append, isSent: false, isStuck, resendCount: 0 }) > MAX_TRACKED_COMMANDS)
      this.pending.shift()
    const { server: leader, index } = append.fact
    const entries = { leader, first: index, last: index }
    const reason = isStuck && isUserCommandMilestone(append.fact) ? 'NoMajority' : undefined
    return [toStage('append', append, { topic: 'append', entries, reason })]
  }

  private listCommit(eventFacts: readonly FactRecord[]): BeatContent[] {
    const commit = findRecord(eventFacts, 'Committed')
    if (commit === undefined) return []
    const { server: leader, first, last } = commit.fact
    const entries = { leader, first, last }
    this.pending = this.pending.filter(({ append }) => !includes(entries, append))
    const facts = eventFacts.filter(({ fact }) => COMMIT_FACTS.includes(fact.kind))
    return this.holdsCommand(entries) ? [toStage('commit', commit, { topic: 'commit', entries, facts })] : []
  }

  /** A heartbeat or a finished disk write can be the first to send a command, and neither records a fact for that. */
  private listSending({ facts, sent }: RecordedEvent): BeatContent[] {
    const ranges = sent.flatMap(({ from, entries }) => (entries ? { leader: from, ...entries } : []))
    let stages: BeatContent[] = []
    for (const command of ranges.length === 0 ? [] : this.pending) {
      const entries = !command.isSent && ranges.find((range) => includes(range, command.append))
      if (!entries) continue
      command.isSent = true
      // The messages of a fact with `heldFor` are still waiting for the disk.
      const record = facts.find(({ fact }) => fact.kind === 'EntriesSent' && !('heldFor' in fact))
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
    const firstOwnIndex = this.firstIndexOfOwnTerm.get(leader) ?? Infinity
    return this.appends.some(
      ({ fact: { server, index } }) =>
        index >= first && index <= last && (server === leader || index < firstOwnIndex),
    )
  }
}

const includes = ({ leader, first, last }: EntryRange, { fact }: Append): boolean =>
  fact.server === leader && fact.index >= first && fact.index <= last

/** The user's commands that one leader has under way together. */
interface CommandEpisode {
  /** The append of the first, which the story follows. */
  readonly first: Append
  /** When the latest was appended, in µs, and at which index. */
  lastAt: number
  lastIndex: number
  /** The stages that have yet to be explained. */
  readonly stages: Set<Beat['stage']>
}

/** A command takes this many rounds from its append to its reply, and one more from its request. */
const COMMAND_ROUNDS = 3

/** Whether a beat is about the user's own commands, and has one of some topics. */
export const isUsers = (beat: Beat, ...topics: Topic[]): boolean =>
  topics.includes(beat.topic) && beat.facts.some(({ fact }) => isUserCommandMilestone(fact))

/** Whether a beat tells only that the user's writes succeeded, so that one sentence can name them all. */
const isSuccess = ({ facts }: Beat): boolean =>
  facts.every(
    ({ fact }) =>
      fact.kind === 'ClientAnswered' && fact.result.kind === 'Done' && isUserCommandMilestone(fact),
  )

/** Chooses the beats of commands for the `main` level. It explains replication until a command has been committed. */
export class CommandPicker {
  /** By leader. */
  private readonly episodes = new Map<number, CommandEpisode>()
  private hasToldCommit = false
  private lastRequestAt = -1
  /** By recipient, when the user last sent it a command since the latest upset, in µs. */
  private readonly requestTimes = new Map<number, number>()
  /** When the latest fault struck, or the election after it was won, in µs. */
  private lastUpsetAt = -Infinity
  private untoldReplies: FactRecord[] = []

  /** Returns the beat, a summary to tell in its place, or `null` to leave it out. */
  pick(beat: Beat, hindsight: Hindsight): Beat | null {
    if (isSuccess(beat)) return this.pickReply(beat, hindsight)
    const recap = this.listInterruptedOutcomes(beat, hindsight)
    if (!this.isWorthTelling(beat, hindsight)) return null
    if (this.canWait(beat, hindsight)) return { ...beat, canWait: true, isSummary: true }
    const told = isUsers(beat, 'request') ? keepFirstRequest(beat) : beat
    return recap.length === 0 ? told : { ...told, recap, isSummary: true }
  }

  /** A request or a fault takes over the caption at once. If "x←3 is committed" has only just appeared, it repeats that. */
  private listInterruptedOutcomes({ topic, at }: Beat, { previous, latencyMin }: Hindsight): FactRecord[] {
    if (previous === undefined || (topic !== 'request' && !isFaultTopic(topic))) return []
    // The caption of a commit that can wait may have been about to include the next one.
    const graceMicros =
      previous.topic === 'commit' && (topic === 'request' || previous.canWait) ? latencyMin : 0
    if (at - previous.position.at > graceMicros) return []
    const facts = [...(previous.recap ?? []), ...previous.facts]
    return facts.filter(({ fact }) => COMMIT_FACTS.includes(fact.kind) && isEssentialFact(fact))
  }

  /** Whether a beat is a commit, or an append that cannot be committed, and more like it are on their way. */
  private canWait(beat: Beat, { listAhead }: Hindsight): boolean {
    const { leader = 0, last = 0 } = beat.entries ?? {}
    const episode = this.episodes.get(leader)
    // After an upset, the commands that are under way may never be committed.
    if (episode === undefined || beat.facts[0] === episode.first || episode.lastAt <= this.lastUpsetAt)
      return false
    const isPlainCommit =
      isUsers(beat, 'commit') &&
      !findRecord(beat.facts, 'CommandLost') &&
      !findRecord(beat.facts, 'CommandDuplicated')
    if (!isPlainCommit && beat.reason !== 'NoMajority') return false
    const ahead = listAhead(COMMAND_ROUNDS)
    // No later commit comes from a leader that is about to step down. A removed one does so at this commit (§6).
    const stepsDown = ({ fact }: FactRecord) =>
      (fact.kind === 'SteppedDown' || fact.kind === 'TermAdopted') && fact.server === leader
    if (isPlainCommit && [beat, ...ahead].some(({ facts }) => facts.some(stepsDown))) return false
    return (
      last < episode.lastIndex ||
      ahead.some((next) => next.entries?.leader === leader && isAppendUnderWay(next, beat))
    )
  }

  /** The replies of an episode are told together, at the last. */
  private pickReply(beat: Beat, { previous, listAhead }: Hindsight): Beat | null {
    const facts = [...this.untoldReplies, ...beat.facts]
    const isLast = !previous?.canWait && !listAhead(COMMAND_ROUNDS + 1).some(isSuccess)
    this.untoldReplies = isLast ? [] : facts
    if (!isLast) return null
    return facts.length === beat.facts.length ? beat : { ...beat, facts, isSummary: true }
  }

  private isWorthTelling(beat: Beat, hindsight: Hindsight): boolean {
    // Once a commit has been explained, a fault matters more than what is left of the stages.
    if (isFaultTopic(beat.topic) && this.hasToldCommit) this.episodes.clear()
    const isRecovery = beat.topic === 'newLeader' && this.lastUpsetAt > 0
    if (isFaultTopic(beat.topic) || isRecovery) {
      this.lastUpsetAt = beat.at
      this.requestTimes.clear()
    }
    if (isUsers(beat, 'request')) return this.readRequest(beat, hindsight)
    // Commands that wait for the session have joined the request for it.
    if (beat.facts.every(waitsForSession))
      return beat.at - this.lastRequestAt > (COMMAND_ROUNDS + 1) * hindsight.roundMicros
    // The caption of the commit that follows gives the same rule.
    if (beat.topic === 'commitHeld')
      return !hindsight.listAhead(COMMAND_ROUNDS).some((next) => isUsers(next, 'commit'))
    if (isUsers(beat, 'append')) return this.readAppend(beat, hindsight) || beat.reason === 'NoMajority'
    const episode = beat.entries && this.episodes.get(beat.entries.leader)
    if (isUsers(beat, 'commit')) {
      this.hasToldCommit = true
      for (const stage of ['send', 'store', 'resend'] as const) episode?.stages.delete(stage)
    }
    if (beat.topic !== 'send' && beat.topic !== 'followers') return true
    return episode !== undefined && explainsEpisode(beat, episode, hindsight)
  }

  /** A command that joins others on their way to the same server has no caption of its own, and so no hold. */
  private readRequest({ facts, at, position }: Beat, { listAhead, roundMicros }: Hindsight): boolean {
    const request = findRecord(facts, 'ClientSent')?.fact
    if (request === undefined) return true
    const sinceLast = at - (this.requestTimes.get(request.server) ?? -Infinity)
    this.lastRequestAt = position.at
    this.requestTimes.set(request.server, position.at)
    if (isKeyValueCommand(request.command) && sinceLast <= COMMAND_ROUNDS * roundMicros) return false
    // The append of a request that is delivered at once tells both.
    const isItsAppend = ({ fact }: FactRecord) =>
      fact.kind === 'CommandAppended' && dequal(fact.command, request.command)
    return !listAhead(0).some((next) => next.facts.some(isItsAppend))
  }

  private readAppend(beat: Beat, { previous, roundMicros }: Hindsight): boolean {
    const { facts, at } = beat
    const first = findRecord(facts, 'CommandAppended') as Append
    const lastIndex = first.fact.index
    const episode = this.episodes.get(first.fact.server)
    if (
      episode === undefined ||
      episode.lastAt < Math.max(this.lastUpsetAt, at - COMMAND_ROUNDS * roundMicros)
    ) {
      const isNew = !this.hasToldCommit && episode?.first.fact.term !== first.fact.term
      // Whoever writes right after a fault wants to see what the fault does to the write.
      const isProbe = this.lastRequestAt - this.lastUpsetAt <= roundMicros
      const stages = new Set<Beat['stage']>(isNew && !isProbe ? ['send', 'store', 'learn'] : [])
      if (isNew) stages.add('resend')
      this.episodes.set(first.fact.server, { first, lastAt: at, lastIndex, stages })
      return true
    }
    episode.lastAt = at
    episode.lastIndex = lastIndex
    episode.stages.delete('send')
    const sharesCaption =
      previous?.topic === 'append' && at - previous.at <= roundMicros && isAppendUnderWay(beat, previous)
    return sharesCaption || at === this.lastRequestAt
  }
}

/**
 * Whether a later beat appends a command that the user has sent before an earlier beat. Only such commands may decide how
 * the earlier one is told, or a click would take back the caption on screen.
 */
const isAppendUnderWay = (later: Beat, earlier: Beat): boolean =>
  isUsers(later, 'append') && (later.facts[0] as FactRecord).cause < earlier.event

const waitsForSession = ({ fact }: FactRecord): boolean =>
  fact.kind === 'ClientNeedsSession' && fact.client === MANUAL_CLIENT_ID

/** Of a round of requests, the later ones have joined the first. Returns a beat that ends at that one. */
function keepFirstRequest(beat: Beat): Beat {
  const [position = beat.position, ...later] = beat.changes
  const facts = beat.facts.filter(({ event }) => event === beat.event)
  const canJoin = ({ fact }: FactRecord) =>
    'command' in fact && (isKeyValueCommand(fact.command) || fact.command.kind === 'OpenSession')
  const isJoined = later.length > 0 && beat.facts.every(canJoin)
  return isJoined ? { ...beat, facts, changes: [position], position, rest: position, isSummary: true } : beat
}

/** Whether to tell that an episode's entries are sent, stored or known to be committed. */
function explainsEpisode(beat: Beat, episode: CommandEpisode, { previous, listAhead }: Hindsight): boolean {
  const { stage, entries } = beat
  const isComing = (rounds: number, ...topics: Topic[]) =>
    listAhead(rounds).some((next) => isUsers(next, ...topics))
  if (stage === 'store' && previous?.stage === stage) return dequal(previous.entries, entries)
  if (!episode.stages.has(stage)) return false
  if (stage === 'learn')
    return (
      !previous?.canWait && !isComing(COMMAND_ROUNDS, 'request', 'commit') && episode.stages.delete(stage)
    )
  if (!includes(entries as EntryRange, episode.first)) return false
  // A user who is still sending commands is not kept waiting for an explanation.
  if (listAhead(COMMAND_ROUNDS).some((next) => isAppendUnderWay(next, beat))) return false
  return stage === 'store' ? episode.stages.delete(stage) : !isComing(0, 'request')
}
