// The one place where a file's bytes become text, for the page and the command line. A file is UTF-8 unless its byte
// order mark says UTF-16. No other encoding is guessed, since a wrong guess would garble the text without a word.

import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js'
import { t } from '../i18n/translate.ts'
import { locateInText } from './text-place.ts'

/** The part of the web API that is used here. `core` is compiled without the types of any platform. */
declare const TextDecoder: new (encoding: string, options: { fatal: boolean }) => FileDecoder

/** With `stream`, a character may continue in the next call's bytes. */
export interface FileDecoder {
  decode(bytes?: Uint8Array, options?: { stream: boolean }): string
}

/** The part of a browser's `File` that its readers need. */
export interface ReadableFile {
  readonly size: number
  arrayBuffer(): Promise<ArrayBuffer>
}

/** A file's text without its byte order mark, or a message for the user. `encoding` includes a file that is no text. */
export type FileText =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly cause: 'unreadable' | 'encoding'; readonly sentence: string }

/**
 * Creates the decoder for a file that starts with `firstBytes`.
 * @param fatal Whether an invalid byte throws. Otherwise it becomes U+FFFD.
 */
export const createFileDecoder = (firstBytes: Uint8Array, { fatal }: { fatal: boolean }): FileDecoder =>
  new TextDecoder(getBOMEncoding(firstBytes) ?? 'utf-8', { fatal })

/** Decodes a whole file. If any of it is invalid, the message names its format, or else quotes the place. */
export function decodeFileText(bytes: Uint8Array): FileText {
  const notText = describeBinaryFile(bytes)
  if (notText !== null) return { ok: false, cause: 'encoding', sentence: notText }
  try {
    const text = createFileDecoder(bytes, { fatal: true }).decode(bytes)
    return WIDE_CHARACTERS.test(text) ? rejectEncoding(text, 0) : { ok: true, text }
  } catch {
    const garbled = createFileDecoder(bytes, { fatal: false }).decode(bytes)
    return rejectEncoding(garbled, garbled.indexOf('\ufffd'))
  }
}

function rejectEncoding(garbled: string, offset: number): FileText {
  const sentence = t(
    /* id: fileNotUtf8 */ 'This file is not UTF-8 text: line {line} reads “{excerpt}”. Save it as UTF-8 and try again.',
    locateInText(garbled, offset),
  )
  return { ok: false, cause: 'encoding', sentence }
}

/** How much of a file's start decides whether it is text. */
const SNIFFED_BYTES = 2000
/** Matches the start of a text in UTF-32, or in UTF-16 without a byte order mark: zeros pad its characters. */
const WIDE_CHARACTERS = /^\ufffd{0,2}\0{0,3}\ufffd{0,2}(?:\0{0,3}[\t-\r -~]\0{1,3}){4}/
/** Matches the first bytes, read as Latin-1, of a PNG, JPEG, GIF, WebP, HEIC or AVIF image. */
const IMAGE_SIGNATURE = /^(?:\x89PNG|\xff\xd8\xff|GIF8[79]a|RIFF.{4}WEBP|.{4}ftyp(?:heic|avif))/s

/** Says what a file is if its first bytes show that it is not text in any encoding. Otherwise returns `null`. */
export function describeBinaryFile(bytes: Uint8Array): string | null {
  const start = bytes.subarray(0, SNIFFED_BYTES)
  const text = createFileDecoder(start, { fatal: false }).decode(start)
  // Zeros are the sign of binary data, but a stray one in a valid text is not enough.
  const hasZeros = text.includes('\0\0') || (text.includes('\0') && text.includes('\ufffd'))
  const isBinary = hasZeros && !WIDE_CHARACTERS.test(text)
  return describeKnownFormat(start) ?? (isBinary ? t('This file is not a text file.') : null)
}

/** Like `describeBinaryFile`, but only for the formats that people are likely to choose by mistake. */
export function describeKnownFormat(bytes: Uint8Array): string | null {
  const signature = String.fromCharCode(...bytes.subarray(0, SNIFFED_BYTES))
  if (signature.startsWith('%PDF-')) return t('This file is a PDF document, not a text file.')
  if (IMAGE_SIGNATURE.test(signature)) return t('This file is an image, not a text file.')
  if (signature.startsWith('PK\x03\x04'))
    // Each of these documents is a ZIP file too, which it would not help to extract.
    return /\[Content_Types\]\.xml|_rels\/|docProps\/|vnd\.oasis\.opendocument/.test(signature)
      ? t('This file is an office document, not a text file.')
      : t('This file is a ZIP archive. Extract it, and choose the files inside.')
  return null
}

/** A little less than the longest string that a browser can hold. Most kinds of file have a lower limit. */
const MAX_TEXT_FILE_BYTES = 500_000_000

/** Says that a file is over a limit. Both are in bytes. */
export const describeLargeFile = (size: number, limit: number): string =>
  t('This file is too large: it is {size, number} MB, and the limit is {limit, number} MB.', {
    size: Math.ceil(size / 1e5) / 10,
    limit: limit / 1e6,
  })

/** Reads and decodes a file that the user chose or dropped. Never rejects. */
export async function readFileText(file: ReadableFile): Promise<FileText> {
  if (file.size > MAX_TEXT_FILE_BYTES)
    return { ok: false, cause: 'unreadable', sentence: describeLargeFile(file.size, MAX_TEXT_FILE_BYTES) }
  return file
    .arrayBuffer()
    .then((buffer) => decodeFileText(new Uint8Array(buffer)))
    .catch(() => ({ ok: false, cause: 'unreadable', sentence: t('This file could not be read.') }))
}
