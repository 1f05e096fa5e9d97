/** A number that is sent in place of an object, such as a log entry. The object must never change. */
export type Ticket<T> = number & { readonly standsFor: T }

/** What the page gets with a frame, and what it may forget. */
export interface Delivery {
  readonly added: readonly (readonly [number, object])[]
  readonly dropped: readonly number[]
}

/** The worker's end: an object is sent once for as long as each frame names it. */
export class Tickets {
  private readonly given = new Map<object, { readonly ticket: number; isNamed: boolean }>()
  private added: [number, object][] = []
  private last = 0

  readonly of = <T extends object>(thing: T): Ticket<T> => {
    const known = this.given.get(thing)
    if (known !== undefined) {
      known.isNamed = true
      return known.ticket as Ticket<T>
    }
    const ticket = ++this.last
    this.given.set(thing, { ticket, isNamed: true })
    this.added.push([ticket, thing])
    return ticket as Ticket<T>
  }

  /** Ends a frame. */
  deliver(): Delivery {
    const { added } = this
    const dropped: number[] = []
    this.given.forEach((known, thing) => {
      if (!known.isNamed) {
        dropped.push(known.ticket)
        this.given.delete(thing)
      }
      known.isNamed = false
    })
    this.added = []
    return { added, dropped }
  }
}

/** The page's end. */
export class Delivered {
  private readonly things = new Map<number, object>()

  take({ added, dropped }: Delivery): void {
    for (const [ticket, thing] of added) this.things.set(ticket, thing)
    for (const ticket of dropped) this.things.delete(ticket)
  }

  readonly get = <T>(ticket: Ticket<T>): T => {
    const thing = this.things.get(ticket)
    if (thing === undefined) throw new Error('a part of the frame is not known here')
    return thing as T
  }
}
