import { ChartScatter } from 'lucide-react'
import { createContext, memo, type ReactNode, use, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { isTextStep, type LessonStep } from '#content/lessons/lesson.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { Run } from '#engine/client/run/run.ts'
import { FROZEN_LOG_WINDOW, freezeRun } from '#services/lesson-player/frozen-run.ts'
import { attachStep } from '#services/lesson-player/lesson-state.ts'
import { CloseUp } from '#ui/close-up/CloseUp.tsx'
import { findCloseUp } from '#ui/close-up/use-close-up.ts'
import { LogsOrDecision } from '#ui/cluster/decision/LogsOrDecision.tsx'
import { LiveRing } from '#ui/cluster/stage/LiveRing.tsx'
import { RunContext } from '#ui/hooks/run-context.ts'
import { TextSlide } from '#ui/lesson/TextSlide.tsx'
import type { Moment } from '../model/edits.ts'
import { useEditor } from './editor-context.ts'

/** Resolves to a frozen run at a moment, or to `null` if it fails or is no longer wanted by its turn. */
type Capture = (scene: Scenario, moment: Moment, signal: AbortSignal) => Promise<Run | null>

const CaptureContext = createContext<Capture | null>(null)

/** Gives the thumbnails inside it one worker, which simulates their moments one after another. */
export function ThumbnailProvider({ children }: { readonly children: ReactNode }) {
  const [capture, setCapture] = useState<Capture | null>(null)
  useEffect(() => {
    const run = new Run(DEFAULT_SCENARIO)
    run.player.setLogWindow(FROZEN_LOG_WINDOW)
    run.start()
    let queue: Promise<Run | null> = Promise.resolve(null)
    const enqueue: Capture = (scene, moment, signal) => {
      const capture = async () => {
        if (signal.aborted) return null
        if (run.state.getState().scenario !== scene) await run.open(scene)
        await run.player.seek({ kind: 'time', ...moment })
        return freezeRun(run, null)
      }
      queue = trackWork(queue.then(capture).catch(() => null))
      return queue
    }
    setCapture(() => enqueue)
    return () => run.close()
  }, [])
  return <CaptureContext value={capture}>{children}</CaptureContext>
}

/** A small, still version of a step's slide. It is drawn at the size of a real one, and scaled down. */
export function StepThumbnail({ step, label }: { readonly step: LessonStep; readonly label: string }) {
  const box = useRef<HTMLDivElement>(null)
  const [isVisible, setVisible] = useState(false)
  useEffect(() => {
    const observer = new IntersectionObserver((entries) =>
      setVisible(entries.at(-1)?.isIntersecting === true),
    )
    if (box.current !== null) observer.observe(box.current)
    return () => observer.disconnect()
  }, [])
  const { id, scene, at, skip, targets, shows, question } = step
  return (
    <div className="thumbnail-frame" ref={box} inert aria-hidden="true">
      {isVisible && (
        <div className="thumbnail-slide">
          {isTextStep(step) ? <TextSlide step={step} /> : <b>{label}</b>}
          {step.experiment !== undefined && <ChartScatter />}
          {scene !== null && (
            <Picture {...{ id, scene, at, skip, targets, shows }} questionKind={question?.kind} />
          )}
        </div>
      )}
    </div>
  )
}

interface PictureProps extends Pick<LessonStep, 'id' | 'at' | 'skip' | 'targets' | 'shows'> {
  readonly scene: Scenario
  readonly questionKind: string | undefined
}

/** The size of the ring in CSS pixels, alone and beside the logs. It matches the style sheet. */
const RING_SIZES = { alone: { width: 560, height: 255 }, beside: { width: 250, height: 255 } }
const FONT_SIZE_PX = 11

/** Its props are all that the picture depends on, so that typing does not redraw it. */
const Picture = memo(function Picture(props: PictureProps) {
  const { id, scene, at, skip, shows } = props
  const session = useEditor()
  const capture = use(CaptureContext)
  const [run, setRun] = useState<Run | null>(null)
  useEffect(() => {
    const controller = new AbortController()
    const { signal } = controller
    void capture?.(scene, { at, skip }, signal).then((frozen) => signal.aborted || setRun(frozen))
    return () => controller.abort()
  }, [capture, scene, at, skip])
  useLayoutEffect(() => {
    const lesson = session.state.getState().draft?.lesson
    if (run && lesson) attachStep(run, { lesson, index: lesson.steps.findIndex((step) => step.id === id) })
  })
  if (run === null) return null
  const closeUp = findCloseUp(props)
  const hasLogs = shows.includes('logs')
  const size = RING_SIZES[hasLogs ? 'beside' : 'alone']
  return (
    <RunContext value={run}>
      <div className="thumbnail-picture">
        {closeUp !== undefined ? (
          <CloseUp id={closeUp} minFontSize={FONT_SIZE_PX} />
        ) : (
          <>
            <div className="stage" style={size}>
              <LiveRing options={{ ...size, minFontSize: FONT_SIZE_PX, showsLogs: !hasLogs }} isLesson />
            </div>
            {hasLogs && <LogsOrDecision />}
          </>
        )}
      </div>
    </RunContext>
  )
})
