/** An item that is due at `endsAt`. The sequence number `seq` breaks ties, so the order is deterministic. */
export interface ScheduledHeapItem {
  readonly endsAt: number
  readonly seq: number
}

/**
 * A binary min-heap that yields the earliest item first. The tree is stored in an array, where the children of
 * position i are at 2i + 1 and 2i + 2.
 */
export class MinHeap<T extends ScheduledHeapItem> {
  private items: T[]

  /** @param items Must already be in heap order. The heap takes ownership of the array. */
  constructor(items: T[] = []) {
    this.items = items
  }

  get size(): number {
    return this.items.length
  }

  /** Returns the earliest item without removing it, or `undefined` if the heap is empty. */
  peek(): T | undefined {
    return this.items[0]
  }

  push(item: T): void {
    const items = this.items
    let i = items.length
    items.push(item)
    // Sift up: move each later ancestor down one level, and put the item in the gap.
    while (i > 0) {
      const parent = (i - 1) >> 1
      const parentItem = items[parent] as T
      if (!isEarlier(item, parentItem)) break
      items[i] = parentItem
      i = parent
    }
    items[i] = item
  }

  /** Removes and returns the earliest item, or returns `undefined` if the heap is empty. */
  pop(): T | undefined {
    const items = this.items
    const top = items[0]
    const last = items.pop()
    if (top === undefined || last === undefined || items.length === 0) return top
    this.siftDown(last)
    return top
  }

  /** Returns the `count` earliest items in order, without removing them. */
  first(count: number): T[] {
    if (count >= this.items.length) return this.items.slice().sort((a, b) => (isEarlier(a, b) ? -1 : 1))
    const remaining = this.copy()
    return Array.from({ length: count }, () => remaining.pop() as T)
  }

  /** Returns all items in unspecified order. */
  all(): readonly T[] {
    return this.items
  }

  /** Maps every item through `change` and restores the heap order. Items mapped to `null` are removed. */
  rewrite(change: (item: T) => T | null): void {
    const kept: T[] = []
    for (const item of this.items) {
      const next = change(item)
      if (next !== null) kept.push(next)
    }
    this.items = []
    for (const item of kept) this.push(item)
  }

  copy(): MinHeap<T> {
    return new MinHeap(this.items.slice())
  }

  /** Replaces the root with `item` and restores the heap order. */
  private siftDown(item: T): void {
    const items = this.items
    const size = items.length
    let i = 0
    for (;;) {
      let child = 2 * i + 1
      if (child >= size) break
      const right = child + 1
      if (right < size && isEarlier(items[right] as T, items[child] as T)) child = right
      const childItem = items[child] as T
      if (!isEarlier(childItem, item)) break
      items[i] = childItem
      i = child
    }
    items[i] = item
  }
}

function isEarlier(a: ScheduledHeapItem, b: ScheduledHeapItem): boolean {
  return a.endsAt < b.endsAt || (a.endsAt === b.endsAt && a.seq < b.seq)
}
