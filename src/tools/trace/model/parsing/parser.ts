// Each line is offered to the readers of all supported formats until one of them understands a line, which decides the
// format. A line that cannot be read is skipped and listed for the user. At the end, the lines are normalized. Several
// files can be merged into one trace, whose line numbers run on from one file to the next.

import { range } from 'd3-array'
import { t } from '#core/i18n/translate.ts'
import { MAX_TRACE_SERVERS } from '../events/event.ts'
import type {
  LineParseResult,
  NumberedTraceLine,
  ParsedTraceLine,
  RawTraceMessage,
  TraceLineReader,
  TraceMessage,
} from '../events/parsed-line.ts'
import { TRACE_FORMATS } from '../formats/formats.ts'
import type { TraceMapping } from '../normalize/conventions.ts'
import { type NormalizedTrace, normalizeTrace } from '../normalize/normalize.ts'

/** A normalized trace, read from one file or from several merged ones. */
export interface ParsedTrace extends NormalizedTrace {
  readonly format: keyof typeof TRACE_FORMATS
  /** Each file, with the number that its first line has in the merged trace. */
  readonly files: readonly { readonly name: string; readonly firstLine: number }[]
  readonly unreadable: readonly UnreadableLine[]
}

/** A trace line that could not be parsed: its 1-based number and a user-facing reason. */
export interface UnreadableLine {
  readonly line: number
  readonly why: string
}

/** Converts a line number of a merged trace to a file name and the line number in that file. */
export function locateTraceLine({ files }: Pick<ParsedTrace, 'files'>, line: number) {
  const { name = '', firstLine = 1 } = files.findLast((file) => file.firstLine <= line) ?? {}
  return { file: name, line: line - firstLine + 1 }
}

/** Lists the numbers of a line and of the two on each side of it, as far as they belong to the same file. */
export const listLinesAround = (trace: Pick<ParsedTrace, 'files'>, line: number): number[] =>
  range(line - 2, line + 3).filter(
    (near) => locateTraceLine(trace, near).file === locateTraceLine(trace, line).file,
  )

