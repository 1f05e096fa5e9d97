import type { PaperSection } from '#core/raft/model/paper-section.ts'
import type { HandlerCallRecord } from '../cluster/program-cluster.ts'
import type { SentRequest } from '../sandbox/handler-call.ts'
import { STAGE } from './stage.ts'

/** The line at fault, and the values that the description of the violation needs. */
interface HandlerViolation {
  readonly line: number
  readonly peer?: number
  readonly index?: number
  /** A variable, field or handler. */
  readonly name?: string
}

/** Returns the highest index that a peer has acknowledged to the server in its current term. */
type AcknowledgedIndex = (peer: number) => number

interface HandlerRule {
  /** The first stage in which the rule is checked. */
  readonly stage: number
  readonly section: PaperSection
  /** Returns `null` if the rule holds. */
  check(call: HandlerCallRecord, acknowledgedBy: AcknowledgedIndex): HandlerViolation | null
}

const resetsTimer = (lines: HandlerCallRecord['lines']): boolean => lines.timer !== undefined

/** On election timeout: increment currentTerm. */
function timeoutRaisesTerm({ handler, state, before, lines }: HandlerCallRecord) {
  if (handler !== 'onElectionTimeout' || state.currentTerm === before.currentTerm + 1) return null
  return { line: lines.currentTerm ?? lines.first }
}

/** On election timeout: send RequestVote, with the new term, to all other servers. */
function timeoutAsksForVotes({ handler, peers, sends, state, lines }: HandlerCallRecord) {
  if (handler !== 'onElectionTimeout') return null
  const requests = sends.filter(
    ({ kind, request }) => kind === 'RequestVote' && request.term === state.currentTerm,
  )
  const peer = peers.find((id) => !requests.some((sent) => sent.peer === id))
  return peer === undefined ? null : { line: sends[0]?.line ?? lines.first, peer }
}

/** On election timeout: convert to candidate, and vote for self. */
function timeoutMakesCandidate({ handler, server, state, lines }: HandlerCallRecord) {
  if (handler !== 'onElectionTimeout') return null
  if (state.role !== 'candidate') return { line: lines.role ?? lines.first, name: 'role' }
  return state.votedFor === server ? null : { line: lines.votedFor ?? lines.first, name: 'votedFor' }
}

/** On election timeout: reset the election timer. */
function timeoutResetsTimer({ handler, lines }: HandlerCallRecord) {
  return handler === 'onElectionTimeout' && !resetsTimer(lines) ? { line: lines.first } : null
}

/** If a request or a reply has a higher term, adopt it. A reply that the server no longer waits for may be dropped. */
function adoptsHigherTerm({ message, state, before, lines }: HandlerCallRecord) {
  if (message === null || !('term' in message) || message.term <= state.currentTerm) return null
  const waitingRole = message.kind === 'RequestVoteReply' ? 'candidate' : 'leader'
  const isReply = 'requestTerm' in message
  const isOutdatedReply = isReply && (message.requestTerm < before.currentTerm || before.role !== waitingRole)
  return isOutdatedReply ? null : { line: lines.first, peer: message.from }
}

/** Respond to RPCs. */
const repliesIn =
  (name: HandlerCallRecord['handler']) =>
  ({ handler, reply, lines }: HandlerCallRecord) =>
    handler === name && reply === null ? { line: lines.last, name } : null

/** A request has all the arguments that Figure 2 lists. */
const sendsFields =
  (kind: SentRequest['kind'], names: readonly string[]) =>
  ({ sends }: HandlerCallRecord) => {
    for (const { request, line } of sends.filter((sent) => sent.kind === kind)) {
      const name = names.find((field) => !(field in request))
      if (name !== undefined) return { line, name }
    }
    return null
  }

/** A request has its sender's ID in the argument that Figure 2 lists for it. */
const namesSender =
  (kind: SentRequest['kind'], name: 'candidateId' | 'leaderId') =>
  ({ sends, server }: HandlerCallRecord) => {
    const sent = sends.find((each) => each.kind === kind && each.request[name] !== server)
    return sent === undefined ? null : { line: sent.line, name }
  }

