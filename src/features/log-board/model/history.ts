import {
  findLogBoardLeader,
  isLogEndUpToDate,
  type LogBoardState,
  type LogEndPosition,
} from '#analysis/logs/board.ts'
import { type ServerId, serverId, type Term } from '#core/base/ids.ts'
import {
  couldHaveBeenCandidate,
  couldHaveVotedFor,
  findServersLearningTermFromReply,
  listLogBoardVotesInTerm,
} from './votes.ts'

/** One term in a reconstructed history: its leader, its voters, and how it changed the logs. */
export interface ReconstructedLeaderTerm {
  readonly term: Term
  readonly leader: ServerId
  /** The leader's log length when it was elected. */
  readonly from: number
  /** The leader's log length at the end of the term. */
  readonly to: number
  /** The other servers that could have voted for the leader. */
  readonly voters: readonly ServerId[]
  /** The followers that received entries, with their resulting log lengths. */
  readonly recipients: readonly { readonly server: ServerId; readonly length: number }[]
}

/** A sequence of leader terms, oldest first, that turns empty logs into the logs that the user entered. */
export type LeaderTermHistory = readonly ReconstructedLeaderTerm[]

/**
 * A log entry, given as a server (numbered from 0) and the length of its log up to and including that entry.
 */
interface EntryLocation {
  readonly server: number
  readonly length: number
}

/** Limits the search to histories in which a given entry is, or is not, committed (§5.4.2). */
export interface HistoryConstraints {
  /** An entry that must reach a majority in its own term. */
  readonly committed?: EntryLocation
  /** An entry that must never be committed. */
  readonly uncommitted?: EntryLocation
  /**
   * A server that must not restart once `committed` is committed. A leader steps down only on seeing a later term
   * (§5.1), so from then on this server cannot be a candidate in the term right after one that it led.
   */
  readonly keepsRunning?: ServerId
}

/** An election that must have happened to produce the given logs, but that `leader` could not have won. */
export interface UnwinnableElection {
  readonly term: Term
  readonly leader: ServerId
  /** The leader's log length at the time of the election. */
  readonly from: number
  /** The servers with more up-to-date logs, and their log lengths at that time. */
  readonly newer: readonly { readonly server: ServerId; readonly length: number }[]
  /** Servers that never reached the term. */
  readonly absent: readonly ServerId[]
}

/**
 * Finds a sequence of terms that produces the logs in `board`, or returns `null`. The search runs backward
 * from the last term to empty logs. If the board has a leader, that leader's term is the last one.
 *
 * An event never affects an earlier term, so a history can be described term by term: a leader elected by a
 * majority, the entries it appends, and the followers that receive part of its log. Each backward step undoes
 * one term. The leader loses its entries of that term. A follower whose entire log could have come from this
 * leader may have had any log before, and an empty one is the best assumption: it votes for every candidate
 * and has no entries to explain. The only remaining choice is who led, so the search space is small.
 *
 * For boards without votes, the search is proven complete for up to five servers, and `history.test.ts`
 * compares it with an exhaustive search. Claim: if a board is reachable by some term, so is any board D
 * obtained by truncating its logs, provided that a server able to vote in that term has an empty log in D. By
 * induction, consider the last leader, elected with log B, and the followers that received entries from it.
 * - If one of these servers still has all of B, make it the leader. The others may have been empty before.
 * - If at most one of them has entries, the previous term has a board like D with longer logs.
 * - Otherwise, the one with the most entries leads that term and appends nothing. It gets its own vote, that
 * of another of these servers, and that of the server with the empty log: a majority of five.
 *
 * A vote specified on the board may require a nonempty log, because the candidate's log had to be as
 * up-to-date as the voter's. With votes, followers may therefore also have had prefixes of other logs
 * (`choicesFor`). Random walks check that this suffices (`testing/random-walk.ts`).
 */
export function findLeaderHistoryProducingLogs(
  board: LogBoardState,
  constraints: HistoryConstraints = {},
): LeaderTermHistory | null {
  const passes: readonly PriorLogs[] = board.some(({ votedFor }) => votedFor !== null)
    ? ['nothing', 'logs', 'lost entries']
    : ['nothing']
  for (const priorLogs of passes) {
    const history = new HistorySearch(board, constraints, priorLogs).result()
    if (history !== null) return history
  }
  return null
}

