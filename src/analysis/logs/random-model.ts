import { type ServerId, serverId, type Term, term } from '#core/base/ids.ts'
import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import type { LogBoardState } from './board.ts'

interface ModelResult {
  /** Each server's final log, term and vote. */
  readonly board: LogBoardState
  /** The longest prefix ever committed, as the term of each entry. */
  readonly committed: readonly Term[]
  /** The index into `board` of the server that leads the latest term, or -1 if that term has no leader. */
  readonly leader: number
}

/**
 * Runs a minimal model of Figure 2 with random delays and losses, and returns its final state: logs that Raft can
 * really produce. Elections are frequent so that the logs diverge. The model shares no code with the log board's
 * analysis, so it can test that code.
 *
 * Practice questions are built on the result, so changing it requires a new `PRACTICE_GENERATOR_VERSION`.
 * That includes any change in the order or range of the random draws.
 * @param maxEntries The length at which a leader stops appending to its log.
 * @param lastTerm The term after which no election starts.
 */
export function runRandomRaftModel(
  seed: number,
  serverCount: number,
  maxEntries: number,
  lastTerm: number,
): ModelResult {
  const random = new RandomSequence(seed, RandomPurpose.Search, 1)
  const model = new RandomRaftModel(random, serverCount, { maxEntries, lastTerm })
  const roundCount = random.between(MIN_ROUNDS, MAX_ROUNDS)
  for (let round = 0; round < roundCount; round++) {
    model.takeRandomAction()
    model.deliverRandomRequest()
  }
  return model.toResult()
}

// In each round, one random server acts and at most one request is delivered.
const MIN_ROUNDS = 10
const MAX_ROUNDS = 70

type Action = 'replicate' | 'startElection' | 'wait' | 'restart'

/** Repeats each action as often as its weight says, so that a uniform pick from the list is a weighted one. */
const listByWeight = (...weights: [action: Action, weight: number][]): readonly Action[] =>
  weights.flatMap(([action, weight]) => Array<Action>(weight).fill(action))

const LEADER_ACTIONS = listByWeight(['replicate', 5], ['wait', 4], ['restart', 1])
const FOLLOWER_ACTIONS = listByWeight(['startElection', 2], ['wait', 8])

// Chances, each given as the N of "1 in N".

/** The chance that a leader appends a new entry before it sends an AppendEntries. */
const NEW_ENTRY_ONE_IN = 2
/** The chance that the sender of a delivered request learns the recipient's term, as it would from a reply. */
const TERM_REPLY_ONE_IN = 4
/** The chance that a delivery picks among all requests ever sent, instead of the last `RECENT_REQUEST_COUNT`. */
const ANY_REQUEST_ONE_IN = 3
const RECENT_REQUEST_COUNT = 3

interface ModelLimits {
  readonly maxEntries: number
  readonly lastTerm: number
}

interface ModelServer {
  readonly id: ServerId
  /** The term of each entry. */
  log: readonly Term[]
  currentTerm: Term
  votedFor: ServerId | null
  isLeader: boolean
}

/** A sent request, which can be delivered to any server, at any later time and more than once. */
type Request = RequestVote | AppendEntries

/** A request's sender, with the term and the whole log that it had at the time. */
interface RequestBase {
  readonly sender: ModelServer
  readonly term: Term
  readonly log: readonly Term[]
}

interface RequestVote extends RequestBase {
  readonly kind: 'RequestVote'
  /** The servers that have granted their vote so far. */
  readonly voters: Set<ServerId>
}

interface AppendEntries extends RequestBase {
  readonly kind: 'AppendEntries'
}

/** A cluster without timers or reply messages. A request's handler updates the sender directly instead of replying. */
class RandomRaftModel {
  private readonly random: RandomSequence
  private readonly limits: ModelLimits
  private readonly servers: readonly ModelServer[]
  private readonly quorumSize: number
  private readonly requests: Request[] = []
  /** For each term, the log that each server last stored in it. Only logs that end in an entry of that term count. */
  private readonly logsByTerm = new Map<Term, Map<ServerId, readonly Term[]>>()
  private committed: readonly Term[] = []

  constructor(random: RandomSequence, serverCount: number, limits: ModelLimits) {
    this.random = random
    this.limits = limits
    this.quorumSize = Math.floor(serverCount / 2) + 1
    this.servers = Array.from({ length: serverCount }, (_, i) => ({
      id: serverId(i + 1),
      log: [],
      currentTerm: term(0),
      votedFor: null,
      isLeader: false,
    }))
  }

  takeRandomAction(): void {
    const server = this.random.pick(this.servers)
    const action = this.random.pick(server.isLeader ? LEADER_ACTIONS : FOLLOWER_ACTIONS)
    if (action === 'replicate') this.replicate(server)
    else if (action === 'startElection') this.startElection(server)
    else if (action === 'restart') server.isLeader = false
  }

