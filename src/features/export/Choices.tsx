import { useId } from 'react'

interface OptionGroupProps<T extends string | number> {
  readonly title: string
  readonly options: readonly T[]
  readonly labels: Readonly<Record<T, string>>
}

/** A labeled group of radio buttons, styled as a segmented control. */
export function RadioGroupField<T extends string | number>({
  title,
  options,
  labels,
  value,
  onChange,
}: OptionGroupProps<T> & { readonly value: T; readonly onChange: (option: T) => void }) {
  const id = useId()
  return (
    <div className="export-option">
      <b id={id}>{title}</b>
      <div className="segments" role="radiogroup" aria-labelledby={id}>
        {options.map((option) => (
          <label key={option}>
            <input type="radio" name={id} checked={option === value} onChange={() => onChange(option)} />
            <span>{labels[option]}</span>
          </label>
        ))}
      </div>
    </div>
  )
}

/** A labeled group of checkboxes. Reports the checked values in the order of `options`. */
export function CheckboxGroupField<T extends string | number>({
  title,
  options,
  labels,
  value,
  onChange,
}: OptionGroupProps<T> & {
  readonly value: readonly T[]
  readonly onChange: (values: readonly T[]) => void
}) {
  return (
    <fieldset className="export-option">
      <legend>{title}</legend>
      <div className="export-checkboxes">
        {options.map((option) => (
          <label key={option}>
            <input
              type="checkbox"
              checked={value.includes(option)}
              onChange={({ currentTarget: { checked } }) =>
                onChange(options.filter((other) => (other === option ? checked : value.includes(other))))
              }
            />
            {labels[option]}
          </label>
        ))}
      </div>
    </fieldset>
  )
}
