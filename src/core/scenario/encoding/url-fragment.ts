import { ByteReader, ByteWriter, DecodeError } from './bytes.ts'

/** How large a fragment `decodeUrlFragment` accepts. */
export interface FragmentLimits {
  /** In characters. */
  readonly length: number
  /** After decompression. */
  readonly payloadBytes: number
}

/** The limits of a link that is sent to someone. Version 1.0 opens no larger one. */
export const LINK_LIMITS: FragmentLimits = { length: 16_384, payloadBytes: 65_536 }
/**
 * The limits of any scenario, lesson or assignment that is opened, since it may come in a saved web page. They hold the
 * longest lesson, within Firefox's 1 MiB for a URL.
 */
export const WEB_PAGE_LIMITS: FragmentLimits = { length: 1_000_000, payloadBytes: 1_000_000 }

const PLAIN = 0
const DEFLATED = 1

/** The reason that `decodeUrlFragment` could not decode a URL fragment. */
export type UrlFragmentDecodeFailure = 'cut short' | 'newer version' | 'damaged' | 'too long'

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
  const bare = fragment.replace(/\s+/g, '').replace(/^#/, '')
  if (bare === '' || [prefix, `${prefix}0`, `${prefix}1`].includes(bare)) return 'cut short'
  const [, compression, text] = new RegExp(`^${prefix}(\\d{1,4})\\.([\\w-]*)[^\\w-]*$`).exec(bare) ?? []
  if (compression === undefined || text === undefined) return 'damaged'
  if (Number(compression) > DEFLATED) return 'newer version'
  const body = readBodyRestoringUnderscore(Number(compression), text, limits)
  if (typeof body === 'string' || Number(compression) === PLAIN) return body
  return (await inflate(body, limits.payloadBytes)) ?? 'damaged'
}

/** Markdown leaves a final underscore out of an automatic link. The checksum shows whether that is what is missing. */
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
    const expected = reader.uint32()
    const body = reader.rest()
    if (body.length < length) return 'cut short'
    const isIntact = body.length === length && decoded.whole && checksum(compression, body) === expected
    return isIntact ? body : 'damaged'
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    // Running out of bytes here means that the link was truncated within the header.
    return reader.atEnd ? 'cut short' : 'damaged'
  }
}

/** Returns how many characters the `data` of a fragment has when it is whole, judging by its start. Infinite if that is unreadable. */
export function getEncodedDataLength(data: string): number {
  try {
    const length = new ByteReader(fromBase64url(data.slice(0, 8))?.bytes ?? new Uint8Array()).varint()
    const headerLength = new ByteWriter().varint(length).uint32(0).toBytes().length
    return Math.ceil(((headerLength + length) * 8) / 6)
  } catch {
    return Infinity
  }
}

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'
const VALUES = new Map(Array.from(ALPHABET, (character, value) => [character, value]))

/** Encodes bytes as unpadded base64url (RFC 4648 §5), which needs no escaping in a URL. */
export function toBase64url(bytes: Uint8Array): string {
  let text = ''
  let pending = 0
  let bits = 0
  for (const byte of bytes) {
    pending = ((pending << 8) | byte) & 0x3fff
    bits += 8
    while (bits >= 6) {
      bits -= 6
      text += ALPHABET[(pending >> bits) & 63]
    }
  }
  return bits === 0 ? text : text + ALPHABET[(pending << (6 - bits)) & 63]
}

/**
 * Decodes unpadded base64url, or returns `null` on an invalid character. `whole` is false if it ends
 * mid-byte.
 */
export function fromBase64url(text: string): { bytes: Uint8Array<ArrayBuffer>; whole: boolean } | null {
  const bytes = new Uint8Array(Math.floor((text.length * 6) / 8))
  let pending = 0
  let bits = 0
  let length = 0
  for (const character of text) {
    const value = VALUES.get(character)
    if (value === undefined) return null
    pending = ((pending << 6) | value) & 0x3fff
    bits += 6
    if (bits < 8) continue
    bits -= 8
    bytes[length++] = (pending >> bits) & 0xff
  }
  return { bytes, whole: bits < 6 && (pending & ((1 << bits) - 1)) === 0 }
}

const POLYNOMIAL = 0xedb88320

/** Computes the CRC-32 used by gzip (ISO 3309). Pass a previous result as `before` to continue a checksum. */
export function crc32(bytes: Uint8Array, before = 0): number {
  let crc = ~before
  for (const byte of bytes) {
    crc ^= byte
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ POLYNOMIAL : crc >>> 1
  }
  return ~crc >>> 0
}

/**
 * The subset of `TransformStream` used here. It is declared locally so that this module needs no DOM or Node
 * types.
 */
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
  const all = new Uint8Array(length)
  let at = 0
  for (const chunk of chunks) {
    all.set(chunk, at)
    at += chunk.length
  }
  return all
}
