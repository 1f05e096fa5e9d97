// PptxGenJS 4.0 writes some XML that breaks the standard, and has no options for a few things, such as moving a
// placeholder or setting the language of notes.

import { strFromU8, strToU8, unzipSync, type Zippable, zipSync } from 'fflate'
import { removeInvalidXmlCharacters } from '#ui/images/svg-attributes.ts'
import type { PowerPointSlide } from './shapes.ts'

/** Corrects and compresses the file that PptxGenJS has made of `slides`. */
export function repairPackage(
  file: Uint8Array,
  slides: readonly PowerPointSlide[],
  language: string,
): Uint8Array<ArrayBuffer> {
  const parts: Zippable = {}
  for (const [path, bytes] of Object.entries(unzipSync(file))) {
    if (path.endsWith('/')) continue
    if (path.startsWith('ppt/media/')) parts[path] = [bytes, { level: 0 }]
    else {
      const xml = repairPart(path, removeInvalidXmlCharacters(strFromU8(bytes)), slides)
      parts[path] = strToU8(
        xml.replaceAll(' lang="en-US"', ` lang="${language === 'en' ? 'en-US' : language}"`),
      )
    }
  }
  return zipSync(parts)
}

function repairPart(path: string, xml: string, slides: readonly PowerPointSlide[]): string {
  // It declares a slide master for every slide, but writes only the first.
  if (path === '[Content_Types].xml')
    return xml.replace(/<Override PartName="\/ppt\/slideMasters\/slideMaster(?!1\.)[^>]*>/g, '')
  // A line break inside a run is only white space.
  if (path.startsWith('ppt/notesSlides/notesSlide'))
    return xml.replace(/<a:t>[^<]*/g, (run) =>
      run.replaceAll('\r\n', '</a:t></a:r></a:p><a:p><a:r><a:rPr lang="en-US"/><a:t>'),
    )
  const slide = slides[Number(/^ppt\/slides\/slide(\d+)/.exec(path)?.[1]) - 1]
  return slide === undefined ? xml : movePlaceholders(repairSlide(xml), slide)
}

const LIST_MARKER_COLOR = '0A7694'

function repairSlide(xml: string): string {
  let shapeCount = 0
  return (
    xml
      // It repeats a paragraph's properties before every run.
      .replace(/(?<=<\/a:r>)<a:pPr.*?<\/a:pPr>/g, '')
      // A table can get the ID of another shape.
      .replace(/<p:cNvPr id="\d+"/g, () => `<p:cNvPr id="${++shapeCount}"`)
      // It describes a picture without alternative text by a made-up file name.
      .replaceAll(' descr="preencoded.png"', '')
      .replaceAll('<a:tblPr/>', '<a:tblPr firstRow="1"/>')
      .replaceAll('<a:buSzPct', `<a:buClr><a:srgbClr val="${LIST_MARKER_COLOR}"/></a:buClr><a:buSzPct`)
  )
}

/** English Metric Units, in which the format gives lengths. */
const EMUS_PER_PIXEL = 9525

function movePlaceholders(xml: string, { shapes }: PowerPointSlide): string {
  const emus = (pixels: number) => Math.round(pixels * EMUS_PER_PIXEL)
  return xml.replace(
    /(<p:cNvPr id="\d+" name="(title|body)".*?<a:xfrm>).*?(?=<\/a:xfrm>)/gs,
    (all, start, name) => {
      const box = shapes.find(({ kind }) => kind === name)?.box
      if (box === undefined) return all
      return `${start}<a:off x="${emus(box.x)}" y="${emus(box.y)}"/><a:ext cx="${emus(box.width)}" cy="${emus(box.height)}"/>`
    },
  )
}
