// What a picture is about. The ring and the logs give it the labels and the room, and let the rest recede.

import { type LogIndex, type ServerId, serverId } from '#core/base/ids.ts'
import type { RunOccurrence } from '#core/scenario/conditions.ts'
import type { DecisionQuestion, HighlightTarget, ScenarioStep } from '#core/scenario/step.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { MessageId } from '#core/simulation/model/script.ts'
import type { PlaybackSchedule } from '#engine/client/schedule/schedule.ts'

/** The servers, entries, messages, links and decisions that a picture is about. */
export interface PictureSubject {
  readonly servers: readonly ServerId[]
  /** An entry whose `server` is `null` is meant in every log. */
  readonly entries: readonly { readonly server: ServerId | null; readonly index: LogIndex }[]
  readonly messages: readonly MessageId[]
  readonly links: readonly { readonly from: ServerId; readonly to: ServerId }[]
  /** What `server` has just decided about a message from `sender`, and its reply. */
  readonly exchange: Pick<DecisionQuestion, 'server' | 'sender'> | null
  /** What a step says has happened. The latest decision of each of these kinds is shown, however long ago it was made. */
  readonly evidence: readonly RunOccurrence[]
  /** Set while the user is stepping. Cards, tallies and repairs then follow the caption. */
  readonly caption: RestCaption | null
  /**
   * Whether an author chose it for a step. Marks about anything else are then left out, and its own marks stay for as
   * long as they hold. A subject that follows the caption or the selection only comes first.
   */
  readonly isExclusive: boolean
  /** Whether it is the outcome of a goal. What only begins as the goal is reached is then no part of it. */
  readonly isOutcome?: true
}

/** What the caption of a step button's step is about. */
export interface RestCaption {
  /** The facts that it tells, in order. */
  readonly told: readonly FactRecord[]
  /** The first fact of its step. The marks of earlier events give way from then on. */
  readonly start: FactRecord
  /** The facts of the step before. */
  readonly before: readonly FactRecord[]
}

/** Places the facts that a caption tells among the steps of their run. Returns `null` if there are none. */
export function toRestCaption(told: readonly FactRecord[], schedule: PlaybackSchedule): RestCaption | null {
  const [first] = told
  if (first === undefined) return null
  const start = schedule.findKeyEventGroup({ at: first.at, eventCount: first.event + 1 })?.facts[0] ?? first
  const before = schedule.findKeyEventGroup({ at: start.at, eventCount: start.event })
  return { told, start: start.event === first.event ? first : start, before: before?.facts ?? [] }
}

/** Returns the subject that consists of some highlighted things. */
export const toSubject = (targets: readonly HighlightTarget[]): PictureSubject => ({
  servers: targets.flatMap((target) => (target.kind === 'server' ? [target.server] : [])),
  entries: targets.filter((target) => target.kind === 'entry'),
  messages: targets.flatMap((target) => (target.kind === 'message' ? [target.message] : [])),
  links: targets.filter((target) => target.kind === 'link'),
  exchange: null,
  evidence: [],
  caption: null,
  isExclusive: false,
})

/** The subject of a picture that is about nothing in particular. */
export const NO_SUBJECT = toSubject([])

/**
 * Returns what a step is about: whatever it highlights, or the message that its question asks the user to handle.
 * @param evidence What its lesson claims to have happened by then.
 */
export function getStepSubject(
  { targets, question }: Pick<ScenarioStep, 'targets' | 'question'>,
  evidence: readonly RunOccurrence[] = [],
): PictureSubject {
  const subject = toSubject(targets)
  // The server's earlier decisions would suggest an answer.
  return makeExclusive(question?.kind === 'decide' ? { ...subject, servers: [] } : { ...subject, evidence })
}

/** An impossible goal is shown to fail by the refusal that stops it. */
const OBSTACLES: readonly RunOccurrence[] = [
  { kind: 'vote-refused-for-log', server: null },
  { kind: 'pre-vote-refused', server: null },
  { kind: 'stale-term-refused', server: null },
]

/**
 * Returns what a step is about once its answer has played: the decision that was asked for, or the outcome of its
 * goal. That is the servers that the reply names and the entries that the step highlights.
 * Returns `null` for any other step, whose answer does not change the picture.
 */
export function getOutcomeSubject({
  targets,
  question,
}: Pick<ScenarioStep, 'targets' | 'question'>): PictureSubject | null {
  const subject = toSubject(targets)
  if (question?.kind === 'decide') {
    const { server, sender } = question
    return { ...subject, servers: [server], exchange: { server, sender }, isExclusive: true }
  }
  if (question?.kind !== 'goal') return null
  return makeExclusive({
    ...NO_SUBJECT,
    // The reply is an author's text, in which `S3` is the markup for a server, whatever its display name.
    servers: Array.from(question.reply.matchAll(/\bS(\d)\b/g), ([, id]) => serverId(Number(id))),
    entries: subject.entries,
    isOutcome: true,
    evidence: question.isImpossible ? OBSTACLES : (question.goal.happened ?? []),
  })
}

function makeExclusive(subject: PictureSubject): PictureSubject {
  const { servers, entries, messages, links } = subject
  return { ...subject, isExclusive: [servers, entries, messages, links].some(({ length }) => length > 0) }
}
