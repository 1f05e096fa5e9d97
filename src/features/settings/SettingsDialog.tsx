import { RotateCcw, TriangleAlert } from 'lucide-react'
import { useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { findSettingsWarnings, type SettingsWarning } from '#core/scenario/settings/warnings.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { FLAT_TOPOLOGY } from '#core/simulation/model/topology.ts'
import { findUnsafeSettingKeys } from '#core/simulation/model/unsafe-settings.ts'
import type { Run } from '#engine/client/run/run.ts'
import { addInterventions } from '#services/actions/edit.ts'
import { DEFAULT_SCENARIO_SETTINGS, SETTINGS_PAGES, type SettingsPage } from '#services/actions/settings.ts'
import { listInterventionsToFlatten } from '#services/actions/sites.ts'
import { useUiState } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import { findFirstLatencyCell, LinksPage } from './LinksPage.tsx'
import { RunEndedNotice, SettingField } from './SettingField.tsx'
import { SitesPage } from './SitesPage.tsx'
import { useDraftSettings, useRevealSetting } from './use-draft-settings.ts'
import '#ui/components/tabs.css'
import './settings-dialog.css'

/** Side dialog that edits the network, the timers and Raft's optional extensions from the current time onward. */
export const SettingsDialog = () => <SettingsPages first={SETTINGS_PAGES[0]} />

/** The settings dialog, opened at its Sites page. */
export const SitesDialog = () => <SettingsPages first={SITES_PAGE} />

/** The settings dialog, opened at its Links page. */
export const LinksDialog = () => <SettingsPages first={LINKS_PAGE} />

// Links and sites are not settings, so these pages have no rows.
const LINKS_PAGE: SettingsPage = { title: t('Links'), sections: [] }
const SITES_PAGE: SettingsPage = { title: t('Sites'), sections: [] }

function SettingsPages({ first }: { first: SettingsPage }) {
  const run = useRun()
  const topology = useRunState(({ frame }) => frame?.topology ?? FLAT_TOPOLOGY)
  const hasLinkOverrides = useRunState(({ frame }) => frame !== null && frame.links.length > 0)
  const focused = useUiState((state) => state.focusedSetting)
  const [page, setPage] = useState(
    () => SETTINGS_PAGES.find((candidate) => listKeys(candidate).some((key) => key === focused)) ?? first,
  )
  useRevealSetting(focused)
  const { settings, clockRates, draft, commit, disabled } = useDraftSettings()
  const keys = listKeys(page)
  const warnings = findSettingsWarnings(settings, clockRates, topology).filter((warning) =>
    page === SITES_PAGE ? warning.isAboutSites : keys.some((key) => key === anchorSettingOf(warning)),
  )
  const unsafe = findUnsafeSettingKeys(settings, clockRates)
  const hasSites = topology.sites.length > 0
  const resetSites = listInterventionsToFlatten(topology)
  const reset = () => {
    if (page === SITES_PAGE) addInterventions(run, resetSites)
    else if (page === LINKS_PAGE) resetLinks(run)
    else commit(Object.fromEntries(keys.map((key) => [key, DEFAULT_SCENARIO_SETTINGS[key]])))
  }
  const isChanged =
    (page === SITES_PAGE && resetSites.length > 0) ||
    (page === LINKS_PAGE && hasLinkOverrides) ||
    keys.some((key) => settings[key] !== DEFAULT_SCENARIO_SETTINGS[key])
  return (
    <DialogFrame
      title={t('Settings')}
      description={t('Changes take effect at the current time and can be undone.')}
      shape="side"
      initialFocus={findFirstLatencyCell}
      footer={<Footer warnings={warnings} canReset={!disabled && isChanged} onReset={reset} />}
    >
      <nav className="tabs" aria-label={t('Settings')}>
        {[...SETTINGS_PAGES, LINKS_PAGE, SITES_PAGE].map((each) => (
          <button
            key={each.title}
            type="button"
            className="tabs-tab"
            aria-current={each === page ? 'page' : undefined}
            onClick={() => setPage(each)}
          >
            {each.title}
          </button>
        ))}
      </nav>
      {disabled && <RunEndedNotice />}
      {page === LINKS_PAGE && <LinksPage />}
      {page === SITES_PAGE && <SitesPage warnings={warnings} />}
      {page.sections.map(({ name, rows }) => (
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
              unsafe={unsafe.includes(definition.key)}
              warned={warnings.some((warning) => warning.keys.includes(definition.key))}
              warnings={listWarningsBelow(definition.key, warnings)}
              onDraft={draft}
              onCommit={commit}
            />
          ))}
        </section>
      ))}
    </DialogFrame>
  )
}

function resetLinks(run: Run): void {
  run.withSettledFrame(({ links }) => {
    const resets = links.map(({ from, to }) => ({ kind: 'SetLink', from, to, settings: null }) as const)
    if (resets.length > 0) addInterventions(run, resets)
  })
}

const listKeys = ({ sections }: SettingsPage) => sections.flatMap(({ rows }) => rows.map(({ key }) => key))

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
          <span className="settings-no-warnings">{t('No warnings')}</span>
        ) : (
          <Button small variant="quiet" className="settings-warnings" onClick={scrollToFirstWarning}>
            <TriangleAlert aria-hidden="true" />
            {t('{count, plural, one {# warning} other {# warnings}}', { count: warnings.length })}
          </Button>
        )}
      </div>
      <Button small disabled={!canReset} onClick={onReset}>
        <RotateCcw aria-hidden="true" /> {t('Reset this page')}
      </Button>
    </div>
  )
}
