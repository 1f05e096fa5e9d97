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
  const earlyRequests: EarlyRequest[] = []
  for (;;)
    try {
      return new ReplayBuilder(board, history, earlyRequests).result()
    } catch (error) {
      if (!(error instanceof ScriptDivergedError)) throw error
      const found =
        error instanceof MissingRequestError ? planEarlyRequest(board, history, earlyRequests, error) : null
      if (found === null) return null
      earlyRequests.push(found)
    }
}

/**
 * A request that the replay holds in the network. When it is finally delivered, the reply tells its sender of
 * a new term, without the sender casting a vote.
 */
interface EarlyRequest {
  readonly server: ServerId
  readonly to: ServerId
  readonly term: Term
}

/**
 * Thrown when the replay needs a server to learn a term from a reply, but the server has no request pending.
 */
class MissingRequestError extends ScriptDivergedError {
  readonly server: ServerId
  readonly to: ServerId
  readonly term: Term
  constructor(server: ServerId, to: ServerId, term: Term) {
    super()
    this.server = server
    this.to = to
    this.term = term
  }
}

/**
 * Chooses an earlier term in which a server can send a request whose late reply will tell it of a new term.
 * Picks the latest term in which it led or its vote was not needed. Returns `null` if there is none, or if
 * such a request is already planned.
 */
function planEarlyRequest(
  board: LogBoardState,
  history: LeaderTermHistory,
  earlyRequests: readonly EarlyRequest[],
  { server, to, term }: MissingRequestError,
): EarlyRequest | null {
  if (earlyRequests.some((request) => request.server === server)) return null
  for (let earlierTerm = term - 1; earlierTerm > 0; earlierTerm--) {
    const leaderTerm = history.find((candidate) => candidate.term === earlierTerm)
    const isBusy = (id: ServerId) =>
      id === server || earlyRequests.some((request) => request.server === id && request.term === earlierTerm)
    const votes = leaderTerm?.voters.filter((id) => !isBusy(id)) ?? []
    if (leaderTerm === undefined || leaderTerm.leader === server || winsElection(votes, board))
      return { server, to, term: earlierTerm as Term }
  }
  return null
}

/** Whether entries must be sent one at a time, so that a follower can stop partway through catching up. */
const needsSmallSteps = (history: LeaderTermHistory): boolean =>
  history.some(({ from, recipients }) => recipients.some(({ length }) => length < from))

type Recipient = ReconstructedLeaderTerm['recipients'][number]

class ReplayBuilder {
  private readonly board: LogBoardState
  private readonly history: LeaderTermHistory
  private readonly earlyRequests: readonly EarlyRequest[]
  private readonly cluster: ScriptedCluster
  private readonly commit: LogBoardCell | null

  constructor(board: LogBoardState, history: LeaderTermHistory, earlyRequests: readonly EarlyRequest[]) {
    this.board = board
    this.history = history
    this.earlyRequests = earlyRequests
    this.commit = findLogBoardCommit(board)
    this.cluster = new ScriptedCluster(board.length, needsSmallSteps(history) ? { maxEntries: 1 } : {})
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
    const voted = this.board.flatMap(({ currentTerm, votedFor }) =>
      votedFor === null ? [] : (currentTerm ?? []),
    )
    const others = [...this.history, ...this.earlyRequests].map(({ term }) => term)
    return [...new Set([...voted, ...others])].sort((a, b) => a - b)
  }

  /** Returns `null` for a term without a leader. */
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

  /** Brings each server to its term on the board. Without one, a former leader learns that the board's has replaced it. */
  private reachFinalTerms(): void {
    const leader = findLogBoardLeader(this.board)
    const servers = this.board.map((state, s) => ({ ...state, id: serverId(s + 1) }))
    // Earlier terms go first, while a server that will end in a later one can still depose a leader in passing.
    for (const { id, currentTerm, up } of servers.sort(
      (a, b) => (a.currentTerm ?? 0) - (b.currentTerm ?? 0),
    )) {
      if (currentTerm !== null) this.raiseTerm(id, currentTerm)
      else if (leader !== null && up) this.depose(id, leader.term)
    }
  }

