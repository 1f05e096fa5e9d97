// Shapes are measured in CSS pixels, while PptxGenJS takes positions in inches and text sizes in points. A run here is
// a `TextRun`.

import PptxGenJS from 'pptxgenjs'
import { repairPackage } from './repair-package.ts'
import type { Box, Paragraph, PowerPointSlide, Shape, TableShape, TextRun, TextShape } from './shapes.ts'
import { isUsableUrl } from './usable-url.ts'

/**
 * Every computer has Arial, and it is narrower than the app's font, so text fits the box that was measured for it. Only a
 * title, whose bold letters can be wider, shrinks to fit. In a low box, LibreOffice halves the size over a few pixels.
 */
const FONT = 'Arial'
const CODE_FONT = 'Courier New'
const PIXELS_PER_INCH = 96
const POINTS_PER_PIXEL = 72 / PIXELS_PER_INCH
/** PowerPoint's name for the text color of the presentation's theme. */
const THEME_TEXT_COLOR = 'tx1'

/**
 * Resolves to the bytes of a 16:9 `.pptx` file.
 * @param language A BCP 47 tag. PowerPoint checks spelling by it, and picks the theme's font for Chinese.
 */
export async function writePowerPoint(
  slides: readonly PowerPointSlide[],
  { title, language }: { readonly title: string; readonly language: string },
): Promise<Uint8Array<ArrayBuffer>> {
  const pptx = new PptxGenJS()
  Object.assign(pptx, { title, subject: '', author: '', company: '', layout: 'LAYOUT_WIDE' })
  pptx.theme = { headFontFace: FONT, bodyFontFace: FONT }
  pptx.defineSlideMaster({ title: 'Title only', objects: [definePlaceholder('title')] })
  pptx.defineSlideMaster({
    title: 'Title and text',
    objects: [definePlaceholder('title'), definePlaceholder('body')],
  })
  const sectionTitles: string[] = []
  let sectionTitle = ''
  for (const [i, { shapes, section, notes }] of slides.entries()) {
    if (section !== slides[i - 1]?.section) {
      // The library finds a section by its title, so a repeated title gets a number to make it unique.
      sectionTitle = sectionTitles.includes(section) ? `${section} (${sectionTitles.length + 1})` : section
      sectionTitles.push(sectionTitle)
      pptx.addSection({ title: sectionTitle })
    }
    const slide = pptx.addSlide({
      masterName: shapes.some(({ kind }) => kind === 'body') ? 'Title and text' : 'Title only',
      sectionTitle,
    })
    for (const shape of shapes) addShape(slide, shape)
    slide.addNotes(notes)
  }
  const file = (await pptx.write({ outputType: 'uint8array' })) as Uint8Array
  return repairPackage(file, slides, language)
}

/** The layouts' default boxes and styles. `repairPackage` then moves each slide's placeholders to their own boxes. */
const PLACEHOLDERS = {
  title: {
    ...toPosition({ x: 52, y: 16, width: 1176, height: 80 }),
    fontSize: 32,
    bold: true,
    valign: 'middle',
    fit: 'shrink',
  },
  body: { ...toPosition({ x: 52, y: 112, width: 1176, height: 548 }), fontSize: 24, valign: 'top' },
} as const

function definePlaceholder(type: 'title' | 'body') {
  const options = {
    ...PLACEHOLDERS[type],
    name: type,
    objectName: type,
    type,
    align: 'left',
    margin: 0,
    color: THEME_TEXT_COLOR,
  } as const
  return { placeholder: { options, text: '' } }
}

const OPTION_STYLE = { shape: 'roundRect', rectRadius: 0.1, align: 'center' } as const
const TEXT_STYLES: Readonly<Record<TextShape['kind'], PptxGenJS.TextPropsOptions>> = {
  title: { placeholder: 'title', fit: 'shrink' },
  body: { placeholder: 'body' },
  text: { isTextBox: true },
  position: { isTextBox: true, align: 'right' },
  code: { isTextBox: true, fill: { color: 'eef0f4' }, margin: [12, 12, 0, 0], lineSpacingMultiple: 1.1 },
  option: { ...OPTION_STYLE, line: { color: '858e9e', width: 1 } },
  'correct option': { ...OPTION_STYLE, line: { color: '0a6f44', width: 1 }, fill: { color: 'e3f5ec' } },
}

/** The library takes only Base64, and is slow to decode and pack it, so `repairPackage` puts in the diagrams. */
const STAND_IN_PNG = 'image/png;base64,AAAA'

