import { fromBase64url, toBase64url } from './base64url.ts'
import { ByteReader, ByteWriter, Unreadable } from './bytes.ts'
import { crc32 } from './crc.ts'
import { deflate, inflate } from './deflate.ts'

/**
 * Bytes as the part of an address from `#` on: a letter for what they hold, `1.` if they are deflated or `0.` if not, and
 * in base64url the length of the body, a checksum, and the body. The length tells a link that was cut short from one that
 * is damaged.
 */

const LONGEST_FRAGMENT = 16_384
const LONGEST_PAYLOAD = 65_536
const PLAIN = 0
const DEFLATED = 1

export type Torn = 'cut short' | 'newer version' | 'damaged' | 'too long'

export async function seal(letter: string, payload: Uint8Array<ArrayBuffer>): Promise<string> {
  const deflated = await deflate(payload)
  return deflated !== null && deflated.length < payload.length
    ? fragmentOf(letter, DEFLATED, deflated)
    : fragmentOf(letter, PLAIN, payload)
}

function fragmentOf(letter: string, codec: number, body: Uint8Array): string {
  const to = new ByteWriter().varint(body.length).uint32(checksum(codec, body))
  for (const byte of body) to.byte(byte)
  return `#${letter}${codec}.${toBase64url(to.done())}`
}

/** It includes the codec, so a link with the wrong one does not open as something else. */
const checksum = (codec: number, body: Uint8Array): number => crc32(body, crc32(Uint8Array.of(codec)))

/** What `seal` was given, despite white space in the text or punctuation after it; or what happened to it. */
export async function unseal(letter: string, fragment: string): Promise<Uint8Array | Torn> {
  if (fragment.length > LONGEST_FRAGMENT) return 'too long'
  const bare = fragment.replace(/\s+/g, '').replace(/^#/, '')
  if (bare === '' || [letter, `${letter}0`, `${letter}1`].includes(bare)) return 'cut short'
  const [, codec, text] = new RegExp(`^${letter}(\\d{1,4})\\.([\\w-]*)[^\\w-]*$`).exec(bare) ?? []
  if (codec === undefined || text === undefined) return 'damaged'
  if (Number(codec) > DEFLATED) return 'newer version'
  const body = open(Number(codec), text)
  if (typeof body === 'string' || Number(codec) === PLAIN) return body
  return (await inflate(body, LONGEST_PAYLOAD)) ?? 'damaged'
}

/** The body, if it is complete and undamaged. */
function open(codec: number, text: string): Uint8Array | Torn {
  const decoded = fromBase64url(text)
  if (decoded === null) return 'damaged'
  const from = new ByteReader(decoded.bytes)
  try {
    const length = from.varint()
    if (length > LONGEST_FRAGMENT) return 'damaged'
    const expected = from.uint32()
    const body = from.rest()
    if (body.length < length) return 'cut short'
    const sound = body.length === length && decoded.whole && checksum(codec, body) === expected
    return sound ? body : 'damaged'
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error
    // The text ends before its body begins.
    return from.atEnd ? 'cut short' : 'damaged'
  }
}
