import type { Challenge } from '../../content/lessons/challenges.ts'
import { navigate } from '../../services/routing/navigation.ts'
import type { RouteOf } from '../../services/routing/routes.ts'
import { useRun } from '../../ui/hooks/run-context.ts'
import { CoursePage } from './CoursePage.tsx'
import { LessonPage } from './LessonPage.tsx'
import { startChallenge } from './state/challenge.ts'

/** Renders the course overview or a single lesson, depending on the route. */
export function CourseRoute({ route }: { route: RouteOf<'course' | 'lesson'> }) {
  const run = useRun()
  if (route.kind === 'lesson') return <LessonPage id={route.id} step={route.stop} />
  const attempt = (challenge: Challenge) => {
    navigate('#/')
    startChallenge(run, challenge)
  }
  return <CoursePage part={route.part} onTry={attempt} />
}
