import { t } from '#core/i18n/translate.ts'
import type { Lecture } from '#core/scenario/lecture.ts'
import { describeLectureLength } from '#services/lectures/lecture-parts.ts'
import { formatLectureTitle } from '#services/lectures/lectures.ts'
import type { TourPart } from '#services/tour/tour.ts'
import { Button } from '#ui/components/Button.tsx'
import { CourseLayout } from '#ui/course/CourseLayout.tsx'
import { usePageTitle } from '#ui/hooks/browser.ts'
import { useKeyboardCommands } from '#ui/keyboard/use-keyboard-commands.ts'
import './lectures.css'

interface Props {
  readonly lecture: Lecture
  readonly parts: readonly TourPart[]
  readonly onStart: () => void
}

/** The first page of a shared lecture: its title, description and contents. A clicker's Next key starts it. */
export function LectureTitlePage({ lecture, parts, onStart }: Props) {
  const title = formatLectureTitle(lecture)
  usePageTitle(title)
  useKeyboardCommands({ only: [], bindings: [{ id: 'tour.next', run: onStart }] })
  return (
    <CourseLayout title={title}>
      <div className="lecture-title-page">
        {lecture.about !== '' && <p>{lecture.about}</p>}
        <Button variant="primary" onClick={onStart}>
          {t('Start lecture')}
        </Button>
        <h2>{t('Contents')}</h2>
        <p>{describeLectureLength(lecture)}</p>
        <ul>
          {parts.map((part, i) => (
            <li key={i}>{part.title}</li>
          ))}
        </ul>
      </div>
    </CourseLayout>
  )
}
