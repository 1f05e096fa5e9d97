import { FolderOpen, Plus, Trash2 } from 'lucide-react'
import { useEffect } from 'react'
import { useStore } from 'zustand'
import { READY_LECTURES, type ReadyLecture } from '#content/lectures/ready-lectures.ts'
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
  lecturePlaybackUrlFragment,
  lessonEditorUrlFragment,
} from '#services/routing/routes.ts'
import { Button } from '#ui/components/Button.tsx'
import { ClusterThumbnail } from '#ui/course/ClusterThumbnail.tsx'
import { CourseLayout } from '#ui/course/CourseLayout.tsx'
import { useFilePicker } from '#ui/hooks/use-file-picker.ts'
import { LectureStorageWarning, PresentLectureButton } from './controls.tsx'
import './lectures.css'

/** Lists the built-in lectures and those saved in this browser, with buttons to create or import one. */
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
          'Present with a clicker or the space bar. At any step, you can crash a server or cut a link live.',
        )}
      </p>
      <ul className="ready-lectures" aria-label={t('Ready lectures')}>
        {READY_LECTURES.map((ready) => (
          <ReadyLectureCard key={ready.id} ready={ready} onCopy={() => createAndEdit(ready.lecture)} />
        ))}
      </ul>
      <h2>{t('Your lectures')}</h2>
      <p className="learn-about">
        {t('Combine lessons, scenarios and experiments into a lecture of your own.')}
      </p>
      <div className="lectures-actions">
        <Button singleClick onClick={() => createAndEdit()}>
          <Plus aria-hidden="true" /> {t('New lecture')}
        </Button>
        <Button variant="quiet" onClick={pickFile}>
          <FolderOpen aria-hidden="true" /> {t('Open file…')}
        </Button>
      </div>
      {rows.length > 0 && (
        <section aria-label={t('Your lectures')}>
          <ul className="lectures-list">
            {rows.map((saved) => (
              <LectureRow key={saved.id} saved={saved} isDeleted={deleted.includes(saved)} />
            ))}
          </ul>
        </section>
      )}
      <LectureStorageWarning />
      <h2>{t('Your lessons')}</h2>
      <p className="learn-about">
        {t('A lesson is one Markdown file. Present yours, send it as a link, or assign it as homework.')}
      </p>
      <div className="lectures-actions">
        <Button onClick={() => navigate(lessonEditorUrlFragment())}>{t('Write or open a lesson')}</Button>
      </div>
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

function ReadyLectureCard({ ready, onCopy }: { ready: ReadyLecture; onCopy: () => void }) {
  const { id, lecture, thumbnail } = ready
  return (
    <li>
      <ClusterThumbnail notation={thumbnail} />
      <h2>
        <a href={lecturePlaybackUrlFragment(id)}>{lecture.name}</a>
      </h2>
      <p>{lecture.about}</p>
      <p className="ready-lecture-length">{describeLectureLength(lecture)}</p>
      <fieldset className="lectures-actions" aria-label={lecture.name}>
        <PresentLectureButton id={id} lecture={lecture} />
        <Button variant="quiet" singleClick onClick={onCopy}>
          {t('Edit a copy')}
        </Button>
      </fieldset>
    </li>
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
