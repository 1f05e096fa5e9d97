import { useEffect, useMemo, useRef } from 'react'
import { type CloseUpId, isFigureId } from '#core/scenario/step.ts'
import { createSkipTest } from '#engine/client/playback/skipped-commands.ts'
import { hasUnrevealedAnswer } from '#services/lesson-player/questions.ts'
import { useElementSize } from '../../components/hooks/browser.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { useCurrentStep, useLessonState } from '../../components/hooks/use-lesson-state.ts'
import { usePlaybackMoment } from '../common/use-moment.ts'
import { ShapeList } from '../logs/ShapeDrawing.tsx'
import { buildCloseUp, loadCloseUpSubject, type StepCloseUpId } from './build-close-up.ts'
import { Figure } from './Figure.tsx'
import { CLOSE_UP_LOG_LENGTH } from './replay.ts'
import '../logs/logs-drawing.css'
import './close-up.css'

/** The props of `CloseUp`. */
export interface CloseUpProps {
  readonly id: CloseUpId
  /** The smallest font size in CSS pixels, for present mode. */
  readonly minFontSize?: number | undefined
}

/** Draws the current step's close-up, following playback. It fills its container, which must give it a size. */
export function CloseUp({ id, minFontSize }: CloseUpProps) {
  const { player } = useRun()
  // Frames contain only a window of each log. Ask for the newest entries, as many as a close-up can draw.
  useEffect(() => player.setLogWindow({ first: 'head', columns: CLOSE_UP_LOG_LENGTH }), [player])
  const shows = useCurrentStep()?.shows ?? []
  if (isFigureId(id)) return <Figure ids={shows.filter(isFigureId)} minFontSize={minFontSize} />
  return <StepCloseUp id={id} minFontSize={minFontSize} />
}

/** Draws a close-up that is not a figure. Its contents depend on what the step highlights. */
function StepCloseUp({ id, minFontSize = 10 }: CloseUpProps & { readonly id: StepCloseUpId }) {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box, { width: 640, height: 360 })
  const moment = usePlaybackMoment()
  const steps = useLessonState(({ lesson }) => lesson.steps)
  const stepIndex = useLessonState((state) => state.index)
  const subject = useMemo(() => loadCloseUpSubject(steps, stepIndex), [steps, stepIndex])
  const hasOpenQuestion = useLessonState(hasUnrevealedAnswer)
  const scene =
    moment &&
    subject &&
    size.width > 0 &&
    buildCloseUp(id, moment, subject, {
      ...size,
      minFontSize,
      hasOpenQuestion,
      targets: subject.step.targets,
      servers: moment.frame.servers,
      isSkipped: createSkipTest(moment),
      serversAtStep: subject.replay?.servers ?? [],
    })
  return (
    <div className="close-up" data-close-up={id} ref={box}>
      {scene && (
        <svg className="logs-drawing" {...size} role="img" aria-label={scene.description.join('. ')}>
          <ShapeList shapes={scene.shapes} minFontSize={minFontSize} />
        </svg>
      )}
    </div>
  )
}
