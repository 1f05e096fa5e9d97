let kept: Promise<unknown> | undefined

/**
 * Loads the page's fonts once more, as faces that belong to no style sheet. When the media type changes for printing,
 * Chromium drops the faces of `@font-face` rules, and prints with a fallback unless they reload in time. Never rejects.
 */
export function keepFontsForPrinting(): Promise<unknown> {
  kept ??= Promise.allSettled(
    listFontFaceRules().map(async ({ style, parentStyleSheet }) => {
      const read = (name: string) => style.getPropertyValue(name)
      const [, path = ''] = /url\(["']?([^"')]+)/.exec(read('src')) ?? []
      const url = new URL(path, parentStyleSheet?.href ?? document.baseURI)
      const face = new FontFace(read('font-family').replaceAll('"', ''), `url("${url}")`, {
        weight: read('font-weight'),
        unicodeRange: read('unicode-range') || 'U+0-10FFFF',
      })
      document.fonts.add(await face.load())
    }),
  )
  return kept
}

const listFontFaceRules = (): CSSFontFaceRule[] =>
  [...document.styleSheets]
    // The rules of a sheet from another origin, such as a browser extension's, cannot be read.
    .filter(({ href }) => href === null || href.startsWith(location.origin))
    .flatMap(({ cssRules }) => [...cssRules].filter((rule) => rule instanceof CSSFontFaceRule))
