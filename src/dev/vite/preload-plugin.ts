import { basename } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { HtmlTagDescriptor, Plugin, Rolldown } from 'vite'
import { listChunksOf, listStartupChunks, listStyleSheets, withStaticImports } from './chunks.ts'
import { bundleClassicScript } from './script-plugins.ts'

const INLINE_SCRIPT = fileURLToPath(new URL('../../app/boot/inline.ts', import.meta.url))
const FONT = /\.woff2$/
/** The lazily loaded module that each kind of commonly shared link needs, by the start of its URL fragment. */
const ROUTE_MODULES = {
  '#': 'app/scenario-loader.ts',
  '#/learn/': 'features/course/LessonRoute.tsx',
  '#/scenario/': 'content/library/library.ts',
}

/**
 * Speeds up startup by preloading the main script, styles, fonts and what the route needs, which a browser would
 * otherwise discover and download one after another. Also inlines the script that sets the theme and starts the route's
 * preloads.
 */
export const preloadPlugin = (): Plugin => ({
  name: 'whitewater-preload',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    async handler(_, { path, chunk, bundle = {} }) {
      const entryChunks = withStaticImports([chunk?.fileName ?? ''], bundle)
      const mainChunks = listStartupChunks(bundle).filter((other) => !entryChunks.includes(other))
      const styles = listStyleSheets(mainChunks)
      const fonts = Object.keys(bundle).filter((name) => FONT.test(name))
      if (mainChunks.length === 0 || styles.length === 0 || fonts.length === 0)
        throw new Error('expected a dynamically imported main chunk, styles and fonts')
      const links = [
        ...mainChunks.map(({ fileName }) => linkTag(fileName, { rel: 'modulepreload' })),
        // Only preload the style sheets: linking them would block the first paint, which shows the loading placeholder.
        // They are applied when the main script is imported.
        ...styles.map((name) => linkTag(name, { rel: 'preload', as: 'style' })),
      ]
      const script: HtmlTagDescriptor = {
        tag: 'script',
        children: await bundleClassicScript(INLINE_SCRIPT),
        injectTo: 'head',
      }
      if (path !== '/index.html') return [...links, script]
      return [
        ...fonts.map((name) => linkTag(name, { rel: 'preload', as: 'font', type: 'font/woff2' })),
        ...links,
        ...listRoutePreloads(bundle),
        script,
      ]
    },
  },
})

/**
 * Returns a meta tag for each file that a route needs. The route is in the URL fragment, so it is known only in the
 * browser. There, the inline script reads these tags and preloads the files of the current route.
 */
function listRoutePreloads(bundle: Rolldown.OutputBundle): HtmlTagDescriptor[] {
  const mainChunks = listStartupChunks(bundle)
  const pages = Object.entries(ROUTE_MODULES).flatMap(([route, module]) => {
    const chunks = listChunksOf(module, bundle).filter((chunk) => !mainChunks.includes(chunk))
    const files = [...chunks.map(({ fileName }) => fileName), ...listStyleSheets(chunks)]
    return files.map((file) => routePreloadTag(route, file))
  })
  // `compiledContentPlugin` makes a module named `ID.loaded` of each lesson.
  const lessons = Object.values(bundle).flatMap((file) =>
    file.type === 'chunk' && file.facadeModuleId?.endsWith('.loaded')
      ? routePreloadTag(`#/learn/${basename(file.facadeModuleId, '.loaded')}/`, file.fileName)
      : [],
  )
  return [...pages, ...lessons]
}

const routePreloadTag = (route: string, file: string): HtmlTagDescriptor => ({
  tag: 'meta',
  attrs: { name: 'route-preload', 'data-route': route, content: `./${file}` },
  injectTo: 'head',
})

const linkTag = (file: string, attrs: Record<string, string | boolean>): HtmlTagDescriptor => ({
  tag: 'link',
  attrs: { ...attrs, crossorigin: true, href: `./${file}` },
  injectTo: 'head',
})
