import { afterEach, expect, test } from 'vitest'
import {
  closeDialog,
  endComparison,
  isPresenting,
  isScreenBlank,
  openDialog,
  startComparison,
  startPresenting,
  stopPresenting,
  toggleBlankScreen,
  togglePresenting,
  uiStore,
} from './ui-store.ts'

afterEach(() => {
  endComparison()
  stopPresenting()
  closeDialog()
})

test('the screen can be blank only in present mode', () => {
  toggleBlankScreen()
  expect(isScreenBlank()).toBe(false)
  startPresenting()
  toggleBlankScreen()
  expect([isPresenting(), isScreenBlank()]).toEqual([true, true])
  togglePresenting()
  expect([isPresenting(), isScreenBlank()]).toEqual([false, false])
})

test('subscribers never see a dialog that a comparison forbids', () => {
  openDialog('share')
  const seen = new Set<string | null>()
  const unsubscribe = uiStore.subscribe(({ dialog }) => seen.add(dialog))
  startComparison({})
  openDialog('findViolation')
  openDialog('rules')
  unsubscribe()
  expect([...seen]).toEqual([null, 'rules'])
  expect(uiStore.getState().toast?.text).toMatch(/^First choose which run to keep/)
})
