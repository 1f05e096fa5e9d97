import './switch.css'

interface SwitchProps {
  readonly labelId: string
  readonly value: boolean
  readonly disabled: boolean
  readonly onCommit: (on: boolean) => void
}

/** An on/off radio group, labeled by the element with the ID `labelId`. */
export function OnOffSwitch({ labelId, value, disabled, onCommit }: SwitchProps) {
  return (
    <div className="segments setting-switch" role="radiogroup" aria-labelledby={labelId}>
      {[true, false].map((on) => (
        <label key={String(on)}>
          <input
            type="radio"
            name={labelId}
            checked={on === value}
            disabled={disabled}
            onChange={() => onCommit(on)}
          />
          <span>{on ? 'on' : 'off'}</span>
        </label>
      ))}
    </div>
  )
}
