import { afterEach, expect, test, vi } from 'vitest'
import { ignoreKeysDuringComposition } from './composition.ts'

afterEach(() => vi.unstubAllGlobals())

test.for([
  ['a plain Enter reaches', { isComposing: false, keyCode: 13 }, 1],
  ['Enter during a composition does not reach', { isComposing: true, keyCode: 13 }, 0],
  ['the Enter that ends a composition in Safari does not reach', { isComposing: false, keyCode: 229 }, 0],
] as const)('%s other key handlers', ([, fields, calls]) => {
  const page = new EventTarget()
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page))
  ignoreKeysDuringComposition()
  const handler = vi.fn()
  page.addEventListener('keydown', handler, true)
  page.dispatchEvent(Object.assign(new Event('keydown'), { key: 'Enter', ...fields }))
  expect(handler).toHaveBeenCalledTimes(calls)
})
