import { Gunzip } from 'fflate'
import { createFileDecoder, describeKnownFormat, type FileDecoder } from '#core/base/file-text.ts'
import { t } from '#core/i18n/translate.ts'
import type { TraceMapping } from '../normalize/conventions.ts'
import { ArrayToLines } from './array-lines.ts'
import { type ParsedTrace, TraceParser } from './parser.ts'

/** A trace file as a stream of bytes, either plain text or gzip. */
export interface TraceByteSource {
  readonly name: string
  readonly open: () => AsyncIterable<Uint8Array> | Iterable<Uint8Array>
}

/** How much of each file is read. A small gzip file can expand a thousandfold. */
const LIMITS = { expandedBytes: 1e9, lines: 5e6 }
/** Compressed input is expanded in slices of this size, which bounds the size of each output chunk. */
const GZIP_SLICE_BYTES = 16_384

interface ReadOptions {
  readonly mapping?: TraceMapping
  /** Receives each chunk of text, with the index of its file. */
  readonly onText?: (text: string, file: number) => void
  readonly limits?: typeof LIMITS
}

/** Thrown to skip the rest of a file. Its message tells the user why. */
class ReadStopped extends Error {}

/** Where and why reading a file stopped early. */
interface EarlyStop {
  /** The 0-based index, within the file, of the last line that was read in whole or in part. */
  readonly lineOffset: number
  readonly why: string
}

/**
 * Reads files as one merged trace. A file that is cut off or exceeds a limit is read up to that point: then `isWhole`
 * is false, and the reason comes first in `unreadable`. The limits, on lines and on decompressed size, keep a huge file
 * from exhausting memory. Rejects if a source does.
 */
export async function readTraceFiles(
  sources: readonly TraceByteSource[],
  { mapping = {}, onText, limits = LIMITS }: ReadOptions = {},
): Promise<{ readonly trace: ParsedTrace; readonly isWhole: boolean }> {
  const parser = new TraceParser(mapping)
  const stops: (EarlyStop & { readonly file: number })[] = []
  for (const [file, source] of sources.entries()) {
    parser.beginFile(source.name)
    const stop = await streamText(source, limits, (text) => {
      parser.write(text)
      onText?.(text, file)
    })
    if (stop !== null) stops.push({ ...stop, file })
  }
  const trace = parser.end()
  const stopLines = stops.map(({ file, lineOffset, why }) => ({
    line: (trace.files[file]?.firstLine ?? 1) + lineOffset,
    why,
  }))
  return {
    trace: { ...trace, unreadable: [...stopLines, ...trace.unreadable] },
    isWhole: stopLines.length === 0,
  }
}

/** Passes a file's text to `onText` in chunks. Resolves to `null` if the file was read to its end. */
async function streamText(
  source: TraceByteSource,
  limits: typeof LIMITS,
  onText: (text: string) => void,
): Promise<EarlyStop | null> {
  let completeLines = 0
  let lineOffset = 0
  const take = (chunk: string) => {
    if (chunk === '') return
    // Find how much of the chunk is within the limit on lines.
    let end = 0
    while (end < chunk.length && completeLines < limits.lines) {
      lineOffset = completeLines
      const lineBreak = chunk.indexOf('\n', end)
      end = lineBreak === -1 ? chunk.length : lineBreak + 1
      if (lineBreak !== -1) completeLines++
    }
    onText(chunk.slice(0, end))
    if (end < chunk.length)
      throw new ReadStopped(
        t('Reading stopped at the limit of {limit, number} lines. Split the file.', {
          limit: limits.lines,
        }),
      )
  }
  const lines = new ArrayToLines()
  try {
    for await (const text of unifyLineEnds(decode(expandIfGzip(source, limits.expandedBytes))))
      take(lines.push(text))
    take(lines.end())
    return null
  } catch (error) {
    if (!(error instanceof ReadStopped)) throw error
    return { lineOffset, why: error.message }
  }
}

/**
 * Yields the text of a stream. An invalid byte becomes U+FFFD, since a program may log any bytes as a command.
 * @throws ReadStopped if the stream is in another format, such as ZIP.
 */
async function* decode(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  let decoder: FileDecoder | undefined
  for await (const bytes of chunks) {
    if (bytes.length === 0) continue
    const otherFormat = decoder === undefined ? describeKnownFormat(bytes) : null
    if (otherFormat !== null) throw new ReadStopped(otherFormat)
    decoder ??= createFileDecoder(bytes, { fatal: false })
    yield decoder.decode(bytes, { stream: true })
  }
  yield decoder?.decode() ?? ''
}

/** Yields the text with each CR LF or lone CR as LF, also where a chunk ends between the CR and the LF. */
async function* unifyLineEnds(chunks: AsyncIterable<string>): AsyncGenerator<string> {
  let followsReturn = false
  for await (const chunk of chunks) {
    if (chunk === '') continue
    yield (followsReturn ? chunk.replace(/^\n/, '') : chunk).replace(/\r\n?/g, '\n')
    followsReturn = chunk.endsWith('\r')
  }
}

/**
 * Yields a file's bytes, decompressed if they start with gzip's magic number (RFC 1952).
 * @throws ReadStopped if the gzip data is damaged or expands to more than `maxBytes`.
 */
async function* expandIfGzip({ open }: TraceByteSource, maxBytes: number): AsyncGenerator<Uint8Array> {
  const output: Uint8Array[] = []
  let expandedBytes = 0
  const gunzip = new Gunzip((bytes) => {
    expandedBytes += bytes.length
    output.push(bytes)
  })
  const expand = (bytes: Uint8Array, isLast: boolean) => {
    try {
      gunzip.push(bytes, isLast)
    } catch {
      throw new ReadStopped(t('The gzip data is truncated or corrupted here, so the rest was not read.'))
    }
    if (expandedBytes <= maxBytes) return output.splice(0)
    throw new ReadStopped(
      t(
        'Reading stopped because the file expands to more than {limit, number} MB. Decompress the file and try again.',
        {
          limit: maxBytes / 1e6,
        },
      ),
    )
  }
  let isGzip: boolean | undefined
  for await (const bytes of open()) {
    isGzip ??= bytes[0] === 0x1f && bytes[1] === 0x8b
    if (!isGzip) yield bytes
    else
      for (let at = 0; at < bytes.length; at += GZIP_SLICE_BYTES)
        yield* expand(bytes.subarray(at, at + GZIP_SLICE_BYTES), false)
  }
  if (isGzip) yield* expand(new Uint8Array(), true)
}
