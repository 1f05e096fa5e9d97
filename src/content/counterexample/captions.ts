// Puts into words the chain of events that led to something, such as a safety violation or an election. Each event gets
// a caption, written mostly from its facts.
//
// The important events are marked as milestones. Only those become steps.

import type { CausalEvent, CausalSubject } from '#analysis/causes/causal-events.ts'
import { unreachable } from '#core/base/assert.ts'
import type { HighlightTarget } from '#core/scenario/step.ts'
import { factImportance } from '#core/simulation/history/notable-events.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { findHighlightTargetsForFact } from '../narration/fact-highlights.ts'
import { describeEventWithoutFacts, describeFact } from '../narration/facts/describe-fact.ts'
import type { EventSentence } from '../narration/sentence.ts'
import { describeStateCause } from '../narration/state-causes.ts'
import { describeOrigin, describeTimeoutCause } from '../narration/timeout-causes.ts'

/** The narration of one simulation event, with the event's position in the run. */
export interface CaptionedEvent extends Omit<CausalEvent, 'subject'> {
  readonly sentences: readonly EventSentence[]
  /** The servers and log entries to highlight while the event's caption is shown. */
  readonly targets: readonly HighlightTarget[]
}

const MAX_SUMMARY_SENTENCES = 2

/** Puts a chain of causes into words. Leaves out the events about which there is nothing to say. */
export const captionCausalEvents = (events: readonly CausalEvent[]): CaptionedEvent[] =>
  events.map(captionCausalEvent).filter(({ sentences }) => sentences.length > 0)

function captionCausalEvent({ subject, ...event }: CausalEvent): CaptionedEvent {
  const facts = 'facts' in subject ? subject.facts : []
  return {
    ...event,
    sentences: describeSubject(subject),
    targets: facts.filter((fact) => factImportance(fact) === 'notable').flatMap(findHighlightTargetsForFact),
    isMilestone: event.isMilestone || facts.some(isTurningPoint),
  }
}

/**
 * Returns the sentences for an event's subject, which is what there is to say about it: its facts, a summary of them,
 * the reason for a server's state or timeout, or the origin of the chain, such as a setting.
 */
function describeSubject(subject: CausalSubject): EventSentence[] {
  switch (subject.kind) {
    case 'facts':
      return describeFacts(subject.facts)
    case 'summary': {
      const sentences = describeFacts(subject.facts)
      const notable = sentences.filter(({ importance }) => importance === 'notable')
      if (notable.length > 0) return notable.slice(0, MAX_SUMMARY_SENTENCES)
      return [sentences[0] ?? describeEventWithoutFacts(subject.trigger)]
    }
    case 'state':
      return toSentences(describeStateCause(subject.cause))
    case 'timeout':
      return toSentences(describeTimeoutCause(subject.cause, subject.server))
    case 'origin':
      return toSentences(describeOrigin(subject.origin))
    default:
      return unreachable(subject)
  }
}

/** Describes the facts of one event, leaving out routine details such as heartbeats unless nothing else happened. */
function describeFacts(facts: readonly Fact[]): EventSentence[] {
  const sentences = facts.map((fact) =>
    isReadAnswer(fact) ? { ...describeFact(fact), importance: 'notable' as const } : describeFact(fact),
  )
  const nonRoutine = sentences.filter(({ importance }) => importance !== 'quiet')
  return nonRoutine.length > 0 ? nonRoutine : sentences.slice(0, 1)
}

/** Wraps plain text as a list of one notable sentence. Returns an empty list for `null`. */
export const toSentences = (text: string | null): EventSentence[] =>
  text === null ? [] : [{ summary: [], subject: '', parts: [{ text }], rule: null, importance: 'notable' }]

/** Kinds of fact that make no milestone, because a later one implies them, as a won election implies its votes. */
const INTERMEDIATE_FACTS: ReadonlySet<Fact['kind']> = new Set<Fact['kind']>([
  'VoteGranted',
  'VoteRefused',
  'PreVoteRefused',
  'TermAdopted',
  'AppendRefused',
  'NextBackedUp',
  'CommandRedirected',
])

/**
 * Whether a fact records the answer to a client's read. It always counts as notable, because it may be the stale
 * read that is being explained (Thesis §6.4).
 */
const isReadAnswer = ({ kind }: Fact): boolean => kind === 'ReadAnswered'

/** Whether a fact makes its event a milestone. */
const isTurningPoint = (fact: Fact): boolean =>
  isReadAnswer(fact) || (factImportance(fact) === 'notable' && !INTERMEDIATE_FACTS.has(fact.kind))
