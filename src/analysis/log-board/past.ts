import { type ServerId, serverId, type Term } from '../../core/base/ids.ts'
import { isLogEndUpToDate, type LogBoardState } from './board.ts'
import type { BoardHistory, ElectionObstacle, HistoryConstraints, LeaderTerm } from './reign.ts'
import { LogPrefix } from './start.ts'
import { boardVotesInTerm, canBeCandidate, canHaveVoted, findServersNeedingReply } from './votes.ts'

/**
 * Finds how a correct cluster came to a board, from the last term back to empty logs.
 *
 * Every event belongs to a term, and causes nothing in earlier ones. So a history can be told term by term: a leader
 * with a majority of votes, the entries it adds, and the followers that take some of its log. A step back undoes one
 * such term. The leader loses its entries of that term. A follower that can have its whole log from this leader can
 * have had any other log before it, and an empty one is the best to assume: an empty log votes for every candidate, and
 * no entry on it needs an explanation. So the only choice is who led, and a search through all choices is short.
 *
 * Without votes, that this is never wrong is proven for up to five servers, and compared with a search that assumes nothing
 * (`past.test.ts`). The claim: if a board can be reached by some term, so can the board D with any of its logs cut short,
 * if at least one server that can vote then has an empty log in D. By induction, look at the last leader, whose log was B
 * when it was elected, and at the followers that took entries from it.
 * - If one of these servers still has all of B, let it be the leader. Before its term, the others can have been empty.
 * - If at most one of them has any entries, the term before has a board like D, only with longer logs.
 * - Else the one with the most entries can lead that term and add nothing. It has its own vote, that of another of
 *   these, and that of the server with the empty log: three, which is a majority of five.
 *
 * A vote that the board gives can need more than an empty log: its candidate had a log as new as the voter's, or led by
 * entries that others still have. So with votes, followers can also have had parts of the other logs (`choicesFor`).
 * Clusters that wander at random check that this is enough (`wander-kit.ts`).
 */
export function findBoardHistory(
  board: LogBoardState,
  constraints: HistoryConstraints = {},
): BoardHistory | null {
  const before: readonly PriorLogs[] = board.some(({ votedFor }) => votedFor !== null)
    ? ['nothing', 'logs', 'lost entries']
    : ['nothing']
  for (const one of before) {
    const history = new HistorySearch(board, constraints, one).result()
    if (history !== null) return history
  }
  return null
}

/** What followers can have had before they took a leader's log: the first that is enough is the quickest to search. */
type PriorLogs = 'nothing' | 'logs' | 'lost entries'

/** Where the search came furthest, if it finds nothing even without the votes. */
export function findElectionObstacle(board: LogBoardState): ElectionObstacle | null {
  const search = new HistorySearch(
    board.map((server) => ({ ...server, votedFor: null })),
    {},
    'nothing',
  )
  return search.result() === null ? search.obstacle : null
}

/** The largest cluster for which finding no past means that there is none. */
export const MAX_SERVERS_FOR_EXACT_SEARCH = 5
/** A search in a larger one is given up after so many ways back. */
const MAX_ATTEMPTS = 20_000

/** The rest of a past, and roughly how much has to be done for it. */
interface Path {
  readonly cost: number
  readonly leaderTerm: LeaderTerm | null
  readonly before: Path | null
}
const EMPTY_PATH: Path = { cost: 0, leaderTerm: null, before: null }

/** What is known of the end of a term. */
interface State {
  readonly logs: readonly LogPrefix[]
  /** Servers that must have been candidates by then, or leaders: a reply to them is on its way. */
  readonly asking: readonly ServerId[]
}

class HistorySearch {
  obstacle: ElectionObstacle | null = null
  private readonly board: LogBoardState
  private readonly committed: LogPrefix | null
  private readonly uncommitted: LogPrefix | null
  private readonly finalLogs: readonly LogPrefix[]
  /** The last term each server can have been in. */
  private readonly maxTerms: readonly number[]
  /** Terms that can have had a leader. */
  private readonly terms: readonly number[]
  private readonly memo = new Map<string, Path | null>()
  private readonly before: PriorLogs
  private tried = 0