/** Longer lines are skipped without being kept in memory. */
const MAX_LINE_LENGTH = 10_000_000
/** An upper bound on terms and indexes. Larger numbers come from corrupt lines. */
const MAX_TERM_OR_INDEX = 1e12
/** What journald, Docker or `go test` puts before a line's JSON, such as `Jan 01 10:00:01 host etcd[7]: `. */
const LOGGER_PREFIX = /^[^"{]*\s(?=\{\s*")/
// biome-ignore lint/suspicious/noControlCharactersInRegex: a terminal's color code starts with the escape character.
const COLOR_CODE = /\x1b\[[\d;]*m/g
const NOT_UTF_8 = { why: t('The line is not UTF-8 text. Save the file as UTF-8.') }
const UNKNOWN_FORMAT = { why: t('The line is neither a JSON object nor in a known log format.') }

interface FormatReader {
  readonly format: ParsedTrace['format']
  readonly reader: TraceLineReader
  /** For a text log: the lines so far that are unreadable if the trace turns out to be one. Most others are unrelated. */
  readonly unreadable: UnreadableLine[]
}

/** A streaming trace parser that detects the format. Call `write` with each chunk of text, then `end`. */
export class TraceParser {
  private readonly mapping: TraceMapping
  private readonly lines: NumberedTraceLine<TraceMessage | RawTraceMessage>[] = []
  private unreadable: UnreadableLine[] = []
  private readonly files: { name: string; firstLine: number }[] = []
  private readonly serverNames = new Set<string>()
  /** The servers whose latest line could not be read. */
  private readonly serversAfterGap = new Set<string>()
  /** One reader per format, until the format is detected. */
  private readers: FormatReader[] = Object.entries(TRACE_FORMATS).map(([format, Reader]) => ({
    format: format as ParsedTrace['format'],
    reader: new Reader(),
    unreadable: [],
  }))
  /** The number of the latest line, counting from 1. */
  private lineNumber = 0
  /** The incomplete last line of the previous chunk. */
  private partialLine = ''

  /** `mapping` overrides the conventions that would be inferred. */
  constructor(mapping: TraceMapping = {}) {
    this.mapping = mapping
  }

  /** Starts the next file of a merged trace. Line numbers continue from the previous file. */
  beginFile(name: string): void {
    this.finishFile()
    this.files.push({ name, firstLine: this.lineNumber + 1 })
  }

  /** Parses the next chunk, which may end in the middle of a line. */
  write(chunk: string): void {
    for (const [i, piece] of chunk.split('\n').entries()) {
      if (i > 0) this.finishLine()
      if (this.partialLine.length <= MAX_LINE_LENGTH) this.partialLine += piece
    }
  }

  /** Finishes parsing, then infers the conventions and normalizes the trace. */
  end(): ParsedTrace {
    this.finishFile()
    const seen = this.readers.find(({ reader }) => reader.hasSeenFormat)
    if (seen !== undefined) this.settleFormat(seen)
    const { files, unreadable } = this
    const format = this.readers[0]?.format ?? 'native'
    const isNative = format === 'native'
    return { ...normalizeTrace(this.lines, this.mapping, isNative), format, files, unreadable }
  }

  /** Parses one line, given as text or as a parsed JSON object. */
  take(line: string | object): void {
    this.lineNumber++
    if (typeof line === 'string' && line.length > MAX_LINE_LENGTH)
      return this.skip(
        t('The line is longer than {limit, number} characters.', { limit: MAX_LINE_LENGTH }),
        findServerNames(line),
      )
    const content = typeof line === 'string' ? readContent(line) : line
    const parsed = content === '' ? null : this.readLine(content)
    if (parsed === null) return
    if ('why' in parsed)
      return this.skip(parsed.why, typeof content === 'string' ? findServerNames(content) : [])
    const { node } = parsed
    // Different names can be garbled alike, which would merge their servers.
    if (node.includes('\ufffd')) return this.skip(NOT_UTF_8.why, [])
    if (!hasValidNumbers(parsed))
      return this.skip(t('A term or index on this line is not an integer or is too large.'), [node])
    if (!this.serverNames.has(node) && this.serverNames.size === MAX_TRACE_SERVERS)
      return this.skip(
        t(/* id: traceServerLimit */ 'A trace can include at most {limit} servers.', {
          limit: MAX_TRACE_SERVERS,
        }),
        [],
      )
    const replaced = parsed.replacesPrevious ? this.removeLastLine(node) : undefined
    const followsGap = this.serversAfterGap.delete(node) || parsed.followsGap || replaced?.followsGap || false
    this.serverNames.add(node)
    this.lines.push(Object.assign(parsed, { line: this.lineNumber, followsGap }))
  }

  private removeLastLine(node: string) {
    const index = this.lines.findLastIndex((line) => line.node === node)
    return index < 0 ? undefined : this.lines.splice(index, 1)[0]
  }

  /** Lists the current line as unreadable. `servers` are those that may have written it. */
  private skip(why: string, servers: readonly string[]): void {
    this.unreadable.push({ line: this.lineNumber, why })
    for (const server of servers) this.serversAfterGap.add(server)
  }

  private finishLine(): void {
    this.take(this.partialLine)
    this.partialLine = ''
  }

  /**
   * Parses a file's last line if it has no line break. A program that is killed can leave unfinished JSON there, so
   * such a line counts as empty rather than as an error, provided that an earlier line was understood.
   */
  private finishFile(): void {
    const lastLine = this.partialLine
    if (lastLine === '') return
    const isUnfinished =
      lastLine.startsWith('{') && lastLine.length <= MAX_LINE_LENGTH && !parseJsonObject(lastLine)
    if (isUnfinished && this.lines.length > 0) this.partialLine = ''
    this.finishLine()
  }

  /**
   * Offers a line to each remaining reader, and returns the first event that one of them finds in it. Otherwise returns
   * the first reader's error, or `null` if the detected format ignores the line.
   */
  private readLine(content: string | object): LineParseResult {
    const isFormatKnown = this.readers.length === 1
    let firstError: LineParseResult = null
    for (const candidate of this.readers) {
      const parsed = readWith(candidate.reader, content)
      if (parsed === undefined) continue
      if (isFormatKnown) return parsed
      if (parsed === null) continue
      if ('node' in parsed) {
        this.settleFormat(candidate)
        return parsed
      }
      if (candidate.reader.text === undefined) firstError ??= parsed
      else candidate.unreadable.push({ line: this.lineNumber, why: parsed.why })
    }
    // UTF-16 without a byte order mark has a zero byte beside each ASCII character.
    return firstError ?? (typeof content === 'string' && content.includes('\0') ? NOT_UTF_8 : UNKNOWN_FORMAT)
  }

  /** Keeps only the first reader that understands a line. */
  private settleFormat(detected: FormatReader): void {
    if (this.readers.length === 1) return
    this.readers = [detected]
    if (detected.reader.text !== undefined) this.unreadable = detected.unreadable
  }
}

/** Returns a line's JSON object or, if it has none, its text. Either is without a terminal's colors. */
function readContent(line: string): string | object {
  const text = line.replace(COLOR_CODE, '').trim()
  return parseJsonObject(text.replace(LOGGER_PREFIX, '')) ?? text
}

/** Passes a line to a reader. Returns `undefined` if the reader's format has no such lines, as text or as JSON. */
function readWith(reader: TraceLineReader, content: string | object): LineParseResult | undefined {
  try {
    return typeof content === 'string' ? reader.text?.(content) : reader.json?.(content)
  } catch (error) {
    // `JSON.parse` accepts nesting that overflows the stack in `JSON.stringify`. Firefox calls that an InternalError.
    if (error instanceof Error && ['RangeError', 'InternalError'].includes(error.name))
      return { why: t('A value on this line is too large or too deeply nested.') }
    throw error
  }
}

const hasValidNumbers = ({ state: { term, commit, log, snapshot }, index }: ParsedTraceLine): boolean =>
  [term, commit, log?.from, snapshot?.index, index].every(
    (value) => Number.isInteger(value ?? 0) && Math.abs(value ?? 0) <= MAX_TERM_OR_INDEX,
  )

/** Finds each `"node":3` or `"node": "s3"` in a damaged line. There can be several if two writers mixed their lines. */
const findServerNames = (text: string): string[] =>
  [...text.matchAll(/"node": ?"?([^",}]{1,100})/g)].map(([, name = '']) => name)

const STRING_OR_LONG_INTEGER = /"[^"\\]*(?:\\.[^"\\]*)*(?:"|$)|(?<![\w.+-])-?\d{16,}(?![\w.])/g

/** A 64-bit ID or command would be rounded, and could then equal another. Readers take a number from a string too. */
const quoteIfUnsafe = (token: string): string =>
  token.startsWith('"') || Number.isSafeInteger(Number(token)) ? token : `"${token}"`

function parseJsonObject(text: string): object | null {
  if (!text.startsWith('{')) return null
  try {
    return JSON.parse(/\d{16}/.test(text) ? text.replace(STRING_OR_LONG_INTEGER, quoteIfUnsafe) : text)
  } catch {
    return null
  }
}
