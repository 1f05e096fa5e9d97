import { expect, test } from 'vitest'
import { matchLanguage } from './languages.ts'

test.each([
  [['zh-CN'], 'zh-CN'],
  [['zh'], 'zh-CN'],
  [['zh_cn'], 'zh-CN'],
  [['zh-Hans-SG'], 'zh-CN'],
  [['zh-TW', 'en'], 'en'],
  [['zh-TW', 'zh', 'en'], 'zh-CN'],
  [['en-GB', 'zh-CN'], 'en'],
  [['de', 'zh-CN', 'en'], 'zh-CN'],
  [['', '../x', 'zh-CN'], 'zh-CN'],
  [['de'], 'en'],
  [[], 'en'],
])('the preferences %j select %s', (preferred, locale) => {
  expect(matchLanguage(preferred).locale).toBe(locale)
})