function addShape(slide: PptxGenJS.Slide, shape: Shape): void {
  const frame = { ...toPosition(shape.box), objectName: shape.kind }
  if (shape.kind === 'picture') {
    const data = typeof shape.image === 'string' ? shape.image : STAND_IN_PNG
    slide.addImage({ ...frame, data, altText: shape.altText })
  } else if (shape.kind === 'table') addTable(slide, shape)
  else {
    // Copy the style, because the library modifies the options that it is given.
    const style = structuredClone(TEXT_STYLES[shape.kind])
    slide.addText(shape.paragraphs.flatMap(toTextProps), { ...frame, margin: 0, ...style })
  }
}

function addTable(slide: PptxGenJS.Slide, { box, columnWidths, rows }: TableShape): void {
  const noLine = { type: 'none' } as const
  // Margins and borders are listed as top, right, bottom, left. The gap is a third of the header row's height.
  const columnGap = (rows[0]?.height ?? 0) / 3 / PIXELS_PER_INCH
  const cells = rows.map((row) =>
    // Give every row a cell for each column, because PowerPoint rejects a row that is shorter than the others.
    columnWidths.map(
      (_, i): PptxGenJS.TableCell => ({
        text: toTextProps({ runs: row.cells[i] ?? [] }),
        options: {
          margin: [0, columnGap, 0, 0],
          valign: 'middle',
          border: [noLine, noLine, { pt: 1, color: 'dfe3ea' }, noLine],
        },
      }),
    ),
  )
  slide.addTable(cells, {
    ...toPosition(box),
    objectName: 'table',
    colW: columnWidths.map((width) => width / PIXELS_PER_INCH),
    rowH: rows.map(({ height }) => height / PIXELS_PER_INCH),
  })
}

/** A list item needs a marker in order to be indented, so an unmarked item gets a no-break space as its marker. */
const MARKERS = { bullet: {}, none: { characterCode: '00A0' } } as const

const toBullet = (marker: NonNullable<Paragraph['list']>['marker']) =>
  typeof marker === 'number' ? ({ type: 'number', numberStartAt: marker } as const) : MARKERS[marker]

/**
 * Converts a paragraph to the library's flat list of runs. The library takes a paragraph's style from its first run,
 * and ends the paragraph after a run with `breakLine`.
 */
function toTextProps(
  { runs, list, spaceBefore = 0, isCentered }: Paragraph,
  paragraphIndex = 0,
): PptxGenJS.TextProps[] {
  const paragraphStyle = {
    paraSpaceBefore: paragraphIndex === 0 ? 0 : spaceBefore * POINTS_PER_PIXEL,
    ...(list && {
      // The library applies the indent once for each level, so divide the total among the levels.
      bullet: { ...toBullet(list.marker), indent: (list.indent * POINTS_PER_PIXEL) / (list.level + 1) },
      indentLevel: list.level,
    }),
  }
  const nonEmptyRuns = runs.filter(({ text }) => text !== '')
  if (nonEmptyRuns.length === 0)
    return [{ text: '', options: { ...(runs[0] && toRunStyle(runs[0])), breakLine: true } }]
  return nonEmptyRuns.map((run, i) => ({
    text: run.text,
    options: {
      ...(i === 0 && paragraphStyle),
      // Align every run, because the library starts a new paragraph wherever the alignment changes.
      ...(isCentered && { align: 'center' }),
      ...toRunStyle(run),
      breakLine: i === nonEmptyRuns.length - 1,
    },
  }))
}

const toRunStyle = ({
  fontSize,
  color,
  isBold,
  isItalic,
  isCode,
  url = '',
}: TextRun): PptxGenJS.TextPropsOptions => ({
  fontSize: toFontPoints(fontSize),
  color: color?.slice(1) ?? THEME_TEXT_COLOR,
  ...(isBold && { bold: true }),
  ...(isItalic && { italic: true }),
  ...(isCode && { fontFace: CODE_FONT }),
  ...(isUsableUrl(url) && { hyperlink: { url } }),
})

/** Converts a font size to points, rounded to half a point. PowerPoint rejects text below one point. */
const toFontPoints = (pixels: number): number => Math.max(1, Math.round(pixels * POINTS_PER_PIXEL * 2) / 2)

/** Converts a box in pixels to the library's position in inches. */
function toPosition({ x, y, width, height }: Box) {
  return {
    x: x / PIXELS_PER_INCH,
    y: y / PIXELS_PER_INCH,
    w: width / PIXELS_PER_INCH,
    h: height / PIXELS_PER_INCH,
  }
}
