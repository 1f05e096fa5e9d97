import { ChevronDown, ChevronUp, Download, Link, NotebookPen, Printer, Redo2, Undo2, X } from 'lucide-react'
import { useEffect, useId, useState } from 'react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import {
  decodeLectureLink,
  encodeLectureLink,
  type Lecture,
  type LecturePart,
  MAX_LECTURE_DESCRIPTION_LENGTH,
  MAX_LECTURE_NOTES_LENGTH,
} from '#core/scenario/lecture.ts'
import { fitsShareUrlLimit } from '#core/scenario/link.ts'
import { MAX_SCENARIO_NAME_LENGTH } from '#core/scenario/scenario.ts'
import {
  describeLectureLength,
  getLecturePartKey,
  resolveLecturePart,
} from '#services/lectures/lecture-parts.ts'
import type { SavedLecture } from '#services/lectures/lecture-repository.ts'
import {
  downloadLecture,
  lectureStore,
  moveLecturePart,
  undoOrRedoLecture,
  updateLecture,
  updateLecturePart,
  watchLectures,
} from '#services/lectures/lectures.ts'
import { sanitizeMultilineInput } from '#services/persistence/names.ts'
import { navigate, toAbsoluteUrl } from '#services/routing/navigation.ts'
import {
  handoutUrlFragment,
  LECTURES_URL_FRAGMENT,
  lecturePlaybackUrlFragment,
} from '#services/routing/routes.ts'
import { copyTextToClipboard } from '#services/sharing/share.ts'
import { countTourSteps } from '#services/tour/tour.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { CourseLayout } from '#ui/course/CourseLayout.tsx'
import { useKeyboardCommands } from '#ui/keyboard/use-keyboard-commands.ts'
import { LectureStorageWarning, PresentLectureButton } from './controls.tsx'
import { LecturePartPicker } from './LecturePartPicker.tsx'
import '#ui/components/field.css'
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
        title={isAbsent ? t('This lecture is not in this browser') : t('This lecture could not be loaded')}
      >
        {isAbsent ? (
          <p className="learn-about">
            {t(
              'Lectures are stored in the browser where they were created. Use a file or a link to open one elsewhere.',
            )}
          </p>
        ) : (
          <LectureStorageWarning />
        )}
        <div className="lectures-actions">
          <Button variant="primary" onClick={() => navigate(LECTURES_URL_FRAGMENT)}>
            {t('Your lectures')}
          </Button>
        </div>
      </CourseLayout>
    )
  }
  const { lecture } = saved
  return (
    <CourseLayout title={t('Your lecture')}>
      <div className="lecture-editor">
        <section aria-label={t('The lecture')}>
          <TitleFields id={id} lecture={lecture} />
          <div className="lecture-bar">
            <p>{describeLectureLength(lecture)}</p>
            <HistoryButtons saved={saved} />
            <Button onClick={() => downloadLecture(lecture)}>
              <Download aria-hidden="true" /> {t('Save to file')}
            </Button>
            <CopyLinkButton lecture={lecture} />
            <Button onClick={() => navigate(handoutUrlFragment(lecturePlaybackUrlFragment(id)))}>
              <Printer aria-hidden="true" /> {t('Handout')}
            </Button>
            <PresentLectureButton id={id} lecture={lecture} />
          </div>
          <ol className="lecture-entries" aria-label={t('Parts')}>
            {lecture.parts.map((part, i) => (
              <PartRow
                key={`${i} ${getLecturePartKey(part)}`}
                lectureId={id}
                index={i}
                part={part}
                partCount={lecture.parts.length}
              />
            ))}
          </ol>
          {lecture.parts.length === 0 && (
            <p className="lecture-empty">{t('Choose the lecture’s first part from the list.')}</p>
          )}
        </section>
        <LecturePartPicker lectureId={id} parts={lecture.parts} />
      </div>
    </CourseLayout>
  )
}

const never = () => false

/** Undo and redo buttons for a lecture. Also binds their shortcuts, which work inside text fields too. */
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
        label={t('Undo')}
        disabled={undo.length === 0}
        onClick={() => undoOrRedoLecture(id, 'undo')}
      >
        <Undo2 aria-hidden="true" />
      </Button>
      <Button
        variant="quiet"
        label={t('Redo')}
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
      <label htmlFor={`${field} name`}>{t('Title')}</label>
      <input
        id={`${field} name`}
        className="field"
        maxLength={MAX_SCENARIO_NAME_LENGTH}
        autoComplete="off"
        placeholder={t('Distributed systems, week 5')}
        value={name}
        onChange={({ currentTarget }) => updateLecture(id, { name: currentTarget.value }, 'name')}
      />
      <label htmlFor={`${field} about`}>{t('Description (shown to anyone who opens the link)')}</label>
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