const becomesLeader = ({ state, before }: HandlerCallRecord) =>
  state.role === 'leader' && before.role !== 'leader'

/** Upon election: send AppendEntries to each server. */
function winnerSendsHeartbeats(call: HandlerCallRecord) {
  const { peers, sends, lines } = call
  if (!becomesLeader(call)) return null
  const peer = peers.find((id) => !sends.some((sent) => sent.kind === 'AppendEntries' && sent.peer === id))
  return peer === undefined ? null : { line: lines.role ?? lines.first, peer }
}

/** Only a leader sends AppendEntries. */
function onlyLeaderSends({ sends, state, before }: HandlerCallRecord) {
  const wasLeaderIn = (term: number) =>
    [before, state].some(({ role, currentTerm }) => role === 'leader' && currentTerm === term)
  const sent = sends.find(({ kind, request }) => kind === 'AppendEntries' && !wasLeaderIn(request.term))
  return sent === undefined ? null : { line: sent.line, peer: sent.peer }
}

/**
 * Returns the peer whose request should make a call reset the election timer: a candidate that gets the server's
 * vote, or the current term's leader. Returns `null` if the message is from neither.
 */
function findPeerThatResetsTimer({ message, reply, state }: HandlerCallRecord): number | null {
  if (message?.kind === 'RequestVote') return reply?.voteGranted ? message.from : null
  return message?.kind === 'AppendEntries' && message.term === state.currentTerm ? message.from : null
}

/**
 * Granting a vote resets the election timer. Repeating an earlier vote need not reset it. A leader that steps down is
 * exempt too, because the simulator then starts the timer itself.
 */
function voteResetsTimer(call: HandlerCallRecord) {
  const { handler, before, lines } = call
  const peer = findPeerThatResetsTimer(call)
  if (handler !== 'onRequestVote' || peer === null || lines.votedFor === undefined) return null
  return !resetsTimer(lines) && before.role !== 'leader' ? { line: lines.votedFor, peer } : null
}

/** AppendEntries from the current leader resets the election timer, whether or not the logs match. */
function leaderResetsTimer(call: HandlerCallRecord) {
  const { handler, before, lines } = call
  const peer = findPeerThatResetsTimer(call)
  if (handler !== 'onAppendEntries' || peer === null) return null
  return !resetsTimer(lines) && before.role !== 'leader' ? { line: lines.last, peer } : null
}

/** No other request resets the election timer. A reset on entering a new term is common, and is tolerated. */
const keepsTimerIn = (name: HandlerCallRecord['handler']) => (call: HandlerCallRecord) => {
  const { handler, message, reply, state, before, lines } = call
  if (handler !== name || message === null || reply === null || lines.timer === undefined) return null
  const hasReason = findPeerThatResetsTimer(call) !== null || state.currentTerm > before.currentTerm
  return hasReason ? null : { line: lines.timer, peer: message.from }
}

/** `onCommand` may return true only on a leader. It must return true if it has changed the log. */
function answersCommand({ handler, acceptsCommand, state, lines }: HandlerCallRecord) {
  if (handler !== 'onCommand') return null
  const changesLog = lines.log !== undefined
  const acceptsAsNonLeader = acceptsCommand && state.role !== 'leader'
  const appendsWithoutAccepting = changesLog && !acceptsCommand
  return acceptsAsNonLeader || appendsWithoutAccepting ? { line: lines.last } : null
}

// Each of `applies` is one call of `apply`. It has a `line` and an `index`, so it can serve as the violation.

/** Apply each entry once, in order. No-ops may be skipped. */
function appliesNextEntry({ applies }: HandlerCallRecord) {
  return applies.find(({ isNext }) => !isNext) ?? null
}

/** Apply an entry only once it is committed. */
function appliesCommittedEntry({ applies, state }: HandlerCallRecord) {
  return applies.find(({ index }) => index > state.commitIndex) ?? null
}

/** Apply the command that the log holds at that index. */
function appliesLoggedCommand({ applies }: HandlerCallRecord) {
  return applies.find(({ isLogged }) => !isLogged) ?? null
}