/**
 * What a follower's log may have held before a leader overwrote it. Each option widens the search.
 * - `nothing`: no entries.
 * - `logs`: also a prefix of any log on the log board.
 * - `lost entries`: also entries that no server has any more.
 */
type PriorLogs = 'nothing' | 'logs' | 'lost entries'

/**
 * Returns an election that had to be won to produce these logs but could not be, or `null` if none is found.
 * Ignores the votes that the user entered.
 */
export function findUnwinnableElection(board: LogBoardState): UnwinnableElection | null {
  const search = new HistorySearch(
    board.map((server) => ({ ...server, votedFor: null })),
    {},
    'nothing',
  )
  return search.result() === null ? search.obstacle : null
}

/** The largest cluster for which the log board can always tell whether Raft can produce the given logs. */
export const MAX_SERVERS_FOR_EXACT_LOG_ANALYSIS = 5
/** The step limit of the history search for clusters larger than `MAX_SERVERS_FOR_EXACT_LOG_ANALYSIS`. */
const MAX_ATTEMPTS = 20_000

/**
 * A sequence of leader terms as a linked list, last term first. `cost` estimates how many interventions are
 * needed to simulate it.
 */
interface Path {
  readonly cost: number
  readonly leaderTerm: ReconstructedLeaderTerm | null
  readonly before: Path | null
}
const EMPTY_PATH: Path = { cost: 0, leaderTerm: null, before: null }

/** The cluster at the end of a term. */
interface State {
  readonly logs: readonly LogPrefix[]
  /**
   * The servers that must have a request in flight at this point, because its reply later tells them of a new
   * term.
   */
  readonly awaitingReply: readonly ServerId[]
  /** Whether the server of `HistoryConstraints.keepsRunning` leads the very next term. */
  readonly leadsNextTerm?: boolean
}

class HistorySearch {
  obstacle: UnwinnableElection | null = null
  private readonly board: LogBoardState
  private readonly committed: LogPrefix | null
  private readonly uncommitted: LogPrefix | null
  private readonly keepsRunning: ServerId | undefined
  private readonly finalLogs: readonly LogPrefix[]
  /** The highest term that each server may have reached. */
  private readonly maxTerms: readonly number[]
  /** The terms that may have had a leader. */
  private readonly terms: readonly number[]
  /** The board's current leader, which must lead the last term. */
  private readonly leader: { readonly server: ServerId; readonly term: Term } | null
  private readonly memo = new Map<string, Path | null>()
  private readonly before: PriorLogs
  private tried = 0

  constructor(
    board: LogBoardState,
    { committed, uncommitted, keepsRunning }: HistoryConstraints,
    before: PriorLogs,
  ) {
    this.board = board
    this.before = before
    this.keepsRunning = keepsRunning
    const empty = new LogPrefix()
    this.finalLogs = board.map(({ log }) => log.reduce((start, term) => start.append(term), empty))
    this.committed = committed ? this.finalLogs[committed.server]!.upTo(committed.length) : null
    this.uncommitted = uncommitted ? this.finalLogs[uncommitted.server]!.upTo(uncommitted.length) : null
    this.leader = findLogBoardLeader(board)
    this.maxTerms = board.map(({ currentTerm }) => currentTerm ?? this.leader?.term ?? Infinity)
    this.terms = relevantTerms(
      board.map(({ log }) => log),
      this.maxTerms,
    )
  }

  result(): LeaderTermHistory | null {
    const history: ReconstructedLeaderTerm[] = []
    let path = this.findPath({ logs: this.finalLogs, awaitingReply: [] }, this.terms.length - 1)
    if (path === null) return null
    for (; path !== null; path = path.before) if (path.leaderTerm !== null) history.push(path.leaderTerm)
    return history.reverse()
  }

