import { describe, expect, it } from 'vitest'
import { analyzeClusterProgress } from '#analysis/ask/ask.ts'
import { SimulationForkPoint } from '#analysis/ask/forked-simulation.ts'
import { type LibraryEntry, SCENARIO_LIBRARY } from '#content/library/library.ts'
import { describeFact } from '#content/narration/facts/describe-fact.ts'
import { explainWhetherClusterCanProgress } from '#content/narration/futures/answers.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { clientId, millis } from '../../base/ids.ts'
import type { Unbranded } from '../../raft/testing/server-test-bench.ts'
import { DEFAULT_SCENARIO } from '../../scenario/scenario.ts'
import { findSettingsWarnings } from '../../scenario/settings/warnings.ts'
import { SITE_PRESETS } from '../../scenario/site-presets.ts'
import { validateScenario } from '../../scenario/validate.ts'
import { advanceWorldTo } from '../history/position.ts'
import type { Intervention, ScriptItem } from '../model/script.ts'
import {
  scriptItemAt as at,
  ELECT_S1_SCRIPT,
  clientPutIntervention as put,
  RecordingTestSimulation,
} from '../testing/observed-run.ts'
import { World } from '../world.ts'

type Act = Unbranded<Intervention>

const TWO_SITES = at(0, { kind: 'SetSites', ...SITE_PRESETS.twoDataCenters.layout })
const THREE_REGIONS = at(0, { kind: 'SetSites', ...SITE_PRESETS.threeRegions.layout })

const inSite = (site: string, client = 11): Act => ({
  kind: 'PlaceClient',
  client,
  place: { kind: 'site', site },
})
const nextTo = (server: number): Act => ({
  kind: 'PlaceClient',
  client: 11,
  place: { kind: 'server', server },
})
const setLink = (from: number, to: number, ms: number): Act => ({
  kind: 'SetLink',
  from,
  to,
  settings: { latencyMin: millis(ms), latencyMax: millis(ms), loss: 0, duplicate: 0, reorder: 0 },
})

const simulate = (script: readonly ScriptItem[], settings = {}, servers = 5) =>
  new RecordingTestSimulation({ servers, script, settings: { noOp: true, ...settings } })
const answerTimes = (run: RecordingTestSimulation) =>
  run.factsOfKind('ClientAnswered').map(({ took }) => took / 1000)
const serversBySite = ({ world }: RecordingTestSimulation) =>
  world.network.topology.sites.map(({ servers }) => servers.join('')).join('|')
/** Lists the servers to which the link from a node is cut. */
const cutFrom = ({ world }: RecordingTestSimulation, node: number) =>
  world
    .ids()
    .filter((id) => world.network.isCut(node, id))
    .join('')

describe('two data centers, with a write before and after leadership moves from S1 to S4', () => {
  const writes = (setup: readonly ScriptItem[]) =>
    answerTimes(
      simulate(
        [
          ...setup,
          ...ELECT_S1_SCRIPT,
          at(200, put('1')),
          at(400, { kind: 'Transfer', server: 1, to: 4 }),
          at(800, put('2', 4)),
        ],
        { latencyMin: 500, latencyMax: 500 },
      ).until(1000),
    )
  const slowLinks = [1, 2, 3].flatMap((a) =>
    [4, 5].flatMap((b) => [at(0, setLink(a, b, 10)), at(0, setLink(b, a, 10))]),
  )

  it.each<[string, readonly ScriptItem[], number, number]>([
    ['no place', [], 2, 21],
    ['a client next to S1', [at(0, nextTo(1))], 2, 40],
    ['a client next to S4', [at(0, nextTo(4))], 21, 21],
  ])('take the round trips of slow links with %s', (_, place, first, second) => {
    expect(writes([...slowLinks, ...place]).map(Math.round)).toEqual([first, second])
  })

  it.each([
    ['East', 2, 40],
    ['West', 21, 21],
  ])('take the same time, within the jitter, with sites and a client in %s', (site, ...expected) => {
    const errors = writes([TWO_SITES, at(0, inSite(site))]).map((ms, i) =>
      Math.abs(ms / (expected[i] ?? 0) - 1),
    )
    expect(errors).toHaveLength(2)
    expect(Math.max(...errors)).toBeLessThan(0.1)
  })
})

