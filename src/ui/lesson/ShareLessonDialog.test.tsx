import { cleanup, render, screen } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { BLANK_LESSON } from '#content/lessons/lesson.ts'
import { CHUNK_LOAD_ERROR_MESSAGE } from '#services/ui-state/ui-store.ts'
import { ToastRegion } from '../components/ToastRegion.tsx'
import { ShareLoadedLessonDialog } from './ShareLessonDialog.tsx'

vi.spyOn(await import('#services/lessons/lesson-links.ts'), 'loadLessonText').mockRejectedValue(
  new Error('offline'),
)
vi.stubGlobal('matchMedia', () => Object.assign(new EventTarget(), { matches: false }))
afterEach(cleanup)

test('says so if the code that reads a linked lesson cannot be downloaded, and still offers the link', async () => {
  render(
    <>
      <ShareLoadedLessonDialog lesson={{ ...BLANK_LESSON, id: 'm1.abc' }} />
      <ToastRegion />
    </>,
  )
  await screen.findByText(CHUNK_LOAD_ERROR_MESSAGE)
  expect(screen.getByLabelText<HTMLInputElement>('Link').value).toContain('#/learn/m1.abc')
})
