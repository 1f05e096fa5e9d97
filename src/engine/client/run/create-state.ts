import { createStore, type StoreApi } from 'zustand/vanilla'
import { reportErrorOnce } from './report.ts'

/** A store in which a listener that throws stops neither the other listeners nor the code that made the change. */
export function createSafeStore<T>(initial: T): StoreApi<T> {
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
