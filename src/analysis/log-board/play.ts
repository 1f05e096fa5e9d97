import { type Micros, type ServerId, serverId, type Term } from '../../core/base/ids.ts'
import type { InitialServer, Setup } from '../../core/simulation/script.ts'
import type { Board } from './board.ts'
import type { Past, Reign } from './reign.ts'
import { disksOf, OffScript, Stage } from './stage.ts'
import { canBeCandidate, canHaveVoted, refusedBy, votersIn } from './votes.ts'

/** A leader's term is over in a script. */
export interface Chapter {
  readonly at: Micros
  readonly reign: Reign
}

export interface Played {
  readonly setup: Setup
  /** When the last thing has happened. */
  readonly end: Micros
  readonly chapters: readonly Chapter[]
  /** What is on the disks then. */
  readonly disks: readonly InitialServer[]
}

/**
 * Has the real engine go through a past, and writes down what has to be done for it. `null` if it does not come to the
 * votes that the board gives.
 */
export function playPast(board: Board, past: Past): Played | null {
  const early: Early[] = []
  for (;;)
    try {
      return new Play(board, past, early).result()
    } catch (error) {
      if (!(error instanceof OffScript)) throw error
      const found = error instanceof TooLate ? earlier(board, past, early, error) : null
      if (found === null) return null
      early.push(found)
    }
}

/** A request of an earlier term whose reply tells a server of a term without a vote in it. */
interface Early {
  readonly server: ServerId
  readonly to: ServerId
  readonly term: Term
}

/** A server can only hear of a term in reply to a request that it should have sent before. */
class TooLate extends OffScript {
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

/** The last term in which the server led, or its vote was not needed, so that it can have been a candidate. */
function earlier(
  board: Board,
  past: Past,
  early: readonly Early[],
  { server, to, term }: TooLate,
): Early | null {
  if (early.some((one) => one.server === server)) return null
  for (let t = term - 1; t > 0; t--) {
    const reign = past.find((one) => one.term === t)
    const isBusy = (id: ServerId) => id === server || early.some((one) => one.server === id && one.term === t)
    const votes = reign?.voters.filter((id) => !isBusy(id)) ?? []
    if (reign === undefined || reign.leader === server || (votes.length + 1) * 2 > board.length)
      return { server, to, term: t as Term }
  }
  return null
}

/** Whether a follower is to get only a part of what the leader had at first. */
const needsSmallSteps = (past: Past): boolean =>
  past.some(({ from, takers }) => takers.some(({ length }) => length < from))

type Taker = Reign['takers'][number]

class Play {
  private readonly board: Board
  private readonly past: Past
  private readonly early: readonly Early[]
  private readonly stage: Stage

  constructor(board: Board, past: Past, early: readonly Early[]) {
    this.board = board
    this.past = past
    this.early = early
    this.stage = new Stage(board.length, needsSmallSteps(past) ? { maxEntries: 1 } : {})
  }

  result(): Played {
    const { board, past, stage } = this
    const voted = board.flatMap(({ currentTerm, votedFor }) => (votedFor === null ? [] : [currentTerm ?? 0]))
    const asked = this.early.map(({ term }) => term)
    const terms = new Set([...past.map(({ term }) => term), ...voted, ...asked].sort((a, b) => a - b))
    const chapters: Chapter[] = []
    for (const term of terms as Set<Term>) {
      const reign = past.find((one) => one.term === term)
      this.loseElections(term, reign?.leader ?? null)
      const asking = this.early.filter((one) => one.term === term)
      for (const one of asking) if (one.server !== reign?.leader) this.ask(one)
      if (reign === undefined) {
        this.hearWithoutLeader(term)
        continue
      }
      this.lead(reign)
      for (const one of asking) if (one.server === reign.leader) this.ask(one)
      chapters.push({ at: stage.now, reign })
    }
    for (const [s, { currentTerm, up }] of board.entries()) {
      if (currentTerm !== null) stage.raiseTerm(serverId(s + 1), currentTerm)
      if (!up) stage.act({ kind: 'Crash', server: serverId(s + 1) })
    }
    this.checkVotes()
    return { setup: stage.setup, end: stage.now, chapters, disks: disksOf(stage.world) }
  }

  private checkVotes(): void {
    for (const [s, { votedFor }] of this.board.entries())
      if (votedFor !== null && (this.stage.server(serverId(s + 1)).votedFor ?? 'nobody') !== votedFor)
        throw new OffScript()
  }

  private lead(reign: Reign): void {
    const { stage } = this
    const { term, leader, takers } = reign
    // They refuse the leader at first, and vote for it once they have its older log.
    const late = votersIn(this.board, term).flatMap(({ server, votedFor }) =>
      votedFor === leader && server !== leader && !reign.voters.includes(server) ? [server] : [],
    )
    stage.startElection(leader, term, [...this.electorate(reign), ...late])
    for (const voter of late) stage.delay(leader, voter)
    stage.until(() => stage.server(leader).role === 'leader')
    const silent = votersIn(this.board, term).filter(({ votedFor }) => votedFor === 'nobody')
    if (silent.length > 0) {
      stage.connectNow([leader, ...takers.map(({ server }) => server), ...silent.map(({ server }) => server)])
      stage.until(() => silent.every(({ server }) => stage.server(server).currentTerm === term))
    }
    this.replicate(reign, late)
  }

