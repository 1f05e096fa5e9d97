import { useMediaQuery as useBaseMediaQuery } from '@base-ui/react/unstable-use-media-query'

/** Whether a CSS media query matches. Re-renders when that changes; false outside a browser. */
export const useMediaQuery = (query: string): boolean => useBaseMediaQuery(query, {})

/** The user's reduced-motion preference, for event handlers and canvas code. */
export const reducedMotionQuery = (): MediaQueryList => matchMedia('(prefers-reduced-motion: reduce)')
