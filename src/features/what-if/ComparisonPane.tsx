import { Settings, Undo2, Unlink } from 'lucide-react'
import { type RefObject, useCallback, useEffect, useMemo, useRef } from 'react'
import { useStore } from 'zustand'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { RunState } from '#engine/client/run/state.ts'
import { getScenarioForExport } from '#engine/client/run/view-state.ts'
import { endComparison, isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { useCaption } from '#ui/caption/use-caption.ts'
import { WaysOn } from '#ui/caption/WaysOn.tsx'
import { WhyButton } from '#ui/caption/WhyButton.tsx'
import { WhyPanel } from '#ui/caption/why/WhyPanel.tsx'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { PanelErrorBoundary } from '#ui/components/errors/boundaries.tsx'
import type { FeatureSlotProps } from '#ui/components/extensions/registry.ts'
import { useElementSize } from '#ui/components/hooks/browser.ts'
import { useOfferWhy } from '#ui/components/hooks/pointing.ts'
import { RunContext, useRun, useRunState } from '#ui/components/hooks/run-context.ts'
import { Timeline } from '#ui/debugger/timeline/Timeline.tsx'
import { LogMatrix } from '#ui/pictures/logs/LogMatrix.tsx'
import type { LogScrollPosition } from '#ui/pictures/logs/use-log-scroll.ts'
import { presentationMinFontSize } from '#ui/pictures/ring/layout/ring-layout.ts'
import { RingPane } from '#ui/pictures/ring/RingPane.tsx'
import type { RingScene } from '#ui/pictures/ring/scene/shapes.ts'
import { formatComparisonClaims } from './claims/sentences.ts'
import { useChanges, useOutcome, useRunComparison, useRunDifferences } from './hooks.ts'
import { InterventionDragHandles } from './InterventionDragHandles.tsx'
import { RingDifferenceMarkers } from './RingDifferenceMarkers.tsx'
import { keepWhatIfScenario } from './state/actions.ts'
import { hasNewViolation } from './state/comparison.ts'
import './what-if.css'

interface Props extends Pick<FeatureSlotProps['comparisonView'], 'onExplore' | 'isHomework'> {
  /** 0 for the original run, 1 for the what-if run. */
  readonly side: 0 | 1
  /** What to show below the ring. */
  readonly shows: 'logs' | 'timeline' | 'both' | 'nothing'
  /** The scroll position that the logs of both runs share. */
  readonly logPosition: LogScrollPosition
}

/** The heading and accessible names of the original and what-if panes. */
const PANE_LABELS = [
  {
    name: tInContext('run', 'Original'),
    cluster: t('Cluster, original'),
    logs: t('Logs, original'),
    timeline: t('Timeline, original'),
  },
  {
    name: tInContext('run', 'What if'),
    cluster: t('Cluster, what if'),
    logs: t('Logs, what if'),
    timeline: t('Timeline, what if'),
  },
] as const

/**
 * Shows the cluster, logs, timeline and outcome of one of the two compared runs. Where the page provides `onExplore`,
 * as a lesson does, the header offers to open the variant in the simulator. Otherwise, it offers to keep either run.
 */
export function ComparisonPane({ side, shows, logPosition, onExplore, isHomework }: Props) {
  const comparison = useRunComparison()
  useOfferWhy(!isHomework)
  const isVariant = side === 1
  const hasLogs = shows === 'logs' || shows === 'both'
  const hasTimeline = shows === 'timeline' || shows === 'both'
  const canOpenInSimulator = isVariant && !isHomework
  const labels = PANE_LABELS[side]
  const changes = useChanges().headers[side].map((claim) => formatComparisonClaims(claim))
  const marks = useCallback((scene: RingScene) => <RingDifferenceMarkers scene={scene} side={side} />, [side])
  const sideBySide = useMemo(
    () => ({
      label: labels.cluster,
      isEditable: isVariant,
      marks,
    }),
    [isVariant, marks, labels],
  )
  const pane = useRef<HTMLElement>(null)
  useRevealOnViolation(pane)
  return (
    <section className="what-if-side" aria-label={labels.name} ref={pane}>
      <header className="what-if-header">
        <h2>{labels.name}</h2>
        <span className="what-if-change">{changes.join(' · ')}</span>
        {isVariant && <InterventionToolbar />}
        {onExplore === null && (
          <Button
            small
            className="what-if-keep"
            aria-label={t('Keep this: {run}', { run: labels.name })}
            onClick={() => (isVariant ? keepWhatIfScenario(comparison) : endComparison())}
          >
            {t('Keep this')}
          </Button>
        )}
        {onExplore !== null && canOpenInSimulator && (
          <Button
            small
            className="what-if-keep"
            onClick={() => onExplore(getScenarioForExport(comparison.variant))}
          >
            {t('Open in simulator')}
          </Button>
        )}
      </header>
      <div className="what-if-ring">
        <RingPane sideBySide={sideBySide} showsLogs={!hasLogs} />
      </div>
      <div className="what-if-history">
        {hasLogs && (
          <PanelErrorBoundary name={t('The log view')}>
            <ComparedLogs label={labels.logs} position={logPosition} />
          </PanelErrorBoundary>
        )}
        {hasTimeline && (
          <div className="what-if-time">
            <PanelErrorBoundary name={t('The timeline')}>
              <Timeline label={labels.timeline}>{isVariant && <InterventionDragHandles />}</Timeline>
            </PanelErrorBoundary>
          </div>
        )}
      </div>
      <div className="what-if-words">
        <OutcomeCaption side={side} hasWhy={isVariant && !isHomework} />
        {!isHomework && <WhyPanel opener={comparison.original} namesEvent />}
      </div>
    </section>
  )
}

/** Scrolls to a pane when its run reaches a violation, which stops both runs. A phone shows only one pane at a time. */
function useRevealOnViolation(pane: RefObject<HTMLElement | null>): void {
  const run = useRun()
  useEffect(
    () =>
      run.state.subscribe(({ frame }, before) => {
        if (!hasNewViolation(frame, before.frame)) return
        const top = pane.current?.getBoundingClientRect().top ?? 0
        // `scrollIntoView` would also scroll a page that embeds the comparison.
        if (top < 0 || top > innerHeight / 2) scrollBy({ top })
      }),
    [run, pane],
  )
}

/** One run's logs, aligned with those of the other run, with the entries that differ from it marked. */
function ComparedLogs({ label, position }: { label: string; position: LogScrollPosition }) {
  const { original, variant } = useRunComparison()
  const presenting = useUiState(isPresenting)
  const longest = Math.max(useStore(original.state, longestLog), useStore(variant.state, longestLog))
  const differences = useRunDifferences(({ stateDiff }) => stateDiff.entries)
  const box = useRef<HTMLDivElement>(null)
  // Render again after a resize, because the font size of present mode depends on the size of the window.
  useElementSize(box, {})
  const minFontSize = presenting ? presentationMinFontSize() : undefined
  return (
    <div className="what-if-logs" ref={box}>
      <LogMatrix minFontSize={minFontSize} comparison={{ label, differences, longest, position }} />
    </div>
  )
}

const longestLog = ({ frame }: RunState): number =>
  Math.max(0, ...(frame?.servers ?? []).map(({ lastIndex }) => lastIndex))

/** The second caption has the "Why?" button of both. Like the playback controls, it acts on the original run. */
function OutcomeCaption({ side, hasWhy }: { side: 0 | 1; hasWhy: boolean }) {
  const { original } = useRunComparison()
  const { headline = [], detail = [] } = useOutcome(side) ?? {}
  const hint = headline[0]?.id === 'hasNoChange' && t('Select a server, a message, or an action below.')
  const { text } = useCaption()
  const rest = text?.isPlanRest ? text : null
  return (
    <p className="what-if-caption">
      <span>
        <b>{rest?.headline ?? formatComparisonClaims(...headline)}</b>{' '}
        {rest?.detail ?? (hint || formatComparisonClaims(...detail))}
        {rest && <WaysOn />}
      </span>
      {hasWhy && (
        <RunContext value={original}>
          <WhyButton />
        </RunContext>
      )}
    </p>
  )
}

/** Buttons that change the what-if run: undo, settings and rules. */
function InterventionToolbar() {
  const canUndo = useRunState(({ undoable }) => undoable.length > 0)
  return (
    <span className="what-if-tools" role="toolbar" aria-label={t('Intervention tools')}>
      {canUndo && (
        <CommandButton command="page.undo" small variant="quiet" iconOnly>
          <Undo2 aria-hidden="true" />
        </CommandButton>
      )}
      <CommandButton command="dialog.settings" small variant="quiet" label={t('Settings')}>
        <Settings aria-hidden="true" />
      </CommandButton>
      <CommandButton command="dialog.rules" small variant="quiet" label={t('Break a rule…')}>
        <Unlink aria-hidden="true" />
      </CommandButton>
    </span>
  )
}
