// How each kind of question is written in a lesson's Markdown: which fields its step has, and what follows its `###`
// heading. No field names the kind. Instead, the parser tries every kind, and exactly one must fit. See "Questions" in
// docs/lessons.md.

import type { Micros, ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { DECISION_KINDS, type DecisionKind, type Question } from '#core/scenario/step.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { buildDecisionQuestion } from '../../decisions/decision-step.ts'
import { MarkdownError } from './error.ts'
import { GOAL_FIELD_SYNTAXES, type GoalFields, readGoal, writeGoalFields } from './goal.ts'
import { interventionSyntax } from './interventions.ts'
import type { Section, SectionText } from './section.ts'
import { choiceSyntax, type FieldSyntaxes, integerSyntax, readMap, type Syntax } from './syntax.ts'
import { serverSyntax, serversSyntax, timeSyntax } from './values.ts'

/**
 * The questions that the app can answer by itself:
 * - `winners`: Which servers could win an election now?
 * - `majorities`: Pick any two majorities, and see that they overlap.
 * - `entry-majorities`: The same, but one majority stores an entry and the other votes.
 */
const BUILT_IN_QUESTIONS = ['winners', 'majorities', 'entry-majorities'] as const

/** The fields of a step that describe its question. */
export interface QuestionFields extends GoalFields {
  /** A question that needs no answer from the author. */
  readonly ask?: (typeof BUILT_IN_QUESTIONS)[number]
  /** The correct servers or number. */
  readonly answer?: readonly ServerId[] | number
  /** An action whose effect the learner predicts. The run is shown with and without it, up to the time `until`. */
  readonly whatIf?: Intervention
  readonly until?: Micros
  /** The server in whose place the learner decides, as in `be: S2`. */
  readonly be?: ServerId
  /** What that server has to decide, such as whether to grant a vote. */
  readonly decide?: DecisionKind
  /** If set, only a message from this server calls for the decision. */
  readonly sender?: ServerId
}

const isServerList = (answer: QuestionFields['answer']): answer is readonly ServerId[] =>
  typeof answer === 'object'

const answerSyntax: Syntax<readonly ServerId[] | number> = {
  read(node) {
    const isNumber = typeof node.value === 'string' && /^\d/.test(node.value)
    return isNumber ? integerSyntax.read(node) : serversSyntax.read(node)
  },
  write: (answer) => (typeof answer === 'number' ? integerSyntax.write(answer) : serversSyntax.write(answer)),
}

/** The syntax of each of the `QuestionFields`. */
export const QUESTION_FIELD_SYNTAXES: FieldSyntaxes<QuestionFields> = {
  ask: choiceSyntax(BUILT_IN_QUESTIONS),
  answer: answerSyntax,
  whatIf: interventionSyntax,
  until: timeSyntax,
  ...GOAL_FIELD_SYNTAXES,
  be: serverSyntax,
  decide: choiceSyntax(DECISION_KINDS),
  sender: serverSyntax,
}

/** A step as it is written, and the run that it shows. */
export interface QuestionSource
  extends StoredPosition,
    Pick<Section, 'line' | 'options' | 'hints' | 'reply'> {
  readonly fields: QuestionFields
  /** The question or task. */
  readonly text: string
  readonly scenario: Scenario
}

type WrittenQuestion = { readonly fields?: QuestionFields } & Partial<
  Pick<SectionText, 'options' | 'hints' | 'reply'>
>

interface QuestionSyntax<OneKind> {
  /** Returns `null` if the step does not ask this kind of question. */
  read(source: QuestionSource): OneKind | null
  write(question: OneKind): WrittenQuestion
}

const QUESTION_SYNTAXES: { [Kind in Question['kind']]: QuestionSyntax<Question & { kind: Kind }> } = {
  choice: {
    read({ text, options, reply, line }) {
      if (options.length === 0) return null
      const checkedIndexes = options.flatMap(({ isChecked }, i) => (isChecked ? [i] : []))
      if (checkedIndexes.length > 1)
        throw new MarkdownError(
          line,
          t(/* id: severalCorrectOptions */ 'Mark at most one option with “[x]”.'),
        )
      return {
        kind: 'choice',
        text,
        options: options.map((option) => ({ text: option.text, reply: option.reply || reply })),
        // With no option checked, the question is open, and no answer counts as wrong.
        right: checkedIndexes[0] ?? null,
      }
    },
    write: ({ options, right }) => ({
      options: options.map((option, i) => ({ ...option, isChecked: i === right })),
    }),
  },
  servers: {
    read: ({ fields: { answer }, text, reply }) =>
      isServerList(answer) ? { kind: 'servers', text, right: answer, reply } : null,
    write: ({ right, reply }) => ({ fields: { answer: right }, reply }),
  },
  number: {
    read: ({ fields: { answer }, text, reply }) =>
      typeof answer === 'number' ? { kind: 'number', text, right: answer, reply } : null,
    write: ({ right, reply }) => ({ fields: { answer: right }, reply }),
  },
  // A goal needs a solution, unless the learner is meant to fail.
  goal: {
    read(source) {
      const question = readGoal(source.fields, source)
      if (question === null) return null
      if (question.solution.length > 0 || question.isImpossible) return question
      throw new MarkdownError(source.line, t('The field “{name}” is missing.', { name: 'solution' }))
    },
    write: (question) => ({
      fields: writeGoalFields(question),
      hints: question.hints,
      reply: question.reply,
    }),
  },
  winners: {
    read: ({ fields, text, reply }) => (fields.ask === 'winners' ? { kind: 'winners', text, reply } : null),
    write: ({ reply }) => ({ fields: { ask: 'winners' }, reply }),
  },
  'what if': {
    read({ fields: { whatIf, until }, text, reply, line }) {
      if (whatIf === undefined) return null
      if (until === undefined)
        throw new MarkdownError(line, t('The field “{name}” is missing.', { name: 'until' }))
      return { kind: 'what if', text, act: whatIf, until, reply }
    },
    write: ({ act, until, reply }) => ({ fields: { whatIf: act, until }, reply }),
  },
  decide: {
    read({ fields: { be, decide, sender = null }, text, reply, line, scenario, at, skip }) {
      if (be === undefined && decide === undefined) return null
      if (be === undefined || decide === undefined)
        throw new MarkdownError(
          line,
          t('The field “{name}” is missing.', { name: be === undefined ? 'be' : 'decide' }),
        )
      const questionOrError = buildDecisionQuestion(
        scenario,
        { at, skip },
        { server: be, decision: decide, sender, text, reply },
      )
      if (typeof questionOrError === 'string') throw new MarkdownError(line, questionOrError)
      return questionOrError
    },
    write: ({ server, decision, sender, reply }) => ({
      fields: { be: server, decide: decision, sender },
      reply,
    }),
  },
  majorities: {
    read: ({ fields: { ask }, text, reply }) =>
      ask === undefined || ask === 'winners'
        ? null
        : { kind: 'majorities', text, subject: ask === 'majorities' ? 'any' : 'entry', reply },
    write: ({ subject, reply }) => ({
      fields: { ask: subject === 'any' ? 'majorities' : 'entry-majorities' },
      reply,
    }),
  },
}

/** Whether a step has options, a `###` heading (`prompt`) or a field that only a question can have. */
export const asksQuestion = ({ options, prompt, fields }: Section): boolean =>
  options.length > 0 ||
  prompt !== null ||
  [...readMap(fields).keys()].some((name) => name in QUESTION_FIELD_SYNTAXES)

/** Returns a step's text and that of its question. Without a `###` heading, the last paragraph asks the question. */
export function splitStepText({ paragraphs, prompt }: SectionText, hasQuestion: boolean) {
  const endsWithQuestion = hasQuestion && prompt === null
  return {
    text: (endsWithQuestion ? paragraphs.slice(0, -1) : paragraphs).join('\n\n'),
    questionText: (endsWithQuestion ? paragraphs.at(-1) : prompt) ?? '',
  }
}

/**
 * Reads the question of a step for which `asksQuestion` holds.
 * @throws MarkdownError If the step fits no kind of question, or several.
 */
export function readQuestion(source: QuestionSource): Question {
  const [question, secondQuestion] = Object.values(QUESTION_SYNTAXES).flatMap(
    (syntax) => syntax.read(source) ?? [],
  )
  if (question !== undefined && question.kind !== 'goal' && source.hints.length > 0)
    throw new MarkdownError(
      source.line,
      t(
        /* id: hintsWithoutGoal */ 'A list below the question is read as hints, which only a goal can have. Start each option with “- [ ]”, or write the list as paragraphs.',
      ),
    )
  if (question !== undefined && secondQuestion === undefined) return question
  throw new MarkdownError(
    source.line,
    question === undefined
      ? t(
          /* id: questionLacksAnswer */ 'This step’s question has no way to answer it. Add “- [ ]” options, or a field such as “> answer: 3”.',
        )
      : t('This step mixes two kinds of question. Split it into two steps.'),
  )
}

/** Returns the fields and text with which a question is written. */
export const writeQuestion = (question: Question): WrittenQuestion =>
  (QUESTION_SYNTAXES[question.kind] as QuestionSyntax<Question>).write(question)
