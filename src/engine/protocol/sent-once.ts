/** An id sent in place of an immutable object, such as a log entry. */
export type InternedId<T> = number & { readonly standsFor: T }

/** The objects that the decoder must add to its intern table for a frame, and the ids that it can drop. */
export interface InternTableUpdate {
  readonly added: readonly (readonly [number, object])[]
  readonly dropped: readonly number[]
}

/** Assigns ids to objects, so that each is sent only once as long as consecutive frames refer to it. */
export class ObjectInterner {
  private readonly interned = new Map<object, { readonly ticket: number; isNamed: boolean }>()
  private added: [number, object][] = []
  private last = 0

  readonly intern = <T extends object>(value: T): InternedId<T> => {
    const known = this.interned.get(value)
    if (known !== undefined) {
      known.isNamed = true
      return known.ticket as InternedId<T>
    }
    const ticket = ++this.last
    this.interned.set(value, { ticket, isNamed: true })
    this.added.push([ticket, value])
    return ticket as InternedId<T>
  }

  /** Ends a frame: returns the new objects, and evicts those that the frame did not use. */
  flush(): InternTableUpdate {
    const { added } = this
    const dropped: number[] = []
    this.interned.forEach((known, value) => {
      if (!known.isNamed) {
        dropped.push(known.ticket)
        this.interned.delete(value)
      }
      known.isNamed = false
    })
    this.added = []
    return { added, dropped }
  }
}

/** Resolves the ids assigned by `ObjectInterner`. */
export class InternTable {
  private readonly objects = new Map<number, object>()

  update({ added, dropped }: InternTableUpdate): void {
    for (const [ticket, value] of added) this.objects.set(ticket, value)
    for (const ticket of dropped) this.objects.delete(ticket)
  }

  readonly get = <T>(ticket: InternedId<T>): T => {
    const value = this.objects.get(ticket)
    if (value === undefined) throw new Error('a part of the frame is not known here')
    return value as T
  }
}
