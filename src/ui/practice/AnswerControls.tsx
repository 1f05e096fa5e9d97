import type { ReactNode } from 'react'
import { listServerIds } from '#analysis/practice/clusters.ts'
import {
  type AppendQuestion,
  getPracticeServer,
  type PracticeAnswer,
  type PracticeQuestion,
} from '#analysis/practice/question.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { Button } from '../components/Button.tsx'

/** Stands for the reply in a draft answer to an AppendEntries question until the user chooses one. */
const NO_REPLY = -1

/** Returns the draft that a question starts with: nothing selected, and the follower's log unchanged. */
export const createDraftAnswer = (question: PracticeQuestion): PracticeAnswer =>
  question.kind === 'append' ? [NO_REPLY, ...getPracticeServer(question.cluster, question.follower).log] : []

/** Whether the user has chosen enough to submit a draft. */
export const isDraftComplete = ([first = NO_REPLY]: PracticeAnswer): boolean => first !== NO_REPLY

interface Props<Question = PracticeQuestion> {
  readonly question: Question
  readonly draft: PracticeAnswer
  /** `null` once the answer is submitted, which leaves the user's choices visible but disabled. */
  readonly onChange: ((draft: PracticeAnswer) => void) | null
}

/** The buttons with which the user composes an answer. */
export function AnswerControls({ question, draft, onChange }: Props) {
  const option = (label: string, isOn: boolean, next: PracticeAnswer) => (
    <Button key={label} aria-pressed={isOn} disabled={onChange === null} onClick={() => onChange?.(next)}>
      {label}
    </Button>
  )
  const single = (label: string, value: number) =>
    option(label, draft[0] === value, [value, ...draft.slice(1)])
  switch (question.kind) {
    case 'vote':
      return <Group legend={t('The reply')}>{[single(t('Grant the vote'), 1), single(t('Refuse'), 0)]}</Group>
    case 'append':
      return (
        <>
          <Group legend={t('The reply')}>{[single(t('Success'), 1), single(t('Failure'), 0)]}</Group>
          {onChange !== null && <LogEditor question={question} draft={draft} onChange={onChange} />}
        </>
      )
    case 'commit': {
      const { length } = getPracticeServer(question.cluster, question.leader).log
      return (
        <Group legend={t('The commitIndex after this reply')}>
          {Array.from({ length }, (_, i) => single(`${i + 1}`, i + 1))}
        </Group>
      )
    }
    case 'winners':
      return (
        <Group legend={t('The servers that can win')}>
          {listServerIds(question.cluster).map((id) => {
            const isOn = draft.includes(id)
            const next = isOn ? draft.filter((other) => other !== id) : [...draft, id].sort((a, b) => a - b)
            return option(formatNodeName(id), isOn, next)
          })}
        </Group>
      )
  }
}

function LogEditor({ question, draft, onChange }: Props<AppendQuestion>) {
  const { entries } = question.request
  const length = draft.length - 1
  const maxLength = getPracticeServer(question.cluster, question.follower).log.length + entries.length
  return (
    <Group legend={t('If the log changes, edit it in the “Your answer” row')}>
      <Button disabled={length === 0} onClick={() => onChange?.(draft.slice(0, -1))}>
        {t('Delete last entry')}
      </Button>
      {[...new Set(entries)].map((term) => (
        <Button key={term} disabled={length >= maxLength} onClick={() => onChange?.([...draft, term])}>
          {t('Append term {term}', { term })}
        </Button>
      ))}
      <Button
        variant="quiet"
        onClick={() => onChange?.(createDraftAnswer(question).with(0, draft[0] ?? NO_REPLY))}
      >
        {t('Reset log')}
      </Button>
      <span className="visually-hidden" role="status">
        {t('Your log is [{terms}].', { terms: draft.slice(1).join(', ') })}
      </span>
    </Group>
  )
}

const Group = ({ legend, children }: { legend: string; children: ReactNode }) => (
  <fieldset>
    <legend>{legend}</legend>
    <div className="practice-actions">{children}</div>
  </fieldset>
)
