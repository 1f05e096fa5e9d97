import { fileURLToPath } from 'node:url'
import type { HtmlTagDescriptor, Plugin, Rolldown } from 'vite'
import { bundleClassicScript } from './as-script.ts'

const THEME_SCRIPT = fileURLToPath(new URL('../../app/boot/inline.ts', import.meta.url))
const FONT = /\.woff2$/

/**
 * Links the main chunk, its styles and the fonts from the HTML, so that they download in parallel with the small entry
 * script, and inlines the script that sets the theme.
 */
export const preloadPlugin = (): Plugin => ({
  name: 'whitewater-preload',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    async handler(_, { path, chunk, bundle = {} }) {
      const entryChunks = withStaticImports([chunk?.fileName ?? ''], bundle)
      const lazyNames = entryChunks.flatMap(({ dynamicImports }) => dynamicImports)
      const mainChunks = withStaticImports(lazyNames, bundle).filter((one) => !entryChunks.includes(one))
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
