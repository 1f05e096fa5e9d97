// The Share dialog of a lesson. It offers one of two kinds of link:
// - An app link opens the lesson in this app. It contains the lesson's ID, which for a user's lesson is the whole text
//   in encoded form, so a long lesson or its images may not fit.
// - A page link leads to a hosted page. If there is such a page, its link replaces the app link.

import { Download, ExternalLink, Link } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { listImageIds } from '#content/lessons/image-text.ts'
import { findIncompleteQuestion } from '#content/lessons/incomplete-questions.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { getStepAddress, hasLink } from '#content/lessons/lesson-address.ts'
import { removeAllComments, removeSpeakerNotes } from '#content/lessons/markdown/speaker-notes.ts'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import type { LessonPosition } from '#services/lesson-player/lesson-state.ts'
import { embedStoredImages, hasMissingImage, toLessonFile } from '#services/lessons/images.ts'
import { loadLesson } from '#services/lessons/load-lesson.ts'
import { downloadLesson, findSavedLesson } from '#services/lessons/saved-lessons.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { toFileNameStem } from '#services/persistence/names.ts'
import { lessonEditorUrlFragment, lessonUrlFragment } from '#services/routing/routes.ts'
import { copyLink } from '#services/sharing/copy-link.ts'
import { hasCompactPlayer } from '#services/sharing/embed-code.ts'
import { mayNotRunPage } from '#services/sharing/hosted-address.ts'
import {
  buildPageUrl,
  findHostedPage,
  findPageStep,
  type HostedPage,
  hostedPagesStore,
  loadPageAddress,
  recordSavedPage,
  setPageAddress,
} from '#services/sharing/hosted-pages.ts'
import { linkRevealsNotes } from '#services/sharing/link-notes.ts'
import { buildPublicUrl } from '#services/sharing/public-address.ts'
import { describeSavedWithoutNotes, hasStepNotes, titleWithoutNotes } from '#services/sharing/shared-files.ts'
import { notifyChunkLoadError, showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '../components/Button.tsx'
import { DialogFrame } from '../components/DialogFrame.tsx'
import { FeatureSlot } from '../components/extensions/registry.ts'
import { useLinkReach } from '../components/hooks/use-link-reach.ts'
import { FILE_HOST_ADVICE } from '../sharing/AddressForm.tsx'
import { EmbedSection } from '../sharing/EmbedSection.tsx'
import { LinkField } from '../sharing/LinkField.tsx'
import { SpeakerNotesWarning } from '../sharing/LocalLinkNotice.tsx'
import { PageAddressField } from '../sharing/PageAddressField.tsx'
import { SpeakerNotesChoice } from '../sharing/SpeakerNotesChoice.tsx'
import { usePresentChoice } from '../sharing/use-present-choice.tsx'
import { WebPageSection } from '../sharing/WebPageSection.tsx'

/**
 * The lesson's ID in an app link, which opens it in any browser. It is `null` if the lesson is too long for a link,
 * and `undefined` while the lesson is still being encoded.
 */
type LinkId = string | null | undefined

interface Props {
  readonly title: string
  /** The lesson, or `null` if `text` does not parse. */
  readonly lesson: Lesson | null
  /** The ID for an app link to the lesson without its images. */
  readonly linkId: LinkId
  /** Returns the ID that opens the lesson in this browser, with its speaker notes. */
  readonly getLocalId: () => string
  /** Whether the lesson is the user's own, so that `getLocalId` returns the ID of a saved lesson. */
  readonly isOwn: boolean
  /** What `findHostedPage` looks up: the lesson's ID and, if it is saved in this browser, its ID there. */
  readonly hostedPageKey: { readonly id: string; readonly savedId?: string | undefined }
  /** The lesson's step that is shown, if it is not the first. The link can start there. */
  readonly position?: LessonPosition | undefined
  /** Whether "Start at this step" is checked at first for a page link. For an app link, it never is. */
  readonly prefersStep?: boolean
  /** Whether "Open in present mode" is checked at first for an app link. */
  readonly prefersPresenting?: boolean
  /** The lesson's Markdown, unless it is built in. */
  readonly text?: string | undefined
  /** Says what is wrong with `text`, which can then only be saved as a file. */
  readonly mistake?: string | undefined
  /** The URL fragment that opens the editor at the mistake, unless the editor is already open. */
  readonly mistakeFragment?: string | undefined
}

/** Offers a lesson as a link, as a web page, as slides, as an embed and, unless it is built in, as a file. */
export function ShareLessonDialog(props: Props) {
  const { title, lesson, text = '', mistake, mistakeFragment } = props
  const [includesNotes, setIncludesNotes] = useState(false)
  const textWithoutNotes = lesson === null ? removeAllComments(text) : removeSpeakerNotes(text)
  // Built-in steps have notes that are not in the text.
  const offersNotes = textWithoutNotes !== text || (lesson !== null && hasStepNotes(lesson))
  const notesChoice = offersNotes && (
    <SpeakerNotesChoice isChecked={includesNotes} onChange={setIncludesNotes} />
  )
  const isFullCopy = includesNotes || textWithoutNotes === text
  const saveFile = () =>
    void (isFullCopy ? downloadLesson(text) : downloadWithoutNotes(title, textWithoutNotes))
  const appLink = useAppLink(props)
  // Render again whenever the result of `findHostedPage` may have changed.
  useStore(hostedPagesStore)
  const page = findHostedPage(props.hostedPageKey)
  const linkDescription = page === null ? describeAppLink(appLink) : describePageLink(page)
  return (
    <DialogFrame title={t('Share this lesson')} description={mistake ?? linkDescription} shape="small">
      {mistake === undefined ? (
        <WaysToShare
          {...props}
          appLink={appLink}
          page={page}
          files={{ includesNotes, notesChoice, saveFile }}
        />
      ) : (
        <>
          <div className="button-row">
            {mistakeFragment !== undefined && (
              <a className="button primary" href={mistakeFragment}>
                {t('Go to the question')}
              </a>
            )}
            <Button
              variant={mistakeFragment === undefined ? 'primary' : 'plain'}
              singleClick
              onClick={saveFile}
            >
              <Download aria-hidden="true" /> {t('Save to file')}
            </Button>
          </div>
          {notesChoice}
        </>
      )}
    </DialogFrame>
  )
}

/** Downloads a lesson's `text`, from which the speaker notes have been removed, with its images. */
async function downloadWithoutNotes(title: string, text: string): Promise<void> {
  const name = `${toFileNameStem(titleWithoutNotes(title))}.md`
  downloadFile(name, await toLessonFile(text), 'text/markdown')
  if (!hasMissingImage(text)) showToast(describeSavedWithoutNotes(name))
}

/** What the rows that make files have in common. */
interface FileOptions {
  readonly includesNotes: boolean
  /** The checkbox for `includesNotes`, if the lesson has notes. */
  readonly notesChoice: ReactNode
  /** Saves the lesson's Markdown. */
  readonly saveFile: () => void
}

/** Says where a page link leads. The app cannot check an address that was typed in, so the user should test it. */
const describePageLink = (page: HostedPage): string =>
  hasEnteredAddress(page)
    ? t(
        /* id: linkLeadsToEnteredPage */ 'The link leads to the address that you entered. Test it before you share it.',
      )
    : t(/* id: linkOpensHostedPage */ 'The link opens this lesson’s web page.')

/** Whether the user typed in the hosted page's address. If not, this browser tab is itself showing the hosted page. */
const hasEnteredAddress = (page: HostedPage): boolean => page.address !== location.href

function WaysToShare(
  props: Props & { readonly appLink: AppLink; readonly page: HostedPage | null; readonly files: FileOptions },
) {
  const { title, getLocalId, position, prefersStep = false, appLink, page, files } = props
  const { url, lacksImages } = appLink
  // Saving a web page is the main button if the app link cannot hold the lesson, or the hosted page may be outdated.
  const shouldSavePage = page === null ? url === null || lacksImages : page.warning !== ''
  const isAppLinkComplete = url !== null && !lacksImages
  const worksOnlyOnThisComputer = useLinkReach().kind === 'local'
  // The compact player is `embed.html`, which a single-file copy of the app lacks.
  const embedsAppLinkWell = isAppLinkComplete && !worksOnlyOnThisComputer && hasCompactPlayer()
  const copyVariant = shouldSavePage ? 'plain' : 'primary'

  function renderLink(): ReactNode {
    if (page !== null)
      return (
        <PageLinkField page={page} position={position} prefersStep={prefersStep} copyVariant={copyVariant} />
      )
    return (
      url !== null && (
        <AppLinkField
          appLink={appLink}
          position={position}
          prefersPresenting={props.prefersPresenting ?? false}
          copyVariant={copyVariant}
        />
      )
    )
  }

  /** Embeds the app link, unless that works poorly and there is a hosted page to embed instead. */
  function renderEmbedSection(): ReactNode {
    if (page !== null && !embedsAppLinkWell)
      return <EmbedSection source={{ pageUrl: buildPageUrl(page, null) }} title={title} />
    if (!appLink.id) return null
    return <EmbedSection source={{ fragment: lessonUrlFragment(appLink.id), lacksImages }} title={title} />
  }

  return (
    <>
      {renderLink()}
      {files.notesChoice}
      <LessonWebPageSection {...props} isPreferred={shouldSavePage} />
      <FeatureSlot
        name="slideExport"
        getSource={() => lessonUrlFragment(getLocalId())}
        includesNotes={files.includesNotes}
        hasHostedPage={page !== null}
      />
      {renderEmbedSection()}
    </>
  )
}

interface LinkFieldProps extends Pick<Props, 'position' | 'prefersPresenting'> {
  readonly copyVariant: 'plain' | 'primary'
}

/** The link that opens a lesson in the app. */
function AppLinkField({
  appLink,
  position,
  prefersPresenting,
  copyVariant,
}: LinkFieldProps & { readonly appLink: AppLink }) {
  const [startsAtStep, setStartsAtStep] = useState(false)
  const step = position && startsAtStep ? getStepAddress(position.lesson, position.index) : undefined
  const { url, presentChoice } = usePresentChoice(
    appLink.id ? buildPublicUrl(lessonUrlFragment(appLink.id, step)) : undefined,
    prefersPresenting,
  )
  const stepChoice = position && <StepChoice isChecked={startsAtStep} onChange={setStartsAtStep} />
  return (
    <LinkField
      url={url}
      detail={
        <>
          {stepChoice}
          {presentChoice}
        </>
      }
    >
      <Button variant={copyVariant} disabled={url === undefined} onClick={() => void copyLink(url ?? '')}>
        <Link aria-hidden="true" /> {appLink.lacksImages ? t('Copy link without images') : t('Copy link')}
      </Button>
    </LinkField>
  )
}

const StepChoice = ({
  isChecked,
  onChange,
}: {
  isChecked: boolean
  onChange: (isChecked: boolean) => void
}) => (
  <label>
    <input type="checkbox" checked={isChecked} onChange={({ target }) => onChange(target.checked)} />
    {t('Start at this step')}
  </label>
)

interface PageLinkFieldProps extends LinkFieldProps {
  readonly page: HostedPage
  readonly prefersStep: boolean
}

/** The link to a lesson's hosted web page, with any warnings for the user who shares it. */
function PageLinkField({ page, position, prefersStep, copyVariant }: PageLinkFieldProps) {
  const [startsAtStep, setStartsAtStep] = useState(prefersStep)
  const step = position === undefined ? null : findPageStep(page, position.lesson, position.index)
  const { url, presentChoice } = usePresentChoice(buildPageUrl(page, startsAtStep ? step : null))
  const stepChoice = step !== null && <StepChoice isChecked={startsAtStep} onChange={setStartsAtStep} />
  // Some file hosts do not serve an HTML file as a working web page.
  const needsHostAdvice = hasEnteredAddress(page) && mayNotRunPage(page.address)
  const notices = (
    <>
      {page.warning !== '' && (
        <p className="notice" role="status">
          {page.warning}
        </p>
      )}
      {needsHostAdvice && (
        <p className="notice" role="status">
          {FILE_HOST_ADVICE}
        </p>
      )}
      {page.hasNotes && <SpeakerNotesWarning />}
    </>
  )
  return (
    <LinkField
      url={url}
      detail={
        <>
          {stepChoice}
          {presentChoice}
        </>
      }
      notice={notices}
    >
      <Button variant={copyVariant} onClick={() => void copyLink(url)}>
        <Link aria-hidden="true" /> {t('Copy link')}
      </Button>
      {hasEnteredAddress(page) && (
        <a className="button" href={url} target="_blank" rel="noreferrer">
          <ExternalLink aria-hidden="true" /> {t('Test link')}
        </a>
      )}
    </LinkField>
  )
}

/** Saves the lesson as a web page or, unless it is built in, as a file. Its author can say where the page is hosted. */
function LessonWebPageSection({
  title,
  getLocalId,
  isOwn,
  hostedPageKey,
  text,
  isPreferred,
  files: { includesNotes, saveFile },
}: Props & { readonly isPreferred: boolean; readonly files: FileOptions }) {
  const address = hostedPageKey.savedId === undefined ? '' : loadPageAddress(hostedPageKey.savedId)
  // After the user saves a new page, the hosted one stays as it was, with any speaker notes, until they upload it.
  const [needsUpload, setNeedsUpload] = useState(false)
  const [replacesNotes, setReplacesNotes] = useState(false)
  const createPage = async () =>
    text === undefined
      ? { title, fragment: lessonUrlFragment(getLocalId()), lessons: [] }
      : (await import('#services/sharing/lesson-page.ts')).createLessonPage(text, includesNotes)
  /** Records what the saved page contains, so that the dialog can warn once the lesson differs from it. */
  const recordPage = async () => {
    if (!isOwn || text === undefined) return
    setNeedsUpload(address !== '')
    if (findHostedPage(hostedPageKey)?.hasNotes) setReplacesNotes(true)
    const savedId = getLocalId()
    const lesson = await loadLesson(savedId)
    // A string is an error message.
    if (typeof lesson !== 'string')
      recordSavedPage(savedId, { text, steps: lesson.steps, hasNotes: includesNotes && hasNotes(text) })
  }
  const addressField = isOwn && (
    <>
      {needsUpload && address !== '' && (
        <p className="notice" role="status">
          {replacesNotes
            ? t(
                /* id: uploadOverNotes */ 'Links open the earlier page, with its speaker notes, until you upload this file in its place.',
              )
            : t(
                /* id: uploadNewPage */ 'Links open the earlier page until you upload this file in its place.',
              )}
        </p>
      )}
      <PageAddressField address={address} onSave={(entered) => setPageAddress(getLocalId(), entered)} />
    </>
  )
  return (
    <WebPageSection
      getDocument={createPage}
      omitsNotes={hasNotes(text) && !includesNotes}
      isPreferred={isPreferred}
      onSaved={() => void trackWork(recordPage()).catch(notifyChunkLoadError)}
      onSaveFile={text === undefined ? undefined : saveFile}
      footer={addressField}
    />
  )
}

const hasNotes = (text = ''): boolean => removeSpeakerNotes(text) !== text

/** The Share dialog for a built-in lesson, a saved one or one from a link. `index` is the current step's. */
export function ShareLoadedLessonDialog({
  lesson,
  index = 0,
  prefersPresenting = false,
}: {
  readonly lesson: Lesson
  readonly index?: number
  readonly prefersPresenting?: boolean
}) {
  const { id, savedId, title } = lesson
  // An ID that holds an encoded lesson always contains a period, and no other ID does.
  const isFromLink = savedId === undefined && id.includes('.')
  const linkedText = useLinkedText(isFromLink ? id : null)
  const incomplete = savedId === undefined ? null : findIncompleteQuestion(lesson)
  return (
    <ShareLessonDialog
      {...(incomplete && {
        mistake: incomplete.message,
        mistakeFragment: lessonEditorUrlFragment(savedId, incomplete.stepIndex + 1),
      })}
      title={title}
      lesson={lesson}
      linkId={hasLink(lesson) ? id : null}
      getLocalId={() => savedId ?? id}
      isOwn={savedId !== undefined}
      hostedPageKey={lesson}
      position={index > 0 ? { lesson, index } : undefined}
      prefersStep
      prefersPresenting={prefersPresenting}
      text={savedId === undefined ? linkedText : findSavedLesson(savedId)?.text}
    />
  )
}

/** Returns the Markdown in a lesson's link, once it has been decoded. Shows a toast if the decoder fails to load. */
function useLinkedText(linkId: string | null): string | undefined {
  const [text, setText] = useState<string>()
  useEffect(() => {
    if (linkId === null) return
    const loading = import('#services/lessons/lesson-links.ts').then(({ loadLessonText }) =>
      loadLessonText(linkId),
    )
    void trackWork(loading).then(
      (lessonOrError) => typeof lessonOrError !== 'string' && setText(lessonOrError.text),
      notifyChunkLoadError,
    )
  }, [linkId])
  return text
}

interface AppLink {
  readonly id: LinkId
  /** `null` or `undefined` whenever `id` is. */
  readonly url: string | null | undefined
  /** Whether the lesson has images that do not fit in the link. */
  readonly lacksImages: boolean
  /** Whether the lesson has speaker notes that the link's recipient cannot read. */
  readonly omitsNotes: boolean
}

/** Returns the link to offer, which has the lesson's images if they fit. */
function useAppLink({ linkId: idWithoutImages, text = '' }: Props): AppLink {
  const reach = useLinkReach()
  const idWithImages = useLinkIdWithImages(text)
  const id = idWithImages === null ? idWithoutImages : idWithImages
  return {
    id,
    url: id && buildPublicUrl(lessonUrlFragment(id)),
    lacksImages: idWithImages === null && listImageIds(text).length > 0,
    // A link never contains notes, but it may lead to an uploaded copy of the app that does.
    omitsNotes: hasNotes(text) && !linkRevealsNotes(reach),
  }
}

/**
 * Returns the ID that holds a lesson with its images. It is `null` if the lesson has none or they do not fit, and
 * undefined until that is known.
 */
function useLinkIdWithImages(text: string): string | null | undefined {
  const hasImages = listImageIds(text).length > 0
  const [encoded, setEncoded] = useState<{ readonly text: string; readonly id: string | null }>()
  useEffect(() => {
    if (!hasImages) return
    const encode = async () => {
      const { encodeLessonLink } = await import('#services/lessons/lesson-links.ts')
      return encodeLessonLink(await embedStoredImages(removeSpeakerNotes(text)))
    }
    void trackWork(encode().catch(() => null)).then((id) => setEncoded({ text, id }))
  }, [text, hasImages])
  if (!hasImages) return null
  return encoded?.text === text ? encoded.id : undefined
}

function describeAppLink({ url, lacksImages, omitsNotes }: AppLink): string {
  if (url === null)
    return t(/* id: lessonTooLongForLink */ 'This lesson is too long for a link. Save it as a web page.')
  if (lacksImages)
    return t(/* id: imagesTooLargeForLink */ 'The images do not fit in a link. A web page has them.')
  return omitsNotes
    ? t('The link holds the lesson as it is now, without your speaker notes.')
    : t('The link opens this lesson.')
}
