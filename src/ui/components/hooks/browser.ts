import { useMediaQuery as useBaseMediaQuery } from '@base-ui/react/unstable-use-media-query'
import { type RefObject, useEffect, useLayoutEffect, useState } from 'react'

/**
 * Tracks the `clientWidth` and `clientHeight` of an element in CSS pixels. `initial` applies until the
 * first measurement, which precedes the first paint. The element must be mounted as long as the calling component.
 */
export function useElementSize(
  ref: RefObject<HTMLElement | null>,
  initial: { width?: number; height?: number },
): { width: number; height: number } {
  const [size, setSize] = useState({ width: 0, height: 0, ...initial })
  useLayoutEffect(() => {
    const element = ref.current
    if (!element) return
    const measure = () => {
      const { clientWidth: width, clientHeight: height } = element
      setSize((old) => (old.width === width && old.height === height ? old : { width, height }))
    }
    const observer = new ResizeObserver(measure)
    observer.observe(element)
    measure()
    return () => observer.disconnect()
  }, [ref])
  return size
}

/** Whether a CSS media query matches. Re-renders when that changes; false outside a browser. */
export const useMediaQuery = (query: string): boolean => useBaseMediaQuery(query, {})

/** Whether pages use a single scrolling column instead of panes. The style sheets use the same query. */
export const useIsSmallScreen = (): boolean => useMediaQuery('(max-width: 900px), (max-height: 480px)')

/** Whether the keyboard has a ⌘ key in place of Ctrl. */
export const IS_APPLE_DEVICE = /Mac|iP(hone|ad)/.test(globalThis.navigator?.platform ?? '')

/** The user's reduced-motion preference, for event handlers and canvas code. */
export const reducedMotionQuery = (): MediaQueryList => matchMedia('(prefers-reduced-motion: reduce)')

/** Sets the document title to "`title` — Whitewater" until the component unmounts. Use it once in a page. */
export function usePageTitle(title: string): void {
  useEffect(() => {
    const previousTitle = document.title
    document.title = `${title} — Whitewater`
    return () => {
      document.title = previousTitle
    }
  }, [title])
}