describe('a client during a partition that leaves the leader in the minority', () => {
  const partition = at(200, {
    kind: 'Partition',
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
  })
  const script = (...place: ScriptItem[]) => [...place, ...ELECT_S1_SCRIPT, partition, at(200, put('1'))]

  it('is answered by the majority if it has no place, or is on that side', () => {
    expect(answerTimes(simulate(script()).until(5000))).toHaveLength(1)
    expect(answerTimes(simulate(script(at(0, nextTo(4)))).until(5000))).toHaveLength(1)
  })

  it('cannot reach the majority from the minority side until the network heals', () => {
    const run = simulate([...script(at(0, nextTo(2))), at(5000, { kind: 'Heal' })]).until(4999)
    expect(answerTimes(run)).toEqual([])
    const lost = run.factsOfKind('MessageLost').filter(({ from }) => from === 11)
    expect(new Set(lost.map(({ to, why }) => `${to} ${why}`))).toEqual(new Set(['3 Cut', '4 Cut', '5 Cut']))
    expect(lost.map((fact) => describeFact(fact).summary[1])).toContain(
      sourceText('networkCut', { sender: 'C1', recipient: 'S3' }),
    )
    expect(answerTimes(run.until(7000))).toHaveLength(1)
  })

  it('loses a request that is in flight when the partition begins', () => {
    const run = simulate([at(0, nextTo(1)), at(199, put('1', 3)), partition]).until(230)
    expect(run.end(11, 3, 1)?.how).toBe('lost')
  })
})

describe('sites', () => {
  it.each([
    [1, '1||'],
    [3, '1|2|3'],
    [5, '12|34|5'],
    [9, '123|456|789'],
  ])('divide %i servers evenly', (servers, expected) => {
    expect(serversBySite(simulate([THREE_REGIONS], {}, servers).until(1))).toBe(expected)
  })

  it('give a new server the smallest site, and cut it off if that site is disconnected', () => {
    const add = at(2, { kind: 'ChangeMembers', add: [6], remove: [] })
    const run = simulate([TWO_SITES, at(1, { kind: 'DisconnectSite', site: 'West' }), add]).until(2)
    expect([serversBySite(run), cutFrom(run, 6)]).toEqual(['123|456', '123'])
  })

  it('set the latency of each link, unless it has its own settings', () => {
    const run = simulate([
      TWO_SITES,
      at(0, { kind: 'MoveServer', server: 3, site: 'West' }),
      at(0, { kind: 'SetSiteLatency', site: 'West', other: 'East', latency: millis(50) }),
      at(0, setLink(1, 5, 7)),
      ...ELECT_S1_SCRIPT,
    ]).until(1)
    const near = (ms: number) => expect.toSatisfy((actual: number) => Math.abs(actual - ms) <= ms / 10)
    expect(run.flights.map(({ arrivesAt, sentAt }) => (arrivesAt - sentAt) / 1000)).toEqual([
      near(0.5),
      near(50),
      near(50),
      7,
    ])
  })

  it('crash and restart as a whole', () => {
    const run = simulate([
      TWO_SITES,
      at(1, { kind: 'CrashSite', site: 'East' }),
      at(2000, { kind: 'RestartSite', site: 'East' }),
    ])
    expect(run.until(1999).world.hosts.map(({ up }) => up)).toEqual([false, false, false, true, true])
    expect(run.factsOfKind('BecameLeader')).toEqual([])
    expect(run.until(3000).leaders()).toHaveLength(1)
  })

  it.each<[Act, string, string]>([
    [{ kind: 'ReconnectSite', site: 'Virginia' }, '5', 'Ireland'],
    [{ kind: 'MoveServer', server: 3, site: 'Virginia' }, '45', 'Virginia,Ireland'],
    [{ kind: 'Mend', from: 1, to: 3 }, '45', 'Ireland'],
    [{ kind: 'Partition', groups: [[2]] }, '2', ''],
    [{ kind: 'Heal' }, '', ''],
    [{ kind: 'SetSites', sites: [], latencies: [] }, '', ''],
  ])('with two of three disconnected, handle %j', (act, cut, disconnected) => {
    const failures = ['Virginia', 'Ireland'].map((site) => at(1, { kind: 'DisconnectSite', site }))
    const run = simulate([THREE_REGIONS, ...failures, at(2, act)])
    expect(cutFrom(run.until(1), 1)).toBe('345')
    expect([cutFrom(run.until(2), 1), run.world.network.topology.disconnected.join()]).toEqual([
      cut,
      disconnected,
    ])
  })

  it.each<[Act, string]>([
    [{ kind: 'DisconnectSite', site: 'West' }, '123'],
    [{ kind: 'Partition', groups: [[1, 2]] }, '12'],
    [{ kind: 'Isolate', server: 1 }, '1'],
    [{ kind: 'Isolate', server: 4 }, ''],
  ])('cut a client in West off after %j', (act, cut) => {
    const run = simulate([TWO_SITES, at(0, inSite('West')), at(1, act)]).until(1)
    expect([cutFrom(run, 11), cutFrom(run, 12)]).toEqual([cut, ''])
  })

  it('cut off a client at a disconnected site without servers, and drop its place when the site is gone', () => {
    const disconnect = at(1, { kind: 'DisconnectSite', site: 'Ireland' })
    const run = simulate([THREE_REGIONS, at(0, inSite('Ireland')), disconnect, at(2, TWO_SITES.act)], {}, 2)
    expect(cutFrom(run.until(1), 11)).toBe('12')
    expect([cutFrom(run.until(2), 11), run.world.network.topology.clients[clientId(11)]]).toEqual([
      '',
      undefined,
    ])
  })

  // The client's round trip to the leader, plus the leader's round trip to the farthest server of its nearest quorum.
  it.each([
    [1, 1 + 60],
    [3, 60 + 60],
    [5, 80 + 80],
  ])('make a workload in Virginia wait for leader S%i about %i ms', (server, expected) => {
    const run = simulate(
      [
        THREE_REGIONS,
        at(0, inSite('Virginia', 12)),
        at(0, { kind: 'TimeOut', server }),
        at(500, { kind: 'Change', settings: { clientRate: 10 } }),
      ],
      { electionTimeoutMin: millis(1000), electionTimeoutMax: millis(2000), clientTimeout: millis(1000) },
    )
    const times = answerTimes(run.until(3000)).sort((a, b) => a - b)
    expect(Math.abs((times[times.length >> 1] ?? 0) / expected - 1)).toBeLessThan(0.05)
  })
})

