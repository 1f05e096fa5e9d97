import { useEffect, useState } from 'react'
import { describeLessonMistake } from '#content/user-lessons/read-lesson-file.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { encodeLessonLink } from '#services/lessons/lesson-links.ts'
import { peekLessonTitle } from '#services/lessons/saved-lessons.ts'
import { replaceUrlFragment } from '#services/routing/navigation.ts'
import { lessonEditorUrlFragment } from '#services/routing/routes.ts'
import { ShareLessonDialog } from '#ui/lesson/ShareLessonDialog.tsx'
import { useEditor, useEditorState } from './editor-context.ts'

/** The lesson editor's Share dialog. It offers the lesson as it is now, as a link that encodes the whole text. */
export function ShareDraftDialog() {
  const session = useEditor()
  const text = useEditorState((state) => state.text)
  const savedId = useEditorState((state) => state.id) ?? undefined
  const mistake = useEditorState((state) => state.mistake)
  const draft = useEditorState((state) => state.draft)
  // The link is `undefined` until it has been encoded, and `null` if the lesson is too long for a link.
  const [link, setLink] = useState<string | null>()
  useEffect(() => {
    // The Markdown view does not parse as the author types, so bring `draft` and `mistake` up to date.
    session.read()
    void trackWork(encodeLessonLink(text)).then(setLink)
  }, [session, text])
  const saveWithPosition = () => {
    const id = session.save()
    // Put the selected slide in the editor's address, so that going back from the print page returns to it.
    const stepNumber = (session.state.getState().draft?.index ?? 0) + 1
    replaceUrlFragment(lessonEditorUrlFragment(id, stepNumber))
    return id
  }
  const isPastFirstStep = draft !== null && draft.index > 0
  return (
    <ShareLessonDialog
      title={peekLessonTitle(text)}
      linkId={link}
      getLocalId={saveWithPosition}
      isOwn
      hostedPageKey={{ id: link ?? '', savedId }}
      position={isPastFirstStep ? draft : undefined}
      text={text}
      mistake={
        mistake === null
          ? undefined
          : joinSentences(t('Correct the mistake first.'), describeLessonMistake(mistake))
      }
    />
  )
}
