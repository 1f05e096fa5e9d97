// Parses and formats the Markdown structure that lessons, the glossary and the FAQ share. After the front matter come:
//
//     # A group                       A heading over the sections that follow.
//     ```scenario or ```include       A fenced block of YAML, which sets up a run or includes built-in steps.
//     ## A section {#its-id}          In a lesson, one step.
//     > at: 100 ms                    The section's fields, as YAML in a block quote.
//     Text, and perhaps a question.   It stays Markdown source; nothing is turned into HTML.
//
// The parser comes first in this file, and then the formatter, which escapes text that would be read as structure.

import type { Tokens } from 'marked'
import { t } from '#core/i18n/translate.ts'
import { UNSPACED_CHARACTER } from '../../narration/terms.ts'
import { formatTextBlock, parseTextBlocks, TABLE_DELIMITER_ROW } from '../../narration/text-blocks.ts'
import { formatImage, parseImage } from '../image-text.ts'
import { type Block, COMMENT, countLines, listBlocks, UNQUOTED_FIELD } from './blocks.ts'
import { MarkdownError, type ReadPart, stopAtMistake } from './error.ts'
import { splitFrontMatter } from './lexer.ts'
import type { Section, SectionText } from './section.ts'
import { shorten } from './syntax.ts'
import { formatYamlFields, parseYaml, type YamlData, type YamlNode } from './yaml.ts'

/** A parsed Markdown file. */
export interface MarkdownDocument {
  readonly frontMatter: YamlNode
  readonly sections: readonly Section[]
  readonly includes: readonly IncludeBlock[]
  /** The file's source, cut before each group, section, `scenario` and `include`. The front matter comes first. */
  readonly pieces: readonly Piece[]
}

/** An `include` block. */
export interface IncludeBlock {
  /** The 1-based line of its opening fence. */
  readonly line: number
  readonly fields: YamlNode
  /** The latest `#` heading before it, or an empty string. */
  readonly group: string
  /** The contents of the HTML comments below it, or `null` if there are none. */
  readonly notes: string | null
}

/** A stretch of a file as it is written, from its 1-based line up to the next piece. */
export interface Piece {
  readonly kind: 'frontMatter' | 'group' | 'section' | 'scenario' | 'include'
  readonly line: number
  readonly text: string
}

/** A piece as Markdown blocks: the heading or fenced block that starts it, and the blocks that follow. */
interface LexedPiece {
  readonly kind: Piece['kind']
  readonly start: StartBlock
  readonly blocks: Block[]
}

type StartBlock = Block & (Tokens.Heading | Tokens.Code)

