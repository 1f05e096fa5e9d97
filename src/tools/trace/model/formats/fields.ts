// Reads the JSON lines of a trace leniently. The lines come from other people's Raft programs, which spell keys and
// encode numbers in many ways.

import { isJsonObject } from '#core/base/json.ts'

/**
 * Reads the fields of a JSON object, ignoring case and punctuation in its keys. Pass names in lowercase and without
 * punctuation: `number('commitindex')` finds both `commitIndex` and `commit_index`.
 */
export class JsonFieldReader {
  private readonly values = new Map<string, unknown>()

  constructor(object: object) {
    for (const key in object) this.values.set(normalizeName(key), (object as Record<string, unknown>)[key])
  }

  /** Returns the first non-null value among the named fields, or `undefined`. */
  get(...names: readonly string[]): unknown {
    for (const name of names) {
      const value = this.values.get(name)
      if (value !== undefined && value !== null) return value
    }
    return undefined
  }

  /** Whether the field exists, even with a value of `null`. */
  has(name: string): boolean {
    return this.values.has(name)
  }

  /** Reads a numeric field. Accepts numeric strings, which some encoders use for large numbers. */
  number(...names: readonly string[]): number | undefined {
    return coerceToNumber(this.get(...names))
  }

  text(...names: readonly string[]): string | undefined {
    return coerceToString(this.get(...names))
  }

  /** Returns a reader for a nested object, or `undefined` if the field is not an object. */
  nested(...names: readonly string[]): JsonFieldReader | undefined {
    const value = this.get(...names)
    return isJsonObject(value) ? new JsonFieldReader(value) : undefined
  }
}

/** Caches `normalizeName`. The size is bounded, since a trace may contain any number of distinct keys. */
const normalizedNames = new Map<string, string>()
const MAX_CACHED_NAMES = 1000

/** Removes case and punctuation from a name, so that `LastLogIndex` and `last_log_index` are equal. */
export function normalizeName(key: string): string {
  const cached = normalizedNames.get(key)
  if (cached !== undefined) return cached
  const normalized = key.replace(/[^a-zA-Z0-9]/g, '').toLowerCase()
  if (normalizedNames.size < MAX_CACHED_NAMES) normalizedNames.set(key, normalized)
  return normalized
}

/** Returns a finite number or a decimal string as a number, and anything else as `undefined`. */
export function coerceToNumber(value: unknown): number | undefined {
  if (typeof value === 'number') return Number.isFinite(value) ? value : undefined
  return typeof value === 'string' && /^-?\d+(\.\d+)?$/.test(value) ? Number(value) : undefined
}

/** Returns a string or a number as a string, and anything else as `undefined`. */
export const coerceToString = (value: unknown): string | undefined =>
  typeof value === 'string' || typeof value === 'number' ? `${value}` : undefined
