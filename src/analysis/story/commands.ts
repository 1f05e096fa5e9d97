// Which beats of commands Auto speed tells. The user's first write shows every stage, and once one has been committed,
// a write shows only its request, append, commit and reply. Writes that are under way together are one episode: five
// quick clicks get the captions of the first write, and then one commit and one reply that name all five.

import { dequal } from 'dequal'
import { MANUAL_CLIENT_ID } from '#core/base/ids.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import { type FactRecord, findRecord } from '#core/simulation/history/records.ts'
import type { Beat, BeatPicker, Hindsight } from './beat.ts'
import { type Append, COMMIT_FACTS, includesAppend } from './command-stages.ts'
import { findCommand } from './fact-fields.ts'
import { isEssentialFact, isFaultTopic, isUserCommandMilestone, type Topic } from './topics.ts'

/** The user's commands that one leader has under way together. */
interface CommandEpisode {
  /** The append of the first, which the story follows. */
  readonly first: Append
  /** When the latest was appended, in µs, and at which index. */
  lastAt: number
  lastIndex: number
  /** Those of send, resend, store and learn that may still get a caption. The set only shrinks. */
  readonly stagesToExplain: Set<Beat['stage']>
}

/** A command takes this many rounds from its append to its reply, and one more from its request. */
const COMMAND_ROUNDS = 3

/** Chooses the beats of commands for the `main` level. */
export class CommandPicker implements BeatPicker {
  /** By leader, its latest episode. An append starts or extends one, and a fault ends all once `hasToldCommit` is set. */
  private readonly episodes = new Map<number, CommandEpisode>()
  /** Set for good at the first commit of a user's command. Episodes that start later explain no stages. */
  private hasToldCommit = false
  /** When the user last sent a command to any server, in µs, or `null` before the first. */
  private lastRequestAt: number | null = null
  /** By server, when the user last sent it a command, in µs. Cleared at each disruption. */
  private readonly requestTimes = new Map<number, number>()
  /** When the latest disruption was, in µs, or `null` before the first. That is a fault, or a victory after one. */
  private lastDisruptionAt: number | null = null
  /** The successful replies that were left out because another was about to follow. The last one's beat takes them. */
  private untoldReplies: FactRecord[] = []

  pick(beat: Beat, hindsight: Hindsight): Beat | null {
    if (isSuccessfulReply(beat)) return this.collectReply(beat, hindsight)
    const isTold = this.isWorthTelling(beat, hindsight)
    this.remember(beat, isTold, hindsight)
    if (!isTold) return null
    if (this.canWait(beat, hindsight)) return { ...beat, canWait: true, isSummary: true }
    const told = isUserBeat(beat, 'request') ? keepFirstRequest(beat) : beat
    const recap = listInterruptedOutcomes(beat, hindsight)
    return recap.length === 0 ? told : { ...told, recap, isSummary: true }
  }

  /** Holds back a reply while more are coming, so that the last one's caption names them all. */
  private collectReply(beat: Beat, { previous, listAhead }: Hindsight): Beat | null {
    const facts = [...this.untoldReplies, ...beat.facts]
    const isLast = !previous?.canWait && !listAhead(COMMAND_ROUNDS + 1).some(isSuccessfulReply)
    this.untoldReplies = isLast ? [] : facts
    if (!isLast) return null
    return facts.length === beat.facts.length ? beat : { ...beat, facts, isSummary: true }
  }

  private isWorthTelling(beat: Beat, hindsight: Hindsight): boolean {
    const { listAhead, roundMicros } = hindsight
    if (isUserBeat(beat, 'request')) return this.isRequestWorthTelling(beat, hindsight)
    if (isUserBeat(beat, 'append')) return this.isAppendWorthTelling(beat, hindsight)
    // A command that waits for the client's session shares the caption of the recent request for that session.
    if (beat.facts.every(waitsForSession))
      return !isWithin(this.lastRequestAt, beat.at, (COMMAND_ROUNDS + 1) * roundMicros)
    // That an old entry cannot be committed yet needs no caption if a commit follows, whose caption gives the same rule.
    if (beat.topic === 'commitHeld')
      return !listAhead(COMMAND_ROUNDS).some((next) => isUserBeat(next, 'commit'))
    if (beat.topic !== 'send' && beat.topic !== 'followers') return true
    const episode = this.findEpisode(beat)
    return episode !== undefined && explainsEpisode(beat, episode, hindsight)
  }

  /** A command that follows another to the same server gets no caption, so that quick clicks do not keep pausing time. */
  private isRequestWorthTelling({ facts, at }: Beat, { listAhead, roundMicros }: Hindsight): boolean {
    const request = findRecord(facts, 'ClientSent')?.fact
    if (request === undefined) return true
    const previousAt = this.requestTimes.get(request.server) ?? null
    if (isKeyValueCommand(request.command) && isWithin(previousAt, at, COMMAND_ROUNDS * roundMicros))
      return false
    // If the request is delivered at once, the caption of its append tells both.
    const isItsAppend = ({ fact }: FactRecord) =>
      fact.kind === 'CommandAppended' && dequal(fact.command, request.command)
    return !listAhead(0).some((next) => next.facts.some(isItsAppend))
  }

