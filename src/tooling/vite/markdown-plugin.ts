import { Marked, type Tokens } from 'marked'
import type { Plugin } from 'vite'
import type { MarkdownBlock, MarkdownSection } from '../../features/trace/MarkdownSectionBody.tsx'

/**
 * Compiles imported Markdown files to HTML, split at headings: `import { sections } from '…/docs/trace.md'`.
 */
export const markdownPlugin = (): Plugin => ({
  name: 'whitewater-markdown',
  transform: (text, id) =>
    id.endsWith('.md')
      ? { code: `export const sections = ${JSON.stringify(parseSections(text))}`, map: null }
      : null,
})

const marked = new Marked({
  renderer: {
    // Relative links become plain text, because `docs` is not deployed.
    link({ href, tokens }: Tokens.Link) {
      const text = this.parser.parseInline(tokens)
      return /^https?:/.test(href) ? `<a href="${href}">${text}</a>` : text
    },
  },
})

/** Splits Markdown at its headings. Code blocks stay raw text, so that the UI can offer to copy them. */
function parseSections(text: string): MarkdownSection[] {
  const sections: { title: string; parts: MarkdownBlock[] }[] = []
  for (const token of marked.lexer(text)) {
    if (token.type === 'heading') sections.push({ title: token['text'], parts: [] })
    else if (token.type === 'code') sections.at(-1)?.parts.push({ code: token['text'] })
    else if (token.type !== 'space') sections.at(-1)?.parts.push({ html: marked.parser([token]) })
  }
  return sections
}