/**
 * matchIndex is the highest entry known to be replicated on a server, so it starts at 0 and does not exceed what that
 * server has acknowledged. Right after an election there is no exception. Later, an unacknowledged matchIndex is
 * tolerated if it points at an entry from an earlier term, because such an entry cannot commit anything.
 */
function matchIndexIsAcknowledged(call: HandlerCallRecord, acknowledgedBy: AcknowledgedIndex) {
  const { matchIndexes, peers, state, lines } = call
  // A program's log has a placeholder at position 0, so its array positions are log indexes.
  const highestToleratedIndex = becomesLeader(call)
    ? 0
    : state.log.findLastIndex(({ term }) => term < state.currentTerm)
  for (const [i, peer] of peers.entries()) {
    const index = matchIndexes[i] ?? 0
    if (index > Math.max(highestToleratedIndex, acknowledgedBy(peer)))
      return { line: lines.matchIndex ?? lines.role ?? lines.first, peer, index }
  }
  return null
}

/** Persistent state is updated on stable storage before a message that depends on it leaves. */
function savesBeforeSending({ handler, reply, sends, state, disk, lines }: HandlerCallRecord) {
  if (reply === null && sends.length === 0) return null
  const unsaved = (name: 'currentTerm' | 'votedFor') => ({ line: lines[name] ?? lines.last, name })
  if (disk.currentTerm !== state.currentTerm) return unsaved('currentTerm')
  const castsVote = handler === 'onElectionTimeout' || (handler === 'onRequestVote' && reply?.voteGranted)
  return castsVote && disk.votedFor !== state.votedFor ? unsaved('votedFor') : null
}

/** An entry is saved before its copy counts toward a majority. A leader may send it earlier (Thesis §10.2.1). */
function savesCountedEntries(call: HandlerCallRecord, acknowledgedBy: AcknowledgedIndex) {
  const { message, reply, peers, state, before, disk, lines } = call
  const checkSaved = (index: number, line: number) =>
    disk.log[index]?.term === state.log[index]?.term ? null : { line, index }
  if (message?.kind === 'AppendEntries' && reply?.success)
    return checkSaved(message.prevLogIndex + message.entries.length, lines.log ?? lines.last)
  if (state.role !== 'leader' || state.commitIndex <= before.commitIndex) return null
  const followerCopies = peers.filter((peer) => acknowledgedBy(peer) >= state.commitIndex).length
  const clusterSize = peers.length + 1
  // Unless the followers alone form a majority, the leader has counted its own copy.
  const needsOwnCopy = 2 * followerCopies <= clusterSize
  return needsOwnCopy ? checkSaved(state.commitIndex, lines.commitIndex ?? lines.last) : null
}

const { askForVotes, vote, heartbeats, replicate, keepCommitted, crash } = STAGE

/**
 * The rules for single calls of a handler: those of Figure 2 that a trace of states and messages cannot show, such as
 * the rules about timers and disks. When a call breaks several, the first is reported.
 */
