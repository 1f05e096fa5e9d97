import { describe, expect, test } from 'vitest'
import { importInChinese } from '#content/locales/testing/chinese.ts'

const importModules = async () => ({
  ...(await import('#content/lectures/ready-lectures.ts')),
  ...(await import('./duration.ts')),
})
const english = await importModules()
const chinese = await importInChinese(importModules)

/** How far an estimate may be from the duration in a lecture's name, as a share of that duration. */
const TOLERANCE = 0.1

describe.each([
  ['English', english],
  ['Chinese', chinese],
] as const)('in %s', (_, { READY_LECTURES, estimatePresentationMinutes }) => {
  test.for(READY_LECTURES)('$id takes as long as it says', (lecture) => {
    const { minutes } = lecture
    const estimate = estimatePresentationMinutes(lecture)
    expect(Math.abs(estimate - minutes), `estimated ${estimate}`).toBeLessThanOrEqual(
      Math.ceil(TOLERANCE * minutes),
    )
  })
})

test('the 45-minute lecture has finished Figure 8 by minute 38', () => {
  const { steps } = english.READY_LECTURES.find(({ minutes }) => minutes === 45) ?? expect.fail()
  const index = steps.findLastIndex(({ origin }) => origin?.id === 'is-a-majority-enough')
  expect(index).not.toBe(-1)
  expect(english.estimatePresentationMinutes({ steps: steps.slice(0, index + 1) })).toBeLessThanOrEqual(38)
})

test('every lesson that a lecture names exists', () => {
  const counts = english.READY_LECTURES.map(
    ({ steps }) => new Set(steps.map(({ origin }) => origin?.id)).size,
  )
  expect(counts).toEqual([3, 4, 10])
})
