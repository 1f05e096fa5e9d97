import { useEffect, useState } from 'react'
import type { Lesson } from '#content/lessons/lesson.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'

/**
 * Downloads the lessons of the built-in course, which are too large to load at startup. Returns an empty list until
 * they arrive. If the download fails, shows a toast.
 */
export function useCourseLessons(): readonly Lesson[] {
  const [lessons, setLessons] = useState<readonly Lesson[]>([])
  useEffect(() => {
    trackWork(import('#content/lessons/course/course.ts'))
      .then(({ COURSE_LESSONS }) => setLessons(COURSE_LESSONS))
      .catch(notifyChunkLoadError)
  }, [])
  return lessons
}
