const POLYNOMIAL = 0xedb88320

/** CRC-32 as in gzip (ISO 3309), continued from `before`. It detects every change within 32 consecutive bits. */
export function crc32(bytes: Uint8Array, before = 0): number {
  let crc = ~before
  for (const byte of bytes) {
    crc ^= byte
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ POLYNOMIAL : crc >>> 1
  }
  return ~crc >>> 0
}
