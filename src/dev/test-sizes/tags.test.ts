import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { BROWSER_PART, LONG_TEST_PARTS } from './tags.ts'

test('the tests get the size that the command asks for', { tags: 'sized' }, () => {
  expect(byTestSize({ quick: 'quick', full: 'full' })).toBe(process.env['WHITEWATER_SIZE'] ?? 'quick')
})

test('the weekly workflow runs every part', () => {
  const workflow = readFileSync(new URL('../../../.github/workflows/long-tests.yml', import.meta.url), 'utf8')
  expect(/part: \[(.*)\]/.exec(workflow)?.[1]?.split(', ')).toEqual([...LONG_TEST_PARTS, BROWSER_PART])
})
