// Decides whether Raft can produce a board's logs, by searching for a history.
//
// The search starts from the entered logs and undoes one term at a time, until all logs are empty:
// 1. Pick a leader for the term, and remove its entries of that term.
// 2. Empty the log of each follower that may have received its whole log from this leader. Such a follower may have
//    had any log before, and an empty one is the best assumption: it votes for everyone and has nothing to explain.
// 3. Check that a majority can vote for the leader with the resulting logs (§5.4.1). If not, try another leader.
//
// For example, with each entry written as its term and an empty log as a dash:
//
//                                    S1     S2     S3
//   entered                          1 2    1 3    1
//   before term 3, led by S2         1 2    1      -      S3 votes for S2
//   before term 2, led by S1         1      -      -
//   before term 1, led by S1         -      -      -
//
// The user may also enter servers' current terms and votes, which the history then has to explain too.
// In this file, `s` is a server's 0-based position on the board. Its `ServerId` is `s + 1`.

import { findLogBoardLeader, isLogEndUpToDate, type LogBoardState } from '#analysis/logs/board.ts'
import { type ServerId, serverId, type Term } from '#core/base/ids.ts'
import { LogPrefix } from './log-prefix.ts'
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
  readonly lengthAtElection: number
  /** The leader's log length at the end of the term. */
  readonly finalLength: number
  /** The other servers that could have voted for the leader. */
  readonly voters: readonly ServerId[]
  /** The followers that received entries, with their resulting log lengths. */
  readonly recipients: readonly { readonly server: ServerId; readonly length: number }[]
}

/** A sequence of leader terms, oldest first, that turns empty logs into the logs that the user entered. */
export type LeaderTermHistory = readonly ReconstructedLeaderTerm[]

/** An entry of one of the logs on the board. */
interface EntryLocation {
  /** The server's 0-based position on the board. */
  readonly server: number
  /** The length of the log up to and including the entry, which is also the entry's index. */
  readonly length: number
}

/** Limits the search to histories in which a given entry is, or is not, committed (§5.4.2). */
export interface HistoryConstraints {
  /** An entry that must reach a majority in its own term. */
  readonly committed?: EntryLocation
  /** An entry that must never be committed. */
  readonly uncommitted?: EntryLocation
  /**
   * A server that must not restart once `committed` is committed. This rules out that it leads term T and is a
   * candidate in term T + 1: without a restart, it steps down only on seeing a later term (§5.1), so its next
   * election is for T + 2 or later.
   */
  readonly keepsRunning?: ServerId
}

/** An election that must have happened to produce the given logs, but that `leader` could not have won. */
export interface UnwinnableElection {
  readonly term: Term
  readonly leader: ServerId
  /** The leader's log length at the time of the election. */
  readonly lengthAtElection: number
  /** The servers with more up-to-date logs, and their log lengths at that time. */
  readonly newerLogs: readonly { readonly server: ServerId; readonly length: number }[]
  /** Servers that never reached the term. */
  readonly serversBehindTerm: readonly ServerId[]
}

/**
 * Finds a history that produces the logs in `board`, or returns `null`. If the board names a current leader, that
 * leader's term is the last one.
 *
 * Without votes, the search finds a history whenever one exists, for up to five servers. The proof is in
 * `../README.md`, and `history-models.test.ts` compares the search with an exhaustive one.
 *
 * An entered vote can require that a follower once had entries, because a candidate's log must be as up-to-date as
 * its voter's. With votes, a failed search is therefore repeated with more choices for the followers' earlier logs.
 * Random walks check that these choices suffice (`testing/random-walk.ts`).
 */
