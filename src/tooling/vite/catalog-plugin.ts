import type { Plugin } from 'vite'
import { compileCatalog, listUntranslatedKeys } from '../i18n/catalog.ts'

/**
 * Compiles imported gettext catalogs: `import { messages } from './zh-CN.po'`. A translation with the wrong
 * placeholders fails the build.
 */
export const catalogPlugin = (): Plugin => ({
  name: 'whitewater-catalog',
  transform(text, id) {
    if (!id.endsWith('.po')) return null
    const code = `export const messages = ${JSON.stringify(compileCatalog(text))}
export const untranslatedKeys = ${JSON.stringify(listUntranslatedKeys(text))}`
    return { code, map: null }
  },
})
