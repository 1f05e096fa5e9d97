import type { LogBoardState } from '#analysis/logs/board.ts'
import { ScriptDivergedError, ScriptedCluster } from '#analysis/logs/scripted-cluster.ts'
import { logIndex, type Micros, type ServerId, serverId, type Term } from '#core/base/ids.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import { entriesBetween, lastIndex } from '#core/raft/model/log.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import type {
  InitialServerState,
  Intervention,
  ScriptItem,
  SimulationConfig,
} from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'
import type { LeaderTermHistory, ReconstructedLeaderTerm } from './history.ts'
import {
  couldHaveBeenCandidate,
  couldHaveVotedFor,
  findRejectedCandidate,
  listLogBoardVotesInTerm,
} from './votes.ts'

/** The simulated time at which a leader's term ends in a replay. */
interface TermEnd {
  readonly at: Micros
  readonly leaderTerm: ReconstructedLeaderTerm
}

/** A simulated run that starts with empty logs and ends with the user-entered logs, terms and votes. */
export interface LeaderHistoryReplay {
  readonly setup: SimulationConfig
  /** The time of the last event. */
  readonly end: Micros
  readonly termEnds: readonly TermEnd[]
  /** Each server's persistent state at `end`. */
  readonly disks: readonly InitialServerState[]
}

/**
 * Builds a simulated run that plays out the elections and replication in `history`. Returns `null` if the run
 * cannot reproduce the votes in `board`.
 */
