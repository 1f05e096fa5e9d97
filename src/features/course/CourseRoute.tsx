import type { CourseChallenge } from '#content/challenges/challenges.ts'
import { startChallenge } from '#services/challenges/challenge-attempt.ts'
import { navigate } from '#services/routing/navigation.ts'
import type { RouteOfKind } from '#services/routing/routes.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import { CoursePage } from './CoursePage.tsx'

/** Renders the course overview. A challenge opens in the simulator. */
export function CourseRoute({ route }: { route: RouteOfKind<'course'> }) {
  const run = useRun()
  const attempt = (challenge: CourseChallenge) => {
    navigate('#/')
    startChallenge(run, challenge)
  }
  return <CoursePage part={route.part} onTry={attempt} />
}
