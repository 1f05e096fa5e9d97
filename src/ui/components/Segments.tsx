import { type ComponentProps, useId } from 'react'

interface Props<Value> extends Pick<ComponentProps<'div'>, 'className' | 'aria-label' | 'aria-labelledby'> {
  readonly options: readonly { readonly value: Value; readonly label: string }[]
  readonly value: Value
  readonly disabled?: boolean
  readonly onChange: (value: Value) => void
}

/** A row of radio buttons that looks like one control. */
export function Segments<Value>({
  options,
  value,
  disabled,
  onChange,
  className = '',
  ...ariaProps
}: Props<Value>) {
  const groupName = useId()
  return (
    <div className={`segments ${className}`} role="radiogroup" {...ariaProps}>
      {options.map((option) => (
        <label key={option.label}>
          <input
            type="radio"
            name={groupName}
            checked={option.value === value}
            disabled={disabled}
            onChange={() => onChange(option.value)}
          />
          <span>{option.label}</span>
        </label>
      ))}
    </div>
  )
}