interface PartRowProps {
  readonly lectureId: string
  readonly index: number
  readonly part: LecturePart
  /** The number of parts in the lecture. */
  readonly partCount: number
}

/** The editor row for one part of a lecture, with speaker notes and move and remove buttons. */
function PartRow({ lectureId, index, part, partCount }: PartRowProps) {
  const [isEditingNotes, setEditingNotes] = useState(false)
  const field = useId()
  const resolved = resolveLecturePart(part)
  const title = resolved?.title ?? t('Not available in this version')
  return (
    <li className="lecture-entry">
      <span className="lecture-number">{index + 1}</span>
      <span className="lecture-title">
        <b>{title}</b>
        <span>
          {resolved === null
            ? t('This part will be skipped.')
            : part.kind === 'experiment'
              ? t('An experiment, about {minutes} min', { minutes: resolved.minutes })
              : t('{steps, plural, one {# step} other {# steps}}, about {minutes} min', {
                  steps: countTourSteps(resolved),
                  minutes: Math.max(1, Math.round(resolved.minutes)),
                })}
        </span>
      </span>
      <Button
        variant="quiet"
        aria-expanded={isEditingNotes}
        aria-controls={field}
        label={t('Notes for “{title}”', { title })}
        onClick={() => setEditingNotes(!isEditingNotes)}
      >
        <NotebookPen aria-hidden="true" data-full={part.notes === '' ? undefined : ''} />
      </Button>
      <Button
        variant="quiet"
        label={t('Move “{title}” up', { title })}
        disabled={index === 0}
        onClick={() => moveLecturePart(lectureId, index, -1)}
      >
        <ChevronUp aria-hidden="true" />
      </Button>
      <Button
        variant="quiet"
        label={t('Move “{title}” down', { title })}
        disabled={index === partCount - 1}
        onClick={() => moveLecturePart(lectureId, index, 1)}
      >
        <ChevronDown aria-hidden="true" />
      </Button>
      <Button
        variant="quiet"
        singleClick
        label={t('Remove “{title}”', { title })}
        onClick={() => updateLecturePart(lectureId, index, null)}
      >
        <X aria-hidden="true" />
      </Button>
      {(isEditingNotes || part.notes !== '') && (
        <textarea
          id={field}
          className="field"
          rows={2}
          maxLength={MAX_LECTURE_NOTES_LENGTH}
          aria-label={t('Notes for “{title}”', { title })}
          placeholder={t('These notes appear only in the speaker window.')}
          value={part.notes}
          onChange={({ currentTarget }) =>
            updateLecturePart(lectureId, index, {
              ...part,
              notes: sanitizeMultilineInput(currentTarget.value, MAX_LECTURE_NOTES_LENGTH),
            })
          }
        />
      )}
    </li>
  )
}

const CopyLinkButton = ({ lecture }: { lecture: Lecture }) => (
  <Button onClick={() => void copyLectureLink(lecture)}>
    <Link aria-hidden="true" /> {t('Copy link')}
  </Button>
)

/**
 * Copies a link that contains the lecture without its speaker notes. Offers a file instead if the link is too
 * long.
 */
async function copyLectureLink(lecture: Lecture): Promise<void> {
  const encoded = encodeLectureLink(lecture)
  const link = encoded.then((text) => toAbsoluteUrl(lecturePlaybackUrlFragment(text)))
  // Lessons that repeat each other can fit in a link and still expand beyond what a link may hold.
  if (!fitsShareUrlLimit(await link) || !(await decodeLectureLink(await encoded)).ok) {
    showToast(
      t('This lecture is too long for a link because of your own lessons or scenarios. Send it as a file.'),
      'bad',
      {
        label: t('Save to file'),
        run: () => downloadLecture(lecture),
      },
    )
  } else if (await copyTextToClipboard(link))
    showToast(t('Link copied. Anyone who opens it can follow the lecture.'))
  else
    showToast(
      t('This browser does not allow the page to copy the link. Save the lecture to a file instead.'),
      'bad',
    )
}
