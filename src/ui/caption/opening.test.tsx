import { act } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { runAnimationFrame } from '#app/testing/browser-stubs.ts'
import { renderControls } from '#app/testing/render-controls.tsx'
import { requestQuickAction } from '#services/actions/quick-actions.ts'
import { useEventHeadline } from './EventCaption.tsx'
import { loadCaptionSentences } from './use-caption.ts'

const FRAME_MS = 30

function Headline({ seen }: { readonly seen: Set<string> }) {
  seen.add(useEventHeadline())
  return null
}

test('while a click waits for the first leader, the opening stays until the victory is told', async () => {
  await loadCaptionSentences()
  const headlines = new Set<string>()
  const run = await renderControls(<Headline seen={headlines} />, 0)
  act(() => requestQuickAction(run, 'send'))
  for (let ms = 0; ms < 4500; ms += FRAME_MS)
    await act(async () => {
      runAnimationFrame(FRAME_MS)
      await vi.advanceTimersByTimeAsync(FRAME_MS)
    })
  expect([...headlines].slice(1)).toEqual(['S3 is the leader of term 1.'])
})
