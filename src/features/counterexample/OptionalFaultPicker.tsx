import { OPTIONAL_FAULT_GROUPS, type OptionalFaultGroup } from '#analysis/search/optional-faults.ts'
import { OPTIONAL_FAULT_TEXT } from '#content/counterexample/optional-fault-text.ts'
import { t } from '#core/i18n/translate.ts'
import './find-violation-dialog.css'

interface OptionalFaultPickerProps {
  readonly chosen: readonly OptionalFaultGroup[]
  readonly disabled: boolean
  readonly onChange: (chosen: readonly OptionalFaultGroup[]) => void
}

/** A collapsed checklist in the "Find a violation" dialog, with the faults that the search tries only on request. */
export function OptionalFaultPicker({ chosen, disabled, onChange }: OptionalFaultPickerProps) {
  const toggle = (toggled: OptionalFaultGroup) => {
    const next = new Set(chosen)
    if (next.has(toggled)) next.delete(toggled)
    else next.add(toggled)
    // Keep the order of the checklist, whatever the order of the clicks.
    onChange(OPTIONAL_FAULT_GROUPS.filter((group) => next.has(group)))
  }
  return (
    <details className="find-faults">
      <summary>
        {chosen.length === 0
          ? t('More faults')
          : t('More faults ({count} selected)', { count: chosen.length })}
      </summary>
      {OPTIONAL_FAULT_GROUPS.map((group) => (
        <label key={group}>
          <input
            type="checkbox"
            checked={chosen.includes(group)}
            disabled={disabled}
            onChange={() => toggle(group)}
          />
          <span>
            {OPTIONAL_FAULT_TEXT[group].label} <small>{OPTIONAL_FAULT_TEXT[group].detail}</small>
          </span>
        </label>
      ))}
    </details>
  )
}
