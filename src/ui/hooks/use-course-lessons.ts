import { useEffect, useState } from 'react'
import type { Lesson } from '#content/lessons/lesson.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'

/** Returns the course's lessons once they have loaded. They are large, so the simulator starts without them. */
export function useCourseLessons(): readonly Lesson[] {
  const [lessons, setLessons] = useState<readonly Lesson[]>([])
  useEffect(() => {
    trackWork(import('#content/lessons/course/course.ts'))
      .then(({ COURSE_LESSONS }) => setLessons(COURSE_LESSONS))
      .catch(notifyChunkLoadError)
  }, [])
  return lessons
}
