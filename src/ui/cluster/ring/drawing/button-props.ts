import type { KeyboardEvent, SVGProps } from 'react'

/** Returns the props that make an SVG group a button, or an image if there is nothing to do. */
export function buttonProps(onPress: (() => void) | undefined, isPressed?: boolean): SVGProps<SVGGElement> {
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

/** The props of an SVG group that repeats what a screen reader gets from the servers' names and the captions. */
export const DECORATIVE = { 'aria-hidden': true } as const
