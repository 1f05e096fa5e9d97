import { posix } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type HtmlTagDescriptor, type Plugin, type Rolldown, runnerImport } from 'vite'
import { asScript } from './as-script.ts'

const MARKUP = fileURLToPath(new URL('./markup.tsx', import.meta.url))
const INLINE = fileURLToPath(new URL('../../app/boot/inline.ts', import.meta.url))
/** All are on the first picture: one that came later would have everything laid out once more. */
const FONT = /\.woff2$/

/**
 * The cluster is on the screen with the first paint of the page: the built page holds it as React renders it, its styles,
 * and a small script that shows it (inline.ts). The program is fetched meanwhile.
 */
export const prerender = (): Plugin => ({
  name: 'whitewater-prerender',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    async handler(_, { path, chunk, bundle = {} }) {
      const atOnce = withImports([chunk?.fileName ?? ''], bundle)
      const later = atOnce.flatMap(({ dynamicImports }) => dynamicImports)
      const program = withImports(later, bundle).filter((one) => !atOnce.includes(one))
      const styles = program.flatMap(({ viteMetadata }) => [...(viteMetadata?.importedCss ?? [])])
      const fonts = Object.keys(bundle).filter((name) => FONT.test(name))
      if (program.length === 0 || styles.length === 0 || fonts.length === 0)
        throw new Error('the page has another shape than expected')
      const preloads = program.map(({ fileName }) => link(fileName, { rel: 'modulepreload' }))
      // A frame in another page has no first picture: what it shows is known only there.
      if (path !== '/index.html')
        return [...preloads, ...styles.map((name) => link(name, { rel: 'stylesheet' }))]
      return [
        ...fonts.map((name) => link(name, { rel: 'preload', as: 'font', type: 'font/woff2' })),
        ...preloads,
        ...styles.flatMap((name) => [
          within('style', stylesOf(bundle[name]), 'head'),
          // Fetched only where the page's own styles are refused (start.ts). Lazy parts find it here, and do not ask for it.
          link(name, { rel: 'stylesheet', disabled: true }),
        ]),
        { tag: 'template', children: await markup(), injectTo: 'body-prepend' },
        within('script', await asScript(INLINE), 'body'),
      ]
    },
  },
})

/** Chunks, and all that they import at once. */
function withImports(names: readonly string[], bundle: Rolldown.OutputBundle): Rolldown.OutputChunk[] {
  const found = new Set(names)
  // What is added meanwhile is gone through as well.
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

function within(tag: 'script' | 'style', text: string, injectTo: 'head' | 'body'): HtmlTagDescriptor {
  if (/<\/(script|style)|<!--/i.test(text)) throw new Error(`the ${tag} within the page would end too early`)
  return { tag, children: text, injectTo }
}

/** A style sheet as it reads in the page, whose folder is another. */
function stylesOf(file: Rolldown.OutputBundle[string] | undefined): string {
  if (file?.type !== 'asset') throw new Error('the page has no styles')
  return `${file.source}`.replaceAll('url(./', `url(./${posix.dirname(file.fileName)}/`)
}

async function markup(): Promise<string> {
  const { module } = await runnerImport<typeof import('./markup.tsx')>(MARKUP, {
    configFile: false,
    mode: 'production',
    logLevel: 'warn',
    plugins: [noStyles],
  })
  // The page's policy allows no styles in markup: picture.ts puts them in their place.
  return module.openingMarkup.replaceAll(' style="', ' data-style="')
}

/** The page asks for them itself. */
const noStyles: Plugin = {
  name: 'no-styles',
  enforce: 'pre',
  resolveId: (id) => (id.endsWith('.css') ? '\0no-styles' : null),
  load: (id) => (id === '\0no-styles' ? '' : null),
}
