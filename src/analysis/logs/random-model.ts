import { serverId, type Term, term } from '#core/base/ids.ts'
import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import type { LogBoardState } from './board.ts'

interface WalkResult {
  readonly board: LogBoardState
  /** The longest prefix ever committed. */
  readonly committed: readonly Term[]
  /** The 0-based index of the server that leads the latest term, or -1. */
  readonly leader: number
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
 * frequent so that the logs diverge. Shares no code with the history search, which is tested against it.
 * Practice questions are built on the result, so changing it requires a new `PRACTICE_GENERATOR_VERSION`.
 */
export function runRandomRaftModel(
  seed: number,
  servers: number,
  maxEntries: number,
  lastTerm: number,
): WalkResult {
  const random = new RandomSequence(seed, RandomPurpose.Search, 1)
  const upTo = (max: number) => random.between(0, max)
  const all: ModelServer[] = Array.from({ length: servers }, () => ({
    log: [],
    currentTerm: 0,
    votedFor: null,
    isLeader: false,
  }))
  const sent: Request[] = []
  const votes = new Map<string, Set<number>>()
  const observeTerm = (server: ModelServer, now: number) => {
    if (now > server.currentTerm) Object.assign(server, { currentTerm: now, votedFor: null, isLeader: false })
  }
  // For each term, the log that each server stored while in that term.
  const stored = new Map<number, (readonly Term[])[]>()
  let committed: readonly Term[] = []
  const store = (serverIndex: number) => {
    const { log, currentTerm } = all[serverIndex] as ModelServer
    if (log.at(-1) !== currentTerm) return
    const parts = stored.get(currentTerm) ?? all.map(() => [])
    parts[serverIndex] = log
    stored.set(currentTerm, parts)
    const common = parts.toSorted((a, b) => b.length - a.length)[Math.floor(servers / 2)] ?? []
    if (common.length > committed.length) committed = common
  }
  const deliver = (request: Request, to: number) => {
    const server = all[to] as ModelServer
    const sender = all[request.from] as ModelServer
    if (to === request.from) return
    observeTerm(server, request.term)
    if (upTo(3) === 0) observeTerm(sender, server.currentTerm)
    if (server.currentTerm > request.term) return
    if (request.kind === 'vote') {
      if ((server.votedFor ?? request.from) !== request.from || isNewer(server.log, request.log)) return
      server.votedFor = request.from
      const key = `${request.from} ${request.term}`
      const granted = (votes.get(key) ?? new Set([request.from])).add(to)
      votes.set(key, granted)
      if (sender.currentTerm === request.term && granted.size * 2 > servers) sender.isLeader = true
    } else {
      const part = request.log.slice(0, upTo(request.log.length))
      if (part.some((entry, i) => server.log[i] !== entry)) server.log = part
      store(to)
    }
  }
  const steps = 10 + upTo(60)
  for (let i = 0; i < steps; i++) {
    const serverIndex = upTo(servers - 1)
    const server = all[serverIndex] as ModelServer
    const kind = upTo(9)
    // Crash and restart.
    if (kind === 9) server.isLeader = false
    if (server.isLeader && kind < 5) {
      if (server.log.length < maxEntries && upTo(1) === 0)
        server.log = [...server.log, term(server.currentTerm)]
      store(serverIndex)
      sent.push({ kind: 'append', from: serverIndex, term: server.currentTerm, log: server.log })
    } else if (kind < 2 && !server.isLeader && server.currentTerm < lastTerm) {
      Object.assign(server, {
        currentTerm: server.currentTerm + 1,
        votedFor: serverIndex,
        isLeader: servers === 1,
      })
      sent.push({ kind: 'vote', from: serverIndex, term: server.currentTerm, log: server.log })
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
  const latest = Math.max(...all.map(({ currentTerm }) => currentTerm))
  const leader = all.findIndex(({ isLeader, currentTerm }) => isLeader && currentTerm === latest)
  return { board, committed, leader }
}

function isNewer(a: readonly Term[], b: readonly Term[]): boolean {
  const [x, y] = [a.at(-1) ?? 0, b.at(-1) ?? 0]
  return x > y || (x === y && a.length > b.length)
}
