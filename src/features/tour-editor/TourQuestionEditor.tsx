import { dequal } from 'dequal'
import { Check, Plus, X } from 'lucide-react'
import { currentLeader } from '#analysis/queries/cluster.ts'
import { describeIntervention, formatInterventionQuestion } from '#content/narration/interventions.ts'
import { formatMessageTitle } from '#content/narration/messages.ts'
import { formatNodeName, type Micros, millis, serverId } from '#core/base/ids.ts'
import { parseTypedNumber } from '#core/base/parse-number.ts'
import { t } from '#core/i18n/translate.ts'
import {
  MAX_QUESTION_OPTIONS,
  MAX_TOUR_STEP_TEXT_LENGTH,
  type TourQuestion,
  type TourStep,
} from '#core/scenario/tour-step.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { TOUR_QUESTION_TEMPLATES, updateTourStep } from '#services/tour/step-editing.ts'
import { listPossibleServerInterventions } from '#ui/cluster/actions/server-actions.ts'
import { Button } from '#ui/components/Button.tsx'
import { formatDurationMs, formatServerName } from '#ui/components/format.ts'
import { isFeatureSlotFilled } from '#ui/extensions/registry.ts'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import { useDeep } from '#ui/hooks/use-deep.ts'
import { AutosaveTextField } from './AutosaveTextField.tsx'

type Kind = keyof typeof TOUR_QUESTION_TEMPLATES

const KINDS: readonly { readonly kind: Kind; readonly name: string }[] = [
  { kind: 'choice', name: t('Multiple choice') },
  { kind: 'servers', name: t('Choose servers') },
  { kind: 'winners', name: t('Who can win an election now?') },
  { kind: 'number', name: t('Enter a number') },
]

/** The value that stands for "What if…?" in the menu of question kinds. */
const WHAT_IF = 'what if'

type QuestionChangeHandler = (question: TourQuestion, coalesce?: boolean) => void

/** Edits the optional question that a tour step asks the audience. */
export function TourQuestionEditor({ index, step: { at, question } }: { index: number; step: TourStep }) {
  const run = useRun()
  const change: QuestionChangeHandler = (question, coalesce) =>
    updateTourStep(run, index, { question }, coalesce)
  return (
    <fieldset className="step-question">
      <legend>{t('Question')}</legend>
      <select
        className="field"
        aria-label={t('Question type')}
        value={question?.kind ?? ''}
        onChange={({ currentTarget: { value } }) => {
          const kind = KINDS.find((item) => item.kind === value)?.kind
          const template = kind === undefined ? null : TOUR_QUESTION_TEMPLATES[kind]
          updateTourStep(run, index, {
            question: value === WHAT_IF ? defaultWhatIfQuestion(run, at) : template,
          })
        }}
      >
        <option value="">{t('No question')}</option>
        {KINDS.map(({ kind, name }) => (
          <option key={kind} value={kind}>
            {name}
          </option>
        ))}
        {isFeatureSlotFilled('comparisonView') && <option value={WHAT_IF}>{t('What if…?')}</option>}
        {question?.kind === 'goal' && <option value="goal">{t('Reach a goal')}</option>}
        {question?.kind === 'do' && <option value="do">{t('Task')}</option>}
        {question?.kind === 'decide' && <option value="decide">{t('Be the server')}</option>}
        {question?.kind === 'majorities' && <option value="majorities">{t('Pick two majorities')}</option>}
      </select>
      {question !== null && (
        <AutosaveTextField
          label={t('Question text')}
          value={question.text}
          maxLength={MAX_TOUR_STEP_TEXT_LENGTH}
          onSave={(text, coalesce) => change({ ...question, text }, coalesce)}
        />
      )}
      {question?.kind === 'choice' && <ChoiceOptions question={question} change={change} />}
      {question?.kind === 'servers' && <CorrectServers question={question} change={change} />}
      {question?.kind === 'number' && (
        <AutosaveTextField
          label={t('Correct number')}
          value={String(question.right)}
          maxLength={9}
          help={t('Only a whole number of 0 or more is saved.')}
          onSave={(text, coalesce) => {
            const right = parseTypedNumber(text)
            if (right !== null) change({ ...question, right }, coalesce)
          }}
        />
      )}
      {question?.kind === 'what if' && <WhatIfFields at={at} question={question} change={change} />}
      {question?.kind === 'winners' && (
        <p>
          {t(
            'The answer is found by simulation: each server tries to become leader in its own copy of the cluster’s current state.',
          )}
        </p>
      )}
      {question !== null && 'reply' in question && (
        <AutosaveTextField
          label={t('Explanation shown after the answer')}
          value={question.reply}
          maxLength={MAX_TOUR_STEP_TEXT_LENGTH}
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
  const updateOption = (i: number, to: Partial<(typeof options)[number]>, coalesce: boolean) =>
    change(
      { ...question, options: options.map((existing, k) => (k === i ? { ...existing, ...to } : existing)) },
      coalesce,
    )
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
              label={t('Answer {number}', { number: i + 1 })}
              value={text}
              maxLength={MAX_TOUR_STEP_TEXT_LENGTH}
              onSave={(to, coalesce) => updateOption(i, { text: to }, coalesce)}
            />
            <Button
              aria-pressed={right === i}
              onClick={() => change({ ...question, right: right === i ? null : i })}
            >
              <Check aria-hidden="true" /> {t('Correct')}
            </Button>
            <Button
              variant="quiet"
              singleClick
              label={t('Remove answer {number}', { number: i + 1 })}
              onClick={() => remove(i)}
            >
              <X aria-hidden="true" />
            </Button>
            <AutosaveTextField
              label={t('Feedback for answer {number}', { number: i + 1 })}
              value={reply}
              maxLength={MAX_TOUR_STEP_TEXT_LENGTH}
              onSave={(to, coalesce) => updateOption(i, { reply: to }, coalesce)}
            />
          </li>
        ))}
      </ol>
      <Button
        variant="quiet"
        disabledReason={
          options.length === MAX_QUESTION_OPTIONS
            ? t('A question can have at most {limit} answers.', { limit: MAX_QUESTION_OPTIONS })
            : null
        }
        onClick={() => change({ ...question, options: [...options, { text: '', reply: '' }] })}
      >
        <Plus aria-hidden="true" /> {t('Add an answer')}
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
    const remaining = right.filter((server) => server !== id)
    const added = [...right, serverId(id)].sort((a, b) => a - b)
    change({ ...question, right: remaining.length < right.length ? remaining : added })
  }
  return (
    <fieldset className="step-servers">
      <legend>{t('Correct servers')}</legend>
      {Array.from({ length: servers }, (_, i) => i + 1).map((id) => (
        <Button key={id} aria-pressed={right.some((server) => server === id)} onClick={() => toggle(id)}>
          {formatServerName(id)}
        </Button>
      ))}
    </fieldset>
  )
}

