import { createStore } from 'zustand/vanilla'
import { declareStored } from '../storage/stored-value.ts'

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

/** Validates saved pane preferences. Ignores anything that is missing, damaged or out of range. */
export function parsePanePreferences(json: unknown): PanePreferences {
  const parse = (id: PaneId): PanePreference => {
    const { isOpen, percent } = Object(Object(json)[id])
    return {
      ...(typeof isOpen === 'boolean' && { isOpen }),
      ...(typeof percent === 'number' && percent > 0 && percent < 100 && { percent }),
    }
  }
  return { state: parse('state'), side: parse('side'), timeline: parse('timeline') }
}

const stored = declareStored({ key: 'whitewater.panes', parse: parsePanePreferences })

/** The user's pane preferences, saved in localStorage. Open tabs do not follow each other's changes. */
export const paneStore = createStore(() => stored.get())
paneStore.subscribe((panes) => stored.set(panes))

/** Opens, collapses or resizes a pane, and remembers the choice. */
export function updatePane(id: PaneId, change: PanePreference): void {
  paneStore.setState((panes) => ({ [id]: { ...panes[id], ...change } }))
}

/** Restores the default size and visibility of the given panes. */
export function resetPanes(ids: readonly PaneId[] = PANE_IDS): void {
  paneStore.setState(Object.fromEntries(ids.map((id) => [id, {}])))
}
