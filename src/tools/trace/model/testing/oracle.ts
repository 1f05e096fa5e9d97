import type { Micros, Term } from '#core/base/ids.ts'
import { handleInput, type ServerInput } from '#core/raft/handle-input.ts'
import { copyLog, type Log, type LogEntry, lastIndex, termAt } from '#core/raft/model/log.ts'
import type { Message } from '#core/raft/model/messages.ts'
import { copyServer, type RaftPeerState, type Server } from '#core/raft/model/server.ts'
import { CORRECT_PROCEDURES } from '#core/raft/procedures.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { simulationTimeToHostClock } from '#core/simulation/cluster/host.ts'
import type { World } from '#core/simulation/world.ts'
import { InMemoryTraceWriter } from './helpers.ts'

/** The range of trace lines (1-based, inclusive) of the first event in which a server violated a Raft rule. */
export interface FirstRuleViolation {
  readonly from: number
  readonly to: number
  readonly what: string
}

/** The state that a correct server would have in place of the mutated one. */
interface Right {
  readonly server: Server
  /** The persistent state that it would have written. */
  readonly disk: { readonly term: Term; readonly vote: Server['votedFor']; readonly log: Log }
  readonly saves: boolean
}

/**
 * Writes the trace of a buggy cluster and records where the bug first shows, by comparing each server step
 * with the same step of the correct implementation.
 */
export class MutationTestOracle extends InMemoryTraceWriter {
  first: FirstRuleViolation | null = null
  /** The lines of the events in which a server led or committed too early, but happened to do no harm. */
  readonly prematureLines = new Set<number>()
  private isPremature = false
  private what: string | null = null
  private readonly right: Right[] = []
  private outgoing: Message[] = []
  private readonly simulated: World
  /** The voters, keyed by term and candidate. */
  private readonly votes = new Map<string, Set<unknown>>()
  /** The terms of all committed entries, by index. */
  private readonly committed: number[] = [0]
  private hasFailed = false

  constructor(world: World) {
    super(world)
    this.simulated = world
    const run = world.run.bind(world)
    const send = world.send.bind(world)
    world.send = (message) => {
      this.outgoing.push(message)
      send(message)
    }
    world.run = (host, input) => {
      const sent: Message[] = []
      const was = copyServer(host.server)
      const right = this.stepRightly(host, input, sent)
      this.outgoing = []
      this.hasFailed = true
      run(host, input)
      this.hasFailed = false
      this.noteVotes(this.outgoing)
      const premature = right === null ? 'leads' : this.findPrematureDecision(host, was, right.server)
      this.isPremature ||= right !== null && premature !== null
      if (right !== null && premature === 'commits') right.server.commitIndex = host.server.commitIndex
      if (right !== null && premature === 'commits') right.server.lastApplied = host.server.commitIndex
      if (right !== null && premature !== 'leads')
        this.what ??= bugIn(host.server, was, right.server, this.outgoing, sent, input)
      this.right[host.id] = rightOf(host.server, premature === null ? right : null)
      this.noteCommitted(host)
    }
  }

  protected override flush(): void {
    // A server that threw in the middle of a step has no consistent state to log.
    if (this.hasFailed || this.simulated?.halted?.fact.kind === 'Impossible') return
    const from = (this.lines?.length ?? 0) + 1
    super.flush()
    if (this.isPremature)
      for (let line = from; line <= this.lines.length; line++) this.prematureLines.add(line)
    this.isPremature = false
    if (this.what) this.first ??= { from, to: this.lines.length, what: this.what }
  }

  private noteVotes(sent: readonly Message[]): void {
    for (const message of sent) {
      if (message.kind !== 'RequestVoteReply' || !message.voteGranted) continue
      const key = `${message.term} ${message.to}`
      this.votes.set(key, (this.votes.get(key) ?? new Set()).add(message.from))
    }
  }

