import type { Term } from '../../core/base/ids.ts'
import type { Last } from './board.ts'

/** The start of some logs: equal ones are one object, so that they are quickly compared. */
export class Start implements Last {
  readonly id: number
  /** Of its last entry; 0 if there is none. */
  readonly term: number
  /** How many entries it has. */
  readonly index: number
  /** It and all that is shorter, the empty one first. */
  private readonly parts: readonly Start[]
  private readonly longer = new Map<number, Start>()
  private readonly count: { value: number }

  constructor(before: Start | null = null, term = 0) {
    this.count = before?.count ?? { value: 0 }
    this.id = this.count.value++
    this.term = term
    this.index = before === null ? 0 : before.index + 1
    this.parts = [...(before?.parts ?? []), this]
  }

  with(term: Term): Start {
    const known = this.longer.get(term) ?? new Start(this, term)
    this.longer.set(term, known)
    return known
  }

  upTo(index: number): Start {
    return this.parts[index] as Start
  }

  /** Without the entries of a term that it ends in. */
  before(term: Term): Start {
    let { index } = this
    while (this.upTo(index).term === term) index--
    return this.upTo(index)
  }

  /** Only the entries of terms up to this one. */
  upToTerm(term: number): Start {
    return this.parts.findLast((part) => part.term <= term) as Start
  }

  has(term: number): boolean {
    return this.parts.some((part) => part.term === term)
  }

  /** What is left once a leader has replaced the first entry that differs from this log; this one if that is newer. */
  replacedBy(log: Start): Start {
    let shared = 0
    while (this.parts[shared + 1] !== undefined && this.parts[shared + 1] === log.parts[shared + 1]) shared++
    const next = log.upTo(Math.min(shared + 1, log.index))
    return next.term < this.term || (next.term === this.term && next.index < this.index) ? next : this
  }

  isPartOf(other: Start): boolean {
    return other.parts[this.index] === this
  }
}
