import { minIndex } from 'd3'
import type { SettingDefinition } from '../../core/scenario/settings/definition.ts'

/** The definition of a setting whose value is a duration, a probability or a count. */
export type NumericSettingDefinition = Exclude<SettingDefinition, { kind: 'choice' | 'switch' }>

/** Stored units per displayed unit: µs per ms, and parts per million per percent. */
const SCALES = { time: 1000, chance: 10_000, count: 1 } as const

/** Formats a stored value in the setting's display unit, without a suffix: 1500 µs becomes "1.5". */
export const formatSettingNumber = (row: NumericSettingDefinition, value: number): string =>
  `${value / SCALES[row.kind]}`

/** Formats a stored value with its display unit, such as "50 ms" or "10 entries". */
export const formatSettingWithUnit = (row: NumericSettingDefinition, value: number): string =>
  `${Number(formatSettingNumber(row, value)).toLocaleString('en')} ${row.unit}`

/** Parses text in the display unit into a stored value. Returns `null` if it is malformed or out of range. */
export function parseSettingInput(row: NumericSettingDefinition, text: string): number | null {
  const plain = text.trim().replace(',', '.')
  if (!/^\d+(\.\d*)?$/.test(plain)) return null
  const value = Math.round(Number(plain) * SCALES[row.kind])
  return value >= row.min && value <= row.max ? value : null
}

/** Moves a value one step up or down, clamped to the setting's range. */
export const stepSettingValue = (row: NumericSettingDefinition, value: number, by: 1 | -1): number =>
  Math.max(row.min, Math.min(row.max, value + by * row.step))

/** Ten round numbers per decade. */
const ROUND_MULTIPLIERS = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8]

/**
 * Returns the values that a setting's slider snaps to, ascending: round numbers on a roughly logarithmic
 * scale.
 */
export function listSliderValues(row: NumericSettingDefinition): number[] {
  const scale = SCALES[row.kind]
  const found = new Set([row.min, row.max])
  const minPower = row.kind === 'time' ? 0.1 : 1
  for (let power = minPower; power * scale <= row.max; power *= 10) {
    for (const round of ROUND_MULTIPLIERS) found.add(Math.round(round * power * scale))
  }
  const granularity = row.kind === 'time' ? 1 : scale
  return [...found].filter((v) => v >= row.min && v <= row.max && v % granularity === 0).sort((a, b) => a - b)
}

/** Returns the index of the slider value closest to `value`. */
export const nearestSliderIndex = (values: readonly number[], value: number): number =>
  minIndex(values, (stop) => Math.abs(stop - value))
