import { afterEach, expect, test, vi } from 'vitest'
import { finishPendingWork } from '#engine/client/testing/finish-pending-work.ts'
import { markInFile } from '../persistence/filed-work.ts'
import { addLesson, updateLesson } from './saved-lessons.ts'

afterEach(finishPendingWork)

test('the browser is asked to keep its storage at the first edit, and not for a file that is only read', () => {
  const persist = vi.fn(async () => false)
  Object.assign(navigator, { storage: { persist } })
  markInFile(['Opened'])
  const id = addLesson('Opened')
  expect(persist).not.toHaveBeenCalled()
  for (const text of ['Edited', 'Edited again']) updateLesson(id, text)
  expect(persist).toHaveBeenCalledOnce()
})
