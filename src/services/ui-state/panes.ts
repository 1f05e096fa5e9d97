import { createStore } from 'zustand/vanilla'
import { safeLocalStorage } from '../storage/safe-storage.ts'

/** The panes that can be resized and collapsed. The ring takes the remaining space. */
const PANE_IDS = ['state', 'side', 'timeline'] as const
/** Identifies a pane: the logs and variables (`state`), the tabbed side panel, or the timeline. */
export type PaneId = (typeof PANE_IDS)[number]

/** What the user chose for one pane. A missing field means that the layout's default applies. */
export interface PanePreference {
  /** Does not apply to the side panel, which is shown whenever the debugger is open. */
  readonly isOpen?: boolean
  /** The pane's size while open, as a percentage of the space that it shares with its neighbor. */
  readonly percent?: number
}

type PanePreferences = Readonly<Record<PaneId, PanePreference>>

const STORAGE_KEY = 'whitewater.panes'

/** Parses saved pane preferences. Ignores anything that is missing, damaged or out of range. */
export function parsePanePreferences(text: string | null): PanePreferences {
  const parse = (id: PaneId): PanePreference => {
    // Do not leave the case of a first visit to the `catch` below. This runs while the main script is being
    // evaluated, and an exception at that point would make Chromium parse the whole script again.
    if (text === null) return {}
    try {
      const { isOpen, percent } = JSON.parse(text)[id]
      return {
        ...(typeof isOpen === 'boolean' && { isOpen }),
        ...(typeof percent === 'number' && percent > 0 && percent < 100 && { percent }),
      }
    } catch {
      return {}
    }
  }
  return { state: parse('state'), side: parse('side'), timeline: parse('timeline') }
}

/** The user's pane preferences, saved in localStorage. Open tabs do not follow each other's changes. */
export const paneStore = createStore(() => parsePanePreferences(safeLocalStorage.get(STORAGE_KEY)))
paneStore.subscribe((panes) => safeLocalStorage.set(STORAGE_KEY, JSON.stringify(panes)))

/** Opens, collapses or resizes a pane, and remembers the choice. */
export function updatePane(id: PaneId, change: PanePreference): void {
  paneStore.setState((panes) => ({ [id]: { ...panes[id], ...change } }))
}

/** Restores the default size and visibility of the given panes. */
export function resetPanes(ids: readonly PaneId[] = PANE_IDS): void {
  paneStore.setState(Object.fromEntries(ids.map((id) => [id, {}])))
}
