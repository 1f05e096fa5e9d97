import { t } from '#core/i18n/translate.ts'
import type { SettingsWarning } from '#core/scenario/settings/warnings.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { findUnsafeSettingKeys } from '#core/simulation/model/unsafe-settings.ts'
import { DEFAULT_SCENARIO_SETTINGS, SETTINGS_PAGES, type SettingsPage } from '#services/actions/settings.ts'
import { useRunState } from '#ui/components/hooks/run-context.ts'
import type { DialogPage } from './dialog-page.ts'
import { SettingField } from './SettingField.tsx'
import type { DraftSettings } from './use-draft-settings.ts'
import './settings-dialog.css'

/**
 * Builds a page of the settings dialog that has a field for each of its settings, such as Raft options. Of
 * `allWarnings`, the page shows those that belong below one of its fields.
 */
export function buildFieldsPage(
  page: SettingsPage,
  form: DraftSettings,
  allWarnings: readonly SettingsWarning[],
): DialogPage {
  const keys = listKeys(page)
  const warnings = allWarnings.filter((warning) => keys.some((key) => key === anchorSettingOf(warning)))
  return {
    title: page.title,
    content: <FieldsPage sections={page.sections} form={form} warnings={warnings} />,
    warnings,
    isChanged: keys.some((key) => form.settings[key] !== DEFAULT_SCENARIO_SETTINGS[key]),
    reset: () => form.commit(Object.fromEntries(keys.map((key) => [key, DEFAULT_SCENARIO_SETTINGS[key]]))),
  }
}

/** Returns the page that has a field for `setting`, if there is one. */
export const findPageWithSetting = (setting: keyof Settings | null): SettingsPage | undefined =>
  SETTINGS_PAGES.find((page) => listKeys(page).some((key) => key === setting))

interface Props {
  readonly sections: SettingsPage['sections']
  readonly form: DraftSettings
  readonly warnings: readonly SettingsWarning[]
}

function FieldsPage({ sections, form, warnings }: Props) {
  const { settings, clockRates, draft, commit, disabled } = form
  const hasSites = useRunState(({ frame }) => frame !== null && frame.topology.sites.length > 0)
  const unsafeKeys = findUnsafeSettingKeys(settings, clockRates)
  return sections.map(({ name, rows }) => (
    <section key={name} className="settings-group" aria-label={t(name)}>
      <h3>{t(name)}</h3>
      {name === 'Network' && hasSites && (
        <p className="notice neutral settings-fixed">
          {t(
            'Set the latency between servers on the Sites page. The latency here applies only to clients outside the network.',
          )}
        </p>
      )}
      {rows.map((definition) => (
        <SettingField
          key={definition.key}
          definition={definition}
          value={settings[definition.key]}
          defaultValue={DEFAULT_SCENARIO_SETTINGS[definition.key]}
          disabled={disabled}
          unsafe={unsafeKeys.includes(definition.key)}
          warned={warnings.some((warning) => warning.keys.includes(definition.key))}
          warnings={listWarningsBelow(definition.key, warnings)}
          onDraft={draft}
          onCommit={commit}
        />
      ))}
    </section>
  ))
}

const listKeys = ({ sections }: SettingsPage) => sections.flatMap(({ rows }) => rows.map(({ key }) => key))

/** Every setting, in the order in which the dialog shows them. */
const SETTING_ORDER = SETTINGS_PAGES.flatMap(listKeys)

/**
 * Returns the setting below which a warning is shown: the last one involved, so that the warning cannot move
 * a slider while the user drags it.
 */
const anchorSettingOf = ({ keys }: SettingsWarning): keyof Settings | undefined =>
  SETTING_ORDER.findLast((key) => keys.includes(key))

function listWarningsBelow(key: keyof Settings, warnings: readonly SettingsWarning[]): string[] {
  return warnings.filter((warning) => anchorSettingOf(warning) === key).map(({ sentence }) => sentence)
}
