import { useId } from 'react'

interface Props<T extends string | number> {
  readonly title: string
  readonly all: readonly T[]
  readonly names: Readonly<Record<T, string>>
}

/** A labeled group of radio buttons, styled as a segmented control. */
export function Choice<T extends string | number>({
  title,
  all,
  names,
  chosen,
  onChoose,
}: Props<T> & { readonly chosen: T; readonly onChoose: (one: T) => void }) {
  const id = useId()
  return (
    <div className="picture-choice">
      <b id={id}>{title}</b>
      <div className="segments" role="radiogroup" aria-labelledby={id}>
        {all.map((one) => (
          <label key={one}>
            <input type="radio" name={id} checked={one === chosen} onChange={() => onChoose(one)} />
            <span>{names[one]}</span>
          </label>
        ))}
      </div>
    </div>
  )
}

/** A labeled group of checkboxes. Reports the checked values in the order of `options`. */
export function Choices<T extends string | number>({
  title,
  all,
  names,
  chosen,
  onChoose,
}: Props<T> & { readonly chosen: readonly T[]; readonly onChoose: (some: readonly T[]) => void }) {
  return (
    <fieldset className="picture-choice">
      <legend>{title}</legend>
      <div className="picture-ticks">
        {all.map((one) => (
          <label key={one}>
            <input
              type="checkbox"
              checked={chosen.includes(one)}
              onChange={({ currentTarget: { checked } }) =>
                onChoose(all.filter((other) => (other === one ? checked : chosen.includes(other))))
              }
            />
            {names[one]}
          </label>
        ))}
      </div>
    </fieldset>
  )
}
