/** A block of a step's text. Except in code, its text still has the markup that `parseMarkup` reads. */
export type TextBlock =
  | { readonly kind: 'paragraph'; readonly text: string }
  | { readonly kind: 'list'; readonly isOrdered: boolean; readonly items: readonly ListItem[] }
  /** The first row is the header. */
  | { readonly kind: 'table'; readonly rows: readonly (readonly string[])[] }
  | { readonly kind: 'code'; readonly language: string; readonly text: string }

/** An item of a list, with the items that are indented below it. Lists nest only once. */
export interface ListItem {
  readonly text: string
  readonly children: readonly string[]
}

/** Matches the start of a list item. */
const LIST_MARKER = /^(?:[-*]|\d{1,9}\.) +(?=\S)/
/** Matches the line below a table's header. */
export const TABLE_DELIMITER_ROW = /^(?=.*\|)(?=.*-)[ |:-]+$/

const FENCE = '```'

/** Splits a step's text into paragraphs, lists, tables and fenced code, as Markdown would. Any text is valid. */
export function parseTextBlocks(text: string): TextBlock[] {
  const lines = text.split('\n')
  const kindAt = (i: number): TextBlock['kind'] | 'blank' => {
    const line = lines[i]?.trim() ?? ''
    if (line === '') return 'blank'
    if (line.startsWith(FENCE)) return 'code'
    if (LIST_MARKER.test(line)) return 'list'
    return line.includes('|') && TABLE_DELIMITER_ROW.test(lines[i + 1] ?? '') ? 'table' : 'paragraph'
  }
  const blocks: TextBlock[] = []
  let next = 0
  /** Takes the next line, and those after it for as long as they belong to the block. */
  const take = (belongs: (i: number) => boolean): string[] => {
    const start = next++
    while (next < lines.length && belongs(next)) next++
    return lines.slice(start, next)
  }
  while (next < lines.length) {
    const kind = kindAt(next)
    if (kind === 'blank') next++
    else if (kind === 'list') blocks.push(toList(take((i) => kindAt(i) === kind)))
    else if (kind === 'paragraph') blocks.push({ kind, text: trimLines(take((i) => kindAt(i) === kind)) })
    else if (kind === 'table') {
      const rows = take((i) => lines[i]?.includes('|') === true).toSpliced(1, 1)
      blocks.push({ kind, rows: rows.map(splitCells) })
    } else {
      const ticks = /`+/.exec(lines[next] ?? '')?.[0] ?? FENCE
      const [fence = '', ...code] = take((i) => !lines[i]?.trim().startsWith(ticks))
      blocks.push({ kind, language: /\w+/.exec(fence)?.[0] ?? '', text: code.join('\n').trimEnd() })
      next++
    }
  }
  return blocks
}

const trimLines = (lines: readonly string[]): string => lines.map((line) => line.trim()).join('\n')

const splitCells = (row: string): string[] =>
  row
    .trim()
    .replace(/^\||\|$/g, '')
    .split('|')
    .map((cell) => cell.trim())

function toList(lines: readonly string[]): TextBlock {
  const items: { text: string; children: string[] }[] = []
  for (const line of lines) {
    const text = line.trim().replace(LIST_MARKER, '')
    const parent = line.startsWith('  ') ? items.at(-1) : undefined
    if (parent === undefined) items.push({ text, children: [] })
    else parent.children.push(text)
  }
  return { kind: 'list', isOrdered: /^\s*\d/.test(lines[0] ?? ''), items }
}

/**
 * Reverses `parseTextBlocks` for one block.
 * @param mapText Is applied to each piece of text outside code, to escape it.
 */
export function formatTextBlock(block: TextBlock, mapText = (text: string) => text): string {
  switch (block.kind) {
    case 'paragraph':
      return mapText(block.text)
    case 'list':
      return block.items
        .flatMap(({ text, children }, i) => {
          const marker = block.isOrdered ? `${i + 1}. ` : '- '
          const indent = ' '.repeat(marker.length)
          return [marker + mapText(text), ...children.map((child) => `${indent}- ${mapText(child)}`)]
        })
        .join('\n')
    case 'table': {
      const [header = [], ...rows] = block.rows.map((cells) => cells.map(mapText))
      return [header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n')
    }
    case 'code': {
      const longest = (block.text.match(/`{3,}/g) ?? []).reduce((a, b) => (b.length > a.length ? b : a), '``')
      const fence = `${longest}\``
      return [fence + block.language, block.text, fence].join('\n')
    }
  }
}
