import { formatCitation } from './paper-sections.ts'
import { ATTACHED_SUFFIX, escapePattern } from './terms.ts'

/** A run of a step's text, without its markup. The text of a citation is in English, as in `Thesis §9.6`. */
export type MarkupSpan =
  | { readonly kind: 'plain' | 'bold' | 'italic' | 'code' | 'citation'; readonly text: string }
  | { readonly kind: 'link'; readonly text: string; readonly url: string }

/** Returns the source of a pattern for a citation in English or the active language, with `number` for its 0. */
const citationPattern = (example: string, number: string): string =>
  [example, formatCitation(example)]
    .map((text) => escapePattern(text).replaceAll(' ', ' ?').replace('0', number))
    .join('|')

const SECTION_NUMBER = '\\d+(?:\\.\\d+)*'

/** The source of a pattern for a figure of the paper, such as `Figure 2` or `图 2`. It has no groups. */
export const FIGURE_CITATION = citationPattern('Figure 0', '\\d+(?!\\.?\\d)')

const THESIS_CITATION = [
  citationPattern('Thesis §0', SECTION_NUMBER),
  // A shared lesson keeps its author's language. Without its prefix, the section would be taken for the paper's.
  `博士论文 ?§${SECTION_NUMBER}`,
  // The notation of older scenarios.
  '\\bD \\d+(?:\\.\\d+)+',
].join('|')

const MARKUP_PATTERN = new RegExp(
  [
    '\\\\(?<escaped>[*_])',
    '`(?<code>[^`]+)`',
    // Other schemes stay text, so that a link cannot run a script.
    '\\[(?<label>[^\\[\\]]+)\\]\\((?<url>#/[\\w/-]*|https://(?:[^\\s()]|\\([^\\s()]*\\))+)\\)',
    // No space follows full-width punctuation, so the next word would look like a suffix.
    `(?<bold>\\*\\*[^*]+\\*\\*(?:(?<![，。；：！？]\\*\\*)${ATTACHED_SUFFIX})?)`,
    '(?<!\\w)_(?<italic>[^_]+)_(?!\\w)',
    '(?<![\\w*])\\*(?<starred>[^\\s*](?:[^*]*[^\\s*])?)\\*(?![\\w*])',
    `(?<thesis>${THESIS_CITATION})`,
    `(?<figure>${FIGURE_CITATION})`,
    `§${SECTION_NUMBER}`,
  ].join('|'),
  'gu',
)

/**
 * Splits a step's text at its markup: `**bold**` with any attached suffix, `_italics_` or `*italics*` outside
 * words, code in backticks, `[links](https://…)` or `[links](#/learn)`, and citations such as `§5.4.2`, `Thesis §9.6`
 * and `Figure 2`. These do not nest. A backslash makes `*` and `_` literal. Anything else, including HTML, is plain
 * text.
 */
export function parseMarkup(text: string): MarkupSpan[] {
  const spans: MarkupSpan[] = []
  let end = 0
  for (const match of text.matchAll(MARKUP_PATTERN)) {
    spans.push({ kind: 'plain', text: text.slice(end, match.index) }, toSpan(match))
    end = match.index + match[0].length
  }
  spans.push({ kind: 'plain', text: text.slice(end) })
  return spans.filter((span) => span.text !== '')
}

function toSpan({ 0: markup, groups = {} }: RegExpExecArray): MarkupSpan {
  const { escaped, code, label = '', url, bold, starred, italic = starred, thesis, figure } = groups
  if (escaped !== undefined) return { kind: 'plain', text: escaped }
  if (code !== undefined) return { kind: 'code', text: code }
  if (url !== undefined) return { kind: 'link', text: label, url }
  if (bold !== undefined) return { kind: 'bold', text: bold.replaceAll('**', '') }
  if (italic !== undefined) return { kind: 'italic', text: italic }
  const prefix = thesis !== undefined ? 'Thesis §' : figure !== undefined ? 'Figure ' : '§'
  return { kind: 'citation', text: prefix + markup.match(SECTION_NUMBER)?.[0] }
}
