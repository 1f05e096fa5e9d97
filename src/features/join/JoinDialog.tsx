import { Dialog } from '@base-ui/react/dialog'
import { X } from 'lucide-react'
import { type CSSProperties, type KeyboardEvent, useEffect, useRef, useState } from 'react'
import { pausePlayback } from '../../services/actions/navigate.ts'
import { onNavigation } from '../../services/routing/navigation.ts'
import { buildJoinUrl, getJoinTargetForRoute, type JoinTarget } from '../../services/sharing/join.ts'
import { createQrCode, isScannableWhenProjected, type QrCode } from '../../services/sharing/qr.ts'
import { closeDialog, notifyChunkLoadError } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'
import type { Invitation } from './invitation.ts'
import { TooLong } from './TooLong.tsx'
import { useInvitation } from './use-invitation.ts'
import './join-dialog.css'

/** Longer URLs are not shown as text, because nobody would type them. */
const LONGEST_TYPED = 100
/** Presentation remotes have no Escape key, so their navigation keys also close the dialog. */
const CLOSING = /^(q|Page(Up|Down)|Arrow(Left|Right))$/i

const close = () => closeDialog()

/** Full-screen dialog with a QR code that links to the current page and position. */
export function JoinDialog() {
  const meeting = useMeeting()
  // The user's fallback choice when the QR code is too dense.
  const [instead, setInstead] = useState<string | null>(null)
  const [isWanted, setWanted] = useState(false)
  const popup = useRef<HTMLDivElement>(null)
  const to = instead ?? meeting?.to ?? null
  const invitation = useInvitation(to)
  const address = to === null ? '' : buildJoinUrl(to)
  const code = to === null ? null : createQrCode(address)
  const isShown = code !== null && (isWanted || isScannableWhenProjected(code))
  const onKeyDown = (event: KeyboardEvent) => {
    if (!CLOSING.test(event.key) || event.ctrlKey || event.metaKey || event.altKey) return
    event.preventDefault()
    close()
  }
  return (
    <Dialog.Root open onOpenChange={(open) => !open && close()}>
      <Dialog.Portal>
        <Dialog.Popup
          className="join"
          ref={popup}
          initialFocus={popup}
          // `useFocusRecovery` restores the focus.
          finalFocus={false}
          onKeyDown={onKeyDown}
        >
          {isShown && <Code code={code} address={address} />}
          <div className="join-words">
            <Words invitation={invitation} />
            {isShown && <p>Scan the code with your phone’s camera.</p>}
            {meeting !== null && !isShown && (
              <TooLong
                length={address.length}
                onOriginal={meeting.original === null ? null : () => setInstead(meeting.original)}
                onAnyway={code === null ? null : () => setWanted(true)}
              />
            )}
          </div>
          <Dialog.Close
            render={
              <Button look="quiet" label="Close" hotkey="Esc" className="join-close">
                <X aria-hidden="true" />
              </Button>
            }
          />
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}

/** Pauses playback and returns the link to the current position, or `null` while it is being built. */
function useMeeting(): JoinTarget | null {
  const run = useRun()
  const [meeting, setMeeting] = useState<JoinTarget | null>(null)
  useEffect(() => {
    pausePlayback(run)
    let gone = false
    getJoinTargetForRoute(run).then(
      (found) => !gone && setMeeting(found),
      () => {
        close()
        notifyChunkLoadError()
      },
    )
    // The QR code would be stale on another page.
    const unsubscribe = onNavigation(close)
    return () => {
      gone = true
      unsubscribe()
    }
  }, [run])
  return meeting
}

function Words({ invitation }: { invitation: Invitation | string | null }) {
  const { title, step } = typeof invitation === 'object' && invitation !== null ? invitation : NOTHING
  return (
    <>
      <Dialog.Title className="join-title">{title}</Dialog.Title>
      {step !== null && (
        <p className="join-step">
          Step {step.at} of {step.of}
        </p>
      )}
    </>
  )
}

const NOTHING = { title: 'Join', step: null } as const

function Code({ code: { path, width }, address }: { code: QrCode; address: string }) {
  const plain = address.replace(/^https?:\/\//, '')
  const isTyped = plain.length <= LONGEST_TYPED && !/#.*\./.test(plain)
  return (
    <>
      <svg
        className="join-code"
        viewBox={`0 0 ${width} ${width}`}
        shapeRendering="crispEdges"
        role="img"
        aria-label="QR code"
      >
        <path d={path} />
      </svg>
      {isTyped && (
        <p className="join-address" style={{ '--length': plain.length } as CSSProperties}>
          {plain}
        </p>
      )}
    </>
  )
}
