import { type RefObject, useLayoutEffect, useState } from 'react'

/**
 * Tracks the `clientWidth` and `clientHeight` of an element, or of its parent, in CSS pixels. `initial` applies until the
 * first measurement, which precedes the first paint. The element must be mounted as long as the calling component.
 */
export function useElementSize(
  ref: RefObject<HTMLElement | null>,
  initial: { width?: number; height?: number },
  target: 'self' | 'parent' = 'self',
): { width: number; height: number } {
  const [size, setSize] = useState({ width: 0, height: 0, ...initial })
  useLayoutEffect(() => {
    const element = target === 'parent' ? ref.current?.parentElement : ref.current
    if (!element) return
    const measure = () => {
      const { clientWidth: width, clientHeight: height } = element
      setSize((old) => (old.width === width && old.height === height ? old : { width, height }))
    }
    const observer = new ResizeObserver(measure)
    observer.observe(element)
    measure()
    return () => observer.disconnect()
  }, [ref, target])
  return size
}
