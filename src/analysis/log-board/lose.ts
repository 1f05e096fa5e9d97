import { type Micros, type ServerId, serverId, type Term } from '../../core/base/ids.ts'
import type { Setup } from '../../core/simulation/script.ts'
import type { Board, Cell } from './board.ts'
import { type Candidate, candidatesOf } from './electable.ts'
import { sharedLength } from './past.ts'
import { Stage } from './stage.ts'

/** How an entry can be lost: a server without it wins an election, and the others take its log. */
export interface Loss {
  readonly winner: ServerId
  readonly voters: readonly ServerId[]
  /** Whether the winner has to come back first; and whether others have to, or it has too few votes. */
  readonly comesBack: boolean
  readonly needsOthers: boolean
}

/**
 * The nearest way to lose an entry; `null` if every server that can win now has it. That is no proof that it is safe
 * later, unless it is committed.
 */
export function findLoss(board: Board, cell: Cell): Loss | null {
  const lacks = ({ server, wins }: Candidate) => wins && !hasEntry(board, server, cell)
  const winner = candidatesOf(board).find(lacks)
  if (winner !== undefined)
    return { winner: winner.server, voters: winner.voters, comesBack: false, needsOthers: false }
  for (const [s, { up }] of board.entries()) {
    const back = board.map((one, other) => (other === s ? { ...one, up: true } : one))
    const one = candidatesOf(back)[s]
    if (!up && one !== undefined && lacks(one))
      return { winner: one.server, voters: one.voters, comesBack: true, needsOthers: false }
  }
  const last = candidatesOf(board.map((one) => ({ ...one, up: true }))).find(lacks)
  if (last === undefined) return null
  const comesBack = board[last.server - 1]?.up === false
  return { winner: last.server, voters: last.voters, comesBack, needsOthers: true }
}

function hasEntry(board: Board, server: ServerId, { server: holder, index }: Cell): boolean {
  return sharedLength(board[server - 1]?.log ?? [], board[holder - 1]?.log ?? []) >= index
}

/** Shows it, from a cluster that begins with these logs. All servers come back, so that the entry is gone everywhere. */
export function playLoss(
  board: Board,
  initial: Setup['initial'],
  { winner }: Loss,
): { setup: Setup; end: Micros } {
  const stage = new Stage(board.length, { initial })
  for (const [s, { up }] of board.entries()) if (!up) stage.act({ kind: 'Crash', server: serverId(s + 1) })
  for (const [s, { up }] of board.entries()) if (!up) stage.act({ kind: 'Restart', server: serverId(s + 1) })
  const latest = Math.max(...stage.ids.map((id) => stage.server(id).currentTerm))
  stage.startElection(winner, (latest + 1) as Term, stage.ids)
  stage.until(() => stage.server(winner).role === 'leader')
  const length = stage.server(winner).log.length + 1
  stage.write(winner, length)
  stage.until(() => stage.ids.every((id) => stage.isEqualUpTo(length, id, winner)))
  return { setup: stage.setup, end: stage.now }
}