export function findLeaderHistoryProducingLogs(
  board: LogBoardState,
  constraints: HistoryConstraints = {},
): LeaderTermHistory | null {
  const hasVotes = board.some(({ votedFor }) => votedFor !== null)
  const passes: readonly PriorLogs[] = hasVotes ? ['nothing', 'logs', 'lost entries'] : ['nothing']
  for (const priorLogs of passes) {
    if (priorLogs === 'lost entries' && hasTooManyTermsForVotes(board)) break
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
  return search.result() === null ? search.unwinnableElection : null
}

/** The largest cluster for which the log board can always tell whether Raft can produce the given logs. */
const MAX_SERVERS_FOR_EXACT_LOG_ANALYSIS = 5
/** The most `relevantTerms` among which to look for lost entries. The time grows with at least their square. */
const MAX_TERMS_WITH_VOTES = 110

/** Whether the board has votes, and too many different terms to try every history that could explain them. */
export function hasTooManyTermsForVotes(board: LogBoardState): boolean {
  if (board.every(({ votedFor }) => votedFor === null)) return false
  const maxTerms = board.map(({ currentTerm }) => currentTerm ?? Infinity)
  return (
    relevantTerms(
      board.map(({ log }) => log),
      maxTerms,
    ).length > MAX_TERMS_WITH_VOTES
  )
}

/** Whether a failed search proves that there is no history. */
export const isSearchExact = (board: LogBoardState): boolean =>
  board.length <= MAX_SERVERS_FOR_EXACT_LOG_ANALYSIS && !hasTooManyTermsForVotes(board)

/** In a larger cluster, the search gives up after this many attempts to undo a term. */
const MAX_ATTEMPTS = 20_000

/**
 * A history under construction, as a linked list with the last term first. `cost` estimates how many interventions it
 * takes to show the history in the simulator. The search prefers a low cost.
 */
interface Path {
  readonly cost: number
  /** `null` only in `EMPTY_PATH`, which ends the list. */
  readonly leaderTerm: ReconstructedLeaderTerm | null
  readonly earlier: Path | null
}
const EMPTY_PATH: Path = { cost: 0, leaderTerm: null, earlier: null }

const ELECTION_COST = 3
/** Reelecting a leader requires deposing it first. */
const REELECTION_COST = 2
/** Skipping a term requires a failed election. */
const SKIPPED_TERM_COST = 1

function extendPath(earlier: Path, leaderTerm: ReconstructedLeaderTerm): Path {
  const previous = earlier.leaderTerm
  const skippedTerms = leaderTerm.term - (previous?.term ?? 0) - 1
  const reelectionCost = previous?.leader === leaderTerm.leader ? REELECTION_COST : 0
  const cost = earlier.cost + ELECTION_COST + reelectionCost + skippedTerms * SKIPPED_TERM_COST
  return { cost, leaderTerm, earlier }
}

/** The cluster at the end of a term. */
interface State {
  readonly logs: readonly LogPrefix[]
  /**
   * The servers whose request must still be unanswered at this point. Say the user entered that S2 is in term 5 and
   * has not voted. If no leader or candidate can have brought S2 to term 5, it saw that term in a reply. The search
   * then has to find an earlier term in which S2 sent the request.
   */
  readonly awaitingReply: readonly ServerId[]
  /** Whether the server that must keep running leads the very next term, which the search has already undone. */
  readonly runningServerLeadsNext?: boolean
}

/** The cluster before a term, and what the leader of that term then did. */
interface UndoneTerm extends State {
  readonly leaderTerm: ReconstructedLeaderTerm
}

/** One depth-first search, with memoization. `findPath` is the recursion, and `undo` takes it back by one term. */
class HistorySearch {
  /** An election that the search needed and found unwinnable. It explains a failed search to the user. */
  unwinnableElection: UnwinnableElection | null = null
  private readonly board: LogBoardState
  // The `HistoryConstraints`. Each entry is represented by the log that ends with it.
  private readonly committed: LogPrefix | null
  private readonly uncommitted: LogPrefix | null
  private readonly keepsRunning: ServerId | undefined
  /** The logs that the user entered. */
  private readonly finalLogs: readonly LogPrefix[]
  /** The highest term that each server may have reached. */
  private readonly maxTerms: readonly number[]
  /** The terms that may have had a leader, in ascending order. */
  private readonly terms: readonly number[]
  /** The board's current leader, which must lead the last term. */
  private readonly currentLeader: { readonly server: ServerId; readonly term: Term } | null
  private readonly memo = new Map<string, Path | null>()
  private readonly priorLogs: PriorLogs
  private attemptCount = 0

  constructor(
    board: LogBoardState,
    { committed, uncommitted, keepsRunning }: HistoryConstraints,
    priorLogs: PriorLogs,
  ) {
    this.board = board
    this.priorLogs = priorLogs
    this.keepsRunning = keepsRunning
    const empty = new LogPrefix()
    this.finalLogs = board.map(({ log }) => log.reduce((start, term) => start.append(term), empty))
    this.committed = committed ? this.finalLogs[committed.server]!.upTo(committed.length) : null
    this.uncommitted = uncommitted ? this.finalLogs[uncommitted.server]!.upTo(uncommitted.length) : null
    this.currentLeader = findLogBoardLeader(board)
    this.maxTerms = board.map(({ currentTerm }) => currentTerm ?? this.currentLeader?.term ?? Infinity)
    this.terms = relevantTerms(
      board.map(({ log }) => log),
      this.maxTerms,
    )
  }

  result(): LeaderTermHistory | null {
    const history: ReconstructedLeaderTerm[] = []
    let path = this.findPath({ logs: this.finalLogs, awaitingReply: [] }, this.terms.length - 1)
    if (path === null) return null
    for (; path !== null; path = path.earlier) if (path.leaderTerm !== null) history.push(path.leaderTerm)
    return history.reverse()
  }

  /**
   * Returns the history that leads from empty logs to `state` and is cheapest to replay, or `null` if there
   * is none.
   * @param termPosition The position in `this.terms` of the last term to use. It is negative once all are undone.
   */
  private findPath(state: State, termPosition: number): Path | null {
    const { logs, runningServerLeadsNext = false } = state
    const term = this.terms[termPosition] ?? 0
    const previousTerm = this.terms[termPosition - 1] ?? 0
    // A term that `this.terms` skips had no leader. Any server may have been a candidate in that term and sent its
    // request then, so the requests in flight need no further explanation.
    const followsSkippedTerm = term > previousTerm + 1
    const awaitingReply = followsSkippedTerm ? [] : state.awaitingReply
    const isInitialState = logs.every((log) => log.index === 0) && awaitingReply.length === 0
    const mustStillCommit = this.committed !== null && term >= this.committed.term
    const needsLeader = mustStillCommit || term === this.currentLeader?.term
    if (isInitialState && !needsLeader && !this.hasVotesUpTo(term)) return EMPTY_PATH
    if (termPosition < 0) return null
    const key = `${termPosition} ${logs.map(({ id }) => id)} ${awaitingReply} ${runningServerLeadsNext}`
    const memoized = this.memo.get(key)
    if (memoized !== undefined) return memoized
    const path = this.tryEachLeader({ logs, awaitingReply, runningServerLeadsNext }, termPosition)
    this.memo.set(key, path)
    return path
  }

  /** Whether the user specified any server's vote in `term` or earlier. */
  private hasVotesUpTo(term: number): boolean {
    return this.board.some(({ votedFor }, s) => votedFor !== null && (this.maxTerms[s] as number) <= term)
  }

  /** Does the work of `findPath`: tries the term without a leader, and then with each possible leader. */
  private tryEachLeader(state: State, termPosition: number): Path | null {
    const term = this.terms[termPosition] as Term
    if (!this.canEndTermWith(state.logs, term)) return null
    let cheapest = this.findPathWithoutLeader(state, termPosition)
    const leaderPositions =
      term === this.currentLeader?.term ? [this.currentLeader.server - 1] : state.logs.keys()
    for (const s of leaderPositions)
      for (const undone of this.undo(state, term, serverId(s + 1))) {
        const earlier = this.findPath(undone, termPosition - 1)
        const path = earlier && extendPath(earlier, undone.leaderTerm)
        if (path !== null && path.cost < (cheapest?.cost ?? Infinity)) cheapest = path
      }
    return cheapest
  }

  /** Whether the logs have no entry from a later term, and `term` meets the constraints on what it commits. */
  private canEndTermWith(logs: readonly LogPrefix[], term: Term): boolean {
    const { committed, uncommitted } = this
    if (logs.some((log) => log.term > term)) return false
    if (committed?.term === term && !this.isOnMajority(committed, logs, term)) return false
    return uncommitted === null || !this.isOnMajority(uncommitted, logs, term)
  }

  /** Like `findPath`, assuming that nobody won the term, so that the logs did not change in it. */
  private findPathWithoutLeader({ logs }: State, termPosition: number): Path | null {
    const term = this.terms[termPosition] as Term
    if (term === this.currentLeader?.term || logs.some((log) => log.term === term)) return null
    const awaitingReply = findServersLearningTermFromReply(this.board, term, logs, null)
    const areVotesPossible = awaitingReply !== null
    if (!areVotesPossible) return null
    return this.findPath({ logs, awaitingReply }, termPosition - 1)
  }

  /** Undoes one term: yields each state that the cluster could have been in before `leader` won it. */
  private *undo(
    { logs, awaitingReply, runningServerLeadsNext = false }: State,
    term: Term,
    leader: ServerId,
  ): Generator<UndoneTerm> {
    if (!couldHaveBeenCandidate(this.board, leader, term)) return
    if (this.forcesRestart(leader, term, runningServerLeadsNext)) return
    const leaderLog = getLog(logs, leader)
    const priorLogsByServer = logs.map((serverLog, s) => {
      if (s === leader - 1) return [leaderLog.before(term)]
      const isRecipient =
        serverLog.index > 0 && serverLog.isPrefixOf(leaderLog) && (this.maxTerms[s] as number) >= term
      return isRecipient ? this.listPriorLogs(s, serverLog, term, awaitingReply) : [serverLog]
    })
    for (const logsBefore of combinations(priorLogsByServer)) {
      const isSearchLimited = this.board.length > MAX_SERVERS_FOR_EXACT_LOG_ANALYSIS
      if (isSearchLimited && this.attemptCount++ > MAX_ATTEMPTS) return
      const undone = this.reconstructTerm(logsBefore, { logs, awaitingReply }, term, leader)
      if (undone !== null) yield undone
    }
  }

  /** Whether `leader` would have to restart after leading `term`, against `HistoryConstraints.keepsRunning`. */
  private forcesRestart(leader: ServerId, term: Term, runningServerLeadsNext: boolean): boolean {
    if (leader !== this.keepsRunning || term < (this.committed?.term ?? 0)) return false
    const nextVotes = listLogBoardVotesInTerm(this.board, (term + 1) as Term)
    const isCandidateInNextTerm =
      runningServerLeadsNext || nextVotes.some(({ votedFor }) => votedFor === leader)
    return isCandidateInNextTerm
  }

  /**
   * Describes the term in which `leader` turns `logsBefore` into the given state. Returns `null` if it cannot win the
   * election, if the entered votes rule the term out, or if the history has no need for the term.
   */
  private reconstructTerm(
    logsBefore: readonly LogPrefix[],
    { logs: logsAfter, awaitingReply }: State,
    term: Term,
    leader: ServerId,
  ): UndoneTerm | null {
    const explainsSomething =
      term === this.currentLeader?.term ||
      logsBefore.some((prior, s) => prior !== logsAfter[s]) ||
      awaitingReply.length > 0 ||
      listLogBoardVotesInTerm(this.board, term).length > 0
    if (!explainsSomething || !this.allowsEnteredVotes(logsBefore, logsAfter, term, leader)) return null
    const lengthAtElection = getLog(logsBefore, leader).index
    const lengthAtEnd = getLog(logsAfter, leader).index
    const { voters, newer, spareVotes } = this.countVotes(logsBefore, term, leader)
    if (spareVotes < 0) {
      // If the server has entries from this term, its election is one that the user can see must have happened.
      if (lengthAtEnd > lengthAtElection)
        this.recordUnwinnableElection({
          term,
          leader,
          lengthAtElection,
          newerLogs: newer,
          serversBehindTerm: this.listAbsentServers(term),
        })
      return null
    }
    const recipients = logsAfter.flatMap((log, s) =>
      s === leader - 1 || log === logsBefore[s] ? [] : [{ server: serverId(s + 1), length: log.index }],
    )
    // A server that does not vote for the leader can send its request in this term, as a rival candidate. The leader
    // can do without `spareVotes` of its voters. The remaining voters must have sent their requests in earlier terms.
    const votersAwaitingReply = awaitingReply.filter((server) => voters.includes(server))
    const stillAwaitingReply = votersAwaitingReply.slice(spareVotes)
    return {
      logs: logsBefore,
      awaitingReply: stillAwaitingReply,
      runningServerLeadsNext: leader === this.keepsRunning && this.terms.includes(term - 1),
      leaderTerm: { term, leader, lengthAtElection, finalLength: lengthAtEnd, voters, recipients },
    }
  }

  /** Whether the board's votes in `term` can have been cast at some point while `leader` changed the logs. */
  private allowsEnteredVotes(
    logsBefore: readonly LogPrefix[],
    logsAfter: readonly LogPrefix[],
    term: Term,
    leader: ServerId,
  ): boolean {
    // A follower may vote while its log is being overwritten, so take the least up-to-date log that it passes through.
    // On the way from `1 3` to `1 2 4`, that is `1 2`.
    const leastUpToDate = logsBefore.map((prior, s) =>
      prior === logsAfter[s] || s === leader - 1
        ? prior
        : prior.leastUpToDateUntil(logsAfter[s] as LogPrefix),
    )
    // This call also checks the votes, and returns `null` if they are impossible.
    return findServersLearningTermFromReply(this.board, term, logsBefore, leader, leastUpToDate) !== null
  }

  /**
   * Returns the other servers that can vote for `candidate`, those that refuse because their logs are newer (§5.4.1),
   * and the number of votes beyond a majority, which is negative if it loses.
   */
  private countVotes(logs: readonly LogPrefix[], term: Term, candidate: ServerId) {
    const voters: ServerId[] = []
    const newer: { server: ServerId; length: number }[] = []
    for (const [s, log] of logs.entries()) {
      const server = serverId(s + 1)
      if (server === candidate || !couldHaveVotedFor(this.board, server, candidate, term)) continue
      if (isLogEndUpToDate(getLog(logs, candidate), log)) voters.push(server)
      else newer.push({ server, length: log.index })
    }
    const votesIncludingOwn = voters.length + 1
    const majority = Math.floor(logs.length / 2) + 1
    return { voters, newer, spareVotes: votesIncludingOwn - majority }
  }

  /**
   * Returns the logs that a follower may have had before it received `log`. An empty log usually suffices,
   * but the user-entered votes may require the follower to have been a candidate with a nonempty log.
   */
  private listPriorLogs(
    s: number,
    log: LogPrefix,
    term: Term,
    awaitingReply: readonly ServerId[],
  ): readonly LogPrefix[] {
    const { committed } = this
    const emptyLog = log.upTo(0)
    // If `log` contains the entry that an earlier term must commit, assume that the follower already had that entry.
    const hasCommittedEntry = committed !== null && committed.term < term && committed.isPrefixOf(log)
    const shortest = hasCommittedEntry ? committed : emptyLog
    // If a server has to keep running, also try leaving the follower all of its older entries. The follower can then
    // have led an earlier term in place of that server.
    const basicChoices =
      hasCommittedEntry && this.keepsRunning !== undefined
        ? [...new Set([shortest, log.before(term)])]
        : [shortest]
    if (this.priorLogs === 'nothing') return basicChoices

    // Other logs are worth trying only if the entered votes may depend on them.
    const mayNeedCandidacy =
      awaitingReply.length > 0 ||
      listLogBoardVotesInTerm(this.board, term).some(({ votedFor }) => votedFor === s + 1)
    // A vote in this very term counts only if the follower was given entries above.
    const hasRelevantVotes = this.hasVotesUpTo(hasCommittedEntry ? term : term - 1)
    if (!mayNeedCandidacy && !hasRelevantVotes) return basicChoices

    // Try the empty log in any case, because the follower may have received the committed entry only in this term.
    return [...new Set([...basicChoices, emptyLog, ...this.listFurtherPriorLogs(log, shortest, term)])]
  }

  /**
   * Returns the other logs that the leader of `term` may have overwritten with `log`, as far as `priorLogs` allows.
   * @param shortest The log that the follower is assumed to have had by default.
   */
  private listFurtherPriorLogs(log: LogPrefix, shortest: LogPrefix, term: Term): readonly LogPrefix[] {
    const { uncommitted } = this
    // A leader never erases entries that match its own, so the follower cannot have had `log` plus more entries.
    const canBecomeLog = (prefix: LogPrefix) => prefix === log || !log.isPrefixOf(prefix)
    const choices = this.finalLogs.map((final) => final.upToTerm(term - 1)).filter(canBecomeLog)
    // Also try the longest log that stops short of the entry that must never be committed.
    if (uncommitted !== null) choices.push(uncommitted.upTo(uncommitted.index - 1).upToTerm(term - 1))
    if (this.priorLogs === 'lost entries')
      choices.push(
        ...this.lostEntries([shortest, log.upTo(log.index - 1), ...choices], term).filter(canBecomeLog),
      )
    return choices
  }

  /** Returns variants of the given logs that end in an entry that is later overwritten on every server. */
  private lostEntries(bases: readonly LogPrefix[], beforeTerm: Term): readonly LogPrefix[] {
    const lostTerms = this.terms.filter(
      (term) => term < beforeTerm && !this.finalLogs.some((final) => final.has(term)),
    )
    return lostTerms.flatMap((term) =>
      bases.filter((base) => base.term < term).map((base) => base.append(term as Term)),
    )
  }

  /**
   * Records an election that cannot be won, to explain a failed search. Keeps the earliest, and then the one
   * with the fewest refusals.
   */
  private recordUnwinnableElection(election: UnwinnableElection): void {
    const recorded = this.unwinnableElection
    const isBetter =
      recorded === null ||
      election.term < recorded.term ||
      (election.term === recorded.term && election.newerLogs.length < recorded.newerLogs.length)
    if (isBetter) this.unwinnableElection = election
  }

  /** Returns the servers that never reached `term`. */
  private readonly listAbsentServers = (term: Term): ServerId[] =>
    this.maxTerms.flatMap((maxTerm, s) => (maxTerm < term ? [serverId(s + 1)] : []))

  /** Whether a majority of the logs have the given prefix and end with an entry from `term`. */
  private isOnMajority(prefix: LogPrefix, logs: readonly LogPrefix[], term: Term): boolean {
    return logs.filter((log) => log.term === term && prefix.isPrefixOf(log)).length * 2 > logs.length
  }
}

const getLog = (logs: readonly LogPrefix[], server: ServerId): LogPrefix => logs[server - 1] as LogPrefix

/** Yields every way to pick one item from each list: `[[a], [b, c]]` gives `[a, b]` and `[a, c]`. */
function* combinations<T>(choices: readonly (readonly T[])[]): Generator<readonly T[]> {
  const [first, ...rest] = choices
  if (first === undefined) return yield []
  for (const others of combinations(rest)) for (const choice of first) yield [choice, ...others]
}

/**
 * Returns the terms in which the search considers a leader. For N servers, these are the first N terms, the terms on
 * the board, and the N terms after each of those, as far as any server may have reached.
 *
 * A leader of a term that is not on the board leaves no entries of its own. It matters only if it supplies some
 * follower's entire log.
 */
function relevantTerms(logs: readonly (readonly Term[])[], maxTerms: readonly number[]): number[] {
  const boardTerms = [0, ...logs.flat(), ...maxTerms.filter((term) => term < Infinity)]
  const lastTerm = Math.max(...maxTerms)
  const terms = new Set<number>()
  for (const boardTerm of boardTerms)
    for (let offset = 0; offset <= logs.length; offset++)
      if (boardTerm + offset <= lastTerm) terms.add(boardTerm + offset)
  terms.delete(0)
  return [...terms].sort((a, b) => a - b)
}
