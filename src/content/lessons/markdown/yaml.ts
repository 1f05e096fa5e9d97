// The YAML in a lesson is read as text, lists and maps that know their line. Each field then interprets its own
// text, so `no` or `1.10` never turns into something that its author did not mean.

import { isMap, isNode, isScalar, isSeq, LineCounter, parseDocument, stringify } from 'yaml'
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
 * @throws MarkdownError If the text is malformed or uses an alias.
 */
export function parseYaml(text: string, firstLine: number): YamlNode {
  const lineCounter = new LineCounter()
  const { contents, errors } = parseDocument(text, { schema: 'failsafe', lineCounter, prettyErrors: false })
  const lineAt = (offset: number) => firstLine + lineCounter.linePos(offset).line - 1
  const [error] = errors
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
    const entries = node.items.map(
      ({ key, value }) => [String(key), convert(value, lineOf(key, line))] as const,
    )
    return { line, value: new Map(entries) }
  }
  return contents === null ? { line: firstLine, value: new Map() } : convert(contents, firstLine)
}

/** Formats a value as one line of YAML. */
export const formatYamlLine = (data: YamlData): string =>
  stringify(data, {
    schema: 'failsafe',
    collectionStyle: 'flow',
    flowCollectionPadding: false,
    aliasDuplicateObjects: false,
    blockQuote: false,
    doubleQuotedAsJSON: true,
    lineWidth: 0,
  }).trimEnd()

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
