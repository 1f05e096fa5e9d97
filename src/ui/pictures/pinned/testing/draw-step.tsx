import type { ReactElement } from 'react'
import type { LessonStep } from '#content/lessons/lesson.ts'
import type { CloseUpId } from '#core/scenario/step.ts'
import { isFigureId } from '#core/scenario/step.ts'
import { buildCloseUp, loadCloseUpSubject } from '../../close-up/build-close-up.ts'
import { buildFigure } from '../../close-up/figures/build-figure.ts'
import { FigureDrawing } from '../../close-up/figures/FigureDrawing.tsx'
import { LogsDrawing } from '../../logs/LogsDrawing.tsx'
import { ShapeList } from '../../logs/ShapeDrawing.tsx'
import { buildLogsScene } from '../../logs/scene/logs-scene.ts'
import { estimateLogLength, measureInitialLength } from '../../logs/scene/options.ts'
import { RingDrawing } from '../../ring/drawing/RingDrawing.tsx'
import { MIN_FONT_SIZE_PX } from '../../ring/layout/glyph-metrics.ts'
import { buildRingScene } from '../../ring/scene/ring-scene.ts'
import { BUILT_IN_LESSONS, listRestingPictures, type RestingPicture } from '../../testing/resting-pictures.ts'

const PANE = { width: 800, height: 500 } as const

/**
 * Draws one view of a built-in step as it is first shown, at rest, without the page and the highlights that it adds.
 * @throws Error if there is no such step, or it has no run.
 */
export function drawStep(lessonId: string, stepId: string, view: 'ring' | 'logs' | CloseUpId): ReactElement {
  const steps = BUILT_IN_LESSONS.find(({ id }) => id === lessonId)?.steps ?? []
  const [picture] = listRestingPictures(steps.filter(({ id }) => id === stepId))
  if (picture === undefined) throw new Error(`${lessonId} has no step ${stepId} with a picture`)
  if (view === 'ring') return drawRing(picture)
  if (view === 'logs') return drawLogs(picture)
  return drawCloseUp(view, picture, steps)
}

const drawRing = ({ moment, subject }: RestingPicture) => (
  <RingDrawing scene={buildRingScene(moment, { ...PANE, subject, isAtRest: true })} />
)

function drawLogs({ scenario, step, moment, subject }: RestingPicture) {
  const scene = buildLogsScene(moment, {
    ...PANE,
    subject,
    isAtRest: true,
    hasOpenQuestion: step.question !== null,
    initialLength: measureInitialLength(scenario),
    plannedLength: estimateLogLength(scenario, step),
    omitted: step.omits ?? [],
  })
  return <LogsDrawing scene={scene} />
}

/** The outer element stands in for the pane, on whose class the styles of a close-up depend. */
function drawCloseUp(id: CloseUpId, { step, moment, subject }: RestingPicture, steps: readonly LessonStep[]) {
  const pane = { ...PANE, minFontSize: MIN_FONT_SIZE_PX }
  if (isFigureId(id)) {
    const scene = buildFigure([id], { ...pane, moment, subject, omitted: step.omits ?? [], isStill: true })
    return (
      <svg className="close-up" {...PANE} role="presentation">
        <FigureDrawing scene={scene} minFontSize={pane.minFontSize} />
      </svg>
    )
  }
  const loaded = loadCloseUpSubject(steps, steps.indexOf(step))
  if (!loaded?.replay) throw new Error(`step ${step.id} cannot be replayed`)
  const { shapes, description } = buildCloseUp(id, moment, loaded, {
    ...pane,
    hasOpenQuestion: step.question !== null,
    targets: step.targets,
    servers: moment.frame.servers,
    serversAtStep: loaded.replay.servers,
  })
  return (
    <svg className="close-up logs-drawing" {...PANE} role="img" aria-label={description.join('. ')}>
      <ShapeList shapes={shapes} minFontSize={pane.minFontSize} />
    </svg>
  )
}
