import { RotateCcw, TriangleAlert } from 'lucide-react'
import { useState } from 'react'
import { findUnsafeSettingKeys } from '../../core/scenario/settings/unsafe-variants.ts'
import { findSettingsWarnings, type SettingsWarning } from '../../core/scenario/settings/warnings.ts'
import type { Settings } from '../../core/simulation/settings.ts'
import {
  DEFAULT_SCENARIO_SETTINGS,
  SETTINGS_PAGES,
  type SettingsPage,
} from '../../services/actions/settings.ts'
import { useUiState } from '../../services/ui-state/ui-store.ts'
import { Button } from '../../ui/components/Button.tsx'
import { DialogFrame } from '../../ui/components/DialogFrame.tsx'
import { RunEndedNotice, SettingField } from './SettingField.tsx'
import { useDraftSettings, useRevealSetting } from './use-draft-settings.ts'
import './settings-dialog.css'

/** Side dialog that edits the network, the timers and Raft's optional extensions from the current time onward. */
export function SettingsDialog() {
  const focused = useUiState((state) => state.focusedSetting)
  const [page, setPage] = useState(
    () =>
      SETTINGS_PAGES.find((candidate) => listKeys(candidate).some((key) => key === focused)) ??
      SETTINGS_PAGES[0],
  )
  useRevealSetting(focused)
  const { settings, clockRates, draft, commit, disabled } = useDraftSettings()
  const keys = listKeys(page)
  const warnings = findSettingsWarnings(settings, clockRates).filter((warning) =>
    keys.some((key) => key === anchorSettingOf(warning)),
  )
  const unsafe = findUnsafeSettingKeys(settings, clockRates)
  const reset = () => commit(Object.fromEntries(keys.map((key) => [key, DEFAULT_SCENARIO_SETTINGS[key]])))
  const isChanged = keys.some((key) => settings[key] !== DEFAULT_SCENARIO_SETTINGS[key])
  return (
    <DialogFrame
      title="Settings"
      description="A change starts at the current time and can be undone."
      shape="side"
      footer={<Footer warnings={warnings} canReset={!disabled && isChanged} onReset={reset} />}
    >
      <nav className="segments settings-tabs" aria-label="Settings">
        {SETTINGS_PAGES.map((each) => (
          <button
            key={each.title}
            type="button"
            aria-current={each === page ? 'page' : undefined}
            onClick={() => setPage(each)}
          >
            {each.title}
          </button>
        ))}
      </nav>
      {disabled && <RunEndedNotice />}
      {page.sections.map(({ name, rows }) => (
        <section key={name} className="settings-group" aria-label={name}>
          <h3>{name}</h3>
          {rows.map((definition) => (
            <SettingField
              key={definition.key}
              definition={definition}
              value={settings[definition.key]}
              defaultValue={DEFAULT_SCENARIO_SETTINGS[definition.key]}
              disabled={disabled}
              unsafe={unsafe.includes(definition.key)}
              warned={warnings.some((warning) => warning.keys.includes(definition.key))}
              warning={warningTextFor(definition.key, warnings)}
              onDraft={draft}
              onCommit={commit}
            />
          ))}
        </section>
      ))}
    </DialogFrame>
  )
}

const listKeys = ({ sections }: SettingsPage) => sections.flatMap(({ rows }) => rows.map(({ key }) => key))

const SETTING_ORDER = SETTINGS_PAGES.flatMap(listKeys)

/**
 * Returns the setting below which a warning is shown: the last one involved, so that the warning cannot move
 * a slider while the user drags it.
 */
const anchorSettingOf = ({ keys }: SettingsWarning): keyof Settings | undefined =>
  SETTING_ORDER.findLast((key) => keys.includes(key))

function warningTextFor(key: keyof Settings, warnings: readonly SettingsWarning[]): string {
  return warnings
    .filter((warning) => anchorSettingOf(warning) === key)
    .map(({ sentence }) => sentence)
    .join('\n')
}

interface FooterProps {
  readonly warnings: readonly SettingsWarning[]
  readonly canReset: boolean
  readonly onReset: () => void
}

function Footer({ warnings, canReset, onReset }: FooterProps) {
  const scrollToFirstWarning = () =>
    document.querySelector('.setting-warning')?.scrollIntoView({ block: 'center' })
  return (
    <div className="settings-footer">
      <div aria-live="polite">
        {warnings.length === 0 ? (
          <span className="settings-no-warnings">No warnings</span>
        ) : (
          <Button small variant="quiet" className="settings-warnings" onClick={scrollToFirstWarning}>
            <TriangleAlert aria-hidden="true" />
            {warnings.length === 1 ? 'One warning' : `${warnings.length} warnings`}
          </Button>
        )}
      </div>
      <Button small disabled={!canReset} onClick={onReset}>
        <RotateCcw aria-hidden="true" /> Reset this page
      </Button>
    </div>
  )
}
