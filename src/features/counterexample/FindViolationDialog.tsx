import { Play, Radar, Square } from 'lucide-react'
import { useEffect, useId, useState } from 'react'
import { useStore } from 'zustand'
import { NO_CLIENT_SESSIONS_VARIANT_ID } from '../../analysis/search/bugs.ts'
import { SAFETY_PROPERTY_TEXT } from '../../content/narration/safety/safety.ts'
import { unreachable } from '../../core/base/assert.ts'
import type { SafetyPropertyId } from '../../core/check/properties.ts'
import { describeActiveUnsafeVariants } from '../../services/actions/settings.ts'
import { Button } from '../../ui/components/Button.tsx'
import { DialogFrame } from '../../ui/components/DialogFrame.tsx'
import { formatInteger } from '../../ui/components/format.ts'
import { useRun, useThrottledRunState } from '../../ui/hooks/run-context.ts'
import {
  getRequestedBug,
  getViolationSearchStore,
  resetViolationSearch,
  startViolationSearch,
  stopViolationSearch,
  type ViolationSearchState,
  type ViolationSearchStats,
  type ViolationSearchTarget,
} from './violation-search.ts'
import './find-violation-dialog.css'

const ALL_PROPERTIES = Object.keys(SAFETY_PROPERTY_TEXT) as SafetyPropertyId[]
const FIGURE_3_PROPERTIES = ALL_PROPERTIES.filter((id) => SAFETY_PROPERTY_TEXT[id].section === 'Fig. 3')
const OTHER_PROPERTIES = ALL_PROPERTIES.filter((id) => !FIGURE_3_PROPERTIES.includes(id))

/** Dialog that searches for a safety violation under the current settings and opens the scenario found. */
export function FindViolationDialog() {
  const run = useRun()
  const [target, setTarget] = useState<ViolationSearchTarget>('best')
  const currentlyBroken = useThrottledRunState(describeActiveUnsafeVariants)
  // Results refer to the settings with which the search started, which may have changed since.
  const input = useSearchState((state) => state.input)
  const broken = input?.brokenRuleNames ?? currentlyBroken
  const sessions = useThrottledRunState(
    ({ frame, scenario }) => (frame?.settings ?? scenario.settings).sessions,
  )
  const kind = useSearchState((state) => state.kind)
  const isBusy = kind === 'searching' || kind === 'shrinking'
  useEffect(() => () => resetViolationSearch(run), [run])
  const changeTarget = (next: ViolationSearchTarget) => {
    setTarget(next)
    resetViolationSearch(run)
  }
  return (
    <DialogFrame
      title="Find a violation"
      description="Tries random faults, timings and commands under the current rules, on clusters of several sizes, until a safety property is violated. It also varies settings that correct Raft tolerates, such as message loss. The counterexample is minimized and then opened."
      shape="side"
      footer={<SearchButton kind={kind} onStart={() => startViolationSearch(run, target)} />}
    >
      <div className="find">
        {input !== null && broken !== currentlyBroken && (
          <p className="find-note">
            Your cluster has changed since the search began. These results are for the earlier settings.
          </p>
        )}
        <BrokenRuleList heading="Rules broken now" names={broken} />
        <TargetSelect value={target} anyBroken={broken !== ''} disabled={isBusy} onChange={changeTarget} />
        <SearchStatus anyBroken={broken !== ''} isBest={target === 'best'} />
        <SearchMetrics />
        {!sessions && !dependsOnSessions(target) && (
          <p className="find-note">
            Client sessions are off: nothing keeps a command that is sent again from being applied again (§8).
            The search does not count that as a violation, nor anything else that clients see
            {broken === '' ? '' : ', unless the broken rule shows in it'}.
          </p>
        )}
      </div>
    </DialogFrame>
  )
}

/** Dialog that at once searches for what goes wrong without one rule, and opens the scenario found. */
export function RuleCounterexampleDialog() {
  const run = useRun()
  const bug = getRequestedBug(run)
  // Running without sessions does not count as a bug, so the search has to be told what to look for.
  const target = bug?.name === NO_CLIENT_SESSIONS_VARIANT_ID ? 'ExactlyOnce' : 'best'
  const kind = useSearchState((state) => state.kind)
  useEffect(() => {
    startViolationSearch(run, target, bug)
    return () => resetViolationSearch(run)
  }, [run, target, bug])
  return (
    <DialogFrame
      title="What breaks without this rule?"
      description="Searching a separate cluster in which only this rule is broken. The counterexample is minimized and then opened. Your browser’s Back button returns to your scenario."
      shape="side"
      footer={<SearchButton kind={kind} onStart={() => startViolationSearch(run, target, bug)} />}
    >
      <div className="find">
        <BrokenRuleList heading="Broken for this search" names={bug?.title ?? ''} />
        <SearchStatus anyBroken isBest />
        <SearchMetrics />
      </div>
    </DialogFrame>
  )
}

/** Starts, resumes or stops the search. */
function SearchButton({ kind, onStart }: { kind: ViolationSearchState['kind']; onStart: () => void }) {
  const run = useRun()
  return kind === 'searching' || kind === 'shrinking' ? (
    <Button onClick={() => stopViolationSearch(run)}>
      <Square aria-hidden="true" /> {kind === 'shrinking' ? 'Open now' : 'Stop'}
    </Button>
  ) : (
    <Button variant="primary" onClick={onStart}>
      {kind === 'idle' ? <Radar aria-hidden="true" /> : <Play aria-hidden="true" />}
      {kind === 'idle' ? 'Start' : 'Keep searching'}
    </Button>
  )
}

const dependsOnSessions = (target: ViolationSearchTarget): boolean =>
  target === 'ExactlyOnce' || target === 'Linearizability'

