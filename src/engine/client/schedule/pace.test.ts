import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { Pace } from './pace.ts'

const createPace = () =>
  new Pace({ latencyMin: millis(8), latencyMax: millis(16), electionTimeoutMin: millis(230) })

test('an election timeout takes 2.3 s at the start, and 1 s once the run is idle', () => {
  const stretches = createPace().forecast()
  expect([stretches[0], stretches.at(-1)]).toMatchObject([
    { rate: 100, isIdle: false },
    { rate: 230, isIdle: true },
  ])
})

test('steady traffic speeds up to four times its pace, until the next hold', () => {
  const pace = createPace()
  const cross = (n: number) => {
    pace.addSignificantMessage(millis(12))
    return pace.advanceTo(millis(12 * (n + 1))).at(-1)?.rate
  }
  const rates = Array.from({ length: 12 }, (_, n) => cross(n))
  pace.restartAfterHold()
  expect([rates[0], rates[2], rates[11], cross(12)]).toEqual([10, 10, 40, 10])
})

test('a message slows playback until it arrives, even if a later one overtakes it', () => {
  const pace = createPace()
  for (const ms of [15, 9]) pace.addSignificantMessage(millis(ms))
  expect(pace.forecast()[1]?.at).toBe(millis(15))
})
