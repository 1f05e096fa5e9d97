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
import { CourseFrame } from '../../ui/course/CourseFrame.tsx'
import { useCommands } from '../../ui/keyboard/use-commands.ts'
import { AddParts } from './AddParts.tsx'
import { GiveButton } from './GiveButton.tsx'
import { PartRow } from './PartRow.tsx'
import { ShareLecture } from './ShareLecture.tsx'
import { StorageStatus } from './StorageStatus.tsx'
import '../../ui/components/field.css'
import './lectures.css'

/** Page for editing the title, description and parts of the saved lecture `id`. */
export function LectureEditor({ id }: { id: string }) {
  const { all, isPartial, unreadable } = useStore(lectureStore)
  const kept = all?.find((one) => one.id === id)
  useEffect(watchLectures, [])
  if (all === null) return null
  if (kept === undefined) {
    const isAbsent = !isPartial && !unreadable.some((one) => one.id === id)
    return (
      <CourseFrame
        part="Lectures"
        title={isAbsent ? 'This lecture is not in this browser' : 'This lecture could not be loaded'}
      >
        {isAbsent ? (
          <p className="learn-about">
            Lectures stay in the browser they were made in. A file or a link brings them elsewhere.
          </p>
        ) : (
          <StorageStatus />
        )}
        <div className="lectures-ways">
          <Button look="primary" onClick={() => navigate(LECTURES_URL_FRAGMENT)}>
            Your lectures
          </Button>
        </div>
      </CourseFrame>
    )
  }
  const { lecture } = kept
  return (
    <CourseFrame part="Lectures" title="Your lecture">
      <div className="lecture-editor">
        <section aria-label="The lecture">
          <Names id={id} lecture={lecture} />
          <div className="lecture-bar">
            <p>{describeLectureSize(lecture)}</p>
            <HistoryButtons kept={kept} />
            <Button onClick={() => downloadLecture(lecture)}>
              <Download aria-hidden="true" /> Save to file
            </Button>
            <ShareLecture lecture={lecture} />
            <Button onClick={() => navigate(handoutUrlFragment(lecturePlaybackUrlFragment(id)))}>
              <Printer aria-hidden="true" /> Hand-out
            </Button>
            <GiveButton id={id} lecture={lecture} />
          </div>
          <ol className="lecture-parts" aria-label="Parts">
            {lecture.parts.map((part, i) => (
              <PartRow
                key={`${i} ${part.kind === 'own' ? part.scenario.name : part.id}`}
                lecture={id}
                index={i}
                part={part}
                count={lecture.parts.length}
              />
            ))}
          </ol>
          {lecture.parts.length === 0 && (
            <p className="lecture-empty">Choose the first part from the list.</p>
          )}
        </section>
        <AddParts lecture={id} parts={lecture.parts} />
      </div>
    </CourseFrame>
  )
}

const never = () => false

/** The shortcuts also apply in text fields, whose edits are part of the same history. */
function HistoryButtons({ kept: { id, undo, redo } }: { kept: SavedLecture }) {
  useCommands({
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
        look="quiet"
        label="Undo"
        disabled={undo.length === 0}
        onClick={() => undoOrRedoLecture(id, 'undo')}
      >
        <Undo2 aria-hidden="true" />
      </Button>
      <Button
        look="quiet"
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
function Names({ id, lecture: { name, about } }: { id: string; lecture: Lecture }) {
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
