import { dequal } from 'dequal'
import { formatClaim } from '#content/narration/facts/claim.ts'
import { describeNoEffect } from '#content/narration/facts/world.ts'
import { interventionCodec } from '#core/scenario/intervention-codec.ts'
import { findEditObstacle } from '#core/simulation/interventions/edit-obstacles.ts'
import type { Edit } from '#core/simulation/model/script.ts'
import type { Frame } from '../protocol/protocol.ts'

/**
 * Returns a translated sentence that says why a manual edit of a server or a message cannot be made in the displayed
 * state, or `null` if it can. The edit's values need not be valid: they may be fractions, `NaN` or out of range.
 */
export function findEditError(
  { servers, inFlightMessages }: Pick<Frame, 'servers' | 'inFlightMessages'>,
  edit: Edit,
): string | null {
  const issue = interventionCodec.validate(edit)
  if (issue !== null) return issue.describe(nameInvalidField(edit, issue.path))
  const obstacle = findEditObstacle(edit, {
    servers,
    findMessage: (name) => inFlightMessages.find((flight) => dequal(flight.id, name))?.message,
  })
  return obstacle === null ? null : formatClaim(describeNoEffect(obstacle))
}

/** Returns the name by which the user knows the field of `edit` at `path`. It is empty for the edit as a whole. */
function nameInvalidField(edit: Edit, path: readonly (string | number)[]): string {
  const field = path.findLast((part) => typeof part === 'string') ?? ''
  const isNewValue = field === 'value' && path.length === 1
  if (!isNewValue) return field
  // The new value is named after the variable or message field that it is for.
  if (edit.kind === 'SetVariable') return edit.name
  return edit.kind === 'SetMessageField' ? edit.field : 'value'
}
