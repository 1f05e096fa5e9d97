import type { OmittableDetail } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { getOmittedDetails } from '#services/lesson-player/current-step.ts'
import { LazyCloseUp, useCloseUp, useHasImprovisedFault } from '../../close-up/use-close-up.ts'
import { LogsOrDecision } from '../../cluster/decision/LogsOrDecision.tsx'
import { RingPane } from '../../cluster/ring/RingPane.tsx'
import { PanelErrorBoundary } from '../../errors/boundaries.tsx'
import { useRunState } from '../../hooks/run-context.ts'
import { useCurrentStep, useLessonState, useShowsDecisionBoard } from '../../hooks/use-lesson-state.ts'
import { listGoalMenuItems } from '../goal/goal-actions.ts'
import './omitted-details.css'
import { TextSlide } from './TextSlide.tsx'
import './lesson-layout.css'

/**
 * Returns which of the ring and the logs the current step gives the space to. Without a step, both get it.
 * @param isSlide A slide has one large picture, so there the board of a decision about logs needs no ring.
 */
export function usePictureSubject(isSlide = false): 'ring' | 'logs' | 'both' | 'only-logs' {
  const { needsLogsPane, isRingOmitted } = useCloseUp()
  const shows = useCurrentStep()?.shows ?? ['ring', 'logs']
  const showsBoard = useShowsDecisionBoard()
  const canFillSlide = useRunState(
    ({ frame, tool }) => tool === 'select' && frame?.servers.some(({ lastIndex }) => lastIndex > 0) === true,
  )
  const hasFault = useHasImprovisedFault()
  if (hasFault && (needsLogsPane || shows.includes('logs'))) return 'both'
  if (isRingOmitted || (isSlide && showsBoard && canFillSlide)) return 'only-logs'
  if (needsLogsPane) return 'logs'
  if (!shows.includes('logs')) return 'ring'
  return shows.includes('ring') ? 'both' : 'logs'
}

/** What it takes to follow an election, and so comes back after a presenter's fault. */
const ELECTION_DETAILS: readonly OmittableDetail[] = ['crown', 'terms', 'timers']

interface Props {
  /** Whether the run belongs to a lesson. Otherwise, the ring can be edited as in the simulator. */
  readonly isLesson: boolean
  /** The smallest font size in CSS pixels, for a slide. */
  readonly minFontSize?: number
  /** Whether a lecturer enters answers for a class, which then sees them before the solution. */
  readonly hasAudience?: boolean
}

/** The picture of the current step: the ring and perhaps the logs, a close-up, or a text step's text. */
export function StepPicture({ isLesson, minFontSize, hasAudience = false }: Props) {
  const step = useCurrentStep()
  const closeUp = useCloseUp()
  const subject = usePictureSubject(hasAudience)
  const hasFault = useHasImprovisedFault()
  const omitted = useLessonState(getOmittedDetails).filter(
    (detail) => !(hasFault && ELECTION_DETAILS.includes(detail)),
  )
  return (
    <div className="step-picture" data-omits={omitted.join(' ') || undefined}>
      {subject !== 'only-logs' && (
        <div className="lesson-ring">
          {step?.scene === null ? (
            <TextSlide key={step.id} step={step} />
          ) : closeUp.ring ? (
            <LazyCloseUp id={closeUp.ring} minFontSize={minFontSize} />
          ) : (
            <RingPane
              isLesson={isLesson}
              listAllowedMenuItems={listGoalMenuItems}
              showsLogs={subject === 'ring'}
              minFontSize={minFontSize}
            />
          )}
        </div>
      )}
      {subject !== 'ring' && (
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
