import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { Board } from '../../analysis/log-board/board.ts'
import { Desk } from './desk.ts'
import type { BoardReport } from './worker/board-messages.ts'

const boardOf = (entries: number): Board => [
  { log: Array(entries).fill(1), currentTerm: null, votedFor: null, up: true },
]
const jobOf = (entries: number) => ({ kind: 'answer', board: boardOf(entries) }) as const

/** A worker that answers when it is told to. */
class SlowWorker {
  readonly asked: unknown[] = []
  isOver = false
  private hear: (event: Event) => void = () => undefined
  postMessage(job: unknown) {
    this.asked.push(job)
  }
  addEventListener(kind: string, listener: (event: Event) => void) {
    if (kind === 'message') this.hear = listener
  }
  terminate() {
    this.isOver = true
  }
  answer() {
    this.hear({ data: { kind: 'answer' } as BoardReport } as MessageEvent)
  }
}

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function openDesk() {
  const workers: SlowWorker[] = []
  const reported: unknown[] = []
  const make = () => {
    const worker = new SlowWorker()
    workers.push(worker)
    return worker
  }
  const desk = new Desk({ make, onReport: (_, job) => reported.push(job), onFail: () => undefined })
  return { desk, workers, reported }
}

test('while logs are typed, only the last ones wait for an answer', () => {
  const { desk, workers, reported } = openDesk()
  for (const entries of [1, 2, 3]) desk.ask(jobOf(entries))
  expect(workers[0]?.asked).toEqual([jobOf(1)])
  workers[0]?.answer()
  workers[0]?.answer()
  expect(reported).toEqual([jobOf(1), jobOf(3)])
  vi.advanceTimersByTime(10_000)
  expect(workers).toHaveLength(1)
})

test('a long answer is given up for the next question, and not before there is one', () => {
  const { desk, workers, reported } = openDesk()
  desk.ask(jobOf(1))
  vi.advanceTimersByTime(10_000)
  expect(workers).toHaveLength(1)
  desk.ask(jobOf(2))
  vi.advanceTimersByTime(1)
  expect(workers.map(({ isOver }) => isOver)).toEqual([true, false])
  workers[0]?.answer()
  expect(reported).toEqual([])
  workers[1]?.answer()
  expect(reported).toEqual([jobOf(2)])
})