  deliverRandomRequest(): void {
    const request = this.pickRequest()
    if (request === undefined) return
    const recipient = this.random.pick(this.servers)
    if (recipient === request.sender) return
    adoptHigherTerm(recipient, request.term)
    if (this.oneIn(TERM_REPLY_ONE_IN)) adoptHigherTerm(request.sender, recipient.currentTerm)
    if (request.term < recipient.currentTerm) return
    if (request.kind === 'RequestVote') this.onRequestVote(recipient, request)
    else this.onAppendEntries(recipient, request)
  }

  toResult(): ModelResult {
    const { servers, committed } = this
    const board: LogBoardState = servers.map(({ log, currentTerm, votedFor }) => ({
      log,
      currentTerm,
      votedFor: currentTerm === 0 ? null : (votedFor ?? 'nobody'),
      up: true,
    }))
    const latestTerm = Math.max(...servers.map(({ currentTerm }) => currentTerm))
    const leader = servers.findIndex(({ isLeader, currentTerm }) => isLeader && currentTerm === latestTerm)
    return { board, committed, leader }
  }

  private replicate(leader: ModelServer): void {
    if (leader.log.length < this.limits.maxEntries && this.oneIn(NEW_ENTRY_ONE_IN))
      leader.log = [...leader.log, leader.currentTerm]
    this.countTowardCommit(leader)
    this.requests.push({ kind: 'AppendEntries', sender: leader, term: leader.currentTerm, log: leader.log })
  }

  private startElection(server: ModelServer): void {
    if (server.currentTerm >= this.limits.lastTerm) return
    server.currentTerm = term(server.currentTerm + 1)
    server.votedFor = server.id
    const voters = new Set([server.id])
    server.isLeader = voters.size >= this.quorumSize
    this.requests.push({
      kind: 'RequestVote',
      sender: server,
      term: server.currentTerm,
      log: server.log,
      voters,
    })
  }

  private onRequestVote(voter: ModelServer, request: RequestVote): void {
    const { sender: candidate, voters } = request
    const canVote = voter.votedFor === null || voter.votedFor === candidate.id
    if (!canVote || isMoreUpToDate(voter.log, request.log)) return
    voter.votedFor = candidate.id
    voters.add(voter.id)
    if (candidate.currentTerm === request.term && voters.size >= this.quorumSize) candidate.isLeader = true
  }

  /** Copies a random prefix of the leader's log, which stands for any number of rounds of backtracking (§5.3). */
  private onAppendEntries(follower: ModelServer, { log }: AppendEntries): void {
    const prefix = log.slice(0, this.random.between(0, log.length))
    const hasMissingOrConflictingEntry = prefix.some((entryTerm, i) => follower.log[i] !== entryTerm)
    if (hasMissingOrConflictingEntry) follower.log = prefix
    this.countTowardCommit(follower)
  }

  /**
   * Records what a server stores, and extends `committed` if possible. An entry is committed, with all before it, once
   * a majority has stored it during the entry's own term (§5.4.2).
   */
  private countTowardCommit({ id, log, currentTerm }: ModelServer): void {
    if (log.at(-1) !== currentTerm) return
    const logs = this.logsByTerm.get(currentTerm) ?? new Map<ServerId, readonly Term[]>()
    logs.set(id, log)
    this.logsByTerm.set(currentTerm, logs)
    // All of these logs are prefixes of one leader's log, so the nth longest is stored on n servers.
    const longestFirst = [...logs.values()].sort((a, b) => b.length - a.length)
    const onMajority = longestFirst[this.quorumSize - 1] ?? []
    if (onMajority.length > this.committed.length) this.committed = onMajority
  }

  /** Picks a request to deliver, favoring recent ones. May return `undefined` while only a few have been sent. */
  private pickRequest(): Request | undefined {
    const choiceCount = this.oneIn(ANY_REQUEST_ONE_IN)
      ? Math.max(1, this.requests.length)
      : RECENT_REQUEST_COUNT
    const distanceFromNewest = this.random.below(choiceCount)
    return this.requests.at(-1 - distanceFromNewest)
  }

  private oneIn(count: number): boolean {
    return this.random.below(count) === 0
  }
}

function adoptHigherTerm(server: ModelServer, seenTerm: Term): void {
  if (seenTerm <= server.currentTerm) return
  server.currentTerm = seenTerm
  server.votedFor = null
  server.isLeader = false
}

/** Whether log `a` is more up-to-date than log `b` (§5.4.1). */
function isMoreUpToDate(a: readonly Term[], b: readonly Term[]): boolean {
  const [lastTermA, lastTermB] = [a.at(-1) ?? 0, b.at(-1) ?? 0]
  return lastTermA > lastTermB || (lastTermA === lastTermB && a.length > b.length)
}
