import { Download, Link } from 'lucide-react'
import { useEffect, useState } from 'react'
import { listImageIds } from '#content/lessons/image-text.ts'
import { hasLink, type Lesson } from '#content/lessons/lesson.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { removeSpeakerNotes } from '#core/scenario/lesson-text.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { embedStoredImages } from '#services/lessons/images.ts'
import { downloadLesson, findSavedLesson } from '#services/lessons/saved-lessons.ts'
import { webPageHasNotes } from '#services/lessons/web-page-lessons.ts'
import { onNavigation } from '#services/routing/navigation.ts'
import { lessonUrlFragment } from '#services/routing/routes.ts'
import { copyLink } from '#services/sharing/copy-link.ts'
import { buildPublicUrl } from '#services/sharing/public-address.ts'
import { closeDialog } from '#services/ui-state/ui-store.ts'
import { Button } from '../components/Button.tsx'
import { DialogFrame } from '../components/DialogFrame.tsx'
import { FeatureSlot } from '../extensions/registry.ts'
import { useLinkReach } from '../hooks/use-link-reach.ts'
import { LinkField } from '../sharing/LinkField.tsx'
import { WebPageSection } from '../sharing/WebPageSection.tsx'

interface Props {
  readonly title: string
  /** The ID that opens the lesson in any browser, without its images. It is `null` if the lesson is too long, and undefined until that is known. */
  readonly link: string | null | undefined
  /** Returns the ID that opens the lesson in this browser, with its speaker notes. */
  readonly getLocalId: () => string
  /** The lesson's Markdown, unless it is built in. */
  readonly text?: string | undefined
  /** Says what is wrong with `text`, which can then only be saved as a file. */
  readonly mistake?: string | undefined
}

/** Offers a lesson as a link, as a web page, as slides and, unless it is built in, as a file. */
export function ShareLessonDialog({ title, link, getLocalId, text, mistake }: Props) {
  // The next page may not have this dialog.
  useEffect(() => onNavigation(closeDialog), [])
  const reach = useLinkReach()
  const linkWithImages = useLinkWithImages(text)
  const id = linkWithImages === undefined ? undefined : (linkWithImages ?? link)
  const url = id && buildPublicUrl(lessonUrlFragment(id))
  const lacksImages = linkWithImages === null && listImageIds(text ?? '').length > 0
  const hasNotes = text !== undefined && removeSpeakerNotes(text) !== text
  const omitsNotes = hasNotes && !(reach.kind === 'public' && webPageHasNotes())
  const isPageBest = url === null || lacksImages
  const saveButton = text !== undefined && (
    <Button
      variant={mistake === undefined ? 'plain' : 'primary'}
      singleClick
      onClick={() => void downloadLesson(text)}
    >
      <Download aria-hidden="true" /> {t('Save to file')}
    </Button>
  )
  const createPage = async ({ includesNotes }: { includesNotes: boolean }) =>
    text === undefined
      ? { title, fragment: lessonUrlFragment(getLocalId()), lessons: [] }
      : (await import('#services/sharing/lesson-page.ts')).createLessonPage(text, includesNotes)
  return (
    <DialogFrame
      title={t('Share this lesson')}
      description={joinSentences(
        mistake ?? describeLink({ isTooLong: url === null, lacksImages, omitsNotes }),
        hasNotes ? t(/* id: lessonFileHasNotes */ '“Save to file” includes your speaker notes.') : '',
      )}
      shape="small"
    >
      {mistake === undefined && url !== null ? (
        <LinkField url={url}>
          <Button
            variant={isPageBest ? 'plain' : 'primary'}
            disabled={url === undefined}
            onClick={() => void copyLink(url ?? '')}
          >
            <Link aria-hidden="true" /> {lacksImages ? t('Copy link without images') : t('Copy link')}
          </Button>
          {saveButton}
        </LinkField>
      ) : (
        <div className="button-row">{saveButton}</div>
      )}
      {mistake === undefined && (
        <>
          <WebPageSection getDocument={createPage} hasNotes={hasNotes} isPreferred={isPageBest} />
          <FeatureSlot name="slideExport" getSource={() => lessonUrlFragment(getLocalId())} />
        </>
      )}
    </DialogFrame>
  )
}

/** Shares a built-in lesson, a saved one or one from a link. */
export function ShareLoadedLessonDialog({ lesson }: { readonly lesson: Lesson }) {
  const { id, savedId, title } = lesson
  const linkedText = useLinkedText(savedId === undefined && id.includes('.') ? id : null)
  return (
    <ShareLessonDialog
      title={title}
      link={hasLink(lesson) ? id : null}
      getLocalId={() => savedId ?? id}
      text={savedId === undefined ? linkedText : findSavedLesson(savedId)?.text}
    />
  )
}

/** Returns the Markdown in a lesson's link, once it has been decoded. */
function useLinkedText(link: string | null): string | undefined {
  const [text, setText] = useState<string>()
  useEffect(() => {
    if (link === null) return
    const loading = import('#services/lessons/lesson-links.ts').then(({ loadLessonText }) =>
      loadLessonText(link),
    )
    void trackWork(loading).then((found) => typeof found !== 'string' && setText(found.text))
  }, [link])
  return text
}

/** Returns the ID that holds a lesson with its images: `null` if it has none or they do not fit, and undefined until that is known. */
function useLinkWithImages(text = ''): string | null | undefined {
  const hasImages = listImageIds(text).length > 0
  const [encoded, setEncoded] = useState<{ readonly text: string; readonly link: string | null }>()
  useEffect(() => {
    if (!hasImages) return
    const encode = async () =>
      (await import('#services/lessons/lesson-links.ts')).encodeLessonLink(
        await embedStoredImages(removeSpeakerNotes(text)),
      )
    void trackWork(encode().catch(() => null)).then((link) => setEncoded({ text, link }))
  }, [text, hasImages])
  if (!hasImages) return null
  return encoded?.text === text ? encoded.link : undefined
}

function describeLink({
  isTooLong,
  lacksImages,
  omitsNotes,
}: Record<'isTooLong' | 'lacksImages' | 'omitsNotes', boolean>): string {
  if (isTooLong)
    return t(/* id: lessonTooLongForLink */ 'This lesson is too long for a link. Save it as a web page.')
  if (lacksImages)
    return t(/* id: imagesTooLargeForLink */ 'The images do not fit in a link. A web page has them.')
  return omitsNotes
    ? t('The link holds the lesson as it is now, without your speaker notes.')
    : t('The link opens the lesson at its first step.')
}
