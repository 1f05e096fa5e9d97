import { type ComponentType, createElement, useLayoutEffect, useState } from 'react'
import { closeDialog } from '#services/ui-state/ui-store.ts'
import { usePendingWork } from '../hooks/use-pending-work.ts'
import { blockKeyPresses } from './block-keys.ts'

interface LazyComponentOptions {
  /**
   * Closes the component. Give it for one that takes over the keyboard: keys that are pressed while it loads are then
   * ignored, and Escape calls this function.
   */
  readonly onCancel?: () => void
}

/**
 * Returns a component that downloads its code when it is first rendered, and renders nothing until then. A failed
 * download is thrown to the nearest error boundary. Its `preload` downloads the code in advance, and never rejects.
 *
 * Unlike `React.lazy` it does not suspend, because React keeps a fallback on screen for at least 300 ms.
 */
export function lazyComponent<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  { onCancel }: LazyComponentOptions = {},
): ComponentType<Props> & { readonly preload: () => Promise<void> } {
  const source: Source<Props> = { load, onCancel, loaded: null }
  const preload = async () => {
    source.loaded = await load().catch(() => null)
  }
  return Object.assign((props: Props) => createElement(LazyComponent<Props>, { source, props }), { preload })
}

/** Like `lazyComponent`, for a dialog that `openDialog` opens. */
export const lazyDialog = (load: () => Promise<ComponentType>): ComponentType =>
  lazyComponent(load, { onCancel: closeDialog })

interface Source<Props> {
  readonly load: () => Promise<ComponentType<Props>>
  readonly onCancel: (() => void) | undefined
  loaded: ComponentType<Props> | null
}

function LazyComponent<Props extends object>({ source, props }: { source: Source<Props>; props: Props }) {
  const [Component, setComponent] = useState(() => source.loaded)
  usePendingWork(Component === null)
  useLayoutEffect(() => {
    if (Component !== null) return
    source.load().then(
      (component) => {
        source.loaded = component
        setComponent(() => component)
      },
      (error) =>
        setComponent(() => {
          throw error
        }),
    )
    return source.onCancel && blockKeyPresses(source.onCancel)
  }, [Component, source])
  return Component && createElement(Component, props)
}
