import { useEffect } from 'react'
import { createImageId } from '#content/lessons/image-text.ts'
import type { LessonImage } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { addImage } from '#services/lessons/images.ts'
import { showToast, uiStore } from '#services/ui-state/ui-store.ts'
import { type Draft, insertImageStep, placeImage, setImage } from '../model/edits.ts'
import type { EditorSession } from '../state/editor-session.ts'
import { importImage, isPictureFile } from '../state/import-image.ts'
import { focusStepField } from './field-focus.ts'

/**
 * An edit that puts an image into the lesson:
 * - `setImage` replaces the picture of the selected slide.
 * - `insertImageStep` adds a step for the image.
 * - `placeImage` uses the selected slide if it is the title slide or has no picture, and otherwise adds a step.
 */
type Placement = (draft: Draft, image: LessonImage) => Draft

/** Adds the first file where `place` puts it, and the others as new steps. Each problem is shown in a toast. */
export async function addImageFiles(
  session: EditorSession,
  files: readonly File[],
  place: Placement = placeImage,
): Promise<void> {
  const { view, parseError, selectCallCount: selectionCountAtStart } = session.state.getState()
  // The slides cannot be edited while the lesson's Markdown is open or cannot be parsed.
  if (view === 'markdown' || parseError !== null)
    return showToast(t('Images are added in the slides view. Close the Markdown first.'))
  for (const [i, file] of files.entries()) {
    const imported = await trackWork(importImage(file))
    if ('error' in imported) return showToast(imported.error, 'bad')
    const image = { id: createImageId(imported.url), alt: '' }
    addImage(image.id, imported.url)
    // If the user has selected another slide while a large image was being read, add a step and leave that slide alone.
    const isSameSelection = session.state.getState().selectCallCount === selectionCountAtStart
    const placeThisImage = i === 0 && isSameSelection ? place : insertImageStep
    session.edit((draft) => placeThisImage(draft, image))
    if (imported.notice !== '') showToast(imported.notice)
  }
  focusStepField('alt')
}

/** Shows the file picker, and adds the chosen image. By default, it becomes the picture of the selected slide. */
export function chooseImageFile(session: EditorSession, place: Placement = setImage): void {
  const input = Object.assign(document.createElement('input'), { type: 'file', accept: 'image/*' })
  input.onchange = () => void addImageFiles(session, [...(input.files ?? [])], place)
  input.click()
}

/** While mounted, adds the images that the user pastes anywhere in the editor. */
export function usePastedImages(session: EditorSession): void {
  useEffect(() => {
    const onPaste = (event: ClipboardEvent) => {
      const { files = [], types = [] } = event.clipboardData ?? {}
      const pictures = [...files].filter(isPictureFile)
      // Office programs copy text together with a picture of it. In a text field, let the browser paste the text.
      const isTextPaste =
        types.includes('text/html') &&
        types.includes('text/plain') &&
        (event.target as Element).matches('input, textarea, [data-text-editor]')
      if (pictures.length === 0 || isTextPaste || uiStore.getState().dialog !== null) return
      event.preventDefault()
      void addImageFiles(session, pictures)
    }
    addEventListener('paste', onPaste, true)
    return () => removeEventListener('paste', onPaste, true)
  }, [session])
}
