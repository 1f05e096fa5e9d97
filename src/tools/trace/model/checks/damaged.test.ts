import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  clientPutIntervention,
  createTestSimulationConfig,
  ELECT_S1_SCRIPT,
  scriptItemAt,
} from '#core/simulation/testing/observed-run.ts'
import { World } from '#core/simulation/world.ts'
import { InMemoryTraceWriter } from '../testing/helpers.ts'
import { listTraceFindings } from '../testing/trace-builders.ts'
import { toCourseLabFormat } from '../testing/transforms.ts'
import type { TraceOutputLine } from '../writing/trace-writer.ts'

function someTrace(): readonly TraceOutputLine[] {
  const restart = [
    scriptItemAt(300, { kind: 'Crash', server: 1 }),
    scriptItemAt(900, { kind: 'Restart', server: 1 }),
  ]
  const script = [
    ...ELECT_S1_SCRIPT,
    scriptItemAt(100, clientPutIntervention('1')),
    scriptItemAt(120, clientPutIntervention('2')),
    ...restart,
  ]
  const world = new World(createTestSimulationConfig({ script, settings: { snapshotAt: 3, clientRate: 20 } }))
  const writer = new InMemoryTraceWriter(world, true)
  world.observer = writer
  while (world.nextAt() <= 2_000_000 && world.advance());
  writer.end()
  return writer.lines
}

const damage = fc.record({
  line: fc.nat(10_000),
  /** The index of the JSON value to replace within the line. */
  place: fc.nat(40),
  by: fc.constantFrom(
    '0',
    '-1',
    '7',
    '1.5',
    '1e15',
    '1e300',
    '"x"',
    'null',
    '[]',
    '{}',
    '[[]]',
    'true',
    '[9,9]',
  ),
})

test('parses and checks a corrupted trace without throwing', { tags: 'slow' }, async () => {
  const whole = someTrace()
  const traces = [whole, toCourseLabFormat(whole)].map((lines) => lines.map((line) => JSON.stringify(line)))
  const check = (which: number, damages: readonly { line: number; place: number; by: string }[]) => {
    const lines = [...(traces[which] ?? [])]
    for (const { line, place, by } of damages) {
      let left = place
      const i = line % lines.length
      lines[i] = (lines[i] ?? '').replaceAll(/(?<=[:,[])(\d+|"\w+"|\[\]|null)(?=[,}\]])/g, (found) =>
        left-- === 0 ? by : found,
      )
    }
    for (const finding of listTraceFindings(lines)) {
      expect(finding).toMatch(/[.]$/)
      expect(finding).not.toMatch(/undefined|NaN|Infinity/)
    }
  }
  await fc.assert(fc.property(fc.nat(1), fc.array(damage, { minLength: 1, maxLength: 8 }), check), {
    numRuns: 40,
    seed: 1,
  })
})
