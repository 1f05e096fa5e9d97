import { ToastErrorBoundary } from '../../errors/boundaries.tsx'
import { lazyComponent } from '../../lazy/lazy-component.tsx'
import type { MenuPopupProps } from './MenuPopup.tsx'

/**
 * Downloads `MenuPopup`, which is too large to load at startup, and shows it. Until it arrives, Escape closes it and
 * other keys are ignored. If the download fails, it closes with a toast.
 */
export const LazyMenuPopup = (props: MenuPopupProps) => (
  <ToastErrorBoundary onError={props.onClose}>
    <MenuPopup {...props} />
  </ToastErrorBoundary>
)

const MenuPopup = lazyComponent(() => import('./MenuPopup.tsx').then((module) => module.MenuPopup), {
  onCancel: ({ onClose }) => onClose(),
})
