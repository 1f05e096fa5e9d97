import type { Challenge } from '../../content/lessons/challenges.ts'
import { type Place, visit } from '../../services/routing/routes.ts'
import { useRun } from '../../ui/hooks/run-context.ts'
import { CoursePage } from './CoursePage.tsx'
import { LessonPage } from './LessonPage.tsx'
import { tryChallenge } from './state/challenge.ts'

/** The course, or one lesson of it. The viewer's own run waits meanwhile. */
export function Learn({ place }: { place: Extract<Place, { kind: 'course' | 'lesson' }> }) {
  const own = useRun()
  if (place.kind === 'lesson') return <LessonPage id={place.id} stop={place.stop} />
  const attempt = (challenge: Challenge) => {
    visit('#/')
    tryChallenge(own, challenge)
  }
  return <CoursePage part={place.part} onTry={attempt} />
}
