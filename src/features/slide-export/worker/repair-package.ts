// Patches the `.pptx` file that the PptxGenJS library writes. Such a file is a ZIP package of XML files, called parts.
// PptxGenJS 4.0 writes some XML that breaks the standard, and has no options for a few things, such as moving a
// placeholder or setting the language of notes. In the XML, `a:p` is a paragraph, `a:r` is a text run, and `a:t` is a
// run's text.

import { strFromU8, strToU8, unzipSync, type Zippable, zipSync } from 'fflate'
import { removeInvalidXmlCharacters } from '#core/base/xml-characters.ts'
import type { PowerPointSlide } from './shapes.ts'

/** Corrects and compresses the file that PptxGenJS has made of `slides`. `language` is a BCP 47 tag. */
export function repairPackage(
  file: Uint8Array,
  slides: readonly PowerPointSlide[],
  language: string,
): Uint8Array<ArrayBuffer> {
  const languageTag = language === 'en' ? 'en-US' : language
  const parts: Zippable = {}
  for (const [path, bytes] of Object.entries(unzipSync(file))) {
    if (path.endsWith('/')) continue
    // Images are already compressed, so they are stored as they are.
    if (path.startsWith('ppt/media/')) parts[path] = [findDiagram(path, slides) ?? bytes, { level: 0 }]
    else {
      const xml = repairPart(path, removeInvalidXmlCharacters(strFromU8(bytes)), slides)
      parts[path] = strToU8(xml.replaceAll(' lang="en-US"', ` lang="${languageTag}"`))
    }
  }
  return zipSync(parts)
}

/** Returns the diagram that belongs in an image's part. The part's name numbers the slide, and the picture on it. */
function findDiagram(path: string, slides: readonly PowerPointSlide[]): Uint8Array | undefined {
  const [, slideNumber, pictureNumber] = /image-(\d+)-(\d+)/.exec(path) ?? []
  const pictures = slides[Number(slideNumber) - 1]?.shapes.filter((shape) => shape.kind === 'picture')
  const image = pictures?.[Number(pictureNumber) - 1]?.image
  return typeof image === 'string' ? undefined : image
}

function repairPart(path: string, xml: string, slides: readonly PowerPointSlide[]): string {
  // The library declares a slide master for every slide, but writes only the first. Remove the other declarations.
  if (path === '[Content_Types].xml')
    return xml.replace(/<Override PartName="\/ppt\/slideMasters\/slideMaster(?!1\.)[^>]*>/g, '')
  // A line break inside a run is only white space, so start a new paragraph at each line break of the speaker notes.
  if (path.startsWith('ppt/notesSlides/notesSlide'))
    return xml.replace(/<a:t>[^<]*/g, (run) =>
      run.replaceAll('\r\n', '</a:t></a:r></a:p><a:p><a:r><a:rPr lang="en-US"/><a:t>'),
    )
  const slideNumber = /^ppt\/slides\/slide(\d+)/.exec(path)?.[1]
  const slide = slideNumber === undefined ? undefined : slides[Number(slideNumber) - 1]
  return slide === undefined ? xml : movePlaceholders(repairSlide(xml), slide)
}

const LIST_MARKER_COLOR = '0A7694'

function repairSlide(xml: string): string {
  let shapeCount = 0
  return (
    xml
      // The library repeats a paragraph's properties before every run. Keep only the first copy.
      .replace(/(?<=<\/a:r>)<a:pPr.*?<\/a:pPr>/g, '')
      // The library can give a table the ID of another shape. Renumber all shapes.
      .replace(/<p:cNvPr id="\d+"/g, () => `<p:cNvPr id="${++shapeCount}"`)
      // The library describes a picture without alternative text by a made-up file name. Remove that description.
      .replaceAll(' descr="preencoded.png"', '')
      // Mark each table's first row as its header.
      .replaceAll('<a:tblPr/>', '<a:tblPr firstRow="1"/>')
      // Color the bullets and numbers of lists.
      .replaceAll('<a:buSzPct', `<a:buClr><a:srgbClr val="${LIST_MARKER_COLOR}"/></a:buClr><a:buSzPct`)
  )
}

/** English Metric Units, in which the format gives lengths. */
const EMUS_PER_PIXEL = 9525

/** Matches a title or body placeholder through the contents of its `a:xfrm` element, which are its offset and size. */
const PLACEHOLDER_TRANSFORM = /(<p:cNvPr id="\d+" name="(title|body)".*?<a:xfrm>).*?(?=<\/a:xfrm>)/gs

/** Gives a slide's title and body placeholders the boxes of their shapes, in place of the layout's default boxes. */
function movePlaceholders(xml: string, { shapes }: PowerPointSlide): string {
  const emus = (pixels: number) => Math.round(pixels * EMUS_PER_PIXEL)
  return xml.replace(PLACEHOLDER_TRANSFORM, (match, prefix, name) => {
    const box = shapes.find(({ kind }) => kind === name)?.box
    if (box === undefined) return match
    return `${prefix}<a:off x="${emus(box.x)}" y="${emus(box.y)}"/><a:ext cx="${emus(box.width)}" cy="${emus(box.height)}"/>`
  })
}