  /** The leader adds its entries, and followers are cut off as soon as they have all that they are to have. */
  private replicate({ leader, to, takers }: Reign, late: readonly ServerId[]): void {
    const { stage } = this
    let rest = takers
    let voting = late
    for (;;) {
      stage.connectNow([leader, ...rest.map(({ server }) => server)])
      const now = stage.server(leader).log.length
      const isDone = ({ server, length }: Taker) => stage.isEqualUpTo(Math.min(length, now), server, leader)
      // It would get more than it is to have.
      const isFull = (taker: Taker) => taker.length < now && isDone(taker)
      stage.until(() => rest.some(isFull) || rest.every(isDone))
      const ready = rest.filter((taker) => voting.includes(taker.server) && isDone(taker))
      for (const { server } of ready) stage.release(leader, server)
      voting = voting.filter((id) => !ready.some(({ server }) => server === id))
      const leaving = rest.some(isFull) ? isFull : ({ length }: Taker) => length === now && length < to
      if (rest.some(leaving)) rest = rest.filter((taker) => !leaving(taker))
      else if (now === to) return
      else stage.write(leader, Math.min(to, ...rest.map(({ length }) => length)))
    }
  }

  /**
   * The servers that hear of an election. If possible, these are only the followers that take entries then, so that the
   * network can stay as it is. Otherwise they are all, so that none has to catch up with the term later.
   */
  private electorate({ term, leader, voters, takers }: Reign): readonly ServerId[] {
    const isAsking = (id: ServerId) => this.early.some((one) => one.server === id && one.term === term)
    const all = this.stage.ids.filter(
      (id) => id === leader || (canHaveVoted(this.board, id, leader, term) && !isAsking(id)),
    )
    const taking = all.filter((id) => id === leader || takers.some(({ server }) => server === id))
    const next = this.past.find((later) => later.term > term)?.leader
    const needed = votersIn(this.board, term).flatMap(({ server, votedFor }) =>
      votedFor === leader ? [server] : [],
    )
    if (next !== undefined) needed.push(next)
    const votes = taking.filter((id) => id === leader || voters.includes(id))
    const isEnough = votes.length * 2 > this.board.length && needed.every((id) => taking.includes(id))
    return isEnough ? taking : all
  }

  /** The votes of a term that its leader did not get. */
  private loseElections(term: Term, leader: ServerId | null): void {
    const { board, stage } = this
    const votes = votersIn(board, term)
    for (const candidate of new Set(votes.map(({ votedFor }) => votedFor))) {
      if (candidate === 'nobody' || candidate === leader) continue
      const voters = votes.flatMap(({ server, votedFor }) =>
        votedFor === candidate && server !== candidate ? [server] : [],
      )
      stage.startElection(candidate, term, voters)
      stage.until(() => voters.every((voter) => stage.server(voter).currentTerm === term))
      stage.connect([candidate])
    }
  }

  /** The server sends a request that arrives much later. */
  private ask({ server, to, term }: Early): void {
    const { stage } = this
    const { currentTerm, role } = stage.server(server)
    if (currentTerm < term) stage.startElection(server, term, [to])
    else {
      stage.connect([server, to])
      stage.act(role === 'leader' ? { kind: 'Heartbeat', server } : { kind: 'Retry', server, peer: to })
    }
    stage.hold(server, to)
  }

  private hearWithoutLeader(term: Term): void {
    for (const { server, votedFor } of votersIn(this.board, term))
      if (votedFor === 'nobody') this.hearOf(term, server)
  }

  /** A server learns of a term without a vote in it: it refuses a candidate, or a server of that term refuses it. */
  private hearOf(term: Term, server: ServerId): void {
    const { board, stage } = this
    const lasts = stage.ids.map((id) => stage.lastOf(id))
    const refused = refusedBy(board, term, lasts, server)
    const isThere = () => stage.server(server).currentTerm === term
    if (refused !== null) {
      if (stage.server(refused).currentTerm < term) stage.startElection(refused, term, [server])
      else {
        stage.connect([refused, server])
        stage.act({ kind: 'Retry', server: refused, peer: server })
      }
      return stage.until(isThere)
    }
    const others = stage.ids.filter((id) => id !== server && canBeCandidate(board, id, term))
    const asked = this.early.find((one) => one.server === server)
    const other = asked?.to ?? others.find((id) => stage.server(id).currentTerm === term) ?? others[0]
    if (other === undefined) throw new OffScript()
    stage.raiseTerm(other, term)
    if (asked === undefined && stage.server(server).currentTerm === term - 1)
      throw new TooLate(server, other, term)
    if (asked === undefined) stage.startElection(server, (term - 1) as Term, [other])
    else {
      stage.connect([server, other])
      stage.release(server, other)
    }
    stage.until(isThere)
  }
}
