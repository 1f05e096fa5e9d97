import { sum } from 'd3-array'
import { isSameScene, type Lesson, type LessonStep } from '#content/lessons/lesson.ts'
import { UNSPACED_CHARACTER } from '#content/narration/terms.ts'
import { t } from '#core/i18n/translate.ts'
import type { Question } from '#core/scenario/step.ts'

/** An unhurried speaking pace. */
const WORDS_PER_MINUTE = 130
/** How many Chinese characters say about as much as one English word. */
const CHARACTERS_PER_WORD = 1.6
/** The time to point things out at each step, and for the audience to take in the picture. */
const SECONDS_PER_STEP = 10
/** The time for the audience to think, to show hands, and to hear one or two reasons. */
const SECONDS_PER_QUESTION = 50
/** Replaces `SECONDS_PER_QUESTION` for the kinds of question that take longer. */
const SECONDS_BY_KIND: Partial<Record<Question['kind'], number>> = { 'what if': 55, goal: 55 }
/** How slowly the simulation plays at its default speed, averaged over the built-in lectures. */
const PLAYBACK_SECONDS_PER_SIMULATED_MS = 0.15
/** The longest that the simulation plays between two slides. */
const MAX_PLAYBACK_SECONDS = 10

const MINUTES_PER_EXPERIMENT = 3

/**
 * Estimates how many whole minutes it takes to present a lesson to an audience: to play each step, say its
 * text and its notes, and let the audience answer its question. Questions from the audience are not included.
 */
export const estimatePresentationMinutes = ({ steps }: Pick<Lesson, 'steps'>): number =>
  Math.ceil(sum(steps, (step, i) => estimateStepSeconds(step, steps[i - 1])) / 60)

/** Summarizes a lesson's length, as in "34 slides, about 40 minutes". */
export const describeLessonLength = (lesson: Pick<Lesson, 'steps'>): string =>
  t(
    '{steps, plural, one {# slide} other {# slides}}, about {minutes, plural, one {# minute} other {# minutes}}',
    {
      steps: lesson.steps.length,
      minutes: estimatePresentationMinutes(lesson),
    },
  )

function estimateStepSeconds(step: LessonStep, previous: LessonStep | undefined): number {
  const { text, question, notes, experiment } = step
  if (experiment !== undefined) return 60 * MINUTES_PER_EXPERIMENT
  const playbackSeconds = estimatePlaybackSeconds(step, previous)
  const wordCount = countWords([text, notes, ...listSpokenTexts(question)].join(' '))
  const speakingSeconds = (60 * wordCount) / WORDS_PER_MINUTE
  const thinkingSeconds = question === null ? 0 : (SECONDS_BY_KIND[question.kind] ?? SECONDS_PER_QUESTION)
  return SECONDS_PER_STEP + playbackSeconds + speakingSeconds + thinkingSeconds
}

/** Estimates how long a step's scene plays before it reaches the step's simulated time, `at` (µs). */
function estimatePlaybackSeconds({ scene, at }: LessonStep, previous: LessonStep | undefined): number {
  if (scene === null || previous === undefined) return 0
  // A scenario that the previous step did not show plays from its start.
  const start = isSameScene(previous.scene, scene) ? previous.at : 0
  const simulatedMs = Math.max(0, at - start) / 1000
  return Math.min(MAX_PLAYBACK_SECONDS, simulatedMs * PLAYBACK_SECONDS_PER_SIMULATED_MS)
}

/** Lists what a presenter says for a question: the question, its options and the reason for one answer. */
function listSpokenTexts(question: Question | null): string[] {
  if (question === null) return []
  if (question.kind !== 'choice') return [question.text, question.reply]
  const { text, options, right } = question
  return [text, ...options.map((option) => option.text), options[right ?? 0]?.reply ?? '']
}

const UNSPACED_CHARACTERS = new RegExp(UNSPACED_CHARACTER, 'gu')

/** Counts words. Characters of scripts that have no spaces, such as Chinese, count as a fraction of a word each. */
function countWords(text: string): number {
  const characters = text.match(UNSPACED_CHARACTERS)?.length ?? 0
  const words = text.replace(UNSPACED_CHARACTERS, ' ').split(/\s+/)
  return characters / CHARACTERS_PER_WORD + words.filter((word) => /[\p{L}\p{N}]/u.test(word)).length
}
