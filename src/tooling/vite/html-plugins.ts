import { createHash } from 'node:crypto'
import { fileURLToPath } from 'node:url'
import type { HtmlTagDescriptor, Plugin, Rolldown } from 'vite'
import { bundleClassicScript } from './script-plugins.ts'

const THEME_SCRIPT = fileURLToPath(new URL('../../app/boot/inline.ts', import.meta.url))
const FONT = /\.woff2$/

/**
 * Speeds up startup by preloading the main script, styles and fonts. Also inlines the script that sets the
 * theme.
 */
export const preloadPlugin = (): Plugin => ({
  name: 'whitewater-preload',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    async handler(_, { path, chunk, bundle = {} }) {
      const entryChunks = withStaticImports([chunk?.fileName ?? ''], bundle)
      // Catalogs are left out, because only the user's language is needed.
      const lazyNames = entryChunks
        .flatMap(({ dynamicImports }) => dynamicImports)
        .filter((name) => !isCatalog(bundle[name]))
      const mainChunks = withStaticImports(lazyNames, bundle).filter(
        (lazyChunk) => !entryChunks.includes(lazyChunk),
      )
      const styles = mainChunks.flatMap(({ viteMetadata }) => [...(viteMetadata?.importedCss ?? [])])
      const fonts = Object.keys(bundle).filter((name) => FONT.test(name))
      if (mainChunks.length === 0 || styles.length === 0 || fonts.length === 0)
        throw new Error('expected a dynamically imported main chunk, styles and fonts')
      const links = [
        ...mainChunks.map(({ fileName }) => link(fileName, { rel: 'modulepreload' })),
        ...styles.map((name) => link(name, { rel: 'stylesheet' })),
      ]
      if (path !== '/index.html') return links
      return [
        ...fonts.map((name) => link(name, { rel: 'preload', as: 'font', type: 'font/woff2' })),
        ...links,
        { tag: 'script', children: await bundleClassicScript(THEME_SCRIPT), injectTo: 'body' },
      ]
    },
  },
})

const isCatalog = (file: Rolldown.OutputBundle[string] | undefined): boolean =>
  file?.type === 'chunk' && file.facadeModuleId?.endsWith('.po') === true

/** Returns the named chunks and their transitive static imports. */
function withStaticImports(names: readonly string[], bundle: Rolldown.OutputBundle): Rolldown.OutputChunk[] {
  const found = new Set(names)
  // Set iteration also visits the items added during the loop.
  for (const name of found) {
    const chunk = bundle[name]
    if (chunk?.type === 'chunk') for (const next of chunk.imports) found.add(next)
  }
  return [...found].flatMap((name) => {
    const chunk = bundle[name]
    return chunk?.type === 'chunk' ? [chunk] : []
  })
}

const link = (file: string, attrs: Record<string, string | boolean>): HtmlTagDescriptor => ({
  tag: 'link',
  attrs: { ...attrs, crossorigin: true, href: `./${file}` },
  injectTo: 'head',
})

/**
 * Adds Open Graph tags to index.html. The preview image needs an absolute URL, so it is included only if the
 * deployment URL is set: `WHITEWATER_ADDRESS=https://example.org/raft/ npm run build`.
 */
export const linkPreviewPlugin = (siteUrl = process.env['WHITEWATER_ADDRESS'] ?? ''): Plugin => ({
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
