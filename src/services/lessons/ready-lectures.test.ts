import { describe, expect, test } from 'vitest'
import { importInChinese } from '#content/locales/testing/chinese.ts'

const importModules = async () => ({
  ...(await import('#content/lectures/ready-lectures.ts')),
  ...(await import('./lecture-parts.ts')),
})
const english = await importModules()
const chinese = await importInChinese(importModules)

/** How far an estimate may be from the duration in a lecture's name, as a share of that duration. */
const TOLERANCE = 0.1

describe.each([
  ['English', english],
  ['Chinese', chinese],
] as const)('in %s', (_, { READY_LECTURES, estimateLectureMinutes, resolveLectureParts }) => {
  test.for(READY_LECTURES)('$id has all its parts, and takes as long as it says', ({ lecture, minutes }) => {
    expect(resolveLectureParts(lecture)).toHaveLength(lecture.parts.length)
    const estimate = estimateLectureMinutes(lecture)
    expect(Math.abs(estimate - minutes), `estimated ${estimate}`).toBeLessThanOrEqual(
      Math.ceil(TOLERANCE * minutes),
    )
  })
})

test('the 45-minute lecture has finished Figure 8 by minute 38', () => {
  const { lecture } = english.findReadyLecture('raft-in-45-minutes') ?? expect.fail()
  const index = lecture.parts.findIndex(
    (part) => part.kind === 'lesson' && part.id === 'is-a-majority-enough',
  )
  expect(index).not.toBe(-1)
  const parts = lecture.parts.slice(0, index + 1)
  expect(english.estimateLectureMinutes({ ...lecture, parts })).toBeLessThanOrEqual(38)
})
