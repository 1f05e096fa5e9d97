import { useEffect, useState } from 'react'
import type { Lecture } from '../../core/scenario/lecture.ts'
import { findLecture } from '../../services/lectures/find-lecture.ts'

/**
 * Loads a lecture by ID or from its encoded form. Returns `null` while loading and an error message on
 * failure.
 */
export function useLecture(of: string): Lecture | string | null {
  const [found, setFound] = useState<Lecture | string | null>(null)
  useEffect(() => {
    let isWanted = true
    void findLecture(of).then((lecture) => {
      if (isWanted) setFound(lecture)
    })
    return () => {
      isWanted = false
    }
  }, [of])
  return found
}
