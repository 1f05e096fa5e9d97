import { FolderOpen, Plus, Trash2 } from 'lucide-react'
import { useState } from 'react'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { t } from '#core/i18n/translate.ts'
import {
  deleteOwnLesson,
  listOwnLessons,
  type OwnLesson,
  peekLessonTitle,
  saveOwnLesson,
} from '#services/lessons/own-lessons.ts'
import { navigate } from '#services/routing/navigation.ts'
import { lessonEditorUrlFragment } from '#services/routing/routes.ts'
import { Button } from '#ui/components/Button.tsx'
import { CourseLayout } from '#ui/course/CourseLayout.tsx'
import { useFilePicker } from '#ui/hooks/use-file-picker.ts'
import { NEW_LESSON_SOURCE, SCENARIO_SOURCE_PREFIX } from './template.ts'

/** Lists the lessons saved in this browser, and the ways to start another. */
export function LessonListPage() {
  const pickFile = useFilePicker()
  const [lessons] = useState(listOwnLessons)
  const [original, setOriginal] = useState(COURSE_LESSONS[0]?.id ?? '')
  return (
    <CourseLayout title={t('Your lessons')}>
      <p className="learn-about">
        {t('A lesson is one Markdown file. Present yours, send it as a link, or assign it as homework.')}
      </p>
      <div className="lesson-editor-actions">
        <Button variant="primary" onClick={() => navigate(lessonEditorUrlFragment(NEW_LESSON_SOURCE))}>
          <Plus aria-hidden="true" /> {t('New lesson')}
        </Button>
        <Button onClick={pickFile}>
          <FolderOpen aria-hidden="true" /> {t('Open file…')}
        </Button>
      </div>
      <div className="lesson-editor-actions">
        <label>
          {t('Start from')}
          <select className="field" value={original} onChange={({ target }) => setOriginal(target.value)}>
            <optgroup label={t('Lessons')}>
              {COURSE_LESSONS.map(({ id, title }) => (
                <option key={id} value={id}>
                  {title}
                </option>
              ))}
            </optgroup>
            <optgroup label={t('Scenarios')}>
              {SCENARIO_LIBRARY.filter(({ isNarrated }) => isNarrated).map(({ id, title }) => (
                <option key={id} value={SCENARIO_SOURCE_PREFIX + id}>
                  {title}
                </option>
              ))}
            </optgroup>
          </select>
        </label>
        <Button onClick={() => navigate(lessonEditorUrlFragment(original))}>{t('Edit a copy')}</Button>
      </div>
      {lessons.length > 0 && (
        <ul className="lesson-editor-list" aria-label={t('Your lessons')}>
          {lessons.map((lesson) => (
            <LessonRow key={lesson.id} lesson={lesson} />
          ))}
        </ul>
      )}
    </CourseLayout>
  )
}

/** A deleted lesson keeps its row, so that no other Delete button moves under the pointer. */
function LessonRow({ lesson }: { lesson: OwnLesson }) {
  const [isDeleted, setIsDeleted] = useState(false)
  const title = peekLessonTitle(lesson.text) || t('Unnamed')
  const toggle = () => {
    if (isDeleted) saveOwnLesson(lesson.text, lesson)
    else deleteOwnLesson(lesson.id)
    setIsDeleted(!isDeleted)
  }
  return (
    <li>
      {isDeleted ? <s>{title}</s> : <a href={lessonEditorUrlFragment(lesson.id)}>{title}</a>}
      <Button
        singleClick
        variant="quiet"
        label={isDeleted ? t('Undo') : t('Delete “{title}”', { title })}
        onClick={toggle}
      >
        {isDeleted ? t('Undo') : <Trash2 aria-hidden="true" />}
      </Button>
    </li>
  )
}
