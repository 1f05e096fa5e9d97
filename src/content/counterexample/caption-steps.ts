import { joinSentences } from '#core/i18n/join.ts'
import {
  MAX_HIGHLIGHT_TARGETS,
  MAX_SCENARIO_STEPS,
  MAX_STEP_TEXT_LENGTH,
  type ScenarioStep,
} from '#core/scenario/step.ts'
import type { EventSentence } from '../narration/sentence.ts'
import type { CaptionedEvent } from './captions.ts'

/**
 * Converts the important captions of a counterexample to steps. Simultaneous events share one
 * step.
 */
export function captionsToSteps(captions: readonly CaptionedEvent[]): ScenarioStep[] {
  const steps: ScenarioStep[] = []
  for (const { at, skip, sentences, targets, isMilestone } of captions) {
    if (!isMilestone) continue
    const notable = sentences.filter(({ importance }) => importance === 'notable')
    const before = steps.at(-1)?.at === at ? steps.pop() : undefined
    const texts = (notable.length > 0 ? notable : sentences).map(formatStepText)
    const text = joinWithinLimit([...(before === undefined ? [] : [before.text]), ...texts])
    const all = new Map(
      [...(before?.targets ?? []), ...targets].map((target) => [JSON.stringify(target), target]),
    )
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
  return steps.slice(-MAX_SCENARIO_STEPS + 1)
}

/**
 * Returns an event's text for a step: its beginner-friendly summary or, without one, its technical
 * sentence.
 */
function formatStepText({ summary: [headline, reason = ''], parts, rule }: EventSentence): string {
  const technical = parts.map(({ text, strong }) => (strong === true ? `**${text}**` : text)).join('')
  // The citation stays in English, so that it becomes a link in every language.
  return joinSentences(...(headline === undefined ? [technical] : [`**${headline}**`, reason]), rule ?? '')
}

/** Joins `sentences`, dropping them from the end until the text fits in `MAX_STEP_TEXT_LENGTH`. */
function joinWithinLimit(sentences: readonly string[]): string {
  const text = joinSentences(...sentences)
  return text.length <= MAX_STEP_TEXT_LENGTH ? text : joinWithinLimit(sentences.slice(0, -1))
}