  private checkVotes(): void {
    for (const [s, { votedFor }] of this.board.entries())
      if (votedFor !== null && (this.cluster.server(serverId(s + 1)).votedFor ?? 'nobody') !== votedFor)
        throw new ScriptDivergedError()
  }

  private lead(leaderTerm: ReconstructedLeaderTerm, commitPlan: TermCommitPlan): void {
    const { cluster } = this
    const { term, leader, recipients } = leaderTerm
    // These servers would reject the leader now. They vote for it once its older log has replaced theirs.
    const lateVoters = listLogBoardVotesInTerm(this.board, term).flatMap(({ server, votedFor }) =>
      votedFor === leader && server !== leader && !leaderTerm.voters.includes(server) ? [server] : [],
    )
    this.startElection(leader, term, [...this.electorate(leaderTerm), ...lateVoters])
    for (const voter of lateVoters) cluster.delay(leader, voter)
    cluster.runUntil(() => cluster.server(leader).role === 'leader')
    const nonVoters = listLogBoardVotesInTerm(this.board, term).filter(
      ({ votedFor }) => votedFor === 'nobody',
    )
    if (nonVoters.length > 0) {
      cluster.connectNow([
        leader,
        ...recipients.map(({ server }) => server),
        ...nonVoters.map(({ server }) => server),
      ])
      cluster.runUntil(() => nonVoters.every(({ server }) => cluster.server(server).currentTerm === term))
    }
    this.replicate(leaderTerm, lateVoters, commitPlan)
  }

