// Most slides show a simulation, so the speaker window's preview of the next one is simulated in a worker of its own,
// and drawn from a frozen run.

import { useEffect, useRef, useState } from 'react'
import type { Lesson } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { listServerNames, type Scenario } from '#core/scenario/scenario.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import type { Run } from '#engine/client/run/run.ts'
import { freezeSlide } from '#services/lesson-player/freeze-slide.ts'
import { startRunToFreeze } from '#services/lesson-player/frozen-run.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { useElementSize } from '#ui/components/hooks/browser.ts'
import { RunContext, useRunState } from '#ui/components/hooks/run-context.ts'
import { useLessonState } from '#ui/components/hooks/use-lesson-state.ts'
import { Slide } from '#ui/lesson/slide/Slide.tsx'
import { FIRST_PAGE, showSlidePage } from '#ui/lesson/slide/slide-pages.ts'
import { getSlideText } from '#ui/lesson/slide/slide-text.ts'
import { MarkupLine } from '#ui/lesson/text/MarkupText.tsx'
import { getMainLesson, type UpcomingSlide } from '../control/navigation.ts'
import { PresentedSlide } from '../slides/PresentedSlide.tsx'
import './speaker.css'

/** The slide is laid out at a projector's size, and scaled down. */
const SLIDE_SIZE = { width: 1280, height: 720 }

/** A still picture of what the next press will show. A screen reader gets its title. */
export function NextSlide({ upcoming }: { readonly upcoming: UpcomingSlide }) {
  // If Next ends a detour, the slide belongs to the lesson that the detour interrupted.
  const { endsDetour, page = FIRST_PAGE } = upcoming
  const lesson = useLessonState((state) => (endsDetour ? getMainLesson(state) : state).lesson)
  const frozen = useFrozenSlide(lesson, upcoming)
  const container = useRef<HTMLDivElement>(null)
  const scale = useElementSize(container, {}).width / SLIDE_SIZE.width
  const title = getSlideTitle(lesson, upcoming)
  // A page has one set of server names, and those are the current slide's.
  const names = useRunState(({ scenario }) => listNames(scenario))
  const canDraw = frozen === null || listNames(frozen.state.getState().scenario) === names
  return (
    <section className="speaker-upcoming" aria-label={t('Next')}>
      <h2>{t('Next')}</h2>
      <p className={canDraw ? 'visually-hidden' : undefined}>
        <MarkupLine text={title} />
      </p>
      <div className="speaker-upcoming-frame" ref={container} inert aria-hidden="true">
        <div
          style={{ ...SLIDE_SIZE, scale: `${scale}` }}
          ref={(slide) => void (slide && showSlidePage(slide, page))}
        >
          {frozen && canDraw && <FrozenSlide run={frozen} />}
        </div>
      </div>
    </section>
  )
}

const listNames = ({ initial }: Scenario): string => listServerNames(initial).filter(Boolean).join()

function getSlideTitle(lesson: Lesson, { index, kind }: UpcomingSlide): string {
  if (kind === 'end') return t('The end')
  if (kind === 'answer') return t('Answer')
  return getSlideText({ lesson, index }).title
}

function FrozenSlide({ run }: { readonly run: Run }) {
  const { index, isFinished } = getLessonStore(run).getState()
  return (
    <RunContext key={index} value={run}>
      {isFinished ? <PresentedSlide minFontSize={0} /> : <Slide />}
    </RunContext>
  )
}

/**
 * Returns the frozen run of a slide. While that is being simulated, returns the previous slide's run. Returns `null`
 * before the first one is ready, and if the simulation fails.
 */
function useFrozenSlide(lesson: Lesson, { index, kind }: UpcomingSlide): Run | null {
  const [simulator, setSimulator] = useState<Run | null>(null)
  const [frozen, setFrozen] = useState<Run | null>(null)
  // The simulator can work on only one slide at a time.
  const queue = useRef(Promise.resolve())
  useEffect(() => {
    const run = startRunToFreeze()
    setSimulator(run)
    return () => run.close()
  }, [])
  useEffect(() => {
    if (simulator === null) return
    let isWanted = true
    const freeze = async () => {
      if (!isWanted) return
      const slide = { index, kind: kind === 'answer' ? kind : 'plain' } as const
      const run = await freezeSlide(simulator, lesson, slide).catch(() => null)
      if (run !== null) getLessonStore(run).setState({ isFinished: kind === 'end' })
      if (isWanted) setFrozen(run)
    }
    queue.current = trackWork(queue.current.then(freeze))
    return () => {
      isWanted = false
    }
  }, [simulator, lesson, index, kind])
  return frozen
}
