import { expect, test } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import {
  clientPutIntervention,
  createTestSimulationConfig,
  ELECT_S1_SCRIPT,
  scriptItemAt,
} from '#core/simulation/testing/observed-run.ts'
import { World } from '#core/simulation/world.ts'
import { TraceParser } from '../model/parsing/parser.ts'
import { TraceReplay } from '../model/replay/replay.ts'
import { InMemoryTraceWriter } from '../model/testing/helpers.ts'
import { convertTraceToScenario } from './trace-to-scenario.ts'

const original = createTestSimulationConfig({
  servers: 3,
  script: [
    ...ELECT_S1_SCRIPT,
    scriptItemAt(100, clientPutIntervention('1')),
    scriptItemAt(150, { kind: 'Isolate', server: 3 }),
    scriptItemAt(160, clientPutIntervention('2')),
    scriptItemAt(300, { kind: 'Heal' }),
    scriptItemAt(400, { kind: 'Crash', server: 2 }),
    scriptItemAt(450, { kind: 'Restart', server: 2 }),
  ],
})

function replayOf(setup: SimulationConfig): TraceReplay {
  const world = new World(setup)
  const writer = new InMemoryTraceWriter(world)
  world.observer = writer
  advanceWorldTo(world, millis(600), null)
  writer.end()
  const parser = new TraceParser()
  for (const line of writer.lines) parser.take(line)
  return new TraceReplay(parser.end())
}

test('infers the snapshot threshold', () => {
  const { settings, script } = original
  const compacting = createTestSimulationConfig({ settings: { ...settings, snapshotAt: 2 }, script })
  expect(convertTraceToScenario(replayOf(compacting)).scenario.settings.snapshotAt).toBe(2)
  expect(convertTraceToScenario(replayOf(original)).scenario.settings.snapshotAt).toBe(0)
})

test('detects membership changes', () => {
  const change = { kind: 'ChangeMembers', add: [serverId(4)], remove: [] } as const
  // A leader changes the configuration only after committing an entry in its own term.
  const script = [...ELECT_S1_SCRIPT, scriptItemAt(50, clientPutIntervention('1')), scriptItemAt(100, change)]
  expect(convertTraceToScenario(replayOf(createTestSimulationConfig({ script }))).changesMembers).toBe(true)
})

test('simulating the converted scenario reproduces the logs', () => {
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
  const resimulated = new World(scenario)
  advanceWorldTo(resimulated, millis(600), null)
  const logs = resimulated.hosts.map(({ server }) => server.log.buffer.map(({ command }) => command))
  expect(logs[0]).toMatchObject([{ kind: 'NoOp' }, { kind: 'Put', value: '1' }, { kind: 'Put', value: '2' }])
  expect(logs).toEqual([logs[0], logs[0], logs[0]])
})
