import { useEffect, useState } from 'react'
import type { Lecture } from '../../core/scenario/lecture.ts'
import { findLecture } from '../../services/lectures/find-lecture.ts'

/**
 * Loads a lecture by ID or from its encoded form. Returns `null` while loading and an error message on
 * failure.
 */
export function useLecture(source: string): Lecture | string | null {
  const [found, setFound] = useState<Lecture | string | null>(null)
  useEffect(() => {
    let isCurrent = true
    void findLecture(source).then((lecture) => {
      if (isCurrent) setFound(lecture)
    })
    return () => {
      isCurrent = false
    }
  }, [source])
  return found
}
