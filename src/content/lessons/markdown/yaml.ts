// The YAML in a lesson is read as text, lists and maps that know their line. Each field then interprets its own
// text, so `no` or `1.10` never turns into something that its author did not mean.

import {
  Composer,
  type CST,
  isMap,
  isNode,
  isScalar,
  isSeq,
  Lexer,
  LineCounter,
  Parser,
  Scalar,
  stringify,
} from 'yaml'
import { t } from '#core/i18n/translate.ts'
import { MarkdownError } from './error.ts'

/** A YAML value with its 1-based line in the Markdown file. */
export interface YamlNode {
  readonly line: number
  readonly value: string | readonly YamlNode[] | ReadonlyMap<string, YamlNode>
}

/** A YAML value to write. */
export type YamlData = string | readonly YamlData[] | { readonly [key: string]: YamlData }

/**
 * Parses YAML that starts at `firstLine` of a file. An empty text is an empty map.
 * @throws MarkdownError If the text is malformed, is nested too deeply or uses an alias.
 */
export function parseYaml(text: string, firstLine: number): YamlNode {
  if (text === '') return { line: firstLine, value: new Map() }
  const lineCounter = new LineCounter()
  // The library's check for unique keys takes quadratic time.
  const composer = new Composer({ schema: 'failsafe', uniqueKeys: false })
  const [document, other] = composer.compose(parseTokens(text, firstLine, lineCounter), true, text.length)
  const { contents = null, errors = [] } = document ?? {}
  const lineAt = (offset: number) => firstLine + lineCounter.linePos(offset).line - 1
  const error = errors[0] ?? (other && { message: 'Source contains multiple documents', pos: other.range })
  if (error !== undefined) {
    const sentence = t(/* id: invalidYaml */ 'This is not valid YAML: {reason}', { reason: error.message })
    throw new MarkdownError(lineAt(Math.min(error.pos[0], text.trimEnd().length)), sentence)
  }
  const lineOf = (node: unknown, fallback: number) =>
    isNode(node) && node.range ? lineAt(node.range[0]) : fallback
  const convert = (node: unknown, line: number): YamlNode => {
    if (node === null) return { line, value: '' }
    if (isScalar(node)) return { line, value: String(node.value ?? '') }
    if (isSeq(node)) return { line, value: node.items.map((item) => convert(item, lineOf(item, line))) }
    if (!isMap(node))
      throw new MarkdownError(line, t('Lessons cannot use YAML aliases. Write the value out.'))
    const fields = new Map<string, YamlNode>()
    for (const { key, value } of node.items) {
      const [name, keyLine] = [String(key), lineOf(key, line)]
      if (fields.has(name))
        throw new MarkdownError(
          keyLine,
          t(/* id: duplicateField */ 'The field “{name}” is given twice.', { name }),
        )
      fields.set(name, convert(value, keyLine))
    }
    return { line, value: fields }
  }
  return contents === null ? { line: firstLine, value: new Map() } : convert(contents, firstLine)
}

/** Several times what the deepest field of a lesson needs. */
const MAX_DEPTH = 32

/** Building a document is recursive, and a stack overflow can crash the tab. Parsing the syntax alone is not. */
function* parseTokens(text: string, line: number, { addNewLine }: LineCounter): Generator<CST.Token> {
  const parser = new Parser(addNewLine)
  addNewLine(0)
  for (const lexeme of new Lexer().lex(text)) {
    yield* parser.next(lexeme)
    if (parser.stack.length > MAX_DEPTH)
      throw new MarkdownError(
        line,
        t(/* id: yamlTooDeep */ 'These fields are nested too deeply. Check their brackets and indentation.'),
      )
  }
  yield* parser.end()
}

/** Formats a value as one line of YAML. */
export const formatYamlLine = (data: YamlData): string =>
  stringify(data, quoteLineBreaks, {
    schema: 'failsafe',
    collectionStyle: 'flow',
    flowCollectionPadding: false,
    aliasDuplicateObjects: false,
    blockQuote: false,
    singleQuote: false,
    doubleQuotedAsJSON: true,
    lineWidth: 0,
  }).trimEnd()

/** Unless it is in double quotes, a string's line breaks are written as they are. */
const quoteLineBreaks = (_: string, value: unknown): unknown =>
  typeof value === 'string' && value.includes('\n')
    ? Object.assign(new Scalar(value), { type: Scalar.QUOTE_DOUBLE })
    : value

/** Formats fields as lines of YAML: one for each field, or for each item of the lists named in `expanded`. */
export function formatYamlFields(
  fields: Readonly<Record<string, YamlData>>,
  expanded: readonly string[] = [],
): string[] {
  const formatItem = (item: YamlData) =>
    (typeof item === 'string'
      ? [formatYamlLine(item)]
      : formatYamlFields(item as Record<string, YamlData>)
    ).map((line, i) => (i === 0 ? `  - ${line}` : `    ${line}`))
  return Object.entries(fields).flatMap(([key, data]) =>
    Array.isArray(data) && expanded.includes(key)
      ? [`${key}:`, ...data.flatMap(formatItem)]
      : [`${key}: ${formatYamlLine(data)}`],
  )
}
