import { Download, Printer, Redo2, Undo2 } from 'lucide-react'
import { useEffect, useId } from 'react'
import { useStore } from 'zustand'
import { type Lecture, MAX_LECTURE_DESCRIPTION_LENGTH } from '../../core/scenario/lecture.ts'
import { MAX_SCENARIO_NAME_LENGTH } from '../../core/scenario/scenario.ts'
import type { SavedLecture } from '../../services/lectures/kept-lectures.ts'
import {
  lectureStore,
  undoOrRedoLecture,
  updateLecture,
  watchLectures,
} from '../../services/lectures/lectures.ts'
import { describeLectureSize } from '../../services/lectures/programme.ts'
import { downloadLecture } from '../../services/lectures/save-lecture.ts'
import { sanitizeMultilineInput } from '../../services/persistence/names.ts'
import { navigate } from '../../services/routing/navigation.ts'
import {
  handoutUrlFragment,
  LECTURES_URL_FRAGMENT,
  lecturePlaybackUrlFragment,
} from '../../services/routing/routes.ts'
import { Button } from '../../ui/components/Button.tsx'
import { CourseLayout } from '../../ui/course/CourseFrame.tsx'
import { useKeyboardCommands } from '../../ui/keyboard/use-commands.ts'
import { LecturePartPicker } from './AddParts.tsx'
import { PresentLectureButton } from './GiveButton.tsx'
import { PartRow } from './PartRow.tsx'
import { CopyLinkButton } from './ShareLecture.tsx'
import { LectureStorageStatus } from './StorageStatus.tsx'
import '../../ui/components/field.css'
import './lectures.css'

/** Page for editing the title, description and parts of the saved lecture `id`. */
export function LectureEditor({ id }: { id: string }) {
  const { all, isPartial, unreadable } = useStore(lectureStore)
  const saved = all?.find((record) => record.id === id)
  useEffect(watchLectures, [])
  if (all === null) return null
  if (saved === undefined) {
    const isAbsent = !isPartial && !unreadable.some((record) => record.id === id)
    return (
      <CourseLayout
        activeTab="Lectures"
        title={isAbsent ? 'This lecture is not in this browser' : 'This lecture could not be loaded'}
      >
        {isAbsent ? (
          <p className="learn-about">
            Lectures stay in the browser they were made in. A file or a link brings them elsewhere.
          </p>
        ) : (
          <LectureStorageStatus />
        )}
        <div className="lectures-actions">
          <Button variant="primary" onClick={() => navigate(LECTURES_URL_FRAGMENT)}>
            Your lectures
          </Button>
        </div>
      </CourseLayout>
    )
  }
  const { lecture } = saved
  return (
    <CourseLayout activeTab="Lectures" title="Your lecture">
      <div className="lecture-editor">
        <section aria-label="The lecture">
          <TitleFields id={id} lecture={lecture} />
          <div className="lecture-bar">
            <p>{describeLectureSize(lecture)}</p>
            <HistoryButtons saved={saved} />
            <Button onClick={() => downloadLecture(lecture)}>
              <Download aria-hidden="true" /> Save to file
            </Button>
            <CopyLinkButton lecture={lecture} />
            <Button onClick={() => navigate(handoutUrlFragment(lecturePlaybackUrlFragment(id)))}>
              <Printer aria-hidden="true" /> Hand-out
            </Button>
            <PresentLectureButton id={id} lecture={lecture} />
          </div>
          <ol className="lecture-entries" aria-label="Parts">
            {lecture.parts.map((part, i) => (
              <PartRow
                key={`${i} ${part.kind === 'own' ? part.scenario.name : part.id}`}
                lectureId={id}
                index={i}
                part={part}
                partCount={lecture.parts.length}
              />
            ))}
          </ol>
          {lecture.parts.length === 0 && (
            <p className="lecture-empty">Choose the first part from the list.</p>
          )}
        </section>
        <LecturePartPicker lectureId={id} parts={lecture.parts} />
      </div>
    </CourseLayout>
  )
}

const never = () => false

/** The shortcuts also apply in text fields, whose edits are part of the same history. */
function HistoryButtons({ saved: { id, undo, redo } }: { saved: SavedLecture }) {
  useKeyboardCommands({
    only: [],
    bindings: [
      { id: 'page.undo', run: () => undoOrRedoLecture(id, 'undo') },
      { id: 'page.redo', run: () => undoOrRedoLecture(id, 'redo') },
    ],
    focusOwnsKey: never,
  })
  return (
    <>
      <Button
        variant="quiet"
        label="Undo"
        disabled={undo.length === 0}
        onClick={() => undoOrRedoLecture(id, 'undo')}
      >
        <Undo2 aria-hidden="true" />
      </Button>
      <Button
        variant="quiet"
        label="Redo"
        disabled={redo.length === 0}
        onClick={() => undoOrRedoLecture(id, 'redo')}
      >
        <Redo2 aria-hidden="true" />
      </Button>
    </>
  )
}

/** The title and description fields. Every keystroke is saved. */
function TitleFields({ id, lecture: { name, about } }: { id: string; lecture: Lecture }) {
  const field = useId()
  return (
    <div className="lecture-names">
      <label htmlFor={`${field} name`}>What is it called?</label>
      <input
        id={`${field} name`}
        className="field"
        maxLength={MAX_SCENARIO_NAME_LENGTH}
        autoComplete="off"
        placeholder="Distributed systems, week 5"
        value={name}
        onChange={({ currentTarget }) => updateLecture(id, { name: currentTarget.value }, 'name')}
      />
      <label htmlFor={`${field} about`}>What is it about? Two sentences for those who open the link.</label>
      <textarea
        id={`${field} about`}
        className="field"
        rows={2}
        maxLength={MAX_LECTURE_DESCRIPTION_LENGTH}
        value={about}
        onChange={({ currentTarget }) =>
          updateLecture(
            id,
            { about: sanitizeMultilineInput(currentTarget.value, MAX_LECTURE_DESCRIPTION_LENGTH) },
            'about',
          )
        }
      />
    </div>
  )
}
