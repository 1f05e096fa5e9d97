// The picture of a lesson's step has up to two panes: the ring and the logs. A close-up can replace either. When the
// user is asked to decide for a server, a decision board replaces the logs.

import { use } from 'react'
import { t } from '#core/i18n/translate.ts'
import { PanelErrorBoundary } from '../../components/errors/boundaries.tsx'
import { useRunState } from '../../components/hooks/run-context.ts'
import {
  OffSlideContext,
  useCurrentStep,
  useOmittedDetails,
  useShowsDecisionBoard,
} from '../../components/hooks/use-lesson-state.ts'
import { LazyCloseUp, useCloseUp } from '../../pictures/close-up/use-close-up.ts'
import { LogsOrDecision } from '../../pictures/decision/LogsOrDecision.tsx'
import { RingPane } from '../../pictures/ring/RingPane.tsx'
import { listGoalMenuItems } from '../goal/goal-actions.ts'
import { TextSlide } from './TextSlide.tsx'
import './lesson-layout.css'

/**
 * Returns which panes the picture has:
 * - `ring` or `only-logs`: that pane alone.
 * - `both`: the ring and the logs. This is also the result if there is no step.
 * - `logs`: both panes too, but with more space for the logs.
 *
 * On a slide (`isSlide`), a decision board hides the ring unless all logs are empty.
 */
export function usePictureSubject({ isSlide = false } = {}): 'ring' | 'logs' | 'both' | 'only-logs' {
  const { needsLogsPane, isRingOmitted } = useCloseUp()
  const shows = useCurrentStep()?.shows ?? ['ring', 'logs']
  const showsBoard = useShowsDecisionBoard()
  // Every pointer tool except `select` works by clicking on the ring, so the ring stays while one is active.
  const canBoardFillSlide = useRunState(
    ({ frame, tool }) => tool === 'select' && frame?.servers.some(({ lastIndex }) => lastIndex > 0) === true,
  )
  const offSlide = use(OffSlideContext)
  if (offSlide) return offSlide.needsLogs || needsLogsPane || shows.includes('logs') ? 'both' : 'ring'
  if (isRingOmitted || (isSlide && showsBoard && canBoardFillSlide)) return 'only-logs'
  if (needsLogsPane) return 'logs'
  if (!shows.includes('logs')) return 'ring'
  return shows.includes('ring') ? 'both' : 'logs'
}

interface Props {
  /**
   * Whether the ring offers only the actions that the step allows, as on a lesson's own page. Otherwise, it can be
   * edited as in the simulator.
   */
  readonly isLesson: boolean
  /** The smallest font size in CSS pixels, for a slide. */
  readonly minFontSize?: number
  /** Whether the picture is on a slide, where a lecturer enters the class's answer before revealing the solution. */
  readonly hasAudience?: boolean
}

/** The picture of the current step: the ring and perhaps the logs, a close-up, or a text step's text. */
export function StepPicture({ isLesson, minFontSize, hasAudience = false }: Props) {
  const step = useCurrentStep()
  const closeUp = useCloseUp()
  const panes = usePictureSubject({ isSlide: hasAudience })
  const hasRingPane = panes !== 'only-logs'
  const hasLogsPane = panes !== 'ring'
  // A step can omit details that the lesson has not explained yet. lesson-layout.css hides them.
  const omitted = useOmittedDetails()

  function renderRingPane() {
    // A step without a scene shows its text here.
    if (step?.scene === null) return <TextSlide key={step.id} step={step} />
    if (closeUp.ring) return <LazyCloseUp id={closeUp.ring} minFontSize={minFontSize} />
    return (
      <RingPane
        isLesson={isLesson}
        listAllowedMenuItems={listGoalMenuItems}
        // Without a pane for the logs, the ring draws the end of each log beside its server.
        showsLogs={!hasLogsPane}
        minFontSize={minFontSize}
      />
    )
  }

  return (
    <div className="step-picture" data-omits={omitted.join(' ') || undefined}>
      {hasRingPane && <div className="lesson-ring">{renderRingPane()}</div>}
      {hasLogsPane && (
        <div className="lesson-logs">
          <PanelErrorBoundary name={t('The log view')}>
            {closeUp.logs ? (
              <LazyCloseUp id={closeUp.logs} minFontSize={minFontSize} />
            ) : (
              <LogsOrDecision minFontSize={minFontSize} hasAudience={hasAudience} />
            )}
          </PanelErrorBoundary>
        </div>
      )}
    </div>
  )
}
