import { readFileSync } from 'node:fs'
import type { Plugin } from 'vite'
import { PLACEHOLDER_HTML } from '#services/ui-state/placeholder.ts'

const STYLE_SHEET = new URL('../../app/boot/placeholder.css', import.meta.url)
const APP_CONTAINER = '<div id="root"></div>'

/**
 * Adds the placeholder (a logo, a title and a status line) and its inline style sheet to each page, so that the browser
 * has something to show while the scripts load.
 */
export const placeholderPlugin = (): Plugin => ({
  name: 'whitewater-placeholder',
  transformIndexHtml: {
    // Run before Vite's own HTML processing, so that Vite minifies the style sheet.
    order: 'pre',
    handler: (html) => ({
      html: html.replace(APP_CONTAINER, APP_CONTAINER + PLACEHOLDER_HTML),
      tags: [{ tag: 'style', children: readFileSync(STYLE_SHEET, 'utf8'), injectTo: 'head' }],
    }),
  },
})
