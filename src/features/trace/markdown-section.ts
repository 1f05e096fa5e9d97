import { tInContext } from '#core/i18n/translate.ts'

/** Keeps short table cells and headings, such as "Go", apart from labels with the same English. */
export const MARKDOWN_MESSAGE_CONTEXT = 'documentation'

/** Translates a heading or other text of a `MarkdownSection`. */
export const translateMarkdown = (message: string): string => tInContext(MARKDOWN_MESSAGE_CONTEXT, message)

/**
 * A heading and its content, extracted from a Markdown file at build time. All text outside code blocks is an
 * English message in inline Markdown, to be passed to `translateMarkdown`.
 */
export interface MarkdownSection {
  readonly title: string
  readonly blocks: readonly MarkdownBlock[]
}

/** One block of a Markdown section. */
export type MarkdownBlock =
  | { readonly kind: 'code'; readonly code: string }
  | { readonly kind: 'paragraph'; readonly text: string }
  | { readonly kind: 'list'; readonly items: readonly string[] }
  | {
      readonly kind: 'table'
      readonly header: readonly string[]
      readonly rows: readonly (readonly string[])[]
    }