  /**
   * Returns the history that leads from empty logs to `state` and is cheapest to replay, or `null` if there
   * is none.
   * @param i The position in `this.terms` of the last term to use.
   */
  private findPath(state: State, i: number): Path | null {
    const { logs, awaitingReply, leadsNextTerm = false } = state
    const last = this.terms[i] ?? 0
    // In a term without a leader, any server may have been a candidate.
    const mayHaveSentRequests = awaitingReply.length === 0 || last > (this.terms[i - 1] ?? 0) + 1
    const rest = mayHaveSentRequests ? [] : awaitingReply
    const isEmpty = logs.every((log) => log.index === 0)
    const isBefore = last < (this.committed?.term ?? Infinity) && last !== this.leader?.term
    if (isEmpty && rest.length === 0 && !this.hasVotes(last) && isBefore) return EMPTY_PATH
    if (i < 0) return null
    const key = `${i} ${logs.map(({ id }) => id)} ${rest} ${leadsNextTerm}`
    const known = this.memo.get(key)
    if (known !== undefined) return known
    const found = this.search({ logs, awaitingReply: rest, leadsNextTerm }, i)
    this.memo.set(key, found)
    return found
  }

  /** Whether the user specified any server's vote in `term` or earlier. */
  private hasVotes(term: number): boolean {
    return this.board.some(({ votedFor }, s) => votedFor !== null && (this.maxTerms[s] as number) <= term)
  }

  private search(state: State, i: number): Path | null {
    const term = this.terms[i] as Term
    const { logs } = state
    const latest = Math.max(...logs.map((log) => log.term))
    if (latest > term || (this.committed?.term === term && !this.isOnMajority(this.committed, logs, term)))
      return null
    let best: Path | null = null
    const required = term === this.leader?.term ? this.leader.server : null
    if (latest < term && required === null) {
      const awaitingReply = findServersLearningTermFromReply(this.board, term, logs, null)
      if (awaitingReply !== null) best = this.findPath({ logs, awaitingReply }, i - 1)
    } else if (this.commitsForbiddenEntry(logs, term)) return null
    for (let leader = 0; leader < logs.length; leader++) {
      if (required !== null && leader !== required - 1) continue
      for (const step of this.undo(state, term, leader)) {
        const before = this.findPath(step, i - 1)
        if (before === null) continue
        // Reelecting a leader requires deposing it first, and skipping a term requires a failed election.
        const reelectionCost = before.leaderTerm?.leader === step.leaderTerm.leader ? 2 : 0
        const cost = before.cost + 3 + reelectionCost + (term - (before.leaderTerm?.term ?? 0) - 1)
        if (best === null || cost < best.cost) best = { cost, leaderTerm: step.leaderTerm, before }
      }
    }
    return best
  }

  /**
   * Undoes one term: yields each state that the cluster could have been in before it.
   * @param leader The term's leader, numbered from 0.
   */
  private *undo(
    { logs, awaitingReply, leadsNextTerm = false }: State,
    term: Term,
    leader: number,
  ): Generator<State & { leaderTerm: ReconstructedLeaderTerm }> {
    const id = serverId(leader + 1)
    if (!couldHaveBeenCandidate(this.board, id, term) || this.forcesRestart(id, term, leadsNextTerm)) return
    const log = logs[leader] as LogPrefix
    const base = log.before(term)
    const choices = logs.map((serverLog, s) => {
      if (s === leader) return [base]
      const isRecipient =
        serverLog.index > 0 && serverLog.isPrefixOf(log) && (this.maxTerms[s] as number) >= term
      return isRecipient ? this.choicesFor(s, serverLog, term, awaitingReply) : [serverLog]
    })
    for (const before of combinations(choices)) {
      if (this.board.length > MAX_SERVERS_FOR_EXACT_LOG_ANALYSIS && this.tried++ > MAX_ATTEMPTS) return
      const step = this.stepTo(before, logs, awaitingReply, term, id)
      if (step !== null) yield step
    }
  }

  /** Whether `leader` would have to restart after leading `term`, against `HistoryConstraints.keepsRunning`. */
  private forcesRestart(leader: ServerId, term: Term, leadsNextTerm: boolean): boolean {
    if (leader !== this.keepsRunning || term < (this.committed?.term ?? 0)) return false
    const nextVotes = listLogBoardVotesInTerm(this.board, (term + 1) as Term)
    return leadsNextTerm || nextVotes.some(({ votedFor }) => votedFor === leader)
  }

