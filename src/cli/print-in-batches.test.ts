import { afterEach, expect, test, vi } from 'vitest'
import { printInBatches } from './command.ts'

afterEach(() => vi.restoreAllMocks())

test('batched lines are all written in order, in few writes, even if the command then fails', () => {
  const log = vi.spyOn(console, 'log').mockReturnValue()
  const lines = [...Array.from({ length: 10_000 }, (_, i) => `line ${i}`), '']
  const printAndFail = (print: (line: string) => void) => {
    for (const line of lines) print(line)
    throw new Error('failed')
  }
  expect(() => printInBatches(printAndFail)).toThrow('failed')
  expect(log.mock.calls.join('\n')).toBe(lines.join('\n'))
  expect(log).toHaveBeenCalledTimes(4)
})
