import type { ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { hasPendingWork } from '#engine/client/pending-work.ts'
import { freezeSlide } from '#services/lesson-player/freeze-slide.ts'
import { startRunToFreeze } from '#services/lesson-player/frozen-run.ts'
import { WithServerNames } from '#ui/cluster/WithServerNames.tsx'
import { RunContext } from '#ui/hooks/run-context.ts'
import { Slide } from '#ui/slide/Slide.tsx'
import { makeAnchorsPublic } from './anchors.ts'
import { CornerLink } from './CornerLink.tsx'
import { type Deck, type DeckSlide, listDeckSlides, withRecapStep } from './deck.ts'
import { findStepLink } from './links.ts'
import '#ui/images/offscreen.css'
import './still-slide.css'

/** How a long export reports its progress, as a fraction from 0 to 1, and is canceled. */
export interface ExportProgress {
  readonly signal: AbortSignal
  readonly onProgress: (done: number) => void
}

/**
 * Draws a deck's slides off screen in the light theme, and resolves to what `read` makes of each finished one. They
 * are drawn one at a time, because each scene can name its servers differently. Rejects if that fails or is canceled.
 * @param titleSlide What the first slide shows.
 * @param read The element that it gets is 1280 × 720 pixels, and is removed afterward. The title slide has no `slide`.
 */
export async function renderSlides<Result>(
  deck: Deck,
  titleSlide: ReactNode,
  read: (element: HTMLElement, slide: DeckSlide | null) => Result | Promise<Result>,
  { signal, onProgress }: ExportProgress,
): Promise<Result[]> {
  signal.throwIfAborted()
  const container = document.createElement('div')
  container.className = 'export-offscreen'
  container.inert = true
  document.body.append(container)
  const failure = new AbortController()
  const root = createRoot(container, { onUncaughtError: (error) => failure.abort(error) })
  // A part that cannot be downloaded leaves a notice or a gap, which must not end up on a slide.
  const onLoadError = ({ payload }: VitePreloadErrorEvent) => failure.abort(payload)
  addEventListener('vite:preloadError', onLoadError)
  const simulator = startRunToFreeze()
  // A slide's server names also apply to the page, so a canceled one must not stay until `read` has finished.
  const removeSlide = () => root.render(null)
  signal.addEventListener('abort', removeSlide)
  const complete = withRecapStep(deck.lesson)
  const prepareStep = async (slide: DeckSlide): Promise<ReactNode> => {
    const run = await freezeSlide(simulator, complete, slide)
    const link = await findStepLink(deck, slide.index)
    signal.throwIfAborted()
    return (
      <RunContext value={run}>
        <WithServerNames>
          <Slide />
        </WithServerNames>
        <CornerLink link={link} />
      </RunContext>
    )
  }
  try {
    const slides = [null, ...listDeckSlides(complete)]
    const results: Result[] = []
    for (const [i, slide] of slides.entries()) {
      const content = slide === null ? titleSlide : await prepareStep(slide)
      flushSync(() =>
        root.render(
          <div key={i} className="still-slide" data-theme="light">
            {content}
          </div>,
        ),
      )
      await waitUntilDrawn(container, signal)
      failure.signal.throwIfAborted()
      makeAnchorsPublic(container)
      shrinkOverflowingText(container)
      results.push(await read(container.firstElementChild as HTMLElement, slide))
      signal.throwIfAborted()
      onProgress((i + 1) / slides.length)
    }
    return results
  } finally {
    root.unmount()
    container.remove()
    simulator.close()
    removeEventListener('vite:preloadError', onLoadError)
    signal.removeEventListener('abort', removeSlide)
  }
}

/** A picture is measured in one frame and drawn in the next. */
const QUIET_FRAMES = 2

/** Resolves once a slide has its code, fonts and results, and has stopped changing. */
async function waitUntilDrawn(container: HTMLElement, signal: AbortSignal): Promise<void> {
  for (let quietFrames = 0, previous = ''; quietFrames < QUIET_FRAMES; ) {
    await new Promise(requestAnimationFrame)
    signal.throwIfAborted()
    const isBusy =
      hasPendingWork() || document.fonts.status === 'loading' || container.querySelector('[aria-busy=true]')
    const markup = container.innerHTML
    quietFrames = isBusy || markup !== previous ? 0 : quietFrames + 1
    previous = markup
  }
}

const MIN_TEXT_SCALE = 0.05
const TEXT_SCALE_FACTOR = 0.9

/** Shrinks text that would scroll on screen, since paper cannot. */
function shrinkOverflowingText(container: HTMLElement): void {
  const selector = '.text-slide, .slide-words .slide-caption, .title-slide-words'
  for (const box of container.querySelectorAll<HTMLElement>(selector)) {
    let scale = Number(box.style.getPropertyValue('--fit') || 1)
    while (scale > MIN_TEXT_SCALE && overflows(box)) {
      scale *= TEXT_SCALE_FACTOR
      box.style.setProperty('--text-slide-min-size', '0px')
      box.style.setProperty('--fit', `${scale}`)
    }
  }
}

/** `scrollHeight` would also count tall glyphs and a link's touch area, which stick out at any size. */
function overflows(box: HTMLElement): boolean {
  const getBottom = (element: Element) => Math.round(element.getBoundingClientRect().bottom)
  return (
    box.scrollWidth > box.clientWidth || [...box.children].some((child) => getBottom(child) > getBottom(box))
  )
}
