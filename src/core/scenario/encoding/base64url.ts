const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'
const VALUES_BY_CHARACTER = new Map(Array.from(ALPHABET, (character, value) => [character, value]))

/** Encodes bytes as unpadded base64url (RFC 4648 §5), which needs no escaping in a URL. */
export function toBase64url(bytes: Uint8Array): string {
  let text = ''
  // `pending` holds the bits that are not yet written. There are at most 12, so the 14-bit mask 0x3fff loses none.
  let pending = 0
  let pendingBitCount = 0
  for (const byte of bytes) {
    pending = ((pending << 8) | byte) & 0x3fff
    pendingBitCount += 8
    while (pendingBitCount >= 6) {
      pendingBitCount -= 6
      text += ALPHABET[(pending >> pendingBitCount) & 63]
    }
  }
  return pendingBitCount === 0 ? text : text + ALPHABET[(pending << (6 - pendingBitCount)) & 63]
}

/** Decodes unpadded base64url, or returns `null` on an invalid character. `whole` is false if it ends mid-byte. */
export function fromBase64url(text: string): { bytes: Uint8Array<ArrayBuffer>; whole: boolean } | null {
  const bytes = new Uint8Array(Math.floor((text.length * 6) / 8))
  // Each character adds 6 bits to `pending`, and every 8 of them become a byte.
  let pending = 0
  let pendingBitCount = 0
  let length = 0
  for (const character of text) {
    const value = VALUES_BY_CHARACTER.get(character)
    if (value === undefined) return null
    pending = ((pending << 6) | value) & 0x3fff
    pendingBitCount += 6
    if (pendingBitCount < 8) continue
    pendingBitCount -= 8
    bytes[length++] = (pending >> pendingBitCount) & 0xff
  }
  // Complete data leaves only padding: fewer than 6 bits, all of them zero.
  return { bytes, whole: pendingBitCount < 6 && (pending & ((1 << pendingBitCount) - 1)) === 0 }
}
