import { isJsonObject } from '#core/scenario/encoding/codec.ts'

/** Removes the practice generator's version from a teacher's saved draft. Returns any other input unchanged. */
export function upgradeAssignmentDraft(stored: unknown): unknown {
  if (!isJsonObject(stored)) return stored
  const { version: _, ...draft } = stored
  return draft
}
