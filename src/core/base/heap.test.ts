import { describe, expect, it } from 'vitest'
import { MinHeap, type ScheduledHeapItem } from './heap.ts'
import { RandomPurpose, randomIntBetween } from './random.ts'

const some = (count: number, seed: number): ScheduledHeapItem[] =>
  Array.from({ length: count }, (_, seq) => ({
    endsAt: randomIntBetween(seed, RandomPurpose.Latency, 1, seq, 0, count / 3),
    seq,
  }))

const byTime = (a: ScheduledHeapItem, b: ScheduledHeapItem) => a.endsAt - b.endsAt || a.seq - b.seq

function drain(heap: MinHeap<ScheduledHeapItem>): ScheduledHeapItem[] {
  const out: ScheduledHeapItem[] = []
  for (let item = heap.pop(); item !== undefined; item = heap.pop()) out.push(item)
  return out
}

describe('MinHeap', () => {
  it.each([0, 1, 2, 3, 10, 100, 1000])('pops %i items ordered by time, then by seq', (count) => {
    for (let seed = 1; seed <= 10; seed++) {
      const items = some(count, seed)
      const heap = new MinHeap<ScheduledHeapItem>()
      for (const item of items) heap.push(item)
      expect(drain(heap)).toEqual(items.sort(byTime))
    }
  })

  it('stays ordered under interleaved pushes and pops', () => {
    const heap = new MinHeap<ScheduledHeapItem>()
    let kept: ScheduledHeapItem[] = []
    for (const item of some(500, 7)) {
      heap.push(item)
      kept = [...kept, item].sort(byTime)
      expect(heap.peek()).toBe(kept[0])
      if (item.seq % 3 === 0) expect(heap.pop()).toBe(kept.shift())
      expect(heap.size).toBe(kept.length)
    }
  })

  it('stays ordered after rewrite changes and removes items', () => {
    const heap = new MinHeap<ScheduledHeapItem>()
    for (const item of some(100, 3)) heap.push(item)
    heap.rewrite((item) => (item.seq % 2 === 0 ? { ...item, endsAt: 100 - item.endsAt } : null))
    const all = drain(heap)
    expect(all).toHaveLength(50)
    expect(all).toEqual([...all].sort(byTime))
  })

  it.each([0, 1, 7, 99, 100, 200])('returns the %i earliest items without removing them', (count) => {
    const heap = new MinHeap<ScheduledHeapItem>()
    const items = some(100, 3)
    for (const item of items) heap.push(item)
    expect(heap.first(count)).toEqual([...items].sort(byTime).slice(0, count))
    expect(drain(heap)).toEqual([...items].sort(byTime))
  })

  it('is independent of its copy', () => {
    const heap = new MinHeap<ScheduledHeapItem>()
    for (const item of some(10, 3)) heap.push(item)
    const copy = heap.copy()
    drain(heap)
    expect([heap.size, copy.size]).toEqual([0, 10])
  })
})
