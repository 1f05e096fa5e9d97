import type { Plugin } from 'vite'
import { parseMarkdownSections } from '../i18n/markdown.ts'

/**
 * Compiles imported Markdown files to sections of translatable text: `import { sections } from '…/docs/trace.md'`.
 */
export const markdownPlugin = (): Plugin => ({
  name: 'whitewater-markdown',
  transform: (text, id) =>
    id.endsWith('.md')
      ? { code: `export const sections = ${JSON.stringify(parseMarkdownSections(text))}`, map: null }
      : null,
})
