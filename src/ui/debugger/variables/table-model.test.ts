// @module-tag long/variables

import { dequal } from 'dequal'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { bugFuzzPlans, safeFuzzPlans } from '#core/check/testing/fuzz-plans.ts'
import { runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { copyHost, crashHost, type Host } from '#core/simulation/cluster/host.ts'
import { World } from '#core/simulation/world.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { SimulationWorkerSession } from '#engine/worker/session.ts'
import { buildVariableCells, listVariableGroups, type StateCell } from './table-model.ts'

function openScenario(scenario: Scenario): (eventCount: number) => Frame {
  const session = new SimulationWorkerSession(() => 0)
  session.load({ scenario, epoch: 1 })
  const window = { first: 'head', columns: 1 } as const
  return (eventCount) => session.frame({ position: { kind: 'events', eventCount }, window, lastDelta: 0 })
}

/** Returns the table's cells by address, such as "S1 currentTerm" or "S2 nextIndex on S1". */
function readCells(frame: Frame): Map<string, StateCell> {
  const cells = new Map<string, StateCell>()
  const groups = listVariableGroups(frame, false)
  const columns = groups.flatMap(({ names, leader }) =>
    names.map((name) => (leader === null ? name : `${name} on S${leader.id}`)),
  )
  for (const server of frame.servers) {
    for (const [i, cell] of buildVariableCells(frame, groups, server, false).entries())
      if (cell.text !== '') cells.set(`S${server.id} ${columns[i]}`, cell)
  }
  return cells
}

/** The oracle: reads the same addresses straight from the simulated hosts. */
function readHosts(hosts: readonly Host[]): Map<string, string> {
  const values = new Map<string, string>()
  for (const { id, up, server } of hosts) {
    values.set(`S${id} currentTerm`, `${server.currentTerm}`)
    values.set(`S${id} votedFor`, server.votedFor === null ? '–' : `S${server.votedFor}`)
    values.set(`S${id} commitIndex`, up ? `${server.commitIndex}` : 'lost')
    values.set(`S${id} lastApplied`, up ? `${server.lastApplied}` : 'lost')
    for (const peer of server.role === 'leader' ? server.peers : []) {
      values.set(`S${peer.id} nextIndex on S${id}`, `${peer.nextIndex}`)
      values.set(`S${peer.id} matchIndex on S${id}`, `${peer.matchIndex}`)
    }
  }
  return values
}

/** Reads every value of the running servers' state machines, by an address such as "S3 x". */
const readStores = (hosts: readonly Host[]): Map<string, string> =>
  new Map(
    hosts.flatMap(({ id, up, server }) =>
      [...(up ? server.store : [])].map(([key, value]) => [`S${id} ${key}`, value] as const),
    ),
  )

function crashAll(hosts: readonly Host[]): Host[] {
  const copies = hosts.map(copyHost)
  for (const host of copies) crashHost(host)
  return copies
}

test('in random runs, the table marks exactly what each event changed, however the event is reached', {
  tags: 'slow',
}, async () => {
  const seen = new Set<string>()
  const options = { seed: 27, numRuns: byTestSize({ full: 5, long: 20 }) }
  const plans = [...(await fc.sample(safeFuzzPlans, options)), ...(await fc.sample(bugFuzzPlans, options))]
  for (const plan of plans) {
    const { setup } = runFuzzPlan(plan, { mayBreak: true })
    const scenario = { ...DEFAULT_SCENARIO, ...setup }
    const [play, seek] = [openScenario(scenario), openScenario(scenario)]
    const world = new World(setup)
    const changesByEvent: Frame['changes'][] = []
    while (world.eventCount < 520) {
      const [before, serverCount] = [readHosts(world.hosts), world.hosts.length]
      const storesBefore = readStores(world.hosts)
      if (!world.advance()) break
      const frame = play(world.eventCount)
      if (frame.eventCount < world.eventCount) break
      changesByEvent[world.eventCount] = frame.changes
      const [after, afterCrash] = [readHosts(world.hosts), readHosts(crashAll(world.hosts))]
      const cells = readCells(frame)
      const wrong = [...after.keys()].filter((address) => !cells.has(address))
      for (const [address, cell] of cells) {
        const [name = '', variable = ''] = address.split(' ')
        const [old, value] = [before.get(address), after.get(address)]
        const isNewServer = Number(name.slice(1)) > serverCount && !address.includes(' on ')
        const expected = old === value || isNewServer ? undefined : (old ?? '')
        if (cell.before !== expected || (value === undefined ? !cell.isPlaceholder : cell.text !== value))
          wrong.push(address)
        if (variable === 'currentTerm' && !world.settings.forgetTerm && cell.isUnwritten)
          if (afterCrash.get(address) === value) wrong.push(`${address} is on disk`)
        const isPersistent = variable === 'currentTerm' || variable === 'votedFor'
        const isFaithful = !plan.settings.forgetTerm && !plan.settings.forgetVote
        if (isPersistent && isFaithful && !cell.isUnwritten && afterCrash.get(address) !== value)
          wrong.push(`${address} is not on disk`)
        if (cell.before !== undefined) seen.add(variable)
        if (cell.isUnwritten) seen.add(`unwritten ${variable}`)
      }
      // The logs undo these changes to show a state machine just before an entry is applied.
      const undone = readStores(world.hosts)
      for (const change of frame.changes) {
        if (change.name !== 'store') continue
        seen.add('key')
        if (change.before === null) undone.delete(`S${change.server} ${change.key}`)
        else undone.set(`S${change.server} ${change.key}`, change.before)
      }
      if (!dequal(undone, storesBefore)) wrong.push('state machines')
      expect(wrong, `seed ${plan.seed}, event ${world.event}`).toEqual([])
    }
    // Going backward restores keyframes, one of which is at exactly 256 events.
    for (const eventCount of [512, 300, 257, 256, 255, 40, 39].filter((n) => n < changesByEvent.length))
      expect(seek(eventCount).changes).toEqual(changesByEvent[eventCount])
  }
  expect([...seen].sort().join()).toBe(
    'commitIndex,currentTerm,key,lastApplied,matchIndex,nextIndex,unwritten currentTerm,unwritten votedFor,votedFor',
  )
})

const put = (ms: number, value: string): Scenario['script'][number] => ({
  at: millis(ms),
  skip: 0,
  act: { kind: 'Command', server: null, command: { kind: 'Put', key: 'x', value } },
})

const isolated: Scenario = {
  ...DEFAULT_SCENARIO,
  settings: { ...DEFAULT_SCENARIO.settings, clientRate: 0 },
  script: [
    { at: millis(1), skip: 0, act: { kind: 'TimeOut', server: serverId(1) } },
    put(100, '1'),
    { at: millis(600), skip: 0, act: { kind: 'Isolate', server: serverId(1) } },
    put(1200, '2'),
  ],
}

test('each of two leaders has its own nextIndex and matchIndex, the later term first', () => {
  const frame = openScenario(isolated)(1500)
  const leaders = listVariableGroups(frame, false).flatMap(({ leader }) => leader ?? [])
  expect(leaders.map(({ id, currentTerm }) => [id === 1, currentTerm > 1])).toEqual([
    [false, true],
    [true, false],
  ])
})

test.for([
  [{}, ['currentTerm', 'votedFor']],
  [{ forgetVote: true }, ['currentTerm']],
  [{ forgetTerm: true }, []],
] as const)('with the bugs %o, the variables that survive a crash are %o', ([bugs, names]) => {
  const frame = openScenario({ ...isolated, settings: { ...isolated.settings, ...bugs } })(0)
  const persistent = listVariableGroups(frame, false).filter(({ durability }) => durability === 'persistent')
  expect(persistent.flatMap((group) => group.names)).toEqual(names)
})

test('what a trace does not record is shown as unknown', () => {
  const frame = openScenario(isolated)(200)
  const servers = frame.servers.map((server) => ({ ...server, unrecorded: ['vote'] as const }))
  const source = { ...frame, servers, changes: [] }
  const groups = listVariableGroups(source, true)
  const rows = servers.map((server) => buildVariableCells(source, groups, server, true))
  expect(rows[1]?.map(({ text }) => text)).toEqual(['2', '?', '3', '?', '?', '?'])
})
