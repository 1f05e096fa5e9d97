import { createHash } from 'node:crypto'
import type { HtmlTagDescriptor, Plugin } from 'vite'
import { readHostedAddress } from './hosted-address-plugin.ts'

/**
 * Adds Open Graph tags to index.html. The preview image needs an absolute URL, so it is included only if the
 * deployment URL is set: `WHITEWATER_ADDRESS=https://example.org/raft/ npm run build`.
 */
export const linkPreviewPlugin = (siteUrl = readHostedAddress()): Plugin => ({
  name: 'whitewater-link-preview',
  apply: 'build',
  transformIndexHtml(html, { path }) {
    if (path !== '/index.html') return []
    const description = /<meta\s+name="description"\s+content="([^"]*)"/.exec(html)?.[1] ?? ''
    const title = /<title>([^<]*)</.exec(html)?.[1] ?? ''
    const tags = [
      metaTag('og:type', 'website'),
      metaTag('og:title', title),
      metaTag('og:description', description),
    ]
    if (siteUrl === '') return tags
    return [
      ...tags,
      metaTag('og:url', siteUrl),
      metaTag('og:image', new URL('screenshot.png', siteUrl).href),
      { tag: 'meta', attrs: { name: 'twitter:card', content: 'summary_large_image' } },
    ]
  },
})

const metaTag = (name: string, content: string): HtmlTagDescriptor => ({
  tag: 'meta',
  attrs: { property: name, content },
})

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
 * styles in `html`. `isSingleFile` is for the build that inlines everything, including fonts and workers, in one page.
 */
export const buildContentSecurityPolicy = (html: string, { isSingleFile = false } = {}): string =>
  [
    "default-src 'none'",
    // A worker runs learners' programs in a WebAssembly interpreter. Only the single-file build has to allow that,
    // because only an inlined worker inherits the page's policy.
    `script-src 'self' ${isSingleFile ? "'wasm-unsafe-eval' " : ''}${hashSources('script', html)}`,
    `style-src 'self' ${hashSources('style', html)}`,
    isSingleFile ? 'font-src data:' : "font-src 'self'",
    "img-src 'self' data:",
    isSingleFile ? 'worker-src blob:' : "worker-src 'self'",
    // For the embed preview in the Share dialog.
    "frame-src 'self'",
    "manifest-src 'self'",
    // The interpreter fetches its WebAssembly, even if that is inlined.
    isSingleFile ? "connect-src 'self' data:" : "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ')

/** Returns space-separated CSP hash sources for the inline `tag` elements in `html`. */
function hashSources(tag: 'script' | 'style', html: string): string {
  // One pass over both kinds, because a script can contain the text of a style tag.
  return [...html.matchAll(/<(script|style)[^>]*>(.*?)<\/\1>/gs)]
    .flatMap(([, name, text]) => (name === tag && text ? [text] : []))
    .map((text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`)
    .join(' ')
}