  private stepTo(
    before: readonly LogPrefix[],
    logs: readonly LogPrefix[],
    awaitingReply: readonly ServerId[],
    term: Term,
    id: ServerId,
  ) {
    const log = logs[id - 1] as LogPrefix
    const base = before[id - 1] as LogPrefix
    const changes = term === this.leader?.term || before.some((prior, s) => prior !== logs[s])
    if (!changes && awaitingReply.length === 0 && listLogBoardVotesInTerm(this.board, term).length === 0)
      return null
    const lowest = before.map((prior, s) =>
      prior === logs[s] || s === id - 1 ? prior : prior.replacedBy(logs[s] as LogPrefix),
    )
    if (findServersLearningTermFromReply(this.board, term, before, id, lowest) === null) return null
    const present = this.board.flatMap((_, s) =>
      couldHaveVotedFor(this.board, serverId(s + 1), id, term) ? [serverId(s + 1)] : [],
    )
    const refusing = present.filter((voter) => !isLogEndUpToDate(base, before[voter - 1] as LogPrefix))
    const votes = present.length - refusing.length
    const needed = Math.floor(before.length / 2) + 1
    if (votes < needed) {
      if (base !== log)
        this.noteObstacle({
          term,
          leader: id,
          from: base.index,
          newer: refusing.map((server) => ({ server, length: (before[server - 1] as LogPrefix).index })),
          absent: this.absentIn(term),
        })
      return null
    }
    const voters = present.filter((voter) => voter !== id && !refusing.includes(voter))
    const recipients = before.flatMap((prior, s) =>
      s === id - 1 || prior === logs[s]
        ? []
        : [{ server: serverId(s + 1), length: (logs[s] as LogPrefix).index }],
    )
    // Servers whose votes were not needed may have voted for themselves.
    let spare = votes - needed
    const rest = awaitingReply.filter((voter) => voter !== id && voters.includes(voter) && spare-- <= 0)
    return {
      logs: before,
      awaitingReply: rest,
      leadsNextTerm: id === this.keepsRunning && this.terms.includes(term - 1),
      leaderTerm: { term, leader: id, from: base.index, to: log.index, voters, recipients },
    }
  }

  /**
   * Returns the logs that a follower may have had before it received `log`. An empty log usually suffices,
   * but the user-entered votes may require the follower to have been a candidate with a nonempty log.
   */
  private choicesFor(
    server: number,
    log: LogPrefix,
    term: Term,
    awaitingReply: readonly ServerId[],
  ): readonly LogPrefix[] {
    const { committed, uncommitted } = this
    // A server keeps a committed entry. With votes, it may instead have received the entry later.
    const keeps = committed !== null && committed.term < term && committed.isPrefixOf(log)
    const shortest = keeps ? committed : log.upTo(0)
    // With its older entries, the follower can have led an earlier term in place of the server that keeps running.
    const own =
      keeps && this.keepsRunning !== undefined ? [...new Set([shortest, log.before(term)])] : [shortest]
    const isNamed =
      awaitingReply.length > 0 ||
      listLogBoardVotesInTerm(this.board, term).some(({ votedFor }) => votedFor === server + 1)
    if (this.before === 'nothing' || (!isNamed && !this.hasVotes(keeps ? term : term - 1))) return own
    // A leader never erases entries that match its own.
    const isOther = (prefix: LogPrefix) => prefix === log || !log.isPrefixOf(prefix)
    const choices = this.finalLogs.map((final) => final.upToTerm(term - 1)).filter(isOther)
    // The longest prefix with which the follower would not have helped commit the entry.
    if (uncommitted !== null) choices.push(uncommitted.upTo(uncommitted.index - 1).upToTerm(term - 1))
    if (this.before === 'lost entries')
      choices.push(...this.lostEntries([shortest, log.upTo(log.index - 1), ...choices], term).filter(isOther))
    return [...new Set([...own, log.upTo(0), ...choices])]
  }

  /** Returns variants of the given logs that end in an entry that is later overwritten on every server. */
  private lostEntries(bases: readonly LogPrefix[], before: Term): readonly LogPrefix[] {
    const lost = this.terms.filter(
      (term) => term < before && !this.finalLogs.some((final) => final.has(term)),
    )
    return lost.flatMap((term) =>
      bases.filter((base) => base.term < term).map((base) => base.append(term as Term)),
    )
  }

