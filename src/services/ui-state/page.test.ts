import { afterEach, expect, test } from 'vitest'
import {
  closeDialog,
  endComparison,
  isPresenting,
  isScreenBlank,
  openDialog,
  page,
  startComparison,
  startPresenting,
  stopPresenting,
  toggleBlank,
  togglePresenting,
} from './page.ts'

afterEach(() => {
  endComparison()
  stopPresenting()
  closeDialog()
})

test('the screen can be blank only in present mode', () => {
  toggleBlank()
  expect(isScreenBlank()).toBe(false)
  startPresenting()
  toggleBlank()
  expect([isPresenting(), isScreenBlank()]).toEqual([true, true])
  togglePresenting()
  expect([isPresenting(), isScreenBlank()]).toEqual([false, false])
})

test('subscribers never see a dialog that a comparison forbids', () => {
  openDialog('share')
  const seen = new Set<string | null>()
  const unsubscribe = page.subscribe(({ dialog }) => seen.add(dialog))
  startComparison({})
  openDialog('find')
  openDialog('rules')
  unsubscribe()
  expect([...seen]).toEqual([null, 'rules'])
  expect(page.getState().notice?.text).toMatch(/^First keep one/)
})
