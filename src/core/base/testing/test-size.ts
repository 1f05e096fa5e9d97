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
 * the next smaller one. Tag the tests that use a `full` value as `sized`. Call it in the test file itself, because
 * `src/tooling/test-sizes` finds the files to run by looking for the key `long`.
 */
export function byTestSize<T>(sizes: { readonly quick: T; readonly full?: T; readonly long?: T }): T {
  const { quick, full = quick, long = full } = sizes
  return { quick, full, long }[inject('testSize')]
}

/**
 * Shares a table of cases between the sizes: the quick one gets the first of every `stride` cases, the full one gets
 * the others, and the long one gets all. Tag the test as `sized`.
 */
export const splitByTestSize = <T>(cases: readonly T[], stride: number): readonly T[] =>
  byTestSize({
    quick: cases.filter((_, i) => i % stride === 0),
    full: cases.filter((_, i) => i % stride !== 0),
    long: cases,
  })

/** The seed for random inputs. It is 1, except in `npm run test:long -- --seed N`. */
export const FUZZ_SEED: number = inject('fuzzSeed')
