import { afterEach, expect, test, vi } from 'vitest'
import { withProgressToast } from './progress-toast.ts'
import { setToast, uiStore } from './ui-store.ts'

afterEach(() => void vi.restoreAllMocks())

/** Does four steps of 600 ms, and lists what the toast says after each. */
async function work(isCanceled: boolean) {
  // Other test files share the store.
  setToast(null)
  let now = 0
  vi.spyOn(performance, 'now').mockImplementation(() => now)
  const texts: unknown[] = []
  const result = await withProgressToast(String, async (onProgress) => {
    for (const done of [0.25, 0.5, 0.75, 1]) {
      now += 600
      await onProgress(done)
      texts.push(uiStore.getState().toast?.text)
      if (isCanceled) uiStore.getState().toast?.action?.run()
    }
    return 'finished'
  })
  return { result, texts, toast: uiStore.getState().toast }
}

test('progress shows after a second, changes once a second, and goes away', async () => {
  expect(await work(false)).toEqual({
    result: 'finished',
    texts: [undefined, '0.5', '0.5', '1'],
    toast: null,
  })
})

test('Cancel stops the work at its next step', async () => {
  expect(await work(true)).toEqual({ result: null, texts: [undefined, '0.5'], toast: null })
})
