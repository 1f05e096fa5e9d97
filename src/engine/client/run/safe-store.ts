import { createStore, type StoreApi } from 'zustand/vanilla'
import { reportErrorOnce } from './report-error.ts'

/**
 * Creates a zustand store that isolates its listeners: an exception in one is reported, but affects neither
 * the other listeners nor the caller of `setState`.
 */
export function createErrorIsolatingStore<T>(initial: T): StoreApi<T> {
  const store = createStore<T>()(() => initial)
  return {
    ...store,
    subscribe: (listener) =>
      store.subscribe((state, before) => {
        try {
          listener(state, before)
        } catch (error) {
          reportErrorOnce(error)
        }
      }),
  }
}