  private noteCommitted({ server: { log, commitIndex } }: Host): void {
    if (this.what !== null) return
    for (let index = this.committed.length; index <= commitIndex; index++)
      this.committed.push(log.buffer[index - 1 - log.lastCompactedIndex]?.term ?? 0)
  }

  /**
   * Detects a premature but harmless decision: leading with a majority of votes cast, or committing an entry
   * that is in fact committed. A trace need not reveal these, because it may not show what the server knew.
   */
  private findPrematureDecision({ server }: Host, was: Server, right: Server): 'leads' | 'commits' | null {
    const { hosts } = this.simulated
    const { log, commitIndex, currentTerm, id } = server
    if (server.role === 'leader' && right.role !== 'leader') {
      const isElected = 2 * ((this.votes.get(`${currentTerm} ${id}`)?.size ?? 0) + 1) > hosts.length
      const goesOn = was.role === 'leader' && was.currentTerm === currentTerm
      // Stepping down within a term is optional.
      return (goesOn ? right.currentTerm === currentTerm : isElected) ? 'leads' : null
    }
    if (
      commitIndex <= right.commitIndex ||
      commitIndex <= log.lastCompactedIndex ||
      !isSameLog(log, right.log)
    )
      return null
    const entry = log.buffer[commitIndex - 1 - log.lastCompactedIndex]
    if (entry === undefined) return null
    const holders = hosts.filter((host) => hasEntry(host.server.log, entry)).length
    const isHeld = server.role === 'leader' && entry.term === currentTerm && 2 * holders > hosts.length
    return isHeld || this.committed[commitIndex] === entry.term ? 'commits' : null
  }

  /** Runs the step on the correct implementation. Returns `null` if it throws because of an earlier violation. */
  private stepRightly(host: Host, input: ServerInput, sent: Message[]): Right | null {
    const right = this.right[host.id] ?? rightOf(host.server, null)
    const server = copyServer(host.server)
    if (input.kind === 'Restarted') {
      server.currentTerm = right.disk.term
      server.votedFor = right.disk.vote
      server.log = copyLog(right.disk.log)
    } else if (server.currentTerm === right.server.currentTerm && server.role === right.server.role)
      server.peers = server.peers.map((peer) => knownRightly(peer, right.server.peers))
    const { settings, now } = this.simulated
    let disk: Right['disk'] | null = null
    try {
      handleInput(server, input, {
        now: simulationTimeToHostClock(host.clock, now),
        settings,
        procedures: CORRECT_PROCEDURES,
        electionTimeout: () => settings.electionTimeoutMin as Micros,
        out: {
          send: (message) => sent.push(message),
          persist: (saved) => {
            disk = diskOf(saved)
            saved.durableIndex = lastIndex(saved.log)
            saved.durableTerm = saved.currentTerm
          },
          fact: () => {},
        },
      })
    } catch {
      return null
    }
    return { server, disk: disk ?? right.disk, saves: disk !== null }
  }
}

/** Returns the baseline for the next step. Making less progress than a correct server is allowed. */
function rightOf(now: Server, right: Right | null): Right {
  const server = copyServer(now)
  if (right === null) return { server, disk: diskOf(now), saves: false }
  if (now.role === right.server.role && now.currentTerm === right.server.currentTerm)
    server.peers = server.peers.map((peer) => knownRightly(peer, right.server.peers))
  return { server, disk: right.saves ? diskOf(now) : right.disk, saves: false }
}

const diskOf = ({ currentTerm: term, votedFor: vote, log }: Server) => ({ term, vote, log: copyLog(log) })

/** Limits a peer's matchIndex and vote to what a correct server would have recorded. */
function knownRightly(peer: RaftPeerState, right: readonly RaftPeerState[]): RaftPeerState {
  const known = right.find(({ id }) => id === peer.id)
  if (known === undefined) return peer
  const matchIndex = known.matchIndex < peer.matchIndex ? known.matchIndex : peer.matchIndex
  return { ...peer, matchIndex, vote: peer.vote === 'granted' ? known.vote : peer.vote }
}

