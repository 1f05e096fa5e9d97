import { createStore } from 'zustand/vanilla'
import { safeLocalStorage } from '../storage/safe-storage.ts'

/** What this browser remembers of the course. */
export interface CourseProgress {
  /** The lessons and challenges that were taken to their end. */
  readonly done: readonly string[]
  /** The offer of a first lesson was taken or dismissed. */
  readonly isWelcomed: boolean
}

const KEY = 'whitewater.course'

/** `hasUnsaved` is set when storage rejected a completed lesson, challenge or puzzle. */
export const courseProgressStore = createStore<CourseProgress & { readonly hasUnsaved: boolean }>()(() => ({
  ...loadProgress(),
  hasUnsaved: false,
}))

function loadProgress(): CourseProgress {
  try {
    const found: unknown = JSON.parse(safeLocalStorage.get(KEY) ?? '{}')
    const { done, isWelcomed } = found as Partial<CourseProgress>
    return {
      done: Array.isArray(done) ? done.filter((id) => typeof id === 'string') : [],
      isWelcomed: isWelcomed === true,
    }
  } catch {
    return { done: [], isWelcomed: false }
  }
}

/** Merges in what other tabs have saved. Progress only grows, so the union of both is always right. */
export function syncCourseProgress(): void {
  const stored = loadProgress()
  const { done, isWelcomed } = courseProgressStore.getState()
  const added = stored.done.filter((id) => !done.includes(id))
  if (added.length > 0) courseProgressStore.setState({ done: [...done, ...added] })
  if (stored.isWelcomed && !isWelcomed) courseProgressStore.setState({ isWelcomed: true })
}

function saveProgress(change: Partial<CourseProgress>): boolean {
  courseProgressStore.setState(change)
  syncCourseProgress()
  const { done, isWelcomed } = courseProgressStore.getState()
  return safeLocalStorage.set(KEY, JSON.stringify({ done, isWelcomed }))
}

export function markCourseItemDone(id: string): void {
  const { done } = courseProgressStore.getState()
  if (!done.includes(id)) courseProgressStore.setState({ hasUnsaved: !saveProgress({ done: [...done, id] }) })
}

export const dismissWelcome = (): void => void saveProgress({ isWelcomed: true })
