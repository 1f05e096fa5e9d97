// Parsers and merges that several stored values share.

import { dequal } from 'dequal'
import { isJsonObject } from '#core/base/json.ts'

/** The fields of a JSON object, not yet validated. */
export type Fields = Readonly<Record<string, unknown>>

/** Returns the fields of JSON, which are none unless it is an object. */
export const toFields = (json: unknown): Fields => (isJsonObject(json) ? json : {})

/** Returns the items of JSON, which are none unless it is an array. */
export const toList = (json: unknown): readonly unknown[] => (Array.isArray(json) ? json : [])

/** Joins lists in order. Of the items that `identify` takes for the same, the first stays. */
export const unite = <T>(
  lists: readonly (readonly T[])[],
  identify: (item: T) => unknown = (item) => item,
): T[] =>
  lists.flat().filter((item, i, all) => all.findIndex((other) => identify(other) === identify(item)) === i)

/** Declares answers by their questions' IDs. Where two copies answer one question, a browser keeps its own. */
export const ANSWERS = {
  parse: toFields,
  merge: (own: Fields, other: Fields): Fields => ({ ...other, ...own }),
  backup: {
    isOverruled: (merged: Fields, backedUp: Fields): boolean => !dequal(merged, { ...merged, ...backedUp }),
  },
}
