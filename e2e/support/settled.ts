/**
 * Runs in the page, once per animation frame, until it returns true: no work is pending (see `pending-work.ts`), no
 * view is marked as busy, no pane is being resized, and the fonts have loaded. That must last for two more frames, in which the page draws the
 * result and moves the focus.
 * @param streak Counts the consecutive frames. Pass the same object each time.
 */
export function hasSettled(streak: { frames: number }): boolean {
  const isQuiet =
    document.querySelector('html[data-settled]') !== null &&
    document.querySelector('[aria-busy=true]') === null &&
    !document
      .getAnimations()
      .some(
        (animation) =>
          animation instanceof CSSTransition &&
          /^(flex-basis|min-height)$/.test(animation.transitionProperty),
      ) &&
    document.fonts.status === 'loaded'
  streak.frames = isQuiet ? streak.frames + 1 : 0
  return streak.frames > 2
}
