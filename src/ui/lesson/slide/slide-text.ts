// Decides which words go where when a step is shown as a slide. A step with a question goes through three states, each
// with its own words: the simulation plays up to the question, the question is open, and the answer is revealed.

import type { ElectionForecast } from '#analysis/ask/elections.ts'
import { findNextDecision } from '#analysis/decisions/next-decision.ts'
import { explainDecision } from '#content/decisions/explanation.ts'
import { formatAnswer, getReply } from '#content/lessons/answer-text.ts'
import { isTextStep, type Lesson, type LessonStep } from '#content/lessons/lesson.ts'
import {
  describeElectionForecast,
  describeElectionWinners,
} from '#content/narration/futures/election-forecasts.ts'
import { splitOffTitle } from '#content/narration/split-off-title.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { NO_SERVER_ANSWER, type Question } from '#core/scenario/step.ts'
import {
  getCurrentStep,
  type LessonPosition,
  type LessonState,
} from '#services/lesson-player/lesson-state.ts'
import { findCorrectAnswer } from '#services/lessons/grading.ts'
import { getOptionLetters } from '#services/lessons/option-letters.ts'
import { getOptionOrder } from '#services/lessons/option-order.ts'
import { formatSolution } from '../goal/goal-actions.ts'

/** The words on a slide. `title` and `question` are for `MarkupLine`, and `body` and `text` for `MarkupText`. Any can be empty. */
export interface SlideText {
  /**
   * The step's title. A step with a question has the first sentence of its text while it plays, then the question,
   * and after the answer the first sentence of the explanation.
   */
  readonly title: string
  /** The text of a step that has no simulation or experiment. It takes the place of the picture. */
  readonly body: string
  /** The line below the picture. */
  readonly text: string
  /** The question that `options` answer, once the explanation has taken its place as the title. */
  readonly question?: string
  /** The options of an open question. After the answer, those that are correct or were chosen. */
  readonly options: readonly SlideOption[]
  /** The note in the corner, such as `Elections · 8`. */
  readonly position: string
}

/** An answer that a slide offers or reveals. */
export interface SlideOption {
  /** Only a multiple-choice question has letters. Servers go by their names, as in the picture. */
  readonly letter?: string | undefined
  readonly text: string
  /** False until the question is answered. */
  readonly isCorrect: boolean
  /** What `chooseAnswer` takes to choose it. */
  readonly answer: number
}

/** A step, and the state of its question. The answer to "who can win?" needs `electionForecasts`. */
export type SlideState = LessonPosition &
  Partial<Pick<LessonState, 'isPlayingToStep' | 'isAnswerRevealed' | 'chosenAnswers' | 'electionForecasts'>>

const NO_TEXT: SlideText = { title: '', body: '', text: '', options: [], position: '' }

/** Returns the words on the slide of a step, which are the same on screen, on paper and in an exported file. */
export function getSlideText(state: SlideState): SlideText {
  const step = getCurrentStep(state)
  if (step === undefined) return NO_TEXT
  const { lesson, index, isAnswerRevealed = false } = state
  const { question } = step
  // The step's text goes either in place of the picture (`body`) or below it (`text`).
  const body = isTextStep(step) ? step.text : ''
  const text = isTextStep(step) ? '' : step.text
  const position = formatPosition(lesson, step, index)
  if (question === null) {
    const [title, remainder] = step.title === '' ? splitOffTitle(text) : [step.title, text]
    return { title, body, text: remainder, options: [], position }
  }
  if (state.isPlayingToStep) {
    // Show neither the question, which is about where playback will stop, nor the title, which may give away the
    // answer. The question is only a fallback, if the text yields no title.
    const [firstSentence, remainder] = splitOffTitle(text)
    return { title: firstSentence || question.text, body, text: remainder, options: [], position }
  }
  const options = listOptions(question, step, lesson)
  if (!isAnswerRevealed) return { title: question.text, body, text, options, position }
  const [answerTitle, remainder] = splitExplanation(explain(question, step, state), step)
  const title = answerTitle || step.title || question.text
  const answers = [...revealOptions(options, question, state), ...listUnofferedAnswers(question)]
  // An answer such as "Yes" would otherwise seem to answer the new title.
  const repeatsQuestion = answers.length > 0 && title !== question.text
  return {
    title,
    body,
    text: remainder,
    ...(repeatsQuestion && { question: question.text }),
    options: answers,
    position,
  }
}

