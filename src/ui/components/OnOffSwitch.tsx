import { tInContext } from '#core/i18n/translate.ts'

interface SwitchProps {
  readonly labelId: string
  /** The text of the two positions. Defaults to "on" and "off". */
  readonly labels?: { readonly on: string; readonly off: string }
  readonly value: boolean
  readonly disabled: boolean
  readonly onCommit: (on: boolean) => void
}

/** An on/off radio group, labeled by the element with the ID `labelId`. */
export function OnOffSwitch({
  labelId,
  labels = { on: tInContext('switch', 'on'), off: tInContext('switch', 'off') },
  value,
  disabled,
  onCommit,
}: SwitchProps) {
  return (
    <div className="segments switch" role="radiogroup" aria-labelledby={labelId}>
      {[true, false].map((on) => (
        <label key={String(on)}>
          <input
            type="radio"
            name={labelId}
            checked={on === value}
            disabled={disabled}
            onChange={() => onCommit(on)}
          />
          <span>{on ? labels.on : labels.off}</span>
        </label>
      ))}
    </div>
  )
}
