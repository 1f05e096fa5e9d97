import { RotateCcw, TriangleAlert } from 'lucide-react'
import { useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { findSettingsWarnings, type SettingsWarning } from '#core/scenario/settings/warnings.ts'
import { FLAT_TOPOLOGY } from '#core/simulation/model/topology.ts'
import { SETTINGS_PAGES } from '#services/actions/settings.ts'
import { useUiState } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { useRunState } from '#ui/components/hooks/run-context.ts'
import type { DialogPage } from './dialog-page.ts'
import { buildFieldsPage, findPageWithSetting } from './FieldsPage.tsx'
import { findFirstLatencyCell, LINKS_PAGE_TITLE, useLinksPage } from './LinksPage.tsx'
import { RunEndedNotice } from './SettingField.tsx'
import { SITES_PAGE_TITLE, useSitesPage } from './SitesPage.tsx'
import { type DraftSettings, useDraftSettings, useRevealSetting } from './use-draft-settings.ts'
import { scrollToFirstWarning } from './WarningNotice.tsx'
import '#ui/components/tabs.css'
import './settings-dialog.css'

/** Side dialog that edits the network, the timers and Raft's optional extensions from the current time onward. */
export const SettingsDialog = () => <SettingsPages initialPage={SETTINGS_PAGES[0].title} />

/** The settings dialog, opened at its Sites page. */
export const SitesDialog = () => <SettingsPages initialPage={SITES_PAGE_TITLE} />

/** The settings dialog, opened at its Links page. */
export const LinksDialog = () => <SettingsPages initialPage={LINKS_PAGE_TITLE} />

/**
 * The dialog, with one tab per page. If it was opened for a particular setting (`focusedSetting`), it starts at that
 * setting's page. Otherwise, it starts at the page titled `initialPage`.
 */
function SettingsPages({ initialPage }: { initialPage: string }) {
  const form = useDraftSettings()
  const pages = usePages(form)
  const focusedSetting = useUiState((state) => state.focusedSetting)
  const [shownTitle, setShownTitle] = useState(
    () => findPageWithSetting(focusedSetting)?.title ?? initialPage,
  )
  const page = pages.find(({ title }) => title === shownTitle) as DialogPage
  useRevealSetting(focusedSetting)
  return (
    <DialogFrame
      title={t('Settings')}
      description={t('Changes take effect at the current time and can be undone.')}
      shape="side"
      initialFocus={findFirstLatencyCell}
      footer={
        <Footer warnings={page.warnings} canReset={!form.disabled && page.isChanged} onReset={page.reset} />
      }
    >
      <nav className="tabs" aria-label={t('Settings')}>
        {pages.map((tab) => (
          <button
            key={tab.title}
            type="button"
            className="tabs-tab"
            aria-current={tab === page ? 'page' : undefined}
            onClick={() => setShownTitle(tab.title)}
          >
            {tab.title}
          </button>
        ))}
      </nav>
      {form.disabled && <RunEndedNotice />}
      {page.content}
    </DialogFrame>
  )
}

/** Returns the pages in the order of their tabs. */
function usePages(form: DraftSettings): DialogPage[] {
  const topology = useRunState(({ frame }) => frame?.topology ?? FLAT_TOPOLOGY)
  const warnings = findSettingsWarnings(form.settings, form.clockRates, topology)
  const linksPage = useLinksPage()
  const sitesPage = useSitesPage(topology, warnings)
  return [...SETTINGS_PAGES.map((page) => buildFieldsPage(page, form, warnings)), linksPage, sitesPage]
}

interface FooterProps {
  readonly warnings: readonly SettingsWarning[]
  readonly canReset: boolean
  readonly onReset: () => void
}

function Footer({ warnings, canReset, onReset }: FooterProps) {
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
