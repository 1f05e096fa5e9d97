import { Presentation } from 'lucide-react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import type { Lecture } from '#core/scenario/lecture.ts'
import { resolveLectureParts } from '#services/lectures/lecture-parts.ts'
import { lectureStore } from '#services/lectures/lectures.ts'
import { downloadUnreadableRecords } from '#services/persistence/files.ts'
import { navigate } from '#services/routing/navigation.ts'
import { lecturePlaybackUrlFragment } from '#services/routing/routes.ts'
import { countTourSteps } from '#services/tour/tour.ts'
import { startPresenting } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'

/** Button that starts presenting a lecture from its title slide. Disabled if the lecture is empty. */
export function PresentLectureButton({ id, lecture }: { id: string; lecture: Lecture }) {
  const isEmpty = resolveLectureParts(lecture).every((part) => countTourSteps(part) === 0)
  const present = () => {
    startPresenting()
    navigate(lecturePlaybackUrlFragment(id))
  }
  return (
    <Button
      variant="primary"
      disabledReason={isEmpty ? t('Add a lesson, a scenario or an experiment first.') : null}
      onClick={present}
    >
      <Presentation aria-hidden="true" /> {t('Present now')}
    </Button>
  )
}

/** Warns if browser storage is unresponsive or holds unreadable lectures, and offers to download those. */
export function LectureStorageWarning() {
  const { isPartial, unreadable } = useStore(lectureStore)
  if (isPartial)
    return (
      <p className="learn-about">
        {t(
          'This browser’s storage is not responding. Saved lectures will appear once it is available again.',
        )}
      </p>
    )
  if (unreadable.length === 0) return null
  return (
    <div className="lectures-actions lectures-unreadable">
      <p>
        {t('{count, plural, one {# lecture} other {# lectures}} saved in this browser could not be read.', {
          count: unreadable.length,
        })}
      </p>
      <Button onClick={() => downloadUnreadableRecords(unreadable)}>{t('Save to file')}</Button>
    </div>
  )
}
