import { RandomPurpose, randomUint32 } from '../../core/base/random.ts'

/** The draws of one scenario of a search, keyed by the search's seed and the scenario's number. */
export class SearchRandom {
  private readonly seed: number
  private readonly run: number
  private n = 0

  constructor(seed: number, run: number) {
    this.seed = seed
    this.run = run
  }

  /** A whole number from 0 to 2³² − 1. */
  uint32(): number {
    return randomUint32(this.seed, RandomPurpose.Search, this.run, this.n++)
  }

  /** A whole number from 0 to `most` − 1. */
  below(limit: number): number {
    return this.uint32() % limit
  }

  /** True so many times in a hundred. */
  chance(percent: number): boolean {
    return this.uint32() % 100 < percent
  }

  pick<T>(choices: readonly T[]): T {
    return choices[this.below(choices.length)] as T
  }
}
