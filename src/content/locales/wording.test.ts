import { expect, test } from 'vitest'
import { messages, untranslatedKeys } from './zh-CN.po'

test('no message tells the user to click, hover or tap, since that depends on the device', () => {
  const english = [...Object.keys(messages), ...untranslatedKeys]
  expect(english.filter((message) => /\b(click|hover|tap)\b/i.test(message))).toEqual([])
})
