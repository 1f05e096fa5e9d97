import { DecodeUTF8, Gunzip } from 'fflate'
import { t } from '#core/i18n/translate.ts'
import type { TraceMapping } from '../normalize/conventions.ts'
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

/** The reason why the rest of a file is skipped. */
class ReadStopped extends Error {}

/**
 * Reads files as one merged trace. A file that is cut off or exceeds a limit is read up to that point: then
 * `isWhole` is false, and the reason comes first in `unreadable`. Rejects if a source does.
 */
export async function readTraceFiles(
  sources: readonly TraceByteSource[],
  { mapping = {}, onText, limits = LIMITS }: ReadOptions = {},
): Promise<{ readonly trace: ParsedTrace; readonly isWhole: boolean }> {
  const parser = new TraceParser(mapping)
  const stops: { file: number; offset: number; why: string }[] = []
  for (const [file, source] of sources.entries()) {
    parser.beginFile(source.name)
    let lines = 0
    let offset = 0
    const decoder = new DecodeUTF8((chunk) => {
      if (chunk === '') return
      let end = 0
      while (end < chunk.length && lines < limits.lines) {
        offset = lines
        end = chunk.indexOf('\n', end) + 1 || chunk.length
        if (chunk[end - 1] === '\n') lines++
      }
      const text = chunk.slice(0, end)
      parser.write(text)
      onText?.(text, file)
      if (end < chunk.length)
        throw new ReadStopped(
          t('Reading stopped at the limit of {limit, number} lines. Split the file.', {
            limit: limits.lines,
          }),
        )
    })
    try {
      for await (const bytes of expandIfGzip(source, limits.expandedBytes)) decoder.push(bytes)
    } catch (error) {
      if (!(error instanceof ReadStopped)) throw error
      stops.push({ file, offset, why: error.message })
    }
  }
  const trace = parser.end()
  const ends = stops.map(({ file, offset, why }) => ({
    line: (trace.files[file]?.firstLine ?? 1) + offset,
    why,
  }))
  return {
    trace: { ...trace, unreadable: [...ends, ...trace.unreadable] },
    isWhole: ends.length === 0,
  }
}

/** Yields a file's bytes, decompressed if they start with gzip's magic number (RFC 1952). */
async function* expandIfGzip({ open }: TraceByteSource, maxBytes: number): AsyncGenerator<Uint8Array> {
  const output: Uint8Array[] = []
  let size = 0
  const gunzip = new Gunzip((bytes) => {
    size += bytes.length
    output.push(bytes)
  })
  const expand = (bytes: Uint8Array, isLast: boolean) => {
    try {
      gunzip.push(bytes, isLast)
    } catch {
      throw new ReadStopped(t('The gzip data is truncated or corrupted here, so the rest was not read.'))
    }
    if (size <= maxBytes) return output.splice(0)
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