  /**
   * Appends the leader's entries, and disconnects each follower as soon as its log reaches the target length.
   */
  private replicate(
    { leader, to, recipients }: ReconstructedLeaderTerm,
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
      // Such a follower would receive too many entries if it stayed connected.
      const hasFinalLog = (recipient: Recipient) => recipient.length < leaderLength && isCaughtUp(recipient)
      cluster.runUntil(() => connected.some(hasFinalLog) || connected.every(isCaughtUp))
      const ready = connected.filter(
        (recipient) => yetToVote.includes(recipient.server) && isCaughtUp(recipient),
      )
      for (const { server } of ready) cluster.release(leader, server)
      yetToVote = yetToVote.filter((id) => !ready.some(({ server }) => server === id))
      const mustLeave = connected.some(hasFinalLog)
        ? hasFinalLog
        : ({ length }: Recipient) => length === leaderLength && length < to
      if (connected.some(mustLeave)) connected = connected.filter((recipient) => !mustLeave(recipient))
      else if (leaderLength === to) return
      else this.append(leader, Math.min(to, ...connected.map(({ length }) => length)), commitPlan)
    }
  }

  /** Extends the leader's log toward `length`. At the index that it has to commit, it stops and does so. */
  private append(leader: ServerId, length: number, { commitIndex, loseRepliesAfter }: TermCommitPlan): void {
    const { board, cluster } = this
    const last = cluster.server(leader).log.length
    if (commitIndex !== null && last < commitIndex && commitIndex <= length) {
      cluster.write(leader, commitIndex, board)
      cluster.drain()
      // The followers learn of the commit from the next AppendEntries.
      cluster.intervene({ kind: 'Heartbeat', server: leader })
      cluster.drain()
    } else if (loseRepliesAfter !== null && last >= loseRepliesAfter)
      cluster.writeWithoutReplies(leader, length, board)
    else cluster.write(leader, length, board)
  }

  private startElection(candidate: ServerId, term: Term, recipients: readonly ServerId[]): void {
    if (this.mustKeepRunning(candidate)) this.depose(candidate, term - 1)
    this.cluster.startElection(candidate, term, recipients)
  }

  private raiseTerm(server: ServerId, term: Term): void {
    if (this.mustKeepRunning(server)) this.depose(server, term)
    this.cluster.raiseTerm(server, term)
  }

  /** A restart is the shortest way to end a leadership, but it would erase the commit index that the board gives. */
  private mustKeepRunning(server: ServerId): boolean {
    return server === this.commit?.server && this.cluster.server(server).commitIndex >= this.commit.index
  }

  /** If `server` leads, makes it step down by showing it a later term up to `maxTerm`, provided that another server can. */
  private depose(server: ServerId, maxTerm: number): void {
    const { board, cluster } = this
    const termOf = (id: ServerId) => cluster.server(id).currentTerm
    const nextTerm = (termOf(server) + 1) as Term
    if (cluster.server(server).role !== 'leader' || nextTerm > maxTerm) return
    const others = cluster.ids.filter((id) => id !== server && termOf(id) <= maxTerm)
    const other =
      others.find((id) => termOf(id) >= nextTerm) ??
      others.find((id) => couldHaveBeenCandidate(board, id, nextTerm))
    if (other === undefined) return
    cluster.raiseTerm(other, nextTerm)
    cluster.connect([server, other])
    cluster.intervene({ kind: 'Heartbeat', server })
    cluster.runUntil(() => cluster.server(server).role !== 'leader')
  }

  /**
   * Chooses the servers that a candidate asks for votes. If the followers it will replicate to are enough, it
   * asks only them, which saves a partition change. Otherwise it asks every server that may vote for it.
   */
  private electorate({ term, leader, voters, recipients }: ReconstructedLeaderTerm): readonly ServerId[] {
    const sendsEarlyRequest = (id: ServerId) =>
      this.earlyRequests.some((request) => request.server === id && request.term === term)
    const eligible = this.cluster.ids.filter(
      (id) => id === leader || (couldHaveVotedFor(this.board, id, leader, term) && !sendsEarlyRequest(id)),
    )
    const receiving = eligible.filter((id) => id === leader || recipients.some(({ server }) => server === id))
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
      cluster.connect([candidate])
    }
  }

  /** Makes the server send a request, and holds that request in the network. */
  private sendEarlyRequest({ server, to, term }: EarlyRequest): void {
    const { cluster } = this
    const { currentTerm, role } = cluster.server(server)
    if (currentTerm < term) this.startElection(server, term, [to])
    else {
      cluster.connect([server, to])
      cluster.intervene(
        role === 'leader' ? { kind: 'Heartbeat', server } : { kind: 'Retry', server, peer: to },
      )
    }
    cluster.hold(server, to)
  }

  private learnLeaderlessTerm(term: Term): void {
    for (const { server, votedFor } of listLogBoardVotesInTerm(this.board, term))
      if (votedFor === 'nobody') this.learnTerm(term, server)
  }

  /** Brings `server` to `term` without voting, by having it reject a candidate or receive a reply. */
  private learnTerm(term: Term, server: ServerId): void {
    const { board, cluster } = this
    const logEnds = cluster.ids.map((id) => cluster.logEnd(id))
    const rejectedCandidate = findRejectedCandidate(board, term, logEnds, server)
    const hasReachedTerm = () => cluster.server(server).currentTerm === term
    if (rejectedCandidate !== null) {
      if (cluster.server(rejectedCandidate).currentTerm < term)
        this.startElection(rejectedCandidate, term, [server])
      else {
        cluster.connect([rejectedCandidate, server])
        cluster.intervene({ kind: 'Retry', server: rejectedCandidate, peer: server })
      }
      return cluster.runUntil(hasReachedTerm)
    }
    const others = cluster.ids.filter((id) => id !== server && couldHaveBeenCandidate(board, id, term))
    const earlyRequest = this.earlyRequests.find((request) => request.server === server)
    const other =
      earlyRequest?.to ?? others.find((id) => cluster.server(id).currentTerm === term) ?? others[0]
    if (other === undefined) throw new ScriptDivergedError()
    this.raiseTerm(other, term)
    if (earlyRequest === undefined && cluster.server(server).currentTerm === term - 1)
      throw new MissingRequestError(server, other, term)
    if (earlyRequest === undefined) this.startElection(server, (term - 1) as Term, [other])
    else {
      cluster.connect([server, other])
      cluster.release(server, other)
    }
    cluster.runUntil(hasReachedTerm)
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

/**
 * Returns each server's persistent state in a form that a new run can start from. Keeps only client commands.
 */
export const captureDiskStates = (world: World): InitialServerState[] =>
  world.hosts.map(({ disk: { currentTerm, votedFor, log } }) => ({
    currentTerm,
    votedFor,
    log: entriesBetween(log, logIndex(1), lastIndex(log)).flatMap(({ term, command }) =>
      isKeyValueCommand(command) ? [{ term, command }] : [],
    ),
  }))
