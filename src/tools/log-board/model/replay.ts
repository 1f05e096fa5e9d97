// Turns a history into a run of the real simulator that ends in a board's state. The run confirms the history, and the
// user can watch it. No timer fires on its own: a script of timeouts, partitions and client commands drives everything.
//
// For each term:
// 1. Let the losing candidates collect the votes that the user entered for them.
// 2. Connect the leader to its voters, and make it time out and win.
// 3. Connect it to the followers that receive entries, send it commands, and cut each follower off once it has enough.
// Finally, bring each server to its entered term, and crash the servers that are marked as down.
//
// For example, S1 has two entries from term 1, S2 has one, and S3 has none. The script partitions S1 and S2 from S3,
// times out S1, writes one entry, isolates S1, and writes another.

import {
  findLogBoardCommit,
  findLogBoardLeader,
  type LogBoardCell,
  type LogBoardState,
} from '#analysis/logs/board.ts'
import { ScriptDivergedError, ScriptedCluster } from '#analysis/logs/scripted-cluster.ts'
import { logIndex, type Micros, type ServerId, serverId, type Term } from '#core/base/ids.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import { entriesBetween, lastIndex } from '#core/raft/model/log.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import type { InitialServerState, SimulationConfig } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'
import { planCommitInTerm, type TermCommitPlan } from './commit-plan.ts'
import type { LeaderTermHistory, ReconstructedLeaderTerm } from './history.ts'
import {
  couldHaveBeenCandidate,
  couldHaveVotedFor,
  findRejectedCandidate,
  listLogBoardVotesInTerm,
  winsElection,
} from './votes.ts'

/** The simulated time at which a leader's term ends in a replay. */
interface TermEnd {
  readonly at: Micros
  readonly leaderTerm: ReconstructedLeaderTerm
  readonly commitPlan: TermCommitPlan
}

/** A simulated run that starts with empty logs and ends with the user-entered logs, terms and votes. */
export interface LeaderHistoryReplay {
  readonly setup: SimulationConfig
  /** The time of the last event. */
  readonly end: Micros
  readonly termEnds: readonly TermEnd[]
  /** Each server's persistent state at `end`. */
  readonly disks: readonly InitialServerState[]
  /**
   * False if the board gives a server's commit index and the run ends with another. A crash erases that variable, so
   * for a server that is down, its last value counts.
   */
  readonly matchesCommitIndex: boolean
}

/**
 * Builds a simulated run that plays out the elections and replication in `history`. Returns `null` if the run
 * cannot reproduce the votes in `board`.
 */
export function replayLeaderHistory(
  board: LogBoardState,
  history: LeaderTermHistory,
): LeaderHistoryReplay | null {
  // An attempt may find that a server should have sent a request in an earlier term (see `EarlyRequest`). It then
  // throws `MissingRequestError`. Add that request to the plan, and start over from empty logs.
  const earlyRequests: EarlyRequest[] = []
  for (;;)
    try {
      return new ReplayBuilder(board, history, earlyRequests).result()
    } catch (error) {
      if (!(error instanceof ScriptDivergedError)) throw error
      if (!(error instanceof MissingRequestError)) return null
      const request = planEarlyRequest(board, history, earlyRequests, error)
      if (request === null) return null
      earlyRequests.push(request)
    }
}

/**
 * A request that is sent early and delivered late, so that its sender learns of a term without voting in it.
 *
 * For example, the user says that S1 is in term 3 and has not voted. S1 sends a request to S2 in term 1, and the replay
 * keeps it in flight until S2 is in term 3. The reply then brings S1 to term 3.
 */
interface EarlyRequest {
  /** The sender. */
  readonly server: ServerId
  /** The recipient. */
  readonly peer: ServerId
  /** The term in which the request is sent. */
  readonly term: Term
}

/** Thrown when `server` has to learn `term` from a reply by `peer`, but has no request in flight. */
class MissingRequestError extends ScriptDivergedError {
  readonly server: ServerId
  readonly peer: ServerId
  readonly term: Term
  constructor(server: ServerId, peer: ServerId, term: Term) {
    super()
    this.server = server
    this.peer = peer
    this.term = term
  }
}

/**
 * Chooses an earlier term in which a server can send a request whose late reply will carry the new term.
 * Picks the latest term in which it led or its vote was not needed. Returns `null` if there is none, or if
 * such a request is already planned.
 */