/** Returns a label for the first forbidden deviation from the correct server, or `null`. */
function bugIn(
  now: Server,
  was: Server,
  right: Server,
  sent: readonly Message[],
  rightly: readonly Message[],
  input: ServerInput,
): string | null {
  // Adopting the term of a PreVote reply is optional.
  const isPreVote = input.kind === 'Message' && input.message.kind === 'PreVoteReply'
  if (isPreVote && now.currentTerm < right.currentTerm && right.role === 'follower') return null
  if (now.role === 'leader' && right.role !== 'leader') return 'leads'
  // A server may start an election at any time.
  if (now.currentTerm > right.currentTerm && now.role === 'candidate') return null
  if (now.currentTerm !== right.currentTerm) return `term ${now.currentTerm}, not ${right.currentTerm}`
  if (now.role === 'candidate' && right.role === 'follower' && was.currentTerm < now.currentTerm)
    return 'candidate'
  const hadVoted =
    was.currentTerm === right.currentTerm && (input.kind === 'Restarted' || was.votedFor === right.votedFor)
  const hasVoted =
    hadVoted || now.role === 'candidate' || sent.some((one) => 'voteGranted' in one && one.voteGranted)
  if (now.votedFor !== right.votedFor && (now.votedFor !== null || hasVoted))
    return `vote ${now.votedFor}, not ${right.votedFor}`
  if (!isSameLog(now.log, right.log)) return 'log'
  if (now.commitIndex > right.commitIndex) return `commit ${now.commitIndex}, not ${right.commitIndex}`
  if (now.commitIndex < Math.min(was.commitIndex, right.commitIndex)) return 'lower commit'
  if (now.lastApplied > right.lastApplied) return 'applied'
  if (now.log.lastCompactedIndex > Math.max(right.log.lastCompactedIndex, now.commitIndex)) return 'snapshot'
  for (const message of sent) {
    const other = rightly.find(({ to, kind }) => to === message.to && kind === message.kind)
    if (isLie(message, other, right)) return `sent ${message.kind}`
  }
  return null
}

function isLie(message: Message, other: Message | undefined, { log, commitIndex }: Server): boolean {
  switch (message.kind) {
    case 'RequestVote':
      if (other?.kind !== 'RequestVote') return false
      return message.lastLogIndex !== other.lastLogIndex || message.lastLogTerm !== other.lastLogTerm
    case 'RequestVoteReply':
      return message.voteGranted && !(other?.kind === 'RequestVoteReply' && other.voteGranted)
    case 'AppendEntriesReply':
      return message.success && !(other?.kind === 'AppendEntriesReply' && other.success)
    case 'AppendEntries': {
      const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message
      if (leaderCommit > commitIndex || prevLogIndex > log.length) return true
      if (
        prevLogIndex > 0 &&
        prevLogIndex >= log.lastCompactedIndex &&
        termAt(log, prevLogIndex) !== prevLogTerm
      )
        return true
      return entries.some(
        ({ term }, i) => log.buffer[prevLogIndex + i - log.lastCompactedIndex]?.term !== term,
      )
    }
    default:
      return false
  }
}

const hasEntry = (log: Log, entry: LogEntry | undefined): boolean =>
  entry !== undefined &&
  (entry.index <= log.lastCompactedIndex ||
    (entry.index <= log.length && log.buffer[entry.index - 1 - log.lastCompactedIndex]?.term === entry.term))

function isSameLog(a: Log, b: Log): boolean {
  if (a.length !== b.length) return false
  for (let index = Math.max(a.lastCompactedIndex, b.lastCompactedIndex) + 1; index <= a.length; index++)
    if (a.buffer[index - 1 - a.lastCompactedIndex]?.term !== b.buffer[index - 1 - b.lastCompactedIndex]?.term)
      return false
  return (
    a.lastCompactedIndex > b.length ||
    b.lastCompactedIndex > a.length ||
    a.lastCompactedIndex !== b.lastCompactedIndex ||
    a.lastCompactedTerm === b.lastCompactedTerm
  )
}
