import { ChevronDown, ChevronUp, NotebookPen, X } from 'lucide-react'
import { useId, useState } from 'react'
import { type LecturePart, MAX_LECTURE_NOTES_LENGTH } from '../../core/scenario/lecture.ts'
import { moveLecturePart, updateLecturePart } from '../../services/lectures/lectures.ts'
import { countTourSteps, resolveLecturePart } from '../../services/lectures/programme.ts'
import { sanitizeMultilineInput } from '../../services/persistence/names.ts'
import { Button } from '../../ui/components/Button.tsx'
import { count } from '../../ui/components/format.ts'

interface Props {
  readonly lecture: string
  readonly index: number
  readonly part: LecturePart
  /** The number of parts in the lecture. */
  readonly count: number
}

/** One part in the lecture editor, with its speaker notes and buttons to move or remove it. */
export function PartRow({ lecture, index, part, count: all }: Props) {
  const [isNoting, setNoting] = useState(false)
  const field = useId()
  const act = resolveLecturePart(part)
  const title = act?.title ?? 'A part that this version does not have'
  return (
    <li className="lecture-part">
      <span className="lecture-number">{index + 1}</span>
      <span className="lecture-title">
        <b>{title}</b>
        <span>
          {act === null
            ? 'It is left out.'
            : `${count(countTourSteps(act), 'stop')}, about ${act.minutes} min`}
        </span>
      </span>
      <Button
        look="quiet"
        aria-expanded={isNoting}
        aria-controls={field}
        label={`Notes for ‘${title}’`}
        onClick={() => setNoting(!isNoting)}
      >
        <NotebookPen aria-hidden="true" data-full={part.notes === '' ? undefined : ''} />
      </Button>
      <Button
        look="quiet"
        label={`Move ‘${title}’ up`}
        disabled={index === 0}
        onClick={() => moveLecturePart(lecture, index, -1)}
      >
        <ChevronUp aria-hidden="true" />
      </Button>
      <Button
        look="quiet"
        label={`Move ‘${title}’ down`}
        disabled={index === all - 1}
        onClick={() => moveLecturePart(lecture, index, 1)}
      >
        <ChevronDown aria-hidden="true" />
      </Button>
      <Button
        look="quiet"
        singleClick
        label={`Take out ‘${title}’`}
        onClick={() => updateLecturePart(lecture, index, null)}
      >
        <X aria-hidden="true" />
      </Button>
      {(isNoting || part.notes !== '') && (
        <textarea
          id={field}
          className="field"
          rows={2}
          maxLength={MAX_LECTURE_NOTES_LENGTH}
          aria-label={`Notes for ‘${title}’`}
          placeholder="Only you see this, in the speaker’s window."
          value={part.notes}
          onChange={({ currentTarget }) =>
            updateLecturePart(lecture, index, {
              ...part,
              notes: sanitizeMultilineInput(currentTarget.value, MAX_LECTURE_NOTES_LENGTH),
            })
          }
        />
      )}
    </li>
  )
}
