import { fromBase64url, toBase64url } from './base64url.ts'
import { ByteReader, ByteWriter, DecodeError } from './bytes.ts'
import { crc32 } from './crc.ts'
import { deflate, inflate } from './deflate.ts'

const MAX_FRAGMENT_LENGTH = 16_384
const MAX_PAYLOAD_BYTES = 65_536
const PLAIN = 0
const DEFLATED = 1

/** The reason that `decodeUrlFragment` could not decode a URL fragment. */
export type FragmentDecodeFailure = 'cut short' | 'newer version' | 'damaged' | 'too long'

/**
 * Encodes bytes as the URL fragment `#<prefix><compression>.<data>`. `prefix` is a letter that identifies the
 * content, and `compression` is 1 for DEFLATE or 0 for none. `data` is the body's length, a CRC-32 and the
 * body, in base64url. The length distinguishes a truncated link from a corrupt one.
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

/** Covers the compression flag too, so that a corrupt flag is detected. */
const checksum = (compression: number, body: Uint8Array): number =>
  crc32(body, crc32(Uint8Array.of(compression)))

/**
 * Reverses `encodeUrlFragment`, ignoring whitespace and trailing punctuation. Returns the bytes or the reason
 * it failed.
 */
export async function decodeUrlFragment(
  prefix: string,
  fragment: string,
): Promise<Uint8Array | FragmentDecodeFailure> {
  if (fragment.length > MAX_FRAGMENT_LENGTH) return 'too long'
  const bare = fragment.replace(/\s+/g, '').replace(/^#/, '')
  if (bare === '' || [prefix, `${prefix}0`, `${prefix}1`].includes(bare)) return 'cut short'
  const [, compression, text] = new RegExp(`^${prefix}(\\d{1,4})\\.([\\w-]*)[^\\w-]*$`).exec(bare) ?? []
  if (compression === undefined || text === undefined) return 'damaged'
  if (Number(compression) > DEFLATED) return 'newer version'
  const body = readBody(Number(compression), text)
  if (typeof body === 'string' || Number(compression) === PLAIN) return body
  return (await inflate(body, MAX_PAYLOAD_BYTES)) ?? 'damaged'
}

/** Decodes the body and verifies its length and checksum. */
function readBody(compression: number, text: string): Uint8Array | FragmentDecodeFailure {
  const decoded = fromBase64url(text)
  if (decoded === null) return 'damaged'
  const reader = new ByteReader(decoded.bytes)
  try {
    const length = reader.varint()
    if (length > MAX_FRAGMENT_LENGTH) return 'damaged'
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
