import { findEventsExplainingViolation } from '#analysis/search/conflicting-events.ts'
import type { FoundViolation } from '#analysis/search/counterexample.ts'
import type { Micros } from '#core/base/ids.ts'
import type { HighlightTarget } from '#core/scenario/tour-step.ts'
import type { Fact } from '#core/simulation/facts.ts'
import type { SimulationHistory } from '#core/simulation/history.ts'
import type { ExecutedEvent } from '#core/simulation/notable-events.ts'
import { factImportance } from '#core/simulation/notable-events.ts'
import { findHighlightTargetsForFact } from '../narration/fact-highlights.ts'
import { describeFact } from '../narration/facts/describe-fact.ts'
import type { EventSentence } from '../narration/sentence.ts'

/** The narration of one simulation event, with the event's position in the run. */
export interface CaptionedEvent {
  readonly event: number
  readonly at: Micros
  /** The event's 1-based position among the events that share the timestamp `at`. */
  readonly skip: number
  readonly sentences: readonly EventSentence[]
  /** The servers and log entries to highlight while the event's caption is shown. */
  readonly targets: readonly HighlightTarget[]
  /** Whether the event is important enough to become a tour step. */
  readonly isStep: boolean
  /** Set if nothing within the run caused this. A setting and the start of the run have the event index -1. */
  readonly origin?: 'intervention' | 'setting' | 'start'
}

/**
 * Returns captions for `event` and its chain of causes, oldest first. Leaves `history` positioned just after
 * `event`.
 */
export function buildCausalChainCaptions<Verdict>(
  history: SimulationHistory<Verdict>,
  event: number,
): CaptionedEvent[] {
  const chain: CaptionedEvent[] = []
  for (let at = event; at >= 0; ) {
    const executed = replayEvent(history, at)
    if (executed === null) break
    chain.push(buildEventCaption(executed, history.world.eventsNow, executed.what.kind === 'Act'))
    at = executed.cause
  }
  history.seek(event + 1)
  return chain.reverse()
}

/**
 * Returns the captions that explain a safety violation, oldest first: the interventions, the related earlier
 * events and their causes, and the violation itself. Seeks `history` to just after the violation.
 */
export function buildCounterexampleCaptions<Verdict>(
  history: SimulationHistory<Verdict>,
  finding: FoundViolation,
): CaptionedEvent[] {
  history.seek(finding.event + 1)
  history.record(finding.event)
  const anchors = [finding.event, ...findEventsExplainingViolation(history.recording.facts, finding)]
  const captions = new Map<number, CaptionedEvent>()
  for (const anchor of anchors) {
    for (const caption of buildCausalChainCaptions(history, anchor)) captions.set(caption.event, caption)
    const last = captions.get(anchor)
    if (last !== undefined) captions.set(anchor, { ...last, isStep: true })
  }
  for (const event of history.interventionEvents) {
    if (event > finding.event || captions.has(event)) continue
    const executed = replayEvent(history, event)
    if (executed !== null) captions.set(event, buildEventCaption(executed, history.world.eventsNow, true))
  }
  history.seek(finding.event + 1)
  return [...captions.values()]
    .filter(({ sentences }) => sentences.length > 0)
    .sort((a, b) => a.event - b.event)
}

/** Seeks to just after an event and returns it, or returns `null` if the run ends before it. */
export function replayEvent<Verdict>(
  history: SimulationHistory<Verdict>,
  event: number,
): ExecutedEvent | null {
  history.seek(event + 1)
  return history.lastEvent?.event === event ? history.lastEvent : null
}

/**
 * Builds the caption for one simulation event, leaving out routine details such as heartbeats unless nothing
 * else happened. `skip` is the event's 1-based position among those with the same timestamp.
 */
export function buildEventCaption(
  { event, at, facts }: Pick<ExecutedEvent, 'event' | 'at' | 'facts'>,
  skip: number,
  isIntervention: boolean,
): CaptionedEvent {
  const sentences = facts.map((fact) =>
    isReadAnswer(fact) ? { ...describeFact(fact), importance: 'notable' as const } : describeFact(fact),
  )
  const nonRoutine = sentences.filter(({ importance }) => importance !== 'quiet')
  const isStep = isIntervention || facts.some(isTurningPoint)
  return {
    event,
    at,
    skip,
    sentences: nonRoutine.length > 0 ? nonRoutine : sentences.slice(0, 1),
    targets: facts.filter((fact) => factImportance(fact) === 'notable').flatMap(findHighlightTargetsForFact),
    isStep,
  }
}

/**
 * Kinds of event that get no tour step, because a later step implies them, as a won election implies its
 * votes.
 */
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
 * Whether a fact records the answer to a client's read, which is the key step in a stale read (Thesis §6.4).
 */
const isReadAnswer = ({ kind }: Fact): boolean => kind === 'ReadAnswered'

const isTurningPoint = (fact: Fact): boolean =>
  isReadAnswer(fact) || (factImportance(fact) === 'notable' && !INTERMEDIATE_FACTS.has(fact.kind))
