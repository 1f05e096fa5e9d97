// Stores the images of the user's lessons. A lesson's text refers to an image by ID, while its file also has the
// image's data. Images are kept in their own database and are never changed or deleted, so that an undone edit, a
// restored lesson and a copy in another tab all still find their images.

import { embedImages, extractImages, listImageIds } from '#content/lessons/image-text.ts'
import { t } from '#core/i18n/translate.ts'
import { createErrorIsolatingStore } from '#engine/client/run/safe-store.ts'
import {
  IndexedDbStore,
  STORAGE_TIMEOUT_MS,
  type StorageProblem,
  toStorageProblem,
  withTimeout,
} from '../persistence/database.ts'
import { showToast } from '../ui-state/ui-store.ts'

/** The data URLs of the images that this page has seen, by ID. `null` marks an image that failed to load. */
export const imageStore = createErrorIsolatingStore<Readonly<Record<string, string | null>>>({})

const database = new IndexedDbStore('whitewater-images')
/** The IDs of the images that are only in memory. Merely opening a link stores nothing. */
const unsavedIds = new Set<string>()

/** Makes an image available to this page. It is stored once a saved lesson refers to it. */
export function addImage(id: string, url: string): void {
  unsavedIds.add(id)
  imageStore.setState({ [id]: url })
}

/** Makes the images in a lesson's file available to this page, and returns the text without their data. */
export function takeImages(file: string, knownIds?: ReadonlyMap<string, string>): string {
  const { text, images } = extractImages(file, knownIds)
  for (const [id, url] of images) addImage(id, url)
  return text
}

/** Puts an image into `imageStore`, or `null` if storage lacks it or does not respond. Never rejects. */
export async function loadImage(id: string): Promise<void> {
  if (imageStore.getState()[id]) return
  const publish = (url: unknown) => {
    // The image may have been added while it was being read.
    if (!imageStore.getState()[id]) imageStore.setState({ [id]: typeof url === 'string' ? url : null })
  }
  const reading = database
    .transact('readonly', (store) => store.get(id))
    .then(
      (record) => publish(record?.url),
      () => publish(null),
    )
  await withTimeout(reading, STORAGE_TIMEOUT_MS, () => publish(null))
}

/** The warning for a file that lacks one of a lesson's images. */
export const IMAGE_LEFT_OUT_MESSAGE = t(
  /* id: imageLeftOut */ 'An image was left out because this browser could not read it. Try again, or add the image again in the editor.',
)

/**
 * Resolves to a lesson's file: its text, followed by the data of its images. Warns with a toast if one cannot
 * be read. Check `hasMissingImage` before you show another toast, which would replace the warning.
 */
export async function toLessonFile(text: string): Promise<string> {
  const file = await embedStoredImages(text)
  if (hasMissingImage(text)) showToast(IMAGE_LEFT_OUT_MESSAGE, 'bad')
  return file
}

/** Like `toLessonFile`, but leaves out an image that cannot be read without a warning. */
export async function embedStoredImages(text: string): Promise<string> {
  await Promise.all(listImageIds(text).map(loadImage))
  return embedImages(text, (id) => imageStore.getState()[id])
}

/** Whether a lesson's text refers to an image that this page has tried and failed to load. */
export const hasMissingImage = (text: string): boolean =>
  listImageIds(text).some((id) => imageStore.getState()[id] === null)

/** Whether a lesson's text refers to an image that is only in memory. */
export const hasUnsavedImage = (text: string): boolean =>
  unsavedIds.size > 0 && listImageIds(text).some((id) => unsavedIds.has(id))

/** The writes that are under way, by image ID, so that typing does not store an image again. */
const writes = new Map<string, Promise<StorageProblem | null>>()

/** Stores the images that a lesson's text refers to. Resolves to why that failed, if so. A later call tries again. */
export async function saveImages(text: string): Promise<StorageProblem | null> {
  if (!hasUnsavedImage(text)) return null
  const ids = listImageIds(text).filter((id) => unsavedIds.has(id))
  for (const id of ids.filter((id) => !writes.has(id)))
    writes.set(
      id,
      storeImages(pickImages([id])).finally(() => writes.delete(id)),
    )
  const problems = await Promise.all(ids.map((id) => writes.get(id)))
  return problems.find(Boolean) ?? null
}

/** Stores data URLs by their IDs. Resolves to why that failed, or to `null`. */
export async function storeImages(images: Readonly<Record<string, string>>): Promise<StorageProblem | null> {
  const records = Object.entries(images).map(([id, url]) => ({ id, savedAt: Date.now(), url }))
  if (records.length === 0) return null
  try {
    await database.transact('readwrite', (store) => Promise.all(records.map((record) => store.put(record))))
  } catch (error) {
    return toStorageProblem(error)
  }
  for (const { id, url } of records) {
    unsavedIds.delete(id)
    if (imageStore.getState()[id] === null) imageStore.setState({ [id]: url })
  }
  return null
}

/** Resolves to the data URLs of images by their IDs, without any that are neither stored nor in memory. */
export async function readImages(ids: readonly string[]): Promise<Record<string, string>> {
  const stored = await database
    .transact('readonly', (store) => Promise.all(ids.map((id) => store.get(id))))
    .catch(() => [])
  return {
    ...Object.fromEntries(stored.filter(Boolean).map(({ id, url }) => [id, url])),
    ...pickImages(ids.filter((id) => unsavedIds.has(id))),
  }
}

const pickImages = (ids: readonly string[]): Record<string, string> =>
  Object.fromEntries(ids.map((id) => [id, imageStore.getState()[id] ?? '']))
