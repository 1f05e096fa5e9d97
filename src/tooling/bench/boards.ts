import { answerBoard } from '../../analysis/log-board/answer.ts'
import type { Board } from '../../analysis/log-board/board.ts'
import { serverId, type Term, term } from '../../core/base/ids.ts'
import { drawBetween, Purpose } from '../../core/base/random.ts'
import { below, type Figure } from './figures.ts'
import { median } from './statistics.ts'

const BOARDS = 1000

/** How soon the log board answers about the largest logs that it promises to decide. */
export const measureBoards = (): Figure[] => [
  ...measure('answer', (seed) => randomBoard(seed)),
  ...measure('answer with terms and votes', (seed) => withVotes(randomBoard(seed), seed)),
]

function measure(name: string, boardFor: (seed: number) => Board): Figure[] {
  const counts = { possible: 0, impossible: 0, undecided: 0 }
  const times = Array.from({ length: BOARDS }, (_, seed) => {
    const board = boardFor(seed)
    const start = performance.now()
    counts[answerBoard(board).kind]++
    return performance.now() - start
  })
  const can = `${counts.possible} of them can occur, ${counts.undecided} are undecided`
  const figure = {
    section: 'log board',
    unit: 'ms',
    note: `${BOARDS} boards of 5 servers, 8 entries, 6 terms; ${can}`,
  }
  return [
    { ...figure, name: `${name}, median`, measured: median(times), target: below(50) },
    { ...figure, name: `${name}, slowest`, measured: Math.max(...times), target: below(2000) },
  ]
}

/** Each server is in a term that its log allows. Most voted for themselves, some for others or for none; some are down. */
function withVotes(board: Board, seed: number): Board {
  const upTo = (what: number, s: number, most: number) => drawBetween(seed, Purpose.Search, what, s, 0, most)
  return board.map((one, s) => {
    const currentTerm = term(Math.max(1, Math.min(6, (one.log.at(-1) ?? 0) + upTo(1, s, 2))))
    const vote = upTo(2, s, 2 * board.length)
    const votedFor = vote === 0 ? 'nobody' : serverId(vote <= board.length ? vote : s + 1)
    return { ...one, currentTerm, votedFor, up: upTo(3, s, 3) > 0 }
  })
}

/** Logs in which no rule is broken at first sight: each term has one leader, which continues a log of an earlier one. */
export function randomBoard(seed: number, servers = 5, entries = 8, terms = 6): Board {
  let draws = 0
  const upTo = (most: number) => drawBetween(seed, Purpose.Search, 0, draws++, 0, most)
  const partOf = (logs: readonly (readonly Term[])[]) => {
    const log = logs[upTo(logs.length - 1)] ?? []
    return log.slice(0, log.length - Math.max(0, upTo(log.length + 3) - 3))
  }
  const led: (readonly Term[])[] = [[]]
  for (let t = 1; t <= terms; t++) {
    const added = Array.from({ length: upTo(4) }, () => term(t))
    led.push([...partOf(led), ...added].slice(0, entries))
  }
  return Array.from({ length: servers }, () => ({
    log: partOf(led),
    currentTerm: null,
    votedFor: null,
    up: true,
  }))
}
