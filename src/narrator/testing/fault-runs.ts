// Runs for `caption-state.test.ts`: random ones, and a scripted one for each sentence.

import { millis } from '#core/base/ids.ts'
import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { findScenarioIssue } from '#core/scenario/validate.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { scriptItemAt } from '#core/simulation/testing/observed-run.ts'
import {
  type Act,
  change,
  crash,
  cut,
  disk,
  ELECT_S1,
  hold,
  pause,
  put,
  restart,
  resume,
  type Step,
  shortRun,
  slowLink,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { World } from '#core/simulation/world.ts'

const HEAL: Act = { kind: 'Heal' }
const send = (server: number, value = 1): Act => ({
  kind: 'Command',
  server,
  command: { kind: 'Put', key: 'x', value: String(value) },
  once: true,
})
const isolate = (server: number): Act => ({ kind: 'Isolate', server })
const set = (settings: (Act & { kind: 'Change' })['settings']): Act => ({ kind: 'Change', settings })
const setClock = (server: number, rate: number): Act => ({ kind: 'SetClock', server, rate })
const setTimeouts = (minMs: number, maxMs: number) =>
  set({ electionTimeoutMin: millis(minMs), electionTimeoutMax: millis(maxMs) })
const setLatency = (minMs: number, maxMs: number) =>
  set({ latencyMin: millis(minMs), latencyMax: millis(maxMs) })
const setLoss = (percent: number) => set({ loss: percent * 10_000 })
const lossyLink = (from: number, to: number, percent: number): Act => ({
  kind: 'SetLink',
  from,
  to,
  settings: {
    latencyMin: millis(10),
    latencyMax: millis(15),
    loss: percent * 10_000,
    duplicate: 0,
    reorder: 0,
  },
})
const sendFive = (server: number, first = 1) => [0, 1, 2, 3, 4].map((i) => send(server, first + i))
/** S1 leads from 21 ms on. */
const run = (servers: number, ...steps: Step[]) => shortRun({ servers }, ELECT_S1, ...steps)
const REMOVE_CRASHED_S3: Step[] = [
  [50, crash(3), send(1)],
  [100, change([], [3])],
]

/** Between them, these reach every sentence about the state of a cluster. */
export const SCRIPTED_RUNS = {
  'one server': run(1),
  'no fault': run(3),
  'a removed server': run(4, [50, send(1)], [100, { kind: 'ChangeMembers', add: [], remove: [4] }]),
  'one cut link with CheckQuorum': run(3, [50, set({ checkQuorum: true }), cut(1, 2), cut(2, 1)]),
  'a follower that is down': run(3, [50, crash(3)]),
  'a workload': run(3, [50, set({ clientRate: 20 })]),
  'a workload that outruns the log': run(5, [
    50,
    setLatency(10, 15),
    set({ clientRate: 100, snapshotAt: 10 }),
  ]),
  'a long catch-up under a workload': run(
    3,
    [50, crash(3), set({ clientRate: 50, maxEntries: 2 })],
    [620, restart(3)],
  ),
  'a follower that misses a command': run(3, [50, crash(3), send(1)]),
  'a paused follower that misses many': run(3, [50, pause(3), ...sendFive(1)]),
  'a missed command and a bug': shortRun({ settings: { voteTwice: true } }, ELECT_S1, [
    50,
    crash(3),
    send(1),
  ]),
  'a missed command and a lost disk': run(
    3,
    [40, { kind: 'RestartWithout', server: 2, loses: 'disk' }],
    [50, crash(3), send(1)],
  ),
  'a missed command and a one-way cut': run(3, [50, crash(3), cut(3, 1), send(1)]),
  'a commit that no running server knows of': run(3, [50, send(1)], [81, crash(1), crash(2)]),
  'a command that was lost long ago': run(
    3,
    [50, isolate(1), send(1), timeOut(2)],
    ...[100, 150, 200, 250].map((ms): Step => [ms, ...sendFive(2, ms)]),
    [300, HEAL],
  ),
  'a slow follower': run(3, [50, slowLink(3, 1, 3000), crash(2), send(1)]),
  'an isolated follower': run(5, [50, isolate(5), send(1)]),
  'an isolated leader': run(3, [50, isolate(1), send(1)]),
  'an isolated leader with many entries': run(3, [50, isolate(1), ...sendFive(1)]),
  'a paused leader': run(3, [50, pause(1)]),
  'two leaders without a majority': run(3, [50, isolate(1), timeOut(2)], [100, crash(3)]),
  'a leader that hears nobody': run(3, [50, cut(2, 1), cut(3, 1)]),
  'a candidate that reaches nobody': run(3, [50, crash(1), cut(2, 3), cut(2, 1)]),
  'a leader without followers': run(3, [50, crash(2), crash(3), send(1)]),
  'every server down': run(3, [50, crash(1), crash(2), crash(3)]),
  'too few servers, of which one is paused': run(3, [50, crash(1), pause(2)]),
  'too few servers and a cut': run(3, [50, crash(1), crash(2), isolate(3)]),
  'an even split': run(4, [50, { kind: 'Partition', groups: [[1, 2]] }]),
  'a stray entry': run(3, [50, isolate(1), send(1), timeOut(2)], [200, HEAL]),
  'many stray entries': run(3, [50, isolate(1), ...sendFive(1), timeOut(2)], [200, HEAL]),
  'a stray entry on a crashed server': run(3, [50, isolate(1), send(1), timeOut(2)], [200, crash(1), HEAL]),
  'an entry from an earlier term': run(3, [50, send(1)], [61, crash(1)], [100, timeOut(2)]),
  'a commit that the new leader missed': run(3, [50, send(1)], [81, crash(1), timeOut(2)]),
  'a commit without a reply': run(
    3,
    [50, send(1)],
    [61, crash(1)],
    [100, timeOut(2), restart(1)],
    [150, send(2, 2)],
  ),
  'a lost command': run(3, [50, isolate(1), send(1), timeOut(2)], [100, send(2, 2)], [200, HEAL]),
  'a doomed entry on a crashed server': run(
    3,
    [50, isolate(1), send(1), timeOut(2)],
    [200, crash(1), HEAL, send(2, 2)],
  ),
  'a command to a crashed server': run(3, [50, crash(3), send(3)]),
  'the same with a bug': shortRun({ settings: { voteTwice: true } }, ELECT_S1, [50, crash(3), send(3)]),
  'a patient client': run(3, [50, set({ clientTimeout: millis(9000) }), crash(3), put(3)]),
  'a held command': run(3, [50, send(1), hold(11, 1, 1)]),
  'a held reply': run(3, [50, send(1)], [85, hold(1, 11, 1)]),
  'held vote requests': run(3, [5, hold(1, 2, 1), hold(1, 3, 1)]),
  'a little loss': run(3, [50, setLoss(1)]),
  'stalled disks on a majority': run(3, [
    50,
    ...[2, 3].map((server) => ({ kind: 'StallDisk', server, duration: millis(2000) }) as const),
    send(1),
  ]),
  'a stalled disk': run(3, [50, { kind: 'StallDisk', server: 1, duration: millis(500) }, send(1)]),
  'one cut link': run(5, [100, cut(1, 2), cut(2, 1)]),
  'one cut link and a write': { ...run(3, [100, cut(1, 2), cut(2, 1), send(1)]), seed: 2 },
  'a new server that is down': run(3, [50, send(1)], [150, change([4]), crash(4)]),
  'a server that hears nobody': run(3, [50, cut(1, 3), cut(2, 3)]),
  'lost votes': run(5, [50, setLoss(40)], [200, crash(1)]),
  'lossy links': run(2, [50, lossyLink(1, 2, 80), lossyLink(2, 1, 80)]),
  'a slow network': run(3, [50, setLatency(300, 400)]),
  'slow disks': run(3, [50, set({ diskLatency: millis(300) }), crash(1)]),
  'rare heartbeats': run(3, [50, set({ heartbeatInterval: millis(400) })]),
  'heartbeats every second': run(3, [50, setTimeouts(500, 800), set({ heartbeatInterval: millis(1000) })]),
  'a leader with slow links': run(3, [
    50,
    ...[2, 3].flatMap((id) => [slowLink(1, id, 70), slowLink(id, 1, 70)]),
  ]),
  'a second change while the first cannot be committed': run(
    3,
    [50, send(1)],
    [150, crash(2), crash(3), change([], [3])],
    [200, change([], [2])],
  ),
  'a change before any command': run(3, [50, change([], [3])]),
  'equal timeouts': run(3, [50, setTimeouts(150, 150)], [200, crash(1)]),
  'a fast clock': run(3, [50, setClock(2, 20_000)]),
  'a slow clock': run(3, [100, setClock(1, 10)]),
  'short timeouts beside a harmless partition': run(5, [
    100,
    { kind: 'Partition', groups: [[1, 2]] },
    setTimeouts(10, 60),
  ]),
  'a link that is cut one way': run(3, [50, cut(2, 1)]),
  'a paused leader without a successor': run(2, [50, pause(1)]),
  'a minority with PreVote': run(5, [50, set({ preVote: true }), { kind: 'Partition', groups: [[4, 5]] }]),
  'split votes by chance': {
    ...FRESH_SCENARIO,
    script: [scriptItemAt(701.43, { kind: 'Partition', groups: [[3, 4]] }), scriptItemAt(963.736, crash(3))],
  },
  'harmless faults': run(3, [
    50,
    cut(2, 3),
    slowLink(3, 2, 90),
    disk(3, 5),
    setClock(2, 500),
    set({ reorder: 10_000 }),
  ]),
  'a bearable latency': run(3, [50, setLatency(60, 65)]),
  'the only server waits for its disk': run(1, [135, disk(1, 200), setTimeouts(10, 40)], [670, send(1)]),
  'a short timer that outlives its setting': shortRun(
    { seed: 1254, servers: 2, settings: { latencyMax: millis(15), noOp: true } },
    ELECT_S1,
    [100, setTimeouts(40, 40)],
    [600, setTimeouts(150, 150)],
  ),
  'pre-votes after a link is restored': shortRun(
    { seed: 1525, servers: 4, settings: { latencyMax: millis(15), preVote: true } },
    ELECT_S1,
    [100, cut(1, 2), cut(2, 1)],
    [115, { kind: 'Partition', groups: [[1, 2]] }],
    [150, setTimeouts(40, 40)],
    [160, HEAL],
  ),
  'a cut between followers, and slow disks': run(3, [
    50,
    cut(2, 3),
    cut(3, 2),
    set({ diskLatency: millis(60) }),
  ]),
  'a link that loses everything': run(3, [50, lossyLink(2, 1, 100)]),
  'rare heartbeats and some loss': run(3, [100, setLoss(40), set({ heartbeatInterval: millis(400) })]),
  'total loss': run(3, [50, setLoss(100)]),
  'a removed follower returns without a majority': run(3, ...REMOVE_CRASHED_S3, [250, crash(1), restart(3)]),
  'a removed follower returns to members that are cut apart': run(3, ...REMOVE_CRASHED_S3, [
    250,
    cut(1, 2),
    cut(2, 1),
    restart(3),
  ]),
  'a member and a removed server are down': run(3, ...REMOVE_CRASHED_S3, [250, crash(1)]),
  'too few servers and heavy loss': run(3, [50, crash(1), crash(2), setLoss(70)]),
  'too few servers, of which one is paused and isolated': run(2, [50, pause(2), isolate(2)]),
  'a joint change without a new majority': run(
    3,
    [50, set({ membership: 'joint', preVote: true }), send(1)],
    [150, isolate(3), change([], [2])],
  ),
  'a removal that total loss holds up': run(5, [100, setLoss(100)], [200, change([], [5])]),
  'three fast clocks': run(3, [50, ...[1, 2, 3].map((id) => setClock(id, 20_000))]),
} satisfies Record<string, SimulationConfig>

/** Returns a run of 1 to 9 servers with a few of the actions that a server, link, message or setting offers. */
export function createRandomRun(seed: number): SimulationConfig {
  const random = new RandomSequence(seed, RandomPurpose.Search, 0)
  const settings = {
    latencyMax: millis(15),
    noOp: random.chance(25),
    preVote: random.chance(15),
    checkQuorum: random.chance(15),
  }
  let setup = shortRun({ seed, servers: random.between(1, 9), settings }, ELECT_S1)
  // The gaps interrupt each stage of replication.
  for (let ms = 100, left = random.between(1, 6); left > 0; left--, ms += random.pick([5, 15, 35, 500])) {
    const world = new World(setup)
    while (world.nextAt() < millis(ms)) world.advance()
    const acts = random.pick(listActions(world, random))
    setup = { ...setup, script: [...setup.script, ...acts.map((act) => scriptItemAt(ms, act))] }
  }
  return setup
}

function listActions(world: World, random: RandomSequence): Act[][] {
  const ids = world.ids()
  const leader = world.hosts.find(({ server }) => server.role === 'leader')?.id ?? 1
  const server = random.chance(50) ? leader : random.pick(ids)
  const peer = (server % ids.length) + 1
  const command = [send(leader, world.interventionCount)]
  const onServer: Act[] = [
    crash(server),
    restart(server),
    pause(server),
    resume(server),
    timeOut(server),
    isolate(server),
    setClock(server, random.pick([250, 500, 2000, 4000])),
    disk(server, random.pick([20, 200])),
    send(server, world.interventionCount),
    { kind: 'Command', server, command: { kind: 'Get', key: 'x' } },
    { kind: 'Heartbeat', server: leader },
    { kind: 'Transfer', server: leader, to: peer },
    { kind: 'StallDisk', server, duration: millis(1000) },
    { kind: 'RestartWithout', server, loses: random.pick(['vote', 'disk'] as const) },
    { kind: 'RestartWithoutTail', server, count: 1 },
    { kind: 'ChangeMembers', add: [], remove: [server] },
    { kind: 'ChangeMembers', add: [server], remove: [] },
    { kind: 'AddLearner', server },
  ]
  const onCluster = [
    HEAL,
    setLoss(random.pick([5, 20, 40, 70, 100])),
    setLatency(random.pick([10, 80]), random.pick([100, 400])),
    setTimeouts(random.pick([10, 40]), random.pick([40, 60])),
    setTimeouts(150, 150),
    set({ heartbeatInterval: millis(random.pick([160, 400])) }),
    set({ reorder: 500_000, duplicate: 200_000 }),
  ]
  const onLink: Act[][] = [
    [cut(server, peer)],
    [cut(peer, server)],
    [cut(server, peer), cut(peer, server)],
    [{ kind: 'Mend', from: server, to: peer }],
    [slowLink(server, peer, 300)],
    [lossyLink(server, peer, 70)],
    [{ kind: 'Partition', groups: [[server, peer]] }],
  ]
  const onMessage = world.network.inFlight.first(1).flatMap(({ id: message }): Act[] => [
    { kind: 'Drop', message },
    { kind: 'Duplicate', message },
    { kind: 'Deliver', message },
    { kind: 'Delay', message, by: millis(200) },
  ])
  const single = [...onServer, ...onCluster, ...onMessage].map((act) => [act])
  return [...single, ...(ids.length > 1 ? onLink : []), ...Array<Act[]>(9).fill(command)]
}

/** The fuzzers also make interventions that no file can hold, such as cutting a server off from itself. */
export function dropInvalidActs(scenario: Scenario): Scenario {
  const script: Scenario['script'][number][] = []
  for (const item of scenario.script)
    if (findScenarioIssue({ ...scenario, script: [...script, item] }) === null) script.push(item)
  return { ...scenario, script }
}
