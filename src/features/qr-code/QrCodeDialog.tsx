import { Dialog } from '@base-ui/react/dialog'
import { type CSSProperties, type KeyboardEvent, useEffect, useRef, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { downloadCurrentScenario } from '#services/persistence/files.ts'
import { currentRoute, onNavigation } from '#services/routing/navigation.ts'
import { createQrCode, isScannableWhenProjected, type QrCode } from '#services/sharing/qr.ts'
import { buildQrCodeUrl, getQrCodeTargetForRoute, type QrCodeTarget } from '#services/sharing/qr-target.ts'
import { closeDialog, notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { DialogCloseButton } from '#ui/components/DialogFrame.tsx'
import { formatInteger } from '#ui/components/format.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import { type LinkHeading, loadLinkHeading } from './link-heading.ts'
import './qr-code-dialog.css'

/** Length of the longest URL that is also shown as text with its QR code. */
const MAX_DISPLAYED_URL_LENGTH = 100
/** Extra keys that close the QR code dialog, including those of presentation remotes, which lack Escape. */
const CLOSE_KEYS = /^(q|Page(Up|Down)|Arrow(Left|Right))$/i

const close = () => closeDialog()

/** Full-screen dialog with a QR code that links to the current page and position. */
export function QrCodeDialog() {
  const target = useQrCodeTarget()
  // The user's fallback choice when the QR code is too dense.
  const [fallback, setFallback] = useState<string | null>(null)
  const [allowsDense, setAllowsDense] = useState(false)
  const popup = useRef<HTMLDivElement>(null)
  const to = fallback ?? target?.to ?? null
  const url = to === null ? '' : buildQrCodeUrl(to)
  const code = to === null ? null : createQrCode(url)
  const isShown = code !== null && (allowsDense || isScannableWhenProjected(code))
  const onKeyDown = (event: KeyboardEvent) => {
    if (!CLOSE_KEYS.test(event.key) || event.ctrlKey || event.metaKey || event.altKey) return
    event.preventDefault()
    close()
  }
  return (
    <Dialog.Root open onOpenChange={(open) => !open && close()}>
      <Dialog.Portal>
        <Dialog.Popup
          className="qr-dialog"
          ref={popup}
          initialFocus={popup}
          // `useFocusRecovery` restores the focus.
          finalFocus={false}
          onKeyDown={onKeyDown}
        >
          {isShown && <QrCodeFigure code={code} url={url} />}
          <div className="qr-dialog-text">
            <Heading key={to} to={to} />
            {isShown && <p>{t('Scan the code with your phone’s camera.')}</p>}
            {target !== null && !isShown && (
              <DenseCodeWarning
                length={to === null ? null : url.length}
                onShowFallback={
                  target.fallback === null || fallback !== null ? null : () => setFallback(target.fallback)
                }
                onShowAnyway={code === null ? null : () => setAllowsDense(true)}
              />
            )}
          </div>
          <DialogCloseButton />
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}

/** Pauses playback and returns the link to the current position, or `null` while it is being built. */
function useQrCodeTarget(): QrCodeTarget | null {
  const run = useRun()
  const [target, setTarget] = useState<QrCodeTarget | null>(null)
  useEffect(() => {
    pausePlayback(run)
    let isCanceled = false
    getQrCodeTargetForRoute(run).then(
      (found) => !isCanceled && setTarget(found),
      () => {
        close()
        notifyChunkLoadError()
      },
    )
    // The QR code would be stale on another page.
    const unsubscribe = onNavigation(close)
    return () => {
      isCanceled = true
      unsubscribe()
    }
  }, [run])
  return target
}

function Heading({ to }: { to: string | null }) {
  const [heading, setHeading] = useState<LinkHeading | null>(null)
  useEffect(() => {
    if (to !== null) loadLinkHeading(to).then(setHeading, notifyChunkLoadError)
  }, [to])
  return (
    <>
      <Dialog.Title className="qr-dialog-title">{heading?.title ?? t('QR code')}</Dialog.Title>
      {heading?.step && (
        <p className="qr-dialog-step">
          {t('Step {number} of {total}', { number: heading.step.number, total: heading.step.total })}
        </p>
      )}
    </>
  )
}

function QrCodeFigure({ code: { path, width }, url }: { code: QrCode; url: string }) {
  const displayUrl = url.replace(/^https?:\/\//, '')
  const isTypeable = displayUrl.length <= MAX_DISPLAYED_URL_LENGTH && !/#.*\./.test(displayUrl)
  return (
    <>
      <svg
        className="qr-dialog-code"
        viewBox={`0 0 ${width} ${width}`}
        shapeRendering="crispEdges"
        role="img"
        aria-label={t('QR code')}
      >
        <path d={path} />
      </svg>
      {isTypeable && (
        <p className="qr-dialog-url" style={{ '--length': displayUrl.length } as CSSProperties}>
          {displayUrl}
        </p>
      )}
    </>
  )
}

interface DenseCodeWarningProps {
  /** The link's length in characters, or `null` if there is no link. */
  readonly length: number | null
  /** Switches to the QR code of the target's `fallback`. `null` if no such link exists. */
  readonly onShowFallback: (() => void) | null
  /** Shows the dense QR code anyway. `null` if the link exceeds a QR code's capacity. */
  readonly onShowAnyway: (() => void) | null
}

/** Offers alternatives when the QR code would be too dense to scan from a distance. */
function DenseCodeWarning({ length, onShowFallback, onShowAnyway }: DenseCodeWarningProps) {
  const run = useRun()
  const isLesson = currentRoute().kind === 'lesson'
  return (
    <>
      <p>
        {length === null
          ? t(
              /* id: lessonHasNoLink */ 'This lesson is too long for a link, so it has no QR code. Share it as a file instead.',
            )
          : t(
              /* id: qrCodeTooDense */ 'This link has {length} characters, which makes the QR code too dense to scan from across a room.',
              { length: formatInteger(length) },
            )}
      </p>
      <div className="qr-dialog-actions">
        {onShowFallback !== null && (
          <Button variant="primary" onClick={onShowFallback}>
            {isLesson
              ? t('Show a QR code for this picture only')
              : t('Show the QR code for the original scenario')}
          </Button>
        )}
        {!isLesson && (
          <Button
            variant={onShowFallback === null ? 'primary' : 'plain'}
            onClick={() => void downloadCurrentScenario(run)}
          >
            {t('Save to a file instead')}
          </Button>
        )}
        {onShowAnyway !== null && <Button onClick={onShowAnyway}>{t('Show the code anyway')}</Button>}
      </div>
    </>
  )
}
