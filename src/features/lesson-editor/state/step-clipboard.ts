import { listImageIds } from '#content/lessons/image-text.ts'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { addImage, hasMissingImage, imageStore, loadImage, saveImages } from '#services/lessons/images.ts'
import { copyTextToClipboard } from '#services/sharing/share.ts'
import { toFields } from '#services/storage/merges.ts'
import { declareStored } from '#services/storage/stored-value.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { formatSelectedSteps, parseClipboardText, toClipboardText } from '../model/copied-steps.ts'
import { type Draft, deleteSteps, listSelectedIndexes, pasteSteps } from '../model/edits.ts'
import type { EditorSession } from './editor-session.ts'

const lastCopy = declareStored({ key: 'whitewater.copiedSteps', parse: toFields })
/** After this long, the clipboard probably holds something else. */
const LAST_COPY_LIFETIME_MS = 10 * 60_000

/**
 * Copies or cuts the selected steps, and reports the outcome in a toast. Call it synchronously from a user gesture.
 * @param eventData The data of the browser's `copy` or `cut` event, if there is one. Writing to it needs no permission.
 */
export function copySelectedSteps(
  session: EditorSession,
  action: 'cut' | 'copy',
  eventData: Pick<DataTransfer, 'setData'> | null = null,
): void {
  const draft = getEditableDraft(session)
  if (draft === null) return
  const count = listSelectedIndexes(draft).length
  if (count === 0) return showToast(t('The title slide cannot be copied. Select another slide.'))
  // `deleteSteps` returns the same draft if no step would be left.
  if (action === 'cut' && deleteSteps(draft) === draft)
    return showToast(t('A lesson needs at least one slide.'))
  const text = formatSelectedSteps(draft)
  if (action === 'cut' && !session.cut()) return
  storeLastCopy(text)
  void trackWork(writeToClipboard(text, eventData)).then((isWritten) => {
    if (!isWritten)
      showToast(
        t(
          'The browser blocked access to the clipboard. Use Paste in a thumbnail’s menu to paste the slides.',
        ),
      )
    else if (hasMissingImage(text))
      showToast(t('The slides were copied without an image that this browser could not read.'), 'bad')
    else if (action === 'cut')
      session.offerUndo(t('{count, plural, one {# slide} other {# slides}} cut', { count }))
    else showToast(t('{count, plural, one {# slide} other {# slides}} copied', { count }))
  })
}

/**
 * Keeps copied steps in localStorage, without the data of their images. The menu's Paste then works across tabs even if
 * the browser does not let a page read the clipboard.
 */
function storeLastCopy(text: string): void {
  const textWithoutImageData = toClipboardText(text, () => null)
  lastCopy.set({ text: textWithoutImageData, copiedAt: Date.now() })
  // The copy refers to its images by ID, so they must be saved even if their lesson is not.
  void saveImages(text)
}

/** Resolves to whether the steps in `text` have reached the system clipboard, with the data of their images. */
async function writeToClipboard(
  text: string,
  eventData: Pick<DataTransfer, 'setData'> | null,
): Promise<boolean> {
  const findUrl = (id: string) => imageStore.getState()[id]
  const unloaded = listImageIds(text).filter((id) => !findUrl(id))
  // An event's data must be written at once, so an image that is not in memory yet needs a second write.
  eventData?.setData('text/plain', toClipboardText(text, findUrl))
  if (eventData !== null && unloaded.length === 0) return true
  return copyTextToClipboard(Promise.all(unloaded.map(loadImage)).then(() => toClipboardText(text, findUrl)))
}

/** Pastes the steps on the system clipboard or, if it cannot be read, the last copy that was made in this browser. */
export async function pasteFromClipboard(session: EditorSession): Promise<void> {
  const lastCopy = loadLastCopy()
  const text = (await readClipboard()) ?? lastCopy
  if (text !== null) pasteText(session, text)
  else
    showToast(
      t(
        /* id: clipboardUnreadable */ 'The browser blocked access to the clipboard. Paste with the keyboard, or copy the slides in this browser first.',
      ),
      'bad',
    )
}

/** Returns the stored copy. One that has expired or is damaged is removed, and the result is `null`. */
function loadLastCopy(): string | null {
  const { text, copiedAt } = lastCopy.get()
  const isRecent = typeof copiedAt === 'number' && Date.now() - copiedAt < LAST_COPY_LIFETIME_MS
  if (isRecent && typeof text === 'string') return text
  lastCopy.remove()
  return null
}

/** Resolves to `null` if reading is denied or, as over plain HTTP, the Clipboard API is missing. */
async function readClipboard(): Promise<string | null> {
  try {
    return await navigator.clipboard.readText()
  } catch {
    return null
  }
}

/** Inserts copied steps after the selection, as one undoable edit. For any other text, a toast says what is wrong. */
export function pasteText(session: EditorSession, text: string): void {
  if (getEditableDraft(session) === null) return
  const copied = parseClipboardText(text)
  if (typeof copied === 'string') return showToast(copied, 'bad')
  for (const [id, url] of copied.images) addImage(id, url)
  if (session.edit((draft) => pasteSteps(draft, copied.steps)))
    showToast(t('{count, plural, one {# slide} other {# slides}} pasted', { count: copied.steps.length }))
}

/** Returns the session's draft if its slides can be edited. Otherwise, a toast says why not. */
function getEditableDraft(session: EditorSession): Draft | null {
  const { view, parseError, draft } = session.state.getState()
  if (view === 'markdown') showToast(t('Close the Markdown to copy or paste slides.'))
  else if (parseError !== null)
    showToast(t('The slides can be edited again once the Markdown is corrected.'), 'bad')
  else return draft
  return null
}
