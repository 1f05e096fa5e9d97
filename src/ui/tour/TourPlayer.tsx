import type { ReactNode } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { getTourStepPanels } from '#services/tour/step-panels.ts'
import { LazyCloseUp, useCloseUp } from '../close-up/use-close-up.ts'
import { LogsOrDecision } from '../cluster/decision/LogsOrDecision.tsx'
import { ClusterStage } from '../cluster/stage/ClusterStage.tsx'
import { PanelErrorBoundary } from '../errors/boundaries.tsx'
import { useTour } from '../hooks/use-tour.ts'
import { useOmittedDetailsAttribute } from './omitted-details.ts'
import './tour-player.css'

interface Props {
  /** Whether the run belongs to a lesson. Otherwise, the stage can be edited as in the simulator. */
  readonly isLesson: boolean
  /** A bar below the ring and the logs, such as the timeline. */
  readonly footer?: ReactNode
  /** The `StepPanel`, after any `DebuggerPane`. */
  readonly children: ReactNode
}

/**
 * The layout of every lesson and tour: the picture, and beside it the current step. The step's panel stays in place.
 * The picture's space goes to the logs if the step shows them, and otherwise to the ring.
 */
export function TourPlayer({ isLesson, footer, children }: Props) {
  const closeUp = useCloseUp()
  const subject = useTour((tour) => {
    if (closeUp.needsLogsPane) return 'logs'
    const panels = getTourStepPanels(tour)
    if (panels === null) return tour.scenes.every(hasOnlyElections) ? 'ring' : 'both'
    return panels.includes('logs') ? 'logs' : 'ring'
  })
  const omits = useOmittedDetailsAttribute()
  const hasQuestion = useTour(({ entries, index }) => entries[index]?.step.question != null)
  return (
    <div className="tour-player" data-subject={subject} data-question={hasQuestion || undefined}>
      <div className="tour-picture" data-omits={omits}>
        <div className="lesson-stage">
          {closeUp.ring ? (
            <LazyCloseUp id={closeUp.ring} />
          ) : (
            <ClusterStage isLesson={isLesson} showsLogs={subject === 'ring'} />
          )}
        </div>
        {subject !== 'ring' && (
          <div className="lesson-logs">
            <PanelErrorBoundary name={t('The log view')}>
              {closeUp.logs ? <LazyCloseUp id={closeUp.logs} /> : <LogsOrDecision />}
            </PanelErrorBoundary>
          </div>
        )}
      </div>
      {footer && <div className="tour-footer">{footer}</div>}
      {children}
    </div>
  )
}

/** Whether nothing in a scenario gives the logs anything to show. If that is wrong, the ring still has their ends. */
const hasOnlyElections = ({ initial, settings, script }: Scenario): boolean =>
  initial === null &&
  settings.clientRate === 0 &&
  !settings.noOp &&
  !script.some(({ act }) => act.kind === 'Command' || act.kind === 'ChangeMembers')
