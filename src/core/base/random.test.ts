import { describe, expect, it } from 'vitest'
import { RandomPurpose, randomChance, randomIntBetween, randomUint32 } from './random.ts'

const many = Array.from({ length: 100_000 }, (_, n) => n)

describe('randomUint32', () => {
  it('depends only on its key', () => {
    expect(randomUint32(7, RandomPurpose.Latency, 3, 5)).toBe(randomUint32(7, RandomPurpose.Latency, 3, 5))
  })

  it('returns the fixed values that shared URLs rely on', () => {
    expect([
      randomUint32(0, RandomPurpose.ElectionTimeout, 1, 0),
      randomUint32(7, RandomPurpose.Latency, 18, 1),
      randomUint32(4294967295, 9, 12, 40),
    ]).toEqual([4002904712, 3974049045, 2501059484])
  })

  it('changes with every part of the key', () => {
    const draws = [
      randomUint32(7, 2, 3, 5),
      randomUint32(8, 2, 3, 5),
      randomUint32(7, 3, 3, 5),
      randomUint32(7, 2, 4, 5),
      randomUint32(7, 2, 3, 6),
    ]
    expect(new Set(draws).size).toBe(5)
  })

  it.each([
    ['n', (i: number) => randomUint32(7, RandomPurpose.Latency, 3, i)],
    ['who', (i: number) => randomUint32(7, RandomPurpose.Latency, i, 5)],
    ['seed', (i: number) => randomUint32(i, RandomPurpose.Latency, 3, 5)],
  ])('is uniformly distributed over 32 bits as %s increases', (_, of) => {
    const parts = new Array<number>(16).fill(0)
    for (const i of many) {
      const value = of(i)
      if (!Number.isInteger(value) || value < 0 || value > 0xffffffff) expect(value).toBe('a 32-bit number')
      const part = Math.floor(value / 2 ** 28)
      parts[part] = (parts[part] ?? 0) + 1
    }
    // Each bucket expects 6250 values, with a standard deviation of 77.
    for (const count of parts) expect(Math.abs(count - 6250)).toBeLessThan(400)
  })

  it('differs in half of the bits between consecutive values', () => {
    let bits = 0
    for (const n of many) {
      let differ =
        randomUint32(7, RandomPurpose.Latency, 3, n) ^ randomUint32(7, RandomPurpose.Latency, 3, n + 1)
      for (; differ !== 0; differ &= differ - 1) bits++
    }
    expect(Math.abs(bits / many.length - 16)).toBeLessThan(0.1)
  })
})

describe('randomIntBetween', () => {
  it('includes both bounds and stays within them', () => {
    const values = new Set(many.map((n) => randomIntBetween(7, RandomPurpose.Latency, 3, n, 10, 14)))
    expect([...values].sort()).toEqual([10, 11, 12, 13, 14])
  })

  it('returns the bound when both bounds are equal', () => {
    expect(randomIntBetween(7, RandomPurpose.Latency, 3, 1, 10, 10)).toBe(10)
  })
})

describe('randomChance', () => {
  it.each([0, 1000, 250_000, 999_999, 1_000_000])('is true %i times in a million', (parts) => {
    const hits = many.filter((n) => randomChance(7, RandomPurpose.Loss, 3, n, parts)).length
    expect(Math.abs(hits - parts / 10)).toBeLessThan(parts === 0 || parts === 1_000_000 ? 1 : 600)
  })
})
