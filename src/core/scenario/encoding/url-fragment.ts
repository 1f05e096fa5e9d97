// Packs bytes into the fragment of a URL and unpacks them, so that a link can carry a whole scenario, lesson or
// assignment. The bytes are compressed, given a length and a checksum, and written as base64url.

import { fromBase64url, toBase64url } from './base64url.ts'
import { ByteReader, ByteWriter, DecodeError } from './bytes.ts'
import { type FragmentLimits, LINK_LIMITS } from './fragment-size.ts'

// The values of a fragment's compression flag.
const PLAIN = 0
const DEFLATED = 1

/** The reason that `decodeUrlFragment` could not decode a URL fragment. */
type UrlFragmentDecodeFailure = 'cut short' | 'newer version' | 'damaged' | 'too long'

/**
 * Encodes bytes as the URL fragment `#<prefix><compression>.<data>`:
 * - `prefix` is a letter that identifies the kind of content.
 * - `compression` is 1 for DEFLATE or 0 for none.
 * - `data` is base64url. It starts with a length and a CRC-32, which reveal truncated and corrupt links.
 */
export async function encodeUrlFragment(prefix: string, payload: Uint8Array<ArrayBuffer>): Promise<string> {
  const deflated = await deflate(payload)
  return deflated !== null && deflated.length < payload.length
    ? formatFragment(prefix, DEFLATED, deflated)
    : formatFragment(prefix, PLAIN, payload)
}

function formatFragment(prefix: string, compression: number, body: Uint8Array): string {
  const writer = new ByteWriter().varint(body.length).uint32(checksum(compression, body))
  for (const byte of body) writer.byte(byte)
  return `#${prefix}${compression}.${toBase64url(writer.toBytes())}`
}

/** Returns the CRC-32 of the compression flag followed by the body. */
const checksum = (compression: number, body: Uint8Array): number =>
  crc32(body, crc32(Uint8Array.of(compression)))

/**
 * Reverses `encodeUrlFragment`, ignoring whitespace and trailing punctuation. Returns the bytes or the reason
 * it failed.
 */
export async function decodeUrlFragment(
  prefix: string,
  fragment: string,
  limits = LINK_LIMITS,
): Promise<Uint8Array | UrlFragmentDecodeFailure> {
  if (fragment.length > limits.length) return 'too long'
  const stripped = fragment.replace(/\s+/g, '').replace(/^#/, '')
  // A fragment that ends before the dot was truncated.
  if (stripped === '' || [prefix, `${prefix}0`, `${prefix}1`].includes(stripped)) return 'cut short'
  // Match `<prefix><compression>.<data>`, followed by any punctuation.
  const [, compression, text] = new RegExp(`^${prefix}(\\d{1,4})\\.([\\w-]*)[^\\w-]*$`).exec(stripped) ?? []
  if (compression === undefined || text === undefined) return 'damaged'
  if (Number(compression) > DEFLATED) return 'newer version'
  const body = readBodyRestoringUnderscore(Number(compression), text, limits)
  // A string is the reason for a failure.
  if (typeof body === 'string' || Number(compression) === PLAIN) return body
  return (await inflate(body, limits.payloadBytes)) ?? 'damaged'
}

/**
 * Like `readBody`, but retries truncated data with an underscore appended, because Markdown leaves a final underscore
 * out of an automatic link. The checksum shows whether the underscore was all that was missing.
 */
function readBodyRestoringUnderscore(
  compression: number,
  text: string,
  limits: FragmentLimits,
): Uint8Array | UrlFragmentDecodeFailure {
  const body = readBody(compression, text, limits)
  if (body !== 'cut short') return body
  const restored = readBody(compression, `${text}_`, limits)
  return typeof restored === 'string' ? 'cut short' : restored
}

/**
 * Decodes the data in a URL fragment and verifies its length and checksum. Returns the bytes or the reason
 * for failure.
 */
function readBody(
  compression: number,
  text: string,
  limits: FragmentLimits,
): Uint8Array | UrlFragmentDecodeFailure {
  const decoded = fromBase64url(text)
  if (decoded === null) return 'damaged'
  const reader = new ByteReader(decoded.bytes)
  try {
    const length = reader.varint()
    if (length > limits.length) return 'damaged'
    const expectedChecksum = reader.uint32()
    const body = reader.rest()
    if (body.length < length) return 'cut short'
    const isIntact =
      body.length === length && decoded.whole && checksum(compression, body) === expectedChecksum
    return isIntact ? body : 'damaged'
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    // Running out of bytes here means that the link was truncated within the header.
    return reader.atEnd ? 'cut short' : 'damaged'
  }
}

const POLYNOMIAL = 0xedb88320

/** Computes the CRC-32 used by gzip (ISO 3309). Pass a previous result as `previousCrc` to continue a checksum. */
export function crc32(bytes: Uint8Array, previousCrc = 0): number {
  let crc = ~previousCrc
  for (const byte of bytes) {
    crc ^= byte
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ POLYNOMIAL : crc >>> 1
  }
  return ~crc >>> 0
}

/** The subset of `TransformStream` used here. It is declared locally so that this module needs no DOM or Node types. */
interface Transform {
  readonly writable: {
    getWriter(): { write(chunk: Uint8Array): Promise<void>; close(): Promise<void> }
  }
  readonly readable: {
    getReader(): {
      read(): Promise<{ readonly done: boolean; readonly value?: Uint8Array }>
      cancel(): Promise<void>
    }
  }
}
declare const CompressionStream: new (format: 'deflate-raw') => Transform
declare const DecompressionStream: new (format: 'deflate-raw') => Transform

/** Compresses bytes with raw DEFLATE (RFC 1951). Resolves to `null` if compression fails. */
export const deflate = (bytes: Uint8Array): Promise<Uint8Array | null> =>
  pipeThrough(new CompressionStream('deflate-raw'), bytes, Infinity)

/** Decompresses raw DEFLATE data. Resolves to `null` if it is corrupt or expands beyond `maxBytes`. */
export const inflate = (bytes: Uint8Array, maxBytes: number): Promise<Uint8Array | null> =>
  pipeThrough(new DecompressionStream('deflate-raw'), bytes, maxBytes)

/**
 * Passes bytes through a compression or decompression stream. Resolves to `null` if the stream fails or its
 * output exceeds the size limit.
 */
async function pipeThrough(
  stream: Transform,
  bytes: Uint8Array,
  maxBytes: number,
): Promise<Uint8Array | null> {
  const writer = stream.writable.getWriter()
  const reader = stream.readable.getReader()
  const written = writer.write(bytes).then(() => writer.close())
  written.catch(() => {}) // The reader gets the same error.
  const chunks: Uint8Array[] = []
  let length = 0
  try {
    for (;;) {
      const { done, value } = await reader.read()
      if (done || value === undefined) return concatenate(chunks, length)
      length += value.length
      if (length > maxBytes) {
        await reader.cancel()
        return null
      }
      chunks.push(value)
    }
  } catch {
    return null
  }
}

function concatenate(chunks: readonly Uint8Array[], length: number): Uint8Array {
  const joined = new Uint8Array(length)
  let offset = 0
  for (const chunk of chunks) {
    joined.set(chunk, offset)
    offset += chunk.length
  }
  return joined
}
