import { useId } from 'react'
import type { UnsafeRaftVariant } from '../../core/scenario/settings/unsafe-variants.ts'
import type { Settings } from '../../core/simulation/settings.ts'
import { isWayBroken, UNSAFE_VALUES_OF_REGULAR_SETTINGS } from '../../services/actions/unsafe-ways.ts'
import { OnOffSwitch } from '../../ui/components/Switch.tsx'
import { SettingDescription } from './SettingField.tsx'

interface UnsafeOptionFieldsProps {
  readonly settings: Settings
  readonly clocks: readonly number[]
  /** The settings whose current values can cause a safety violation. */
  readonly unsafe: readonly (keyof Settings)[]
  readonly disabled: boolean
  readonly onCommit: (settings: Partial<Settings>) => void
}

/**
 * Shows unsafe values of ordinary settings as extra switches, so that the list of breakable rules is
 * complete.
 */
export function UnsafeOptionFields({
  settings,
  clocks,
  unsafe,
  disabled,
  onCommit,
}: UnsafeOptionFieldsProps) {
  return UNSAFE_VALUES_OF_REGULAR_SETTINGS.map((option) => {
    const isBroken = isWayBroken(option, settings, clocks)
    return (
      <UnsafeOptionField
        key={option.id}
        option={option}
        broken={isBroken}
        unsafe={isBroken && unsafe.includes(option.key)}
        disabled={disabled}
        onSwitch={(on) => onCommit(on ? option.unsafeSettings : option.safeSettings)}
      />
    )
  })
}

const SESSIONS_NOTE = 'The paper’s figures have no sessions, so this alone does not count as a broken rule.'

interface UnsafeOptionFieldProps {
  readonly option: UnsafeRaftVariant
  readonly broken: boolean
  readonly unsafe: boolean
  readonly disabled: boolean
  readonly onSwitch: (on: boolean) => void
}

function UnsafeOptionField({ option, broken, unsafe, disabled, onSwitch }: UnsafeOptionFieldProps) {
  const id = useId()
  return (
    <div className={unsafe ? 'setting unsafe' : 'setting'}>
      <div className="setting-name">
        <span id={id}>{option.label}</span>
        {unsafe && <span className="setting-unsafe">unsafe</span>}
        {option.needsClockDrift === undefined && (
          <OnOffSwitch labelId={id} value={broken} disabled={disabled} onCommit={onSwitch} />
        )}
      </div>
      <SettingDescription
        about={option.key === 'sessions' ? `${option.about} ${SESSIONS_NOTE}` : option.about}
        rule={option.rule}
      />
    </div>
  )
}