function planEarlyRequest(
  board: LogBoardState,
  history: LeaderTermHistory,
  earlyRequests: readonly EarlyRequest[],
  { server, peer, term }: MissingRequestError,
): EarlyRequest | null {
  if (earlyRequests.some((request) => request.server === server)) return null
  for (let earlierTerm = term - 1; earlierTerm > 0; earlierTerm--) {
    const leaderTerm = history.find((candidate) => candidate.term === earlierTerm)
    const request = { server, peer, term: earlierTerm as Term }
    if (leaderTerm === undefined || leaderTerm.leader === server) return request
    // A follower has to become a candidate to send a request. It then votes for itself, and not for the leader.
    const votesForItself = (id: ServerId) =>
      id === server || earlyRequests.some((planned) => planned.server === id && planned.term === earlierTerm)
    const remainingVoters = leaderTerm.voters.filter((id) => !votesForItself(id))
    if (winsElection(remainingVoters, board)) return request
  }
  return null
}

/** Whether entries must be sent one at a time, so that a follower can stop partway through catching up. */
const needsOneEntryPerRequest = (history: LeaderTermHistory): boolean =>
  history.some(({ lengthAtElection, recipients }) =>
    recipients.some(({ length }) => length < lengthAtElection),
  )

/** A follower that receives entries in a term. Its `length` is its *target*: the length that its log must end with. */
type Recipient = ReconstructedLeaderTerm['recipients'][number]

/** One attempt at a replay. Its methods throw `ScriptDivergedError` if the simulation does not go as planned. */
class ReplayBuilder {
  private readonly board: LogBoardState
  private readonly history: LeaderTermHistory
  private readonly earlyRequests: readonly EarlyRequest[]
  private readonly cluster: ScriptedCluster
  /** The server and commit index that the user entered, if any. */
  private readonly commit: LogBoardCell | null

  constructor(board: LogBoardState, history: LeaderTermHistory, earlyRequests: readonly EarlyRequest[]) {
    this.board = board
    this.history = history
    this.earlyRequests = earlyRequests
    this.commit = findLogBoardCommit(board)
    this.cluster = new ScriptedCluster(
      board.length,
      needsOneEntryPerRequest(history) ? { maxEntries: 1 } : {},
    )
  }

  result(): LeaderHistoryReplay {
    const { board, cluster, commit } = this
    const termEnds = this.listTerms().flatMap((term) => this.playTerm(term) ?? [])
    this.reachFinalTerms()
    const matchesCommitIndex = commit === null || cluster.server(commit.server).commitIndex === commit.index
    for (const server of cluster.ids) if (!board[server - 1]?.up) cluster.intervene({ kind: 'Crash', server })
    this.checkVotes()
    const disks = captureDiskStates(cluster.world)
    return { setup: cluster.setup, end: cluster.now, termEnds, disks, matchesCommitIndex }
  }

  /** Returns the terms with a leader, a vote that the board gives or an early request, in order. */
  private listTerms(): Term[] {
    const termsWithVotes = this.board.flatMap(({ currentTerm, votedFor }) =>
      votedFor === null ? [] : (currentTerm ?? []),
    )
    const plannedTerms = [...this.history, ...this.earlyRequests].map(({ term }) => term)
    return [...new Set([...termsWithVotes, ...plannedTerms])].sort((a, b) => a - b)
  }

  /** Simulates one term, and returns its end. Returns `null` for a term without a leader. */
  private playTerm(term: Term): TermEnd | null {
    const leaderTerm = this.history.find((candidate) => candidate.term === term)
    this.loseElections(term, leaderTerm?.leader ?? null)
    const requests = this.earlyRequests.filter((request) => request.term === term)
    for (const request of requests) if (request.server !== leaderTerm?.leader) this.sendEarlyRequest(request)
    if (leaderTerm === undefined) {
      this.learnLeaderlessTerm(term)
      return null
    }
    const commitPlan = planCommitInTerm(this.board, this.history, leaderTerm)
    this.lead(leaderTerm, commitPlan)
    for (const request of requests) if (request.server === leaderTerm.leader) this.sendEarlyRequest(request)
    return { at: this.cluster.now, leaderTerm, commitPlan }
  }

