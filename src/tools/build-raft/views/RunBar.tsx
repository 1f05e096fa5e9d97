import { Play } from 'lucide-react'
import { type ReactNode, useEffect } from 'react'
import { t, tInContext } from '#core/i18n/translate.ts'
import { Button } from '#ui/components/Button.tsx'
import { IS_APPLE_DEVICE } from '#ui/components/hooks/browser.ts'
import { isKeyEventInsideElement } from '#ui/components/keyboard/use-keyboard-commands.ts'
import { PaperSectionLink } from '#ui/components/rich-text.tsx'
import { describePassedRuns } from '../model/stages/passed-runs.ts'
import { BUILD_RAFT_STAGES } from '../model/stages/stages.ts'
import type { ProgramSessionState } from '../state/program-session.ts'
import { useProgramSession, useProgramState } from './program-context.ts'
import './build-raft.css'

interface Props {
  readonly onGoToLine: (line: number) => void
  /** Called when a button has given the cluster something to show. */
  readonly onShowCluster: () => void
  /** Further controls, at the end of the bar. */
  readonly children: ReactNode
}

/**
 * The Run button, with the result of the check that it starts and a way on to the next stage or to the counterexample.
 */
export function RunBar({ onGoToLine, onShowCluster, children }: Props) {
  const session = useProgramSession()
  const check = useProgramState((state) => state.check)
  const isEdited = useProgramState(({ source, runningSource }) => source !== runningSource)
  const isFailureShown = useProgramState(({ shownFailure }) => shownFailure !== null)
  const result = check.kind === 'done' && !isEdited ? check : null
  const { verdict, counterexample = null } = result ?? {}
  const nextStage = verdict?.passed && verdict.stage < session.lastStage ? verdict.stage + 1 : null
  // A failure before the first event has no run to show.
  const canShowFailure = counterexample !== null && counterexample.eventCount > 0
  const run = () => {
    session.runCode()
    onShowCluster()
  }
  useRunShortcut(run)
  const showFailure = () => {
    if (canShowFailure) session.showFailure(counterexample)
    onShowCluster()
  }
  return (
    <section className="build-raft-run" aria-label={t('Check')}>
      <div aria-live="polite">
        <Finding onGoToLine={onGoToLine} />
      </div>
      <div className="build-raft-run-bar">
        <Button
          variant={nextStage === null && !canShowFailure ? 'primary' : 'plain'}
          title={IS_APPLE_DEVICE ? '⌘↵' : 'Ctrl+Enter'}
          onClick={run}
        >
          <Play aria-hidden="true" />
          {tInContext('code', 'Run')}
        </Button>
        <p role="status" aria-busy={check.kind === 'running'} data-passed={verdict?.passed}>
          {isEdited ? t('Run to try your changes.') : describeCheck(check)}
          {verdict?.passed && <small>{describePassedRuns(verdict.runs)}</small>}
        </p>
        {(check.kind === 'running' || check.kind === 'shrinking') && (
          <Button onClick={() => session.stopCheck()}>{t('Stop')}</Button>
        )}
        {nextStage !== null && (
          <Button variant="primary" onClick={() => session.openStage(nextStage)}>
            {t('Next stage')}
          </Button>
        )}
        {canShowFailure && (
          <Button variant={isFailureShown ? 'plain' : 'primary'} onClick={showFailure}>
            {t('Show failure')}
          </Button>
        )}
        {children}
      </div>
    </section>
  )
}

/** Calls `run` on Ctrl+Enter or ⌘Enter, unless the focus is on a link or in a dialog. */
function useRunShortcut(run: () => void): void {
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const isShortcut = event.key === 'Enter' && (event.ctrlKey || event.metaKey)
      if (!isShortcut || isKeyEventInsideElement(event, 'a, dialog, [role=dialog]')) return
      event.preventDefault()
      event.stopPropagation()
      run()
    }
    // Listen in the capture phase, to take the key before the editor would insert a line.
    addEventListener('keydown', onKeyDown, true)
    return () => removeEventListener('keydown', onKeyDown, true)
  })
}

function describeCheck(check: ProgramSessionState['check']): string {
  switch (check.kind) {
    case 'none':
      return ''
    case 'unavailable':
      return t('The check could not run. Reload the page and try again.')
    case 'running':
      return t('Checking stage {stage}, run {number}…', { stage: check.stage, number: check.index + 1 })
    case 'shrinking':
      return t('Found a failure in stage {stage}. Shortening its run…', { stage: check.stage })
    case 'done': {
      const { passed, stage, finding } = check.verdict
      if (!passed)
        return finding.section === null
          ? t('The code has an error.')
          : t(/* id: stageFailed */ 'Stage {stage} failed.', { stage })
      return stage === BUILD_RAFT_STAGES.length
        ? t(/* id: allStagesPassed */ 'All stages passed.')
        : t(/* id: stagePassed */ 'Stage {stage} passed.', { stage })
    }
  }
}

/**
 * Says why the check failed, and at which line. An error in the code appears at once. A failure of Raft itself appears
 * only once the user has opened the failing run, because its sentence refers to the servers of that run.
 */
function Finding({ onGoToLine }: Pick<Props, 'onGoToLine'>) {
  const check = useProgramState((state) => state.check)
  const isFailureShown = useProgramState(({ shownFailure }) => shownFailure !== null)
  if (check.kind !== 'done' || check.verdict.passed) return null
  const { counterexample } = check
  const { sentence, section, line } = counterexample?.finding ?? check.verdict.finding
  const hint = counterexample?.hint ?? null
  const hasUnopenedRun = counterexample !== null && counterexample.eventCount > 0 && !isFailureShown
  const isCodeError = section === null
  if (hasUnopenedRun && !isCodeError) return null
  return (
    <div className="build-raft-finding">
      <p>
        <button type="button" onClick={() => onGoToLine(line)}>
          {t('Line {line}', { line })}
        </button>{' '}
        <span>{sentence}</span> {section !== null && <PaperSectionLink rule={section} />}
      </p>
      {hasUnopenedRun && (
        <p>{t('This happened in the test “{test}”.', { test: check.verdict.test ?? '' })}</p>
      )}
      {hint !== null && isFailureShown && (
        <details>
          <summary>{t('Hint')}</summary>
          {hint}
        </details>
      )}
    </div>
  )
}
