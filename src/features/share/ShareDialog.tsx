// The Share dialog. A link carries the whole scenario and the playback position in its URL fragment, so it can get too
// long to send. The dialog therefore also offers a file and a standalone web page, among its other ways to share.

import { ImageIcon, MessageSquareText, QrCode } from 'lucide-react'
import { useEffect, useState } from 'react'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { fitsShareUrlLimit } from '#core/scenario/link.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import type { Run } from '#engine/client/run/run.ts'
import { waitForScenarioToExport } from '#engine/client/run/view-state.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { getEnteredIntroduction, saveEnteredIntroduction } from '#services/persistence/open-scenario.ts'
import type { LinkIntroductionDraft } from '#services/persistence/scenario-repository.ts'
import { SIMULATOR_URL_FRAGMENT } from '#services/routing/routes.ts'
import { findPageScenario } from '#services/sharing/page-scenario.ts'
import { buildPublicUrl } from '#services/sharing/public-address.ts'
import { encodeRunLink, getIntroductionDraft } from '#services/sharing/share.ts'
import { downloadSharedScenario, hasStepNotes } from '#services/sharing/shared-files.ts'
import { getSharedTitle } from '#services/sharing/shared-title.ts'
import { describeLeftOutActions } from '#services/sharing/waiting-notice.ts'
import type { WebPageDocument } from '#services/sharing/web-page.ts'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { FeatureSlot } from '#ui/components/extensions/registry.ts'
import { formatInteger } from '#ui/components/format.ts'
import { useRun, useRunState } from '#ui/components/hooks/run-context.ts'
import { useLinkReach } from '#ui/components/hooks/use-link-reach.ts'
import { tRich } from '#ui/components/rich-message.ts'
import { CopyLinkButton } from '#ui/sharing/CopyLinkButton.tsx'
import { EmbedSection } from '#ui/sharing/EmbedSection.tsx'
import { LinkField } from '#ui/sharing/LinkField.tsx'
import { ShareDialogOption, ShareOption } from '#ui/sharing/ShareOption.tsx'
import { SpeakerNotesChoice } from '#ui/sharing/SpeakerNotesChoice.tsx'
import { usePresentChoice } from '#ui/sharing/use-present-choice.tsx'
import { WebPageSection } from '#ui/sharing/WebPageSection.tsx'
import { LinkIntroductionFields } from './LinkIntroductionFields.tsx'
import { describeLinkOpening, getLinkOpening, LinkOpeningChoice } from './LinkOpeningChoice.tsx'

/** The dialog that saves an image or a video, which lessons and comparisons have too. */
export const ExportDialog = () => (
  <DialogFrame title={t('Export')} shape="wide">
    <FeatureSlot name="imageExport" />
  </DialogFrame>
)

/** A link to the scenario at the current position, and other ways to pass the scenario on. */
export function ShareDialog() {
  const run = useRun()
  const [fragment, setFragment] = useState<string>()
  const [draft, setDraft] = useState(() => getIntroductionDraft(run))
  // The user must see the text that goes out with the link, so its row starts open if there is any.
  const [startsWithText] = useState(draft.title !== '' || draft.note !== '')
  const changeDraft = (changed: LinkIntroductionDraft) => {
    setDraft(changed)
    saveEnteredIntroduction(run, changed)
  }
  const [includesNotes, setIncludesNotes] = useState(false)
  const { scenario } = run.state.getState()
  const opening = useRunState(() => getLinkOpening(run, draft.opening))
  const description = useRunState(() => describeLinkOpening(run, opening))
  // Re-render when the address that `buildPublicUrl` uses changes.
  useLinkReach()
  const { url, presentChoice } = usePresentChoice(fragment && buildPublicUrl(fragment))
  const isTooLong = url !== undefined && !fitsShareUrlLimit(url)
  useEffect(() => {
    // Pause, so that the position stays the one in the link.
    pausePlayback(run)
    let isCanceled = false
    void trackWork(findLinkFragment(run, { ...draft, opening })).then((encoded) => {
      if (!isCanceled) setFragment(encoded)
    })
    return () => {
      isCanceled = true
    }
  }, [run, draft, opening])
  return (
    <DialogFrame
      title={t('Share')}
      description={joinSentences(description, describeLeftOutActions())}
      shape="small"
    >
      <LinkField url={url} detail={presentChoice}>
        <CopyLinkButton url={url} />
      </LinkField>
      {isTooLong && <LongLinkWarning url={url} />}
      <LinkOpeningChoice
        opening={opening}
        title={getSharedTitle(run, draft.title)}
        note={draft.note}
        onChange={(chosen) => changeDraft({ ...draft, opening: chosen })}
      />
      <ShareOption icon={MessageSquareText} title={t('Add a title or note')} isPreferred={startsWithText}>
        <LinkIntroductionFields draft={draft} defaultTitle={getSharedTitle(run)} onChange={changeDraft} />
      </ShareOption>
      {hasStepNotes(scenario) && <SpeakerNotesChoice isChecked={includesNotes} onChange={setIncludesNotes} />}
      <WebPageSection
        getDocument={() => createScenarioPage(run, { ...draft, opening })}
        isPreferred={isTooLong}
        onSaveFile={() => void downloadSharedScenario(run, includesNotes)}
      />
      {scenario.steps.length > 0 && (
        <FeatureSlot
          name="slideExport"
          getSource={() => SIMULATOR_URL_FRAGMENT}
          includesNotes={includesNotes}
        />
      )}
      <EmbedSection source={{ fragment: fragment ?? '' }} title={getSharedTitle(run, draft.title)} />
      <ShareDialogOption icon={QrCode} title={t('QR code')} command="dialog.qrCode" />
      <ShareDialogOption icon={ImageIcon} title={t('Image or video')} command="dialog.export" />
    </DialogFrame>
  )
}

/**
 * Resolves to the link's URL fragment, which normally encodes the scenario. But the app may be running as a web page
 * that was saved with this very scenario and position, and then published. The link is then that page's own, unless it
 * has to carry another introduction, or to open elsewhere.
 */
async function findLinkFragment(run: Run, draft: LinkIntroductionDraft): Promise<string> {
  const pageLink = await findPageScenario(await waitForScenarioToExport(run), getEnteredIntroduction(run))
  return pageLink?.isSame && pageLink.opening === draft.opening
    ? pageLink.fragment
    : encodeRunLink(run, draft)
}

/** Resolves to the contents of a standalone web page that opens this scenario. */
async function createScenarioPage(run: Run, draft: LinkIntroductionDraft): Promise<WebPageDocument> {
  return {
    title: getSharedTitle(run, draft.title),
    fragment: await encodeRunLink(run, draft),
    lessons: [],
  }
}

function LongLinkWarning({ url }: { url: string }) {
  return (
    <p className="notice" role="status">
      {tRich(
        /* id: linkTooLongToSend */ '<b>This link is too long to send.</b> It has {length} characters, and some chat apps truncate links at about 2,000 characters. Save it as a web page instead.',
        { length: formatInteger(url.length) },
      )}
    </p>
  )
}
