import { t } from '#core/i18n/translate.ts'
import type { Assignment } from './data/assignment.ts'

/** Tells students and teachers that some of an assignment's challenges no longer exist, if that is so. */
export function RemovedChallengesNotice({ assignment }: { assignment: Assignment }) {
  const count = assignment.removedChallengeIds.length
  if (count === 0) return null
  return (
    <p className="homework-notice" role="note">
      {t(
        /* id: challengesRemoved */ '{count, plural, one {# exercise in this assignment has} other {# exercises in this assignment have}} been removed from Whitewater. Scores and totals count only the remaining items. Result files still include any saved solutions.',
        { count },
      )}
    </p>
  )
}
