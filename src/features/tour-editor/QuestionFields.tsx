import { Check, Plus, X } from 'lucide-react'
import { serverId } from '../../core/base/ids.ts'
import {
  MAX_QUESTION_OPTIONS,
  MAX_STEP_TEXT_LENGTH,
  type TourQuestion,
  type TourStep,
} from '../../core/scenario/tour-step.ts'
import { TOUR_QUESTION_TEMPLATES, updateTourStep } from '../../services/tour/stops.ts'
import { Button } from '../../ui/components/Button.tsx'
import { formatServerName } from '../../ui/components/format.ts'
import { isSlotFilled } from '../../ui/extensions/registry.ts'
import { useRun, useRunState } from '../../ui/hooks/run-context.ts'
import { AutosaveTextField } from './Typed.tsx'
import { defaultWhatIfQuestion, WhatIfFields } from './WhatIfFields.tsx'

type Kind = keyof typeof TOUR_QUESTION_TEMPLATES

const KINDS: readonly { readonly kind: Kind; readonly name: string }[] = [
  { kind: 'choice', name: 'Choose an answer' },
  { kind: 'servers', name: 'Choose servers' },
  { kind: 'winners', name: 'Who can win an election now?' },
  { kind: 'number', name: 'Say a number' },
]

/** Not in `KINDS`, because its default question depends on the current cluster state. */
const WHAT_IF = 'what if'

type QuestionChangeHandler = (question: TourQuestion, coalesce?: boolean) => void

/** Edits the optional question that a tour step asks the audience. */
export function StepQuestionEditor({ index, step: { at, question } }: { index: number; step: TourStep }) {
  const run = useRun()
  const change: QuestionChangeHandler = (question, coalesce) =>
    updateTourStep(run, index, { question }, coalesce)
  return (
    <fieldset className="step-question">
      <legend>A question</legend>
      <select
        className="field"
        aria-label="Kind of question"
        value={question?.kind ?? ''}
        onChange={({ currentTarget: { value } }) => {
          const kind = KINDS.find((one) => one.kind === value)?.kind
          const first = kind === undefined ? null : TOUR_QUESTION_TEMPLATES[kind]
          updateTourStep(run, index, { question: value === WHAT_IF ? defaultWhatIfQuestion(run, at) : first })
        }}
      >
        <option value="">No question</option>
        {KINDS.map(({ kind, name }) => (
          <option key={kind} value={kind}>
            {name}
          </option>
        ))}
        {isSlotFilled('comparisonView') && <option value={WHAT_IF}>What if …?</option>}
        {question?.kind === 'do' && <option value="do">Something to do</option>}
      </select>
      {question !== null && (
        <AutosaveTextField
          label="The question"
          value={question.text}
          maxLength={MAX_STEP_TEXT_LENGTH}
          onSave={(text, coalesce) => change({ ...question, text }, coalesce)}
        />
      )}
      {question?.kind === 'choice' && <ChoiceOptions question={question} change={change} />}
      {question?.kind === 'servers' && <CorrectServers question={question} change={change} />}
      {question?.kind === 'number' && (
        <AutosaveTextField
          label="The right number"
          value={String(question.right)}
          maxLength={9}
          onSave={(text, coalesce) =>
            change({ ...question, right: Number(text.replace(/\D/g, '')) }, coalesce)
          }
        />
      )}
      {question?.kind === 'what if' && <WhatIfFields at={at} question={question} change={change} />}
      {question?.kind === 'winners' && (
        <p>The cluster answers: each server tries to become leader, in its own copy of this moment.</p>
      )}
      {question !== null && 'reply' in question && (
        <AutosaveTextField
          label="What you say after the answer"
          value={question.reply}
          maxLength={MAX_STEP_TEXT_LENGTH}
          rows={2}
          onSave={(reply, coalesce) => change({ ...question, reply }, coalesce)}
        />
      )}
    </fieldset>
  )
}

function ChoiceOptions({
  question,
  change,
}: {
  question: TourQuestion & { kind: 'choice' }
  change: QuestionChangeHandler
}) {
  const { options, right } = question
  const put = (i: number, to: Partial<(typeof options)[number]>, coalesce: boolean) =>
    change({ ...question, options: options.map((one, k) => (k === i ? { ...one, ...to } : one)) }, coalesce)
  const remove = (i: number) => {
    const moved = right === null || right === i ? null : right > i ? right - 1 : right
    change({ ...question, options: options.filter((_, k) => k !== i), right: moved })
  }
  return (
    <>
      <ol className="step-options">
        {options.map(({ text, reply }, i) => (
          <li key={i}>
            <AutosaveTextField
              label={`Answer ${i + 1}`}
              value={text}
              maxLength={MAX_STEP_TEXT_LENGTH}
              onSave={(to, coalesce) => put(i, { text: to }, coalesce)}
            />
            <Button
              aria-pressed={right === i}
              onClick={() => change({ ...question, right: right === i ? null : i })}
            >
              <Check aria-hidden="true" /> Right
            </Button>
            <Button variant="quiet" singleClick label={`Remove answer ${i + 1}`} onClick={() => remove(i)}>
              <X aria-hidden="true" />
            </Button>
            <AutosaveTextField
              label={`What you say to answer ${i + 1}`}
              value={reply}
              maxLength={MAX_STEP_TEXT_LENGTH}
              onSave={(to, coalesce) => put(i, { reply: to }, coalesce)}
            />
          </li>
        ))}
      </ol>
      <Button
        variant="quiet"
        disabledReason={
          options.length === MAX_QUESTION_OPTIONS
            ? `A question has at most ${MAX_QUESTION_OPTIONS} answers.`
            : null
        }
        onClick={() => change({ ...question, options: [...options, { text: '', reply: '' }] })}
      >
        <Plus aria-hidden="true" /> Another answer
      </Button>
    </>
  )
}

function CorrectServers({
  question,
  change,
}: {
  question: TourQuestion & { kind: 'servers' }
  change: QuestionChangeHandler
}) {
  const servers = useRunState(({ frame }) => frame?.servers.length ?? 0)
  const { right } = question
  const toggle = (id: number) => {
    const left = right.filter((one) => one !== id)
    const added = [...right, serverId(id)].sort((a, b) => a - b)
    change({ ...question, right: left.length < right.length ? left : added })
  }
  return (
    <fieldset className="step-servers">
      <legend>Which are right?</legend>
      {Array.from({ length: servers }, (_, i) => i + 1).map((id) => (
        <Button key={id} aria-pressed={right.some((one) => one === id)} onClick={() => toggle(id)}>
          {formatServerName(id)}
        </Button>
      ))}
    </fieldset>
  )
}
