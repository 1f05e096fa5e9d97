// Draws a lesson's slides off screen, for printing and for the PowerPoint export. For each slide, it simulates the
// step's scenario up to the step's position, renders the same `Slide` component as present mode on a frozen copy of
// that run, waits until the drawing has stopped changing, and hands the element to the caller.

import { dequal } from 'dequal'
import type { ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import type { Lesson } from '#content/lessons/lesson.ts'
import { listServerNames } from '#core/scenario/scenario.ts'
import { hasPendingWork } from '#engine/client/pending-work.ts'
import { freezeSlide } from '#services/lesson-player/freeze-slide.ts'
import { startRunToFreeze } from '#services/lesson-player/frozen-run.ts'
import { RunContext } from '#ui/components/hooks/run-context.ts'
import { WithServerNames } from '#ui/components/WithServerNames.tsx'
import { Slide } from '#ui/lesson/slide/Slide.tsx'
import { makeAnchorsPublic } from './anchors.ts'
import { CornerLink } from './CornerLink.tsx'
import { divideLongSlide } from './continuation-slides.ts'
import { type Deck, type DeckSlide, listDeckSlides, withRecapStep } from './deck.ts'
import { findStepLink } from './links.ts'
import '#ui/sharing/svg-export/offscreen.css'
import './still-slide.css'

/** How a long export reports its progress, as a fraction from 0 to 1, and is canceled. */
export interface ExportProgress {
  readonly signal: AbortSignal
  readonly onProgress: (done: number) => void
}

/**
 * Draws a deck's slides in the light theme, and resolves to the results of calling `read` on each. Rejects if
 * drawing fails or is canceled.
 * @param titleSlide What the first slide shows.
 * @param read Gets the drawn element, which is 1280 × 720 pixels and is removed afterward. `slide` is `null` for the
 * title slide. A long text makes several elements of one slide.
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
  // Holds the first error from React or from a download, which the loop below then throws.
  const failure = new AbortController()
  const root = createRoot(container, { onUncaughtError: (error) => failure.abort(error) })
  // Fail if a component's code cannot be downloaded. Otherwise, an error notice or a gap would end up on a slide.
  const onLoadError = ({ payload }: VitePreloadErrorEvent) => failure.abort(payload)
  addEventListener('vite:preloadError', onLoadError)
  const simulator = startRunToFreeze()
  // While a slide is mounted, the rest of the page uses its server names too. So on cancellation, unmount the slide at
  // once instead of waiting for `read` to finish.
  const removeSlide = () => root.render(null)
  signal.addEventListener('abort', removeSlide)
  const lesson = withRecapStep(deck.lesson)
  const prepareStep = async (slide: DeckSlide): Promise<ReactNode> => {
    const run = await freezeSlide(simulator, lesson, slide)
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
    // `null` stands for the title slide.
    const slides = [null, ...listDeckSlides(lesson)]
    const results: Result[] = []
    for (const batch of divideIntoBatches(slides, lesson)) {
      const mounted: ReactNode[] = []
      for (const slide of batch) {
        const content = slide === null ? titleSlide : await prepareStep(slide)
        mounted.push(
          <div key={results.length + mounted.length} className="still-slide" data-theme="light">
            {content}
          </div>,
        )
        flushSync(() => root.render([...mounted]))
      }
      await waitUntilDrawn(container, signal)
      failure.signal.throwIfAborted()
      makeAnchorsPublic(container)
      for (const [i, slide] of batch.entries()) {
        // Reading a whole batch in one task would keep the page from responding.
        await new Promise((resolve) => setTimeout(resolve))
        signal.throwIfAborted()
        for (const element of divideLongSlide(container.children[i] as HTMLElement)) {
          shrinkOverflowingText(element)
          results.push(await read(element, slide))
          signal.throwIfAborted()
        }
        onProgress((slides.indexOf(slide) + 1) / slides.length)
      }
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

/** More slides at once would save little waiting, and keep the page from responding for longer. */
const MAX_BATCH_SIZE = 8

/**
 * Divides slides into the batches that are drawn together, and so share the frames that `waitUntilDrawn` takes. The
 * slides of a batch have the same server names, because those are global to the page.
 */
function divideIntoBatches(slides: readonly (DeckSlide | null)[], { steps }: Lesson): (DeckSlide | null)[][] {
  const listNames = (slide: DeckSlide | null | undefined) => {
    const names = listServerNames((slide && steps[slide.index]?.scene?.initial) ?? null)
    return names.some(Boolean) ? names : []
  }
  const batches: (DeckSlide | null)[][] = []
  for (const slide of slides) {
    const last = batches.at(-1)
    const fits = last && last.length < MAX_BATCH_SIZE && dequal(listNames(last[0]), listNames(slide))
    if (fits) last.push(slide)
    else batches.push([slide])
  }
  return batches
}

/**
 * A slide is finished after this many animation frames without a change. One is not enough, because a picture is
 * measured in one frame and drawn in the next.
 */
const QUIET_FRAMES = 2

/** Resolves once the slides have their code, fonts and results, and have stopped changing. */
async function waitUntilDrawn(container: HTMLElement, signal: AbortSignal): Promise<void> {
  let quietFrames = 0
  let previousMarkup = ''
  while (quietFrames < QUIET_FRAMES) {
    await new Promise(requestAnimationFrame)
    signal.throwIfAborted()
    const isBusy =
      hasPendingWork() || document.fonts.status === 'loading' || container.querySelector('[aria-busy=true]')
    const markup = container.innerHTML
    if (isBusy || markup !== previousMarkup) quietFrames = 0
    else quietFrames++
    previousMarkup = markup
  }
}

const MIN_TEXT_SCALE = 0.05
const TEXT_SCALE_FACTOR = 0.9

/** Shrinks text that cannot be divided until it fits. Styles multiply font sizes by `--fit`. */
function shrinkOverflowingText(container: HTMLElement): void {
  const selector = '.text-slide, .slide-words .slide-caption, .title-slide-words'
  for (const box of container.querySelectorAll<HTMLElement>(selector)) {
    let scale = Number(box.style.getPropertyValue('--fit') || 1)
    while (scale > MIN_TEXT_SCALE && overflows(box)) {
      scale *= TEXT_SCALE_FACTOR
      // Lift the minimum font size of a text-only slide, which would keep its text from shrinking.
      box.style.setProperty('--text-slide-min-size', '0px')
      box.style.setProperty('--fit', `${scale}`)
    }
  }
}

/**
 * Whether a box's content is too wide or too tall for it. The height is measured at the children's edges, because
 * `scrollHeight` would also count tall glyphs and a link's touch area, which stick out at any font size.
 */
function overflows(box: HTMLElement): boolean {
  const getBottom = (element: Element) => Math.round(element.getBoundingClientRect().bottom)
  return (
    box.scrollWidth > box.clientWidth || [...box.children].some((child) => getBottom(child) > getBottom(box))
  )
}
