// How links refer to a lesson and its steps.

import { Hasher } from '#core/base/hash.ts'
import { LINK_LIMITS } from '#core/scenario/encoding/fragment-size.ts'
import type { Lesson } from './lesson.ts'

/**
 * Returns the name of the step at `index` in a URL, chosen so that the link survives when other steps are added or
 * removed. That is normally the step's ID, or its 1-based number if it has no ID.
 */
export function getStepAddress({ steps }: Pick<Lesson, 'steps'>, index: number): string | number {
  const { id, title = '' } = steps[index] ?? {}
  if (!id) return index + 1
  // A URL loses trailing underscores, so the IDs `vote_` and `vote` would name the same step.
  const trimmedId = trimStepId(id)
  const isAmbiguous =
    trimmedId !== id && steps.some((step, i) => i !== index && trimStepId(step.id) === trimmedId)
  const isFromLineNumber = LINE_ID.test(id)
  if (!isAmbiguous && !isFromLineNumber) return id
  // The ID is unreliable in a link, so use a hash of the title instead.
  const earlierSameTitleCount = steps.slice(0, index).filter((step) => step.title === title).length
  return `s-${new Hasher().string(title.trim()).number(earlierSameTitleCount).value().toString(36)}`
}

/**
 * Matches the ID that the parser makes from a line number when a step's heading yields no unique one. Such an ID is
 * unreliable in a link, because sharing a lesson removes its speaker notes, which renumbers its lines.
 */
const LINE_ID = /^(step-at-)?line-\d+$/

/**
 * Returns a step's ID as it is read back from a URL. Trailing underscores are dropped there, because they are usually
 * Markdown emphasis around a pasted link.
 */
export const trimStepId = (id: string): string => id.replace(/_+$/, '')

/**
 * Whether a lesson's URL works for someone else. It does not if it only names a lesson that is saved in this browser,
 * or if the ID, which can hold the lesson's whole text, is too long for a link.
 */
export const hasLink = ({ id, savedId }: Lesson): boolean => id !== savedId && id.length < LINK_LIMITS.length
