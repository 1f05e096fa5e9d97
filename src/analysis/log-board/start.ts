import type { Term } from '../../core/base/ids.ts'
import type { LogEndPosition } from './board.ts'

/** A log prefix, interned in a trie so that equal prefixes can be compared by identity. */
export class LogPrefix implements LogEndPosition {
  readonly id: number
  /** The term of the last entry, or 0 if the prefix is empty. */
  readonly term: number
  /** The number of entries. */
  readonly index: number
  /** All prefixes of this one, including itself, indexed by length. */
  private readonly prefixes: readonly LogPrefix[]
  private readonly children = new Map<number, LogPrefix>()
  private readonly count: { value: number }

  constructor(before: LogPrefix | null = null, term = 0) {
    this.count = before?.count ?? { value: 0 }
    this.id = this.count.value++
    this.term = term
    this.index = before === null ? 0 : before.index + 1
    this.prefixes = [...(before?.prefixes ?? []), this]
  }

  append(term: Term): LogPrefix {
    const known = this.children.get(term) ?? new LogPrefix(this, term)
    this.children.set(term, known)
    return known
  }

  upTo(index: number): LogPrefix {
    return this.prefixes[index] as LogPrefix
  }

  /** Returns this prefix without its trailing entries of `term`. */
  before(term: Term): LogPrefix {
    let { index } = this
    while (this.upTo(index).term === term) index--
    return this.upTo(index)
  }

  /** Returns the longest prefix whose entries all have a term of at most `term`. */
  upToTerm(term: number): LogPrefix {
    return this.prefixes.findLast((part) => part.term <= term) as LogPrefix
  }

  has(term: number): boolean {
    return this.prefixes.some((part) => part.term === term)
  }

  /**
   * Returns the result of overwriting the first entry that conflicts with `log`, if that is less up-to-date
   * than this prefix. Otherwise returns this prefix.
   */
  replacedBy(log: LogPrefix): LogPrefix {
    let shared = 0
    while (this.prefixes[shared + 1] !== undefined && this.prefixes[shared + 1] === log.prefixes[shared + 1])
      shared++
    const next = log.upTo(Math.min(shared + 1, log.index))
    return next.term < this.term || (next.term === this.term && next.index < this.index) ? next : this
  }

  isPrefixOf(other: LogPrefix): boolean {
    return other.prefixes[this.index] === this
  }
}
