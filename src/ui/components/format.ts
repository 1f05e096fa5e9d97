import { pluralForm } from '../../content/narration/sentence.ts'
import { nameOf, serverId } from '../../core/base/ids.ts'
import { colorName } from './term-colors.ts'

/** Words and numbers as the page writes them: simulated time in ms, with thin spaces between thousands. */

const ONE_DECIMAL = new Intl.NumberFormat('en', { minimumFractionDigits: 1 })

/** 1842600 µs as "1 842.6"; the caller adds the unit. */
export function msText(micros: number): string {
  // Adding 0 turns -0 into 0, which would otherwise be printed with its sign.
  return ONE_DECIMAL.format(Math.floor(micros / 100) / 10 + 0).replaceAll(',', '\u202f')
}

/** 80000 µs as "80 ms", 1500 µs as "1.5 ms". */
export function durationText(micros: number): string {
  const ms = micros / 1000
  return `${Number.isInteger(ms) ? ms : ms.toFixed(1)} ms`
}

/** Simulated time against real time: 1/50×, or 1×. */
export const speedText = (slowdown: number): string => (slowdown === 1 ? '1×' : `1/${slowdown}×`)

/** How many, as 412,000. */
export const grouped = (n: number): string => n.toLocaleString('en')

/** `no servers`, `one server`, `3 servers` */
export const count = (n: number, what: string): string =>
  `${['no', 'one'][n] ?? grouped(n)} ${pluralForm(n, what)}`

export const serverName = (id: number): string => nameOf(serverId(id))

/** The colour of a candidate, which its votes have, as a CSS value: rivals of one term are told apart by it. */
export const candidateColor = (id: number): string => `var(--${colorName(id)})`

/** The colour of a term, as a CSS value. */
export const termColor = (term: number): string => (term === 0 ? 'var(--edge)' : `var(--${colorName(term)})`)