  /**
   * Records an election that cannot be won, to explain a failed search. Keeps the earliest, and then the one
   * with the fewest refusals.
   */
  private noteObstacle(found: UnwinnableElection): void {
    const { obstacle } = this
    const isBetter =
      obstacle === null ||
      found.term < obstacle.term ||
      (found.term === obstacle.term && found.newer.length < obstacle.newer.length)
    if (isBetter) this.obstacle = found
  }

  private readonly absentIn = (term: Term): ServerId[] =>
    this.maxTerms.flatMap((until, s) => (until < term ? [serverId(s + 1)] : []))

  /** Whether this term commits the entry that the constraints require to stay uncommitted. */
  private commitsForbiddenEntry(logs: readonly LogPrefix[], term: Term): boolean {
    return this.uncommitted !== null && this.isOnMajority(this.uncommitted, logs, term)
  }

  /** Whether a majority of the logs have the given prefix and end with an entry from `term`. */
  private isOnMajority(part: LogPrefix, logs: readonly LogPrefix[], term: Term): boolean {
    return logs.filter((log) => log.term === term && part.isPrefixOf(log)).length * 2 > logs.length
  }
}

function* combinations<T>(choices: readonly (readonly T[])[]): Generator<readonly T[]> {
  const [first, ...rest] = choices
  if (first === undefined) return yield []
  for (const others of combinations(rest)) for (const choice of first) yield [choice, ...others]
}

/**
 * Returns the terms in which the search considers a leader. These are the terms on the log board and the
 * first N terms of each gap around them, for N servers. More are not needed: a leader that appends nothing
 * matters only if it supplies some follower's entire log.
 */
function relevantTerms(logs: readonly (readonly Term[])[], until: readonly number[]): number[] {
  const marks = [0, ...logs.flat(), ...until.filter((term) => term < Infinity)]
  const last = Math.max(...until)
  const terms = new Set<number>()
  for (const mark of marks)
    for (let more = 0; more <= logs.length; more++) if (mark + more <= last) terms.add(mark + more)
  terms.delete(0)
  return [...terms].sort((a, b) => a - b)
}

/** A log prefix, interned in a trie so that equal prefixes can be compared by identity. */
class LogPrefix implements LogEndPosition {
  readonly id: number
  /** The term of the last entry, or 0 if the prefix is empty. */
  readonly term: number
  /** The number of entries. */
  readonly index: number
  /** All prefixes of this one, including itself, indexed by length. */
  private readonly prefixes: readonly LogPrefix[]
  private readonly children = new Map<number, LogPrefix>()
  private readonly count: { value: number }

  constructor(before: LogPrefix | null = null, term = 0) {
    this.count = before?.count ?? { value: 0 }
    this.id = this.count.value++
    this.term = term
    this.index = before === null ? 0 : before.index + 1
    this.prefixes = [...(before?.prefixes ?? []), this]
  }

  append(term: Term): LogPrefix {
    const known = this.children.get(term) ?? new LogPrefix(this, term)
    this.children.set(term, known)
    return known
  }

  upTo(index: number): LogPrefix {
    return this.prefixes[index] as LogPrefix
  }

  /** Returns this prefix without its trailing entries of `term`. */
  before(term: Term): LogPrefix {
    let { index } = this
    while (this.upTo(index).term === term) index--
    return this.upTo(index)
  }

  /** Returns the longest prefix whose entries all have a term of at most `term`. */
  upToTerm(term: number): LogPrefix {
    return this.prefixes.findLast((part) => part.term <= term) as LogPrefix
  }

  has(term: number): boolean {
    return this.prefixes.some((part) => part.term === term)
  }

  /** Returns the least up-to-date log that a follower holds while its log changes from this one to `log`. */
  replacedBy(log: LogPrefix): LogPrefix {
    let shared = 0
    while (this.prefixes[shared + 1] !== undefined && this.prefixes[shared + 1] === log.prefixes[shared + 1])
      shared++
    const next = log.upTo(Math.min(shared + 1, log.index))
    return next.term < this.term || (next.term === this.term && next.index < this.index) ? next : this
  }

  isPrefixOf(other: LogPrefix): boolean {
    return other.prefixes[this.index] === this
  }
}
