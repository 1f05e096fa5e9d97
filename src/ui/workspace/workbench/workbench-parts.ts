import type { ReactNode } from 'react'

/** The views that every layout of the workbench arranges. A view that is closed or absent is falsy. */
export interface WorkbenchParts {
  readonly ring: ReactNode
  readonly logs: ReactNode
  /** The bar of actions, such as crashing a server. */
  readonly actions: ReactNode
  /** The text that explains the current event. */
  readonly caption: ReactNode
  /** The bar with the playback controls. */
  readonly playback: ReactNode
  readonly timeline: ReactNode
}

/**
 * The width of the side panel, which side dialogs share. `defaultPercent` is relative to the window's width, and
 * `neighborMinPx` is the width that must remain for the rest of the page.
 */
export const SIDE_PANE_SIZE = { defaultPercent: 26.5, minPx: 316, neighborMinPx: 580 } as const
