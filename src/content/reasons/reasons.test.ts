import { expect, test } from 'vitest'
import { REASON_IDS } from './reason-ids.ts'
import { getReason } from './reasons.ts'
import PUBLISHED_IDS from './testing/published-ids.txt?raw'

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

test('the IDs are those that lessons may rely on, from which none must ever be removed', () => {
  expect(PUBLISHED_IDS.trim().split('\n').sort()).toEqual(REASON_IDS.toSorted())
})
