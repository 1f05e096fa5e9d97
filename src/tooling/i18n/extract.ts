import { readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { parseSync, Visitor } from 'rolldown/utils'
import { messageKey } from '#core/i18n/translate.ts'
import { MARKDOWN_MESSAGE_CONTEXT } from '#features/trace/markdown-section.ts'
import { listMarkdownMessages } from './markdown.ts'

/** The functions whose string literal argument is a message. `tInContext` takes a context first, and `claim` an ID. */
const MESSAGE_FUNCTIONS = new Set([
  't',
  'tInContext',
  'tParts',
  'tRich',
  'tSentence',
  'msg',
  'claim',
  'remark',
])
const NOT_SHIPPED = /\.(test|d)\.|\/testing\/|^tooling\//
/** The comment that gives a message an ID. It stands just before the message, inside the call. */
const ID_COMMENT = /\/\* id: ([\w-]+) \*\//

/** One call that passes a message to a translation function. */
export interface MessageUse {
  /** The message's key in a catalog. */
  readonly key: string
  readonly message: string
  /** Empty unless the call is to `tInContext`. */
  readonly context: string
  /** The source file, relative to `src`. */
  readonly file: string
  /** The name by which tests refer to the message: that in its ID comment, or else that of its claim, or `null`. */
  readonly id: string | null
  /** The function that was called. */
  readonly callee: string
  /** The names of the values that the call passes, or `null` if they cannot be read from the source. */
  readonly valueNames: readonly string[] | null
}

/** Returns every use of a message in `src` of the working directory, by file and then in source order. */
export const extractAllMessages = (): MessageUse[] =>
  readSourceFiles().flatMap(({ file, source }) => [
    ...extractMessages(file, source),
    ...extractImportedMarkdown(file, source),
  ])

/** Returns the uses that have this ID. This is much faster than `extractAllMessages`. */
export const extractMessagesWithId = (id: string): MessageUse[] =>
  readSourceFiles()
    .filter(
      ({ source }) =>
        source.includes(`id: ${id} `) || (source.includes('claim(') && source.includes(`'${id}'`)),
    )
    .flatMap(({ file, source }) => extractMessages(file, source))
    .filter((use) => use.id === id)

let sourceFiles: { file: string; source: string }[] | undefined

function readSourceFiles() {
  sourceFiles ??= readdirSync('src', { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /\.tsx?$/.test(path) && !NOT_SHIPPED.test(path))
    .sort()
    .map((file) => ({ file, source: readFileSync(`src/${file}`, 'utf8') }))
  return sourceFiles
}

/** Returns the messages in the Markdown documents that a source file imports. */
const extractImportedMarkdown = (importer: string, source: string): MessageUse[] =>
  [...source.matchAll(/^import .* from '(.+\.md)'$/gm)].flatMap(([, path = '']) => {
    const file = posix.join(posix.dirname(importer), path)
    return listMarkdownMessages(readFileSync(`src/${file}`, 'utf8')).map((message) => ({
      key: messageKey(message, MARKDOWN_MESSAGE_CONTEXT),
      message,
      context: MARKDOWN_MESSAGE_CONTEXT,
      file,
      id: null,
      callee: 'tInContext',
      valueNames: [],
    }))
  })

/**
 * Returns the uses of messages in one source file. A message that is passed as a variable is not listed: it is
 * found where `msg` marks it.
 * @throws If a message is computed in place, as by a template or a condition, because no catalog could list it.
 */
export function extractMessages(file: string, source: string): MessageUse[] {
  const uses: MessageUse[] = []
  new Visitor({
    CallExpression({ callee, arguments: args }) {
      if (callee.type !== 'Identifier' || !MESSAGE_FUNCTIONS.has(callee.name)) return
      const [context, message, values] =
        callee.name === 'tInContext' ? args : [undefined, ...args.slice(callee.name === 'claim' ? 1 : 0)]
      if (message === undefined) return
      if (['TemplateLiteral', 'BinaryExpression', 'ConditionalExpression'].includes(message.type))
        throw new Error(
          `${file}: a message must be one string literal: ${source.slice(message.start, message.end)}`,
        )
      if (message.type !== 'Literal') return
      const text = {
        message: `${message.value}`,
        context: context?.type === 'Literal' ? `${context.value}` : '',
      }
      const names =
        values?.type === 'ObjectExpression'
          ? values.properties.map((p) =>
              p.type === 'Property' && p.key.type === 'Identifier' ? p.key.name : null,
            )
          : values === undefined
            ? []
            : [null]
      const valueNames = names.every((name) => name !== null) ? names : null
      const claimId = callee.name === 'claim' && args[0]?.type === 'Literal' ? `${args[0].value}` : null
      uses.push({
        ...text,
        key: messageKey(text.message, text.context),
        file,
        id: ID_COMMENT.exec(source.slice(callee.end, message.start))?.[1] ?? claimId,
        callee: callee.name,
        valueNames,
      })
    },
  }).visit(parseSync(file, source).program)
  return uses
}
