import { Plus, X } from 'lucide-react'
import { useId, useRef, useState } from 'react'
import { formatDecisionAnswer } from '#content/decisions/answer-text.ts'
import type { LessonStep } from '#content/lessons/lesson.ts'
import { describeElectionWinners } from '#content/narration/futures/election-forecasts.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { type DecisionQuestion, MAX_QUESTION_OPTIONS, type Question } from '#core/scenario/step.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { useElectionForecasts } from '#ui/components/hooks/use-election-forecasts.ts'
import { type DecisionChoice, listDecisionChoices } from '../model/decisions.ts'
import { updateStep } from '../model/edits.ts'
import { useEditor } from './editor-context.ts'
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
const BLANK_OPTION = { text: '', reply: '' }
const BLANK_CHOICE: ChoiceQuestion = {
  kind: 'choice',
  text: '',
  options: [BLANK_OPTION, BLANK_OPTION],
  right: 0,
}
const MIN_OPTIONS = 2

/**
 * The kind of the step's question, and its wording: multiple choice, "Who can win?" or "Be the server". The simulation
 * supplies the answers to the last two. Other kinds, such as goals, are set up in the Markdown.
 */
export function QuestionFields({ step }: { readonly step: LessonStep }) {
  const session = useEditor()
  const id = useId()
  const { question, scene } = step
  const { choices, findChoices } = useDecisionChoices(step)
  const update = (change: Partial<LessonStep>, field?: string) =>
    session.edit((draft) => updateStep(draft, change), field)
  // Remember the multiple-choice question, so that switching to another kind and back restores its options.
  const lastMultipleChoice = useRef<ChoiceQuestion>(BLANK_CHOICE)
  function setKind(kind: string): void {
    if (question?.kind === 'choice') lastMultipleChoice.current = question
    if (kind === 'none') update({ question: null })
    else if (kind === 'choice') update({ question: lastMultipleChoice.current })
    else if (kind === 'winners')
      update({ question: { kind, text: t('Who can win an election now?'), reply: '' } })
    else if (kind === 'decide') {
      const [first] = findChoices()
      if (first !== undefined) update(first)
      else
        showToast(
          t(
            'No server has a decision to make soon after this step. Choose a moment before an election or a command.',
          ),
        )
    }
  }
  const kind = question?.kind ?? 'none'
  const kinds = Object.entries(scene === null ? TEXT_KIND_LABELS : KIND_LABELS)
  return (
    <>
      <div className="editor-field">
        <label htmlFor={id}>{t('Question')}</label>
        <select id={id} className="field" value={kind} onChange={({ target }) => setKind(target.value)}>
          {!(kind in KIND_LABELS) && <option value={kind}>{t('Another kind')}</option>}
          {kinds.map(([value, label]) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      </div>
      {question !== null && (
        <div className="editor-question">
          {question.kind === 'decide' && (
            <DecisionField question={question} choices={choices} onOpen={findChoices} onChoose={update} />
          )}
          <WordingFields question={question} onChange={(question, field) => update({ question }, field)} />
          {question.kind === 'decide' && (
            <p className="editor-hint">
              {t('Correct answer: {answer}', {
                answer: formatDecisionAnswer(question.decision, question.right),
              })}
            </p>
          )}
          {question.kind === 'winners' && <Winners step={step} />}
        </div>
      )}
    </>
  )
}

/** Returns the decisions that follow the step. `choices` is empty until `findChoices` has simulated them. */
function useDecisionChoices(step: LessonStep) {
  const { scene } = step
  // Keep the first list for as long as the step's scene is the same. Choosing a decision moves the step forward to it,
  // so a new search from there would miss the earlier decisions.
  const [cached, setCached] = useState<{ scene: unknown; choices: readonly DecisionChoice[] }>()
  const findChoices = () => {
    if (cached?.scene === scene) return cached.choices
    const choices = scene === null ? [] : listDecisionChoices(scene, step)
    setCached({ scene, choices })
    return choices
  }
  return { choices: cached?.scene === scene ? cached.choices : [], findChoices }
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

interface DecisionFieldProps {
  readonly question: DecisionQuestion
  readonly choices: readonly DecisionChoice[]
  /** Called when the list gets the focus. `choices` are found only on demand, because each takes a simulation. */
  readonly onOpen: () => void
  readonly onChoose: (choice: DecisionChoice) => void
}

/** The list from which the author picks the decision to ask about. */
function DecisionField({ question, choices, onOpen, onChoose }: DecisionFieldProps) {
  const chosen = describeDecision(question)
  const labels = new Set([...choices.map((choice) => describeDecision(choice.question)), chosen])
  const choose = (label: string) => {
    const choice = choices.find((choice) => describeDecision(choice.question) === label)
    if (choice === undefined) return
    // Keep the question's text if the author wrote it. Replace a generated text with that of the new decision.
    const isTextGenerated = choices.some((other) => other.question.text === question.text)
    const { text } = isTextGenerated ? choice.question : question
    onChoose({ ...choice, question: { ...choice.question, text, reply: question.reply } })
  }
  return (
    <select
      className="field"
      aria-label={t('Decision')}
      value={chosen}
      onFocus={onOpen}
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
            hidesLabel
            placeholder={right === i ? t('The correct answer') : t('A wrong answer')}
            isLine
            value={text}
            onChange={createChangeHandler(i, 'text')}
          />
          {options.length > MIN_OPTIONS && (
            <Button
              small
              variant="quiet"
              singleClick
              label={t('Remove option {number}', { number: i + 1 })}
              onClick={() => remove(i)}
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
          onClick={() => onChange({ ...question, options: [...options, BLANK_OPTION] })}
        >
          <Plus aria-hidden="true" /> {t('Add an option')}
        </Button>
      )}
    </>
  )
}

/** Returns an option's index after the option at `removedIndex` is removed, or `null` if it is that option. */
function getIndexAfterRemoval(index: number | null, removedIndex: number): number | null {
  if (index === null || index === removedIndex) return null
  return index > removedIndex ? index - 1 : index
}
