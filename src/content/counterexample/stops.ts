import {
  MAX_HIGHLIGHT_TARGETS,
  MAX_STEP_TEXT_LENGTH,
  MAX_TOUR_STEPS,
  type TourStep,
} from '../../core/scenario/stops.ts'
import type { EventSentence } from '../narration/sentence.ts'
import type { EventCaption } from './chain.ts'

/** Converts the captions marked `isStep` to tour steps. Captions with the same timestamp share one step. */
export function captionsToTourSteps(captions: readonly EventCaption[]): TourStep[] {
  const steps: TourStep[] = []
  for (const { at, skip, sentences, targets, isStep } of captions) {
    if (!isStep) continue
    const notable = sentences.filter(({ weight }) => weight === 'beat')
    const before = steps.at(-1)?.at === at ? steps.pop() : undefined
    const texts = (notable.length > 0 ? notable : sentences).map(formatStepText)
    const text = joinWithinLimit([...(before === undefined ? [] : [before.text]), ...texts])
    const all = new Map([...(before?.targets ?? []), ...targets].map((one) => [JSON.stringify(one), one]))
    steps.push({
      at,
      skip,
      text,
      targets: [...all.values()].slice(0, MAX_HIGHLIGHT_TARGETS),
      shows: [],
      question: null,
      notes: '',
    })
  }
  // If there are too many, keep the steps closest to the violation.
  return steps.slice(-MAX_TOUR_STEPS + 1)
}

/** Uses the beginner-friendly summary if there is one, and the technical wording otherwise. */
function formatStepText({ summary: [what, why], subject, parts, rule }: EventSentence): string {
  const technical = parts.map(({ text, strong }) => (strong === true ? `**${text}**` : text)).join('')
  const words = what === undefined ? [subject, withPeriod(technical)] : [`**${what}**`, why]
  return [...words, rule].filter(Boolean).join(' ')
}

const withPeriod = (text: string): string => (/[.!?]\**$/.test(text) ? text : `${text}.`)

/** Joins as many leading sentences as fit in a tour step. */
function joinWithinLimit(sentences: readonly string[]): string {
  const text = sentences.join(' ')
  return text.length <= MAX_STEP_TEXT_LENGTH ? text : joinWithinLimit(sentences.slice(0, -1))
}
