const FNV_OFFSET_BASIS = 0x811c9dc5
const FNV_PRIME = 0x01000193
/** The words that are hashed for `null` and `Infinity`: "null" and "inf" in ASCII. */
const NULL_WORD = 0x6e756c6c
const INFINITY_WORD = 0x696e66

/**
 * Computes an incremental, non-cryptographic 32-bit hash: FNV-1a on 32-bit words instead of bytes, with extra bit
 * mixing. Calls can be chained: `new Hasher().number(3).string('x').value()`.
 */
export class Hasher {
  private state = FNV_OFFSET_BASIS

  /** Adds an integer of up to 53 bits. `null` and `Infinity` are hashed as distinct values. */
  number(value: number | null): this {
    if (value === null) return this.word(NULL_WORD)
    if (value === Infinity) return this.word(INFINITY_WORD)
    // Add the low 32 bits, and then the high ones.
    this.word(value | 0)
    return this.word(Math.trunc(value / 2 ** 32) | 0)
  }

  /** Adds a string. Its length comes first, so that 'ab', 'c' and 'a', 'bc' are different inputs. */
  string(value: string): this {
    // A local variable is several times faster than the field, which matters for the megabytes of a backup.
    let state = addWord(this.state, value.length)
    for (let i = 0; i < value.length; i++) state = addWord(state, value.charCodeAt(i))
    this.state = state
    return this
  }

  boolean(value: boolean): this {
    return this.word(value ? 1 : 2)
  }

  /** Returns the hash of everything added so far, as an unsigned 32-bit integer. */
  value(): number {
    // Mix once more, so that the last word affects both the high and the low bits.
    let hash = this.state
    hash ^= hash >>> 16
    hash = Math.imul(hash, 0x7feb352d)
    hash ^= hash >>> 15
    return hash >>> 0
  }

  private word(value: number): this {
    this.state = addWord(this.state, value)
    return this
  }
}

/** Returns the part of a storage key that tells a value from others. */
export const hashForKey = (value: unknown): string =>
  new Hasher()
    .string(typeof value === 'string' ? value : JSON.stringify(value))
    .value()
    .toString(36)

function addWord(state: number, word: number): number {
  const product = Math.imul(state ^ word, FNV_PRIME)
  return product ^ (product >>> 13)
}