  /** An append that joins an episode is told only if it is stuck, shares a caption, or stands in for its request. */
  private isAppendWorthTelling(beat: Beat, { previous, roundMicros }: Hindsight): boolean {
    if (beat.reason === 'NoMajority' || this.findEpisodeToJoin(beat, roundMicros) === undefined) return true
    const sharesCaption =
      previous?.topic === 'append' && beat.at - previous.at <= roundMicros && isAppendUnderWay(beat, previous)
    return sharesCaption || beat.at === this.lastRequestAt
  }

  /** Whether a beat is a commit, or an append that cannot be committed, and more like it are on their way. */
  private canWait(beat: Beat, { listAhead }: Hindsight): boolean {
    const episode = this.findEpisode(beat)
    if (beat.entries === undefined || episode === undefined || beat.facts[0] === episode.first) return false
    // After a disruption, the commands that are under way may never be committed.
    if (this.lastDisruptionAt !== null && episode.lastAt <= this.lastDisruptionAt) return false
    if (!isPlainCommit(beat) && beat.reason !== 'NoMajority') return false
    const { leader, last } = beat.entries
    const ahead = listAhead(COMMAND_ROUNDS)
    // No later commit comes from a leader that is about to step down. A removed one does so at this commit (§6).
    const stepsDown = ({ fact }: FactRecord) =>
      (fact.kind === 'SteppedDown' || fact.kind === 'TermAdopted') && fact.server === leader
    if (isPlainCommit(beat) && [beat, ...ahead].some(({ facts }) => facts.some(stepsDown))) return false
    return (
      last < episode.lastIndex ||
      ahead.some((next) => next.entries?.leader === leader && isAppendUnderWay(next, beat))
    )
  }

  private findEpisode({ entries }: Beat): CommandEpisode | undefined {
    return entries && this.episodes.get(entries.leader)
  }

  /** Returns the episode of an append's leader, unless that is over or has been disrupted. */
  private findEpisodeToJoin(beat: Beat, roundMicros: number): CommandEpisode | undefined {
    const episode = this.episodes.get(getAppend(beat).fact.server)
    if (episode === undefined || episode.lastAt < beat.at - COMMAND_ROUNDS * roundMicros) return undefined
    return this.lastDisruptionAt !== null && episode.lastAt < this.lastDisruptionAt ? undefined : episode
  }

  /** Updates the fields after a beat, whether or not it is told. */
  private remember(beat: Beat, isTold: boolean, hindsight: Hindsight): void {
    // A fault at time 0 only sets the scene, so the victory after it disrupts nothing.
    const isRecovery =
      beat.topic === 'newLeader' && this.lastDisruptionAt !== null && this.lastDisruptionAt > 0
    if (isFaultTopic(beat.topic) || isRecovery) this.noteDisruption(beat)
    else if (isUserBeat(beat, 'request')) this.noteRequest(beat)
    else if (isUserBeat(beat, 'append')) this.noteAppend(beat, hindsight)
    else if (isUserBeat(beat, 'commit')) this.noteCommit(beat)
    else if (isTold && beat.topic === 'followers' && !continuesStoring(beat, hindsight))
      this.findEpisode(beat)?.stagesToExplain.delete(beat.stage)
  }

  private noteDisruption({ topic, at }: Beat): void {
    // Once a commit has been explained, a fault matters more than what is left of the stages.
    if (isFaultTopic(topic) && this.hasToldCommit) this.episodes.clear()
    this.lastDisruptionAt = at
    this.requestTimes.clear()
  }

  private noteRequest({ facts, position }: Beat): void {
    const request = findRecord(facts, 'ClientSent')?.fact
    if (request === undefined) return
    this.lastRequestAt = position.at
    this.requestTimes.set(request.server, position.at)
  }

  private noteAppend(beat: Beat, { roundMicros }: Hindsight): void {
    const append = getAppend(beat)
    const { server, index } = append.fact
    const latest = { lastAt: beat.at, lastIndex: index }
    const episode = this.findEpisodeToJoin(beat, roundMicros)
    if (episode === undefined) {
      const stagesToExplain = new Set(this.listStagesToExplain(append, roundMicros))
      this.episodes.set(server, { first: append, ...latest, stagesToExplain })
    } else {
      Object.assign(episode, latest)
      episode.stagesToExplain.delete('send')
    }
  }

