import { Download, Link } from 'lucide-react'
import { useEffect, useState } from 'react'
import { listImageIds } from '#content/lessons/image-text.ts'
import { hasLink, type Lesson } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { removeSpeakerNotes } from '#core/scenario/lesson-text.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { toLessonFile } from '#services/lessons/images.ts'
import { downloadLesson, findSavedLesson } from '#services/lessons/saved-lessons.ts'
import { onNavigation } from '#services/routing/navigation.ts'
import { lessonUrlFragment } from '#services/routing/routes.ts'
import { buildPublicUrl } from '#services/sharing/public-address.ts'
import { copyTextToClipboard } from '#services/sharing/share.ts'
import { closeDialog, showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '../components/Button.tsx'
import { DialogFrame } from '../components/DialogFrame.tsx'
import { FeatureSlot } from '../extensions/registry.ts'

interface Props {
  /** The ID that opens the lesson in any browser, without its images. It is `null` if the lesson is too long, and undefined until that is known. */
  readonly link: string | null | undefined
  /** Returns the ID that opens the lesson in this browser, with its speaker notes. */
  readonly getLocalId: () => string
  /** The Markdown of one of the user's own lessons. */
  readonly text?: string | undefined
  /** Says what is wrong with `text`, which can then only be saved as a file. */
  readonly mistake?: string | undefined
}

/** Offers a lesson as a link, as slides and, if it is the user's own, as a file. */
export function ShareLessonDialog({ link, getLocalId, text, mistake }: Props) {
  // The next page may not have this dialog.
  useEffect(() => onNavigation(closeDialog), [])
  const linkWithImages = useLinkWithImages(text)
  const id = linkWithImages === undefined ? undefined : (linkWithImages ?? link)
  const url = id && buildPublicUrl(lessonUrlFragment(id))
  const showsLink = mistake === undefined && url !== null
  const lacksImages = linkWithImages === null && listImageIds(text ?? '').length > 0
  const isFileBest = !showsLink || lacksImages
  return (
    <DialogFrame
      title={t('Share this lesson')}
      description={mistake ?? describeLink({ showsLink, lacksImages, isOwn: text !== undefined })}
      shape="small"
    >
      <div className="button-row">
        {showsLink && (
          <>
            <input
              className="field mono"
              aria-label={t('Link')}
              readOnly
              value={url ?? t('Creating link…')}
              onFocus={({ currentTarget }) => currentTarget.select()}
            />
            <Button
              variant={isFileBest ? 'plain' : 'primary'}
              disabled={url === undefined}
              onClick={() => void copyLink(url ?? '')}
            >
              <Link aria-hidden="true" /> {lacksImages ? t('Copy link without images') : t('Copy link')}
            </Button>
          </>
        )}
        {text !== undefined && (
          <Button
            variant={isFileBest ? 'primary' : 'plain'}
            singleClick
            onClick={() => void downloadLesson(text)}
          >
            <Download aria-hidden="true" /> {t('Save to file')}
          </Button>
        )}
      </div>
      {mistake === undefined && (
        <FeatureSlot name="slideExport" getSource={() => lessonUrlFragment(getLocalId())} />
      )}
    </DialogFrame>
  )
}

/** Shares a built-in lesson, a saved one or one from a link. */
export function ShareLoadedLessonDialog({ lesson }: { readonly lesson: Lesson }) {
  const { id, savedId } = lesson
  return (
    <ShareLessonDialog
      link={hasLink(lesson) ? id : null}
      getLocalId={() => savedId ?? id}
      text={savedId === undefined ? undefined : findSavedLesson(savedId)?.text}
    />
  )
}

/** Returns the ID that holds a lesson with its images: `null` if it has none or they do not fit, and undefined until that is known. */
function useLinkWithImages(text = ''): string | null | undefined {
  const hasImages = listImageIds(text).length > 0
  const [encoded, setEncoded] = useState<{ readonly text: string; readonly link: string | null }>()
  useEffect(() => {
    if (!hasImages) return
    const encode = async () =>
      (await import('#services/lessons/lesson-links.ts')).encodeLessonLink(
        await toLessonFile(removeSpeakerNotes(text)),
      )
    void trackWork(encode().catch(() => null)).then((link) => setEncoded({ text, link }))
  }, [text, hasImages])
  if (!hasImages) return null
  return encoded?.text === text ? encoded.link : undefined
}

function describeLink({
  showsLink,
  lacksImages,
  isOwn,
}: Record<'showsLink' | 'lacksImages' | 'isOwn', boolean>): string {
  if (!showsLink)
    return t(
      /* id: lessonTooLongForLink */ 'This lesson is too long for a link. Send it as a file, which opens under Teach.',
    )
  if (lacksImages)
    return t(
      /* id: imagesTooLargeForLink */ 'The images do not fit in a link. Send the lesson as a file, which opens under Teach and also has your speaker notes.',
    )
  return isOwn
    ? t('The link holds the lesson as it is now, without your speaker notes. The file has them too.')
    : t('The link opens the lesson at its first step.')
}

async function copyLink(url: string): Promise<void> {
  if (await copyTextToClipboard(Promise.resolve(url))) showToast(t('Link copied'))
  else
    showToast(t('The browser blocked access to the clipboard. Select the link and copy it manually.'), 'bad')
}
