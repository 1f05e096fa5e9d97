import { describe, expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { logIndex, millis, serverId } from '#core/base/ids.ts'
import { listVoters } from '#core/raft/model/configuration.ts'
import { entriesBetween, lastIndex } from '#core/raft/model/log.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { Intervention, ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'
import { scriptItemAt } from '#core/simulation/testing/observed-run.ts'
import { World } from '#core/simulation/world.ts'
import { listNetworkLinkOverrides } from '../queries/world.ts'
import { listLeaderPeriods } from './leader-periods.ts'
import { findRunDifferences } from './run-diff.ts'
import { findDivergenceTime, findScriptItemsOnlyInFirstRun, rescheduleScriptItem } from './script-diff.ts'
import { type ComparedClusterState, diffClusterStates } from './state-diff.ts'

const crash = (server: number, ms: number): ScriptItem => ({
  at: millis(ms),
  skip: 0,
  act: { kind: 'Crash', server: serverId(server) },
})
const withScript = (...script: ScriptItem[]): SimulationConfig => ({ ...DEFAULT_SCENARIO, script })

/** Runs to `ms` and returns the parts of the state that a comparison uses. */
function stateAt(setup: SimulationConfig, ms: number): ComparedClusterState {
  const world = new World(setup)
  while (world.nextAt() <= millis(ms) && world.advance());
  const { hosts, network } = world
  return {
    linkOverrides: listNetworkLinkOverrides(world),
    topology: network.topology,
    inFlightMessages: network.inFlight.all(),
    cuts: world.ids().flatMap((from) =>
      world
        .ids()
        .filter((to) => network.isCut(from, to))
        .map((to) => [from, to] as const),
    ),
    servers: hosts.map(({ server, up, clock, writing, disk }) => ({
      ...server,
      clockRate: clock.rate,
      diskLatency: writing.latency,
      stalledUntil: writing.stall?.until ?? null,
      cache: writing.cache && { syncedIndex: lastIndex(disk.log) },
      snapshot: server.snapshot && { ...server.snapshot, lastCompactedIndex: server.log.lastCompactedIndex },
      state: up ? 'up' : 'down',
      members: { voters: listVoters(currentConfiguration(server)), next: null },
      lastIndex: lastIndex(server.log),
      entries: entriesBetween(server.log, logIndex(1), lastIndex(server.log)),
    })),
  }
}

describe('comparing two runs at the same time', () => {
  test('finds no difference before the change', () => {
    expect(
      diffClusterStates(stateAt(DEFAULT_SCENARIO, 499), stateAt(withScript(crash(3, 500)), 499)),
    ).toEqual({
      servers: [],
      entries: [],
      messages: [[], []],
      links: [],
      network: false,
    })
  })

  test('reports only the crashed server right after a crash', () => {
    const [original, variant] = [stateAt(DEFAULT_SCENARIO, 500), stateAt(withScript(crash(1, 500)), 500)]
    expect(diffClusterStates(original, variant).servers).toEqual([{ server: 1, fields: ['state'] }])
    expect(diffClusterStates(original, variant).entries).toEqual([])
  })

  test('does not take an entry outside one run’s range for a difference', () => {
    const busy = { ...DEFAULT_SCENARIO, settings: { ...DEFAULT_SCENARIO.settings, clientRate: 20 } }
    const whole = stateAt(busy, 900)
    const servers = whole.servers.map((server) => ({ ...server, entries: server.entries.slice(2, 4) }))
    expect(whole.servers[0]?.lastIndex).toBeGreaterThan(4)
    expect(diffClusterStates(whole, { ...whole, servers }).entries).toEqual([])
  })

  test('lists links that are cut in only one run', () => {
    const cut = (from: number, to: number): ScriptItem => ({
      at: millis(500),
      skip: 0,
      act: { kind: 'Cut', from: serverId(from), to: serverId(to) },
    })
    const [original, variant] = [
      stateAt(DEFAULT_SCENARIO, 500),
      stateAt(withScript(cut(4, 2), cut(2, 4), cut(1, 3)), 500),
    ]
    expect(diffClusterStates(original, variant).links).toEqual([
      [1, 3],
      [2, 4],
    ])
    expect(diffClusterStates(variant, variant).links).toEqual([])
  })

  test.for([
    [{ kind: 'StallDisk', server: 1, duration: 1_000_000 }, { servers: [{ server: 1, fields: ['stall'] }] }],
    [
      { kind: 'SetSites', sites: [{ name: 'A', servers: [] }], latencies: [[500]] },
      { servers: expect.arrayContaining([{ server: 1, fields: ['site'] }]) },
    ],
    [{ kind: 'PlaceClient', client: 11, place: { kind: 'server', server: 1 } }, { network: true }],
  ] as const)('notices %j before it has any effect', ([act, difference]) => {
    const variant = stateAt(withScript(scriptItemAt(500, act)), 500)
    expect(diffClusterStates(stateAt(DEFAULT_SCENARIO, 500), variant)).toMatchObject(difference)
  })

  test('ignores message serial numbers and RPC IDs', () => {
    const original = stateAt(DEFAULT_SCENARIO, 500)
    const inFlightMessages = original.inFlightMessages.map((flight) => ({
      ...flight,
      serial: flight.serial + 7,
      message: 'rpcId' in flight.message ? { ...flight.message, rpcId: 99 } : flight.message,
    }))
    expect(inFlightMessages.some(({ message }) => 'rpcId' in message)).toBe(true)
    expect(diffClusterStates(original, { ...original, inFlightMessages }).messages).toEqual([[], []])
  })

  test('lists messages that exist in only one run', () => {
    const act: Intervention = { kind: 'TimeOut', server: serverId(1) }
    const { messages } = diffClusterStates(
      stateAt(DEFAULT_SCENARIO, 500),
      stateAt(withScript({ ...crash(1, 500), act }), 500),
    )
    expect(messages[0]).toEqual([])
    expect(messages[1].map(({ from, to }) => [from, to])).toEqual([2, 3, 4, 5].map((to) => [1, to]))
  })
})

describe('two runs', () => {
  test('diverge at the change', () => {
    const { times } = findRunDifferences(DEFAULT_SCENARIO, withScript(crash(3, 500)), millis(2000))
    expect(times[0]).toBe(millis(500))
    expect(times.length).toBeGreaterThan(1)
  })

  test('never diverge without a change', () => {
    for (const { scenario } of SCENARIO_LIBRARY.slice(0, 6))
      expect(
        findRunDifferences(scenario, { ...scenario, script: [...scenario.script] }, millis(1500)),
      ).toEqual({ times: [], lags: [] })
  })

  test('never diverge before the change in library scenarios', { tags: 'slow' }, () => {
    for (const { scenario } of SCENARIO_LIBRARY.filter((_, i) => i % 3 === 0)) {
      const at = millis(400)
      const item: ScriptItem = { at, skip: 0, act: { kind: 'Isolate', server: serverId(1) } }
      const script = rescheduleScriptItem([...scenario.script, item], item, at)
      const [first = at] = findRunDifferences(scenario, { ...scenario, script }, millis(1000)).times
      expect(first).toBeGreaterThanOrEqual(at)
    }
  })
})

describe('script changes', () => {
  const script = [crash(1, 100), crash(2, 300)]

  test('are the interventions that only one script contains', () => {
    const added = crash(3, 200)
    const other = { script: [script[0] as ScriptItem, added, { ...(script[1] as ScriptItem), skip: 4 }] }
    expect(findScriptItemsOnlyInFirstRun(other, { script })).toEqual([added])
    expect(findScriptItemsOnlyInFirstRun({ script }, other)).toEqual([])
  })

  test('do not include the order of the settings, which a reload can change', () => {
    const settings = Object.fromEntries(Object.entries(DEFAULT_SCENARIO.settings).reverse()) as never
    expect(findDivergenceTime(DEFAULT_SCENARIO, { ...DEFAULT_SCENARIO, settings })).toBe(Infinity)
  })

  test('can be moved past other interventions', () => {
    const [first, second] = script as [ScriptItem, ScriptItem]
    expect(rescheduleScriptItem(script, first, millis(400))).toEqual([second, { ...first, at: millis(400) }])
    expect(rescheduleScriptItem(script, second, millis(50))).toEqual([{ ...second, at: millis(50) }, first])
  })
})

test('divides a run into periods by who leads', () => {
  const condition = (
    ms: number,
    server: number,
    role: 'leader' | 'follower',
    state: 'up' | 'down',
    term = 1,
  ) => ({
    event: ms,
    at: millis(ms),
    server: serverId(server),
    role,
    term,
    state,
  })
  const conditions = [
    condition(0, 1, 'follower', 'up'),
    condition(0, 2, 'follower', 'up'),
    condition(100, 1, 'leader', 'up'),
    condition(200, 1, 'leader', 'down'),
    condition(350, 2, 'leader', 'up', 2),
  ]
  expect(listLeaderPeriods(conditions)).toEqual([
    { leader: null, from: 0, isStartKnown: true },
    { leader: { server: 1, term: 1 }, from: millis(100), isStartKnown: true },
    { leader: null, from: millis(200), isStartKnown: true },
    { leader: { server: 2, term: 2 }, from: millis(350), isStartKnown: true },
  ])
  // Once old records are evicted, only each server's last status is left of them.
  expect(listLeaderPeriods(conditions.slice(3))).toEqual([
    { leader: { server: 2, term: 2 }, from: millis(350), isStartKnown: false },
  ])
})
