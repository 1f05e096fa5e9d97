import { lazy } from 'react'
import type { Feature } from '../../ui/extensions/registry.ts'

/** Exports images and animations. Loaded on demand because it includes the font outlines. */
export const exportFeature: Feature = {
  dialogs: {
    picture: lazy(() => import('./PictureDialog.tsx').then((it) => ({ default: it.PictureDialog }))),
  },
}
