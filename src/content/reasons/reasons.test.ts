import { expect, test } from 'vitest'
import { getReason, REASON_IDS } from './reasons.ts'

test('a reason has two to four sentences and at most 50 words', () => {
  const misfits = REASON_IDS.filter((id) => {
    const { text } = getReason(id)
    const sentenceCount = text.split('. ').length
    return text.split(' ').length > 50 || sentenceCount < 2 || sentenceCount > 4
  })
  expect(misfits).toEqual([])
})

test('a title can be read without the list of rules around it', () => {
  const titles = REASON_IDS.map((id) => getReason(id).title)
  expect(titles.filter((title) => /^(\d|But |Then |Otherwise|Not in)/.test(title))).toEqual([])
  expect(new Set(titles).size).toBe(titles.length)
})
