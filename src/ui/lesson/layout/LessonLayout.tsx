import type { CSSProperties, ReactNode } from 'react'
import { isTextStep } from '#content/lessons/lesson.ts'
import { useRunState } from '../../components/hooks/run-context.ts'
import { useCurrentStep } from '../../components/hooks/use-lesson-state.ts'
import { StepPicture, usePictureSubject } from './StepPicture.tsx'
import { useStepPane } from './use-step-pane.ts'
import '../../workspace/stacked-panes.css'
import './lesson-layout.css'

interface Props {
  /**
   * Whether the ring offers only the actions that the step allows, as on a lesson's own page. Otherwise, it can be
   * edited as in the simulator.
   */
  readonly isLesson: boolean
  /** A bar below the ring and the logs, such as the timeline. */
  readonly footer?: ReactNode
  /** The `StepPanel`, after any `DebuggerPane`. */
  readonly children: ReactNode
}

/**
 * Puts the step's picture beside its panel of text or, on a narrow screen, above it. For lesson-layout.css,
 * `data-subject` says which panes the picture has, and `data-subject-pane` which of them a small screen favors.
 */
export function LessonLayout({ isLesson, footer, children }: Props) {
  const step = useCurrentStep()
  const serverCount = useRunState(({ frame, scenario }) => frame?.servers.length ?? scenario.servers)
  return (
    <div
      className="lesson-layout stacked-panes"
      data-subject={usePictureSubject()}
      data-subject-pane={useStepPane()}
      style={{ '--servers': serverCount } as CSSProperties}
      data-question={step?.question != null || undefined}
      data-text={(step !== undefined && isTextStep(step)) || undefined}
    >
      <StepPicture isLesson={isLesson} />
      {footer && <div className="lesson-footer">{footer}</div>}
      {children}
    </div>
  )
}
