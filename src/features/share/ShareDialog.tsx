import { Check, Copy, Download, GalleryVerticalEnd, QrCode } from 'lucide-react'
import { useEffect, useId, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { downloadCurrentScenario } from '#services/persistence/files.ts'
import { isStandaloneSimulator } from '#services/routing/navigation.ts'
import { SIMULATOR_URL_FRAGMENT } from '#services/routing/routes.ts'
import {
  copyLinkToClipboard,
  copyTextToClipboard,
  createShareLink,
  NO_INTRODUCTION,
  type ShareLink,
} from '#services/sharing/share.ts'
import { canOpenDialog, showToast, uiStore } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { formatInteger } from '#ui/components/format.ts'
import { tRich } from '#ui/components/rich-message.ts'
import { Tabs } from '#ui/components/Tabs.tsx'
import { listUiCommandStates } from '#ui/extensions/command-table.ts'
import { FeatureSlot } from '#ui/extensions/registry.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import { LinkIntroductionFields } from './LinkIntroductionFields.tsx'
import './share-dialog.css'

const SHARE_TABS = [
  { id: 'share', label: t('Link') },
  { id: 'export', label: t('Image or video') },
] as const

/**
 * The dialog behind both `share` and `export`, which choose its first tab. Lessons and comparisons have links of
 * their own, so there it only exports.
 */
export function ShareDialog() {
  const run = useRun()
  const [tab, setTab] = useState<'share' | 'export'>(
    uiStore.getState().dialog === 'export' ? 'export' : 'share',
  )
  const [hasLink] = useState(
    () =>
      tab === 'share' ||
      (canOpenDialog('share') && listUiCommandStates(run).some(({ id }) => id === 'dialog.share')),
  )
  const panel = tab === 'share' ? <LinkPanel /> : <FeatureSlot name="imageExport" />
  return (
    <DialogFrame title={hasLink ? t('Share') : t('Export')} shape={tab === 'share' ? 'small' : 'wide'}>
      {hasLink ? (
        <Tabs name={t('Share')} tabs={SHARE_TABS} open={tab} onOpen={setTab}>
          {panel}
        </Tabs>
      ) : (
        panel
      )}
    </DialogFrame>
  )
}

/** A link to the scenario at the current position, and other ways to pass the scenario on. */
function LinkPanel() {
  const run = useRun()
  const [link, setLink] = useState<ShareLink | null>(null)
  const [draft, setDraft] = useState(NO_INTRODUCTION)
  useEffect(() => {
    // Pause, so that the position stays the one in the link.
    pausePlayback(run)
    let isCanceled = false
    void trackWork(createShareLink(run, draft)).then((created) => {
      if (!isCanceled) setLink(created)
    })
    return () => {
      isCanceled = true
    }
  }, [run, draft])
  return (
    <>
      <p className="share-description">
        {draft.hasLeadIn
          ? t('The link opens the same cluster and plays up to this moment.')
          : t('The link opens the same cluster at the same moment.')}
      </p>
      <LinkIntroductionFields draft={draft} onChange={setDraft} />
      <LinkField link={link} />
      {link !== null && !link.fits && <LongLinkWarning link={link} />}
      {run.state.getState().scenario.steps.length > 0 && (
        <FeatureSlot name="slideExport" getSource={() => SIMULATOR_URL_FRAGMENT} />
      )}
      {/* Other sites cannot embed a local file. */}
      {link !== null && location.protocol !== 'file:' && <EmbedSection url={link.url} />}
    </>
  )
}

function LinkField({ link }: { link: ShareLink | null }) {
  const run = useRun()
  const id = useId()
  return (
    <div className="share-link">
      <div className="share-label">
        <label htmlFor={id}>{t('Link')}</label>
        <span className={link?.fits === false ? 'share-length long' : 'share-length'}>
          {link === null
            ? ''
            : t('{length} of {maxLength} characters', {
                length: formatInteger(link.url.length),
                maxLength: formatInteger(link.maxLength),
              })}
        </span>
      </div>
      <input
        id={id}
        className="field mono"
        readOnly
        value={link?.url ?? t('Creating link…')}
        onFocus={({ currentTarget }) => currentTarget.select()}
      />
      <div className="button-row">
        <CopyButton link={link} />
        <Button
          variant={link?.fits === false ? 'primary' : 'plain'}
          onClick={() => void downloadCurrentScenario(run)}
        >
          <Download aria-hidden="true" /> {t('Save to file')}
        </Button>
        <CommandButton command="dialog.qrCode" hideShortcut>
          <QrCode aria-hidden="true" /> {t('QR code')}
        </CommandButton>
        {isStandaloneSimulator() && (
          <CommandButton command="lesson.fromRun" singleClick>
            <GalleryVerticalEnd aria-hidden="true" /> {t('Make a lesson from this run')}
          </CommandButton>
        )}
      </div>
    </div>
  )
}

function CopyButton({ link }: { link: ShareLink | null }) {
  const [copiedLink, setCopiedLink] = useState<ShareLink | null>(null)
  const copied = link !== null && link === copiedLink
  const fits = link?.fits !== false
  const copy = async () => {
    if (link !== null && (await copyLinkToClipboard(Promise.resolve(link.url)))) setCopiedLink(link)
  }
  return (
    <Button variant={fits ? 'primary' : 'plain'} disabled={link === null} onClick={() => void copy()}>
      {copied ? <Check aria-hidden="true" /> : <Copy aria-hidden="true" />}
      {copied ? t('Copied') : fits ? t('Copy link') : t('Copy anyway')}
    </Button>
  )
}

function LongLinkWarning({ link }: { link: ShareLink }) {
  return (
    <p className="notice" role="status">
      {tRich(
        /* id: linkTooLongToSend */ '<b>This link is too long to send.</b> It has {length} characters, and some chat apps truncate links at about 2,000 characters. Save the scenario to a file instead. The recipient can open it under Scenarios.',
        { length: formatInteger(link.url.length) },
      )}
    </p>
  )
}

/** A collapsible section with the HTML snippet that embeds the scenario, and a live preview. */
function EmbedSection({ url }: { url: string }) {
  const [isOpen, setOpen] = useState(false)
  return (
    <details
      className="dialog-section share-more"
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{t('Embed in slides or a web page')}</summary>
      {isOpen && <EmbedPreview url={url} />}
    </details>
  )
}

function EmbedPreview({ url }: { url: string }) {
  const [copied, setCopied] = useState(false)
  const code = buildEmbedSnippet(url)
  const copy = async () => {
    const isDone = await copyTextToClipboard(Promise.resolve(code))
    setCopied(isDone)
    if (!isDone)
      showToast(
        t('The browser blocked access to the clipboard. Select the code and copy it manually.'),
        'bad',
      )
  }
  return (
    <>
      <iframe title={t('Preview')} src={`./embed.html${new URL(url).hash}`} />
      <textarea
        className="field mono"
        readOnly
        rows={3}
        aria-label={t('Code')}
        value={code}
        onFocus={({ currentTarget }) => currentTarget.select()}
      />
      <Button onClick={() => void copy()}>
        {copied ? <Check aria-hidden="true" /> : <Copy aria-hidden="true" />}{' '}
        {copied ? t('Copied') : t('Copy code')}
      </Button>
    </>
  )
}

/**
 * Returns the HTML that embeds the scenario at `url` in another page. `url` must already be percent-encoded.
 */
const buildEmbedSnippet = (url: string): string =>
  `<script src="${new URL('raft-scenario.js', url)}"></script>\n<raft-scenario src="${url}"></raft-scenario>`
