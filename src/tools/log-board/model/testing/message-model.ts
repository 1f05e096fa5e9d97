import type { LogBoardState } from '#analysis/logs/board.ts'
import { serverId, type Term } from '#core/base/ids.ts'
import { computeCommitStatuses } from '../analyze.ts'
import { findLeaderHistoryProducingLogs } from '../history.ts'
import {
  expectedCommitStatuses,
  generateAllPossibleLogs,
  isMoreUpToDateLog,
  possibleFollowerLogs,
  serializeLogBoardState,
} from './boards.ts'

interface ModelServer {
  readonly log: string
  readonly currentTerm: number
  readonly votedFor: number | null
  readonly role: 'follower' | 'candidate' | 'leader'
  /** Whether the server has ever been a candidate, and so can receive replies. */
  readonly hasAsked: boolean
}

/** The messages sent in one term. Any of them can still arrive. */
interface TermMessages {
  readonly leader: number | null
  /** The leader's log. Any prefix of it may be in flight. */
  readonly log: string
  /** For each server, its log when it requested votes, or `null` if it was not a candidate. */
  readonly asked: readonly (string | null)[]
  readonly votes: readonly (readonly number[])[]
  /**
   * The highest index that each server stored during this term, counting only this term's entries; 0 if none.
   */
  readonly stored: readonly number[]
}

interface State {
  readonly servers: readonly ModelServer[]
  readonly sent: readonly TermMessages[]
  readonly committed: string
}

/**
 * Yields every state reachable under the rules of Figure 2 when messages can be delayed, duplicated or lost.
 * It is slower than the model behind `checkLogBoardAgainstTermModel`, but includes votes.
 */
function* reachableStates(servers: number, maxEntries: number, lastTerm: number): Generator<State> {
  const each = <T>(item: T) => Array.from({ length: servers }, () => item)
  const initialServer: ModelServer = {
    log: '',
    currentTerm: 0,
    votedFor: null,
    role: 'follower',
    hasAsked: false,
  }
  const silent: TermMessages = { leader: null, log: '', asked: each(null), votes: each([]), stored: each(0) }
  const start = {
    servers: each(initialServer),
    sent: Array(lastTerm + 1).fill(silent) as TermMessages[],
    committed: '',
  }
  const known = new Set([JSON.stringify(start)])
  const todo: State[] = [start]
  for (let state = todo.pop(); state !== undefined; state = todo.pop()) {
    yield state
    for (const next of successors(state, maxEntries, lastTerm)) {
      // Messages from terms that every server has left can have no effect.
      const earliest = Math.min(...next.servers.map((item) => item.currentTerm))
      const pruned = { ...next, sent: next.sent.map((item, term) => (term < earliest ? silent : item)) }
      const key = JSON.stringify(pruned)
      if (!known.has(key)) todo.push(pruned)
      known.add(key)
    }
  }
}

function* successors(state: State, maxEntries: number, lastTerm: number): Generator<State> {
  const { servers } = state
  for (const [i, node] of servers.entries()) {
    const now = node.currentTerm
    if (now < lastTerm) {
      const asCandidate = {
        ...node,
        currentTerm: now + 1,
        votedFor: i,
        role: 'candidate',
        hasAsked: true,
      } as const
      const next = withServer(state, i, asCandidate)
      const { asked, votes } = next.sent[now + 1] as TermMessages
      yield withSent(next, now + 1, { asked: asked.with(i, node.log), votes: votes.with(i, [i]) })
    }
    for (const other of servers)
      if (node.hasAsked && other.currentTerm > now)
        yield withServer(state, i, inTerm(node, other.currentTerm))
    const { votes, stored } = state.sent[now] as TermMessages
    if (node.role === 'candidate' && (votes[i] as readonly number[]).length * 2 > servers.length)
      yield withSent(withServer(state, i, { ...node, role: 'leader' }), now, { leader: i, log: node.log })
    if (node.role === 'leader' && node.log.length < maxEntries) {
      const log = `${node.log}${now}`
      const next = withServer(state, i, { ...node, log })
      yield withSent(next, now, { log, stored: stored.with(i, log.length) })
    }
  }
  for (const [term, { leader, log, asked, votes, stored }] of state.sent.entries())
    for (const [i, server] of servers.entries()) {
      if (server.currentTerm > term) continue
      const node = inTerm(server, term)
      for (const [candidate, candidateLog] of asked.entries()) {
        if (candidateLog === null || candidate === i) continue
        const isGranted =
          (node.votedFor ?? candidate) === candidate && !isMoreUpToDateLog(node.log, candidateLog)
        if (!isGranted) yield withServer(state, i, node)
        else {
          const all = [...new Set([...(votes[candidate] as readonly number[]), i])].sort()
          yield withSent(withServer(state, i, { ...node, votedFor: candidate }), term, {
            votes: votes.with(candidate, all),
          })
        }
      }
      if (leader === null || leader === i) continue
      for (const part of [node.log, ...possibleFollowerLogs(node.log, log)]) {
        const next = withServer(state, i, { ...node, role: 'follower', log: part })
        const length = part.endsWith(`${term}`) ? part.length : 0
        yield withSent(next, term, { stored: stored.with(i, Math.max(length, stored[i] as number)) })
      }
    }
}

