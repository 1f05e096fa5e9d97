// Thumbnails of a lesson's steps. A worker simulates a step's scene up to its moment, and the result is copied into a
// frozen run, which the ordinary slide components render. Only the thumbnails that are in view are drawn.

import { ChartScatter } from 'lucide-react'
import { createContext, memo, type ReactNode, use, useEffect, useLayoutEffect, useRef, useState } from 'react'
import type { Lesson, LessonStep, TitleSlideFields } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { Run } from '#engine/client/run/run.ts'
import { freezeRun, seekInScenario, startRunToFreeze } from '#services/lesson-player/frozen-run.ts'
import { attachStep } from '#services/lesson-player/lesson-state.ts'
import { RunContext } from '#ui/components/hooks/run-context.ts'
import { TitleSlide } from '#ui/lesson/layout/TitleSlide.tsx'
import { Slide } from '#ui/lesson/slide/Slide.tsx'
import { EditorContext } from './editor-context.ts'
import './lesson-editor.css'

/** Resolves to a frozen run at a moment, or to `null` if simulating fails or `signal` aborts before it starts. */
type Capture = (scene: Scenario, moment: Bookmark, signal: AbortSignal) => Promise<Run | null>

const CaptureContext = createContext<Capture | null>(null)

/** Gives the thumbnails inside it one worker, which simulates their moments one after another. */
export function ThumbnailProvider({ children }: { readonly children: ReactNode }) {
  const [capture, setCapture] = useState<Capture | null>(null)
  useEffect(() => {
    const run = startRunToFreeze()
    let queue: Promise<Run | null> = Promise.resolve(null)
    const enqueue: Capture = (scene, moment, signal) => {
      const seekAndFreeze = async () => {
        if (signal.aborted) return null
        await seekInScenario(run, scene, moment)
        return freezeRun(run, null)
      }
      queue = trackWork(queue.then(seekAndFreeze).catch(() => null))
      return queue
    }
    setCapture(() => enqueue)
    return () => run.close()
  }, [])
  return <CaptureContext value={capture}>{children}</CaptureContext>
}

/** A small version of the title slide. */
export const TitleThumbnail = (fields: TitleSlideFields) => (
  <div className="thumbnail-frame" inert aria-hidden="true">
    <div className="thumbnail-slide">
      <TitleSlide {...fields} heading="h2" title={fields.title || t('Untitled lesson')} />
    </div>
  </div>
)

interface Props {
  readonly step: LessonStep
  /** The lesson that the step is in, if that is not the one being edited. */
  readonly lesson?: Lesson | undefined
}

/** A small, still version of a step's slide. It is drawn larger, and scaled down. */
export function StepThumbnail(props: Props) {
  const box = useRef<HTMLDivElement>(null)
  const [isVisible, setVisible] = useState(false)
  useEffect(() => {
    const observer = new IntersectionObserver((entries) =>
      setVisible(entries.at(-1)?.isIntersecting === true),
    )
    if (box.current !== null) observer.observe(box.current)
    return () => observer.disconnect()
  }, [])
  return (
    <div className="thumbnail-frame" ref={box} inert aria-hidden="true">
      <div className="thumbnail-slide">{isVisible && <FrozenSlide {...props} />}</div>
    </div>
  )
}

/** Larger than the font of an ordinary slide of this size, so that a title is still legible when it is scaled down. */
const FONT_SIZE_PX = 17

/** Memoized, so that typing redraws only the thumbnail of the step that is edited. */
const FrozenSlide = memo(function FrozenSlide({ step, lesson: source }: Props) {
  const { id, scene, at, skip, stage } = step
  const session = use(EditorContext)
  const capture = use(CaptureContext)
  // Start with a run that is never simulated, so that the slide shows only its text until the frozen run arrives.
  const [run, setRun] = useState(() => new Run(scene ?? DEFAULT_SCENARIO))
  useEffect(() => {
    if (scene === null) return undefined
    const controller = new AbortController()
    const { signal } = controller
    void capture?.(scene, { at, skip, stage }, signal).then((frozen) => {
      if (frozen !== null && !signal.aborted) setRun(frozen)
    })
    return () => controller.abort()
  }, [capture, scene, at, skip, stage])
  // `Slide` reads its step from the run, so attach the latest version of the step after every render.
  useLayoutEffect(() => {
    const lesson = source ?? session?.state.getState().draft?.lesson
    if (lesson) attachStep(run, { lesson, index: lesson.steps.findIndex((step) => step.id === id) })
  })
  return (
    <RunContext value={run}>
      <Slide
        minFontSize={FONT_SIZE_PX}
        picture={step.experiment === undefined ? undefined : <ChartScatter />}
      />
    </RunContext>
  )
})
