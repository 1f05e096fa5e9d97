import { Check, TriangleAlert, X } from 'lucide-react'
import { type ReactNode, useCallback } from 'react'
import { listLeaders, type ServerStatus } from '../../../analysis/queries/cluster.ts'
import type { Frame } from '../../../engine/protocol/protocol.ts'
import { healAllLinks } from '../../../services/actions/cluster.ts'
import { countUnsafeSettings, describeActiveUnsafeVariants } from '../../../services/actions/settings.ts'
import { isPresenting, useUiState } from '../../../services/ui-state/ui-store.ts'
import { formatServerName } from '../../components/format.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { openAndScrollToSidePanel } from '../panels/show-panel.ts'
import { describeRequiredMajority } from '../selectors/members.ts'
import './status-chips.css'

/** The number of safety properties in Figure 3 of the Raft paper. */
export const SAFETY_PROPERTY_COUNT = 5

interface Props {
  readonly isEditable?: boolean
  /** Replaces the chip that counts the safety properties. */
  readonly safetyChip?: ReactNode
  /** Called with the status chips' height in CSS pixels, which is 0 outside presentation mode. */
  readonly onHeight: (height: number) => void
}

/** Chips that summarize the cluster: term, leader, commit index, safety, cut links and required majority. */
export function ClusterStatusChips({ isEditable = true, safetyChip, onHeight }: Props) {
  const observeHeight = useCallback(
    (element: HTMLDivElement) => {
      const observer = new ResizeObserver(() => onHeight(element.offsetHeight))
      observer.observe(element)
      return () => observer.disconnect()
    },
    [onHeight],
  )
  const text = useRunState(({ frame }) => (frame === null ? '' : getStatusChipValues(frame).join('|')))
  const holdingCount = useRunState(({ frame }) => frame?.safety.heldPropertyCount ?? SAFETY_PROPERTY_COUNT)
  const otherViolations = useRunState(({ frame }) =>
    frame === null
      ? 0
      : frame.safety.violatedProperties.length + frame.safety.heldPropertyCount - SAFETY_PROPERTY_COUNT,
  )
  const hasEnded = useRunState(({ frame }) => frame !== null && frame.end !== null)
  const broken = hasEnded || otherViolations > 0
  const name = `${holdingCount} of ${SAFETY_PROPERTY_COUNT} safety properties hold`
  // The run halted on a failed invariant before any property was violated.
  const hasStopped = hasEnded && holdingCount === SAFETY_PROPERTY_COUNT && otherViolations === 0
  const hasCuts = useRunState(({ frame }) => frame !== null && frame.cuts.length > 0)
  // Outside presentation mode, the header shows the broken rules.
  const presenting = useUiState(isPresenting)
  const isUnsafe = useRunState(countUnsafeSettings) > 0 && presenting
  const [term = '–', leader = '–', committed = '–', majority = ''] = text.split('|')
  return (
    <div className="status-chips" ref={observeHeight}>
      {/* A presentation already shows these in the diagram and the logs. */}
      {!presenting && (
        <>
          <span className="chip">
            Term <b>{term}</b>
          </span>
          <span className="chip">
            Leader <b>{leader}</b>
          </span>
          <span className="chip">
            Committed <b>{committed}</b>
          </span>
        </>
      )}
      {safetyChip}
      {!safetyChip && (!presenting || broken) && (
        <button
          type="button"
          className={`chip safety ${broken ? 'bad' : 'good'}`}
          aria-label={
            broken
              ? `${hasStopped ? 'Stopped' : name}${otherViolations > 0 ? `, ${otherViolations} more violated` : ''}: see Safety`
              : name
          }
          onClick={() => openAndScrollToSidePanel('safety')}
        >
          {broken ? <X size={13} aria-hidden="true" /> : <Check size={13} aria-hidden="true" />}
          <span>
            {hasStopped ? (
              <>
                Stopped<span className="safety-wide">: see Safety</span>
              </>
            ) : otherViolations === 0 ? (
              <>
                {holdingCount} of {SAFETY_PROPERTY_COUNT}
                <span className="safety-text">
                  <span className="safety-wide"> safety properties</span> hold
                </span>
              </>
            ) : (
              <>
                <span className="safety-wide">
                  {holdingCount} of {SAFETY_PROPERTY_COUNT} hold, {otherViolations} more violated
                </span>
                <span className="safety-narrow">
                  {SAFETY_PROPERTY_COUNT - holdingCount + otherViolations} violated
                </span>
              </>
            )}
          </span>
        </button>
      )}
      {hasCuts && <CutLinksChip isEditable={isEditable} />}
      {isUnsafe && <BrokenRulesChip />}
      {majority !== '' && (
        <span className="chip majority">
          Majority <b>{majority}</b>
        </span>
      )}
    </div>
  )
}

/** Returns the values for the status chips: highest term, leaders, commit index and required majority. */
export function getStatusChipValues({
  servers,
  committed,
}: Pick<Frame, 'servers' | 'committed'>): (string | number)[] {
  const term = Math.max(...servers.map((server) => server.currentTerm))
  const leaders = formatLeaders(servers, term)
  const isUnknown = (field: 'term' | 'commit') => servers.every(({ unknown }) => unknown?.includes(field))
  const mayHideLeader = servers.some(
    ({ id, unknown, members }) => unknown?.includes('role') && members.voters.includes(id),
  )
  return [
    isUnknown('term') ? '?' : term,
    leaders === 'none' && mayHideLeader ? '?' : leaders,
    isUnknown('commit') ? '?' : committed,
    describeRequiredMajority(servers),
  ]
}

/** Formats the leaders' names, highest term first, noting any term below `term`: `S5, S1 (term 1)`. */
export function formatLeaders(servers: readonly ServerStatus[], term: number): string {
  const texts = listLeaders(servers).map(
    ({ id, currentTerm }) => formatServerName(id) + (currentTerm < term ? ` (term ${currentTerm})` : ''),
  )
  return texts.length === 0 ? 'none' : texts.join(', ')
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
        <button type="button" onClick={() => healAllLinks(run)} title="Heal all links (H)">
          Heal all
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
  const links = (count: number) => `${count} ${count === 1 ? 'link' : 'links'} cut`
  if (oneWay === 0) return both === 0 ? '' : links(both)
  return both === 0 ? `${links(oneWay)} one way` : `${links(both)}, ${oneWay} one way`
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
        {names.length === 1 ? 'Rule broken' : `${names.length} rules broken`}
        <b>
          : {names.slice(0, isMany ? 1 : MAX_RULE_NAMES).join(', ')}
          {isMany && ', …'}
        </b>
      </span>
    </span>
  )
}