/** Matches the `{#id}` at the end of a heading. */
const EXPLICIT_ID = /\{#([^{}]*)\}$/
const MAX_SLUG_LENGTH = 60

/**
 * Parses a Markdown file.
 * @throws MarkdownError If it has HTML or anything else that would be left out when it is shown.
 */
export function parseMarkdownDocument(source: string, readPart = stopAtMistake): MarkdownDocument {
  const { head, frontMatter, body } = splitFrontMatter(source)
  const lexedPieces = groupBlocks(listBlocks(body, countLines(head) + 1, readPart), readPart)
  const { sections, includes } = readPieces(lexedPieces, readPart)
  const pieces = cutIntoPieces(head + body, lexedPieces)
  // The YAML starts below the opening `---`, if there is one.
  const frontMatterLine = head === '' ? 1 : countLines(head) - countLines(frontMatter) + 1
  const fields = readPart(() => parseYaml(frontMatter, frontMatterLine)) ?? createIncomplete(frontMatterLine)
  return { frontMatter: fields, sections, includes, pieces }
}

const createIncomplete = (line: number): YamlNode => ({ line, value: new Map(), isIncomplete: true })

/**
 * Reads the sections and `include` blocks. Each is in the group of the latest `#` heading, and each section gets the
 * `scenario` blocks that have appeared since the previous section.
 */
function readPieces(
  lexedPieces: readonly LexedPiece[],
  readPart: ReadPart,
): Pick<MarkdownDocument, 'sections' | 'includes'> {
  const explicitIds = new Set(
    lexedPieces.flatMap(({ kind, start }) => (kind === 'section' ? findExplicitId(start) : [])),
  )
  const ids = new Set<string>()
  const sections: Section[] = []
  const includes: IncludeBlock[] = []
  let group = ''
  let scenarios: YamlNode[] = []
  for (const piece of lexedPieces) {
    const { kind, start } = piece
    if (kind === 'group') group = readInline(start.text)
    else if (kind === 'scenario')
      scenarios.push(readPart(() => parseFencedYaml(start)) ?? createIncomplete(start.line + 1))
    else if (kind === 'include') readPart(() => includes.push(readInclude(piece, group)))
    else {
      const heading = readPart(() => readHeading(start, ids, explicitIds)) ?? {
        line: start.line,
        title: '',
        id: '',
      }
      ids.add(heading.id)
      sections.push({ ...heading, group, scenarios, ...readSectionBody(piece, readPart) })
      scenarios = []
    }
  }
  readPart(() => rejectUnusedScenario(scenarios))
  return { sections, includes }
}

const parseFencedYaml = ({ text, line }: StartBlock): YamlNode => parseYaml(text, line + 1)

function readInclude({ start, blocks }: LexedPiece, group: string): IncludeBlock {
  const notes = blocks.length === 0 ? null : readNotes(blocks)
  return { line: start.line, fields: parseFencedYaml(start), group, notes }
}

/** Reads a section's fields, which are in a block quote right below its heading, and then its text. */
function readSectionBody(
  { start, blocks }: LexedPiece,
  readPart: ReadPart,
): Pick<Section, 'fields'> & SectionText {
  const [first, ...rest] = blocks
  const hasFields = first?.type === 'blockquote'
  const yaml = hasFields ? first.raw.replace(/^ *> ?/gm, '') : ''
  const line = hasFields ? first.line : start.line
  const fields = readPart(() => parseYaml(yaml, line)) ?? createIncomplete(line)
  const text = readPart(() => readSectionText(hasFields ? rest : blocks))
  return text === undefined
    ? { fields: { ...fields, isIncomplete: true }, ...readSectionText([]) }
    : { fields, ...text }
}

/** Cuts the file's source text at the line where each piece starts. */
function cutIntoPieces(text: string, lexedPieces: readonly LexedPiece[]): Piece[] {
  const lines = text.split('\n')
  const starts = [
    { kind: 'frontMatter', line: 1 } as const,
    ...lexedPieces.map(({ kind, start }) => ({ kind, line: start.line })),
  ]
  return starts.map(({ kind, line }, i) => {
    const nextLine = starts[i + 1]?.line ?? Infinity
    const ownLines = lines.slice(line - 1, nextLine - 1)
    return { kind, line, text: ownLines.join('\n').trimEnd() }
  })
}

/** @throws MarkdownError If there are `scenario` blocks left, which no step shows. */
export function rejectUnusedScenario([unused]: readonly YamlNode[]): void {
  if (unused !== undefined)
    throw new MarkdownError(
      // The block's opening fence is one line above its YAML.
      unused.line - 1,
      t('This scenario has no steps. Put it before the steps that show it.'),
    )
}

/** The languages of fenced blocks that are read as YAML, instead of being shown as code. */
const RESERVED_LANGUAGES = ['scenario', 'include'] as const
/** A block in this language is always shown as code, even if its content looks like that of a reserved block. */
const PLAIN_LANGUAGE = 'text'

/** For each reserved language, matches a line that is typical of such a block. */
const TYPICAL_FIELDS = {
  scenario: /^(?:servers: \d|seed: \d|break: \[|script:$|initial:$)/m,
  include: /^(?:lesson|scenario): [\w-]+$/m,
}

/**
 * Rejects code that looks like a reserved block but has another language. If `scenario` were misspelled, the block
 * would be shown as code, and the steps after it would show the wrong run.
 */
function rejectMislabeledBlock({ lang = '', text, line }: Block & Tokens.Code): void {
  if ([...RESERVED_LANGUAGES, PLAIN_LANGUAGE].includes(lang)) return
  const name = RESERVED_LANGUAGES.find((name) => TYPICAL_FIELDS[name].test(text))
  if (name !== undefined)
    throw new MarkdownError(
      line,
      t(
        /* id: mislabeledBlock */ 'This looks like a “{name}” block. Start it with “```{name}”, or with “```text” to show it as code.',
        { name },
      ),
    )
}

/** Groups blocks into pieces. Only a section may contain text, but an HTML comment is allowed anywhere. */
function groupBlocks(blocks: readonly Block[], readPart: ReadPart): LexedPiece[] {
  const lexedPieces: LexedPiece[] = []
  for (const block of blocks) {
    if (block.type === 'code') readPart(() => rejectMislabeledBlock(block))
    const last = lexedPieces.at(-1)
    const next = startPiece(block)
    if (next !== null) lexedPieces.push(next)
    else if (last?.kind === 'section' || block.type === 'html') last?.blocks.push(block)
    else readPart(() => rejectTextOutsideStep(block))
  }
  return lexedPieces
}

function rejectTextOutsideStep({ line, raw }: Block): never {
  throw new MarkdownError(
    line,
    t(/* id: textOutsideStep */ '“{text}” is not part of a step. Start a step with a “## Title” line.', {
      text: shorten(raw.trim().split('\n')[0] ?? ''),
    }),
  )
}

/** Returns the piece that a block starts, or `null` if it starts none. */
function startPiece(start: Block): LexedPiece | null {
  if (start.type === 'heading' && start.depth <= 2)
    return { kind: start.depth === 1 ? 'group' : 'section', start, blocks: [] }
  if (start.type !== 'code') return null
  const kind = RESERVED_LANGUAGES.find((name) => name === start.lang)
  return kind === undefined ? null : { kind, start, blocks: [] }
}

const findExplicitId = ({ text }: StartBlock): string | undefined => EXPLICIT_ID.exec(text)?.[1]

/**
 * Returns a section's line, title and ID. Without an `{#id}`, the ID is made from the title or else the line number.
 * @param takenIds The IDs of the earlier sections.
 * @param explicitIds Every `{#id}` in the file, which a generated ID must avoid even if it comes later.
 */
function readHeading(heading: StartBlock, takenIds: ReadonlySet<string>, explicitIds: ReadonlySet<unknown>) {
  const { text, line } = heading
  const explicit = findExplicitId(heading)
  const title = readInline(text.replace(EXPLICIT_ID, ''))
  if (explicit === undefined) {
    const isFree = (id: string) => id !== '' && !takenIds.has(id) && !explicitIds.has(id)
    const preferredId = [createSlug(title), `step-at-line-${line}`].find(isFree)
    // The last resort is for a file in which another section has taken even `step-at-line-N`.
    return { line, title, id: preferredId ?? `line-${line}` }
  }
  if (!/^[A-Za-z][\w-]{0,59}$/.test(explicit))
    throw new MarkdownError(
      line,
      t('An ID starts with a letter and has only letters, digits and hyphens, as in “two-leaders”.'),
    )
  if (takenIds.has(explicit))
    throw new MarkdownError(
      line,
      t(/* id: duplicateStepId */ 'The ID “{id}” is used twice.', { id: explicit }),
    )
  return { line, title, id: explicit }
}

/** Turns a title into an ID such as `two-leaders`. Returns an empty string if the title has no ASCII letters. */
export const createSlug = (title: string): string =>
  (title.toLowerCase().match(/[a-z0-9]+/g) ?? [])
    .join('-')
    .replace(/^[\d-]+/, '')
    .slice(0, MAX_SLUG_LENGTH)

/**
 * Splits a section's blocks into its text and its question, which starts at a `###` heading or at a list of options.
 * Speaker notes, which are HTML comments, and one image can be anywhere.
 */
function readSectionText(blocks: readonly Block[]): SectionText {
  const [image, secondImage] = blocks.filter(isImage)
  if (secondImage !== undefined)
    throw new MarkdownError(secondImage.line, t(/* id: secondImage */ 'A step can have only one image.'))
  const textBlocks = blocks.filter((block) => block.type !== 'html' && block !== image)
  const questionStart = textBlocks.findIndex((block) => block.type === 'heading' || isOptionList(block))
  const textEnd = questionStart === -1 ? textBlocks.length : questionStart
  return {
    paragraphs: textBlocks.slice(0, textEnd).map(readTextBlock),
    image: parseImage(image?.raw ?? ''),
    ...readQuestionText(textBlocks.slice(textEnd)),
    notes: readNotes(blocks),
  }
}

const isImage = ({ type, raw }: Block): boolean => type === 'paragraph' && parseImage(raw) !== null

/**
 * Reads a question. Its prompt is the heading, if any. A list with checkboxes holds options, and a plain list holds
 * hints. Everything else is the reply, the explanation that is shown with the answer.
 */
function readQuestionText(blocks: readonly Block[]): Omit<SectionText, 'paragraphs' | 'image' | 'notes'> {
  const [first, ...rest] = blocks
  const prompt = first?.type === 'heading' ? readInline(first.text) : null
  const body = prompt === null ? blocks : rest
  const replyBlocks = body.filter((block) => !isOptionList(block) && !isPlainList(block))
  return {
    prompt,
    options: body.filter(isOptionList).flatMap(getListItems).map(readOption),
    hints: body
      .filter(isPlainList)
      .flatMap(getListItems)
      .map(({ text }) => readInline(text)),
    reply: replyBlocks.map(readTextBlock).join('\n\n'),
  }
}

/** Joins the contents of the HTML comments among `blocks`, without the backslash that `formatNotes` adds. */
const readNotes = (blocks: readonly Block[]): string =>
  blocks
    .filter(({ type }) => type === 'html')
    .map(({ raw }) => COMMENT.exec(raw.trim())?.[1]?.trim() ?? '')
    .join('\n\n')
    .replace(/--\\(\\*)>/g, '--$1>')

/** @throws MarkdownError Unless the block is a paragraph, a table, code or a list without options. */
function readTextBlock(block: Block): string {
  if (block.type === 'paragraph') return readParagraph(block.raw.trim())
  if (block.type === 'code')
    return formatTextBlock({
      kind: 'code',
      language: block.lang ?? '',
      text: block.text.replaceAll('\t', '  '),
    })
  if (block.type === 'list' && isPlainList(block)) return block.items.map(readListItem).join('\n')
  throw new MarkdownError(
    block.line,
    t(
      /* id: unsupportedBlock */ 'A step cannot show this. It can have “>” fields right below its title, paragraphs, lists, tables, code, one “###” question and a list of “- [ ]” options.',
    ),
  )
}

/** Joins a paragraph's lines, unless it is a table. The lexer does not know tables, and reports them as paragraphs. */
function readParagraph(text: string): string {
  const lines = text.split('\n')
  return lines.some((line) => TABLE_DELIMITER_ROW.test(line))
    ? lines.map(readInline).join('\n')
    : readInline(text)
}

/** Returns a list item as one line, and a line for each item nested in it. Each keeps the number that it has. */
function readListItem({ raw, text }: Tokens.ListItem): string {
  const number = /^ *(\d+)/.exec(raw)?.[1]
  const marker = number === undefined ? '- ' : `${number}. `
  const [ownText = '', ...nestedItems] = text.split(/\n *(?=(?:[-*]|\d{1,9}\.) )/)
  const nestedLines = nestedItems.map((item) => readInline(item.replace(/^[-*] +/, '- ')))
  return [marker + readInline(ownText), ...nestedLines].join(`\n${' '.repeat(marker.length)}`)
}

const CHECKBOX = /^\[[ xX]\] +(?=\S)/

const isOption = ({ text }: Tokens.ListItem): boolean => CHECKBOX.test(text)
const isOptionList = (block: Block): boolean => block.type === 'list' && block.items.every(isOption)
const isPlainList = (block: Block): boolean => block.type === 'list' && !block.items.some(isOption)
const getListItems = (block: Block): Tokens.ListItem[] => (block.type === 'list' ? block.items : [])

/** Reads an item such as `[x] Yes`. Its first line is the option, and any further lines are the reply to it. */
function readOption({ text }: Tokens.ListItem) {
  const [first = '', ...rest] = text.replace(CHECKBOX, '').split('\n')
  return {
    text: first.trim() === BLANK_OPTION ? '' : readInline(first),
    reply: readInline(rest.join('\n')),
    isChecked: !text.startsWith('[ ]'),
  }
}

/** A Chinese or Japanese character or punctuation mark. Lines are joined without a space between two of these. */
const UNSPACED = `(?:${UNSPACED_CHARACTER}|[\\u3000-\\u303f\\uff00-\\uffef])`
const UNSPACED_LINE_BREAK = new RegExp(`(?<=${UNSPACED})\\n(?=${UNSPACED})`, 'gu')

/**
 * Matches an indented `\- item` or `1\. item`. Where a list would be misread, the formatter writes it as a paragraph of escaped
 * lines. Such a line must not be trimmed, because only its indentation shows that the item is nested.
 */
const ESCAPED_SUBITEM = /^ {2,}(?:\\-|\d+\\\.) /

/** Matches the backslash before a line's leading `*` or `_` that would otherwise start a list or a horizontal rule. */
const ESCAPE_BEFORE_BULLET_OR_RULE = /^\\(?=\* |[*_][ *_]*\\?$)/

/** Matches an escaped character or line break, which it captures, or else a plain line break. */
const ESCAPE_OR_LINE_BREAK = /\\([\n\\<>#[`~=|.:+)-])|\n/g

/** Joins wrapped lines, and undoes the escapes of `escapeText`. Inline markup is left for `parseMarkup`. */
function readInline(text: string): string {
  const trimmed = text.split('\n').map(trimInlineLine).join('\n').trim()
  // Remove the line breaks inside Chinese and Japanese text first, because all remaining plain ones become spaces.
  const joined = trimmed.replace(UNSPACED_LINE_BREAK, '')
  return joined.replace(ESCAPE_OR_LINE_BREAK, (_, escaped: string | undefined) => escaped ?? ' ')
}

/** Removes the space around a line, and the backslash in a leading `\* ` or `\___`. */
function trimInlineLine(line: string): string {
  const trimmed = ESCAPED_SUBITEM.test(line) ? line : line.trim()
  return trimmed.replace(ESCAPE_BEFORE_BULLET_OR_RULE, '')
}

// The rest of this file is the formatter.

/** Matches the empty string before a line such as `* item` or `___`, so replacing the match inserts text there. */
const BEFORE_BULLET_OR_RULE = /^(?=\* |[*_][ *_]*$)/

/** Matches each character of a line that the parser would take for structure, or reject. */
const STRUCTURAL_CHARACTER = new RegExp(
  [
    /\\/, // A backslash.
    /<(?=\S)/, // The start of an HTML tag.
    /(?<=!)\[/, // The bracket of an image.
    /(?<=\]\((?!https:)[a-z][\w+.-]{0,40}):/, // The colon of a link whose scheme is not https.
    /^[>#[~=|+:-]/, // The start of a block, such as a quote, heading, list or table.
    /^`(?=``)/, // A code fence.
    /(?<= )#(?=#*$)/, // The optional closing hashes of a heading.
    /(?<=^\d+)[.)](?= |$)/, // The marker of a numbered list.
  ]
    .map(({ source }) => source)
    .join('|'),
  'gi',
)

/**
 * Escapes the structural characters in a table's cell, and the colon of a would-be field: `at: 5` becomes `at\: 5`.
 * A leading `*` or `_` needs no escape, because a cell never starts a line.
 */
const escapeCell = (text: string): string =>
  text.trim().replace(STRUCTURAL_CHARACTER, '\\$&').replace(UNQUOTED_FIELD, '$1\\: ')

/** Escapes each line of a paragraph like a cell. Also escapes the line breaks, and a `*` or `_` that starts a block. */
const escapeParagraph = (text: string): string =>
  text
    .split('\n')
    .map((line) => escapeCell(line).replace(BEFORE_BULLET_OR_RULE, '\\'))
    .join('\\\n')

/** Turns a list into a paragraph. `- a` becomes `\- a` and keeps its indentation, and line breaks are escaped. */
const escapeList = (list: string): string => list.replace(/\S.*/g, escapeParagraph).replaceAll('\n', '\\\n')

/** Formats a step's text as Markdown. If `keepsLists` is false, a list is escaped to become a paragraph. */
const escapeText = (text: string, { keepsLists = true } = {}): string =>
  parseTextBlocks(text)
    .map((block) => {
      if (block.kind === 'list' && !keepsLists) return escapeList(formatTextBlock(block))
      if (block.kind === 'table') return formatTextBlock(block, escapeCell)
      // Code that the parser would take for a `scenario` or `include` block is relabeled as plain text.
      const isReserved =
        block.kind === 'code' &&
        RESERVED_LANGUAGES.some((name) => name === block.language || TYPICAL_FIELDS[name].test(block.text))
      return formatTextBlock(isReserved ? { ...block, language: PLAIN_LANGUAGE } : block, escapeParagraph)
    })
    .join('\n\n')

/** The text written for an empty option, because a checkbox with nothing after it is not read as an option. */
const BLANK_OPTION = '…'

/** Formats a text as one line of Markdown, such as a heading. */
export const escapeOneLine = (text: string): string =>
  escapeParagraph(text.replace(/\s+/g, (space) => (space.includes('\n') ? ' ' : space)))

/** Formats front matter, with one line for each item of the lists named in `expanded`. */
export const formatFrontMatter = (
  fields: Readonly<Record<string, YamlData>>,
  expanded: readonly string[] = [],
): string => ['---', ...formatYamlFields(fields, expanded), '---'].join('\n')

/** Formats speaker notes as an HTML comment. A `-->` in them would end it, and so is written with a backslash. */
export const formatNotes = (notes: string): string =>
  `<!-- ${notes.trim().replace(/--(\\*)>/g, '--\\$1>')} -->`

/** Formats a section so that `parseMarkdownDocument` reads it back. The result has no final line break. */
export function formatSection(
  section: Pick<Section, 'id' | 'title'> & Partial<SectionText>,
  fields: Readonly<Record<string, YamlData>> = {},
): string {
  const {
    id,
    title,
    paragraphs = [],
    image = null,
    prompt = null,
    options = [],
    hints = [],
    reply = '',
    notes = '',
  } = section
  const heading = ['##', escapeOneLine(title), `{#${id}}`].filter(Boolean).join(' ')
  return [
    [heading, ...formatYamlFields(fields).map((line) => `> ${line}`)].join('\n'),
    image === null ? '' : formatImage(image),
    ...paragraphs.map((paragraph) => escapeText(paragraph)),
    prompt === null ? '' : `### ${escapeOneLine(prompt)}`.trimEnd(),
    options.map(formatOption).join('\n'),
    hints.map((hint, i) => `${i + 1}. ${escapeOneLine(hint)}`).join('\n'),
    // Lists in the reply are escaped, because the parser would read them as hints.
    escapeText(reply, { keepsLists: false }),
    notes.trim() === '' ? '' : formatNotes(notes),
  ]
    .filter((part) => part !== '')
    .join('\n\n')
}

/** The inverse of `readOption`. */
function formatOption({ text, reply, isChecked }: SectionText['options'][number]): string {
  const firstLine = `- [${isChecked ? 'x' : ' '}] ${escapeOneLine(text) || BLANK_OPTION}`
  return reply === '' ? firstLine : `${firstLine}\n  ${escapeOneLine(reply)}`
}
