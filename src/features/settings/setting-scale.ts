import { minIndex } from 'd3'
import type { SettingDefinition } from '../../core/scenario/setting-row.ts'

/** Settings with numbers, as people read, type and slide them. */
export type NumericSettingDefinition = Exclude<SettingDefinition, { kind: 'choice' | 'switch' }>

const SCALES = { time: 1000, chance: 10_000, count: 1 } as const

/** The value in the unit that is written beside it. */
export const formatSettingNumber = (row: NumericSettingDefinition, value: number): string =>
  `${value / SCALES[row.kind]}`

/** `50 ms`, `0 %`, `10 entries` */
export const formatSettingWithUnit = (row: NumericSettingDefinition, value: number): string =>
  `${Number(formatSettingNumber(row, value)).toLocaleString('en')} ${row.unit}`

/** A typed text as a value; `null` if this setting cannot have it. */
export function parseSettingInput(row: NumericSettingDefinition, text: string): number | null {
  const plain = text.trim().replace(',', '.')
  if (!/^\d+(\.\d*)?$/.test(plain)) return null
  const value = Math.round(Number(plain) * SCALES[row.kind])
  return value >= row.min && value <= row.max ? value : null
}

/** One press of an arrow key; stays within what the setting can have. */
export const stepSettingValue = (row: NumericSettingDefinition, value: number, by: 1 | -1): number =>
  Math.max(row.min, Math.min(row.max, value + by * row.step))

/** Round numbers, ten to each power of ten. */
const ROUND_MULTIPLIERS = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8]

/**
 * The values that a slider stops at: round ones, evenly spaced to the eye from a millisecond to an hour. Sliders are
 * for finding out; what lies between can be typed.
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

/** The place of the stop that is nearest. */
export const nearestSliderIndex = (values: readonly number[], value: number): number =>
  minIndex(values, (stop) => Math.abs(stop - value))
