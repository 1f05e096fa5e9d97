import { byTestSize } from '#core/base/testing/test-size.ts'
import type { Watchdog } from '../check-program.ts'
import { TESTS_BY_STAGE } from '../stage-tests.ts'

/** Plays every scripted run of a check, but only a quarter of the random ones, except at the long size. */
export const playSampledRuns: Watchdog = (runTest, { stage, index }) => {
  const isRandom = TESTS_BY_STAGE[stage - 1]?.[index]?.isRandom
  return isRandom && index % byTestSize({ full: 4, long: 1 }) !== 0 ? (null as never) : runTest()
}