export const HANDLER_RULES = {
  TimeoutRaisesTerm: { stage: askForVotes, section: '§5.2', check: timeoutRaisesTerm },
  TimeoutAsksForVotes: { stage: askForVotes, section: '§5.2', check: timeoutAsksForVotes },
  TimeoutMakesCandidate: { stage: askForVotes, section: '§5.2', check: timeoutMakesCandidate },
  TimeoutResetsTimer: { stage: askForVotes, section: '§5.2', check: timeoutResetsTimer },
  NamesCandidate: { stage: askForVotes, section: 'Fig. 2', check: namesSender('RequestVote', 'candidateId') },
  RepliesToCandidate: { stage: vote, section: 'Fig. 2', check: repliesIn('onRequestVote') },
  RepliesToLeader: { stage: heartbeats, section: 'Fig. 2', check: repliesIn('onAppendEntries') },
  AdoptsHigherTerm: { stage: vote, section: '§5.1', check: adoptsHigherTerm },
  NamesLeader: { stage: heartbeats, section: 'Fig. 2', check: namesSender('AppendEntries', 'leaderId') },
  AppendEntriesIsComplete: {
    stage: replicate,
    section: 'Fig. 2',
    check: sendsFields('AppendEntries', ['prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit']),
  },
  RequestVoteIsComplete: {
    stage: keepCommitted,
    section: 'Fig. 2',
    check: sendsFields('RequestVote', ['lastLogIndex', 'lastLogTerm']),
  },
  OnlyLeaderSends: { stage: vote, section: '§5.2', check: onlyLeaderSends },
  WinnerSendsHeartbeats: { stage: heartbeats, section: '§5.2', check: winnerSendsHeartbeats },
  VoteResetsTimer: { stage: vote, section: '§5.2', check: voteResetsTimer },
  LeaderResetsTimer: { stage: heartbeats, section: '§5.2', check: leaderResetsTimer },
  // A vote is refused, and AppendEntries is rejected.
  RefusalKeepsTimer: { stage: vote, section: '§5.2', check: keepsTimerIn('onRequestVote') },
  RejectionKeepsTimer: { stage: heartbeats, section: '§5.2', check: keepsTimerIn('onAppendEntries') },
  AnswersCommand: { stage: replicate, section: '§5.3', check: answersCommand },
  AppliesNextEntry: { stage: replicate, section: '§5.3', check: appliesNextEntry },
  AppliesCommittedEntry: { stage: replicate, section: '§5.3', check: appliesCommittedEntry },
  AppliesLoggedCommand: { stage: replicate, section: '§5.3', check: appliesLoggedCommand },
  MatchIndexIsAcknowledged: { stage: replicate, section: '§5.3', check: matchIndexIsAcknowledged },
  SavesBeforeSending: { stage: crash, section: 'Fig. 2', check: savesBeforeSending },
  SavesCountedEntries: { stage: crash, section: 'Fig. 2', check: savesCountedEntries },
} satisfies Record<string, HandlerRule>

/** The name of a rule for single calls of a handler. */
type HandlerRuleId = keyof typeof HANDLER_RULES

/** A violation of one of `HANDLER_RULES` by a server. */
export interface HandlerFinding extends HandlerViolation {
  readonly rule: HandlerRuleId
  readonly server: number
  /** Set if the class lacks the handler that should have acted. */
  readonly missingHandler: HandlerCallRecord['handler'] | null
}

/** Returns a function that checks the calls of one run, in order, against the rules up to `stage`. */
export function createHandlerChecker(stage: number): (call: HandlerCallRecord) => HandlerFinding | null {
  const rules = Object.entries<HandlerRule>(HANDLER_RULES).filter(([, rule]) => rule.stage <= stage)
  const acknowledgmentsByServer = new Map<number, Acknowledgments>()
  return (call) => {
    const { server } = call
    const acknowledgments = updateAcknowledgments(acknowledgmentsByServer.get(server), call)
    acknowledgmentsByServer.set(server, acknowledgments)
    const acknowledgedBy = (peer: number) => acknowledgments.get(peer) ?? 0
    for (const [rule, { check }] of rules) {
      const violation = check(call, acknowledgedBy)
      if (violation !== null)
        return {
          ...violation,
          rule: rule as HandlerRuleId,
          server,
          missingHandler: call.isMissing ? call.handler : null,
        }
    }
    return null
  }
}

/** By peer, the highest index that the peer has acknowledged to one server in that server's current term. */
type Acknowledgments = Map<number, number>

/** Adds the acknowledgment that a call received, if any, to the server's earlier ones. A new term starts with none. */
function updateAcknowledgments(
  earlier: Acknowledgments | undefined,
  { message, state, before }: HandlerCallRecord,
): Acknowledgments {
  const isSameTerm = state.currentTerm === before.currentTerm
  const byPeer = isSameTerm && earlier !== undefined ? earlier : new Map<number, number>()
  if (message?.kind === 'AppendEntriesReply' && message.success && message.requestTerm === state.currentTerm)
    byPeer.set(message.from, Math.max(byPeer.get(message.from) ?? 0, message.lastNewEntryIndex))
  return byPeer
}
