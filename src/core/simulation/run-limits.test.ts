import { expect, test } from 'vitest'
import { hashWorldState } from './cluster/state-hash.ts'
import { DEFAULT_RUN_LIMITS, type RunLimits } from './cluster/world-state.ts'
import { SimulationHistory } from './history/history.ts'
import { createTestSimulationConfig, ELECT_S1_SCRIPT } from './testing/observed-run.ts'
import { World } from './world.ts'

const busy = createTestSimulationConfig({ script: ELECT_S1_SCRIPT, settings: { clientRate: 100 } })
/** All messages are lost, so there is one election after another. */
const leaderless = createTestSimulationConfig({ settings: { loss: 1_000_000 } })

test.each<[keyof RunLimits, number, typeof busy]>([
  ['events', 5000, busy],
  ['entries', 70, busy],
  ['commands', 90, busy],
  ['terms', 20, leaderless],
])('a run halts at its limit on %s', (what, limit, setup) => {
  const longest = { ...DEFAULT_RUN_LIMITS, [what]: limit }
  const world = new World(setup, longest)
  while (world.advance());
  const fact = { kind: 'TooLong', what, limit }
  expect(world.halted).toMatchObject({ event: world.eventCount - 1, fact })
  const { entryCount, termCount, eventCount, clients } = world
  const commandCount = clients.reduce((sum, { lastSerial }) => sum + lastSerial, 0)
  const counts = { entries: entryCount, terms: termCount, events: eventCount, commands: commandCount }
  expect(counts[what]).toBe(limit)
})

test('the run’s counters are unaffected by seeking back and forth', () => {
  const straight = new World(busy)
  while (straight.eventCount < 3000) straight.advance()
  const history = new SimulationHistory(busy, () => ({
    initialViolation: null,
    afterEvent: () => null,
    checkpoint: () => null,
    restore: () => undefined,
  }))
  for (const eventCount of [2500, 300, 2800, 1, 3000]) history.seek(eventCount)
  expect(hashWorldState(history.world)).toBe(hashWorldState(straight))
  const { entryCount, termCount } = history.world
  expect([entryCount, termCount]).toEqual([straight.entryCount, straight.termCount])
  expect(entryCount).toBe(straight.hosts[0]?.server.log.length)
})
