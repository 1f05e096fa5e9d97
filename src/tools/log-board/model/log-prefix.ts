import { isLogEndUpToDate } from '#analysis/logs/board.ts'
import type { Term } from '#core/base/ids.ts'
import type { LogEndPosition } from '#core/raft/model/log-end.ts'

/**
 * An immutable log, reduced to the terms of its entries, for the search that explains user-entered logs.
 *
 * The logs that grow from one empty `new LogPrefix()` form a trie, in which equal logs are the same object. For
 * example, `empty.append(1).append(2).upTo(1) === empty.append(1)`. Equality and prefix tests take constant time.
 */
export class LogPrefix implements LogEndPosition {
  /** Unique within the trie, for use in memoization keys. */
  readonly id: number
  /** The term of the last entry, or 0 if the prefix is empty. */
  readonly term: number
  /** The number of entries. */
  readonly index: number
  /** All prefixes of this one, including itself, indexed by length. */
  private readonly prefixes: readonly LogPrefix[]
  /** The logs that are one entry longer, by the term of that entry. */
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

  /** Returns this log with one more entry. */
  append(term: Term): LogPrefix {
    const child = this.children.get(term) ?? new LogPrefix(this, term)
    this.children.set(term, child)
    return child
  }

  /** Returns the first `index` entries. The log must have that many. */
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
    return this.prefixes.findLast((prefix) => prefix.term <= term) as LogPrefix
  }

  /** Whether any entry is from `term`. */
  has(term: number): boolean {
    return this.prefixes.some((prefix) => prefix.term === term)
  }

  /**
   * Returns the least up-to-date log (§5.4.1) that a follower holds while a leader changes its log from this one to
   * `log`, entry by entry. On the way from `1 3` to `1 2 4`, that is `1 2`.
   */
  leastUpToDateUntil(log: LogPrefix): LogPrefix {
    const afterFirstNewEntry = log.prefixes.find((prefix) => !prefix.isPrefixOf(this)) ?? log
    return isLogEndUpToDate(afterFirstNewEntry, this) ? this : afterFirstNewEntry
  }

  isPrefixOf(other: LogPrefix): boolean {
    return other.prefixes[this.index] === this
  }
}
