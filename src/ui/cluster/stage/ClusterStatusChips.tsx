import { Check, TriangleAlert, X } from 'lucide-react'
import { type ReactNode, useCallback } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { listLeaders, type ServerStatus } from '#analysis/queries/cluster.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { healAllLinks } from '#services/actions/cluster.ts'
import { countUnsafeSettings, describeActiveUnsafeVariants } from '#services/actions/settings.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { formatServerName } from '../../components/format.ts'
import { tRich } from '../../components/rich-message.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { openAndScrollToSidePanel } from '../panels/show-panel.ts'
import { describeRequiredMajority } from '../selectors/members.ts'
import './status-chips.css'

/** The number of safety properties in Figure 3 of the Raft paper. */
export const SAFETY_PROPERTY_COUNT = 5

interface Props {
  readonly isEditable: boolean
  readonly isSideBySide: boolean
  /** Replaces the chip that counts the safety properties. */
  readonly safetyChip?: ReactNode
  /** Called with the status chips' height in CSS pixels, which is 0 outside presentation mode. */
  readonly onHeight: (height: number) => void
}

/**
 * The chips on the stage: cut links, stalled disks, the required majority, and warnings for which present mode has no other
 * place. A stage beside another also shows its leader and safety, which the workbench shows in its toolbar.
 */
export function ClusterStatusChips({ isEditable, isSideBySide, safetyChip, onHeight }: Props) {
  const observeHeight = useCallback(
    (element: HTMLDivElement) => {
      const observer = new ResizeObserver(() => onHeight(element.offsetHeight))
      observer.observe(element)
      return () => observer.disconnect()
    },
    [onHeight],
  )
  const majority = useRunState(({ frame }) => (frame === null ? '' : describeRequiredMajority(frame.servers)))
  const isBroken = useRunState(
    ({ frame }) => frame !== null && (frame.end !== null || frame.safety.violatedProperties.length > 0),
  )
  const hasCuts = useRunState(({ frame }) => frame !== null && frame.cuts.length > 0)
  const stalled = useRunState(({ frame }) =>
    (frame?.servers ?? [])
      .flatMap(({ id, stalledUntil }) => (stalledUntil === null ? [] : [formatServerName(id)]))
      .join(', '),
  )
  const presenting = useUiState(isPresenting)
  const isUnsafe = useRunState(countUnsafeSettings) > 0 && presenting
  return (
    <div className="status-chips" ref={observeHeight}>
      {isSideBySide && <LeaderChip />}
      {safetyChip ?? ((isSideBySide || (presenting && isBroken)) && <SafetyChip />)}
      {hasCuts && <CutLinksChip isEditable={isEditable} />}
      {stalled !== '' && (
        <span className="chip unsafe">{t('Disk stalled: {servers}', { servers: stalled })}</span>
      )}
      {isUnsafe && <BrokenRulesChip />}
      {majority !== '' && (
        <span className="chip majority">{tRich('Majority <b>{majority}</b>', { majority })}</span>
      )}
    </div>
  )
}

/** Shows the cluster's highest term and its leaders. */
export function LeaderChip() {
  const { term, leaders } = useRunState(
    useShallow(({ frame }) =>
      frame === null ? { term: '–', leaders: '–' } : describeLeadership(frame.servers),
    ),
  )
  return (
    <span className="chip leader toolbar-optional">
      {tRich('Term <b>{term}</b> · Leader <b>{leaders}</b>', { term, leaders })}
    </span>
  )
}

/** Says whether the checkers have found a safety violation so far. Clicking it opens the Safety tab. */
export function SafetyChip() {
  const { isBroken, short, full } = useRunState(useShallow(({ frame }) => describeSafety(frame)))
  return (
    <button
      type="button"
      className={`chip safety ${isBroken ? 'bad' : 'good'}`}
      aria-label={t('{status}: {details}', { status: short, details: full })}
      title={full}
      onClick={() => openAndScrollToSidePanel('safety')}
    >
      {isBroken ? <X size={13} aria-hidden="true" /> : <Check size={13} aria-hidden="true" />}
      {short}
    </button>
  )
}

