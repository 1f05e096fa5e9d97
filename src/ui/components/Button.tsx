import type { ComponentProps, ReactNode } from 'react'
import { useStore } from 'zustand'
import { isSingleKey } from '../../services/commands/keys.ts'
import { say } from '../../services/ui-state/page.ts'
import { preferences } from '../../services/ui-state/preferences.ts'
import './kit.css'

export interface ButtonProps extends Omit<ComponentProps<'button'>, 'type'> {
  /** How much it stands out. */
  look?: 'plain' | 'quiet' | 'primary' | 'danger'
  small?: boolean
  /** An icon alone: then `label` is what it is called. */
  label?: string
  /** The key that does the same. */
  hotkey?: string | undefined
  /** Why it can do nothing now: it tells this instead. */
  whyNot?: string | null
  /** Ignores the second click of a double-click. For buttons that remove something, or take the place of one that did. */
  singleClick?: boolean
  children: ReactNode
}

/** Every button of the page. One that shows only an icon has a `label`, which is also its tooltip. */
export function Button({
  look = 'plain',
  small = false,
  label,
  hotkey,
  whyNot = null,
  disabled = whyNot !== null,
  singleClick = false,
  onClick,
  children,
  className,
  ...rest
}: ButtonProps) {
  const classes = ['button', look, small ? 'small' : '', label === undefined ? '' : 'icon', className ?? '']
  const singleKeys = useStore(preferences, (state) => state.singleKeys)
  const isOff = !singleKeys && isSingleKey(hotkey ?? '')
  const hint = isOff ? undefined : hotkey
  const title = label === undefined ? rest.title : hint === undefined ? label : `${label} (${hint})`
  const tell = whyNot === null ? undefined : () => say(whyNot)
  return (
    <button
      type="button"
      {...rest}
      className={classes.filter(Boolean).join(' ')}
      aria-label={label ?? rest['aria-label']}
      title={whyNot ?? title}
      // A button that is disabled in the browser's sense would lose the focus, and could not say why.
      aria-disabled={disabled || undefined}
      onClick={
        disabled
          ? tell
          : (event) => {
              if (!singleClick || event.detail <= 1) onClick?.(event)
            }
      }
    >
      {children}
      {hint !== undefined && label === undefined && <Key>{hint}</Key>}
    </button>
  )
}

/** A key of the keyboard. The name of a control does not include it. */
export function Key({ children }: { children: ReactNode }) {
  return (
    <span className="key" aria-hidden="true">
      {children}
    </span>
  )
}
