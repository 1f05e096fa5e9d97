// The structure that lessons, the glossary and the FAQ share: front matter, `scenario` blocks, and sections that have
// a heading with an ID, fields in a block quote, and text. Text stays Markdown source; nothing is turned into HTML.

import type { Tokens } from 'marked'
import { t } from '#core/i18n/translate.ts'
import { UNSPACED_CHARACTER } from '../../narration/terms.ts'
import { type Block, COMMENT, countLines, listBlocks, UNQUOTED_FIELD } from './blocks.ts'
import { MarkdownError } from './error.ts'
import type { Section, SectionText } from './section.ts'
import { formatYamlFields, parseYaml, type YamlData, type YamlNode } from './yaml.ts'

/** A parsed Markdown file. */
export interface MarkdownDocument {
  readonly frontMatter: YamlNode
  readonly sections: readonly Section[]
}

const FRONT_MATTER = /^---[ \t]*\n(.*?)^---[ \t]*$/ms
const EXPLICIT_ID = /\{#([^{}]*)\}$/

/**
 * Parses a Markdown file.
 * @throws MarkdownError If it has HTML, an image or anything else that would be left out when it is shown.
 */
export function parseMarkdownDocument(source: string): MarkdownDocument {
  const text = source.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n')
  const [head = '', frontMatter = ''] = (text.startsWith('---') && FRONT_MATTER.exec(text)) || []
  const sections: Section[] = []
  const groups: { heading: Block & Tokens.Heading; group: string; scenarios: YamlNode[]; blocks: Block[] }[] =
    []
  let group = ''
  let scenarios: YamlNode[] = []
  let blocks: Block[] | null = null
  for (const block of listBlocks(text.slice(head.length), countLines(head) + 1)) {
    if (block.type === 'heading' && block.depth === 2) {
      blocks = []
      groups.push({ heading: block, group, scenarios, blocks })
      scenarios = []
    } else if (block.type === 'heading' && block.depth === 1) {
      group = readInline(block.text)
      blocks = null
    } else if (block.type === 'code' && block.lang === 'scenario') {
      scenarios.push(parseYaml(block.text, block.line + 1))
      blocks = null
    } else if (blocks !== null) blocks.push(block)
    else if (block.type !== 'html')
      throw new MarkdownError(
        block.line,
        t(/* id: textOutsideStep */ 'This text is not part of a step. Start a step with a “## Title” line.'),
      )
  }
  const [unused] = scenarios
  if (unused !== undefined)
    throw new MarkdownError(
      unused.line - 1,
      t('This scenario has no steps. Put it before the steps that show it.'),
    )
  const ids = new Set<string>()
  for (const { heading, group, scenarios, blocks } of groups) {
    const [first] = blocks
    const title = readHeading(heading, ids)
    ids.add(title.id)
    const hasFields = first?.type === 'blockquote'
    sections.push({
      ...title,
      group,
      scenarios,
      fields: hasFields
        ? parseYaml(first.raw.replace(/^ *> ?/gm, ''), first.line)
        : parseYaml('', heading.line),
      ...readSectionText(blocks.slice(hasFields ? 1 : 0)),
    })
  }
  return { frontMatter: parseYaml(frontMatter, head === '' ? 1 : 2), sections }
}

function readHeading({ text, line }: Block & Tokens.Heading, takenIds: ReadonlySet<string>) {
  const [, explicit] = EXPLICIT_ID.exec(text) ?? []
  const title = readInline(text.replace(EXPLICIT_ID, ''))
  if (explicit === undefined) {
    const slug = createSlug(title)
    return { line, title, id: slug === '' || takenIds.has(slug) ? `step-at-line-${line}` : slug }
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
    .slice(0, 60)

function readSectionText(blocks: readonly Block[]): SectionText {
  const [paragraphs, hints, replies, notes]: [string[], string[], string[], string[]] = [[], [], [], []]
  const options: SectionText['options'][number][] = []
  let prompt: string | null = null
  for (const block of blocks) {
    const isAsked: boolean = prompt !== null || options.length > 0
    const target = isAsked ? replies : paragraphs
    if (block.type === 'paragraph') target.push(readInline(block.text))
    else if (block.type === 'html') notes.push(COMMENT.exec(block.raw.trim())?.[1]?.trim() ?? '')
    else if (block.type === 'heading' && !isAsked) prompt = readInline(block.text)
    else if (block.type === 'list' && block.items.every(isOption))
      options.push(...block.items.map(readOption))
    else if (block.type === 'list' && !block.items.some(isOption)) {
      const items = block.items.map(({ text }) => readInline(text))
      if (isAsked) hints.push(...items)
      else paragraphs.push(items.map((item, i) => `${block.ordered ? `${i + 1}.` : '-'} ${item}`).join('\n'))
    } else
      throw new MarkdownError(
        block.line,
        t(
          /* id: unsupportedBlock */ 'A step cannot show this. It can have “>” fields right below its title, paragraphs, lists, one “###” question and a list of “- [ ]” options.',
        ),
      )
  }
  return { paragraphs, prompt, options, hints, reply: replies.join('\n\n'), notes: notes.join('\n\n') }
}

const CHECKBOX = /^\[[ xX]\] +(?=\S)/

const isOption = ({ text }: Tokens.ListItem): boolean => CHECKBOX.test(text)

function readOption({ text }: Tokens.ListItem) {
  const [first = '', ...rest] = text.replace(CHECKBOX, '').split('\n')
  return { text: readInline(first), reply: readInline(rest.join('\n')), isChecked: !text.startsWith('[ ]') }
}

const UNSPACED = `(?:${UNSPACED_CHARACTER}|[\\u3000-\\u303f\\uff00-\\uffef])`
const UNSPACED_LINE_BREAK = new RegExp(`(?<=${UNSPACED})\\n(?=${UNSPACED})`, 'gu')

/** Joins wrapped lines, and undoes the escapes of `escapeText`. Inline markup is left for `parseTourMarkup`. */
const readInline = (text: string): string =>
  text
    .split('\n')
    .map((line) => line.trim())
    .join('\n')
    .trim()
    .replace(UNSPACED_LINE_BREAK, '')
    .replace(/\\([\n\\<>#[`~=|.:-])|\n/g, (_, escaped = ' ') => escaped)

const LIST_ITEM = /^(?:-|\d+\.) /

/** Escapes whatever `parseMarkdownDocument` would take for structure, except for a plain list if `keepsLists` is set. */
function escapeText(text: string, { keepsLists = true } = {}): string {
  const escapeLine = (line: string) =>
    line
      .trim()
      .replace(/\\|<(?=\S)|(?<=!)\[|^[>#[~=|-]|^`(?=``)|(?<=^\d+)\.(?= )/g, '\\$&')
      .replace(UNQUOTED_FIELD, '$1\\: ')
  const escapeItem = (line: string) =>
    `${LIST_ITEM.exec(line)?.[0]}${escapeLine(line.replace(LIST_ITEM, ''))}`
  return text
    .split(/\n\s*\n/)
    .map((paragraph) => paragraph.trim().split('\n'))
    .map((lines) =>
      keepsLists && lines.every((line) => LIST_ITEM.test(line))
        ? lines.map(escapeItem).join('\n')
        : lines.map(escapeLine).join('\\\n'),
    )
    .join('\n\n')
}

/** Stands for an option without text, which Markdown would not read as one. */
const BLANK_OPTION = '…'

const escapeOneLine = (text: string): string => escapeText(text.replace(/\s*\n\s*/g, ' '))

/** Formats front matter, with one line for each field of the lists named in `expanded`. */
export const formatFrontMatter = (
  fields: Readonly<Record<string, YamlData>>,
  expanded: readonly string[] = [],
): string => ['---', ...formatYamlFields(fields, expanded), '---'].join('\n')

/** Formats a section, without a final line break. It is the inverse of `parseMarkdownDocument`. */
export function formatSection(
  section: Pick<Section, 'id' | 'title'> & Partial<SectionText>,
  fields: Readonly<Record<string, YamlData>> = {},
): string {
  const {
    id,
    title,
    paragraphs = [],
    prompt = null,
    options = [],
    hints = [],
    reply = '',
    notes = '',
  } = section
  const formatOption = ({ text, reply, isChecked }: SectionText['options'][number]) =>
    `- [${isChecked ? 'x' : ' '}] ${escapeOneLine(text) || BLANK_OPTION}${reply === '' ? '' : `\n  ${escapeOneLine(reply)}`}`
  const heading = `## ${escapeOneLine(title)} {#${id}}`
  return [
    [heading, ...formatYamlFields(fields).map((line) => `> ${line}`)].join('\n'),
    ...paragraphs.map((paragraph) => escapeText(paragraph)),
    prompt === null ? '' : `### ${escapeOneLine(prompt)}`.trimEnd(),
    options.map(formatOption).join('\n'),
    hints.map((hint, i) => `${i + 1}. ${escapeOneLine(hint)}`).join('\n'),
    // A list here would be read as hints.
    escapeText(reply, { keepsLists: false }),
    notes === '' ? '' : `<!-- ${notes.replaceAll('-->', '→')} -->`,
  ]
    .filter((part) => part !== '')
    .join('\n\n')
}
