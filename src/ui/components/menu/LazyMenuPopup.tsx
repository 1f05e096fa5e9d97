import { useLayoutEffect } from 'react'
import { freezeTime } from '#services/actions/freeze-time.ts'
import { ToastErrorBoundary } from '../errors/boundaries.tsx'
import { useRun } from '../hooks/run-context.ts'
import { lazyComponent } from '../lazy/lazy-component.tsx'
import type { MenuPopupProps } from './MenuPopup.tsx'

/**
 * Shows an open menu, after downloading `MenuPopup`, which is too large to load at startup. During the download, Escape
 * calls `onClose` and other keys are ignored. A failed download calls `onClose` too, and shows a toast.
 */
export const LazyMenuPopup = (props: MenuPopupProps) => (
  <ToastErrorBoundary onError={props.onClose}>
    {props.actsOnCluster && <TimeFreeze />}
    <MenuPopup {...props} />
  </ToastErrorBoundary>
)

/** Renders nothing. While mounted, makes the run's time stand still. */
function TimeFreeze(): null {
  const run = useRun()
  useLayoutEffect(() => freezeTime(run), [run])
  return null
}

const MenuPopup = lazyComponent(() => import('./MenuPopup.tsx').then((module) => module.MenuPopup), {
  onCancel: ({ onClose }) => onClose(),
})
