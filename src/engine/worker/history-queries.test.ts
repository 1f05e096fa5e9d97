import { describe, expect, test } from 'vitest'
import { logIndex, millis, type ServerId, serverId } from '#core/base/ids.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { SimulationHistory } from '#core/simulation/history/history.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import { findEventThatAddedLogEntry } from './history-queries.ts'

const S2 = serverId(2)
const script: readonly ScriptItem[] = [
  { at: millis(4000), skip: 0, act: { kind: 'Crash', server: S2 } },
  { at: millis(9000), skip: 0, act: { kind: 'Restart', server: S2 } },
]
const settings = { ...DEFAULT_SCENARIO.settings, clientRate: 20, loss: 20_000 }
const EVENTS = 9000

/** The small budget evicts almost all records. */
const historyOf = (snapshotAt: number) => {
  const setup = { ...DEFAULT_SCENARIO, script, settings: { ...settings, snapshotAt } }
  const history = new SimulationHistory(setup, (world) => new RunChecker(world), {
    keyframes: 400_000,
    records: 200,
  })
  history.seek(EVENTS)
  return history
}

describe('findEventThatAddedLogEntry', () => {
  const history = historyOf(0)
  const log = (server: ServerId) => history.world.hostOf(server)?.server.log

  test.each([
    [1, 1],
    [1, 60],
    [2, 5],
    [2, 100],
    [3, 300],
  ])('finds the event in which S%i appended entry %i', (id, at) => {
    const [server, index] = [serverId(id), logIndex(at)]
    const event = findEventThatAddedLogEntry(history, EVENTS, server, index)
    expect(event).toBeGreaterThan(0)
    history.seek(event)
    expect(log(server)?.length).toBeLessThan(index)
    history.seek(event + 1)
    expect(log(server)?.length).toBeGreaterThanOrEqual(index)
  })

  test('finds the event in which a snapshot was taken or installed', () => {
    const compacting = historyOf(40)
    const snapshot = () => compacting.world.hostOf(S2)?.server.snapshot?.lastIncludedIndex
    const index = snapshot()
    if (index === undefined) throw new Error('S2 has no snapshot')
    const event = findEventThatAddedLogEntry(compacting, EVENTS, S2, index)
    compacting.seek(event)
    expect(snapshot()).not.toBe(index)
    compacting.seek(event + 1)
    expect(snapshot()).toBe(index)
  })

  test('returns -1 for an entry of the initial log', () => {
    const log = [{ term: DEFAULT_SCENARIO.seed as never, command: { kind: 'Get', key: 'x' } as const }]
    const disk = { currentTerm: DEFAULT_SCENARIO.seed as never, votedFor: null, log }
    const setup = { ...DEFAULT_SCENARIO, servers: 1, initial: [disk] }
    const started = new SimulationHistory(setup, (world) => new RunChecker(world))
    started.seek(10)
    expect(findEventThatAddedLogEntry(started, 10, serverId(1), logIndex(1))).toBe(-1)
  })
})
