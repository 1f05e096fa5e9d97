import type { ComponentProps, ReactNode } from 'react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { isSingleKeyShortcut } from '#services/commands/keys.ts'
import { preferencesStore } from '#services/ui-state/preferences.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import './controls.css'

/** The props of `Button`: those of a native button plus the options below. */
export interface ButtonProps extends Omit<ComponentProps<'button'>, 'type'> {
  /** The visual style. Defaults to `plain`. */
  variant?: 'plain' | 'quiet' | 'primary'
  small?: boolean
  /** Makes this an icon-only button and sets its accessible name and tooltip. */
  label?: string
  /** The keyboard shortcut to display. This does not bind the key. */
  hotkey?: string | undefined
  /** Disables the button and explains why, in its tooltip and in a toast on click. */
  disabledReason?: string | null
  /** Ignores the second click of a double-click, so that it cannot delete a second item or undo the first. */
  singleClick?: boolean
  children: ReactNode
}

/** The application's standard button. Icon-only buttons must have a `label`. */
export function Button({
  variant = 'plain',
  small = false,
  label,
  hotkey,
  disabledReason = null,
  disabled = disabledReason !== null,
  singleClick = false,
  onClick,
  children,
  className,
  ...rest
}: ButtonProps) {
  const classes = [
    'button',
    variant,
    small ? 'small' : '',
    label === undefined ? '' : 'icon',
    className ?? '',
  ]
  const singleKeys = useStore(preferencesStore, (state) => state.singleKeys)
  const isOff = !singleKeys && isSingleKeyShortcut(hotkey ?? '')
  const hint = isOff ? undefined : hotkey
  const title =
    label === undefined
      ? rest.title
      : hint === undefined
        ? label
        : t('{label} ({hotkey})', { label, hotkey: hint })
  const showDisabledReason = disabledReason === null ? undefined : () => showToast(disabledReason)
  return (
    <button
      type="button"
      {...rest}
      className={classes.filter(Boolean).join(' ')}
      aria-label={label ?? rest['aria-label']}
      title={disabledReason ?? title}
      // A natively disabled button would lose the focus and could not show its reason on click.
      aria-disabled={disabled || undefined}
      onClick={
        disabled
          ? showDisabledReason
          : (event) => {
              if (!singleClick || event.detail <= 1) onClick?.(event)
            }
      }
    >
      {children}
      {hint !== undefined && label === undefined && <KeyHint>{hint}</KeyHint>}
    </button>
  )
}

/** A shortcut hint, excluded from the button's accessible name. */
export function KeyHint({ children }: { children: ReactNode }) {
  return (
    <span className="key" aria-hidden="true">
      {children}
    </span>
  )
}
