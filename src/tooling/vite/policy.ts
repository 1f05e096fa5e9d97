import { createHash } from 'node:crypto'
import type { Plugin } from 'vite'

/** Puts the policy into the built page. While it is developed, Vite itself needs code and styles in the markup. */
export const policy = (): Plugin => ({
  name: 'whitewater-policy',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler: (html) => [
      {
        tag: 'meta',
        attrs: { 'http-equiv': 'Content-Security-Policy', content: policyFor(html) },
        injectTo: 'head-prepend',
      },
    ],
  },
})

/** Only this site's own files, and what the build itself has put into the page: nothing from or to anywhere else. */
export const policyFor = (html: string, { isOneFile = false } = {}): string =>
  [
    "default-src 'none'",
    `script-src 'self' ${hashesOf('script', html)}`,
    `style-src 'self' ${hashesOf('style', html)}`,
    isOneFile ? 'font-src data:' : "font-src 'self'",
    "img-src 'self' data:",
    isOneFile ? 'worker-src blob:' : "worker-src 'self'",
    // What a frame in another page will look like.
    "frame-src 'self'",
    "manifest-src 'self'",
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ')

/** Allows what the page's elements of a kind hold, to the last character. */
function hashesOf(tag: 'script' | 'style', html: string): string {
  const contents = [...html.matchAll(new RegExp(`<${tag}[^>]*>([^]*?)</${tag}>`, 'g'))].map(
    ([, text = '']) => text,
  )
  return contents
    .filter((text) => text !== '')
    .map((text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`)
    .join(' ')
}
