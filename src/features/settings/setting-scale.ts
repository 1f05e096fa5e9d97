// Converts numeric settings between their stored values and what the settings dialog shows: text in the display unit,
// and the stops of a slider.

import { minIndex } from 'd3-array'
import { parseTypedNumber } from '#core/base/parse-number.ts'
import type { SettingDefinition } from '#core/scenario/settings/definition.ts'

/** The definition of a setting whose value is a duration, a probability or a count. */
export type NumericSettingDefinition = Exclude<SettingDefinition, { kind: 'choice' | 'switch' }>

/** Divisors that convert a stored value to its display unit: µs to ms, and parts per million to percent. */
const SCALES = { time: 1000, chance: 10_000, count: 1 } as const

/** Formats a stored value in the setting's display unit, without a suffix: 1500 µs becomes "1.5". */
export const formatSettingNumber = (setting: NumericSettingDefinition, value: number): string =>
  `${value / SCALES[setting.kind]}`

/** Formats a stored value with its display unit, such as "50 ms", "5%" or "10 entries". */
export function formatSettingWithUnit(setting: NumericSettingDefinition, value: number): string {
  const number = Number(formatSettingNumber(setting, value)).toLocaleString('en')
  return setting.unit === '%' ? `${number}%` : `${number} ${setting.unit}`
}

/** Parses text in the display unit into a stored value. Returns `null` if it is malformed or out of range. */
export function parseSettingInput(setting: NumericSettingDefinition, text: string): number | null {
  const value = parseTypedNumber(text, SCALES[setting.kind])
  return value !== null && value >= setting.min && value <= setting.max ? value : null
}

/** Moves a value one step up or down, clamped to the setting's range. */
export const getAdjacentSettingValue = (
  setting: NumericSettingDefinition,
  value: number,
  by: 1 | -1,
): number => Math.max(setting.min, Math.min(setting.max, value + by * setting.step))

/** The round numbers that a slider snaps to. They repeat at every power of ten: 1.5, 15, 150 and so on. */
const ROUND_MULTIPLIERS = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8]

/** Returns the values that a setting's slider snaps to, ascending: round numbers on a roughly logarithmic scale. */
export function listSliderValues(setting: NumericSettingDefinition): number[] {
  const scale = SCALES[setting.kind]
  const values = new Set([setting.min, setting.max])
  // Durations may be fractions of a millisecond. Percentages and counts are whole numbers in their display unit.
  const minPower = setting.kind === 'time' ? 0.1 : 1
  for (let power = minPower; power * scale <= setting.max; power *= 10) {
    for (const multiplier of ROUND_MULTIPLIERS) values.add(Math.round(multiplier * power * scale))
  }
  const granularity = setting.kind === 'time' ? 1 : scale
  return [...values]
    .filter((value) => value >= setting.min && value <= setting.max && value % granularity === 0)
    .sort((a, b) => a - b)
}

/** Returns the index of the slider value closest to `value`. */
export const nearestSliderIndex = (values: readonly number[], value: number): number =>
  minIndex(values, (candidate) => Math.abs(candidate - value))
