import { parseMarkup } from '#content/narration/markup.ts'
import { activeCatalog } from '#core/i18n/translate.ts'
import { openWorkerPort, type WorkerPort } from '#engine/client/workers/worker-port.ts'
import { TitleSlide } from '#ui/lesson/layout/TitleSlide.tsx'
import { CornerLink } from './CornerLink.tsx'
import { type Deck, type DeckSlide, withRecapStep } from './deck.ts'
import { findDeckLink } from './links.ts'
import { SlideRasterizer } from './powerpoint/rasterize-slide.ts'
import { readSlide } from './powerpoint/read-slide.ts'
import { type ExportProgress, renderSlides } from './render-slides.tsx'
import type { PowerPointRequest, Shape } from './worker/shapes.ts'

/**
 * Converts a lesson's slides to a `.pptx` file. Each slide is drawn off screen as HTML and read back as PowerPoint
 * shapes, so that its text stays editable, and a worker writes the file. Rejects if that fails or is canceled.
 */
export async function exportPowerPoint(
  deck: Deck,
  includesNotes: boolean,
  progress: ExportProgress,
): Promise<Blob> {
  const { lesson } = deck
  const rasterizer = new SlideRasterizer()
  const titleSlide = (
    <>
      <TitleSlide {...lesson} />
      <CornerLink link={findDeckLink(deck)} />
    </>
  )
  const worker: PowerPointWorker = openWorkerPort(
    () => new Worker(new URL('./worker/powerpoint-worker.ts', import.meta.url), { type: 'module' }),
  )
  const { steps } = withRecapStep(lesson)
  const sendSlide = async (element: HTMLElement, slide: DeckSlide | null): Promise<void> => {
    const step = slide === null ? undefined : steps[slide.index]
    const shapes = await readSlide(element, rasterizer)
    const section = step?.section || lesson.title
    const notes = includesNotes ? toPlainText(step?.notes ?? '') : ''
    worker.postMessage({ kind: 'slide', slide: { shapes, section, notes } }, shapes.flatMap(listBitmaps))
  }
  try {
    await renderSlides(deck, titleSlide, sendSlide, progress)
    return new Blob([await requestFile(worker, lesson.title, progress.signal)], {
      type: 'application/vnd.openxmlformats-officedocument.presentationml.presentation',
    })
  } finally {
    worker.terminate()
  }
}

type FileBytes = Uint8Array<ArrayBuffer>
type PowerPointWorker = WorkerPort<PowerPointRequest, FileBytes>

const listBitmaps = (shape: Shape<ImageBitmap>): ImageBitmap[] =>
  shape.kind === 'picture' && typeof shape.image !== 'string' ? [shape.image] : []

/** Resolves to the file of the slides that were sent. Rejects if the worker has failed, even on an earlier slide. */
const requestFile = (worker: PowerPointWorker, title: string, signal: AbortSignal): Promise<FileBytes> =>
  new Promise((resolve, reject) => {
    worker.onmessage = ({ data }) => resolve(data)
    worker.onerror = ({ message }) => reject(new Error(message))
    signal.addEventListener('abort', () => reject(signal.reason))
    worker.postMessage({ kind: 'write', title, language: activeCatalog().locale })
  })

const toPlainText = (markup: string): string =>
  parseMarkup(markup)
    .map(({ text }) => text)
    .join('')
