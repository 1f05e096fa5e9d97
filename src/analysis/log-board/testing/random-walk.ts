import { serverId, type Term, term } from '../../../core/base/ids.ts'
import { RandomPurpose, randomIntBetween } from '../../../core/base/random.ts'
import { analyzeLogBoard } from '../analyze.ts'
import type { LogBoardState } from '../board.ts'
import { commonPrefixLength } from '../history.ts'
import { boardKey } from './boards.ts'

interface WalkResult {
  readonly board: LogBoardState
  /** The longest prefix ever committed. */
  readonly committed: readonly Term[]
}

interface ModelServer {
  log: Term[]
  currentTerm: number
  votedFor: number | null
  isLeader: boolean
}

/** A sent request, which can be delivered at any later time and more than once. */
type Request =
  | { readonly kind: 'vote'; readonly from: number; readonly term: number; readonly log: readonly Term[] }
  | { readonly kind: 'append'; readonly from: number; readonly term: number; readonly log: readonly Term[] }

/**
 * Runs a minimal model of Figure 2 with random delays and losses, and returns its final state. Elections are
 * frequent so that the logs diverge. Shares no code with the search under test.
 */
export function randomWalk(seed: number, servers: number, maxEntries: number, lastTerm: number): WalkResult {
  let draws = 0
  const upTo = (max: number) => randomIntBetween(seed, RandomPurpose.Search, 1, draws++, 0, max)
  const all: ModelServer[] = Array.from({ length: servers }, () => ({
    log: [],
    currentTerm: 0,
    votedFor: null,
    isLeader: false,
  }))
  const sent: Request[] = []
  const votes = new Map<string, Set<number>>()
  const observeTerm = (one: ModelServer, now: number) => {
    if (now > one.currentTerm) Object.assign(one, { currentTerm: now, votedFor: null, isLeader: false })
  }
  // For each term, the log that each server stored while in that term.
  const stored = new Map<number, (readonly Term[])[]>()
  let committed: readonly Term[] = []
  const store = (who: number) => {
    const { log, currentTerm } = all[who] as ModelServer
    if (log.at(-1) !== currentTerm) return
    const parts = stored.get(currentTerm) ?? all.map(() => [])
    parts[who] = log
    stored.set(currentTerm, parts)
    const common = parts.toSorted((a, b) => b.length - a.length)[Math.floor(servers / 2)] ?? []
    if (common.length > committed.length) committed = common
  }
  const deliver = (request: Request, to: number) => {
    const one = all[to] as ModelServer
    const sender = all[request.from] as ModelServer
    if (to === request.from) return
    observeTerm(one, request.term)
    if (upTo(3) === 0) observeTerm(sender, one.currentTerm)
    if (one.currentTerm > request.term) return
    if (request.kind === 'vote') {
      if ((one.votedFor ?? request.from) !== request.from || isNewer(one.log, request.log)) return
      one.votedFor = request.from
      const key = `${request.from} ${request.term}`
      const granted = (votes.get(key) ?? new Set([request.from])).add(to)
      votes.set(key, granted)
      if (sender.currentTerm === request.term && granted.size * 2 > servers) sender.isLeader = true
    } else {
      const part = request.log.slice(0, upTo(request.log.length))
      if (part.some((entry, i) => one.log[i] !== entry)) one.log = part
      store(to)
    }
  }
  const steps = 10 + upTo(60)
  for (let i = 0; i < steps; i++) {
    const who = upTo(servers - 1)
    const one = all[who] as ModelServer
    const kind = upTo(9)
    // Crash and restart.
    if (kind === 9) one.isLeader = false
    if (one.isLeader && kind < 5) {
      if (one.log.length < maxEntries && upTo(1) === 0) one.log = [...one.log, term(one.currentTerm)]
      store(who)
      sent.push({ kind: 'append', from: who, term: one.currentTerm, log: one.log })
    } else if (kind < 2 && !one.isLeader && one.currentTerm < lastTerm) {
      Object.assign(one, { currentTerm: one.currentTerm + 1, votedFor: who, isLeader: servers === 1 })
      sent.push({ kind: 'vote', from: who, term: one.currentTerm, log: one.log })
    }
    // Favor recent requests.
    const request = sent[sent.length - 1 - (upTo(2) > 0 ? upTo(2) : upTo(Math.max(0, sent.length - 1)))]
    if (request !== undefined) deliver(request, upTo(servers - 1))
  }
  const board: LogBoardState = all.map(({ log, currentTerm, votedFor }) => ({
    log,
    currentTerm: currentTerm as Term,
    votedFor: currentTerm === 0 ? null : votedFor === null ? 'nobody' : serverId(votedFor + 1),
    up: true,
  }))
  return { board, committed }
}

function isNewer(a: readonly Term[], b: readonly Term[]): boolean {
  const [x, y] = [a.at(-1) ?? 0, b.at(-1) ?? 0]
  return x > y || (x === y && a.length > b.length)
}

/**
 * Analyzes the result of one random walk per seed. Returns a message for each verdict that contradicts its
 * walk.
 */
export function compareWithRandomWalks(seeds: readonly number[]): string[] {
  return seeds.flatMap((seed) => {
    const { board, committed } = randomWalk(seed, serversFor(seed), 8, 6)
    const answer = analyzeLogBoard(board)
    const label = `seed ${seed}, ${boardKey(board)}`
    if (answer.kind !== 'possible') return [`${label}: ${answer.kind}`]
    return answer.fates.flatMap((fates, s) =>
      fates.flatMap((fate, i) => {
        const isCommitted = commonPrefixLength(board[s]?.log ?? [], committed) > i
        return fate === (isCommitted ? 'no' : 'yes') ? [`${label}: S${s + 1}, entry ${i + 1}: ${fate}`] : []
      }),
    )
  })
}

const serversFor = (seed: number): number => 2 + (seed % 4)

/** Returns the board that a random walk of two to five servers reaches with this seed. */
export const randomReachableBoard = (seed: number): LogBoardState =>
  randomWalk(seed, serversFor(seed), 8, 6).board
