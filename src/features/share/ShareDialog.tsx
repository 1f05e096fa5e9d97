import { Check, Copy, Download, GalleryVerticalEnd, QrCode } from 'lucide-react'
import { useEffect, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import type { Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { downloadCurrentScenario } from '#services/persistence/files.ts'
import { formatScenarioTitle } from '#services/persistence/names.ts'
import { isStandaloneSimulator } from '#services/routing/navigation.ts'
import { SIMULATOR_URL_FRAGMENT } from '#services/routing/routes.ts'
import { copyLink } from '#services/sharing/copy-link.ts'
import {
  copyTextToClipboard,
  createShareLink,
  type LinkIntroductionDraft,
  NO_INTRODUCTION,
  type ShareLink,
} from '#services/sharing/share.ts'
import type { WebPageDocument } from '#services/sharing/web-page.ts'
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
import { useLinkReach } from '#ui/hooks/use-link-reach.ts'
import { LinkField } from '#ui/sharing/LinkField.tsx'
import { WebPageSection } from '#ui/sharing/WebPageSection.tsx'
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
  const reach = useLinkReach()
  const address = reach.kind === 'hosted' ? reach.address : ''
  // biome-ignore lint/correctness/useExhaustiveDependencies: the link starts with the address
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
  }, [run, draft, address])
  return (
    <>
      <p className="share-description">
        {draft.hasLeadIn
          ? t('The link opens the same cluster and plays up to this moment.')
          : t('The link opens the same cluster at the same moment.')}
      </p>
      <LinkIntroductionFields draft={draft} onChange={setDraft} />
      <ScenarioLinkField link={link} />
      {link !== null && !link.fits && <LongLinkWarning link={link} />}
      <WebPageSection getDocument={() => createScenarioPage(run, draft)} isPreferred={link?.fits === false} />
      {run.state.getState().scenario.steps.length > 0 && (
        <FeatureSlot name="slideExport" getSource={() => SIMULATOR_URL_FRAGMENT} />
      )}
      {/* An embed needs files that the single file does not come with. */}
      {link !== null && import.meta.env.MODE !== 'single-file' && <EmbedSection url={link.url} />}
    </>
  )
}

async function createScenarioPage(run: Run, draft: LinkIntroductionDraft): Promise<WebPageDocument> {
  const { name } = run.state.getState().scenario
  return {
    title: draft.title.trim() || (name === '' ? t('A Raft cluster') : formatScenarioTitle(name)),
    fragment: new URL((await createShareLink(run, draft)).url).hash,
    lessons: [],
  }
}

function ScenarioLinkField({ link }: { link: ShareLink | null }) {
  const run = useRun()
  return (
    <LinkField url={link?.url} detail={link !== null && <LinkLength link={link} />}>
      <CopyButton link={link} />
      <Button onClick={() => void downloadCurrentScenario(run)}>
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
    </LinkField>
  )
}

const LinkLength = ({ link }: { link: ShareLink }) => (
  <span className={link.fits ? 'share-length' : 'share-length long'}>
    {t('{length} of {maxLength} characters', {
      length: formatInteger(link.url.length),
      maxLength: formatInteger(link.maxLength),
    })}
  </span>
)

function CopyButton({ link }: { link: ShareLink | null }) {
  const [copiedLink, setCopiedLink] = useState<ShareLink | null>(null)
  const copied = link !== null && link === copiedLink
  const fits = link?.fits !== false
  const copy = async () => {
    if (link !== null && (await copyLink(link.url))) setCopiedLink(link)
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
        /* id: linkTooLongToSend */ '<b>This link is too long to send.</b> It has {length} characters, and some chat apps truncate links at about 2,000 characters. Save it as a web page instead.',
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
  const isLocal = useLinkReach().kind === 'local'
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
      {isLocal && <p className="share-description">{t('This code works only on this computer.')}</p>}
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
