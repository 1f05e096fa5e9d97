import type { ReactNode } from 'react'
import type { StoreApi } from 'zustand'
import type { RingScene } from '../scene/shapes.ts'

/** A scene as a gesture changes it, with SVG content to draw under its servers and over everything. */
export interface RingPreview {
  readonly scene: RingScene
  readonly underlay?: ReactNode
  readonly overlay?: ReactNode
}

/** Connects the gestures, which load later, to the drawing. */
export type RingPreviewStore = StoreApi<{ readonly apply: ((scene: RingScene) => RingPreview) | null }>