const inTerm = (server: ModelServer, term: number): ModelServer =>
  server.currentTerm === term ? server : { ...server, currentTerm: term, votedFor: null, role: 'follower' }

const withServer = (state: State, i: number, server: ModelServer): State => ({
  ...state,
  servers: state.servers.with(i, server),
})

function withSent(state: State, term: number, change: Partial<TermMessages>): State {
  const sent = { ...(state.sent[term] as TermMessages), ...change }
  const lengths = sent.stored.toSorted((a, b) => b - a)
  // The median length is the longest prefix stored on a majority.
  const common = sent.log.slice(0, lengths[Math.floor(lengths.length / 2)])
  const committed = common.length > state.committed.length ? common : state.committed
  return { ...state, sent: state.sent.with(term, sent), committed }
}

/**
 * Tests `findLeaderHistoryProducingLogs` against a brute-force model that runs Raft one message at a time. Returns
 * the log boards on which the two disagree.
 */
export function checkLogBoardAgainstMessageModel(
  servers: number,
  maxEntries: number,
  lastTerm: number,
): string[] {
  const reached = new Map<string, Set<string>>()
  for (const { servers: all, committed } of reachableStates(servers, maxEntries, lastTerm)) {
    const key = serializeLogBoardState(all.map(toBoardServer))
    reached.set(key, (reached.get(key) ?? new Set()).add(committed))
  }
  const serverStates = generateAllPossibleLogs(maxEntries, lastTerm).flatMap((log) =>
    Array.from({ length: lastTerm + 1 }, (_, currentTerm) => currentTerm)
      .filter((currentTerm) => currentTerm >= Number(log.at(-1) ?? 0))
      .flatMap((currentTerm) =>
        [null, ...Array(currentTerm === 0 ? 0 : servers).keys()].map((votedFor) =>
          toBoardServer({ log, currentTerm, votedFor }),
        ),
      ),
  )
  const mismatches: string[] = []
  for (let boards: LogBoardState[] = [[]], i = 0; i <= servers; i++) {
    if (i < servers) boards = boards.flatMap((board) => serverStates.map((server) => [...board, server]))
    else
      for (const board of boards) {
        const key = serializeLogBoardState(board)
        const expected = expectedCommitStatuses(
          board.map(({ log }) => log.join('')),
          reached.get(key),
        )
        const found = findLeaderHistoryProducingLogs(board) === null ? null : computeCommitStatuses(board)
        if (JSON.stringify(found) !== JSON.stringify(expected)) mismatches.push(key)
      }
  }
  return mismatches
}

const toBoardServer = ({
  log,
  currentTerm,
  votedFor,
}: Pick<ModelServer, 'log' | 'currentTerm' | 'votedFor'>): LogBoardState[number] => ({
  log: Array.from(log, Number) as Term[],
  currentTerm: currentTerm as Term,
  votedFor: currentTerm === 0 ? null : votedFor === null ? 'nobody' : serverId(votedFor + 1),
  up: true,
})
