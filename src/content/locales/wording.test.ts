import { expect, test } from 'vitest'
import { messages, untranslatedKeys } from './zh-CN.po'

test('the Chinese has one name each for a lecture, a candidate, a replay and the caption', () => {
  const isListOfSearchTerms = (text: string) => text.includes(', ')
  const texts = Object.values(messages).map((message) => JSON.stringify(message))
  expect(
    texts.filter((text) => /讲座|候选人|回放|事件说明/.test(text) && !isListOfSearchTerms(text)),
  ).toEqual([])
})

test('no message tells the user to click, hover or tap, since that depends on the device', () => {
  const english = [...Object.keys(messages), ...untranslatedKeys]
  expect(english.filter((message) => /\b(click|hover|tap)\b/i.test(message))).toEqual([])
})
