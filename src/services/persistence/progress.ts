import { createStore } from 'zustand/vanilla'
import { type CourseProgress, courseProgress, mergeProgress } from './stored-values.ts'

/** The user's course progress. `hasUnsaved` is set if storage rejected the latest completion. */
export const courseProgressStore = createStore<CourseProgress & { readonly hasUnsaved: boolean }>()(() => ({
  ...courseProgress.get(),
  hasUnsaved: false,
}))

/** Merges in the course progress that other tabs have saved. */
export function syncCourseProgress(): void {
  const own = courseProgressStore.getState()
  const merged = mergeProgress(own, courseProgress.get())
  if (merged.done.length > own.done.length || merged.isWelcomed !== own.isWelcomed)
    courseProgressStore.setState(merged)
}

/** Applies a change and saves it, merged with other tabs' progress. Returns false if storage rejects it. */
function saveProgress(change: Partial<CourseProgress>): boolean {
  const merged = mergeProgress({ ...courseProgressStore.getState(), ...change }, courseProgress.get())
  courseProgressStore.setState(merged)
  return courseProgress.set(merged)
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
