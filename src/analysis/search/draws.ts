import { RandomPurpose, randomUint32 } from '../../core/base/random.ts'

/** Deterministic random numbers for one run of a search, keyed by the search's seed and the run's number. */
export class SearchRandom {
  private readonly seed: number
  private readonly run: number
  private n = 0

  constructor(seed: number, run: number) {
    this.seed = seed
    this.run = run
  }

  uint32(): number {
    return randomUint32(this.seed, RandomPurpose.Search, this.run, this.n++)
  }

  /** Returns an integer from 0 to `limit` − 1. */
  below(limit: number): number {
    return this.uint32() % limit
  }

  /** Returns true with the given probability, from 0 to 100. */
  chance(percent: number): boolean {
    return this.uint32() % 100 < percent
  }

  pick<T>(choices: readonly T[]): T {
    return choices[this.below(choices.length)] as T
  }
}
