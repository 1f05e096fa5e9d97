// A Chinese keyboard types `》` for `>`, and a word processor puts a non-breaking space in `90 ms`. This file rewrites
// such syntax as an author types or opens a lesson. The parser does not, so links and saved lessons keep their meaning.

import { foldTyped } from '#core/base/fold-typed.ts'
import { STEP_FIELD_NAMES } from './fields.ts'

/** A longer line, such as an image's data, is left alone. Bounds the time that the patterns take. */
const MAX_LINE_LENGTH = 2000

/**
 * Folds the syntax of a lesson to ASCII, and adds the space that `##Title` and `at:90 ms` lack. Prose, code, names and
 * the keys and values of commands stay as they are, and so does each line's number.
 * @param text Its lines end with `\n`.
 */
export function foldLessonSyntax(text: string): string {
  let block: OpenBlock | null = null
  let isAtTop = true
  let isBelowHeading = false
  return text
    .split('\n')
    .map((line) => {
      if (line.length > MAX_LINE_LENGTH) return line
      const folded = foldTyped(line)
      if (block?.end.test(folded)) {
        const { end, isQuote } = block
        block = null
        // The line that ends a step's fields is not one of them.
        if (!isQuote) return foldMatch(line, end)
      }
      if (block !== null) return block.foldLine(line)
      if (folded.trim() === '') return folded
      block = openBlock(line, isAtTop, isBelowHeading)
      isAtTop = false
      isBelowHeading = HEADING_MARK.test(folded)
      return block?.isQuote ? block.foldLine(line) : foldMarks(line)
    })
    .join('\n')
}

/** Lines that are not ordinary Markdown: front matter, a fenced block, a step's fields or speaker notes. */
interface OpenBlock {
  /** Matches the folded line that ends the block. */
  readonly end: RegExp
  readonly foldLine: (line: string) => string
  /** Whether the block is a step's fields, which have no delimiters. */
  readonly isQuote?: boolean
}

