import { type ComponentType, type ReactNode, useLayoutEffect, useRef } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { type SidePanelId, selectSidePanelTab, useUiState } from '#services/ui-state/ui-store.ts'
import { Tabs } from '../components/Tabs.tsx'
import { PanelErrorBoundary, ToastErrorBoundary } from '../errors/boundaries.tsx'
import { useElementSize } from '../hooks/browser.ts'
import { useThrottledRunState } from '../hooks/run-context.ts'

interface SidePanelTab {
  readonly id: SidePanelId
  readonly label: string
  readonly Body: ComponentType
  /** The other panels that are parts of this tab. */
  readonly parts?: readonly SidePanelId[]
}

/** Tabs in display order. The first is the default. */
export type SidePanelTabs = readonly [SidePanelTab, ...SidePanelTab[]]

/** The debugger's tabbed column. */
export const SidePanel = ({ tabs }: { tabs: SidePanelTabs }) => (
  <aside className="panels side-panel" aria-label={t('Side panel')}>
    <h2 className="visually-hidden">{t('Debugger')}</h2>
    <PanelErrorBoundary name={t('The panel')}>
      <SideTabs tabs={tabs} />
    </PanelErrorBoundary>
  </aside>
)

function SideTabs({ tabs }: { tabs: SidePanelTabs }) {
  const findTab = (panel: SidePanelId) => tabs.find(({ id, parts }) => id === panel || parts?.includes(panel))
  const { id: open, Body } = findTab(useUiState((state) => state.panel)) ?? tabs[0]
  const warning = useThrottledRunState(({ frame }) => frame && getSafetyWarning(frame))
  const warnedTab = warning === null ? undefined : findTab('safety')
  return (
    <Tabs
      name={t('Panels')}
      tabs={tabs.map((tab) => (tab === warnedTab ? { ...tab, warning: warning ?? undefined } : tab))}
      open={open}
      onOpen={(id) => selectSidePanelTab(id === warnedTab?.id ? 'safety' : id)}
    >
      <ToastErrorBoundary>
        <Body />
      </ToastErrorBoundary>
    </Tabs>
  )
}

function getSafetyWarning({ end, safety, eventCount }: Frame): string | null {
  if (end !== null) return t('The run ends here')
  return safety.pauseEvents.includes(eventCount - 1) ? t('A safety property is violated here') : null
}

/** One scrolling page with `children` above the safety properties. It scrolls to those when they are requested. */
export function PageWithSafety({ safety, children }: { safety: ReactNode; children: ReactNode }) {
  const page = useRef<HTMLDivElement>(null)
  const firstPart = useRef<HTMLDivElement>(null)
  const showsSafety = useUiState((state) => state.panel === 'safety')
  // The first part may have to load.
  const hasLoaded = useElementSize(firstPart, {}).height > 0
  useLayoutEffect(() => {
    if (hasLoaded) page.current?.scrollTo({ top: showsSafety ? (firstPart.current?.offsetHeight ?? 0) : 0 })
  }, [showsSafety, hasLoaded])
  return (
    <div className="side-page" ref={page}>
      <div ref={firstPart}>{children}</div>
      <section aria-label={t('Safety')}>{safety}</section>
    </div>
  )
}
