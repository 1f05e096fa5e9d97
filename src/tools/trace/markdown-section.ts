// The "Check your Raft" page shows parts of the project's Markdown documentation, translated like the rest of the UI.
// This file defines the form in which it imports them.

import { tInContext } from '#core/i18n/translate.ts'

/**
 * The translation context of all documentation text. It lets a short heading or table cell, such as "Go", be
 * translated differently from a UI label with the same English.
 */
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
