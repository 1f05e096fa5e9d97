// Splits the text of a lesson's step into Markdown blocks (paragraphs, lists, tables and fenced code), and writes
// blocks back as text. Inline markup, such as bold and links, is left for `parseMarkup`.

/** A block of a step's text. Except in code, its text still has the markup that `parseMarkup` reads. */
export type TextBlock =
  | { readonly kind: 'paragraph'; readonly text: string }
  | List
  /** The first row is the header. */
  | { readonly kind: 'table'; readonly rows: readonly (readonly string[])[] }
  | { readonly kind: 'code'; readonly language: string; readonly text: string }

/** Either all of a list's items have a number, or none has. */
export interface List {
  readonly kind: 'list'
  readonly items: readonly ListItem[]
}

/** An item of a list, with the lists that are indented below it. Lists nest only once. */
interface ListItem {
  /** The digits as they were written, or `null` for a bullet. As in Markdown, a list is shown counting up from its first. */
  readonly number: string | null
  readonly text: string
  readonly children: readonly List[]
}

/** Matches the start of a list item, and captures its number. */
const LIST_MARKER = /^(?:[-*]|(\d{1,9})\.) +(?=\S)/
/** Matches the line below a table's header, such as `| --- | --- |`. It needs at least one `|` and one `-`. */
export const TABLE_DELIMITER_ROW = /^(?=.*\|)(?=.*-)[ |:-]+$/

const FENCE = '```'

/** Splits a step's text into paragraphs, lists, tables and fenced code, as Markdown would. Any text is valid. */
export function parseTextBlocks(text: string): TextBlock[] {
  const lines = text.split('\n')
  const blocks: TextBlock[] = []
  let position = 0

  /** Consumes the current line, and then each following line for which `continuesBlock` is true. */
  const takeLines = (continuesBlock: (lineIndex: number) => boolean): string[] => {
    const start = position++
    while (position < lines.length && continuesBlock(position)) position++
    return lines.slice(start, position)
  }

  while (position < lines.length) {
    switch (classifyLine(lines, position)) {
      case 'blank':
        position++
        break
      case 'paragraph':
        blocks.push(toParagraph(takeLines((i) => classifyLine(lines, i) === 'paragraph')))
        break
      case 'list':
        // As in Markdown, a blank line does not end a list.
        blocks.push(...toLists(takeLines((i) => ['list', 'blank'].includes(classifyLine(lines, i)))))
        break
      case 'table':
        blocks.push(toTable(takeLines((i) => lines[i]?.includes('|') === true)))
        break
      case 'code': {
        // The closing fence must have at least as many backticks as the opening one.
        const fence = /`+/.exec(lines[position] ?? '')?.[0] ?? FENCE
        blocks.push(toCode(takeLines((i) => !lines[i]?.trim().startsWith(fence))))
        position++ // Skip the closing fence.
        break
      }
    }
  }
  return blocks
}

/** Returns the kind of block that would start at a line. A table is recognized by the line below its header. */
function classifyLine(lines: readonly string[], index: number): TextBlock['kind'] | 'blank' {
  const line = lines[index]?.trim() ?? ''
  if (line === '') return 'blank'
  if (line.startsWith(FENCE)) return 'code'
  if (LIST_MARKER.test(line)) return 'list'
  const isTableHeader = line.includes('|') && TABLE_DELIMITER_ROW.test(lines[index + 1] ?? '')
  return isTableHeader ? 'table' : 'paragraph'
}

function toParagraph(lines: readonly string[]): TextBlock {
  return { kind: 'paragraph', text: lines.map((line) => line.trim()).join('\n') }
}

function toCode([openingFence = '', ...codeLines]: readonly string[]): TextBlock {
  const language = /\w+/.exec(openingFence)?.[0] ?? ''
  return { kind: 'code', language, text: codeLines.join('\n').trimEnd() }
}

function toTable(lines: readonly string[]): TextBlock {
  const withoutDelimiterRow = lines.toSpliced(1, 1)
  return { kind: 'table', rows: withoutDelimiterRow.map(splitCells) }
}

/** Splits a table's row at its `|` characters. The outer two are optional. */
const splitCells = (row: string): string[] =>
  row
    .trim()
    .replace(/^\||\|$/g, '')
    .split('|')
    .map((cell) => cell.trim())

/** Reads lines that are items or blank. A new list starts wherever bullets change to numbers, or back. */
function toLists(lines: readonly string[]): List[] {
  const outerItems: { line: string; nestedLines: string[] }[] = []
  for (const line of lines.filter((line) => line.trim() !== '')) {
    const parent = line.startsWith('  ') ? outerItems.at(-1) : undefined
    if (parent === undefined) outerItems.push({ line: line.trim(), nestedLines: [] })
    else parent.nestedLines.push(line.trim())
  }
  const lists: { kind: 'list'; items: ListItem[] }[] = []
  for (const { line, nestedLines } of outerItems) {
    const number = LIST_MARKER.exec(line)?.[1] ?? null
    const item = { number, text: line.replace(LIST_MARKER, ''), children: toLists(nestedLines) }
    const list = lists.at(-1)
    if (list !== undefined && (getFirstNumber(list) === null) === (number === null)) list.items.push(item)
    else lists.push({ kind: 'list', items: [item] })
  }
  return lists
}

/** Returns the number from which a list counts, or `null` if it has bullets. */
export const getFirstNumber = ({ items: [first] }: List): number | null =>
  first?.number == null ? null : Number(first.number)

/**
 * Reverses `parseTextBlocks` for one block.
 * @param mapText Transforms each piece of text outside code, for example to escape it.
 */
export function formatTextBlock(block: TextBlock, mapText = (text: string) => text): string {
  switch (block.kind) {
    case 'paragraph':
      return mapText(block.text)
    case 'list':
      return block.items
        .flatMap(({ number, text, children }) => {
          const marker = number === null ? '- ' : `${number}. `
          const nestedLines = children.flatMap((list) => formatTextBlock(list, mapText).split('\n'))
          return [marker + mapText(text), ...nestedLines.map((line) => ' '.repeat(marker.length) + line)]
        })
        .join('\n')
    case 'table': {
      const [header = [], ...rows] = block.rows.map((cells) => cells.map(mapText))
      return [header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n')
    }
    case 'code': {
      const fence = chooseFence(block.text)
      return [fence + block.language, block.text, fence].join('\n')
    }
  }
}

/** Returns a fence that is longer than any run of backticks in `code`, so that the code cannot close its own block. */
function chooseFence(code: string): string {
  const innerFences: readonly string[] = code.match(/`{3,}/g) ?? []
  const length = innerFences.reduce((needed, inner) => Math.max(needed, inner.length + 1), FENCE.length)
  return '`'.repeat(length)
}
