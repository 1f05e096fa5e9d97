import { Plus, X } from 'lucide-react'
import { type KeyboardEvent, useId, useRef, useState } from 'react'
import { formatAnswer } from '#content/lessons/answer-text.ts'
import { findQuestionGap, MIN_QUESTION_OPTIONS } from '#content/lessons/incomplete-questions.ts'
import type { LessonStep } from '#content/lessons/lesson.ts'
import { describeElectionWinners } from '#content/narration/futures/election-forecasts.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { type DecisionQuestion, MAX_QUESTION_OPTIONS, type Question } from '#core/scenario/step.ts'
import { findCorrectAnswer } from '#services/lessons/grading.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { useElectionForecasts } from '#ui/components/hooks/use-election-forecasts.ts'
import type { DecisionChoice } from '../model/decisions.ts'
import { needsRun, updateStep } from '../model/edits.ts'
import {
  BLANK_OPTION,
  changeQuestionKind,
  getQuestionKind,
  listDecisions,
  type QuestionKind,
} from '../model/question-kinds.ts'
import type { EditorSession } from '../state/editor-session.ts'
import { MOVED_TO_DECISION_MESSAGE } from '../state/problems.ts'
import { useEditor } from './editor-context.ts'
import { focusForm, focusQuestionField, focusStepField, offerStepField } from './field-focus.ts'
import { TextField } from './TextField.tsx'
import './lesson-editor.css'

type ChoiceQuestion = Question & { kind: 'choice' }

/** The kinds of question that a step without a cluster can have. */
const TEXT_KIND_LABELS = {
  none: t('No question'),
  choice: t('Multiple choice'),
}
const KIND_LABELS = {
  ...TEXT_KIND_LABELS,
  winners: t('Who can win?'),
  decide: t('Be the server'),
}

/** The keys with which a closed list is browsed. Each press changes its value. */
const BROWSING_KEYS = /^(Arrow|Home|End|Page)/

/**
 * The kind of the step's question, and its wording: multiple choice, "Who can win?" or "Be the server". The simulation
 * supplies the answers to the last two. Other kinds, such as goals, are set up in the Markdown.
 */
export function QuestionFields({ step }: { readonly step: LessonStep }) {
  const session = useEditor()
  const { question } = step
  const gap = findQuestionGap(question)
  const answer = question && question.kind !== 'choice' && findCorrectAnswer(question)
  return (
    <>
      <KindField step={step} />
      {question !== null && (
        <div className="editor-question">
          {question.kind === 'decide' && <DecisionField step={step} question={question} />}
          <WordingFields
            question={question}
            onChange={(question, field) => session.edit((draft) => updateStep(draft, { question }), field)}
          />
          {answer && (
            <p className="editor-hint">
              {t('Correct answer: {answer}', { answer: formatAnswer(question, answer) })}
            </p>
          )}
          {question.kind === 'winners' && <Winners step={step} />}
          {gap !== null && <p className="editor-hint">{gap.advice}</p>}
        </div>
      )}
    </>
  )
}

