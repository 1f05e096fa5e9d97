import { COURSE_CHALLENGES } from '#content/challenges/challenges.ts'
import { assert } from '#core/base/assert.ts'
import { markCourseItemDone } from '#services/persistence/progress.ts'
import { lessonUrlFragment } from '#services/routing/routes.ts'
import { ChallengePage } from '#ui/lesson/exercise/ChallengePage.tsx'
import { placeInSeries } from '#ui/lesson/exercise/series.tsx'

/**
 * Plays one of the course's challenges. The challenge counts as done only if the user reaches the goal, and not if the
 * "Show me" button plays the solution.
 */
export function ChallengeRoute({ id }: { id: string }) {
  const challenge = COURSE_CHALLENGES.find((challenge) => challenge.id === id)
  assert(challenge !== undefined, 'the index lists only challenges that exist')
  const fragments = COURSE_CHALLENGES.map(({ id }) => lessonUrlFragment(id))
  return (
    <ChallengePage
      series={placeInSeries(fragments, COURSE_CHALLENGES.indexOf(challenge))}
      challenge={challenge}
      onSolved={() => markCourseItemDone(challenge.id)}
    />
  )
}
