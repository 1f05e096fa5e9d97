import { isLogEndUpToDate, type LogEndPosition } from '#analysis/logs/board.ts'
import type { Term } from '#core/base/ids.ts'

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
  /** A counter that the whole trie shares. */
  private readonly nextId: { value: number }

  constructor(parent: LogPrefix | null = null, term = 0) {
    this.nextId = parent?.nextId ?? { value: 0 }
    this.id = this.nextId.value++
    this.term = term
    this.index = parent === null ? 0 : parent.index + 1
    this.prefixes = [...(parent?.prefixes ?? []), this]
  }

  append(term: Term): LogPrefix {
    const child = this.children.get(term) ?? new LogPrefix(this, term)
    this.children.set(term, child)
    return child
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

  /** Returns the least up-to-date log that a follower holds while its log changes from this one to `log`. */
  leastUpToDateUntil(log: LogPrefix): LogPrefix {
    const afterFirstNewEntry = log.prefixes.find((prefix) => !prefix.isPrefixOf(this)) ?? log
    return isLogEndUpToDate(afterFirstNewEntry, this) ? this : afterFirstNewEntry
  }

  isPrefixOf(other: LogPrefix): boolean {
    return other.prefixes[this.index] === this
  }
}
