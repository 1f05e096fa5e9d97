import { Dialog } from '@base-ui/react/dialog'
import { X } from 'lucide-react'
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { isEmbedded } from '#services/routing/navigation.ts'
import { closeDialog } from '#services/ui-state/ui-store.ts'
import { Button } from './Button.tsx'
import { useIsSmallScreen } from './hooks/browser.ts'
import './dialog.css'

interface Props {
  readonly title: string
  /** One sentence under the title. */
  readonly description?: string
  /** The dialog's layout: a `small`, `wide` or `full`-window modal, or a non-modal drawer at the `side`. */
  readonly shape: 'small' | 'wide' | 'full' | 'side'
  /** Content that stays visible below the dialog's scrolling body. */
  readonly footer?: ReactNode
  /** Returns the element to focus on opening. Defaults to the dialog itself. */
  readonly initialFocus?: () => HTMLElement | null
  readonly children: ReactNode
}

/** The CSS selector of the element that side drawer dialogs are rendered into. */
const SIDE_CONTAINER_SELECTOR = '[data-side-dialog-container]'

/** The shared dialog shell: title, close button, scrolling body and optional footer. It is open while mounted. */
export function DialogFrame({ title, description, shape, footer, initialFocus, children }: Props) {
  const isDrawer = shape === 'side'
  const drawerContainer = useDrawerContainer()
  // The popup is the element that scrolls. It gets the initial focus by default, so that the keyboard scrolls it.
  const popup = useRef<HTMLDivElement>(null)
  // In a full-window dialog, the body does instead.
  const body = useRef<HTMLDivElement>(null)
  return (
    <Dialog.Root
      open
      onOpenChange={(open) => !open && closeDialog()}
      modal={!isDrawer}
      disablePointerDismissal={isDrawer}
    >
      <Dialog.Portal container={isDrawer ? drawerContainer : undefined}>
        {!isDrawer && <Dialog.Backdrop className="dialog-backdrop" />}
        <Dialog.Popup
          className={`dialog ${shape}`}
          ref={popup}
          // An embed that opens on a dialog must not take the focus from the page around it.
          initialFocus={() =>
            (!isEmbedded() || document.hasFocus()) && (initialFocus?.() ?? body.current ?? popup.current)
          }
          // The page restores the focus by itself when the dialog closes (see `useFocusRecovery`).
          finalFocus={false}
        >
          <div className="dialog-header">
            <Dialog.Title className="dialog-title">{title}</Dialog.Title>
            <DialogCloseButton />
            {description !== undefined && (
              <Dialog.Description className="dialog-description">{description}</Dialog.Description>
            )}
          </div>
          <div className="dialog-body" {...(shape === 'full' && { ref: body, tabIndex: 0 })}>
            {children}
          </div>
          {footer !== undefined && <div className="dialog-footer">{footer}</div>}
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}

/**
 * Returns the element to render a drawer into: the pane that the page reserves for drawers or, on a small screen or a
 * page without such a pane, the body. Returns `null` during the first render.
 */
function useDrawerContainer(): HTMLElement | null {
  const [container, setContainer] = useState<HTMLElement | null>(null)
  const isSmallScreen = useIsSmallScreen()
  // Look for the pane after rendering. If the page's layout changes while a dialog is open, the pane mounts together
  // with the dialog, and so does not exist any earlier.
  useLayoutEffect(() => {
    const pane = isSmallScreen ? null : document.querySelector<HTMLElement>(SIDE_CONTAINER_SELECTOR)
    setContainer(pane ?? document.body)
  }, [isSmallScreen])
  return container
}

/** The button in the corner of every dialog. */
export const DialogCloseButton = () => (
  <Button variant="quiet" className="dialog-close" label={t('Close')} hotkey="Esc" onClick={closeDialog}>
    <X aria-hidden="true" />
  </Button>
)
