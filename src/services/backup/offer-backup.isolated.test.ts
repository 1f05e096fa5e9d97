import { afterEach, expect, test, vi } from 'vitest'
import { finishPendingWork } from '#engine/client/testing/finish-pending-work.ts'
import { addLesson, downloadLesson } from '../lessons/saved-lessons.ts'
import { changedWork } from '../storage/eviction.ts'
import { setToast, startPresenting, uiStore } from '../ui-state/ui-store.ts'
import { offerBackup } from './offer-backup.ts'

const storage = { persisted: vi.fn(async () => false) }
Object.assign(navigator, { storage })
const download = vi.spyOn(await import('../persistence/files.ts'), 'downloadFile').mockReturnValue()
afterEach(finishPendingWork)

async function isOffered(text: string, lessonId = 'my-1'): Promise<boolean> {
  setToast(null)
  changedWork.set(lessonId, () => text)
  await offerBackup()
  return uiStore.getState().toast !== null
}

test('no backup is offered for a lesson that is in a file, or whose storage is kept', async () => {
  await downloadLesson('Downloaded')
  expect(await isOffered('Downloaded')).toBe(false)
  storage.persisted.mockResolvedValueOnce(true)
  expect(await isOffered('Kept')).toBe(false)
})

test('an offer is not repeated while it is ignored, and after a backup only for a further change', async () => {
  expect(await isOffered('First')).toBe(true)
  const offer = uiStore.getState().toast?.action
  expect(await isOffered('Second')).toBe(false)
  expect(await isOffered('Another lesson', 'my-2')).toBe(true)
  addLesson('Second')
  offer?.run()
  await finishPendingWork()
  expect(download.mock.lastCall?.[0]).toMatch(/^whitewater-\d{4}-\d\d-\d\d\.backup\.json$/)
  expect([await isOffered('Second'), await isOffered('Third')]).toEqual([false, true])
})

test('an offer goes when a presentation starts', async () => {
  expect(await isOffered('Just before', 'my-3')).toBe(true)
  startPresenting()
  expect(uiStore.getState().toast).toBeNull()
})