/** The list of the kinds of question. Choosing one moves the focus on to its text, but browsing the list does not. */
function KindField({ step }: { readonly step: LessonStep }) {
  const session = useEditor()
  const id = useId()
  const isBrowsing = useRef(false)
  const former = session.getFormerSteps(step)
  function setKind(kind: QuestionKind): void {
    const change = changeQuestionKind(step, kind, former)
    if (change === null)
      return showToast(
        t(
          'No server has a decision to make soon after this slide. Choose a moment before an election or a command.',
        ),
      )
    if (!changeQuestion(session, step, change) || isBrowsing.current) return
    // Typing may replace a suggested text, but not one that the author wrote earlier.
    const isSuggested = kind !== 'choice' && !former.some((other) => getQuestionKind(other) === kind)
    if (isSuggested) offerStepField('question')
    else focusStepField('question')
  }
  function onKeyDown({ key }: KeyboardEvent): void {
    isBrowsing.current = BROWSING_KEYS.test(key)
    // If the key has opened the list instead, the choice comes later.
    setTimeout(() => {
      isBrowsing.current = false
    })
  }
  const labels = step.scene === null ? TEXT_KIND_LABELS : KIND_LABELS
  // A kind from the Markdown stays in the list, so that the author can return to it.
  const otherKind = [step, ...former]
    .filter(({ question }) => step.scene !== null || !needsRun(question))
    .map(getQuestionKind)
    .find((kind) => !(kind in KIND_LABELS))
  return (
    <div className="editor-field">
      <label htmlFor={id}>{t('Question')}</label>
      <select
        id={id}
        className="field"
        value={getQuestionKind(step)}
        onKeyDown={onKeyDown}
        onChange={({ target }) => setKind(target.value as QuestionKind)}
      >
        {otherKind && <option value={otherKind}>{t('Another kind')}</option>}
        {Object.entries(labels).map(([value, label]) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </select>
    </div>
  )
}

/** Changes the shown step's question, and says so if the step's moment changes too. Returns whether it was changed. */
function changeQuestion(session: EditorSession, step: LessonStep, change: Partial<LessonStep>): boolean {
  if (!session.edit((draft) => updateStep(draft, change))) return false
  const { at = step.at, skip = step.skip, question } = change
  if (at !== step.at || skip !== step.skip)
    session.offerUndo(
      question?.kind === 'decide'
        ? MOVED_TO_DECISION_MESSAGE
        : t('The slide has moved back to its earlier moment.'),
    )
  return true
}

interface WordingFieldsProps {
  readonly question: Question
  /** `field` names the text being typed, so that successive keystrokes are undone together. */
  readonly onChange: (question: Question, field?: string) => void
}

/** The question's text, and its options or its explanation. */
function WordingFields({ question, onChange }: WordingFieldsProps) {
  return (
    <>
      <TextField
        label={t('What you ask')}
        name="step-question"
        hidesLabel
        placeholder={t('What you ask')}
        isLine
        rows={2}
        value={question.text}
        onChange={(text) => onChange({ ...question, text }, 'question')}
      />
      {question.kind === 'choice' ? (
        <OptionFields question={question} onChange={onChange} />
      ) : (
        <TextField
          label={t('Explanation')}
          hidesLabel
          placeholder={t('An explanation to show with the answer')}
          rows={2}
          value={question.reply}
          onChange={(reply) => onChange({ ...question, reply }, 'reply')}
        />
      )}
    </>
  )
}

/** The answer to "Who can win?", which the live run simulates. */
function Winners({ step }: { readonly step: LessonStep }) {
  const forecasts = useElectionForecasts(step)
  return <p className="editor-hint">{forecasts && describeElectionWinners(forecasts)}</p>
}

/** The list from which the author picks the decision to ask about. */
function DecisionField({
  step,
  question,
}: {
  readonly step: LessonStep
  readonly question: DecisionQuestion
}) {
  const session = useEditor()
  // The choices are found only when the list gets the focus, because each takes a simulation. They are kept while the
  // run is the same, so that a decision stays in the list after a later one has been chosen.
  const [found, setFound] = useState<{ scene: unknown; choices: readonly DecisionChoice[] }>()
  const choices = found?.scene === step.scene ? found.choices : []
  const findChoices = () => {
    if (choices.length === 0)
      setFound({ scene: step.scene, choices: listDecisions(step, session.getFormerSteps(step)) })
  }
  const chosen = describeDecision(question)
  const labels = new Set([...choices.map((choice) => describeDecision(choice.question)), chosen])
  const choose = (label: string) => {
    const choice = choices.find((choice) => describeDecision(choice.question) === label)
    if (choice === undefined) return
    // Keep the question's text if the author wrote it. Replace a generated text with that of the new decision.
    const isTextGenerated = choices.some((other) => other.question.text === question.text)
    const { text } = isTextGenerated ? choice.question : question
    changeQuestion(session, step, {
      ...choice,
      question: { ...choice.question, text, reply: question.reply },
    })
  }
  return (
    <select
      className="field"
      aria-label={t('Decision')}
      value={chosen}
      onFocus={findChoices}
      onChange={({ target }) => choose(target.value)}
    >
      {[...labels].map((label) => (
        <option key={label}>{label}</option>
      ))}
    </select>
  )
}

function describeDecision({ server, sender, decision }: DecisionQuestion): string {
  const names = { server: formatNodeName(server), sender: formatNodeName(sender) }
  if (decision === 'vote') return t('{server} is asked to vote for {sender}', names)
  if (decision === 'append') return t('{server} gets an AppendEntries from {sender}', names)
  return decision === 'commit'
    ? t('{server} may commit after hearing from {sender}', names)
    : t('{server} hears from {sender}', names)
}

interface OptionFieldsProps {
  readonly question: ChoiceQuestion
  readonly onChange: (question: ChoiceQuestion, field?: string) => void
}

/** A row for each option of a multiple-choice question. `question.right` is the index of the correct one, if any. */
function OptionFields({ question, onChange }: OptionFieldsProps) {
  const name = useId()
  const { options, right } = question
  const createChangeHandler = (i: number, field: 'text' | 'reply') => (value: string) =>
    onChange(
      {
        ...question,
        options: options.map((option, j) => (i === j ? { ...option, [field]: value } : option)),
      },
      `${field} ${i}`,
    )
  const remove = (i: number) =>
    onChange({
      ...question,
      options: options.toSpliced(i, 1),
      right: getIndexAfterRemoval(right, i),
    })
  return (
    <>
      {options.map(({ text, reply }, i) => (
        <div key={i} className="editor-option">
          <input
            type="radio"
            name={name}
            aria-label={t('Option {number} is correct', { number: i + 1 })}
            title={t('Option {number} is correct', { number: i + 1 })}
            checked={right === i}
            onChange={() => onChange({ ...question, right: i })}
          />
          <TextField
            label={t('Option {number}', { number: i + 1 })}
            name={`step-option-${i}`}
            hidesLabel
            placeholder={right === i ? t('The correct answer') : t('A wrong answer')}
            isLine
            value={text}
            onChange={createChangeHandler(i, 'text')}
          />
          {options.length > MIN_QUESTION_OPTIONS && (
            <Button
              small
              variant="quiet"
              singleClick
              label={t('Remove option {number}', { number: i + 1 })}
              onClick={({ currentTarget }) => {
                focusForm(currentTarget)
                remove(i)
              }}
            >
              <X aria-hidden="true" />
            </Button>
          )}
          <TextField
            label={t('Feedback on option {number}', { number: i + 1 })}
            hidesLabel
            placeholder={t('Feedback (optional)')}
            isLine
            value={reply}
            onChange={createChangeHandler(i, 'reply')}
          />
        </div>
      ))}
      {options.length < MAX_QUESTION_OPTIONS && (
        <Button
          small
          variant="quiet"
          singleClick
          onClick={() => {
            onChange({ ...question, options: [...options, BLANK_OPTION] })
            focusQuestionField(options.length)
          }}
        >
          <Plus aria-hidden="true" /> {t('Add an option')}
        </Button>
      )}
      {right === null && (
        <p className="editor-hint">{t('No option is marked as correct, so this question is not graded.')}</p>
      )}
    </>
  )
}

/** Returns an option's index after the option at `removedIndex` is removed, or `null` if it is that option. */
function getIndexAfterRemoval(index: number | null, removedIndex: number): number | null {
  if (index === null || index === removedIndex) return null
  return index > removedIndex ? index - 1 : index
}