/** How many broken Raft rules a long list shows before "and N more". */
const MAX_LISTED_RULES = 4

function BrokenRuleList({ heading, names }: { heading: string; names: string }) {
  const all = names.split('\n')
  const [first, rest] =
    all.length > MAX_LISTED_RULES + 1
      ? [all.slice(0, MAX_LISTED_RULES), all.slice(MAX_LISTED_RULES)]
      : [all, []]
  return (
    <section className="find-unsafe-rules" aria-label={heading}>
      <h3>{heading}</h3>
      {names === '' ? (
        <p>None, so this cluster should be safe. Use “Break a rule” to change that.</p>
      ) : (
        <ul>
          {first.map((name) => (
            <li key={name}>{name}</li>
          ))}
          {rest.length > 0 && (
            <li title={rest.join('\n')}>
              and {rest.length} more: {rest.slice(0, 2).join(', ')}
              {rest.length > 2 && ' …'}
            </li>
          )}
        </ul>
      )}
    </section>
  )
}

interface TargetSelectProps {
  readonly value: ViolationSearchTarget
  readonly anyBroken: boolean
  readonly disabled: boolean
  readonly onChange: (target: ViolationSearchTarget) => void
}

function TargetSelect({ value, anyBroken, disabled, onChange }: TargetSelectProps) {
  const id = useId()
  const options = (ids: readonly SafetyPropertyId[]) =>
    ids.map((property) => (
      <option key={property} value={property}>
        {SAFETY_PROPERTY_TEXT[property].name}
      </option>
    ))
  return (
    <div className="find-target">
      <label htmlFor={id}>Look for</label>
      <select
        id={id}
        className="field"
        value={value}
        disabled={disabled}
        onChange={({ currentTarget }) => onChange(currentTarget.value as ViolationSearchTarget)}
      >
        <option value="best">{anyBroken ? 'The clearest effect of what is broken' : 'Anything'}</option>
        {anyBroken && <option value="any">Any violation, including the broken rule itself</option>}
        <optgroup label="Safety properties">{options(FIGURE_3_PROPERTIES)}</optgroup>
        <optgroup label="Invariants and client guarantees">{options(OTHER_PROPERTIES)}</optgroup>
      </select>
    </div>
  )
}

/** Describes the search's progress or result, and any worker failure. */
function SearchStatus({ anyBroken, isBest }: { anyBroken: boolean; isBest: boolean }) {
  const state = useSearchState((current) => current)
  return (
    <>
      <p className="find-outcome" role="status">
        {describeStatus(state, anyBroken)}
      </p>
      {isBest && <TargetProperties {...state} />}
      {state.workerError !== null && (
        <p className="find-lost">
          {state.workerError} {state.kind === 'searching' && 'The other workers are still searching.'}
        </p>
      )}
    </>
  )
}

/** Shows which safety properties the search is trying to violate. */
function TargetProperties({ kind, targets }: ViolationSearchState) {
  if (kind === 'idle' || targets === null) return null
  const names = targets.map((target) =>
    target in SAFETY_PROPERTY_TEXT ? SAFETY_PROPERTY_TEXT[target as SafetyPropertyId].name : target,
  )
  return <p className="find-description">Looking for a violation of {names.join(' or ')}.</p>
}

function describeStatus({ kind, tried, found, workers }: ViolationSearchState, anyBroken: boolean): string {
  switch (kind) {
    case 'idle':
      return ''
    case 'searching':
      return `Searching with ${workers === 1 ? 'one worker' : `${workers} workers`}. ${
        anyBroken
          ? 'Nothing so far; some rules take a while.'
          : 'No violation so far. A search cannot prove that there is none.'
      }`
    case 'shrinking': {
      const scenarios = formatQuantity(tried.scenarios, 'scenario')
      const sizes = found === null ? '' : `: ${found.from} → ${found.to} interventions`
      return `Found after ${scenarios} in ${tried.seconds.toFixed(1)} s. Minimizing it${sizes}.`
    }
    case 'stopped':
      return anyBroken
        ? `Nothing found in ${formatStats(tried)}. That does not show that it is safe. Keep searching, or look for a different violation.`
        : `No violation in ${formatStats(tried)}. This is not a proof: it covers only the scenarios that were tried.`
    case 'failed':
      return `The search had to stop after ${formatStats(tried)}: no worker is left.`
    default:
      return unreachable(kind)
  }
}

/** Shows the number of scenarios and events searched so far, and the search rate. */
function SearchMetrics() {
  const kind = useSearchState((state) => state.kind)
  const { scenarios, events, seconds } = useSearchState((state) => state.tried)
  if (kind === 'idle') return null
  const rate = seconds > 0 ? Math.round(scenarios / seconds) : 0
  return (
    <dl className="find-stats">
      <Metric name="scenarios" value={formatInteger(scenarios)} />
      <Metric name="events" value={formatInteger(events)} />
      <Metric name="per second" value={formatInteger(rate)} />
      <Metric name="seconds" value={seconds.toFixed(1)} />
    </dl>
  )
}

function Metric({ name, value }: { name: string; value: string }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd className="tabular">{value}</dd>
    </div>
  )
}

const formatQuantity = (n: number, noun: string): string =>
  n === 1 ? `one ${noun}` : `${formatInteger(n)} ${noun}s`

/** Formats search totals, for example "412,000 scenarios (39,200,000 events, 43.2 s)". */
const formatStats = ({ scenarios, events, seconds }: ViolationSearchStats): string =>
  `${formatQuantity(scenarios, 'scenario')} (${formatQuantity(events, 'event')}, ${seconds.toFixed(1)} s)`

function useSearchState<T>(selector: (state: ViolationSearchState) => T): T {
  return useStore(getViolationSearchStore(useRun()), selector)
}
