import { COURSE_CHALLENGES, type CourseChallenge } from '#content/challenges/challenges.ts'
import { markCourseItemDone } from '#services/persistence/progress.ts'
import { lessonUrlFragment } from '#services/routing/routes.ts'
import { ChallengePage } from '#ui/exercise/ChallengePage.tsx'
import { placeInSeries } from '#ui/exercise/series.tsx'

/** Plays one of the course's challenges. It counts as done once the user, and not "Show me", has reached its goal. */
export function ChallengeRoute({ challenge }: { challenge: CourseChallenge }) {
  const fragments = COURSE_CHALLENGES.map(({ id }) => lessonUrlFragment(id))
  return (
    <ChallengePage
      series={placeInSeries(fragments, COURSE_CHALLENGES.indexOf(challenge))}
      challenge={challenge}
      onSolved={() => markCourseItemDone(challenge.id)}
    />
  )
}
