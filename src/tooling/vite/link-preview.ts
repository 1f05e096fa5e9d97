import type { HtmlTagDescriptor, Plugin } from 'vite'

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
