import { vi } from 'vitest'

/** The size of every element in CSS pixels, since jsdom has no layout. */
const ELEMENT_SIZE = { clientWidth: 800, clientHeight: 500 }
/** Away from the origin, where every click lands and would otherwise grab the separator between two panes. */
const ELEMENT_BOX = new DOMRect(100, 100, 0, 0)
/** Long, because a playing cluster is rendered in every frame, which would leave no time for the test. */
const FRAME_INTERVAL_MS = 250

const frameCallbacks = new Map<number, FrameRequestCallback>()
let lastFrameId = 0
let frameTimeMs = 0
let frameTimer: ReturnType<typeof setTimeout> | undefined

const doNothing = () => undefined

/**
 * Adds the browser APIs that the app needs and jsdom lacks. No media query matches, as on a large screen.
 * Animation frames run, but their time stands still, so that only `runAnimationFrame` advances playback.
 */
export function stubBrowserApis(): void {
  vi.stubGlobal('requestAnimationFrame', (callback: FrameRequestCallback) => {
    if (frameCallbacks.size === 0) restartFrameTimer()
    frameCallbacks.set(++lastFrameId, callback)
    return lastFrameId
  })
  vi.stubGlobal('cancelAnimationFrame', (id: number) => frameCallbacks.delete(id))
  vi.stubGlobal('matchMedia', (media: string) => Object.assign(new EventTarget(), { media, matches: false }))
  vi.stubGlobal('scrollTo', doNothing)
  // No style sheets are loaded, and jsdom's cascade would take most of the time of a query by role.
  vi.stubGlobal('getComputedStyle', (element: HTMLElement) => element.style)
  class IdleObserver {
    observe = doNothing
    unobserve = doNothing
    disconnect = doNothing
  }
  vi.stubGlobal('ResizeObserver', IdleObserver)
  vi.stubGlobal('IntersectionObserver', IdleObserver)
  Object.assign(Element.prototype, {
    scrollIntoView: doNothing,
    scrollTo: doNothing,
    setPointerCapture: doNothing,
    hasPointerCapture: () => false,
    // An element without a box counts as hidden, and loses the focus.
    getClientRects: () => [ELEMENT_BOX],
    getBoundingClientRect: () => ELEMENT_BOX,
  })
  for (const [name, value] of Object.entries(ELEMENT_SIZE))
    Object.defineProperty(Element.prototype, name, {
      get(this: Element) {
        // The ring leaves out the labels that its status chips would cover.
        return this.matches('.ring-pane *') ? 0 : value
      },
    })
}

/** Runs the requested animation frame now, as if `elapsedMs` had passed since the previous one. */
export function runAnimationFrame(elapsedMs: number): void {
  frameTimeMs += elapsedMs
  const callbacks = [...frameCallbacks.values()]
  frameCallbacks.clear()
  for (const callback of callbacks) callback(frameTimeMs)
  if (frameCallbacks.size > 0) restartFrameTimer()
}

function restartFrameTimer(): void {
  clearTimeout(frameTimer)
  frameTimer = setTimeout(() => runAnimationFrame(0), FRAME_INTERVAL_MS)
}
