import { Dialog } from '@base-ui/react/dialog'
import { type CSSProperties, type KeyboardEvent, useEffect, useRef, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { freezeTime } from '#services/actions/freeze-time.ts'
import { shortcutFromKeyEvent } from '#services/commands/keys.ts'
import { getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { currentRoute, onNavigation } from '#services/routing/navigation.ts'
import { buildPublicUrl } from '#services/sharing/public-address.ts'
import { createQrCode, type QrCode, rateProjectedCode } from '#services/sharing/qr.ts'
import type { QrCodeFallback, QrCodePage } from '#services/sharing/qr-target.ts'
import { downloadSharedScenario } from '#services/sharing/shared-files.ts'
import {
  closeAllDialogs,
  closeDialog,
  isPresenting,
  notifyChunkLoadError,
} from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { DialogCloseButton } from '#ui/components/DialogFrame.tsx'
import { formatInteger } from '#ui/components/format.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { useLinkReach } from '#ui/components/hooks/use-link-reach.ts'
import { CopyLinkButton } from '#ui/sharing/CopyLinkButton.tsx'
import { LinkField } from '#ui/sharing/LinkField.tsx'
import { LocalLinkNotice, SpeakerNotesWarning } from '#ui/sharing/LocalLinkNotice.tsx'
import { type LinkHeading, loadLinkHeading } from './link-heading.ts'
import { getShownTarget, type ShownTarget } from './run-on-screen.ts'
import './qr-code-dialog.css'

/** Length of the longest URL that is also shown as text with its QR code. */
const MAX_DISPLAYED_URL_LENGTH = 100
/** Extra keys that close the QR code dialog, including those of presentation remotes, which lack Escape. */
const CLOSE_KEYS = /^(q|Page(Up|Down)|Arrow(Left|Right|Up|Down))$/
/** In a text field, Q and the arrows are needed for typing. */
const CLOSE_KEYS_IN_FIELD = /^Page(Up|Down)$/

/** For each kind of fallback, the label of the button that switches to it, and the note that the audience then sees. */
const FALLBACK_TEXTS: Readonly<Record<QrCodeFallback['kind'], { label: string; note: string }>> = {
  'original scenario': {
    label: t('Show the QR code for the original scenario'),
    note: t('This code opens the original scenario, without the changes made here.'),
  },
  'original step': {
    label: t('Show a simpler code for the original slide'),
    note: t(
      /* id: qrCodeOpensOriginal */ 'This code opens the original slide, without the changes made here.',
    ),
  },
  picture: {
    label: t('Show a QR code for this picture only'),
    note: t('This code opens only the picture, without the lesson.'),
  },
}

const close = () => closeDialog()

/**
 * Full-screen dialog with a QR code that links to the current page and position, or to a run that was improvised there.
 *
 * A link can contain a whole scenario or lesson, so its code may be too dense to scan from across a room. The dialog
 * then offers a fallback: a shorter link to something similar. If the lesson is published as a web page, the code leads
 * to that page instead.
 */
export function QrCodeDialog() {
  const target = useQrCodeTarget()
  const [chosenFallback, setChosenFallback] = useState<QrCodeFallback | null>(null)
  const offeredFallback = chosenFallback === null ? target?.fallback : null
  const [allowsDense, setAllowsDense] = useState(false)
  const popup = useRef<HTMLDivElement>(null)
  // The URL fragment to open. It is `null` while the link is being built, and for a lesson too long for a link.
  const fragment = chosenFallback?.to ?? target?.to ?? null
  const isLocal = useLinkReach().kind === 'local'
  // The web page on which the lesson is published, if any. It takes precedence over a link into this app.
  const page = target?.page
  const url = chooseUrl(page, fragment)
  const worksOnlyOnThisComputer = isLocal && page === undefined
  // For people who type the URL in, a published page has one that names the slide by its number.
  const urlForTyping = page?.typedUrl
  const opensRunOnScreen = target?.isRunOnScreen === true && chosenFallback === null
  const display: Display =
    target === null || worksOnlyOnThisComputer ? { kind: 'none' } : chooseDisplay(url, allowsDense)
  return (
    <Dialog.Root open onOpenChange={(open) => !open && close()}>
      <Dialog.Portal>
        <Dialog.Popup
          className="qr-dialog"
          ref={popup}
          initialFocus={popup}
          // `useFocusRecovery` restores the focus.
          finalFocus={false}
          onKeyDown={closeOnKey}
        >
          {display.kind === 'code' && <QrCodeFigure code={display.code} url={urlForTyping ?? display.url} />}
          <div className="qr-dialog-text">
            <Heading key={fragment} fragment={fragment} />
            {chosenFallback !== null && <p>{FALLBACK_TEXTS[chosenFallback.kind].note}</p>}
            {opensRunOnScreen && (
              <p>
                {t(
                  /* id: qrCodeOpensRun */ 'The link opens the run that you just saw, starting with its summary.',
                )}
              </p>
            )}
            {page?.notice && <p>{page.notice}</p>}
            <Advice display={display} lacksImages={chosenFallback === null && target?.lacksImages === true} />
            <div className="qr-dialog-actions">
              <Alternatives
                display={display}
                fallback={offeredFallback}
                onFallback={setChosenFallback}
                onShowAnyway={() => setAllowsDense(true)}
              />
            </div>
            {opensRunOnScreen && url !== null && (
              <LinkField url={url} notice={null}>
                <CopyLinkButton url={url} variant="plain" />
              </LinkField>
            )}
            {page !== undefined && <PresenterWarnings page={page} />}
            {/* The notice shows this message only if the link works on no other computer. */}
            {target !== null && page === undefined && (
              <LocalLinkNotice
                message={t(
                  /* id: qrCodeNeedsAddress */ 'There is no QR code, because the link works only on this computer.',
                )}
                startsOpen={isLocal}
                offersWebPage={false}
              />
            )}
          </div>
          <DialogCloseButton />
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}

/** Returns the URL of the published page, or else of `fragment` in this app. Returns `null` if there is neither. */
function chooseUrl(page: QrCodePage | undefined, fragment: string | null): string | null {
  if (page !== undefined) return page.url
  return fragment === null ? null : buildPublicUrl(fragment, { keepsLanguage: true })
}

/** Whether the dialog shows a code, and if not, why. */
type Display =
  /** The link is still being built, or works only on this computer. */
  | { readonly kind: 'none' }
  | { readonly kind: 'code'; readonly url: string; readonly code: QrCode; readonly needsZoom: boolean }
  | {
      readonly kind: 'too long'
      /** `null` for a lesson that is too long even for a link. */
      readonly url: string | null
      /** Whether the URL does fit in a code, but one that is too dense to scan from across a room. */
      readonly canShowAnyway: boolean
    }

/** Shows a URL's code unless it is too dense to scan from across a room, which `allowsDense` overrides. */
function chooseDisplay(url: string | null, allowsDense: boolean): Display {
  if (url === null) return { kind: 'too long', url: null, canShowAnyway: false }
  const code = createQrCode(url)
  if (code === null) return { kind: 'too long', url, canShowAnyway: false }
  const rating = rateProjectedCode(code)
  if (rating === 'too dense' && !allowsDense) return { kind: 'too long', url, canShowAnyway: true }
  return { kind: 'code', url, code, needsZoom: rating !== 'scans' }
}

function closeOnKey(event: KeyboardEvent): void {
  const keys = event.target instanceof HTMLInputElement ? CLOSE_KEYS_IN_FIELD : CLOSE_KEYS
  if (!keys.test(shortcutFromKeyEvent(event) ?? '')) return
  event.preventDefault()
  close()
}

/** Freezes time while mounted, and returns the link to the current position, or `null` while it is being built. */
function useQrCodeTarget(): ShownTarget | null {
  const run = useRun()
  const [target, setTarget] = useState<ShownTarget | null>(null)
  useEffect(() => {
    const unfreeze = freezeTime(run)
    let isCanceled = false
    getShownTarget(run).then(
      (newTarget) => !isCanceled && setTarget(newTarget),
      () => {
        close()
        notifyChunkLoadError()
      },
    )
    // The QR code would be stale on another page, or on a slide that the speaker window has jumped to.
    const unsubscribes = [
      onNavigation(closeAllDialogs),
      getLessonStore(run).subscribe(({ index }, before) => index !== before.index && closeAllDialogs()),
    ]
    return () => {
      isCanceled = true
      for (const unsubscribe of unsubscribes) unsubscribe()
      unfreeze()
    }
  }, [run])
  return target
}

/** Shows the title of what a URL fragment opens and, if that has steps, which one. */
function Heading({ fragment }: { fragment: string | null }) {
  const [heading, setHeading] = useState<LinkHeading | null>(null)
  useEffect(() => {
    if (fragment !== null) loadLinkHeading(fragment).then(setHeading, notifyChunkLoadError)
  }, [fragment])
  return (
    <>
      <Dialog.Title className="qr-dialog-title">{heading?.title ?? t('QR code')}</Dialog.Title>
      {heading?.step && (
        <p className="qr-dialog-step">
          {isPresenting()
            ? t('Slide {number} of {total}', heading.step)
            : t('Step {number} of {total}', heading.step)}
        </p>
      )}
    </>
  )
}

/** Draws the code, and below it the URL, if the audience could type that in. */
function QrCodeFigure({ code: { path, width }, url }: { code: QrCode; url: string }) {
  const displayUrl = url.replace(/^https?:\/\//, '')
  // A period in the fragment means that it encodes a whole scenario or lesson, instead of naming a built-in one.
  const hasEncodedContent = /#.*\./.test(displayUrl)
  const isTypeable = displayUrl.length <= MAX_DISPLAYED_URL_LENGTH && !hasEncodedContent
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

/** Warnings about the lesson's published page. They start collapsed, because the audience sees this screen. */
function PresenterWarnings({ page: { warning, hasNotes } }: { readonly page: QrCodePage }) {
  if (warning === '' && !hasNotes) return null
  return (
    <details className="qr-dialog-warnings">
      <summary>{t('Note for the presenter')}</summary>
      {warning !== '' && <p className="notice">{warning}</p>}
      {hasNotes && <SpeakerNotesWarning />}
    </details>
  )
}

/** Says how to scan the code, or why none is shown. */
function Advice({ display, lacksImages }: { readonly display: Display; readonly lacksImages: boolean }) {
  if (display.kind === 'none') return null
  if (display.kind === 'too long') return <p>{describeLongLink(display.url)}</p>
  return (
    <>
      {lacksImages && <p>{t('This code opens the lesson without its images.')}</p>}
      <p>
        {display.needsZoom
          ? t(/* id: qrCodeNeedsZoom */ 'Zoom in with your phone’s camera to scan the code.')
          : t('Scan the code with your phone’s camera.')}
      </p>
    </>
  )
}

const describeLongLink = (url: string | null): string =>
  url === null
    ? t(
        /* id: lessonHasNoLink */ 'This lesson is too long for a link, so it has no QR code. Choose Share to save it as a web page.',
      )
    : t(
        /* id: qrCodeTooDense */ 'This link has {length} characters, which makes the QR code too dense to scan from across a room.',
        { length: formatInteger(url.length) },
      )

interface AlternativesProps {
  readonly display: Display
  /** A shorter link that the user has not chosen yet, if there is one. */
  readonly fallback: QrCodeFallback | null | undefined
  readonly onFallback: (fallback: QrCodeFallback) => void
  readonly onShowAnyway: () => void
}

/** The buttons for a link whose code is hard or impossible to scan. */
function Alternatives({ display, fallback, onFallback, onShowAnyway }: AlternativesProps) {
  if (display.kind === 'none' || (display.kind === 'code' && !display.needsZoom)) return null
  const isTooLong = display.kind === 'too long'
  return (
    <>
      {fallback && (
        <Button variant={isTooLong ? 'primary' : 'plain'} onClick={() => onFallback(fallback)}>
          {FALLBACK_TEXTS[fallback.kind].label}
        </Button>
      )}
      {isTooLong && <SaveScenarioButton isPrimary={!fallback} />}
      {isTooLong && display.canShowAnyway && (
        <Button onClick={onShowAnyway}>{t('Show the code anyway')}</Button>
      )}
    </>
  )
}

/** Offers a scenario as a file instead of a code. Renders nothing on a lesson's page. */
function SaveScenarioButton({ isPrimary }: { readonly isPrimary: boolean }) {
  const run = useRun()
  if (currentRoute().kind === 'lesson') return null
  return (
    <Button variant={isPrimary ? 'primary' : 'plain'} onClick={() => void downloadSharedScenario(run)}>
      {t('Save to a file instead')}
    </Button>
  )
}
