import { isJsonObject } from '#core/base/json.ts'
import { createRandomId } from './random.ts'

/** Maps the ID of each tab that has edited something to the time of its last edit, which reveals conflicts. */
export type VersionVector = Readonly<Record<string, number>>

const writerId = createRandomId()

/** Returns the version after this tab's edit at a time, which must be later than its edit before. */
export const addEdit = (version: VersionVector, time: number): VersionVector => ({
  ...version,
  [writerId]: time,
})

/** Whether the first version includes every edit that the second one has. */
export const versionVectorIncludes = (version: VersionVector, other: VersionVector): boolean =>
  Object.entries(other).every(([writer, editedAt]) => (version[writer] ?? 0) >= editedAt)

/** Returns the one of two that has the other's edits, preferring the first, or `null` if each has its own. */
export function pickNewer<T>(first: T, second: T, getVersion: (item: T) => VersionVector): T | null {
  if (versionVectorIncludes(getVersion(first), getVersion(second))) return first
  return versionVectorIncludes(getVersion(second), getVersion(first)) ? second : null
}

/** Checks the shape of a version vector, or of any other record of numbers. */
export const isNumberRecord = (value: unknown): boolean =>
  isJsonObject(value) && Object.values(value).every(Number.isFinite)
