import { ChevronDown, ChevronUp, NotebookPen, X } from 'lucide-react'
import { useId, useState } from 'react'
import { type LecturePart, MAX_LECTURE_NOTES_LENGTH } from '../../core/scenario/lecture.ts'
import { moveLecturePart, updateLecturePart } from '../../services/lectures/lectures.ts'
import { countTourSteps, resolveLecturePart } from '../../services/lectures/programme.ts'
import { sanitizeMultilineInput } from '../../services/persistence/names.ts'
import { Button } from '../../ui/components/Button.tsx'
import { formatCount } from '../../ui/components/format.ts'

interface PartRowProps {
  readonly lectureId: string
  readonly index: number
  readonly part: LecturePart
  /** The number of parts in the lecture. */
  readonly partCount: number
}

/** One part in the lecture editor, with its speaker notes and buttons to move or remove it. */
export function PartRow({ lectureId, index, part, partCount: partCount }: PartRowProps) {
  const [isEditingNotes, setEditingNotes] = useState(false)
  const field = useId()
  const resolved = resolveLecturePart(part)
  const title = resolved?.title ?? 'A part that this version does not have'
  return (
    <li className="lecture-entry">
      <span className="lecture-number">{index + 1}</span>
      <span className="lecture-title">
        <b>{title}</b>
        <span>
          {resolved === null
            ? 'It is left out.'
            : `${formatCount(countTourSteps(resolved), 'stop')}, about ${resolved.minutes} min`}
        </span>
      </span>
      <Button
        variant="quiet"
        aria-expanded={isEditingNotes}
        aria-controls={field}
        label={`Notes for ‘${title}’`}
        onClick={() => setEditingNotes(!isEditingNotes)}
      >
        <NotebookPen aria-hidden="true" data-full={part.notes === '' ? undefined : ''} />
      </Button>
      <Button
        variant="quiet"
        label={`Move ‘${title}’ up`}
        disabled={index === 0}
        onClick={() => moveLecturePart(lectureId, index, -1)}
      >
        <ChevronUp aria-hidden="true" />
      </Button>
      <Button
        variant="quiet"
        label={`Move ‘${title}’ down`}
        disabled={index === partCount - 1}
        onClick={() => moveLecturePart(lectureId, index, 1)}
      >
        <ChevronDown aria-hidden="true" />
      </Button>
      <Button
        variant="quiet"
        singleClick
        label={`Take out ‘${title}’`}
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
          aria-label={`Notes for ‘${title}’`}
          placeholder="Only you see this, in the speaker’s window."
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
