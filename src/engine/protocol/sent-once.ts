/** An id sent in place of an immutable object, such as a log entry. */
export type InternedId<T> = number & { readonly standsFor: T }

/** The objects that the decoder must add to its intern table for a frame, and the ids that it can drop. */
export interface InternTableUpdate {
  readonly added: readonly (readonly [number, object])[]
  readonly dropped: readonly number[]
}

/** Assigns ids to objects, so that each is sent only once as long as consecutive frames refer to it. */
export class ObjectInterner {
  private readonly interned = new Map<object, { readonly id: number; isUsed: boolean }>()
  private added: [number, object][] = []
  private last = 0

  readonly intern = <T extends object>(value: T): InternedId<T> => {
    const known = this.interned.get(value)
    if (known !== undefined) {
      known.isUsed = true
      return known.id as InternedId<T>
    }
    const id = ++this.last
    this.interned.set(value, { id, isUsed: true })
    this.added.push([id, value])
    return id as InternedId<T>
  }

  /** Ends a frame: returns the new objects, and evicts those that the frame did not use. */
  flush(): InternTableUpdate {
    const { added } = this
    const dropped: number[] = []
    this.interned.forEach((known, value) => {
      if (!known.isUsed) {
        dropped.push(known.id)
        this.interned.delete(value)
      }
      known.isUsed = false
    })
    this.added = []
    return { added, dropped }
  }
}

/** Resolves the ids assigned by `ObjectInterner`. */
export class InternTable {
  private readonly objects = new Map<number, object>()

  update({ added, dropped }: InternTableUpdate): void {
    for (const [id, value] of added) this.objects.set(id, value)
    for (const id of dropped) this.objects.delete(id)
  }

  readonly get = <T>(id: InternedId<T>): T => {
    const value = this.objects.get(id)
    if (value === undefined) throw new Error('a part of the frame is not known here')
    return value as T
  }
}
