import { Check, ChevronDown, ChevronUp, X } from 'lucide-react'
import { useEffect, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { PaperSectionLink } from '#ui/components/rich-text.tsx'
import { SERVER_API } from '../model/stages/server-api.ts'
import { BUILD_RAFT_STAGES } from '../model/stages/stages.ts'
import { getStage } from '../state/program-session.ts'
import { EDITOR_HELP } from './editor/create-editor.ts'
import { useProgramSession, useProgramState } from './program-context.ts'
import './build-raft.css'

/** A title and a task that take the place of the stage's, such as finding a bug. */
export interface TaskBrief {
  readonly title: string
  readonly task: string
}

interface Props {
  readonly brief: TaskBrief | undefined
  readonly onGoToLine: (line: number) => void
}

/**
 * The open stage's task and its part of Figure 2, below the buttons that lead to the other stages. The API reference
 * can be open in the task's place.
 */
export function StageTask({ brief, onGoToLine }: Props) {
  const stage = useProgramState((state) => state.stage)
  const hasFailure = useProgramState(({ shownFailure }) => shownFailure !== null)
  const presenting = useUiState(isPresenting)
  // Which pane is open, or `null` for neither. A choice holds for one stage, so another stage opens with its task.
  const [choice, setChoice] = useState<{ stage: number; pane: keyof typeof PANE_LABELS | null }>()
  // Close the pane when a failure is shown or present mode begins, to leave more space for the code.
  useEffect(() => {
    if (hasFailure || presenting) setChoice({ stage, pane: null })
  }, [hasFailure, presenting, stage])
  const openPane = choice?.stage === stage ? choice.pane : 'task'
  const { title, task } = brief ?? getStage(stage)
  return (
    <>
      <div className="build-raft-stage-bar">
        <h1>{title}</h1>
        {(['task', 'api'] as const).map((pane) => (
          <Button
            key={pane}
            variant="quiet"
            aria-expanded={openPane === pane}
            onClick={() => setChoice({ stage, pane: openPane === pane ? null : pane })}
          >
            {PANE_LABELS[pane]}
            {openPane === pane ? <ChevronUp aria-hidden="true" /> : <ChevronDown aria-hidden="true" />}
          </Button>
        ))}
        {(openPane !== null || !presenting) && <StageButtons />}
      </div>
      {openPane === 'api' && <ApiReference />}
      {openPane === 'task' && (
        <section className="build-raft-task" key={stage} aria-label={PANE_LABELS.task}>
          <p>
            {task} {brief === undefined && <PaperSectionLink rule={getStage(stage).section} />}
          </p>
          {brief === undefined && <StageRules stage={stage} onGoToLine={onGoToLine} />}
        </section>
      )}
    </>
  )
}

const PANE_LABELS = { task: t('Task'), api: t('API') }

function StageButtons() {
  const session = useProgramSession()
  const stage = useProgramState((state) => state.stage)
  const passedStage = useProgramState((state) => state.passedStage)
  // Only a finding that cites the paper marks a stage as failed. An error in the code, such as a typo, does not.
  const failedStage = useProgramState(({ check }) =>
    check.kind === 'done' && check.verdict.finding?.section ? check.verdict.stage : null,
  )
  return (
    <nav aria-label={t('Stages')}>
      {BUILD_RAFT_STAGES.slice(0, session.lastStage).map(({ title }, i) => {
        const number = i + 1
        const isPassed = number <= passedStage
        const label = isPassed
          ? t('Stage {number}: {title} (passed)', { number, title })
          : t('Stage {number}: {title}', { number, title })
        return (
          <button
            key={number}
            type="button"
            title={label}
            aria-label={label}
            aria-current={number === stage ? 'step' : undefined}
            data-passed={isPassed}
            data-failed={number === failedStage}
            onClick={() => session.openStage(number)}
          >
            {number}
            {isPassed && <Check aria-hidden="true" />}
            {number === failedStage && <X aria-hidden="true" />}
          </button>
        )
      })}
    </nav>
  )
}

function StageRules({ stage, onGoToLine }: { stage: number } & Pick<Props, 'onGoToLine'>) {
  const { state } = useProgramSession()
  const goTo = (handler: string) => onGoToLine(findMethodLine(state.getState().source, handler))
  return (
    <dl aria-label={t('Rules from Figure 2')}>
      {getStage(stage).rules.map(([handler, text]) => (
        <div key={handler}>
          <dt>
            {handler === null ? (
              t('Everywhere')
            ) : (
              <button type="button" onClick={() => goTo(handler)}>
                <code>{handler}</code>
              </button>
            )}
          </dt>
          <dd>{withCode(text)}</dd>
        </div>
      ))}
    </dl>
  )
}

/** Returns the number of the line that declares a method, counting from 1, or 1 if there is no such line. */
function findMethodLine(source: string, name: string): number {
  const index = source.split('\n').findIndex((line) => line.trimStart().startsWith(`${name}(`))
  return index === -1 ? 1 : index + 1
}

const ApiReference = () => (
  // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard has to be able to scroll it
  <section tabIndex={0} className="build-raft-task" aria-label={PANE_LABELS.api}>
    <ul>
      {SERVER_API.map(({ name, parameters, text }) => (
        <li key={name}>
          <b>
            <code>{`this.${name}${parameters}`}</code>
          </b>{' '}
          {withCode(text)}
        </li>
      ))}
      <li>
        {withCode(
          t(
            'Add any fields and methods that you need. The output of `console.log` appears below the cluster.',
          ),
        )}
      </li>
      <li>{EDITOR_HELP}</li>
    </ul>
  </section>
)

/** Renders the parts of a text that are between backticks as code. */
const withCode = (text: string) =>
  text.split('`').map((part, i) => (i % 2 === 1 ? <code key={i}>{part}</code> : <span key={i}>{part}</span>))
