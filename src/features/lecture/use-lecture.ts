import { useEffect, useState } from 'react'
import type { Lecture } from '../../core/scenario/lecture.ts'
import { findLecture } from '../../services/lectures/find-lecture.ts'

/** A lecture by its id or link; why it cannot be had, in a sentence; `null` until that is known. */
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
