import { parseMarkup } from '#content/narration/markup.ts'
import { activeCatalog, tInContext } from '#core/i18n/translate.ts'
import { buildQrCodeUrl } from '#services/sharing/qr-target.ts'
import { type Deck, findStepLink, withRecapStep } from './deck.ts'
import { SlideRasterizer } from './powerpoint/rasterize-slide.ts'
import { readSlide } from './powerpoint/read-slide.ts'
import type { PowerPointSlide, TextShape } from './powerpoint/shapes.ts'
import { isUsableUrl, MAX_URL_LENGTH, writePowerPoint } from './powerpoint/write-powerpoint.ts'
import { type ExportProgress, renderSlides } from './render-slides.tsx'

/** Resolves to a deck as a `.pptx` file. Rejects if that fails or is canceled. */
export async function exportPowerPoint(deck: Deck, progress: ExportProgress): Promise<Blob> {
  const { lesson } = deck
  const rasterizer = new SlideRasterizer()
  const maxFragmentLength = MAX_URL_LENGTH - buildQrCodeUrl('').length
  const slides = await renderSlides(
    lesson,
    async (element, { index }): Promise<PowerPointSlide> => {
      const { section = '', notes = '' } = withRecapStep(lesson).steps[index] ?? {}
      const link = createLink(await findStepLink(deck, index, maxFragmentLength))
      return {
        shapes: [...(await readSlide(element, rasterizer)), ...link],
        section: section || lesson.title,
        notes: parseMarkup(notes)
          .map(({ text }) => text)
          .join(''),
      }
    },
    progress,
  )
  const file = await writePowerPoint([createTitleSlide(deck), ...slides], {
    title: lesson.title,
    language: activeCatalog().locale,
  })
  return new Blob([file], {
    type: 'application/vnd.openxmlformats-officedocument.presentationml.presentation',
  })
}

const GRAY = '#4a5364'

const createTitleSlide = ({ lesson: { title, description }, fragment }: Deck): PowerPointSlide => ({
  shapes: [
    {
      kind: 'title',
      box: { x: 104, y: 200, width: 1072, height: 190 },
      paragraphs: [{ runs: [{ text: title, fontSize: 68 }] }],
    },
    {
      kind: 'body',
      box: { x: 104, y: 390, width: 1072, height: 240 },
      paragraphs: description.split('\n').map((text) => ({ runs: [{ text, fontSize: 30, color: GRAY }] })),
    },
    ...createLink(fragment),
  ],
  section: title,
  notes: '',
})

/** Returns the link in a slide's corner, unless PowerPoint could not open it. */
function createLink(fragment: string | null): TextShape[] {
  const url = fragment === null ? '' : buildQrCodeUrl(fragment)
  if (!isUsableUrl(url)) return []
  const runs = [{ text: tInContext('link', 'See it run'), fontSize: 20, color: GRAY, url }]
  return [{ kind: 'text', box: { x: 52, y: 672, width: 200, height: 48 }, paragraphs: [{ runs }] }]
}
