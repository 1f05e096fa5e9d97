import { afterAll, inject, type RunnerTask, type RunnerTestFile, TestRunner } from 'vitest'

/** Selected by `npm run test:unit`, `npm run test:unit:full` and `npm run test:long`, respectively. */
type TestSize = 'quick' | 'full' | 'long'

declare module 'vitest' {
  interface ProvidedContext {
    testSize: TestSize
    fuzzSeed: number
  }
}

/**
 * Returns the value for this run's size, such as a number of runs or a list of seeds. An omitted size uses `full`.
 * Tag the test as `sized` if it has a `quick` value and as `slow` otherwise, and give a file with a `long` value the
 * module tag of a long part. Without these tags a value would never be used, so the calling test file fails.
 */
export function byTestSize<T>(sizes: { readonly quick?: T; readonly full: T; readonly long?: T }): T {
  checkTestFile(assertRunsAtFullSize)
  if ('long' in sizes) checkTestFile(assertRunsAtLongSize)
  return sizes[inject('testSize')] ?? sizes.full
}

/**
 * Shares a table of cases between the sizes: the quick one gets the first of every `stride` cases, the full one gets
 * the others, and the long one gets all. Tag the test as `sized`.
 */
export function splitByTestSize<T>(cases: readonly T[], stride: number): readonly T[] {
  if (inject('testSize') === 'long') return cases
  return byTestSize({
    quick: cases.filter((_, i) => i % stride === 0),
    full: cases.filter((_, i) => i % stride !== 0),
  })
}

/**
 * Samples a table whose cases repeat one check: the full size gets the first of every `stride` cases, and the long one
 * gets all. Tag the test as `slow`, and its file with a long part.
 */
export const sampleByTestSize = <T>(cases: readonly T[], stride: number): readonly T[] =>
  byTestSize({ full: cases.filter((_, i) => i % stride === 0), long: cases })

/**
 * Pairs the rows of a matrix with its columns. The long size gets every pair. At the full size the columns take turns,
 * so that each row is tried once. Tag the test as for `sampleByTestSize`.
 */
export const pairByTestSize = <Row, Column>(
  rows: readonly Row[],
  columns: readonly Column[],
): [Row, Column][] =>
  byTestSize({
    full: rows.map((row, i): [Row, Column] => [row, columns[i % columns.length] as Column]),
    long: rows.flatMap((row) => columns.map((column): [Row, Column] => [row, column])),
  })

/** The seed for random inputs. It is 1, except in `npm run test:long -- --seed N`. */
export const FUZZ_SEED: number = inject('fuzzSeed')

/** Calls `check` with the current test file. While the file is still declaring its tests, the check waits for them. */
function checkTestFile(check: (file: RunnerTestFile) => void): void {
  const test = TestRunner.getCurrentTest()
  if (test) check(test.file)
  // biome-ignore lint/correctness/noEmptyPattern: Vitest requires a hook to destructure its first argument.
  else afterAll(({}, suite) => check(suite.file))
}

function assertRunsAtFullSize(file: RunnerTestFile): void {
  if (!hasFullSizeTest(file))
    throw new Error('This file has a value for the full size, but no test with the tag `sized` or `slow`.')
}

function assertRunsAtLongSize(file: RunnerTestFile): void {
  if (!file.tags?.some((tag) => tag.startsWith('long/')))
    throw new Error('This file has a value for the long size, but no module tag such as `long/properties`.')
}

function hasFullSizeTest(task: RunnerTask): boolean {
  if (task.type === 'suite') return task.tasks.some(hasFullSizeTest)
  return task.tags?.some((tag) => tag === 'sized' || tag === 'slow') ?? false
}
