import { expect, test } from 'vitest'
import { TraceReplay } from '../../../analysis/trace/playing/replay.ts'
import { TraceParser } from '../../../analysis/trace/reading/reading.ts'
import { InMemoryTraceWriter } from '../../../analysis/trace/testing/test-kit.ts'
import { millis, serverId } from '../../../core/base/ids.ts'
import { validateScenario } from '../../../core/scenario/validate.ts'
import { runTo } from '../../../core/simulation/position.ts'
import type { Setup } from '../../../core/simulation/script.ts'
import { at, firstLeader, put, setupOf } from '../../../core/simulation/testing/test-kit.ts'
import { World } from '../../../core/simulation/world.ts'
import { convertTraceToScenario } from './as-scenario.ts'

const original = setupOf({
  servers: 3,
  script: [
    ...firstLeader,
    at(100, put('1')),
    at(150, { kind: 'Isolate', server: 3 }),
    at(160, put('2')),
    at(300, { kind: 'Heal' }),
    at(400, { kind: 'Crash', server: 2 }),
    at(450, { kind: 'Restart', server: 2 }),
  ],
})

function replayOf(setup: Setup): TraceReplay {
  const world = new World(setup)
  const writer = new InMemoryTraceWriter(world)
  world.trace = writer
  runTo(world, millis(600), null)
  writer.end()
  const reading = new TraceParser()
  for (const line of writer.lines) reading.take(line)
  return new TraceReplay(reading.end())
}

test('the servers take snapshots of as many entries', () => {
  const { settings, script } = original
  const compacting = setupOf({ settings: { ...settings, snapshotAt: 2 }, script })
  expect(convertTraceToScenario(replayOf(compacting)).scenario.settings.snapshotAt).toBe(2)
  expect(convertTraceToScenario(replayOf(original)).scenario.settings.snapshotAt).toBe(0)
})

test('a change of members is noticed, though a trace does not say who they are', () => {
  const change = { kind: 'ChangeMembers', add: [serverId(4)], remove: [] } as const
  const script = [...firstLeader, at(100, change)]
  expect(convertTraceToScenario(replayOf(setupOf({ script }))).changesMembers).toBe(true)
})

test('the same faults and commands at the same times lead a correct Raft to the same logs', () => {
  const { scenario, isWhole, changesMembers } = convertTraceToScenario(replayOf(original))
  expect({ isWhole, changesMembers }).toEqual({ isWhole: true, changesMembers: false })
  expect(validateScenario(scenario)).toMatchObject({ ok: true })
  const kinds = scenario.script.map(({ act }) => act.kind)
  expect(kinds.filter((kind) => kind !== 'Cut' && kind !== 'Mend')).toEqual([
    'TimeOut',
    'Command',
    'Command',
    'Crash',
    'Restart',
  ])
  const again = new World(scenario)
  runTo(again, millis(600), null)
  const logs = again.hosts.map(({ server }) => server.log.buffer.map(({ command }) => command))
  expect(logs[0]).toMatchObject([{ kind: 'NoOp' }, { kind: 'Put', value: '1' }, { kind: 'Put', value: '2' }])
  expect(logs).toEqual([logs[0], logs[0], logs[0]])
})
