// What a picture is about. The ring and the logs give it the labels and the room, and let the rest recede.

import type { LogIndex, ServerId } from '#core/base/ids.ts'
import type { RunOccurrence } from '#core/scenario/conditions.ts'
import type { DecisionQuestion, HighlightTarget, TourStep } from '#core/scenario/tour-step.ts'
import type { MessageId } from '#core/simulation/model/script.ts'

/** The servers, entries, messages, links and decisions that a picture is about. */
export interface Subject {
  readonly servers: readonly ServerId[]
  /** An entry whose `server` is `null` is meant in every log. */
  readonly entries: readonly { readonly server: ServerId | null; readonly index: LogIndex }[]
  readonly messages: readonly MessageId[]
  readonly links: readonly { readonly from: ServerId; readonly to: ServerId }[]
  /** A message from `sender`, what `server` decides about it, and the reply. */
  readonly exchange: Pick<DecisionQuestion, 'server' | 'sender'> | null
  /** What a step says has happened. The latest decision of each of these kinds is shown, however long ago it was made. */
  readonly evidence: readonly RunOccurrence[]
  /**
   * Whether an author chose it for a step. Marks about anything else are then left out, and its own marks stay for as
   * long as they hold. A subject that follows the caption or the selection only comes first.
   */
  readonly isExclusive: boolean
}

/** Returns the subject that consists of some highlighted things. */
export const toSubject = (targets: readonly HighlightTarget[]): Subject => ({
  servers: targets.flatMap((target) => (target.kind === 'server' ? [target.server] : [])),
  entries: targets.filter((target) => target.kind === 'entry'),
  messages: targets.flatMap((target) => (target.kind === 'message' ? [target.message] : [])),
  links: targets.filter((target) => target.kind === 'link'),
  exchange: null,
  evidence: [],
  isExclusive: false,
})

/** The subject of a picture that is about nothing in particular. */
export const NO_SUBJECT = toSubject([])

/**
 * Returns what a step is about: whatever it highlights, or the exchange in which its question makes the user a server.
 * @param evidence What its lesson claims to have happened by then.
 */
export function getStepSubject(
  { targets, question }: Pick<TourStep, 'targets' | 'question'>,
  evidence: readonly RunOccurrence[] = [],
): Subject {
  const subject = toSubject(targets)
  if (question?.kind === 'decide') {
    const { server, sender } = question
    return { ...subject, servers: [server], exchange: { server, sender }, isExclusive: true }
  }
  const { servers, entries, messages, links } = subject
  return {
    ...subject,
    evidence,
    isExclusive: [servers, entries, messages, links].some(({ length }) => length > 0),
  }
}

/** Returns what the end of an attempt at a step's goal is about. The step's highlights describe only its start. */
export const getOutcomeSubject = ({ question }: Pick<TourStep, 'question'>): Subject => ({
  ...NO_SUBJECT,
  evidence: question?.kind === 'goal' ? (question.goal.happened ?? []) : [],
})