function describeSafety(frame: Frame | null): { isBroken: boolean; short: string; full: string } {
  const held = frame?.safety.heldPropertyCount ?? SAFETY_PROPERTY_COUNT
  const violated = frame?.safety.violatedProperties.length ?? 0
  const counts = { held, total: SAFETY_PROPERTY_COUNT }
  const figure3 = t('{held} of {total} safety properties hold', counts)
  if (violated > 0) {
    // Properties beyond Figure 3, such as linearizability.
    const others = violated + held - SAFETY_PROPERTY_COUNT
    const full = joinPhrases(figure3, others > 0 && t('{count} more violated', { count: others }))
    return { isBroken: true, short: t('{count} violated', { count: violated }), full }
  }
  if (frame?.end != null) return { isBroken: true, short: t('Stopped'), full: t('The run cannot continue') }
  // A note means that a command was applied twice without sessions, or that a check was inconclusive.
  const hasNotes = frame !== null && frame.safety.notes.length > 0
  return {
    isBroken: false,
    short: hasNotes ? t('{held} of {total} hold', counts) : t('Safe'),
    full: figure3,
  }
}

/** Returns the cluster's highest term and its leaders as text. A value that a trace omits is "?". */
export function describeLeadership(servers: Frame['servers']): { term: string; leaders: string } {
  const term = Math.max(...servers.map((server) => server.currentTerm))
  const isTermUnknown = servers.every(({ unknown }) => unknown?.includes('term'))
  const mayHideLeader = servers.some(
    ({ id, unknown, members }) => unknown?.includes('role') && members.voters.includes(id),
  )
  return {
    term: isTermUnknown ? '?' : `${term}`,
    leaders: mayHideLeader && listLeaders(servers).length === 0 ? '?' : formatLeaders(servers, term),
  }
}

/** Formats the leaders' names, highest term first, noting any term below `term`: `S5, S1 (term 1)`. */
export function formatLeaders(servers: readonly ServerStatus[], term: number): string {
  const texts = listLeaders(servers).map(({ id, currentTerm }) =>
    currentTerm < term
      ? t('{server} (term {term})', { server: formatServerName(id), term: currentTerm })
      : formatServerName(id),
  )
  return texts.length === 0 ? t('none') : joinPhrases(...texts)
}

/** Shows how many links are cut, with a "Heal all" button if the run is editable. */
function CutLinksChip({ isEditable }: { isEditable: boolean }) {
  const run = useRun()
  const text = useRunState(({ frame }) => (frame === null ? '' : describeCuts(frame)))
  if (text === '') return null
  return (
    <span className="chip cuts">
      {text}
      {isEditable && (
        <button type="button" onClick={() => healAllLinks(run)} title={t('Heal all links (H)')}>
          {t('Heal all')}
        </button>
      )}
    </span>
  )
}

/** Summarizes the cuts: "6 links cut", "1 link cut one way", or "6 links cut, 1 one way". */
function describeCuts({ cuts }: Frame): string {
  const backwards = new Set(cuts.map(([from, to]) => `${to}>${from}`))
  const oneWay = cuts.filter(([from, to]) => !backwards.has(`${from}>${to}`)).length
  const both = (cuts.length - oneWay) / 2
  if (oneWay === 0)
    return both === 0 ? '' : t('{count, plural, one {# link} other {# links}} cut', { count: both })
  return both === 0
    ? t('{count, plural, one {# link} other {# links}} cut one way', { count: oneWay })
    : t('{count, plural, one {# link} other {# links}} cut, {oneWay} more cut one way', {
        count: both,
        oneWay,
      })
}

const MAX_RULE_NAMES = 2

/** A warning chip, shown in presentation mode, that names the unsafe Raft variants that are enabled. */
function BrokenRulesChip() {
  const names = useRunState(describeActiveUnsafeVariants).split('\n')
  const isMany = names.length > MAX_RULE_NAMES
  return (
    <span className="chip unsafe" title={names.join('\n')}>
      <TriangleAlert size={13} aria-hidden="true" />
      <span>
        {tRich('{count, plural, one {Rule broken} other {# rules broken}}<b>: {rules}</b>', {
          count: names.length,
          rules: joinPhrases(...(isMany ? [names[0] ?? '', '…'] : names)),
        })}
      </span>
    </span>
  )
}
