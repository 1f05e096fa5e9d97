import { removeInvalidXmlCharacters } from '#core/base/xml-characters.ts'
import { readAsDataUrl } from '#services/persistence/files.ts'
import { svgToDataUrl } from '#ui/sharing/svg-export/svg-image.ts'
import type { Box } from '../worker/shapes.ts'
import { type StylePart, selectStyles, splitStyleSheet } from './style-rules.ts'

/** Device pixels for each CSS pixel. A slide is then 2560 × 1440. */
const SCALE = 2

/**
 * Turns the diagrams of a slide into bitmaps for the PowerPoint export. It wraps the slide's HTML and the page's
 * style sheets in an SVG image, and draws that on a canvas. The image export's `ImageRenderer` cannot be used here,
 * because it reads only SVG elements, and some of a lesson's diagrams are partly HTML.
 */
export class SlideRasterizer {
  /** Caches the CSS of each `<style>` or `<link>` element, with its fonts inlined. */
  private readonly styleSheets = new Map<Element, Promise<StylePart[]>>()

  /** Resolves to a bitmap of a part of a slide. Rejects if a style sheet or font cannot be downloaded. */
  async rasterize(slide: HTMLElement, { x, y, width, height }: Box): Promise<ImageBitmap> {
    const image = new Image()
    image.src = svgToDataUrl(await this.toSvg(slide))
    await image.decode()
    const canvas = new OffscreenCanvas(width * SCALE, height * SCALE)
    const context = canvas.getContext('2d')
    if (context === null) throw new Error('the browser has no canvas to spare')
    context.scale(SCALE, SCALE)
    context.drawImage(image, -x, -y)
    return canvas.transferToImageBitmap()
  }

  private async toSvg(slide: HTMLElement): Promise<string> {
    // Look for style sheets again each time, because a diagram's styles are loaded on demand, along with its code.
    const sheets = await Promise.all(
      [...document.querySelectorAll('style, link[rel=stylesheet]')].map((element) =>
        this.readStyleSheet(element),
      ),
    )
    const classes = [slide, ...slide.querySelectorAll('[class]')].flatMap(({ classList }) => [...classList])
    const markup = removeInvalidXmlCharacters(new XMLSerializer().serializeToString(slide))
    return `<svg xmlns="http://www.w3.org/2000/svg" width="${slide.offsetWidth}" height="${slide.offsetHeight}">
      <style>${selectStyles(sheets.flat(), new Set(classes))}</style>
      <foreignObject width="100%" height="100%">
        <body xmlns="http://www.w3.org/1999/xhtml" lang="${document.documentElement.lang}">${markup}</body>
      </foreignObject>
    </svg>`
  }

  private readStyleSheet(element: Element): Promise<StylePart[]> {
    const css = this.styleSheets.get(element) ?? inlineStyleSheet(element).then(splitStyleSheet)
    this.styleSheets.set(element, css)
    return css
  }
}

const FONT_URL = /url\(["']?([^"')]+\.woff2)["']?\)/g

/** Resolves to the text of a style sheet with its fonts as data URLs, because an SVG image cannot load files. */
async function inlineStyleSheet(element: Element): Promise<string> {
  const sheetUrl = element instanceof HTMLLinkElement ? element.href : null
  let css = sheetUrl === null ? element.textContent : await (await download(sheetUrl)).text()
  for (const [reference, path = ''] of css.matchAll(FONT_URL)) {
    const font = await download(new URL(path, sheetUrl ?? location.href))
    css = css.replace(reference, `url(${await readAsDataUrl(font)})`)
  }
  return css
}

async function download(url: string | URL): Promise<Blob> {
  const response = await fetch(url)
  if (!response.ok) throw new Error(`${url} could not be downloaded`)
  return response.blob()
}
