import { basename } from 'node:path'
import type { Plugin } from 'vite'
import { importFreshModule, listMarkdownPaths } from '../bundle/bundle.mjs'
import { compileCatalog, listUntranslatedKeys } from '../i18n/catalog.ts'
import type { ContentMessage } from '../i18n/content-messages.ts'

/**
 * Compiles imported gettext catalogs, together with the language's Markdown content:
 * `import { messages } from './zh-CN.po'`. A translation with the wrong placeholders fails the build.
 */
export const catalogPlugin = (): Plugin => ({
  name: 'whitewater-catalog',
  async transform(text, id) {
    if (!id.endsWith('.po')) return null
    const root = process.cwd()
    if (this.meta.watchMode) for (const path of listMarkdownPaths(root)) this.addWatchFile(path)
    const { listContentMessages } = await importFreshModule(root, 'tooling/i18n/content-messages')
    const content = (listContentMessages as (locale: string) => ContentMessage[])(basename(id, '.po'))
    const translations = content.flatMap(({ key, translation }) =>
      translation === '' ? [] : [[key, translation]],
    )
    const messages = { ...Object.fromEntries(translations), ...compileCatalog(text) }
    const keys = [...listUntranslatedKeys(text), ...content.map(({ key }) => key)]
    const code = `export const messages = ${JSON.stringify(messages)}
export const untranslatedKeys = ${JSON.stringify(keys.filter((key) => !Object.hasOwn(messages, key)))}`
    return { code, map: null, meta: { messages } }
  },
})
