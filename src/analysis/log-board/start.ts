import type { Term } from '../../core/base/ids.ts'
import type { LogEndPosition } from './board.ts'

/** The start of some logs: equal ones are one object, so that they are quickly compared. */
export class LogPrefix implements LogEndPosition {
  readonly id: number
  /** Of its last entry; 0 if there is none. */
  readonly term: number
  /** How many entries it has. */
  readonly index: number
  /** It and all that is shorter, the empty one first. */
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

  /** Without the entries of a term that it ends in. */
  before(term: Term): LogPrefix {
    let { index } = this
    while (this.upTo(index).term === term) index--
    return this.upTo(index)
  }

  /** Only the entries of terms up to this one. */
  upToTerm(term: number): LogPrefix {
    return this.prefixes.findLast((part) => part.term <= term) as LogPrefix
  }

  has(term: number): boolean {
    return this.prefixes.some((part) => part.term === term)
  }

  /** What is left once a leader has replaced the first entry that differs from this log; this one if that is newer. */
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
