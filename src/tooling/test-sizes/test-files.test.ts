import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { byTestSize } from '#core/base/testing/test-size.ts'
import {
  LONG_TEST_PARTS,
  listLongTestFiles,
  listTestFilesMatching,
  listTestFilesWithSize,
} from './test-files.mjs'

const PARTS = Object.keys(LONG_TEST_PARTS)

test('every file with a long size is in exactly one part', () => {
  expect(PARTS.flatMap(listLongTestFiles).sort()).toEqual(listTestFilesWithSize('long'))
})

test('the tests get the size that the command asks for', { tags: 'sized' }, () => {
  expect(byTestSize({ quick: 'quick', full: 'full' })).toBe(process.env['WHITEWATER_SIZE'] ?? 'quick')
})

test('every part has a file', () => {
  expect(PARTS.filter((part) => listLongTestFiles(part).length === 0)).toEqual([])
})

test('the weekly workflow runs every part', () => {
  const workflow = readFileSync(new URL('../../../.github/workflows/long-tests.yml', import.meta.url), 'utf8')
  expect(/part: \[(.*)\]/.exec(workflow)?.[1]?.split(', ')).toEqual(PARTS)
})

test('a file runs at a larger size only if it declares that size', () => {
  expect(listTestFilesWithSize('full')).toContain('src/core/check/properties.test.ts')
  expect(listTestFilesWithSize('full')).not.toContain('src/core/base/heap.test.ts')
  expect(listTestFilesWithSize('long')).toContain('src/core/check/properties.test.ts')
  expect(listTestFilesWithSize('long')).not.toContain('src/core/check/determinism.test.ts')
})

test('a file with cases for the full size tags a test, or they would never run', () => {
  const sized = listTestFilesMatching(/splitByTestSize\(|byTestSize[(<].*\bfull: /s)
  expect(sized).toContain('src/core/check/properties.test.ts')
  expect(listTestFilesWithSize('full')).toEqual(expect.arrayContaining(sized))
})
