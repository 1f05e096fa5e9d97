import { parseMarkup } from '#content/narration/markup.ts'
import { activeCatalog } from '#core/i18n/translate.ts'
import { type Deck, withRecapStep } from './deck.ts'
import { findDeckLink, type SlideLink } from './links.ts'
import { SlideRasterizer } from './powerpoint/rasterize-slide.ts'
import { readSlide } from './powerpoint/read-slide.ts'
import type { PowerPointSlide, TextShape } from './powerpoint/shapes.ts'
import { writePowerPoint } from './powerpoint/write-powerpoint.ts'
import { type ExportProgress, renderSlides } from './render-slides.tsx'

/** Resolves to a deck as a `.pptx` file. Rejects if that fails or is canceled. */
export async function exportPowerPoint(deck: Deck, progress: ExportProgress): Promise<Blob> {
  const { lesson } = deck
  const rasterizer = new SlideRasterizer()
  const slides = await renderSlides(
    deck,
    async (element, { index }): Promise<PowerPointSlide> => {
      const { section = '', notes = '' } = withRecapStep(lesson).steps[index] ?? {}
      return {
        shapes: await readSlide(element, rasterizer),
        section: section || lesson.title,
        notes: parseMarkup(notes)
          .map(({ text }) => text)
          .join(''),
      }
    },
    progress,
  )
  const file = await writePowerPoint([createTitleSlide(lesson, findDeckLink(deck)), ...slides], {
    title: lesson.title,
    language: activeCatalog().locale,
  })
  return new Blob([file], {
    type: 'application/vnd.openxmlformats-officedocument.presentationml.presentation',
  })
}

const GRAY = '#4a5364'

const createTitleSlide = (
  { title, description }: Deck['lesson'],
  link: SlideLink | null,
): PowerPointSlide => ({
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
    ...(link === null ? [] : toShapes(link)),
  ],
  section: title,
  notes: '',
})

function toShapes({ label, url }: SlideLink): TextShape[] {
  const runs = [{ text: label, fontSize: 20, color: GRAY, url }]
  return [{ kind: 'text', box: { x: 52, y: 672, width: 200, height: 48 }, paragraphs: [{ runs }] }]
}
