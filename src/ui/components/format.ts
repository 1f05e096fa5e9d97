import { formatNodeName, serverId } from '#core/base/ids.ts'
import { displayTerm } from '#core/base/numbering.ts'
import { activeCatalog, t } from '#core/i18n/translate.ts'
import { termColorToken } from './term-colors.ts'

const ONE_DECIMAL = new Intl.NumberFormat('en', { minimumFractionDigits: 1 })
const NARROW_NO_BREAK_SPACE = '\u202f'

/**
 * Formats microseconds as milliseconds, rounded to one decimal like the times in captions, and without a unit:
 * 1842600 becomes "1 842.6".
 */
export function formatMillisWithoutUnit(micros: number): string {
  const roundedMs = Math.round(micros / 100) / 10
  // Adding 0 turns -0 into 0, which would otherwise be printed with its sign.
  return ONE_DECIMAL.format(roundedMs + 0).replaceAll(',', NARROW_NO_BREAK_SPACE)
}

/** Formats microseconds as milliseconds with a unit: 80000 becomes "80 ms" and 1500 becomes "1.5 ms". */
export function formatDurationMs(micros: number): string {
  const ms = micros / 1000
  return `${Number.isInteger(ms) ? ms : ms.toFixed(1)} ms`
}

/** Formats a multiple of the default playback speed: 0.5 becomes "0.5×", and 1 becomes the default's name, "Auto". */
export const formatPlaybackSpeed = (autoRate: number): string => (autoRate === 1 ? t('Auto') : `${autoRate}×`)

/** Formats a number with thousands separators, for example "412,000". */
export const formatInteger = (n: number): string => n.toLocaleString(activeCatalog().locale)

/** Returns a server's display name: 3 becomes "S3". */
export const formatServerName = (id: number): string => formatNodeName(serverId(id))

/** The term of a log entry in an imported trace that does not record it. No real entry has term 0. */
const UNKNOWN_ENTRY_TERM = 0

/** Formats the term of a log entry. An unknown term becomes "?". */
export const formatEntryTerm = (term: number): string =>
  term === UNKNOWN_ENTRY_TERM ? '?' : String(displayTerm(term))

/** Returns the CSS color for a Raft term. Term 0 is gray. */
export const termColor = (term: number): string =>
  term === 0 ? 'var(--edge)' : `var(--${termColorToken(term)})`

/** Formats a key-value store on one line. */
export const formatStore = (store: Iterable<readonly [string, string]>): string =>
  [...store].map(([key, value]) => `${key} = ${value}`).join(', ') || t('empty')

/** Stands for a variable without a value, such as a votedFor that is null. */
export const NO_VALUE = '–'