export function replayLeaderHistory(
  board: LogBoardState,
  history: LeaderTermHistory,
): LeaderHistoryReplay | null {
  const early: EarlyRequest[] = []
  for (;;)
    try {
      return new ReplayBuilder(board, history, early).result()
    } catch (error) {
      if (!(error instanceof ScriptDivergedError)) throw error
      const found =
        error instanceof MissingRequestError ? planEarlyRequest(board, history, early, error) : null
      if (found === null) return null
      early.push(found)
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
  early: readonly EarlyRequest[],
  { server, to, term }: MissingRequestError,
): EarlyRequest | null {
  if (early.some((request) => request.server === server)) return null
  for (let t = term - 1; t > 0; t--) {
    const leaderTerm = history.find((candidate) => candidate.term === t)
    const isBusy = (id: ServerId) =>
      id === server || early.some((request) => request.server === id && request.term === t)
    const votes = leaderTerm?.voters.filter((id) => !isBusy(id)) ?? []
    if (leaderTerm === undefined || leaderTerm.leader === server || (votes.length + 1) * 2 > board.length)
      return { server, to, term: t as Term }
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
  private readonly early: readonly EarlyRequest[]
  private readonly cluster: ScriptedCluster

  constructor(board: LogBoardState, history: LeaderTermHistory, early: readonly EarlyRequest[]) {
    this.board = board
    this.history = history
    this.early = early
    this.cluster = new ScriptedCluster(board.length, needsSmallSteps(history) ? { maxEntries: 1 } : {})
  }

  result(): LeaderHistoryReplay {
    const { board, history, cluster } = this
    const voted = board.flatMap(({ currentTerm, votedFor }) => (votedFor === null ? [] : [currentTerm ?? 0]))
    const requestTerms = this.early.map(({ term }) => term)
    const terms = new Set(
      [...history.map(({ term }) => term), ...voted, ...requestTerms].sort((a, b) => a - b),
    )
    const termEnds: TermEnd[] = []
    for (const term of terms as Set<Term>) {
      const leaderTerm = history.find((candidate) => candidate.term === term)
      this.loseElections(term, leaderTerm?.leader ?? null)
      const requests = this.early.filter((request) => request.term === term)
      for (const request of requests)
        if (request.server !== leaderTerm?.leader) this.sendEarlyRequest(request)
      if (leaderTerm === undefined) {
        this.learnLeaderlessTerm(term)
        continue
      }
      this.lead(leaderTerm)
      for (const request of requests) if (request.server === leaderTerm.leader) this.sendEarlyRequest(request)
      termEnds.push({ at: cluster.now, leaderTerm })
    }
    for (const [s, { currentTerm, up }] of board.entries()) {
      if (currentTerm !== null) cluster.raiseTerm(serverId(s + 1), currentTerm)
      if (!up) cluster.intervene({ kind: 'Crash', server: serverId(s + 1) })
    }
    this.checkVotes()
    return { setup: cluster.setup, end: cluster.now, termEnds, disks: captureDiskStates(cluster.world) }
  }

  private checkVotes(): void {
    for (const [s, { votedFor }] of this.board.entries())
      if (votedFor !== null && (this.cluster.server(serverId(s + 1)).votedFor ?? 'nobody') !== votedFor)
        throw new ScriptDivergedError()
  }

  private lead(leaderTerm: ReconstructedLeaderTerm): void {
    const { cluster } = this
    const { term, leader, recipients } = leaderTerm
    // These servers would reject the leader now. They vote for it once its older log has replaced theirs.
    const late = listLogBoardVotesInTerm(this.board, term).flatMap(({ server, votedFor }) =>
      votedFor === leader && server !== leader && !leaderTerm.voters.includes(server) ? [server] : [],
    )
    cluster.startElection(leader, term, [...this.electorate(leaderTerm), ...late])
    for (const voter of late) cluster.delay(leader, voter)
    cluster.runUntil(() => cluster.server(leader).role === 'leader')
    const silent = listLogBoardVotesInTerm(this.board, term).filter(({ votedFor }) => votedFor === 'nobody')
    if (silent.length > 0) {
      cluster.connectNow([
        leader,
        ...recipients.map(({ server }) => server),
        ...silent.map(({ server }) => server),
      ])
      cluster.runUntil(() => silent.every(({ server }) => cluster.server(server).currentTerm === term))
    }
    this.replicate(leaderTerm, late)
  }

  /**
   * Appends the leader's entries, and disconnects each follower as soon as its log reaches the target length.
   */
  private replicate({ leader, to, recipients }: ReconstructedLeaderTerm, late: readonly ServerId[]): void {
    const { cluster } = this
    let rest = recipients
    let voting = late
    for (;;) {
      cluster.connectNow([leader, ...rest.map(({ server }) => server)])
      const now = cluster.server(leader).log.length
      const isDone = ({ server, length }: Recipient) =>
        cluster.isEqualUpTo(Math.min(length, now), server, leader)
      // Such a follower would receive too many entries if it stayed connected.
      const isFull = (recipient: Recipient) => recipient.length < now && isDone(recipient)
      cluster.runUntil(() => rest.some(isFull) || rest.every(isDone))
      const ready = rest.filter((recipient) => voting.includes(recipient.server) && isDone(recipient))
      for (const { server } of ready) cluster.release(leader, server)
      voting = voting.filter((id) => !ready.some(({ server }) => server === id))
      const leaving = rest.some(isFull) ? isFull : ({ length }: Recipient) => length === now && length < to
      if (rest.some(leaving)) rest = rest.filter((recipient) => !leaving(recipient))
      else if (now === to) return
      else cluster.write(leader, Math.min(to, ...rest.map(({ length }) => length)), this.board)
    }
  }

  /**
   * Chooses the servers that a candidate asks for votes. If the followers it will replicate to are enough, it
   * asks only them, which saves a partition change. Otherwise it asks every server that may vote for it.
   */
  private electorate({ term, leader, voters, recipients }: ReconstructedLeaderTerm): readonly ServerId[] {
    const sendsEarlyRequest = (id: ServerId) =>
      this.early.some((request) => request.server === id && request.term === term)
    const all = this.cluster.ids.filter(
      (id) => id === leader || (couldHaveVotedFor(this.board, id, leader, term) && !sendsEarlyRequest(id)),
    )
    const receiving = all.filter((id) => id === leader || recipients.some(({ server }) => server === id))
    const next = this.history.find((later) => later.term > term)?.leader
    const needed = listLogBoardVotesInTerm(this.board, term).flatMap(({ server, votedFor }) =>
      votedFor === leader ? [server] : [],
    )
    if (next !== undefined) needed.push(next)
    const votes = receiving.filter((id) => id === leader || voters.includes(id))
    const isEnough = votes.length * 2 > this.board.length && needed.every((id) => receiving.includes(id))
    return isEnough ? receiving : all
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
      cluster.startElection(candidate, term, voters)
      cluster.runUntil(() => voters.every((voter) => cluster.server(voter).currentTerm === term))
      cluster.connect([candidate])
    }
  }

  /** Makes the server send a request, and holds that request in the network. */
  private sendEarlyRequest({ server, to, term }: EarlyRequest): void {
    const { cluster } = this
    const { currentTerm, role } = cluster.server(server)
    if (currentTerm < term) cluster.startElection(server, term, [to])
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
    const refused = findRejectedCandidate(board, term, logEnds, server)
    const hasReachedTerm = () => cluster.server(server).currentTerm === term
    if (refused !== null) {
      if (cluster.server(refused).currentTerm < term) cluster.startElection(refused, term, [server])
      else {
        cluster.connect([refused, server])
        cluster.intervene({ kind: 'Retry', server: refused, peer: server })
      }
      return cluster.runUntil(hasReachedTerm)
    }
    const others = cluster.ids.filter((id) => id !== server && couldHaveBeenCandidate(board, id, term))
    const earlyRequest = this.early.find((request) => request.server === server)
    const other =
      earlyRequest?.to ?? others.find((id) => cluster.server(id).currentTerm === term) ?? others[0]
    if (other === undefined) throw new ScriptDivergedError()
    cluster.raiseTerm(other, term)
    if (earlyRequest === undefined && cluster.server(server).currentTerm === term - 1)
      throw new MissingRequestError(server, other, term)
    if (earlyRequest === undefined) cluster.startElection(server, (term - 1) as Term, [other])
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
  advanceWorldTo(world, end, null)
  return votersByTerm
}

/** The longest script that `minimizeReplayScript` tries to shorten. Each attempt reruns the simulation. */
const MAX_MINIMIZED_SCRIPT_LENGTH = 30

/** How long to simulate past the end of a replay, so that all in-flight messages arrive. */
const SETTLE_MICROS = 1_000_000

/**
 * Shortens a replay's script by removing interventions and merging partitions, as long as every term ends
 * with the same logs and the final state still matches `board`.
 */
export function minimizeReplayScript(board: LogBoardState, replay: LeaderHistoryReplay): LeaderHistoryReplay {
  if (replay.setup.script.length > MAX_MINIMIZED_SCRIPT_LENGTH) return replay
  const expected = [...checkpointStates(replay, replay.setup.script, board)]
  const isSame = (script: readonly ScriptItem[]) => {
    let i = 0
    for (const state of checkpointStates(replay, script, board)) if (state !== expected[i++]) return false
    return true
  }
  let { script } = replay.setup
  for (let i = script.length - 1; i >= 0; i--)
    for (const shorter of shorterScripts(script, i, board.length))
      if (isSame(shorter)) {
        script = shorter
        break
      }
  if (script === replay.setup.script) return replay
  const setup = { ...replay.setup, script }
  const world = new World(setup)
  advanceWorldTo(world, replay.end, null)
  return { ...replay, setup, disks: captureDiskStates(world) }
}

/**
 * Yields the serialized state at the end of each term, at the end of the run, and after the network settles.
 */
function* checkpointStates(
  { setup, end, termEnds }: LeaderHistoryReplay,
  script: readonly ScriptItem[],
  board: LogBoardState,
): Generator<string> {
  const world = new World({ ...setup, script })
  const logs = () =>
    world.hosts.map(({ disk: { log } }) => log.buffer.slice(0, log.length).map(({ term }) => term))
  for (const { at, leaderTerm } of termEnds) {
    advanceWorldTo(world, at, null)
    const { role, currentTerm } = (world.hostOf(leaderTerm.leader) as Host).server
    yield JSON.stringify([role, currentTerm, logs()])
  }
  for (const at of [end, (end + SETTLE_MICROS) as Micros]) {
    advanceWorldTo(world, at, null)
    const given = world.hosts.map(({ up, disk: { currentTerm, votedFor } }, s) => [
      up,
      board[s]?.currentTerm === null || currentTerm,
      board[s]?.votedFor === null || votedFor,
    ])
    yield JSON.stringify([given, logs()])
  }
}

/** Yields the script without item `i`, then variants that merge that item with the next partition or heal. */
function* shorterScripts(script: readonly ScriptItem[], i: number, servers: number): Generator<ScriptItem[]> {
  yield script.toSpliced(i, 1)
  const current = groupsAfter((script[i] as ScriptItem).act, servers)
  const next = script.findIndex(({ act }, j) => j > i && groupsAfter(act, servers) !== null)
  const other = next < 0 ? null : groupsAfter((script[next] as ScriptItem).act, servers)
  if (current === null || other === null) return
  const both = current.flatMap((group) =>
    other.map((nextGroup) => group.filter((id) => nextGroup.includes(id))),
  )
  for (const groups of [other, both.filter((group) => group.length > 0)]) {
    const act: Intervention =
      groups.length === 1 ? { kind: 'Heal' } : { kind: 'Partition', groups: groups.slice(0, -1) }
    yield script.toSpliced(next, 1).with(i, { ...(script[i] as ScriptItem), act })
  }
}

/** Returns the connected groups after a partition or heal, or `null` for any other intervention. */
function groupsAfter(intervention: Intervention, servers: number): readonly (readonly ServerId[])[] | null {
  const all = Array.from({ length: servers }, (_, s) => serverId(s + 1))
  if (intervention.kind === 'Heal') return [all]
  if (intervention.kind !== 'Partition') return null
  const rest = all.filter((id) => !intervention.groups.some((group) => group.includes(id)))
  return rest.length === 0 ? intervention.groups : [...intervention.groups, rest]
}

/**
 * Returns each server's persistent state in a form that a new run can start from. Keeps only client commands.
 */
const captureDiskStates = (world: World): InitialServerState[] =>
  world.hosts.map(({ disk: { currentTerm, votedFor, log } }) => ({
    currentTerm,
    votedFor,
    log: entriesBetween(log, logIndex(1), lastIndex(log)).flatMap(({ term, command }) =>
      isKeyValueCommand(command) ? [{ term, command }] : [],
    ),
  }))
