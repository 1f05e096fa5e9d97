import { Download, Link, Play, Presentation } from 'lucide-react'
import { useEffect, useMemo, useRef, useState } from 'react'
import {
  describeLessonMistake,
  type LessonMistake,
  parseLessonFile,
} from '#content/lessons/markdown/lesson-file.ts'
import { t } from '#core/i18n/translate.ts'
import { encodeLessonLink } from '#services/lessons/lesson-links.ts'
import { type OwnLesson, peekLessonTitle, saveOwnLesson } from '#services/lessons/own-lessons.ts'
import { downloadLessonFile } from '#services/persistence/files.ts'
import { navigate, replaceUrlFragment, toAbsoluteUrl } from '#services/routing/navigation.ts'
import { homeworkUrlFragment, lessonEditorUrlFragment, lessonUrlFragment } from '#services/routing/routes.ts'
import { copyTextToClipboard } from '#services/sharing/share.ts'
import { showToast, startPresenting } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { CourseLayout } from '#ui/course/CourseLayout.tsx'
import { listBrokenLinks } from './broken-links.ts'
import { FormatReference } from './FormatReference.tsx'
import { listFalseClaims } from './false-claims.ts'

/** How long after the last key press the text is checked, in milliseconds. Checking simulates the lesson. */
const CHECK_DELAY_MS = 400

/**
 * Edits a lesson's Markdown beside its mistakes and its steps. Every change is saved at once.
 * @param initial A saved lesson, or the text of a new one, which is saved when it is first edited or used.
 */
export function LessonEditor({ initial }: { initial: OwnLesson | string }) {
  const { text, save } = useSavedText(initial)
  const { checkedText, lesson, sections, problems, link } = useCheckedLesson(text)
  const field = useRef<HTMLTextAreaElement>(null)
  const disabledReason =
    lesson === null
      ? t('Correct the mistake first.')
      : link === null
        ? t('This lesson is too long for a link. Split it into two.')
        : null
  /** Uses the text as it is now, which the last check may not have seen. */
  const withLink = (use: (link: string, id: string) => unknown) => async () => {
    const id = save(text)
    const current = parseLessonFile(text).ok ? await encodeLessonLink(text) : null
    if (current !== null) use(current, id)
  }
  const preview = (stepNumber: number) => withLink((link) => navigate(lessonUrlFragment(link, stepNumber)))
  const present = withLink((link) => {
    startPresenting()
    navigate(lessonUrlFragment(link))
  })
  const copyLink = async () => {
    const url = encodeLessonLink(text).then((link) => toAbsoluteUrl(lessonUrlFragment(link ?? '')))
    if (await copyTextToClipboard(url)) showToast(t('Link copied'))
    else showToast(t('The link could not be copied. Choose Preview and copy the address.'), 'bad')
  }
  const goToLine = (line: number) => field.current && selectLine(field.current, line)
  const steps = lesson?.scenes.flatMap((scene) => scene.steps) ?? []
  return (
    <CourseLayout
      title={peekLessonTitle(text) || t('Unnamed')}
      tabs={
        <nav aria-label={t('Your lessons')}>
          <a href={lessonEditorUrlFragment()}>{t('Your lessons')}</a>
        </nav>
      }
    >
      <div className="lesson-editor-actions">
        <Button variant="primary" disabledReason={disabledReason} onClick={preview(1)}>
          <Play aria-hidden="true" /> {t('Preview')}
        </Button>
        <Button disabledReason={disabledReason} onClick={present}>
          <Presentation aria-hidden="true" /> {t('Present')}
        </Button>
        <Button disabledReason={disabledReason} onClick={() => void copyLink()}>
          <Link aria-hidden="true" /> {t('Copy link')}
        </Button>
        <Button
          disabledReason={disabledReason}
          onClick={withLink((_, id) => navigate(homeworkUrlFragment(id)))}
        >
          {t('Assign')}
        </Button>
        <Button variant="quiet" singleClick onClick={() => downloadLessonFile(peekLessonTitle(text), text)}>
          <Download aria-hidden="true" /> {t('Save to file')}
        </Button>
      </div>
      <div className="lesson-editor">
        <textarea
          ref={field}
          className="field mono"
          aria-label={t('Lesson in Markdown')}
          aria-describedby="lesson-editor-status"
          aria-invalid={lesson === null}
          spellCheck={false}
          value={text}
          onChange={({ target }) => save(target.value)}
        />
        <div className="lesson-editor-side" aria-busy={checkedText !== text}>
          <div id="lesson-editor-status" role="status">
            {problems.length === 0 && <p className="lesson-editor-ok">{t('No mistakes found.')}</p>}
            {problems.map((problem, i) => (
              <Problem key={i} problem={problem} text={checkedText} onClick={() => goToLine(problem.line)} />
            ))}
          </div>
          {steps.length > 0 && (
            <ol aria-label={t('Steps')}>
              {steps.map(({ id, title }, i) => (
                <li key={id}>
                  <button type="button" onClick={() => goToLine(sections?.get(id)?.line ?? 1)}>
                    {title}
                  </button>
                  <Button
                    small
                    variant="quiet"
                    label={t('Preview “{title}”', { title })}
                    onClick={preview(i + 1)}
                  >
                    <Play aria-hidden="true" />
                  </Button>
                </li>
              ))}
            </ol>
          )}
        </div>
      </div>
      <FormatReference />
    </CourseLayout>
  )
}

