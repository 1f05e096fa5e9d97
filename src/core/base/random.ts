/**
 * Stateless random numbers. Each value is a pure function of (seed, purpose, stream, n) rather than the next
 * output of a shared generator, so editing a scenario does not shift unrelated random values.
 */

/** IDs that give each use of randomness its own sequence. Shared URLs depend on them, so never change them. */
export const RandomPurpose = {
  ElectionTimeout: 1,
  Latency: 2,
  Loss: 3,
  /** How far along its path a lost message disappears. */
  LossPlace: 4,
  Duplicate: 5,
  DuplicateLatency: 6,
  Reorder: 7,
  ReorderDelay: 8,
  ClientCommand: 9,
  /** Picks a random server for a client to contact. */
  ClientChoice: 10,
  ClientLatency: 11,
  /** Choices made by the counterexample search, outside the simulation itself. */
  Search: 13,
  /** Varies the time of an intervention between the runs of an experiment. */
  Experiment: 15,
  /** Generates practice questions. */
  Practice: 29,
  /** Seeds `Math.random` in a learner's program. */
  Program: 30,
} as const
/** Identifies what a random number is used for, such as message latency or an election timeout. */
export type RandomPurpose = (typeof RandomPurpose)[keyof typeof RandomPurpose]

/**
 * Returns a pseudorandom unsigned 32-bit integer that depends only on the arguments.
 * @param stream Selects a sequence of numbers, for example by server ID. An integer below 2³².
 * @param n The position in that sequence. An integer below 2³².
 */
export function randomUint32(seed: number, purpose: RandomPurpose, stream: number, n: number): number {
  // Hash the arguments in turn. The multipliers are large odd constants, which spread small integers over all 32 bits.
  let hash = seed | 0
  hash = scramble(hash ^ Math.imul(purpose, 0x9e3779b1))
  hash = scramble(hash ^ Math.imul(stream + 0x7f4a7c15, 0x85ebca6b))
  hash = scramble(hash ^ Math.imul(n + 0x165667b1, 0xc2b2ae35))
  return hash >>> 0
}

/** Returns a pseudorandom integer from `low` to `high` inclusive. See `randomUint32` for the other arguments. */
export function randomIntBetween(
  seed: number,
  purpose: RandomPurpose,
  stream: number,
  n: number,
  low: number,
  high: number,
): number {
  const drawn = randomUint32(seed, purpose, stream, n)
  const count = high - low + 1
  // Equivalent to `drawn % count`, which is slow for unsigned 32-bit values.
  return low + (drawn - Math.floor(drawn / count) * count)
}

/** Returns true with a probability of `partsPerMillion` / 1,000,000. See `randomUint32` for the other arguments. */
export function randomChance(
  seed: number,
  purpose: RandomPurpose,
  stream: number,
  n: number,
  partsPerMillion: number,
): boolean {
  return partsPerMillion > 0 && randomUint32(seed, purpose, stream, n) % 1_000_000 < partsPerMillion
}

/** Draws the numbers of one stream in order. It is for code outside the simulation, such as a search. */
export class RandomSequence {
  /** Returns an unsigned 32-bit integer. */
  readonly uint32: () => number

  constructor(seed: number, purpose: RandomPurpose, stream: number) {
    let n = 0
    this.uint32 = () => randomUint32(seed, purpose, stream, n++)
  }

  /** Returns an integer from 0 to `limit` − 1. */
  below(limit: number): number {
    return this.uint32() % limit
  }

  /** Returns an integer from `low` to `high` inclusive. */
  between(low: number, high: number): number {
    return low + this.below(high - low + 1)
  }

  /** Returns true with a probability of `percent` / 100. */
  chance(percent: number): boolean {
    return this.below(100) < percent
  }

  /** Returns one of `choices`. The result is undefined if there are none. */
  pick<T>(choices: readonly T[]): T {
    return choices[this.below(choices.length)] as T
  }
}

/** A bijective 32-bit mixer in which every input bit affects every output bit. */
function scramble(value: number): number {
  let hash = value
  hash ^= hash >>> 16
  hash = Math.imul(hash, 0x7feb352d)
  hash ^= hash >>> 15
  hash = Math.imul(hash, 0x846ca68b)
  hash ^= hash >>> 16
  return hash
}
