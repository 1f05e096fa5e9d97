// Finds the translatable messages in the source code, as gettext's `xgettext` does. A message is the English string
// literal in a call such as `t('Send a command')`. `npm run messages` updates the catalogs from this list, and tests
// use it to look up a message by its ID.

import { readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { type ESTree, parseSync, Visitor } from 'rolldown/utils'
import { messageKey } from '#core/i18n/translate.ts'
import { MARKDOWN_MESSAGE_CONTEXT } from '#tools/trace/markdown-section.ts'
import { listMarkdownMessages } from './markdown.ts'

/**
 * The functions that take a message and then the values of its placeholders. Two take another argument first:
 * `tInContext` takes a context, and `claim`, which builds a sentence of a caption, takes that sentence's ID.
 */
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
const NOT_SHIPPED = /\.(test|d)\.|\/testing\/|^dev\//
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
  /** The name by which tests refer to the message, from its ID comment or else from `claim`. `null` if it has none. */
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
    .filter(({ source }) => mayContainId(source, id))
    .flatMap(({ file, source }) => extractMessages(file, source))
    .filter((use) => use.id === id)

/** A quick text search that spares parsing most files. */
function mayContainId(source: string, id: string): boolean {
  const hasIdComment = source.includes(`id: ${id} `)
  return hasIdComment || (source.includes('claim(') && source.includes(`'${id}'`))
}

/** The cache of `readSourceFiles`. */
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
      const context = callee.name === 'tInContext' ? (readLiteral(args[0]) ?? '') : ''
      const claimId = callee.name === 'claim' ? readLiteral(args[0]) : null
      const isMessageSecond = callee.name === 'tInContext' || callee.name === 'claim'
      const [message, values] = isMessageSecond ? args.slice(1) : args
      if (message === undefined) return
      if (['TemplateLiteral', 'BinaryExpression', 'ConditionalExpression'].includes(message.type))
        throw new Error(
          `${file}: a message must be one string literal: ${source.slice(message.start, message.end)}`,
        )
      const text = readLiteral(message)
      if (text === null) return
      uses.push({
        message: text,
        context,
        key: messageKey(text, context),
        file,
        id: ID_COMMENT.exec(source.slice(callee.end, message.start))?.[1] ?? claimId,
        callee: callee.name,
        valueNames: listValueNames(values),
      })
    },
  }).visit(parseSync(file, source).program)
  return uses
}

/** Returns the value of a literal argument as text, or `null` if the argument is missing or is not a literal. */
const readLiteral = (argument: ESTree.Argument | undefined): string | null =>
  argument?.type === 'Literal' ? `${argument.value}` : null

/** Returns the keys of a call's object of values, or `null` unless it is an object literal with only named keys. */
function listValueNames(values: ESTree.Argument | undefined): string[] | null {
  if (values === undefined) return []
  if (values.type !== 'ObjectExpression') return null
  const names = values.properties.map((property) =>
    property.type === 'Property' && property.key.type === 'Identifier' ? property.key.name : null,
  )
  return names.every((name) => name !== null) ? names : null
}
