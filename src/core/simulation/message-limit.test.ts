import { describe, expect, it } from 'vitest'
import { micros } from '../base/ids.ts'
import { hashWorldState } from './cluster/state-hash.ts'
import { SimulationHistory } from './history/history.ts'
import type { Keyframe } from './history/keyframes.ts'
import { MIN_RETAINED_RUN_RECORDS } from './history/records.ts'
import {
  createTestSimulationConfig,
  ELECT_S1_SCRIPT,
  RecordingTestSimulation,
  scriptItemAt,
} from './testing/observed-run.ts'
import { World } from './world.ts'

const FAR = { kind: 'time', at: micros(60_000_000) } as const
const timers = (election: number) => ({
  electionTimeoutMin: election,
  electionTimeoutMax: election,
  heartbeatInterval: 1000,
  rpcTimeout: 1000,
  duplicate: 1_000_000,
})
/** Every server starts an election each millisecond, and latency is very high. */
const storm = createTestSimulationConfig({
  servers: 9,
  settings: { ...timers(1000), latencyMin: 0, latencyMax: 60_000_000 },
})
/** S1 leads and sends messages faster than they arrive. */
const flood = createTestSimulationConfig({
  servers: 9,
  settings: { ...timers(10_000_000), latencyMin: 100_000, latencyMax: 1_000_000 },
  script: ELECT_S1_SCRIPT,
})
const createChecker = () => ({
  initialViolation: null,
  afterEvent: () => null,
  checkpoint: () => null,
  restore: () => undefined,
})
const fact = { kind: 'TooManyMessages', limit: 20_000 }

describe('a run with too many in-flight messages', () => {
  it.each([
    ['storm', storm],
    ['flood', flood],
  ])('%s: World and SimulationHistory halt at the same event', { tags: 'slow' }, (_, setup) => {
    const world = new World(setup)
    while (world.advance());
    expect(world.network.inFlight.size).toBeGreaterThan(20_000)
    expect(world.network.inFlight.size).toBeLessThan(20_100)
    expect(world.halted).toMatchObject({ event: world.eventCount - 1, fact })
    const history = new SimulationHistory(setup, createChecker)
    history.goTo(FAR)
    expect(history.end).toMatchObject({ event: world.eventCount - 1, at: world.now, fact })
    expect(hashWorldState(history.world)).toBe(hashWorldState(world))
  })

  it('halts at the same event after seeking back', () => {
    const history = new SimulationHistory(flood, createChecker)
    history.goTo(FAR)
    const { simulatedCount, end } = history
    for (const eventCount of [simulatedCount - 1, Math.floor(simulatedCount / 2), 0]) {
      expect(history.seek(eventCount)).toBe(eventCount)
      expect(history.world.halted).toBeNull()
      expect(history.seek(simulatedCount + 1)).toBe(simulatedCount)
      expect(history.end).toEqual(end)
    }
  })

  it('counts messages queued at a paused server', () => {
    const script = [...ELECT_S1_SCRIPT, scriptItemAt(100, { kind: 'Pause', server: 2 })]
    const settings = { ...timers(10_000_000), latencyMin: 1000, latencyMax: 1000 }
    const { world, facts } = new RecordingTestSimulation({ servers: 2, settings, script }).until(60_000)
    expect(world.hosts[1]?.inbox.length).toBeGreaterThan(19_000)
    expect(facts.at(-1)?.fact).toEqual(fact)
  })

  it('spaces keyframes so that copied messages stay linear in the event count', () => {
    // Disable the byte budget, so that only the spacing limits the total size.
    const history = new SimulationHistory(flood, createChecker, {
      keyframes: Infinity,
      records: MIN_RETAINED_RUN_RECORDS,
    })
    history.goTo(FAR)
    const keyframes: readonly Keyframe[] = history['keyframes']['firstPass']
    expect(keyframes.length).toBeGreaterThan(5)
    let held = 0
    for (const { state } of keyframes) held += state.network.inFlight.size
    expect(held).toBeLessThan(17 * history.simulatedCount)
  })
})
