import { useEffect } from 'react'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { TEXT_FIELDS } from '#ui/components/keyboard/use-keyboard-commands.ts'
import type { EditorSession } from '../state/editor-session.ts'
import { copySelectedSteps, pasteText } from '../state/step-clipboard.ts'

/**
 * While mounted, makes the browser's Cut, Copy and Paste act on the steps that are selected in the lesson editor,
 * unless they are meant for text or an image.
 */
export function useClipboardEvents(session: EditorSession): void {
  useEffect(() => {
    const listening = new AbortController()
    const { signal } = listening
    for (const action of ['cut', 'copy'] as const) {
      const onCopy = (event: ClipboardEvent) => {
        if (!shouldCopySteps()) return
        event.preventDefault()
        copySelectedSteps(session, action, event.clipboardData)
      }
      addEventListener(action, onCopy, { signal })
      // Without selected text, Safari enables Cut and Copy only if this event is canceled.
      addEventListener(`before${action}`, (event) => shouldCopySteps() && event.preventDefault(), { signal })
    }
    const onPaste = (event: ClipboardEvent) => {
      // The handler for pasted images runs first, and cancels the events that it handles.
      if (event.defaultPrevented || isInDialogOrTextField()) return
      event.preventDefault()
      pasteText(session, event.clipboardData?.getData('text/plain') ?? '')
    }
    addEventListener('paste', onPaste, { signal })
    return () => listening.abort()
  }, [session])
}

const isFocusIn = (selector: string): boolean => document.activeElement?.closest(selector) != null

const isInDialogOrTextField = (): boolean => uiStore.getState().dialog !== null || isFocusIn(TEXT_FIELDS)

/**
 * If text on the page is selected, the browser copies that instead of the steps. The exception is when a thumbnail has
 * the focus, because clicking a thumbnail may leave earlier text selected.
 */
const shouldCopySteps = (): boolean =>
  !isInDialogOrTextField() && (isFocusIn('.editor-steps') || !getSelection()?.toString())