/** Formats the note in the slide's corner: the step's section, or else the lesson's title, and the slide's number. */
function formatPosition(lesson: Lesson, step: LessonStep, index: number): string {
  // Drop the number from a title such as `3 · Elections`, because it would be mistaken for that of the slide.
  const section = step.section || lesson.title.replace(/^\d+ · /, '')
  return section === '' ? `${index + 1}` : `${section} · ${index + 1}`
}

/** Marks the correct options, and keeps only those and the chosen ones. Keeps all if no correct answer is known. */
function revealOptions(
  options: readonly SlideOption[],
  question: Question,
  { electionForecasts, chosenAnswers = [] }: SlideState,
): SlideOption[] {
  const winners = electionForecasts?.filter(({ wins }) => wins).map(({ server }) => server)
  const correct = findCorrectAnswer(question, winners)
  return options
    .map((option) => ({ ...option, isCorrect: correct?.includes(option.answer) === true }))
    .filter(({ isCorrect, answer }) => correct === null || isCorrect || chosenAnswers.includes(answer))
}

/**
 * Splits an explanation into the title of the answer's slide and the text below. The title is normally the first
 * sentence. But if the step is included from another lesson under a new title, that title is used.
 */
function splitExplanation(
  explanation: string,
  { title, origin }: LessonStep,
): [title: string, remainder: string] {
  const [firstSentence, remainder] = splitOffTitle(explanation)
  const originalTitle = origin?.step.title
  const isRetitled = origin !== undefined && title !== '' && title !== originalTitle
  if (!isRetitled) return [firstSentence, remainder]
  const repeatsOriginalTitle = firstSentence === originalTitle
  return [title, repeatsOriginalTitle ? remainder : explanation]
}

/** Lists the options of an open question. A `decide` question has none here, because its picture offers them. */
function listOptions(question: Question, { scene }: LessonStep, lesson: Lesson): SlideOption[] {
  const toOption = (answer: number): SlideOption => ({
    text: formatAnswer(question, [answer]),
    isCorrect: false,
    answer,
  })
  if (question.kind === 'choice') {
    const letters = getOptionLetters(question, lesson)
    return getOptionOrder(question, lesson).map((i) => ({ ...toOption(i), letter: letters.get(i) }))
  }
  if (question.kind !== 'servers' && question.kind !== 'winners') return []
  const servers = Array.from({ length: scene?.servers ?? 0 }, (_, i) => toOption(i + 1))
  const hasOneRightServer = question.kind === 'servers' && question.right.length === 1
  return hasOneRightServer ? servers : [...servers, toOption(NO_SERVER_ANSWER)]
}

/** Returns the correct answer to a question that has no options: the number, or the moves that reach the goal. */
function listUnofferedAnswers(question: Question): SlideOption[] {
  if (question.kind === 'number')
    return [{ text: `${question.right}`, isCorrect: true, answer: question.right }]
  const text = question.kind === 'goal' ? formatSolution(question) : ''
  // A solution cannot be chosen, so its `answer` is only a placeholder.
  return text === '' ? [] : [{ text, isCorrect: true, answer: 0 }]
}

/** Returns the author's explanation of the answer or, failing that, one from the run. It can be empty. */
function explain(question: Question, step: LessonStep, state: SlideState): string {
  if (question.kind === 'choice') return getReply(question, question.right ?? state.chosenAnswers?.[0])
  if (question.reply !== '') return question.reply
  if (question.kind === 'winners' && state.electionForecasts) return explainElections(state.electionForecasts)
  const decision = question.kind === 'decide' && step.scene && findNextDecision(step.scene, step, question)
  return decision ? explainDecision(decision) : ''
}

/** Says who can win, and why each running server that cannot loses. */
function explainElections(electionForecasts: readonly ElectionForecast[]): string {
  const reasons = electionForecasts
    .filter(({ wins, noElectionReason }) => !wins && noElectionReason !== 'down')
    .map((forecast) => `**${formatNodeName(forecast.server)}** ${describeElectionForecast(forecast)}`)
  return `${describeElectionWinners(electionForecasts)}\n\n${reasons.join(' · ')}`
}

/** Returns the text of a lesson's summary slide. It is empty if there is no recap, or the last step is only text. */
export function getRecapText({ steps, recap }: Lesson): string {
  const last = steps.at(-1)
  return last === undefined || isTextStep(last) ? '' : recap.map((line) => `- ${line}`).join('\n')
}
