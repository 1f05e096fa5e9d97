/** Computes an incremental, non-cryptographic 32-bit hash (word-wise FNV-1a with extra bit mixing). */
export class Hasher {
  private h = 0x811c9dc5

  /** Adds an integer of up to 53 bits. `null` and `Infinity` are hashed as distinct values. */
  number(value: number | null): this {
    if (value === null) return this.word(0x6e756c6c)
    if (value === Infinity) return this.word(0x696e66)
    this.word(value | 0)
    return this.word(Math.trunc(value / 4294967296) | 0)
  }

  string(value: string): this {
    this.word(value.length)
    for (let i = 0; i < value.length; i++) this.word(value.charCodeAt(i))
    return this
  }

  boolean(value: boolean): this {
    return this.word(value ? 1 : 2)
  }

  /** Returns the hash of everything added so far, as an unsigned 32-bit integer. */
  value(): number {
    let h = this.h
    h ^= h >>> 16
    h = Math.imul(h, 0x7feb352d)
    h ^= h >>> 15
    return h >>> 0
  }

  private word(value: number): this {
    this.h = Math.imul(this.h ^ value, 0x01000193)
    this.h ^= this.h >>> 13
    return this
  }
}
