// The tabbed column at the side of the simulator's debugger. The UI store names the panel to show, which is either a
// whole tab or a section of one, such as the safety properties in the Inspect tab.

import { type ComponentType, type ReactNode, useLayoutEffect, useRef } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { type SidePanelId, selectSidePanelTab, useUiState } from '#services/ui-state/ui-store.ts'
import { PanelErrorBoundary, ToastErrorBoundary } from '../../components/errors/boundaries.tsx'
import { useElementSize } from '../../components/hooks/browser.ts'
import { useThrottledRunState } from '../../components/hooks/run-context.ts'
import { Tabs } from '../../components/Tabs.tsx'
import '../../debugger/panels/panels.css'
import './debugger-layout.css'

interface SidePanelTab {
  readonly id: SidePanelId
  readonly label: string
  readonly Body: ComponentType
  /** The panels that are sections of this tab. Selecting any of them opens the tab. */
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
  const selectedPanel = useUiState((state) => state.panel)
  const { id: openTabId, Body } = findTab(selectedPanel) ?? tabs[0]
  // A safety warning appears as a badge on the tab with the safety properties. Opening that tab then goes to them.
  const warning = useThrottledRunState(({ frame }) => frame && getSafetyWarning(frame))
  const tabWithWarning = warning === null ? undefined : findTab('safety')
  return (
    <Tabs
      name={t('Panels')}
      tabs={tabs.map((tab) => (tab === tabWithWarning ? { ...tab, warning: warning ?? undefined } : tab))}
      open={openTabId}
      onOpen={(id) => selectSidePanelTab(id === tabWithWarning?.id ? 'safety' : id)}
    >
      <ToastErrorBoundary>
        <Body />
      </ToastErrorBoundary>
    </Tabs>
  )
}

/** Returns the warning for the displayed state of the cluster, or `null` if it needs none. */
function getSafetyWarning({ end, safety, eventCount }: Frame): string | null {
  if (end !== null) return t('The run ends here')
  const lastEventIndex = eventCount - 1
  return safety.pauseEvents.includes(lastEventIndex) ? t('A safety property is violated here') : null
}

/** A scrolling page with `children` above the safety properties. Selecting the `safety` panel scrolls to those. */
export function PageWithSafety({ safety, children }: { safety: ReactNode; children: ReactNode }) {
  const page = useRef<HTMLDivElement>(null)
  const firstPart = useRef<HTMLDivElement>(null)
  const showsSafety = useUiState((state) => state.panel === 'safety')
  // `children` may load lazily. Wait until they have a height, which is the distance to scroll.
  const hasLoaded = useElementSize(firstPart, {}).height > 0
  useLayoutEffect(() => {
    if (!hasLoaded) return
    const safetyTopPx = firstPart.current?.offsetHeight ?? 0
    page.current?.scrollTo({ top: showsSafety ? safetyTopPx : 0 })
  }, [showsSafety, hasLoaded])
  return (
    <div className="side-page" ref={page}>
      <div ref={firstPart}>{children}</div>
      <section aria-label={t('Safety')}>{safety}</section>
    </div>
  )
}
