import { FolderOpen, Plus, Trash2 } from 'lucide-react'
import { useEffect } from 'react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import type { Lecture } from '#core/scenario/lecture.ts'
import { describeLectureLength } from '#services/lectures/lecture-parts.ts'
import type { SavedLecture } from '#services/lectures/lecture-repository.ts'
import {
  addLecture,
  formatLectureTitle,
  lectureStore,
  removeLecture,
  restoreLecture,
  watchLectures,
} from '#services/lectures/lectures.ts'
import { navigate } from '#services/routing/navigation.ts'
import {
  GRADING_URL_FRAGMENT,
  HOMEWORK_URL_FRAGMENT,
  lectureEditorUrlFragment,
} from '#services/routing/routes.ts'
import { Button } from '#ui/components/Button.tsx'
import { CourseLayout } from '#ui/course/CourseLayout.tsx'
import { useFilePicker } from '#ui/hooks/use-file-picker.ts'
import { LectureStorageWarning, PresentLectureButton } from './controls.tsx'
import './lectures.css'

/** Lists the lectures saved in this browser, with buttons to create or import one. */
export function LectureListPage() {
  const pickFile = useFilePicker()
  const { all, deleted } = useStore(lectureStore)
  useEffect(watchLectures, [])
  // A deleted lecture keeps its row, so that no other Delete button moves under the pointer.
  const rows = [...(all ?? []), ...deleted].sort((a, b) => b.savedAt - a.savedAt || a.id.localeCompare(b.id))
  const createAndEdit = (lecture = EMPTY_LECTURE) => navigate(lectureEditorUrlFragment(addLecture(lecture)))
  return (
    <CourseLayout title={t('Give a lecture')}>
      <p className="learn-about">
        {t(
          'Combine lessons and your own scenarios into a lecture. Then present it on a projector, using a clicker or the space bar. You can pause any scenario and experiment with it live.',
        )}
      </p>
      <div className="lectures-actions">
        <Button variant="primary" singleClick onClick={() => createAndEdit()}>
          <Plus aria-hidden="true" /> {t('New lecture')}
        </Button>
        <Button singleClick onClick={() => createAndEdit(RAFT_IN_45_MINUTES)}>
          {t('Start from “Raft in 45 minutes”')}
        </Button>
        <Button variant="quiet" onClick={pickFile}>
          <FolderOpen aria-hidden="true" /> {t('Open file…')}
        </Button>
      </div>
      {rows.length > 0 && (
        <section aria-label={t('Your lectures')}>
          <h2>{t('Your lectures')}</h2>
          <ul className="lectures-list">
            {rows.map((saved) => (
              <LectureRow key={saved.id} saved={saved} isDeleted={deleted.includes(saved)} />
            ))}
          </ul>
        </section>
      )}
      <LectureStorageWarning />
      <h2>{t('Homework')}</h2>
      <p className="learn-about">
        {t('Send your students an assignment link, then grade the result files that they hand in.')}
      </p>
      <div className="lectures-actions">
        <Button onClick={() => navigate(HOMEWORK_URL_FRAGMENT)}>{t('Assign homework')}</Button>
        <Button onClick={() => navigate(GRADING_URL_FRAGMENT)}>{t('Grade homework')}</Button>
      </div>
    </CourseLayout>
  )
}

function LectureRow({ saved, isDeleted }: { saved: SavedLecture; isDeleted: boolean }) {
  const { id, lecture } = saved
  const title = formatLectureTitle(lecture)
  // Undo and Delete share a React key, so that the keyboard focus stays on the button.
  if (isDeleted) {
    return (
      <li>
        <p className="lectures-deleted">
          <b>{title}</b>
          <span>{t('Deleted')}</span>
        </p>
        <Button key="action" singleClick onClick={() => void restoreLecture(saved)}>
          {t('Undo')}
        </Button>
      </li>
    )
  }
  return (
    <li>
      <a href={lectureEditorUrlFragment(id)}>
        <b>{title}</b>
        <span>{describeLectureLength(lecture)}</span>
      </a>
      <PresentLectureButton id={id} lecture={lecture} />
      <Button
        key="action"
        singleClick
        variant="quiet"
        label={t('Delete “{title}”', { title })}
        onClick={() => removeLecture(saved)}
      >
        <Trash2 aria-hidden="true" />
      </Button>
    </li>
  )
}

const EMPTY_LECTURE: Lecture = { name: '', about: '', parts: [] }

const lessonPart = (id: string, notes = '') => ({ kind: 'lesson', id, notes }) as const

/** An introductory lecture that users can present as is or use as a template. */
const RAFT_IN_45_MINUTES: Lecture = {
  name: t('Raft in 45 minutes'),
  about: t('How several servers keep the same log, even when some of them crash.'),
  parts: [
    lessonPart(
      'raft-in-three-minutes',
      t('Start by asking, “Who has lost data because one machine failed?”'),
    ),
    lessonPart('who-decides-who-leads'),
    lessonPart('two-ask-at-once'),
    lessonPart('two-leaders', t('Ask the audience for a show of hands before you reveal the answer.')),
    lessonPart('when-is-a-command-safe'),
    lessonPart('which-can-win', t('Give students two minutes to agree on an answer with a neighbor.')),
    lessonPart('whose-log-is-right'),
    lessonPart('is-a-majority-enough', t('This is Figure 8 of the paper, and a common exam question.')),
    lessonPart('empty-entry'),
  ],
}