  constructor(board: LogBoardState, { committed, uncommitted }: HistoryConstraints, before: PriorLogs) {
    this.board = board
    this.before = before
    const empty = new LogPrefix()
    this.finalLogs = board.map(({ log }) => log.reduce((start, term) => start.append(term), empty))
    this.committed = committed ? this.finalLogs[committed.server]!.upTo(committed.length) : null
    this.uncommitted = uncommitted ? this.finalLogs[uncommitted.server]!.upTo(uncommitted.length) : null
    this.maxTerms = board.map(({ currentTerm }) => currentTerm ?? Infinity)
    this.terms = relevantTerms(
      board.map(({ log }) => log),
      this.maxTerms,
    )
  }

  result(): BoardHistory | null {
    const history: LeaderTerm[] = []
    let path = this.findPath({ logs: this.finalLogs, asking: [] }, this.terms.length - 1)
    if (path === null) return null
    for (; path !== null; path = path.before) if (path.leaderTerm !== null) history.push(path.leaderTerm)
    return history.reverse()
  }

  /** An easy way from empty logs to this state, in the terms up to `this.terms[i]`. */
  private findPath(state: State, i: number): Path | null {
    const { logs, asking } = state
    const last = this.terms[i] ?? 0
    // In a term without a leader, each server can have been a candidate.
    const isAsked = asking.length === 0 || last > (this.terms[i - 1] ?? 0) + 1
    const rest = isAsked ? [] : asking
    const isEmpty = logs.every((log) => log.index === 0)
    const isBefore = last < (this.committed?.term ?? Infinity)
    if (isEmpty && rest.length === 0 && !this.hasVotes(last) && isBefore) return EMPTY_PATH
    if (i < 0) return null
    const key = `${i} ${logs.map(({ id }) => id)} ${rest}`
    const known = this.memo.get(key)
    if (known !== undefined) return known
    const found = this.search({ logs, asking: rest }, i)
    this.memo.set(key, found)
    return found
  }

