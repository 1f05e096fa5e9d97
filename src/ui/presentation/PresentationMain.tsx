import { type ReactNode, useRef } from 'react'
import { t } from '#core/i18n/translate.ts'
import { getCurrentStep, isLiveGoalStep } from '#services/lesson-player/lesson-state.ts'
import { LazyCloseUp, useCloseUp } from '../close-up/use-close-up.ts'
import { ActionBar } from '../cluster/actions/ActionBar.tsx'
import { LogsOrDecision } from '../cluster/decision/LogsOrDecision.tsx'
import { ClusterStage } from '../cluster/stage/ClusterStage.tsx'
import { presentationMinFontSize } from '../cluster/stage/layout/stage-layout.ts'
import { DebuggerPane, useDebuggerTab } from '../debugger/DebuggerPane.tsx'
import { PanelErrorBoundary } from '../errors/boundaries.tsx'
import { useElementSize } from '../hooks/browser.ts'
import { useAllStepRules, useLessonState } from '../hooks/use-lesson-state.ts'
import { LazyGoalBar } from '../lesson/goal/lazy.ts'
import { useOmittedDetailsAttribute } from '../lesson/omitted-details.ts'
import { StepRules } from '../lesson/StepRules.tsx'
import { usePresentationZoom } from './hooks.ts'
import './presentation-caption.css'
import './presentation.css'
import './presentation-stage.css'
import './presentation-dialogs.css'

interface Props {
  /** Whether the side pane shows the logs. */
  readonly hasLogs: boolean
  /** Content for a row below the stage, such as the timeline. */
  readonly children?: ReactNode
}

/**
 * The stage of present mode and the one pane beside it. The pane holds the logs, the debugger or a side
 * dialog. The stage shrinks to make room for it, so that it never covers a server.
 */
export function PresentationMain({ hasLogs, children }: Props) {
  usePresentationZoom()
  const hasDebugger = useDebuggerTab() !== null
  const isAboutLogs = useLessonState((state) => getCurrentStep(state)?.shows.includes('logs') === true)
  const closeUp = useCloseUp()
  // A close-up needs the width more than the rules do.
  const hasRules = useAllStepRules().length > 0 && closeUp.ring === undefined
  const hasLogsPane = (hasLogs || closeUp.needsLogsPane) && !closeUp.isRingOmitted
  const hasGoal = useLessonState(isLiveGoalStep)
  const omits = useOmittedDetailsAttribute()
  const logsBox = useRef<HTMLDivElement>(null)
  // The font size depends on the size of the window.
  useElementSize(logsBox, {})
  const minFontSize = presentationMinFontSize()
  return (
    <main
      className="presentation-main"
      data-omits={omits}
      data-subject={isAboutLogs || closeUp.needsLogsPane ? 'logs' : 'ring'}
      data-pane={hasDebugger ? 'debugger' : hasLogsPane ? 'logs' : hasRules ? 'rules' : 'none'}
    >
      <div className="presentation-stage">
        {closeUp.ring ? (
          <LazyCloseUp id={closeUp.ring} minFontSize={minFontSize} />
        ) : closeUp.isRingOmitted ? (
          <LogsOrDecision minFontSize={minFontSize} hasAudience />
        ) : (
          <ClusterStage />
        )}
      </div>
      <div className="presentation-pane" data-side-dialog-container>
        <div className="presentation-logs" ref={logsBox}>
          <PanelErrorBoundary name={t('The log view')}>
            {closeUp.logs ? (
              <LazyCloseUp id={closeUp.logs} minFontSize={minFontSize} />
            ) : (
              !closeUp.isRingOmitted && <LogsOrDecision minFontSize={minFontSize} hasAudience />
            )}
          </PanelErrorBoundary>
        </div>
        {closeUp.ring === undefined && <StepRules reservesRoom />}
        <DebuggerPane />
      </div>
      {children}
      {hasGoal ? <LazyGoalBar /> : <ActionBar hasDetails={false} />}
    </main>
  )
}