it('lets Ask test the cluster, even if the client is cut off from the leader', () => {
  const { world } = simulate([
    TWO_SITES,
    at(0, inSite('West')),
    ...ELECT_S1_SCRIPT,
    at(100, { kind: 'DisconnectSite', site: 'West' }),
  ]).until(110)
  const analysis = analyzeClusterProgress(new SimulationForkPoint(world.setup, world.snapshot()))
  expect(analysis.recoveryPlan?.actions).toEqual([])
  expect(JSON.stringify(explainWhetherClusterCanProgress(analysis))).toContain(
    sourceText('clientWasMoved', { server: 'S1' }),
  )
})

it.each([
  ['two-data-centers', 0],
  ['three-zones', 1],
])('%s commits without its second site, and has %i leaders without its first', (id, leaders) => {
  const world = new World((SCENARIO_LIBRARY.find((entry) => entry.id === id) as LibraryEntry).scenario)
  advanceWorldTo(world, millis(160))
  expect([world.hosts.filter(({ up }) => up).length, world.hosts[0]?.server.store.get('x')]).toEqual([3, '1'])
  advanceWorldTo(world, millis(1000))
  expect(world.hosts.filter(({ up, server }) => up && server.role === 'leader')).toHaveLength(leaders)
})

describe('timing warnings', () => {
  const warnings = (script: readonly ScriptItem[], servers = 5, settings = {}) => {
    const { world } = simulate(script, settings, servers).until(1)
    return findSettingsWarnings(world.settings, [], world.network.topology).map(({ sentence }) => sentence)
  }

  it('name the slowest pair of sites that have servers', () => {
    const tooShort = (text: string) =>
      expect.stringMatching(new RegExp(`^The latency ${text}.*should be several times the round-trip time`))
    expect(warnings([THREE_REGIONS])).toContainEqual(tooShort('between Oregon and Ireland is 65 ms'))
    expect(warnings([THREE_REGIONS], 2)).toContainEqual(tooShort('between Virginia and Oregon is 30 ms'))
  })

  it('do not blame the sites for other problems', () => {
    expect(warnings([TWO_SITES])).toEqual([])
    expect(warnings([TWO_SITES], 5, { heartbeatInterval: millis(400) })).toEqual([
      expect.stringMatching(/^Heartbeats are sent/),
    ])
  })

  it('count the distance of a client only if it has a place', () => {
    const isAboutClients = (sentence: string) => sentence.includes('Clients try another server')
    expect(warnings([THREE_REGIONS]).some(isAboutClients)).toBe(false)
    expect(warnings([THREE_REGIONS, at(0, inSite('Ireland'))]).some(isAboutClients)).toBe(true)
  })
})

const site = (name: string, ...servers: number[]) => ({ name, servers })
const square = [
  [1, 2],
  [2, 1],
]

it.each<[Act, string]>([
  [{ kind: 'SetSites', sites: [site('A'), site('A')], latencies: square }, 'Two sites are named “A”'],
  [{ kind: 'SetSites', sites: [site('A', 1), site('B', 1)], latencies: square }, 'S1 is listed twice'],
  [{ kind: 'SetSites', sites: [site('A')], latencies: square }, 'one row and one column for each site'],
  [
    {
      kind: 'SetSites',
      sites: [site('A'), site('B')],
      latencies: [
        [1, 2],
        [3, 1],
      ],
    },
    'between A and B must be the same',
  ],
  [{ kind: 'CrashSite', site: 'Wets' }, 'There is no site named “Wets”'],
  [nextTo(6), 'There is no S6'],
])('rejects %j', (act, error) => {
  expect(validateScenario({ ...DEFAULT_SCENARIO, script: [TWO_SITES, at(1, act)] })).toEqual({
    ok: false,
    sentence: expect.stringContaining(error),
  })
})
