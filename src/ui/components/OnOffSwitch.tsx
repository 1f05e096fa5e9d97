import { tInContext } from '#core/i18n/translate.ts'
import { Segments } from './Segments.tsx'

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
  const options = [true, false].map((on) => ({ value: on, label: on ? labels.on : labels.off }))
  return (
    <Segments
      className="switch"
      aria-labelledby={labelId}
      options={options}
      value={value}
      disabled={disabled}
      onChange={onCommit}
    />
  )
}
