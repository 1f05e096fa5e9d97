import { Presentation } from 'lucide-react'
import type { Lecture } from '../../core/scenario/lecture.ts'
import { countTourSteps, resolveLectureParts } from '../../services/lectures/programme.ts'
import { navigate } from '../../services/routing/navigation.ts'
import { lecturePlaybackUrlFragment } from '../../services/routing/routes.ts'
import { startPresenting } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'

/** Starts a lecture in present mode at its first step. Disabled if the lecture is empty. */
export function PresentLectureButton({ id, lecture }: { id: string; lecture: Lecture }) {
  const isEmpty = resolveLectureParts(lecture).every((part) => countTourSteps(part) === 0)
  const present = () => {
    startPresenting()
    navigate(lecturePlaybackUrlFragment(id))
  }
  return (
    <Button
      variant="primary"
      disabledReason={isEmpty ? 'Add a lesson or a scenario first.' : null}
      onClick={present}
    >
      <Presentation aria-hidden="true" /> Give it
    </Button>
  )
}
