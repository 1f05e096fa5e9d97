// The page's shared `requestAnimationFrame` loop. It runs only while something keeps requesting redraws, so a
// paused page does no work.

import { reportErrorOnce } from './report-error.ts'

/** The cap on an animation frame's elapsed time, so that playback does not jump after a stall. */
const MAX_ELAPSED_MS = 100
/** The elapsed time assumed for the first animation frame after an idle period. */
const FIRST_ELAPSED_MS = 16

const callbacks = new Set<(elapsedMs: number) => void>()
let isRequested = false
/** Timestamp of the previous frame, or `null` if the loop went idle after it. */
let previousTime: number | null = null

/** Whether the tab is in the background. False outside a browser. */
export const isPageHidden = (): boolean => globalThis.document?.hidden === true

/** Whether the user has asked for less animation. False outside a browser. */
export const prefersReducedMotion = (): boolean =>
  globalThis.matchMedia?.('(prefers-reduced-motion: reduce)').matches ?? false

/**
 * Calls `callback` in every animation frame requested by `requestRedraw`, with the real time since the
 * previous one. All runs share this loop, so side-by-side runs stay in sync. Returns a function that unsubscribes.
 */
export function onAnimationFrame(callback: (elapsedMs: number) => void): () => void {
  callbacks.add(callback)
  globalThis.document?.addEventListener('visibilitychange', requestRedraw)
  requestRedraw()
  return () => callbacks.delete(callback)
}

/**
 * Schedules one animation frame, which runs all `Player.onTick` listeners. Repeated calls share that frame.
 * A run redraws by itself when its state changes. Call this after other changes, such as a resize, or to keep
 * an animation going.
 */
export function requestRedraw(): void {
  if (isRequested || callbacks.size === 0 || isPageHidden()) return
  isRequested = true
  requestAnimationFrame(runFrame)
}

/** Whether animation frames are being drawn continuously, as during playback. */
export const isAnimating = (): boolean => previousTime !== null

function runFrame(time: number): void {
  isRequested = false
  const elapsedMs = previousTime === null ? FIRST_ELAPSED_MS : Math.min(time - previousTime, MAX_ELAPSED_MS)
  for (const callback of callbacks) {
    try {
      callback(elapsedMs)
    } catch (error) {
      reportErrorOnce(error)
    }
  }
  // The loop goes idle unless a callback has requested another animation frame.
  previousTime = isRequested ? time : null
}
