import { declareStored } from '../storage/stored-value.ts'

/** The user's progress through the course. */
export interface CourseProgress {
  /** The ids of completed lessons, challenges and puzzles. */
  readonly done: readonly string[]
  /** Whether the welcome prompt was accepted or dismissed. */
  readonly isWelcomed: boolean
}

/** Progress only grows, so the union of two copies is always correct. */
export const mergeProgress = (own: CourseProgress, other: CourseProgress): CourseProgress => ({
  done: [...new Set([...own.done, ...other.done])],
  isWelcomed: own.isWelcomed || other.isWelcomed,
})

/** Read and change it through `courseProgressStore`. */
export const courseProgress = declareStored<CourseProgress>({
  key: 'whitewater.course',
  parse(json) {
    const { done, isWelcomed } = Object(json)
    return {
      done: Array.isArray(done) ? done.filter((id) => typeof id === 'string') : [],
      isWelcomed: isWelcomed === true,
    }
  },
  merge: mergeProgress,
  backup: {},
})
