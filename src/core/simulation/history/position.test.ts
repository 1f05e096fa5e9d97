import { expect, test } from 'vitest'
import { micros } from '../../base/ids.ts'
import { DEFAULT_SCENARIO } from '../../scenario/scenario.ts'
import type { ScriptItem } from '../model/script.ts'
import { World } from '../world.ts'
import { advanceWorldTo } from './position.ts'

const at = micros(1000)
const heal: ScriptItem = { at, skip: 0, act: { kind: 'Heal' } }
const setup = { ...DEFAULT_SCENARIO, script: [heal, heal, heal] }

test.each([
  [999, null, 0],
  [1000, 0, 0],
  [1000, 1, 1],
  [1000, 2, 2],
  [1000, 9, 3],
  [1000, null, 3],
  [1001, 0, 3],
] as const)('advancing to %i µs with skip %s executes %i events', (time, skip, eventCount) => {
  const world = new World(setup)
  advanceWorldTo(world, micros(time), skip ?? undefined)
  expect(world.eventCount).toBe(eventCount)
  advanceWorldTo(world, micros(time), skip ?? undefined)
  expect(world.eventCount).toBe(eventCount)
})
