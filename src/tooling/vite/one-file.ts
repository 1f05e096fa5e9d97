import { readFileSync } from 'node:fs'
import type { Plugin, Rolldown } from 'vite'
import { policyFor } from './policy.ts'

const ICON = 'public/icon.svg'
const WORKER = /new Worker\(new URL\('([^']+)', import\.meta\.url\), \{\s*type: 'module',?\s*\}\)/g

/** Puts each worker into the program as text: a page that was opened from disk may load no other files. */
export const workersWithin = (): Plugin => ({
  name: 'whitewater-workers-within',
  enforce: 'pre',
  transform(code, id) {
    // The modules that Vite generates for inlined workers have a query after the extension.
    if (!/\.tsx?$/.test(id) || !code.includes('new Worker(')) return null
    const files: string[] = []
    const text = code.replace(WORKER, (_, file: string) => `new Within${files.push(file) - 1}()`)
    if (text.includes('new Worker(')) throw new Error(`cannot inline a worker in ${id}`)
    const imports = files.map((file, i) => `import Within${i} from '${file}?worker&inline'`)
    return { code: [...imports, text].join('\n'), map: null }
  },
})

/** Puts program, styles, icon and policy into the page, so that nothing else is left. */
export const oneFile = (): Plugin => ({
  name: 'whitewater-one-file',
  generateBundle: {
    // Until then the program is not finished.
    order: 'post',
    handler(_, bundle) {
      const page = bundle['index.html']
      if (page?.type !== 'asset') throw new Error('there is no page')
      const icon = `data:image/svg+xml,${encodeURIComponent(readFileSync(ICON, 'utf8'))}`
      const html = `${page.source}`
        .replace('./icon.svg', () => icon)
        .replace(/<link rel="(manifest|apple-touch-icon)"[^>]*>/g, '')
        .replace(STYLES, (_, name: string) => `<style>${textOf(take(bundle, name))}</style>`)
        .replace(
          PROGRAM,
          (_, name: string) => `<script type="module">${unended(textOf(take(bundle, name)))}</script>`,
        )
      const left = Object.keys(bundle).filter((name) => name !== 'index.html')
      if (left.length > 0) throw new Error(`these would stay outside: ${left.join(', ')}`)
      const policy = `<meta http-equiv="Content-Security-Policy" content="${policyFor(html, { isOneFile: true })}">`
      page.source = html.replace('<head>', () => `<head>${policy}`)
    },
  },
})

const STYLES = /<link rel="stylesheet"[^>]*href="\.\/([^"]+)"[^>]*>/g
const PROGRAM = /<script type="module"[^>]*src="\.\/([^"]+)"[^>]*><\/script>/g

/** The browser looks for the end of a script before it reads any code. */
const unended = (code: string): string =>
  code.replaceAll('</script', '<\\/script').replaceAll('<!--', '\\x3c!--')

/** Takes a file out of what is written. */
function take(bundle: Rolldown.OutputBundle, name: string): Rolldown.OutputBundle[string] | undefined {
  const file = bundle[name]
  delete bundle[name]
  return file
}

function textOf(file: Rolldown.OutputBundle[string] | undefined): string {
  if (file === undefined) throw new Error('a file of the page is missing')
  return file.type === 'chunk' ? file.code : `${file.source}`
}
