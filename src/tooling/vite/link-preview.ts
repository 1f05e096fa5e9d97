import type { HtmlTagDescriptor, Plugin } from 'vite'

/**
 * Adds Open Graph tags to index.html. The preview image needs an absolute URL, so it is included only if the
 * deployment URL is set: `WHITEWATER_ADDRESS=https://example.org/raft/ npm run build`.
 */
export const linkPreview = (address = process.env['WHITEWATER_ADDRESS'] ?? ''): Plugin => ({
  name: 'whitewater-link-preview',
  apply: 'build',
  transformIndexHtml(html, { path }) {
    if (path !== '/index.html') return []
    const about = /<meta\s+name="description"\s+content="([^"]*)"/.exec(html)?.[1] ?? ''
    const title = /<title>([^<]*)</.exec(html)?.[1] ?? ''
    const tags = [
      property('og:type', 'website'),
      property('og:title', title),
      property('og:description', about),
    ]
    if (address === '') return tags
    return [
      ...tags,
      property('og:url', address),
      property('og:image', new URL('screenshot.png', address).href),
      { tag: 'meta', attrs: { name: 'twitter:card', content: 'summary_large_image' } },
    ]
  },
})

const property = (name: string, content: string): HtmlTagDescriptor => ({
  tag: 'meta',
  attrs: { property: name, content },
})
