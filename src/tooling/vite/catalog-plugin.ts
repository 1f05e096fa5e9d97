import type { Plugin } from 'vite'
import { compileCatalog } from '../i18n/catalog.ts'

/**
 * Compiles imported gettext catalogs: `import { messages } from './zh-CN.po'`. A translation with the wrong
 * placeholders fails the build.
 */
export const catalogPlugin = (): Plugin => ({
  name: 'whitewater-catalog',
  transform: (text, id) =>
    id.endsWith('.po')
      ? { code: `export const messages = ${JSON.stringify(compileCatalog(text))}`, map: null }
      : null,
})