// These patterns are matched against folded lines.
const RULE = /^--- *$/
const FENCE = /^ {0,3}(`{3,}(?!.*`)|~{3,}) *(\w*) */
const HEADING_MARK = /^ {0,3}(?:#{1,3} +|#{2,3}(?=[^#]))/
const HEADING_ID = /\{#[\w-]+\} *$/
const CHECKBOX = /^[-*] *\[[ xX]\](?: +|(?=[^(]))/
const LIST_MARK = /^ *(?:[-*]|\d+\.) +/
const NOTES_START = /^ {0,3}<!--/
const NOTES_END = /--> *$/
const QUOTE_MARK = /^ {0,3}> ?/
const KNOWN_FIELD = new RegExp(`^ {0,3}> *(?:${STEP_FIELD_NAMES.join('|')}) *:`)
/** Also matches a field with a capital or without its colon, so that the parser reports the mistake. */
const ANY_FIELD = new RegExp(`^ {0,3}> *(?:[a-z]\\w* *:|(?:${STEP_FIELD_NAMES.join('|')}) )`, 'i')

/** Returns the block that a line starts, if any. */
function openBlock(line: string, isAtTop: boolean, isBelowHeading: boolean): OpenBlock | null {
  const folded = foldTyped(line)
  if (isAtTop && RULE.test(folded)) return { end: RULE, foldLine: createYamlFolder() }
  if (folded.includes('<!--') && !folded.includes('-->') && NOTES_START.test(folded.trimStart()))
    return { end: /-->/, foldLine: (notes) => notes }
  const [, fence, language] = FENCE.exec(folded) ?? []
  if (fence !== undefined) {
    const isYaml = language === 'scenario' || language === 'include'
    return { end: new RegExp(`^ {0,3}${fence}+ *$`), foldLine: isYaml ? createYamlFolder() : (code) => code }
  }
  if (!(isBelowHeading ? ANY_FIELD : KNOWN_FIELD).test(folded)) return null
  const foldYaml = createYamlFolder()
  const foldLine = (field: string) => {
    const [mark = ''] = QUOTE_MARK.exec(foldTyped(field)) ?? []
    return mark + foldYaml(field.slice(mark.length))
  }
  return { end: /^(?! {0,3}>)/, foldLine, isQuote: true }
}

/** Folds the part of a line that `pattern` matches once it is folded. */
function foldMatch(line: string, pattern: RegExp, rewrite = (match: string) => match): string {
  const match = pattern.exec(foldTyped(line))
  if (match === null) return line
  return line.slice(0, match.index) + rewrite(match[0]) + line.slice(match.index + match[0].length)
}

/** Folds the marks that give a line of Markdown its role. */
function foldMarks(line: string): string {
  const folded = foldTyped(line)
  const endWithSpace = (mark: string) => mark.replace(/(?<! )$/, ' ')
  if (HEADING_MARK.test(folded)) return foldMatch(foldMatch(line, HEADING_MARK, endWithSpace), HEADING_ID)
  if (NOTES_START.test(folded)) return foldMatch(foldMatch(line, NOTES_START), NOTES_END)
  if (FENCE.test(folded)) return foldMatch(line, FENCE)
  if (RULE.test(folded)) return folded
  if (!CHECKBOX.test(folded)) return foldMatch(line, LIST_MARK)
  return foldMatch(line, CHECKBOX, (mark) => endWithSpace(mark.replace(/^(.)\[/, '$1 [')))
}

/** The fields whose values, and all that is nested in them, are the author's own words. */
const TEXT_FIELDS =
  'title|description|author|course|image|thumbnail|misconception|topics|keywords|sources|teaches|id|from|name|text|question|reply|options|data|replies'
/** A line's indentation and dashes, and then its key, which is a name or a time, if it has one. */
const YAML_KEY = /^((?: *- +)* *)(?:([\w.+ -]+?) *:(?!=))?/
/** The author's own words in the value of any other field. */
const OWN_WORDS = new RegExp(
  [
    String.raw`(?<=\b(?:${TEXT_FIELDS}):|["']| #|(?:site|place)\S* ).*`, // the rest of the line
    String.raw`(?<=\b(?:get|del|delete|increment) +|\b(?:put|set) +(?:\S+ +)?|\bcas +(?:\S+ +){0,2})\S+`, // arguments
    String.raw`(?<!\S)\S+ *(?::?=|←|<-) *\S+`, // an assignment
  ].join('|'),
  'gi',
)

/** Returns a function that folds the lines of one block of YAML, which it must be given in order. */
function createYamlFolder(): (line: string) => string {
  // The column of the key, while the lines belong to one of `TEXT_FIELDS`.
  let textColumn = Infinity
  return (line) => {
    const folded = foldTyped(line)
    const column = folded.search(/[^ ]|$/)
    const isItemOfText = column === textColumn && folded.startsWith('- ', column)
    if (column > textColumn || isItemOfText) return line
    if (folded.trim() === '') return folded
    const [start = '', indentation = '', key] = YAML_KEY.exec(folded) ?? []
    const isText = new RegExp(`^(?:${TEXT_FIELDS})$`).test(key ?? '')
    textColumn = isText ? indentation.length : Infinity
    const value = line.slice(start.length)
    const foldedValue = isText ? foldMatch(value, /^ */) : foldValue(value)
    return start + (key !== undefined && /^\S/.test(foldedValue) ? ' ' : '') + foldedValue
  }
}

/** Folds a value, apart from `OWN_WORDS`. A full-width colon includes its space, and YAML needs that space. */
function foldValue(value: string): string {
  const foldPart = (part: string) => foldTyped(part.replace(/：(?=\S)/g, ': '))
  let result = ''
  let end = 0
  for (const { 0: words, index } of foldTyped(value).matchAll(OWN_WORDS)) {
    result += foldPart(value.slice(end, index)) + value.slice(index, index + words.length)
    end = index + words.length
  }
  return result + foldPart(value.slice(end))
}
