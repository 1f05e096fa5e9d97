import { useEffect, useState } from 'react'
import type { Lesson } from '#content/lessons/lesson.ts'

/**
 * Returns the latest version of a saved lesson that another tab has edited, or `undefined` until there is one. A
 * version that does not parse is ignored, and so is the lesson's deletion.
 * @param savedId Pass `undefined` for a lesson that cannot change.
 */
export function useSavedRevision(savedId: string | undefined): Lesson | undefined {
  const [revision, setRevision] = useState<Lesson>()
  useEffect(() => {
    if (savedId === undefined) return
    // The import is dynamic because built-in lessons do not need the module. For a saved lesson, it is loaded already.
    const watching = import('#services/lessons/lesson-links.ts').then(({ watchWrittenLesson }) =>
      watchWrittenLesson(savedId, setRevision),
    )
    return () => void watching.then((stop) => stop())
  }, [savedId])
  return revision
}
