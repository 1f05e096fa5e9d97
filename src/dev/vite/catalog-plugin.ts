import { basename } from 'node:path'
import type { Plugin } from 'vite'
import { importFreshModule, listMarkdownPaths } from '../bundle/bundle.mjs'
import { compileCatalog, listUntranslatedKeys } from '../i18n/catalog.ts'
import type { ContentMessage } from '../i18n/content-messages.ts'

/**
 * Turns an imported gettext catalog into a module: `import { messages } from './zh-CN.po'`. `messages` has the
 * translations by key, including those of the lessons and other Markdown content in that language. `untranslatedKeys`
 * lists the messages without one, for tests. A translation with the wrong placeholders fails the build.
 */
export const catalogPlugin = (): Plugin => ({
  name: 'whitewater-catalog',
  async transform(text, id) {
    if (!id.endsWith('.po')) return null
    const root = process.cwd()
    if (this.meta.watchMode) for (const path of listMarkdownPaths(root)) this.addWatchFile(path)
    const { listContentMessages } = await importFreshModule(root, 'dev/i18n/content-messages')
    const locale = basename(id, '.po')
    const content = (listContentMessages as (locale: string) => ContentMessage[])(locale)
    const contentTranslations = content.flatMap(({ key, translation }) =>
      translation === '' ? [] : [[key, translation]],
    )
    const messages = { ...Object.fromEntries(contentTranslations), ...compileCatalog(text) }
    const candidateKeys = [...listUntranslatedKeys(text), ...content.map(({ key }) => key)]
    const untranslatedKeys = candidateKeys.filter((key) => !Object.hasOwn(messages, key))
    const code = `export const messages = ${JSON.stringify(messages)}
export const untranslatedKeys = ${JSON.stringify(untranslatedKeys)}`
    // `splitCatalogPlugin` reads the messages from `meta`.
    return { code, map: null, meta: { messages } }
  },
})
