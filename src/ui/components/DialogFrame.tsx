import { Dialog } from '@base-ui/react/dialog'
import { X } from 'lucide-react'
import { type ReactNode, useRef } from 'react'
import { closeDialog } from '../../services/ui-state/page.ts'
import { Button } from './Button.tsx'
import './field.css'
import './dialog.css'

interface Props {
  readonly title: string
  /** One sentence under the title. */
  readonly about?: string
  /** `side` leaves the stage free: the page can be used beside it. */
  readonly shape: 'small' | 'wide' | 'side'
  /** Stays in place below what scrolls. */
  readonly foot?: ReactNode
  /** Where the focus begins, if not on what scrolls. */
  readonly focus?: () => HTMLElement | null
  readonly children: ReactNode
}

/** What a `side` lies over: the room of the stage and the logs, wherever they are shown. */
const ROOM = '.app-main, .what-if-sides, .hall-room, .speaker'

/** What all dialogs have in common: a title, a way out, and the focus. */
export function DialogFrame({ title, about, shape, foot, focus, children }: Props) {
  const side = shape === 'side'
  // The focus begins on what scrolls, so that keys scroll it.
  const popup = useRef<HTMLDivElement>(null)
  return (
    <Dialog.Root
      open
      onOpenChange={(open) => !open && closeDialog()}
      modal={!side}
      disablePointerDismissal={side}
    >
      <Dialog.Portal container={side ? document.querySelector<HTMLElement>(ROOM) : undefined}>
        {!side && <Dialog.Backdrop className="dialog-backdrop" />}
        <Dialog.Popup
          className={`dialog ${shape}`}
          ref={popup}
          initialFocus={() => focus?.() ?? popup.current}
          // The page gives it back when this is gone.
          finalFocus={false}
        >
          <div className="dialog-head">
            <Dialog.Title className="dialog-title">{title}</Dialog.Title>
            <Dialog.Close
              render={
                <Button look="quiet" label="Close" hotkey="Esc">
                  <X aria-hidden="true" />
                </Button>
              }
            />
            {about !== undefined && <Dialog.Description className="dialog-about">{about}</Dialog.Description>}
          </div>
          <div className="dialog-body">{children}</div>
          {foot !== undefined && <div className="dialog-foot">{foot}</div>}
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