  /**
   * Brings each server to the term that the user entered for it. A running server without an entered term only has to
   * step down, if it still leads an earlier term than the board's leader.
   */
  private reachFinalTerms(): void {
    const leader = findLogBoardLeader(this.board)
    const servers = this.board.map((state, s) => ({ ...state, id: serverId(s + 1) }))
    // Lower terms go first. A deposed leader adopts the term of the peer that deposes it. If all peers were already in
    // high terms, none could depose it without pushing it past the term that the user entered.
    servers.sort((a, b) => (a.currentTerm ?? 0) - (b.currentTerm ?? 0))
    for (const { id, currentTerm, up } of servers) {
      if (currentTerm !== null) this.raiseTerm(id, currentTerm)
      else if (leader !== null && up) this.depose(id, leader.term)
    }
  }

  /** Fails the replay unless every entered vote matches the simulated one. */
  private checkVotes(): void {
    for (const [s, { votedFor }] of this.board.entries())
      if (votedFor !== null && (this.cluster.server(serverId(s + 1)).votedFor ?? 'nobody') !== votedFor)
        throw new ScriptDivergedError()
  }

  /** Elects the term's leader, and has it append and replicate its entries. */
  private lead(leaderTerm: ReconstructedLeaderTerm, commitPlan: TermCommitPlan): void {
    const { cluster } = this
    const { term, leader } = leaderTerm
    // According to the user, these servers voted for the leader, but their logs would make them reject it now.
    // Delay the RequestVote to each of them. Once the leader has overwritten a server's log, that server can vote.
    const lateVoters = listLogBoardVotesInTerm(this.board, term).flatMap(({ server, votedFor }) =>
      votedFor === leader && server !== leader && !leaderTerm.voters.includes(server) ? [server] : [],
    )
    this.startElection(leader, term, [...this.chooseElectorate(leaderTerm), ...lateVoters])
    for (const voter of lateVoters) cluster.delay(leader, voter)
    cluster.runUntil(() => cluster.server(leader).role === 'leader')
    this.announceTermToNonVoters(leaderTerm)
    this.replicate(leaderTerm, lateVoters, commitPlan)
  }

  /** Lets the new leader reach the servers that, according to the user, are in its term but have not voted. */
  private announceTermToNonVoters({ term, leader, recipients }: ReconstructedLeaderTerm): void {
    const { cluster } = this
    const nonVoters = listLogBoardVotesInTerm(this.board, term)
      .filter(({ votedFor }) => votedFor === 'nobody')
      .map(({ server }) => server)
    if (nonVoters.length === 0) return
    cluster.connectNow([leader, ...recipients.map(({ server }) => server), ...nonVoters])
    cluster.runUntil(() => nonVoters.every((server) => cluster.server(server).currentTerm === term))
  }

  /**
   * Appends the leader's entries, and disconnects each follower as soon as its log reaches its target length. Each
   * round of the loop lets the followers catch up, and then either disconnects some of them or appends more entries.
   *
   * For example, the leader needs 3 entries, and the targets of S2 and S3 are 1 and 3. The rounds append entry 1,
   * disconnect S2, append entries 2 and 3, and wait for S3 to have them.
   */
  private replicate(
    { leader, finalLength, recipients }: ReconstructedLeaderTerm,
    lateVoters: readonly ServerId[],
    commitPlan: TermCommitPlan,
  ): void {
    const { cluster } = this
    let connected = recipients
    let yetToVote = lateVoters
    for (;;) {
      cluster.connectNow([leader, ...connected.map(({ server }) => server)])
      const leaderLength = cluster.server(leader).log.length
      const isCaughtUp = ({ server, length }: Recipient) =>
        cluster.isEqualUpTo(Math.min(length, leaderLength), server, leader)
      // A follower that has reached a target below the leader's length would receive too much if it stayed connected.
      const hasFinalLog = (recipient: Recipient) => recipient.length < leaderLength && isCaughtUp(recipient)
      cluster.runUntil(() => connected.some(hasFinalLog) || connected.every(isCaughtUp))

      const readyToVote = connected
        .filter((recipient) => yetToVote.includes(recipient.server) && isCaughtUp(recipient))
        .map(({ server }) => server)
      for (const voter of readyToVote) cluster.release(leader, voter)
      yetToVote = yetToVote.filter((id) => !readyToVote.includes(id))

      const finished = connected.filter(hasFinalLog)
      // A follower whose target is the leader's present length must be cut off before the leader appends more.
      const mustMissNextEntry = connected.filter(
        ({ length }) => length === leaderLength && length < finalLength,
      )
      const toDisconnect = finished.length > 0 ? finished : mustMissNextEntry
      if (toDisconnect.length > 0) {
        connected = connected.filter((recipient) => !toDisconnect.includes(recipient))
        continue
      }

      if (leaderLength === finalLength) return
      const nextTargetLength = Math.min(finalLength, ...connected.map(({ length }) => length))
      this.append(leader, nextTargetLength, commitPlan)
    }
  }

