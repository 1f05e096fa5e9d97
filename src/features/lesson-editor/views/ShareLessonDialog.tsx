import { Download, Link, Printer } from 'lucide-react'
import { useEffect, useState } from 'react'
import { describeLessonMistake } from '#content/user-lessons/lesson-file.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { encodeLessonLink } from '#services/lessons/lesson-links.ts'
import { downloadLesson } from '#services/lessons/saved-lessons.ts'
import { navigate, toAbsoluteUrl } from '#services/routing/navigation.ts'
import { handoutUrlFragment, lessonUrlFragment } from '#services/routing/routes.ts'
import { copyTextToClipboard } from '#services/sharing/share.ts'
import { closeDialog, showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { useEditor, useEditorState } from './editor-context.ts'

/** Offers the lesson as a link, a file or a handout. One that is too long or has a mistake can still be a file. */
export function ShareLessonDialog() {
  const session = useEditor()
  const text = useEditorState((state) => state.text)
  const mistake = useEditorState((state) => state.mistake)
  // It is `null` if the lesson is too long, and undefined until that is known.
  const [url, setUrl] = useState<string | null>()
  useEffect(() => {
    session.read()
    void trackWork(encodeLessonLink(text)).then((link) =>
      setUrl(link && toAbsoluteUrl(lessonUrlFragment(link))),
    )
  }, [session, text])
  const copy = async () => {
    if (await copyTextToClipboard(Promise.resolve(url ?? ''))) showToast(t('Link copied'))
    else
      showToast(
        t('The browser blocked access to the clipboard. Select the link and copy it manually.'),
        'bad',
      )
  }
  const print = () => {
    closeDialog()
    navigate(handoutUrlFragment(lessonUrlFragment(session.save())))
  }
  const hasLink = mistake === null && url !== null
  const description =
    mistake !== null
      ? joinSentences(t('Correct the mistake first.'), describeLessonMistake(mistake))
      : hasLink
        ? t('The link holds the lesson as it is now, without your speaker notes. The file has them too.')
        : t(
            /* id: lessonTooLongForLink */ 'This lesson is too long for a link. Send it as a file, which opens under Teach.',
          )
  return (
    <DialogFrame title={t('Share this lesson')} description={description} shape="small">
      <div className="share-lesson-dialog">
        {hasLink && (
          <>
            <input
              className="field mono"
              aria-label={t('Link')}
              readOnly
              value={url ?? t('Creating link…')}
              onFocus={({ currentTarget }) => currentTarget.select()}
            />
            <Button variant="primary" disabled={url === undefined} onClick={() => void copy()}>
              <Link aria-hidden="true" /> {t('Copy link')}
            </Button>
          </>
        )}
        <Button variant={hasLink ? 'plain' : 'primary'} singleClick onClick={() => downloadLesson(text)}>
          <Download aria-hidden="true" /> {t('Save to file')}
        </Button>
        {mistake === null && (
          <Button onClick={print}>
            <Printer aria-hidden="true" /> {t('Handout')}
          </Button>
        )}
      </div>
    </DialogFrame>
  )
}
