import { createStore } from 'zustand/vanilla'
import { safeLocalStorage } from '../storage/safe-storage.ts'

/** The user's progress through the course, as saved in localStorage. */
export interface CourseProgress {
  /** The ids of completed lessons, challenges and puzzles. */
  readonly done: readonly string[]
  /** Whether the welcome prompt was accepted or dismissed. */
  readonly isWelcomed: boolean
}

const STORAGE_KEY = 'whitewater.course'

/** The user's course progress. `hasUnsaved` is set if storage rejected the latest completion. */
export const courseProgressStore = createStore<CourseProgress & { readonly hasUnsaved: boolean }>()(() => ({
  ...loadProgress(),
  hasUnsaved: false,
}))

function loadProgress(): CourseProgress {
  try {
    const stored: unknown = JSON.parse(safeLocalStorage.get(STORAGE_KEY) ?? '{}')
    const { done, isWelcomed } = stored as Partial<CourseProgress>
    return {
      done: Array.isArray(done) ? done.filter((id) => typeof id === 'string') : [],
      isWelcomed: isWelcomed === true,
    }
  } catch {
    return { done: [], isWelcomed: false }
  }
}

/** Merges in the course progress that other tabs have saved. Progress only grows, so the union is always correct. */
export function syncCourseProgress(): void {
  const stored = loadProgress()
  const { done, isWelcomed } = courseProgressStore.getState()
  const added = stored.done.filter((id) => !done.includes(id))
  if (added.length > 0) courseProgressStore.setState({ done: [...done, ...added] })
  if (stored.isWelcomed && !isWelcomed) courseProgressStore.setState({ isWelcomed: true })
}

/** Applies a change and saves it, merged with other tabs' progress. Returns false if storage rejects it. */
function saveProgress(change: Partial<CourseProgress>): boolean {
  courseProgressStore.setState(change)
  syncCourseProgress()
  const { done, isWelcomed } = courseProgressStore.getState()
  return safeLocalStorage.set(STORAGE_KEY, JSON.stringify({ done, isWelcomed }))
}

/** Records a lesson, challenge or puzzle as completed, and saves the progress. */
export function markCourseItemDone(id: string): void {
  const { done } = courseProgressStore.getState()
  if (done.includes(id)) return
  const isSaved = saveProgress({ done: [...done, id] })
  courseProgressStore.setState({ hasUnsaved: !isSaved })
}

/** Permanently hides the prompt that offers the first lesson. */
export const dismissWelcomePrompt = (): void => void saveProgress({ isWelcomed: true })