type WhatIfStepQuestion = Extract<TourQuestion, { kind: 'what if' }>

const COMPARISON_DURATIONS = [50, 100, 200, 500, 1000, 2000, 5000].map(millis)

interface WhatIfFieldsProps {
  /** The simulated time of the tour step. */
  readonly at: Micros
  readonly question: WhatIfStepQuestion
  readonly change: (question: TourQuestion) => void
}

/** Form fields for a what-if question: the intervention to try, and how long to play the comparison. */
function WhatIfFields({ at, question, change }: WhatIfFieldsProps) {
  const { act, until } = question
  const groups = useRunState(useDeep(({ frame }) => (frame === null ? [] : listInterventions(frame))))
  const listed = groups.flatMap(({ options }) => options.map(([, intervention]) => intervention))
  const selected = listed.findIndex((intervention) => dequal(intervention, act))
  const setIntervention = (next: Intervention) =>
    // Regenerate the question text only if the author has not edited it.
    change({
      ...question,
      act: next,
      text:
        question.text === formatInterventionQuestion(act) ? formatInterventionQuestion(next) : question.text,
    })
  const duration = (until - at) as Micros
  return (
    <>
      <div className="step-field">
        <label htmlFor="what-if-act">{t('What happens in the second cluster')}</label>
        <select
          id="what-if-act"
          className="field"
          value={selected}
          onChange={({ currentTarget: { value } }) => setIntervention(listed[Number(value)] ?? act)}
        >
          {selected === -1 && <option value={selected}>{describeIntervention(act)}</option>}
          {groups.map(({ name, options }) => (
            <optgroup key={name} label={name}>
              {options.map(([label, intervention]) => (
                <option key={listed.indexOf(intervention)} value={listed.indexOf(intervention)}>
                  {label}
                </option>
              ))}
            </optgroup>
          ))}
        </select>
      </div>
      <div className="step-field">
        <label htmlFor="what-if-time">{t('Comparison length')}</label>
        <select
          id="what-if-time"
          className="field"
          value={duration}
          onChange={({ currentTarget: { value } }) =>
            change({ ...question, until: (at + Number(value)) as Micros })
          }
        >
          {[...new Set([...COMPARISON_DURATIONS, duration])]
            .sort((a, b) => a - b)
            .map((time) => (
              <option key={time} value={time}>
                {formatDurationMs(time)}
              </option>
            ))}
        </select>
      </div>
    </>
  )
}

/**
 * Returns a tour question that asks what happens if the leader (or else the first server) crashes.
 * Returns `null` if there are no servers.
 */
function defaultWhatIfQuestion(run: Run, at: Micros): WhatIfStepQuestion | null {
  const servers = run.state.getState().frame?.servers ?? []
  const server = currentLeader(servers) ?? servers[0]
  if (server === undefined) return null
  const act: Intervention = { kind: 'Crash', server: server.id }
  return {
    kind: 'what if',
    text: formatInterventionQuestion(act),
    act,
    until: (at + millis(500)) as Micros,
    reply: '',
  }
}

interface InterventionGroup {
  readonly name: string
  readonly options: readonly (readonly [string, Intervention])[]
}

/** Lists the interventions (crashes, message drops, etc.) possible in a frame, grouped for a select menu. */
function listInterventions({ servers, inFlightMessages, cuts }: Frame): readonly InterventionGroup[] {
  const messages = inFlightMessages.map(
    ({ name, message: { kind, from, to } }): InterventionGroup['options'][number] => [
      t('{kind} {from} → {to} is lost', {
        kind: formatMessageTitle(kind),
        from: formatNodeName(from),
        to: formatNodeName(to),
      }),
      { kind: 'Drop', message: name },
    ],
  )
  const heal: InterventionGroup = {
    name: t('Network'),
    options: [[t('the network heals'), { kind: 'Heal' }]],
  }
  return [
    ...servers.map((server) => ({
      name: formatNodeName(server.id),
      options: listPossibleServerInterventions(server),
    })),
    ...(messages.length === 0 ? [] : [{ name: t('Messages'), options: messages }]),
    ...(cuts.length === 0 ? [] : [heal]),
  ]
}
