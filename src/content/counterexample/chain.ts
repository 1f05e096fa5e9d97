import type { SearchFinding } from '../../analysis/search/finding.ts'
import { findConflictingEvents } from '../../analysis/search/other-side.ts'
import type { Micros } from '../../core/base/ids.ts'
import type { HighlightTarget } from '../../core/scenario/stops.ts'
import type { Fact } from '../../core/simulation/facts.ts'
import type { History } from '../../core/simulation/history.ts'
import { weightOf } from '../../core/simulation/notable.ts'
import type { Happened } from '../../core/simulation/past.ts'
import { describeFact } from '../narration/facts/tell.ts'
import type { EventSentence } from '../narration/sentence.ts'
import { findHighlightTargets } from '../narration/targets.ts'

/** One event of how something came about, in words. */
export interface EventCaption {
  readonly event: number
  readonly at: Micros
  /** How many of the events at exactly `at` are over behind it. */
  readonly skip: number
  readonly sentences: readonly EventSentence[]
  /** What the weightiest of them speak of. */
  readonly targets: readonly HighlightTarget[]
  /** One of those that are enough to follow the story; the others only lead from one to the next. */
  readonly isStep: boolean
}

/**
 * The events that led to one, oldest first, that one included: each is the cause of the next. The history's cursor is
 * left behind the event.
 */
export function captionCausalChain<Verdict>(history: History<Verdict>, event: number): EventCaption[] {
  const chain: EventCaption[] = []
  for (let at = event; at >= 0; ) {
    const happened = replayEvent(history, at)
    if (happened === null) break
    chain.push(captionEvent(happened, history.world.eventsNow, happened.what.kind === 'Act'))
    at = happened.cause
  }
  history.seek(event + 1)
  return chain.reverse()
}

/** How a violation came about: what led to it, what it contradicts and what led there, and all that was done by hand. */
export function captionCounterexample<Verdict>(
  history: History<Verdict>,
  finding: SearchFinding,
): EventCaption[] {
  history.seek(finding.event + 1)
  history.record(finding.event)
  const anchors = [finding.event, ...findConflictingEvents(history.recording.facts, finding)]
  const captions = new Map<number, EventCaption>()
  for (const anchor of anchors) {
    for (const caption of captionCausalChain(history, anchor)) captions.set(caption.event, caption)
    const last = captions.get(anchor)
    if (last !== undefined) captions.set(anchor, { ...last, isStep: true })
  }
  for (const event of history.acts) {
    if (event > finding.event || captions.has(event)) continue
    const happened = replayEvent(history, event)
    if (happened !== null) captions.set(event, captionEvent(happened, history.world.eventsNow, true))
  }
  history.seek(finding.event + 1)
  return [...captions.values()]
    .filter(({ sentences }) => sentences.length > 0)
    .sort((a, b) => a.event - b.event)
}

function replayEvent<Verdict>(history: History<Verdict>, event: number): Happened | null {
  history.seek(event + 1)
  return history.happened?.event === event ? history.happened : null
}

/** What is routine is told only where there is nothing else to tell. */
export function captionEvent(
  { event, at, facts }: Pick<Happened, 'event' | 'at' | 'facts'>,
  skip: number,
  isIntervention: boolean,
): EventCaption {
  const sentences = facts.map((fact) =>
    isReadAnswer(fact) ? { ...describeFact(fact), weight: 'beat' as const } : describeFact(fact),
  )
  const nonRoutine = sentences.filter(({ weight }) => weight !== 'quiet')
  const isStep = isIntervention || facts.some(isTurningPoint)
  return {
    event,
    at,
    skip,
    sentences: nonRoutine.length > 0 ? nonRoutine : sentences.slice(0, 1),
    targets: facts.filter((fact) => weightOf(fact) === 'beat').flatMap(findHighlightTargets),
    isStep,
  }
}

/** What the next turn of the story tells again: who was elected, or that something was tried once more. */
const INTERMEDIATE_FACTS: ReadonlySet<Fact['kind']> = new Set<Fact['kind']>([
  'VoteGranted',
  'VoteRefused',
  'PreVoteRefused',
  'TermAdopted',
  'AppendRefused',
  'NextBackedUp',
  'CommandRedirected',
])

/** An answer given without asking the others is where many a story turns, however small it is (D 6.4). */
const isReadAnswer = ({ kind }: Fact): boolean => kind === 'ReadAnswered'

const isTurningPoint = (fact: Fact): boolean =>
  isReadAnswer(fact) || (weightOf(fact) === 'beat' && !INTERMEDIATE_FACTS.has(fact.kind))
