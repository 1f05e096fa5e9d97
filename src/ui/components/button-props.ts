import type { HTMLAttributes, KeyboardEvent } from 'react'

/**
 * Returns the props that make an element, such as an SVG group, a button for a click, Enter and Space, or an image without `onPress`.
 * @param isPressed The state of a toggle button. Omit it for a plain button.
 */
export function buttonProps(onPress: (() => void) | undefined, isPressed?: boolean): HTMLAttributes<Element> {
  if (onPress === undefined) return { role: 'img' }
  return {
    role: 'button',
    tabIndex: 0,
    'aria-pressed': isPressed,
    onClick: (event) => {
      event.stopPropagation()
      onPress()
    },
    onKeyDown: (event: KeyboardEvent) => {
      if (event.key !== 'Enter' && event.key !== ' ') return
      event.preventDefault()
      event.stopPropagation()
      onPress()
    },
  }
}

/** Hides an SVG group from screen readers, for content that the servers' names and the captions already give. */
export const DECORATIVE = { 'aria-hidden': true } as const