  /** Until a commit has been told, a leader's first episode in each term explains replication. */
  private listStagesToExplain({ fact }: Append, roundMicros: number): Beat['stage'][] {
    if (this.hasToldCommit || this.episodes.get(fact.server)?.first.fact.term === fact.term) return []
    // Whoever writes right after a fault wants to see what the fault does to the write.
    const { lastDisruptionAt, lastRequestAt } = this
    const testsFault =
      lastDisruptionAt !== null && (lastRequestAt === null || lastRequestAt - lastDisruptionAt <= roundMicros)
    return testsFault ? ['resend'] : ['send', 'resend', 'store', 'learn']
  }

  private noteCommit(beat: Beat): void {
    this.hasToldCommit = true
    const episode = this.findEpisode(beat)
    for (const stage of ['send', 'resend', 'store'] as const) episode?.stagesToExplain.delete(stage)
  }
}

/** Whether a beat is about the user's own commands, and has one of some topics. */
export const isUserBeat = (beat: Beat, ...topics: Topic[]): boolean =>
  topics.includes(beat.topic) && beat.facts.some(({ fact }) => isUserCommandMilestone(fact))

/** Whether to tell that an episode's entries are sent, stored or known to be committed. */
function explainsEpisode(beat: Beat, episode: CommandEpisode, hindsight: Hindsight): boolean {
  const { stage, entries } = beat
  const { previous, listAhead } = hindsight
  const isComing = (rounds: number, ...topics: Topic[]) =>
    listAhead(rounds).some((next) => isUserBeat(next, ...topics))
  if (continuesStoring(beat, hindsight)) return dequal(previous?.entries, entries)
  if (!episode.stagesToExplain.has(stage)) return false
  // That followers learn of the commit is told only at the episode's end.
  if (stage === 'learn') return !previous?.canWait && !isComing(COMMAND_ROUNDS, 'request', 'commit')
  if (entries === undefined || !includesAppend(entries, episode.first)) return false
  // A user who is still sending commands is not kept waiting for an explanation.
  if (listAhead(COMMAND_ROUNDS).some((next) => isAppendUnderWay(next, beat))) return false
  return stage === 'store' || !isComing(0, 'request')
}

/**
 * Lists the outcomes that a beat's caption must repeat. A request or a fault replaces the caption at once, so if the
 * caption of a commit has only just appeared, the user would miss it.
 */
function listInterruptedOutcomes({ topic, at }: Beat, { previous, latencyMin }: Hindsight): FactRecord[] {
  if (previous === undefined || (topic !== 'request' && !isFaultTopic(topic))) return []
  // The caption of a commit that can wait may have been about to include the next one.
  const hasGrace = previous.topic === 'commit' && (topic === 'request' || previous.canWait)
  if (at - previous.position.at > (hasGrace ? latencyMin : 0)) return []
  const facts = [...(previous.recap ?? []), ...previous.facts]
  return facts.filter(({ fact }) => COMMIT_FACTS.includes(fact.kind) && isEssentialFact(fact))
}

/** Cuts a beat of several requests down to the first, because the later ones join its episode without a caption. */
function keepFirstRequest(beat: Beat): Beat {
  const [position = beat.position, ...later] = beat.changes
  const facts = beat.facts.filter(({ event }) => event === beat.event)
  const canJoin = beat.facts
    .map(({ fact }) => findCommand(fact))
    .every((command) => command && (isKeyValueCommand(command) || command.kind === 'OpenSession'))
  if (later.length === 0 || !canJoin) return beat
  return { ...beat, facts, changes: [position], position, rest: position, isSummary: true }
}

/**
 * Whether a later beat appends a command that the user has sent before an earlier beat. Only such commands may decide how
 * the earlier one is told, or a click would take back the caption on screen.
 */
const isAppendUnderWay = (later: Beat, earlier: Beat): boolean =>
  isUserBeat(later, 'append') && (later.facts[0] as FactRecord).cause < earlier.event

/** Whether more followers store entries right after a caption that says so of others. */
const continuesStoring = ({ stage }: Beat, { previous }: Hindsight): boolean =>
  stage === 'store' && previous?.stage === 'store'

/** Whether a beat tells only that the user's writes succeeded, so that one sentence can name them all. */
const isSuccessfulReply = ({ facts }: Beat): boolean =>
  facts.every(
    ({ fact }) =>
      fact.kind === 'ClientAnswered' && fact.result.kind === 'Done' && isUserCommandMilestone(fact),
  )

const isPlainCommit = (beat: Beat): boolean =>
  isUserBeat(beat, 'commit') &&
  !findRecord(beat.facts, 'CommandLost') &&
  !findRecord(beat.facts, 'CommandDuplicated')

const waitsForSession = ({ fact }: FactRecord): boolean =>
  fact.kind === 'ClientNeedsSession' && fact.client === MANUAL_CLIENT_ID

const getAppend = ({ facts }: Beat): Append => findRecord(facts, 'CommandAppended') as Append

/** Whether something has happened, and `at` is at most `micros` later. */
const isWithin = (happenedAt: number | null, at: number, micros: number): boolean =>
  happenedAt !== null && at - happenedAt <= micros