  /** Whether votes are given for this term, or for earlier ones. */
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
    if (latest < term) {
      const asking = findServersNeedingReply(this.board, term, logs, null)
      if (asking !== null) best = this.findPath({ logs, asking }, i - 1)
    } else if (this.commitsForbiddenEntry(logs, term)) return null
    for (let leader = 0; leader < logs.length; leader++) {
      for (const step of this.undo(state, term, leader)) {
        const before = this.findPath(step, i - 1)
        if (before === null) continue
        // A leader must be deposed before it can lead again, and a term that is skipped needs an election without a winner.
        const again = before.leaderTerm?.leader === step.leaderTerm.leader ? 2 : 0
        const cost = before.cost + 3 + again + (term - (before.leaderTerm?.term ?? 0) - 1)
        if (best === null || cost < best.cost) best = { cost, leaderTerm: step.leaderTerm, before }
      }
    }
    return best
  }

  /** What can have been before a term that this server led. */
  private *undo(
    { logs, asking }: State,
    term: Term,
    leader: number,
  ): Generator<State & { leaderTerm: LeaderTerm }> {
    const id = serverId(leader + 1)
    if (!canBeCandidate(this.board, id, term)) return
    const log = logs[leader] as LogPrefix
    const base = log.before(term)
    const choices = logs.map((one, s) => {
      if (s === leader) return [base]
      const isRecipient = one.index > 0 && one.isPrefixOf(log) && (this.maxTerms[s] as number) >= term
      return isRecipient ? this.choicesFor(s, one, term, asking) : [one]
    })
    for (const before of combinations(choices)) {
      if (this.board.length > MAX_SERVERS_FOR_EXACT_SEARCH && this.tried++ > MAX_ATTEMPTS) return
      const step = this.stepTo(before, logs, asking, term, id)
      if (step !== null) yield step
    }
  }

  private stepTo(
    before: readonly LogPrefix[],
    logs: readonly LogPrefix[],
    asking: readonly ServerId[],
    term: Term,
    id: ServerId,
  ) {
    const log = logs[id - 1] as LogPrefix
    const base = before[id - 1] as LogPrefix
    const changes = before.some((one, s) => one !== logs[s])
    if (!changes && asking.length === 0 && boardVotesInTerm(this.board, term).length === 0) return null
    const lowest = before.map((one, s) =>
      one === logs[s] || s === id - 1 ? one : one.replacedBy(logs[s] as LogPrefix),
    )
    if (findServersNeedingReply(this.board, term, before, id, lowest) === null) return null
    const present = this.board.flatMap((_, s) =>
      canHaveVoted(this.board, serverId(s + 1), id, term) ? [serverId(s + 1)] : [],
    )
    const refusing = present.filter((one) => !isLogEndUpToDate(base, before[one - 1] as LogPrefix))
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
    const voters = present.filter((one) => one !== id && !refusing.includes(one))
    const takers = before.flatMap((one, s) =>
      s === id - 1 || one === logs[s]
        ? []
        : [{ server: serverId(s + 1), length: (logs[s] as LogPrefix).index }],
    )
    // Those whose votes are not needed can have voted for themselves.
    let spare = votes - needed
    const rest = asking.filter((one) => one !== id && voters.includes(one) && spare-- <= 0)
    return {
      logs: before,
      asking: rest,
      reign: { term, leader: id, from: base.index, to: log.index, voters, takers },
    }
  }

  /**
   * What a follower can have had before it took this log from a leader. An empty log is the best to assume. But if votes
   * are given for this term or earlier ones, or somebody must have been a candidate, it may have been one by what it had.
   */
  private choicesFor(
    server: number,
    log: LogPrefix,
    term: Term,
    asking: readonly ServerId[],
  ): readonly LogPrefix[] {
    const { committed, uncommitted } = this
    // Once an entry is committed, its holders keep it. With votes, some may have got it later.
    const keeps = committed !== null && committed.term < term && committed.isPrefixOf(log)
    const shortest = keeps ? committed : log.upTo(0)
    const isNamed =
      asking.length > 0 || boardVotesInTerm(this.board, term).some(({ votedFor }) => votedFor === server + 1)
    if (this.before === 'nothing' || (!isNamed && !this.hasVotes(keeps ? term : term - 1))) return [shortest]
    // A leader never erases entries that agree with its own.
    const isOther = (one: LogPrefix) => one === log || !log.isPrefixOf(one)
    const choices = this.finalLogs.map((final) => final.upToTerm(term - 1)).filter(isOther)
    // The longest part with which it did not help to commit the entry.
    if (uncommitted !== null) choices.push(uncommitted.upTo(uncommitted.index - 1).upToTerm(term - 1))
    if (this.before === 'lost entries')
      choices.push(...this.lostEntries([shortest, log.upTo(log.index - 1), ...choices], term).filter(isOther))
    return [...new Set([shortest, log.upTo(0), ...choices])]
  }

  /** Logs with one entry more, of a term that no log has entries of any more. */
  private lostEntries(bases: readonly LogPrefix[], before: Term): readonly LogPrefix[] {
    const lost = this.terms.filter(
      (term) => term < before && !this.finalLogs.some((final) => final.has(term)),
    )
    return lost.flatMap((term) =>
      bases.filter((base) => base.term < term).map((base) => base.append(term as Term)),
    )
  }

  /** Of several, the earliest is the best explanation, as all later terms could be explained; then the one with the fewest reasons. */
  private noteObstacle(found: ElectionObstacle): void {
    const { obstacle } = this
    const isBetter =
      obstacle === null ||
      found.term < obstacle.term ||
      (found.term === obstacle.term && found.newer.length < obstacle.newer.length)
    if (isBetter) this.obstacle = found
  }

  private readonly absentIn = (term: Term): ServerId[] =>
    this.maxTerms.flatMap((until, s) => (until < term ? [serverId(s + 1)] : []))

  /** Whether the entries of this term, as far as a majority has them, commit what was never to be committed. */
  private commitsForbiddenEntry(logs: readonly LogPrefix[], term: Term): boolean {
    return this.uncommitted !== null && this.isOnMajority(this.uncommitted, logs, term)
  }

  /** Whether a majority stored a log, or one that continues it, in this term. */
  private isOnMajority(part: LogPrefix, logs: readonly LogPrefix[], term: Term): boolean {
    return logs.filter((log) => log.term === term && part.isPrefixOf(log)).length * 2 > logs.length
  }
}

function* combinations<T>(choices: readonly (readonly T[])[]): Generator<readonly T[]> {
  const [first, ...rest] = choices
  if (first === undefined) return yield []
  for (const others of combinations(rest)) for (const one of first) yield [one, ...others]
}

export function commonPrefixLength(a: readonly Term[], b: readonly Term[]): number {
  let length = 0
  while (length < a.length && length < b.length && a[length] === b[length]) length++
  return length
}

/**
 * The terms of the entries; and between them, and after them, as many as could change anything. A leader that adds nothing
 * is only of use if some follower has its whole log from it, so no more than one a server is needed in a row.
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
