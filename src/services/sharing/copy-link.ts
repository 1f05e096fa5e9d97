// What the Copy link buttons do: copy a link and report the outcome. The `copiedLink` dialog shows the link and
// how to get it to others. It opens if the clipboard is blocked, and is offered if the link works only on this
// computer.

import { createStore } from 'zustand/vanilla'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { isSideDialog, openDialog, showToast, uiStore } from '../ui-state/ui-store.ts'
import { isLocalAddress } from './local-address.ts'
import { copyTextToClipboard } from './share.ts'

/** The URL fragment that the dialog `copiedLink` shows. */
export const copiedLinkStore = createStore<string>()(() => '')

/**
 * Copies a link and confirms with a toast, which says so if the link works only on this computer. If the
 * browser refuses, shows the link for manual copying. Call it synchronously from a user gesture.
 * @param url A result of `buildPublicUrl`. If it rejects, so does this function.
 * @param getNote Called once the link is copied. Returns a sentence to add to the toast, or an empty string.
 * @returns Whether the link was copied.
 */
export async function copyLink(
  url: string | Promise<string>,
  getNote: (url: string) => string | Promise<string> = () => '',
): Promise<boolean> {
  const isCopied = await copyTextToClipboard(Promise.resolve(url))
  const link = new URL(await url)
  const { dialog } = uiStore.getState()
  // If the link was copied from a modal dialog, that dialog already shows it and how to get it to others.
  const isLinkOnScreen = dialog !== null && !isSideDialog(dialog)
  const openLinkDialog = () => {
    copiedLinkStore.setState(link.hash)
    openDialog('copiedLink')
  }
  if (isCopied) {
    const note = await getNote(await url)
    confirmCopy(link, note, isLinkOnScreen ? null : openLinkDialog)
  } else {
    if (!isLinkOnScreen) openLinkDialog()
    showToast(t('The browser blocked access to the clipboard. Select the link and copy it manually.'), 'bad')
  }
  return isCopied
}

/** Shows the toast for a copied link. If the link is local, a button in the toast calls `openLinkDialog`, if given. */
function confirmCopy(url: URL, note: string, openLinkDialog: (() => void) | null): void {
  if (isLocalAddress(url)) {
    const action = openLinkDialog === null ? null : { label: t('Reach others'), run: openLinkDialog }
    showToast(joinSentences(t('Link copied. It works only on this computer.'), note), 'plain', action)
  } else {
    showToast(note === '' ? t('Link copied') : joinSentences(t('Link copied.'), note))
  }
}
