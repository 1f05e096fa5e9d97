import { expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { createBlankScenario } from './cluster-size.ts'
import { parseSeedInput, SCENARIO_LIBRARY_GROUPS } from './library.ts'

test('every built-in scenario is in one group', () => {
  const grouped = SCENARIO_LIBRARY_GROUPS.flatMap(({ entries }) => entries.map(({ id }) => id))
  expect(grouped.toSorted()).toEqual(SCENARIO_LIBRARY.map(({ id }) => id).toSorted())
  for (const { entries } of SCENARIO_LIBRARY_GROUPS) expect(entries.length).toBeGreaterThan(0)
})

test.for([1, 2, 3, 4, 5, 6, 7, 8, 9])('a blank scenario with %d servers is valid', (servers) => {
  const scenario = createBlankScenario(servers, 0xffff_ffff)
  expect(validateScenario(scenario)).toEqual({ ok: true, scenario })
})

test.for([
  ['0', 0],
  [' 42 ', 42],
  ['4294967295', 0xffff_ffff],
  ['4294967296', null],
  ['-1', null],
  ['1.5', null],
  ['0x10', null],
  ['', null],
] as const)('parses the seed %j as %s', ([text, seed]) => {
  expect(parseSeedInput(text)).toBe(seed)
})
