// What a picture is about. The ring and the logs give it the labels and the room, and let the rest recede.

import type { LogIndex, ServerId } from '#core/base/ids.ts'
import type { HighlightTarget, TourStep } from '#core/scenario/tour-step.ts'
import type { MessageId } from '#core/simulation/model/script.ts'

/** The servers, entries, messages and links that a picture is about. A decision is the subject if its server is. */
export interface Subject {
  readonly servers: readonly ServerId[]
  /** An entry whose `server` is `null` is meant in every log. */
  readonly entries: readonly { readonly server: ServerId | null; readonly index: LogIndex }[]
  readonly messages: readonly MessageId[]
  readonly links: readonly { readonly from: ServerId; readonly to: ServerId }[]
  /**
   * Whether an author chose it for a step. Marks about anything else are then left out, and its own marks stay for as
   * long as they hold. A subject that follows the caption or the selection only comes first.
   */
  readonly isExclusive: boolean
}

/** The subject of a picture that is about nothing in particular. */
export const NO_SUBJECT: Subject = { servers: [], entries: [], messages: [], links: [], isExclusive: false }

/** Returns the subject that consists of some highlighted things. */
export const toSubject = (targets: readonly HighlightTarget[]): Subject => ({
  servers: targets.flatMap((target) => (target.kind === 'server' ? [target.server] : [])),
  entries: targets.filter((target) => target.kind === 'entry'),
  messages: targets.flatMap((target) => (target.kind === 'message' ? [target.message] : [])),
  links: targets.filter((target) => target.kind === 'link'),
  isExclusive: false,
})

/** Returns what a step is about: the server that its question asks the user to be, and whatever it highlights. */
export function getStepSubject({ targets, question }: Pick<TourStep, 'targets' | 'question'>): Subject {
  const highlighted = toSubject(targets)
  const subject = question?.kind === 'decide' ? { ...highlighted, servers: [question.server] } : highlighted
  const { servers, entries, messages, links } = subject
  return { ...subject, isExclusive: [servers, entries, messages, links].some(({ length }) => length > 0) }
}
