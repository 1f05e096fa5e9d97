import { inject } from 'vitest'

/** Selected by `npm run test:unit`, `npm run test:unit:full` and `npm run test:long`, respectively. */
type TestSize = 'quick' | 'full' | 'long'

declare module 'vitest' {
  interface ProvidedContext {
    testSize: TestSize
    fuzzSeed: number
  }
}

/**
 * Returns the value for this run's size, such as a number of runs or a list of seeds. An omitted size uses
 * the next smaller one. Call it in the test file itself, because `src/tooling/test-sizes` finds the files
 * to run by looking for the keys `full` and `long`.
 */
export function byTestSize<T>(sizes: { readonly quick: T; readonly full?: T; readonly long?: T }): T {
  const { quick, full = quick, long = full } = sizes
  return { quick, full, long }[inject('testSize')]
}

/** The seed for random inputs. It is 1, except in `npm run test:long -- --seed N`. */
export const FUZZ_SEED: number = inject('fuzzSeed')
