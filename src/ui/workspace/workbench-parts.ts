import type { ReactNode } from 'react'

/** The views that every layout of the workbench arranges. A view that is closed or absent is falsy. */
export type WorkbenchParts = Readonly<
  Record<'ring' | 'logs' | 'actions' | 'caption' | 'playback' | 'timeline', ReactNode>
>

/** The width of the side panel, which side dialogs share. The percentage is of the window's width. */
export const SIDE_PANE_SIZE = { defaultPercent: 26.5, minPx: 316, neighborMinPx: 580 } as const
