import { lexer, type MarkedToken } from 'marked'
import type { MarkdownBlock, MarkdownSection } from '#tools/trace/markdown-section.ts'

/** A section that contains this comment is neither shipped nor translated. */
const OMIT_COMMENT = '<!-- This section is not shown in the app. -->'

/**
 * Splits a Markdown document from `docs` that the page shows into sections, at its headings.
 * @throws If it has a kind of block that the page cannot render.
 */
export function parseMarkdownSections(text: string): MarkdownSection[] {
  const sections: { title: string; tokens: MarkedToken[] }[] = []
  for (const token of lexer(text) as MarkedToken[]) {
    if (token.type === 'heading') sections.push({ title: token.text, tokens: [] })
    else if (token.type !== 'space') sections.at(-1)?.tokens.push(token)
  }
  return sections
    .filter(({ tokens }) => !tokens.some(({ raw }) => raw.trim() === OMIT_COMMENT))
    .map(({ title, tokens }) => ({ title, blocks: tokens.map(toBlock) }))
}

function toBlock(token: MarkedToken): MarkdownBlock {
  if (token.type === 'code') return { kind: 'code', code: token.text }
  if (token.type === 'paragraph') return { kind: 'paragraph', text: toMessage(token) }
  if (token.type === 'list' && !token.ordered) return { kind: 'list', items: token.items.map(toMessage) }
  if (token.type === 'table')
    return {
      kind: 'table',
      header: token.header.map(toMessage),
      rows: token.rows.map((row) => row.map(toMessage)),
    }
  throw new Error(`The page cannot render this Markdown: ${token.raw}`)
}

/**
 * Joins the lines, so that rewrapping a paragraph keeps its translations. Relative links become plain text,
 * because `docs` is not deployed.
 */
const toMessage = ({ text }: { text: string }): string =>
  text.replace(/\s*\n\s*/g, ' ').replace(/\[([^\]`]+)\]\((?!https?:)[^)]+\)/g, '$1')

/** Returns a document's messages: each heading, paragraph, list item and table cell that is more than code. */
export const listMarkdownMessages = (text: string): string[] =>
  parseMarkdownSections(text)
    .flatMap(({ title, blocks }) => [title, ...blocks.flatMap(listTexts)])
    .filter(hasLettersOutsideCode)

const hasLettersOutsideCode = (message: string): boolean => /\p{L}/u.test(message.replace(/`[^`]+`/g, ''))

function listTexts(block: MarkdownBlock): readonly string[] {
  switch (block.kind) {
    case 'code':
      return []
    case 'paragraph':
      return [block.text]
    case 'list':
      return block.items
    case 'table':
      return [...block.header, ...block.rows.flat()]
  }
}
