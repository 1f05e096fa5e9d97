import { createStore } from 'zustand/vanilla'
import { lasting } from '../storage/safe-storage.ts'

/** What this browser remembers of the course. */
export interface Progress {
  /** The lessons and challenges that were taken to their end. */
  readonly done: readonly string[]
  /** The offer of a first lesson was taken or dismissed. */
  readonly isWelcomed: boolean
}

const KEY = 'whitewater.course'

/** `hasUnsaved` is set when storage rejected a completed lesson, challenge or puzzle. */
export const progress = createStore<Progress & { readonly hasUnsaved: boolean }>()(() => ({
  ...kept(),
  hasUnsaved: false,
}))

function kept(): Progress {
  try {
    const found: unknown = JSON.parse(lasting.get(KEY) ?? '{}')
    const { done, isWelcomed } = found as Partial<Progress>
    return {
      done: Array.isArray(done) ? done.filter((id) => typeof id === 'string') : [],
      isWelcomed: isWelcomed === true,
    }
  } catch {
    return { done: [], isWelcomed: false }
  }
}

/** Merges in what other tabs have saved. Progress only grows, so the union of both is always right. */
export function syncProgress(): void {
  const stored = kept()
  const { done, isWelcomed } = progress.getState()
  const added = stored.done.filter((id) => !done.includes(id))
  if (added.length > 0) progress.setState({ done: [...done, ...added] })
  if (stored.isWelcomed && !isWelcomed) progress.setState({ isWelcomed: true })
}

function keep(change: Partial<Progress>): boolean {
  progress.setState(change)
  syncProgress()
  const { done, isWelcomed } = progress.getState()
  return lasting.set(KEY, JSON.stringify({ done, isWelcomed }))
}

export function finish(id: string): void {
  const { done } = progress.getState()
  if (!done.includes(id)) progress.setState({ hasUnsaved: !keep({ done: [...done, id] }) })
}

export const dismissWelcome = (): void => void keep({ isWelcomed: true })
