import { describe, expect, it } from 'vitest'
import { micros, NEVER } from '../../base/ids.ts'
import { RecordingTestSimulation, scriptItemAt } from '../testing/observed-run.ts'
import {
  DRIFT_FREE_HOST_CLOCK,
  hostClockToSimulationTime,
  simulationTimeToHostClock,
  withClockRate,
} from './host.ts'

describe('a clock', () => {
  it.each([100, 500, 999, 1000, 1001, 1500, 3000, 10_000])(
    'at rate %i, hostClockToSimulationTime returns the earliest time that reaches a deadline',
    (rate) => {
      const clock = withClockRate(
        withClockRate(DRIFT_FREE_HOST_CLOCK, micros(1234), 700),
        micros(98_765),
        rate,
      )
      for (let local = clock.local + 1; local < clock.local + 5000; local += 7) {
        const due = hostClockToSimulationTime(clock, micros(local))
        expect(simulationTimeToHostClock(clock, due)).toBeGreaterThanOrEqual(local)
        expect(simulationTimeToHostClock(clock, micros(due - 1))).toBeLessThan(local)
      }
    },
  )

  it('does not jump as its rate changes', () => {
    const slow = withClockRate(DRIFT_FREE_HOST_CLOCK, micros(100_000), 500)
    expect(simulationTimeToHostClock(slow, micros(100_000))).toBe(100_000)
    expect(simulationTimeToHostClock(slow, micros(300_000))).toBe(200_000)
    expect(simulationTimeToHostClock(withClockRate(slow, micros(300_000), 2000), micros(300_000))).toBe(
      200_000,
    )
  })

  it('maps NEVER to NEVER', () => {
    expect(hostClockToSimulationTime(withClockRate(DRIFT_FREE_HOST_CLOCK, micros(5), 300), NEVER)).toBe(NEVER)
  })
})

describe('server timers follow the local clock', () => {
  const settings = { electionTimeoutMin: 200_000, electionTimeoutMax: 200_000 }
  it.each([
    { rate: 2000, due: 100 },
    { rate: 1000, due: 200 },
    { rate: 500, due: 400 },
  ])('a 200 ms election timer fires after $due ms at rate $rate', ({ rate, due }) => {
    const run = new RecordingTestSimulation({
      servers: 1,
      settings,
      script: [scriptItemAt(0, { kind: 'SetClock', server: 1, rate })],
    })
    run.until(due - 0.001)
    expect(run.leaders()).toEqual([])
    expect(run.until(due).leaders()).toEqual([1])
  })

  it('a rate change preserves the time already elapsed', () => {
    const script = [scriptItemAt(100, { kind: 'SetClock', server: 1, rate: 500 })]
    const run = new RecordingTestSimulation({ servers: 1, settings, script })
    expect(run.until(299.999).leaders()).toEqual([])
    expect(run.until(300).leaders()).toEqual([1])
  })
})
