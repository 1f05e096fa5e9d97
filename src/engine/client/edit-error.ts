import { dequal } from 'dequal'
import { formatClaim } from '#content/narration/facts/claim.ts'
import { describeNoEffect } from '#content/narration/facts/world.ts'
import { interventionCodec } from '#core/scenario/intervention-codec.ts'
import { findEditObstacle } from '#core/simulation/interventions/edit-obstacles.ts'
import type { Edit } from '#core/simulation/model/script.ts'
import type { Frame } from '../protocol/protocol.ts'

/**
 * Returns a translated sentence that says why an edit cannot be made in the displayed frame, or `null` if it can.
 * The edit's values need not be valid: they may be fractions, `NaN` or out of range.
 */
export function findEditError(
  { servers, inFlightMessages }: Pick<Frame, 'servers' | 'inFlightMessages'>,
  edit: Edit,
): string | null {
  const issue = interventionCodec.validate(edit)
  if (issue !== null) {
    const field = issue.path.findLast((part) => typeof part === 'string') ?? ''
    return issue.describe(field === 'value' && issue.path.length === 1 ? nameEditedValue(edit) : field)
  }
  const obstacle = findEditObstacle(edit, {
    servers,
    findMessage: (name) => inFlightMessages.find((flight) => dequal(flight.name, name))?.message,
  })
  return obstacle === null ? null : formatClaim(describeNoEffect(obstacle))
}

function nameEditedValue(edit: Edit): string {
  if (edit.kind === 'SetVariable') return edit.name
  return edit.kind === 'SetMessageField' ? edit.field : 'value'
}
