// @module-tag long/properties

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { millis } from '../../base/ids.ts'
import { byTestSize, FUZZ_SEED } from '../../base/testing/test-size.ts'
import { parseScenarioFile, serializeScenario } from '../../scenario/file.ts'
import { decodeScenarioLink, encodeScenarioLink } from '../../scenario/link.ts'
import { DEFAULT_SCENARIO } from '../../scenario/scenario.ts'
import { ELECT_S1_SCRIPT, RecordingTestSimulation, scriptItemAt } from '../testing/observed-run.ts'

const put = (server: number, value: string) =>
  ({ kind: 'Command', server, command: { kind: 'Put', key: 'x', value } }) as const
const putOnce = (server: number, value: string) => ({ ...put(server, value), once: true }) as const

/** S1 leads, is isolated at 100 ms, and then receives a write. */
const STRANDED_WRITE = [
  ...ELECT_S1_SCRIPT,
  scriptItemAt(100, { kind: 'Isolate', server: 1 }),
  scriptItemAt(101, putOnce(1, '1')),
]

describe('a command that is sent once', () => {
  test('waits for a reply without a retry, and then gives up', () => {
    const run = new RecordingTestSimulation({ script: STRANDED_WRITE }).until(10_100)
    expect(run.world.clients[0]?.pending).toMatchObject([{ state: 'waiting', attempt: 1 }])
    run.until(10_101)
    expect(run.factsOfKind('ClientGaveUp')).toHaveLength(1)
    expect(run.factsOfKind('ClientSent')).toHaveLength(1)
  })

  test('is answered if its leader reaches a majority in time', () => {
    const script = [...STRANDED_WRITE, scriptItemAt(130, { kind: 'Heal' })]
    const run = new RecordingTestSimulation({ script }).until(400)
    expect(run.world.clients[0]?.done).toMatchObject([{ state: 'answered', attempt: 1 }])
    expect(run.factsOfKind('CommandLost')).toEqual([])
  })

  test('is lost in the event that erases its last copy, while the client still waits', () => {
    const script = [...STRANDED_WRITE, scriptItemAt(600, put(2, '2')), scriptItemAt(800, { kind: 'Heal' })]
    const run = new RecordingTestSimulation({ script }).until(1200)
    const lost = run.facts.filter(({ fact }) => fact.kind === 'CommandLost')
    expect(lost).toMatchObject([{ fact: { index: 1, term: 1, command: { value: '1' } } }])
    expect(run.facts.find(({ fact }) => fact.kind === 'EntriesErased')?.at).toBe(lost[0]?.at)
    expect(run.world.clients[0]?.pending).toMatchObject([{ state: 'waiting', lostIn: expect.any(Number) }])
  })

  test('is not lost while a duplicate of its request can still reach the new leader', () => {
    const sending = new RecordingTestSimulation({ script: STRANDED_WRITE }).until(101)
    const request = sending.world.network.inFlight
      .all()
      .find(({ message }) => message.kind === 'ClientRequest')
    if (request === undefined) throw new Error('The request is not in flight.')
    const script = [
      ...STRANDED_WRITE,
      scriptItemAt(101, { kind: 'Duplicate', message: request.id }),
      scriptItemAt(101, { kind: 'Delay', message: { ...request.id, copy: 1 }, by: millis(1200) }),
      scriptItemAt(600, put(2, '2')),
      scriptItemAt(800, { kind: 'Heal' }),
    ]
    const run = new RecordingTestSimulation({ script }).until(2000)
    expect(run.factsOfKind('EntriesErased')).toHaveLength(1)
    expect(run.world.hosts[0]?.server.store.get('x')).toBe('1')
    expect(run.factsOfKind('CommandLost')).toEqual([])
  })

  test('may have taken effect although it was given up, so reading its value is not stale', () => {
    const script = [
      ...ELECT_S1_SCRIPT,
      scriptItemAt(100, putOnce(1, '1')),
      scriptItemAt(101, { kind: 'ClientTimeOut', client: 11, serial: 1 }),
      scriptItemAt(300, { kind: 'Command', server: 1, command: { kind: 'Get', key: 'x' } }),
    ]
    const run = new RecordingTestSimulation({ script }).until(500)
    expect(run.factsOfKind('ClientGaveUp')).toHaveLength(1)
    expect(run.factsOfKind('ClientAnswered')).toMatchObject([{ result: { value: '1' }, stale: false }])
  })

  test('survives a link and a file', async () => {
    const scenario = { ...DEFAULT_SCENARIO, script: [...STRANDED_WRITE, scriptItemAt(600, put(2, '2'))] }
    const link = await decodeScenarioLink(await encodeScenarioLink(scenario, null))
    expect(link).toEqual({ ok: true, scenario, stateHash: null })
    expect(parseScenarioFile(serializeScenario(scenario))).toEqual({ ok: true, scenario })
  })
})

test('in random runs, exactly the appended commands that are never applied are reported lost', {
  tags: 'sized',
}, async () => {
  const step = fc.record({ n: fc.nat(9), server: fc.integer({ min: 1, max: 5 }) })
  const plans = fc.record({
    seed: fc.nat(),
    steps: fc.array(step, { minLength: 30, maxLength: 30 }),
    diskLatency: fc.constantFrom(0, millis(8)),
    snapshotAt: fc.constantFrom(0, 3),
  })
  let losses = 0
  for (const plan of await fc.sample(plans, {
    seed: FUZZ_SEED,
    numRuns: byTestSize({ quick: 15, full: 500, long: 1000 }),
  })) {
    const { seed, steps, ...settings } = plan
    const faults = steps.map(({ n, server }, i) => {
      const command = { kind: 'Put', key: `k${i}`, value: '1' } as const
      const groups = [[server, (server % 5) + 1]]
      const act = n < 3 ? ({ kind: 'Command', server, command, once: true } as const) : null
      return scriptItemAt(
        300 + 70 * i,
        act ?? (n < 6 ? { kind: 'Partition', groups } : { kind: 'TimeOut', server }),
      )
    })
    const script = [...faults, scriptItemAt(2500, { kind: 'Heal' }), scriptItemAt(3500, put(1, '0'))]
    const run = new RecordingTestSimulation({ seed, servers: 5, settings, script }).until(4500)
    const keysOf = (facts: readonly { command: object }[]) =>
      facts.flatMap(({ command }) => ('key' in command ? [String(command.key)] : [])).sort()
    const store = run.world.hosts[0]?.server.store
    const missing = keysOf(run.factsOfKind('CommandAppended')).filter((key) => !store?.has(key))
    expect(keysOf(run.factsOfKind('CommandLost')), `seed ${seed}`).toEqual(missing)
    losses += missing.length
  }
  expect(losses).toBeGreaterThan(5)
})
