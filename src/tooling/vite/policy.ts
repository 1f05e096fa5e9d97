import { createHash } from 'node:crypto'
import type { Plugin } from 'vite'

/**
 * Adds a Content Security Policy meta tag to each built page. It is off in development, where Vite injects
 * inline scripts and styles.
 */
export const contentSecurityPolicyPlugin = (): Plugin => ({
  name: 'whitewater-policy',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler: (html) => [
      {
        tag: 'meta',
        attrs: { 'http-equiv': 'Content-Security-Policy', content: buildContentSecurityPolicy(html) },
        injectTo: 'head-prepend',
      },
    ],
  },
})

/**
 * Returns a Content Security Policy that allows same-origin resources and, by hash, the inline scripts and
 * styles in `html`.
 */
export const buildContentSecurityPolicy = (html: string, { isSingleFile = false } = {}): string =>
  [
    "default-src 'none'",
    `script-src 'self' ${hashSources('script', html)}`,
    `style-src 'self' ${hashSources('style', html)}`,
    isSingleFile ? 'font-src data:' : "font-src 'self'",
    "img-src 'self' data:",
    isSingleFile ? 'worker-src blob:' : "worker-src 'self'",
    // For the embed preview in the Share dialog.
    "frame-src 'self'",
    "manifest-src 'self'",
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ')

/** Returns space-separated CSP hash sources for the inline `tag` elements in `html`. */
function hashSources(tag: 'script' | 'style', html: string): string {
  const contents = [...html.matchAll(new RegExp(`<${tag}[^>]*>([^]*?)</${tag}>`, 'g'))].map(
    ([, text = '']) => text,
  )
  return contents
    .filter((text) => text !== '')
    .map((text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`)
    .join(' ')
}
