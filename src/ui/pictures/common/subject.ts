import { type LogIndex, type ServerId, serverId } from '#core/base/ids.ts'
import type { RunOccurrence } from '#core/scenario/conditions.ts'
import type { DecisionQuestion, HighlightTarget, ScenarioStep } from '#core/scenario/step.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { MessageId } from '#core/simulation/model/script.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { type CaptionSubject, listDescribedFacts } from '#narrator/subject/caption-subject.ts'

/**
 * The servers, entries, messages, links and decisions that a picture is about. The ring and the logs give the subject
 * labels and space first, and play down everything else.
 */
export interface PictureSubject {
  readonly servers: readonly ServerId[]
  /** An entry whose `server` is `null` is meant in every log. */
  readonly entries: readonly { readonly server: ServerId | null; readonly index: LogIndex }[]
  readonly messages: readonly MessageId[]
  readonly links: readonly { readonly from: ServerId; readonly to: ServerId }[]
  /** A request and its reply, such as a vote that `sender` asked for and `server` has just refused. */
  readonly exchange: Pick<DecisionQuestion, 'server' | 'sender'> | null
  /**
   * The kinds of occurrence that a lesson's step says have happened, such as a refused vote. The latest
   * decision of each kind is shown, however long ago it was made.
   */
  readonly evidence: readonly RunOccurrence[]
  /** What the caption describes while the user steps through the run. Otherwise `null`. */
  readonly caption: RestCaption | null
  /**
   * Whether a lesson's author chose the subject. Labels about anything else are then left out, and the
   * subject's own labels do not fade with age. Any other subject only gets priority.
   */
  readonly isChosenByLesson: boolean
  /**
   * Set once a lesson's goal, such as "make S3 the leader", is over and the picture shows the result.
   * Messages that have only just been sent are then played down, because they come too late to be part of it.
   */
  readonly showsGoalOutcome?: true
}

/** What the caption describes at a rest: some of the facts of one beat. */
export interface RestCaption {
  /** The facts that the caption describes, in order. */
  readonly facts: readonly FactRecord[]
  /** The fact or event with which the beat begins. The pictures hide their annotations of anything earlier. */
  readonly start: Pick<FactRecord, 'event' | 'at'>
  /** The first event of the previous beat, or 0 if there is none. */
  readonly previousEvent: number
}

/** Returns what the pictures show of a subject. It is `null` for an event without facts. */
export function toRestCaption(
  subject: CaptionSubject,
  { schedule, frame }: PlaybackMoment,
): RestCaption | null {
  const facts = listDescribedFacts(subject)
  if (facts.length === 0) return null
  const { neighbors, messages, firstEvent: event } = subject
  const start = [...facts, ...neighbors].find((record) => record.event === event) ?? {
    event,
    at: messages?.[0]?.sentAt ?? frame.lastEventAt,
  }
  return { facts, start, previousEvent: schedule.findBeat({ at: start.at, eventCount: event })?.event ?? 0 }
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
  isChosenByLesson: false,
})

/** The subject of a picture that is about nothing in particular. */
export const NO_SUBJECT = toSubject([])

/**
 * Returns the subject of a lesson's step before its question is answered: whatever the step highlights.
 * @param evidence What the lesson asserts to have happened by that step.
 */
export function getStepSubject(
  { targets, question }: Pick<ScenarioStep, 'targets' | 'question'>,
  evidence: readonly RunOccurrence[] = [],
): PictureSubject {
  const subject = toSubject(targets)
  // When the user must predict a server's decision, leave out the servers and the evidence. The picture would
  // otherwise show those servers' earlier decisions, which suggest an answer.
  return makeExclusive(question?.kind === 'decide' ? { ...subject, servers: [] } : { ...subject, evidence })
}

/** The evidence for a goal that cannot be reached: the kinds of refusal that can block it. */
const BLOCKING_REFUSALS: readonly RunOccurrence[] = [
  { kind: 'vote-refused-for-log', server: null },
  { kind: 'pre-vote-refused', server: null },
  { kind: 'stale-term-refused', server: null },
]

/**
 * Returns the subject of a lesson's step once the answer to its question has played.
 * - If the user had to predict a server's decision, it is that decision.
 * - If the user had to reach a goal, it is the servers that the author's explanation (`reply`) names, and the
 *   entries that the step highlights.
 * - For any other step it is `null`, since the answer does not change the picture.
 */
export function getOutcomeSubject({
  targets,
  question,
}: Pick<ScenarioStep, 'targets' | 'question'>): PictureSubject | null {
  const subject = toSubject(targets)
  if (question?.kind === 'decide') {
    const { server, sender } = question
    return { ...subject, servers: [server], exchange: { server, sender }, isChosenByLesson: true }
  }
  if (question?.kind !== 'goal') return null
  return makeExclusive({
    ...NO_SUBJECT,
    // The reply is an author's text, in which `S3` is the markup for a server, whatever its display name.
    servers: Array.from(question.reply.matchAll(/\bS(\d)\b/g), ([, id]) => serverId(Number(id))),
    entries: subject.entries,
    showsGoalOutcome: true,
    evidence: question.isImpossible ? BLOCKING_REFUSALS : (question.goal.happened ?? []),
  })
}

/** Makes a subject exclusive, unless it names no server, entry, message or link. */
function makeExclusive(subject: PictureSubject): PictureSubject {
  const { servers, entries, messages, links } = subject
  return {
    ...subject,
    isChosenByLesson: [servers, entries, messages, links].some(({ length }) => length > 0),
  }
}
