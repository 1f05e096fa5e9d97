import { isJsonObject } from '#core/base/json.ts'

/**
 * Converts a teacher's saved draft of a homework assignment to the current format. Earlier drafts had a
 * `version` field, for the generator of practice questions, which is dropped. Input that is not an object is
 * returned unchanged.
 */
export function upgradeAssignmentDraft(stored: unknown): unknown {
  if (!isJsonObject(stored)) return stored
  const { version: _, ...draft } = stored
  return draft
}