  /** Extends the leader's log toward `length`. Stops early to commit, if the planned commit index is on the way. */
  private append(leader: ServerId, length: number, { commitIndex, loseRepliesAfter }: TermCommitPlan): void {
    const { board, cluster } = this
    const last = cluster.server(leader).log.length
    if (commitIndex !== null && last < commitIndex && commitIndex <= length) {
      cluster.write(leader, commitIndex, board)
      cluster.drain()
      // The followers learn of the commit from the next AppendEntries.
      cluster.intervene({ kind: 'Heartbeat', server: leader })
      cluster.drain()
    } else if (loseRepliesAfter !== null && last >= loseRepliesAfter) {
      // If the leader got replies for these entries, it would commit past the commit index that the user entered.
      cluster.writeWithoutReplies(leader, length, board)
    } else cluster.write(leader, length, board)
  }

  // These two wrap the methods of `ScriptedCluster`, to avoid restarting a server that must keep running.

  private startElection(candidate: ServerId, term: Term, recipients: readonly ServerId[]): void {
    if (this.mustKeepRunning(candidate)) this.depose(candidate, term - 1)
    this.cluster.startElection(candidate, term, recipients)
  }

  private raiseTerm(server: ServerId, term: Term): void {
    if (this.mustKeepRunning(server)) this.depose(server, term)
    this.cluster.raiseTerm(server, term)
  }

  /**
   * Whether a restart would erase the commit index that the user entered for `server`. `ScriptedCluster` ends a
   * leadership by restarting the leader, so such a server has to be deposed beforehand.
   */
  private mustKeepRunning(server: ServerId): boolean {
    return server === this.commit?.server && this.cluster.server(server).commitIndex >= this.commit.index
  }

  /**
   * Has `server` send a heartbeat to a peer in a later term (at most `maxTerm`), whose reply makes it step down. Does
   * nothing if `server` is not a leader, or if no peer can be in such a term.
   */
  private depose(server: ServerId, maxTerm: number): void {
    const { board, cluster } = this
    const termOf = (id: ServerId) => cluster.server(id).currentTerm
    const nextTerm = (termOf(server) + 1) as Term
    if (cluster.server(server).role !== 'leader' || nextTerm > maxTerm) return
    const peers = cluster.ids.filter((id) => id !== server && termOf(id) <= maxTerm)
    const peer =
      peers.find((id) => termOf(id) >= nextTerm) ??
      peers.find((id) => couldHaveBeenCandidate(board, id, nextTerm))
    if (peer === undefined) return
    cluster.raiseTerm(peer, nextTerm)
    cluster.connect([server, peer])
    cluster.intervene({ kind: 'Heartbeat', server })
    cluster.runUntil(() => cluster.server(server).role !== 'leader')
  }

  /**
   * Chooses the servers that a candidate asks for votes. If the followers it will replicate to are enough, it
   * asks only them, which saves a partition change. Otherwise it asks every server that may vote for it.
   */
  private chooseElectorate({
    term,
    leader,
    voters,
    recipients,
  }: ReconstructedLeaderTerm): readonly ServerId[] {
    const sendsEarlyRequest = (id: ServerId) =>
      this.earlyRequests.some((request) => request.server === id && request.term === term)
    const eligible = this.cluster.ids.filter(
      (id) => id === leader || (couldHaveVotedFor(this.board, id, leader, term) && !sendsEarlyRequest(id)),
    )
    const receiving = eligible.filter((id) => id === leader || recipients.some(({ server }) => server === id))
    // Ask only `receiving` if it includes the next leader, and every server that the user says voted for this one.
    const nextLeader = this.history.find((later) => later.term > term)?.leader
    const mustBeAsked = listLogBoardVotesInTerm(this.board, term).flatMap(({ server, votedFor }) =>
      votedFor === leader ? [server] : [],
    )
    if (nextLeader !== undefined) mustBeAsked.push(nextLeader)
    const votes = receiving.filter((id) => voters.includes(id))
    const isEnough = winsElection(votes, this.board) && mustBeAsked.every((id) => receiving.includes(id))
    return isEnough ? receiving : eligible
  }