function Problem({ problem, text, onClick }: { problem: LessonMistake; text: string; onClick: () => void }) {
  return (
    <button type="button" className="lesson-editor-problem" onClick={onClick}>
      <span>{describeLessonMistake(problem)}</span>
      <code>{text.split('\n')[problem.line - 1]}</code>
    </button>
  )
}

/** Selects a 1-based line of a text area and scrolls it into view. */
function selectLine(field: HTMLTextAreaElement, line: number): void {
  const lines = field.value.split('\n')
  const start = lines.slice(0, line - 1).reduce((sum, { length }) => sum + length + 1, 0)
  // Browsers scroll to a caret when the field gets the focus, but not to a selection.
  field.setSelectionRange(start, start)
  field.blur()
  field.focus()
  field.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0))
}

/** Holds the editor's text. `save` changes and stores it, and returns the lesson's ID. */
function useSavedText(initial: OwnLesson | string) {
  const [text, setText] = useState(typeof initial === 'string' ? initial : initial.text)
  const previous = useRef(typeof initial === 'string' ? null : initial)
  const wasStored = useRef(true)
  const save = (next: string): string => {
    if (previous.current?.text === next) return previous.current.id
    const { saved, isStored } = saveOwnLesson(next, previous.current)
    if (saved.id !== previous.current?.id) replaceUrlFragment(lessonEditorUrlFragment(saved.id))
    if (previous.current !== null && saved.id !== previous.current.id)
      showToast(t('This lesson was changed in another tab, so your version is saved as a copy.'))
    if (!isStored && wasStored.current)
      showToast(t('This browser cannot store the lesson. Save it to a file before you leave.'), 'bad')
    wasStored.current = isStored
    previous.current = saved
    setText(next)
    return saved.id
  }
  return { text, save }
}

/** Parses and checks the text once typing pauses. `link` is `null` if it is too long, and undefined until known. */
function useCheckedLesson(text: string) {
  const [checkedText, setCheckedText] = useState(text)
  const [link, setLink] = useState<string | null>()
  useEffect(() => {
    const timer = setTimeout(setCheckedText, CHECK_DELAY_MS, text)
    return () => clearTimeout(timer)
  }, [text])
  useEffect(() => void encodeLessonLink(checkedText).then(setLink), [checkedText])
  const result = useMemo(() => {
    const parsed = parseLessonFile(checkedText)
    return parsed.ok
      ? {
          lesson: parsed.lesson,
          sections: parsed.sections,
          problems: [...listFalseClaims(parsed.lesson, parsed.sections), ...listBrokenLinks(checkedText)],
        }
      : { lesson: null, sections: null, problems: [parsed] }
  }, [checkedText])
  return { checkedText, link, ...result }
}
