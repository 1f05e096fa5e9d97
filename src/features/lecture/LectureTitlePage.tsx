import { Presentation } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import type { Lecture } from '#core/scenario/lecture.ts'
import { describeLectureLength } from '#services/lectures/lecture-parts.ts'
import { formatLectureTitle } from '#services/lectures/lectures.ts'
import { buildTourOutline } from '#services/tour/outline.ts'
import type { TourPartWithScenarios } from '#services/tour/tour.ts'
import { startPresenting } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { CourseLayout } from '#ui/course/CourseLayout.tsx'
import { usePageTitle } from '#ui/hooks/browser.ts'
import { useKeyboardCommands } from '#ui/keyboard/use-keyboard-commands.ts'
import { TourOutline } from '#ui/tour/TourOutline.tsx'
import './lectures.css'

interface Props {
  readonly lecture: Lecture
  readonly parts: readonly TourPartWithScenarios[]
  /** Opens the lecture at a step (1-based). */
  readonly onStart: (stepNumber: number) => void
}

/** A lecture's first page outside present mode: its title, description and outline. A clicker's Next key starts it. */
export function LectureTitlePage({ lecture, parts, onStart }: Props) {
  const title = formatLectureTitle(lecture)
  usePageTitle(title)
  useKeyboardCommands({
    only: ['presentation.toggle'],
    bindings: [{ id: 'tour.next', run: () => onStart(1) }],
  })
  const entries = parts.flatMap((part) =>
    part.scenes.flatMap(({ stops }) => stops.map((step) => ({ part, step }))),
  )
  return (
    <CourseLayout title={title}>
      <div className="lecture-title-page">
        {lecture.about !== '' && <p>{lecture.about}</p>}
        <div className="lectures-actions">
          <Button variant="primary" onClick={() => onStart(1)}>
            {t('Start')}
          </Button>
          <Button onClick={startPresenting}>
            <Presentation aria-hidden="true" /> {t('Present now')}
          </Button>
        </div>
        <h2>{t('Outline')}</h2>
        <p>{describeLectureLength(lecture)}</p>
        <TourOutline parts={buildTourOutline(entries)} stepNumber={0} goToStep={onStart} />
      </div>
    </CourseLayout>
  )
}
