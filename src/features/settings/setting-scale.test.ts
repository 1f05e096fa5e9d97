import { expect, test } from 'vitest'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { getSettingDefinition, SETTING_DEFINITIONS } from '#core/scenario/settings/all-definitions.ts'
import {
  formatSettingNumber,
  formatSettingWithUnit,
  getAdjacentSettingValue,
  listSliderValues,
  type NumericSettingDefinition,
  nearestSliderIndex,
  parseSettingInput,
} from './setting-scale.ts'

const isNumber = (definition: (typeof SETTING_DEFINITIONS)[number]): definition is NumericSettingDefinition =>
  definition.kind !== 'choice' && definition.kind !== 'switch'
const rows = SETTING_DEFINITIONS.filter(isNumber)
const latency = getSettingDefinition('latencyMin') as NumericSettingDefinition
const loss = getSettingDefinition('loss') as NumericSettingDefinition

test.for(rows.map((definition) => [definition.key, definition] as const))(
  'the slider for %s covers its whole range and includes the default',
  ([key, definition]) => {
    const all = listSliderValues(definition)
    expect([all[0], all.at(-1)]).toEqual([definition.min, definition.max])
    expect(all).toEqual([...new Set(all)].toSorted((a, b) => a - b))
    expect(all).toContain(DEFAULT_SCENARIO.settings[key as keyof typeof DEFAULT_SCENARIO.settings])
    for (const value of all)
      expect(parseSettingInput(definition, formatSettingNumber(definition, value))).toBe(value)
  },
)

test.for([
  ['12', 12_000],
  ['0.5', 500],
  [' 0,5 ', 500],
  ['12.', 12_000],
  ['60000', 60_000_000],
  ['60001', null],
  ['0', null],
  ['-5', null],
  ['1e3', null],
  ['', null],
  ['soon', null],
] as const)('latency input %j parses to %s µs', ([text, value]) => {
  expect(parseSettingInput(latency, text)).toBe(value)
})

test('values are formatted with their units', () => {
  expect([
    formatSettingWithUnit(latency, 1_500),
    formatSettingWithUnit(loss, 50_000),
    formatSettingWithUnit(latency, 60_000_000),
  ]).toEqual(['1.5 ms', '5%', '60,000 ms'])
})

test('arrow keys stay within the bounds', () => {
  expect([
    getAdjacentSettingValue(loss, 0, -1),
    getAdjacentSettingValue(loss, 0, 1),
    getAdjacentSettingValue(loss, 1_000_000, 1),
  ]).toEqual([0, 10_000, 1_000_000])
})

test('the slider snaps to the nearest value', () => {
  expect(nearestSliderIndex([0, 10, 100], 54)).toBe(1)
  expect(nearestSliderIndex([0, 10, 100], 56)).toBe(2)
})
