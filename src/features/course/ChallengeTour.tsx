import { COURSE_CHALLENGES, type CourseChallenge } from '#content/challenges/challenges.ts'
import { t } from '#core/i18n/translate.ts'
import { markCourseItemDone } from '#services/persistence/progress.ts'
import { navigate } from '#services/routing/navigation.ts'
import { EXERCISES_URL_FRAGMENT, lessonUrlFragment } from '#services/routing/routes.ts'
import { ChallengePage } from '#ui/tour/ChallengePage.tsx'

/** Plays one of the course's challenges. It counts as done once the user, and not "Show me", has reached its goal. */
export function ChallengeTour({ challenge }: { challenge: CourseChallenge }) {
  const next = COURSE_CHALLENGES[COURSE_CHALLENGES.indexOf(challenge) + 1]
  const home = { label: t('All exercises'), fragment: EXERCISES_URL_FRAGMENT }
  return (
    <ChallengePage
      challenge={challenge}
      home={home}
      endAction={
        next === undefined
          ? { label: home.label, onSelect: () => navigate(home.fragment) }
          : { label: t('Next challenge'), onSelect: () => navigate(lessonUrlFragment(next.id)) }
      }
      onSolved={() => markCourseItemDone(challenge.id)}
    />
  )
}
