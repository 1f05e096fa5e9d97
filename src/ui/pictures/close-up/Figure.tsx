import { useMemo, useRef } from 'react'
import type { FigureId } from '#core/scenario/step.ts'
import { findSelectedServer } from '#engine/client/run/state.ts'
import { isAnswerWithheld } from '#services/lesson-player/questions.ts'
import { reducedMotionQuery, useElementSize } from '../../components/hooks/browser.ts'
import { useRunState } from '../../components/hooks/run-context.ts'
import {
  useCurrentStep,
  useLessonState,
  useOmittedDetails,
  useShowsStep,
} from '../../components/hooks/use-lesson-state.ts'
import { NO_SUBJECT, toSubject } from '../common/subject.ts'
import { usePlaybackMoment } from '../common/use-moment.ts'
import type { RingInteraction } from '../ring/drawing/RingDrawing.tsx'
import { useRingInteraction } from '../ring/LiveRing.tsx'
import { MIN_FONT_SIZE_PX } from '../ring/layout/glyph-metrics.ts'
import { buildFigure } from './figures/build-figure.ts'
import { FigureDrawing } from './figures/FigureDrawing.tsx'
import type { FigureOptions } from './figures/figure.ts'
import './close-up.css'
import './figures/figure.css'

interface Props {
  /**
   * The figures to draw: `state-machines` (Figure 1), `roles` (4), `terms` (5) or `joint-consensus` (11). Only `roles`
   * and `terms` can be drawn together.
   */
  readonly ids: readonly FigureId[]
  /** The smallest font size in CSS pixels, for present mode. */
  readonly minFontSize?: number | undefined
}

/**
 * Draws a figure of the Raft paper, following playback. It emphasizes the selected server, or else the servers that the
 * current step highlights. It fills its container, which must give it a size.
 */
export function Figure({ ids, minFontSize = MIN_FONT_SIZE_PX }: Props) {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box, { width: 640, height: 360 })
  const step = useCurrentStep()
  const targets = useShowsStep() ? step?.targets : undefined
  const highlighted = useMemo(() => (targets === undefined ? NO_SUBJECT : toSubject(targets)), [targets])
  const selected = useRunState(findSelectedServer)
  const isPaused = useRunState(({ playing }) => !playing)
  // Servers respond to clicks as they do on the ring outside a lesson.
  const isLesson = false
  const canPickSites = false
  const interaction = useRingInteraction(highlighted, isLesson, canPickSites)
  const options = {
    ...size,
    minFontSize: Math.max(MIN_FONT_SIZE_PX, minFontSize),
    subject: selected === null ? highlighted : { ...highlighted, servers: [selected] },
    omitted: useOmittedDetails(),
    // Saying which side of a partition has the majority could give away the answer to the lesson's question.
    hidesMajority: useLessonState(isAnswerWithheld),
  }
  return (
    <div className="close-up" data-close-up={ids.join(' ')} ref={box}>
      {size.width > 0 && <AnimatedFigure {...{ ids, options, isPaused, interaction }} />}
    </div>
  )
}

interface AnimatedFigureProps extends Pick<Props, 'ids'> {
  readonly options: Omit<FigureOptions, 'moment' | 'isStill'>
  readonly isPaused: boolean
  readonly interaction: RingInteraction
}

/** The part of `Figure` that renders in every animation frame. It scrolls if the figure is larger than its pane. */
function AnimatedFigure({ ids, options, isPaused, interaction }: AnimatedFigureProps) {
  const moment = usePlaybackMoment()
  const reducedMotion = useMemo(reducedMotionQuery, []).matches
  if (moment === null) return null
  // In a still figure, animations skip to their end.
  const isLastEventFullyShown = moment.transition === 1
  const isStill = reducedMotion || (isPaused && isLastEventFullyShown)
  const scene = buildFigure(ids, { ...options, moment, isStill })
  const scrollIf = (isLarger: boolean) => (isLarger ? 'auto' : 'hidden')
  return (
    <div
      className="figure-scroller"
      style={{
        overflowX: scrollIf(scene.width > options.width),
        overflowY: scrollIf(scene.height > options.height),
      }}
    >
      <FigureDrawing scene={scene} minFontSize={options.minFontSize} interaction={interaction} />
    </div>
  )
}

/** Figure 4, the roles and their transitions, as a panel of the debugger. */
export const RolesPanel = () => (
  <div className="roles-panel">
    <Figure ids={['roles']} />
  </div>
)
