// Components whose code is downloaded when they are first shown, which keeps that code out of the startup bundle:
//
//   const Chart = lazyPane(() => import('./Chart.tsx').then((module) => module.Chart))

import {
  type ComponentType,
  createContext,
  createElement,
  type ReactNode,
  use,
  useEffectEvent,
  useLayoutEffect,
  useState,
} from 'react'
import { reloadPageIfOnline } from '#services/ui-state/reload.ts'
import { closeDialog, notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import { usePendingWork } from '../hooks/use-pending-work.ts'
import { blockKeyPresses } from './block-keys.ts'
import { LoadFailure } from './LoadFailure.tsx'

interface LazyComponentOptions<Props> {
  /**
   * Closes the component. Set this for a component that takes over the keyboard, such as a dialog. Keys that are
   * pressed during the download are then ignored, and Escape calls this function with the component's props.
   */
  readonly onCancel?: (props: Props) => void
  /**
   * What a failed download does: show a `toast`, show a `notice` in the component's place, or `throw` to the nearest
   * error boundary. The default is `toast`. With `onCancel` it is `throw`, so that the boundary closes the component.
   */
  readonly onFailure?: 'toast' | 'notice' | 'throw'
  /** What to show during the download. By default, nothing. */
  readonly fallback?: ReactNode
}

type Load<Props> = () => Promise<ComponentType<Props>>

/**
 * Returns a component that downloads its code when it is first rendered.
 * Its `preload` downloads the code in advance, and never rejects.
 *
 * Unlike `React.lazy` it does not suspend, because React keeps a fallback on screen for at least 300 ms.
 */
export function lazyComponent<Props extends object>(
  load: Load<Props>,
  { onCancel, fallback, onFailure = onCancel ? 'throw' : 'toast' }: LazyComponentOptions<Props> = {},
): ComponentType<Props> & { readonly preload: () => Promise<void> } {
  const source: Source<Props> = { load, onCancel, onFailure, fallback, loaded: null }
  const preload = async () => {
    source.loaded = await load().catch(() => null)
  }
  return Object.assign((props: Props) => createElement(LazyComponent<Props>, { source, props }), { preload })
}

/** Like `lazyComponent`, for a part of a page that is large enough to show a failure notice with a retry button. */
export const lazyPane = <Props extends object>(load: Load<Props>) =>
  lazyComponent(load, { onFailure: 'notice' })

/** What a `lazyPage` shows during its download. The router provides it. */
export const LoadingPageContext = createContext<ReactNode>(null)

const PageFallback = () => use(LoadingPageContext)

/** Like `lazyComponent`, for a whole page. A failed download throws, and the router's error boundary reports it. */
export const lazyPage = <Props extends object>(load: Load<Props>) =>
  lazyComponent(load, { onFailure: 'throw', fallback: <PageFallback /> })

/** Like `lazyComponent`, for a dialog that `openDialog` opens. */
export const lazyDialog = <Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): ComponentType<Props> => lazyComponent(load, { onCancel: closeDialog })

/** What all instances of one lazy component share. */
interface Source<Props> {
  readonly load: Load<Props>
  readonly onCancel: LazyComponentOptions<Props>['onCancel']
  readonly onFailure: LazyComponentOptions<Props>['onFailure']
  readonly fallback: ReactNode
  /** The downloaded component, with which later instances render at once, or `null` before it has arrived. */
  loaded: ComponentType<Props> | null
}

type Download<Props> =
  | { readonly kind: 'loading'; readonly isRetry?: true }
  | { readonly kind: 'loaded'; readonly Component: ComponentType<Props> }
  | { readonly kind: 'failed'; readonly error: unknown }

function LazyComponent<Props extends object>({ source, props }: { source: Source<Props>; props: Props }) {
  const [download, setDownload] = useState<Download<Props>>(
    source.loaded ? { kind: 'loaded', Component: source.loaded } : { kind: 'loading' },
  )
  usePendingWork(download.kind === 'loading')
  const cancel = useEffectEvent(() => source.onCancel?.(props))
  useLayoutEffect(() => {
    if (download.kind !== 'loading') return
    source.load().then(
      (Component) => {
        source.loaded = Component
        setDownload({ kind: 'loaded', Component })
      },
      (error) => {
        setDownload({ kind: 'failed', error })
        if (source.onFailure === 'toast') notifyChunkLoadError()
        // If even the retry fails, reload the page. Some browsers remember a failed import, and a new deployment may
        // have replaced the file.
        if (download.isRetry) reloadPageIfOnline()
      },
    )
    // The effect's cleanup unblocks the keys when the download ends or the component unmounts.
    return source.onCancel ? blockKeyPresses(cancel) : undefined
  }, [download, source])
  if (download.kind === 'loaded') return createElement(download.Component, props)
  if (download.kind === 'loading') return source.fallback
  if (source.onFailure === 'toast') return null
  if (source.onFailure === 'throw') throw download.error
  return <LoadFailure onRetry={() => setDownload({ kind: 'loading', isRetry: true })} />
}
