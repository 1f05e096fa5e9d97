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
