// Writes and reads the numbers and text that make up the binary data of a share URL. Most numbers are varints: seven
// bits per byte, lowest first, with the high bit set on every byte but the last. For example, 300 is `AC 02`.

/** Thrown when the binary data in a share URL cannot be decoded. */
export class DecodeError extends Error {
  /** `newer` if a later version of the app may have written the data, and `broken` if it is malformed. */
  readonly reason: 'newer' | 'broken'

  constructor(reason: 'newer' | 'broken') {
    super(reason)
    this.reason = reason
  }
}

/** Builds the binary data of a share URL. Varints are unsigned LEB128, and fixed-size integers are little-endian. */
export class ByteWriter {
  private readonly bytes: number[] = []

  byte(value: number): this {
    this.bytes.push(value & 0xff)
    return this
  }

  varint(value: number): this {
    // This divides instead of shifting, because JavaScript's shifts would cut the value to 32 bits.
    let remaining = value
    while (remaining >= 0x80) {
      this.bytes.push((remaining % 0x80) + 0x80)
      remaining = Math.floor(remaining / 0x80)
    }
    this.bytes.push(remaining)
    return this
  }

  uint32(value: number): this {
    return this.byte(value)
      .byte(value >>> 8)
      .byte(value >>> 16)
      .byte(value >>> 24)
  }

  /** Writes a time in µs. To save space, the low bit selects the unit: 0 for whole milliseconds, and 1 for µs. */
  time(value: number): this {
    return this.varint(value % 1000 === 0 ? (value / 1000) * 2 : value * 2 + 1)
  }

  /** Writes a length followed by one varint per code point, so an ASCII character takes one byte. */
  text(value: string): this {
    const codePoints = Array.from(value, (character) => character.codePointAt(0) as number)
    this.varint(codePoints.length)
    for (const codePoint of codePoints) this.varint(codePoint)
    return this
  }

  toBytes(): Uint8Array<ArrayBuffer> {
    return Uint8Array.from(this.bytes)
  }
}

/** Reads data written by `ByteWriter`. Its methods throw `DecodeError` on truncated or malformed input. */
export class ByteReader {
  private readonly bytes: Uint8Array
  private offset = 0

  constructor(bytes: Uint8Array) {
    this.bytes = bytes
  }

  get atEnd(): boolean {
    return this.offset >= this.bytes.length
  }

  /** Returns a copy of the unread bytes. */
  rest(): Uint8Array<ArrayBuffer> {
    return this.bytes.slice(this.offset)
  }

  byte(): number {
    const value = this.bytes[this.offset++]
    if (value === undefined) throw new DecodeError('broken')
    return value
  }

  varint(): number {
    let value = 0
    let scale = 1
    for (;;) {
      const byte = this.byte()
      value += (byte & 0x7f) * scale
      if (value > Number.MAX_SAFE_INTEGER) throw new DecodeError('broken')
      if (byte < 0x80) return value
      scale *= 0x80
    }
  }

  uint32(): number {
    const low = this.byte() | (this.byte() << 8) | (this.byte() << 16)
    return (low | (this.byte() << 24)) >>> 0
  }

  /** Reads a time in µs. An even varint holds twice the milliseconds, and an odd one twice the µs, plus 1. */
  time(): number {
    const value = this.varint()
    return value % 2 === 0 ? (value / 2) * 1000 : (value - 1) / 2
  }

  text(): string {
    const length = this.varint()
    let value = ''
    for (let i = 0; i < length; i++) {
      const codePoint = this.varint()
      // Unicode ends at U+10FFFF.
      if (codePoint > 0x10ffff) throw new DecodeError('broken')
      value += String.fromCodePoint(codePoint)
    }
    return value
  }
}