  /** Simulates the candidates that lost in `term`, so that they get the votes shown on the log board. */
  private loseElections(term: Term, leader: ServerId | null): void {
    const { board, cluster } = this
    const votes = listLogBoardVotesInTerm(board, term)
    for (const candidate of new Set(votes.map(({ votedFor }) => votedFor))) {
      if (candidate === 'nobody' || candidate === leader) continue
      const voters = votes.flatMap(({ server, votedFor }) =>
        votedFor === candidate && server !== candidate ? [server] : [],
      )
      this.startElection(candidate, term, voters)
      cluster.runUntil(() => voters.every((voter) => cluster.server(voter).currentTerm === term))
      // Isolate the candidate.
      cluster.connect([candidate])
    }
  }

  /** Makes the server send a request, and holds that request in the network. */
  private sendEarlyRequest({ server, peer, term }: EarlyRequest): void {
    const { cluster } = this
    const { currentTerm, role } = cluster.server(server)
    if (currentTerm < term) this.startElection(server, term, [peer])
    else {
      cluster.connect([server, peer])
      cluster.intervene(role === 'leader' ? { kind: 'Heartbeat', server } : { kind: 'Retry', server, peer })
    }
    cluster.hold(server, peer)
  }

  /** Brings to `term`, which nobody won, the servers that the user entered as not having voted in it. */
  private learnLeaderlessTerm(term: Term): void {
    for (const { server, votedFor } of listLogBoardVotesInTerm(this.board, term))
      if (votedFor === 'nobody') this.learnTerm(term, server)
  }

  /** Brings `server` to `term` without voting, by having it reject a candidate or receive a reply. */
  private learnTerm(term: Term, server: ServerId): void {
    const { board, cluster } = this
    const logEnds = cluster.ids.map((id) => cluster.logEnd(id))
    const rejectedCandidate = findRejectedCandidate(board, term, logEnds, server)
    if (rejectedCandidate !== null) this.sendVoteRequest(rejectedCandidate, term, server)
    else this.provokeReplyFromTerm(term, server)
    cluster.runUntil(() => cluster.server(server).currentTerm === term)
  }

  private sendVoteRequest(candidate: ServerId, term: Term, recipient: ServerId): void {
    const { cluster } = this
    if (cluster.server(candidate).currentTerm < term) this.startElection(candidate, term, [recipient])
    else {
      cluster.connect([candidate, recipient])
      cluster.intervene({ kind: 'Retry', server: candidate, peer: recipient })
    }
  }

  /**
   * Brings another server to `term`, and lets a request from `server` reach it. That is the early request if one was
   * planned, and otherwise a vote request of the previous term.
   * @throws MissingRequestError if there is no early request, and `server` is already in the previous term.
   */
  private provokeReplyFromTerm(term: Term, server: ServerId): void {
    const { board, cluster } = this
    const peers = cluster.ids.filter((id) => id !== server && couldHaveBeenCandidate(board, id, term))
    const earlyRequest = this.earlyRequests.find((request) => request.server === server)
    const peer = earlyRequest?.peer ?? peers.find((id) => cluster.server(id).currentTerm === term) ?? peers[0]
    if (peer === undefined) throw new ScriptDivergedError()
    this.raiseTerm(peer, term)
    if (earlyRequest !== undefined) {
      cluster.connect([server, peer])
      cluster.release(server, peer)
      return
    }
    const previousTerm = (term - 1) as Term
    if (cluster.server(server).currentTerm === previousTerm) throw new MissingRequestError(server, peer, term)
    this.startElection(server, previousTerm, [peer])
  }
}

/** Returns, for each term with a leader in a simulated run, the other servers whose votes elected it. */
export function listVotersByTerm({ setup, end }: LeaderHistoryReplay): Map<Term, readonly ServerId[]> {
  const votersByTerm = new Map<Term, readonly ServerId[]>()
  const world = new World(setup)
  world.observer = {
    fact(fact) {
      if (fact.kind === 'BecameLeader')
        votersByTerm.set(
          fact.term,
          fact.voters.filter((id) => id !== fact.server),
        )
    },
  }
  advanceWorldTo(world, end)
  return votersByTerm
}

/** Returns each server's persistent state in a form that a new run can start from. Keeps only client commands. */
export const captureDiskStates = (world: World): InitialServerState[] =>
  world.hosts.map(({ disk: { currentTerm, votedFor, log } }) => ({
    currentTerm,
    votedFor,
    log: entriesBetween(log, logIndex(1), lastIndex(log)).flatMap(({ term, command }) =>
      isKeyValueCommand(command) ? [{ term, command }] : [],
    ),
  }))
