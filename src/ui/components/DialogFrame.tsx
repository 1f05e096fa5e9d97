import { Dialog } from '@base-ui/react/dialog'
import { X } from 'lucide-react'
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { closeDialog } from '#services/ui-state/ui-store.ts'
import { useIsSmallScreen } from '../hooks/browser.ts'
import { Button } from './Button.tsx'
import './dialog.css'

interface Props {
  readonly title: string
  /** One sentence under the title. */
  readonly description?: string
  /** The dialog's layout: a `small` or `wide` modal, or a non-modal drawer at the `side`. */
  readonly shape: 'small' | 'wide' | 'side'
  /** Content that stays visible below the dialog's scrolling body. */
  readonly footer?: ReactNode
  /** Returns the element to focus on opening. Defaults to the dialog itself. */
  readonly initialFocus?: () => HTMLElement | null
  readonly children: ReactNode
}

/** The CSS selector of the element that side drawer dialogs are rendered into. */
const SIDE_CONTAINER_SELECTOR = '[data-side-dialog-container]'

/**
 * The shared dialog shell: title, close button, scrolling body and optional footer. It is open while mounted.
 */
export function DialogFrame({ title, description, shape, footer, initialFocus, children }: Props) {
  const side = shape === 'side'
  // The scroll container gets the initial focus, so that the keyboard scrolls it.
  const popup = useRef<HTMLDivElement>(null)
  // The container mounts together with the dialog if the page's layout changes while the dialog is open.
  const [container, setContainer] = useState<HTMLElement | null>(null)
  const isSmallScreen = useIsSmallScreen()
  useLayoutEffect(() => {
    const pane = isSmallScreen ? null : document.querySelector<HTMLElement>(SIDE_CONTAINER_SELECTOR)
    setContainer(pane ?? document.body)
  }, [isSmallScreen])
  return (
    <Dialog.Root
      open
      onOpenChange={(open) => !open && closeDialog()}
      modal={!side}
      disablePointerDismissal={side}
    >
      <Dialog.Portal container={side ? container : undefined}>
        {!side && <Dialog.Backdrop className="dialog-backdrop" />}
        <Dialog.Popup
          className={`dialog ${shape}`}
          ref={popup}
          initialFocus={() => initialFocus?.() ?? popup.current}
          // `useFocusRecovery` restores the focus.
          finalFocus={false}
        >
          <div className="dialog-header">
            <Dialog.Title className="dialog-title">{title}</Dialog.Title>
            <DialogCloseButton />
            {description !== undefined && (
              <Dialog.Description className="dialog-description">{description}</Dialog.Description>
            )}
          </div>
          <div className="dialog-body">{children}</div>
          {footer !== undefined && <div className="dialog-footer">{footer}</div>}
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}

/** The button in the corner of every dialog. */
export const DialogCloseButton = () => (
  <Button variant="quiet" className="dialog-close" label={t('Close')} hotkey="Esc" onClick={closeDialog}>
    <X aria-hidden="true" />
  </Button>
)
