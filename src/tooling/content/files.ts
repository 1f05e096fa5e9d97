import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type MarkdownDocument, parseMarkdownDocument } from '#content/lessons/markdown/document.ts'
import { MarkdownError } from '#content/lessons/markdown/error.ts'

const CONTENT_FOLDER = fileURLToPath(new URL('../../content', import.meta.url))

/** Where the Markdown content is, relative to `src/content`. */
export const CONTENT_PATHS = {
  course: 'lessons/course',
  challenges: 'challenges',
  lectures: 'lectures',
  library: 'library',
  faq: 'lessons/faq.md',
  glossary: 'narration/glossary.md',
} as const

/** Lists the Markdown files in a folder of `src/content`, or only those that are translated to `locale`. */
export const listContentFiles = (folder: string, locale = ''): string[] =>
  readdirSync(join(CONTENT_FOLDER, folder), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.md') && (/\.([\w-]+)\.md$/.exec(path)?.[1] ?? '') === locale)
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`)
    .sort()

/**
 * Parses a Markdown file of `src/content` and passes it to `read`.
 * @throws An error that names the file and line, if either step finds a mistake.
 */
export function readContentFile<Result>(path: string, read: (document: MarkdownDocument) => Result): Result {
  try {
    return read(parseMarkdownDocument(readFileSync(join(CONTENT_FOLDER, path), 'utf8')))
  } catch (error) {
    throw error instanceof MarkdownError
      ? new Error(`src/content/${path}:${error.line}: ${error.message}`)
      : error
  }
}
