import { Play, Radar, Square } from 'lucide-react'
import { useEffect, useId, useState } from 'react'
import { useStore } from 'zustand'
import { useShallow } from 'zustand/react/shallow'
import { shallow } from 'zustand/shallow'
import { isOnlyProgressAtRisk } from '#analysis/search/bugs.ts'
import type { OptionalFaultGroup } from '#analysis/search/optional-faults.ts'
import { describeOptionalFaults } from '#content/counterexample/optional-fault-text.ts'
import { SAFETY_PROPERTY_TEXT } from '#content/narration/safety/safety.ts'
import { unreachable } from '#core/base/assert.ts'
import type { SafetyPropertyId } from '#core/check/properties.ts'
import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { selectActiveBugLabels, selectActiveBugs } from '#services/actions/active-bugs.ts'
import { Button } from '#ui/components/Button.tsx'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { formatInteger } from '#ui/components/format.ts'
import { useRun, useThrottledRunState } from '#ui/components/hooks/run-context.ts'
import { OptionalFaultPicker } from './OptionalFaultPicker.tsx'
import {
  describeSearchEffort,
  getViolationSearchStore,
  resetViolationSearch,
  startViolationSearch,
  stopViolationSearch,
  type ViolationSearchState,
  type ViolationSearchStats,
} from './violation-search.ts'
import type { ViolationSearchTarget } from './worker/search-messages.ts'
import './find-violation-dialog.css'

const ALL_PROPERTIES = Object.keys(SAFETY_PROPERTY_TEXT) as SafetyPropertyId[]
const FIGURE_3_PROPERTIES = ALL_PROPERTIES.filter((id) => SAFETY_PROPERTY_TEXT[id].section === 'Fig. 3')
const OTHER_PROPERTIES = ALL_PROPERTIES.filter((id) => !FIGURE_3_PROPERTIES.includes(id))

/**
 * Dialog that searches for a safety violation or a failure to recover under the current settings, and opens it. The
 * search itself is in violation-search.ts.
 */
export function FindViolationDialog() {
  const run = useRun()
  const [target, setTarget] = useState<ViolationSearchTarget>(() =>
    isOnlyProgressAtRisk(selectActiveBugs(run.state.getState())) ? 'recovery' : 'best',
  )
  const [optionalFaults, setOptionalFaults] = useState<readonly OptionalFaultGroup[]>([])
  const activeBugNames = useThrottledRunState(useShallow(selectActiveBugLabels))
  // Results refer to the settings with which the search started, which may have changed since.
  const startedSearch = useSearchState((state) => state.input)
  const bugNames = startedSearch?.bugNames ?? activeBugNames
  const hasClientSessions = useThrottledRunState(
    ({ frame, scenario }) => (frame?.settings ?? scenario.settings).sessions,
  )
  const phase = useSearchState((state) => state.kind)
  const isBusy = phase === 'searching' || phase === 'shrinking'
  // Without sessions, clients can see anomalies. A note says whether those count, unless the target settles that.
  const targetSettlesAnomalies = target === 'recovery' || dependsOnSessions(target)
  const showsSessionsNote = !hasClientSessions && !targetSettlesAnomalies
  // Closing the dialog cancels the search.
  useEffect(() => () => resetViolationSearch(run), [run])
  const changeTarget = (next: ViolationSearchTarget) => {
    setTarget(next)
    resetViolationSearch(run)
  }
  const changeFaults = (next: readonly OptionalFaultGroup[]) => {
    setOptionalFaults(next)
    resetViolationSearch(run)
  }
  return (
    <DialogFrame
      title={t('Find a violation')}
      description={t(
        'The search tries random faults, timings and commands under the current rules, on clusters of several sizes. It looks for a safety violation, or for a cluster that does not recover after the faults stop. The counterexample is minimized and then opened.',
      )}
      shape="side"
      footer={
        <SearchButton phase={phase} onStart={() => startViolationSearch(run, target, optionalFaults)} />
      }
    >
      <div className="find">
        {startedSearch !== null && !shallow(bugNames, activeBugNames) && (
          <p className="find-note">
            {t(
              'Your cluster has changed since the search began. These results are for the earlier settings.',
            )}
          </p>
        )}
        <BugList names={bugNames} />
        <TargetSelect
          value={target}
          hasBugs={bugNames.length > 0}
          disabled={isBusy}
          onChange={changeTarget}
        />
        {target === 'recovery' && (
          <p className="find-description">
            {t(
              'The search ends its random faults and sends a new command. In some runs, a minority of the servers stays down. The cluster then has time for at least 30 elections to keep one leader and apply the command on every running member.',
            )}
          </p>
        )}
        <OptionalFaultPicker chosen={optionalFaults} disabled={isBusy} onChange={changeFaults} />
        <SearchStatus hasBugs={bugNames.length > 0} listsProperties={target === 'best'} />
        <SearchMetrics />
        {showsSessionsNote && (
          <p className="find-note">
            {bugNames.length === 0
              ? t(
                  /* id: searchIgnoresDuplicates */ 'Client sessions are off, so a retried command can be applied twice (§8). The search does not count that, or any other anomaly that clients see, as a violation.',
                )
              : t(
                  /* id: searchMayCountDuplicates */ 'Client sessions are off, so a retried command can be applied twice (§8). Like any other anomaly that clients see, this counts as a violation only if it reveals the bug.',
                )}
          </p>
        )}
      </div>
    </DialogFrame>
  )
}

/** Starts, resumes or stops the search. */
function SearchButton({ phase, onStart }: { phase: ViolationSearchState['kind']; onStart: () => void }) {
  const run = useRun()
  return phase === 'searching' || phase === 'shrinking' ? (
    <Button onClick={() => stopViolationSearch(run)}>
      <Square aria-hidden="true" /> {phase === 'shrinking' ? t('Open now') : t('Stop')}
    </Button>
  ) : (
    <Button variant="primary" onClick={onStart}>
      {phase === 'idle' ? <Radar aria-hidden="true" /> : <Play aria-hidden="true" />}
      {phase === 'idle' ? t('Start') : t('Keep searching')}
    </Button>
  )
}

/** Whether the target is a guarantee to clients that holds only with client sessions (§8). */
const dependsOnSessions = (target: ViolationSearchTarget): boolean =>
  target === 'ExactlyOnce' || target === 'Linearizability'

/** How many bugs a long list shows before "and N more". */
const MAX_LISTED_BUGS = 4
/** How many of the remaining bugs the "and N more" item names. Its tooltip names all of them. */
const MAX_NAMED_IN_OVERFLOW = 2

function BugList({ names }: { names: readonly string[] }) {
  const heading = t('Bugs in this cluster')
  // "And 1 more" would take as much space as the bug that it replaces.
  const listedCount = names.length > MAX_LISTED_BUGS + 1 ? MAX_LISTED_BUGS : names.length
  const listed = names.slice(0, listedCount)
  const overflow = names.slice(listedCount)
  const overflowSummary =
    overflow.length > MAX_NAMED_IN_OVERFLOW
      ? [...overflow.slice(0, MAX_NAMED_IN_OVERFLOW), t('other rules')]
      : overflow
  return (
    <section className="find-unsafe-rules" aria-label={heading}>
      <h3>{heading}</h3>
      {names.length === 0 ? (
        <p>
          {t(/* id: noBugs */ 'None, so this cluster should be safe. Use “Break a rule” to introduce a bug.')}
        </p>
      ) : (
        <ul>
          {listed.map((name) => (
            <li key={name} className="notice bad">
              {name}
            </li>
          ))}
          {overflow.length > 0 && (
            <li className="notice bad" title={overflow.join('\n')}>
              {t('and {count} more: {rules}', {
                count: overflow.length,
                rules: formatList(overflowSummary),
              })}
            </li>
          )}
        </ul>
      )}
    </section>
  )
}

interface TargetSelectProps {
  readonly value: ViolationSearchTarget
  readonly hasBugs: boolean
  readonly disabled: boolean
  readonly onChange: (target: ViolationSearchTarget) => void
}

/**
 * The menu of what to look for. `best` accepts only the harm that the bugs are known to cause, such as two leaders.
 * `any` also accepts the bug itself, such as a second vote. Without bugs the two are the same, so only `best` is shown.
 */
function TargetSelect({ value, hasBugs, disabled, onChange }: TargetSelectProps) {
  const id = useId()
  const options = (ids: readonly SafetyPropertyId[]) =>
    ids.map((property) => (
      <option key={property} value={property}>
        {SAFETY_PROPERTY_TEXT[property].name}
      </option>
    ))
  return (
    <div className="find-target">
      <label htmlFor={id}>{t('Look for')}</label>
      <select
        id={id}
        className="field"
        value={value}
        disabled={disabled}
        onChange={({ currentTarget }) => onChange(currentTarget.value as ViolationSearchTarget)}
      >
        <option value="best">{hasBugs ? t('The clearest effect of the bugs') : t('Any violation')}</option>
        {hasBugs && <option value="any">{t('Any violation, even of the rule itself')}</option>}
        <optgroup label={t('Safety properties')}>{options(FIGURE_3_PROPERTIES)}</optgroup>
        <optgroup label={t('Invariants and client guarantees')}>{options(OTHER_PROPERTIES)}</optgroup>
        <optgroup label={t('Liveness')}>
          <option value="recovery">{t('No recovery after the faults stop')}</option>
        </optgroup>
      </select>
    </div>
  )
}

/** Describes the search's progress or result, and any worker failure. */
function SearchStatus({ hasBugs, listsProperties }: { hasBugs: boolean; listsProperties: boolean }) {
  const state = useSearchState((current) => current)
  return (
    <>
      <p className="find-outcome" role="status">
        {joinSentences(
          describeStatus(state, hasBugs),
          describeOptionalFaults(state.kind === 'stopped' ? (state.input?.optionalFaults ?? []) : []),
        )}
      </p>
      {listsProperties && <TargetProperties {...state} />}
      {state.workerError !== null && (
        <p className="notice">
          {state.workerError} {state.kind === 'searching' && t('The other workers are still searching.')}
        </p>
      )}
    </>
  )
}

/** Shows which safety properties the search is trying to violate. */
function TargetProperties({ kind: phase, targets }: ViolationSearchState) {
  if (phase === 'idle' || targets === null) return null
  // A kind is either a safety property or an invariant inside a server. An invariant is shown by its ID.
  const names = targets.map((id) =>
    id in SAFETY_PROPERTY_TEXT ? SAFETY_PROPERTY_TEXT[id as SafetyPropertyId].name : id,
  )
  return (
    <p className="find-description">
      {t(/* id: searchTarget */ 'Looking for a violation of {properties}.', {
        properties: formatList(names, 'disjunction'),
      })}
    </p>
  )
}

function describeStatus(
  { kind, input, tried, shrinkProgress, workers }: ViolationSearchState,
  hasBugs: boolean,
): string {
  const isRecovery = input?.wanted === 'recovery'
  switch (kind) {
    case 'idle':
      return ''
    case 'searching':
      return joinSentences(
        t(/* id: searching */ 'Searching with {workers, plural, one {# worker} other {# workers}}.', {
          workers,
        }),
        describeNothingFoundYet({ isRecovery, hasBugs }),
      )
    case 'shrinking':
      return joinSentences(
        describeSearchEffort(tried),
        shrinkProgress === null
          ? t('Minimizing the counterexample.')
          : t('Minimizing the counterexample: {from} → {to} interventions.', {
              from: shrinkProgress.from,
              to: shrinkProgress.to,
            }),
      )
    case 'stopped':
      return describeStoppedSearch(tried, { isRecovery, hasBugs })
    case 'failed':
      return t(/* id: searchWorkersFailed */ 'The search stopped after {tried} because all workers failed.', {
        tried: formatStats(tried),
      })
    default:
      return unreachable(kind)
  }
}

interface SearchCircumstances {
  /** Whether the search looks for a cluster that does not recover, instead of a safety violation. */
  readonly isRecovery: boolean
  readonly hasBugs: boolean
}

function describeNothingFoundYet({ isRecovery, hasBugs }: SearchCircumstances): string {
  if (isRecovery) return t('No failure to recover so far.')
  if (hasBugs) return t('Nothing found so far. For some rules, the search takes a while.')
  return t(/* id: noViolationYet */ 'No violation so far. A search cannot prove that none exists.')
}

/** Says what it means that the user stopped the search before it found anything. */
function describeStoppedSearch(
  tried: ViolationSearchStats,
  { isRecovery, hasBugs }: SearchCircumstances,
): string {
  if (isRecovery)
    return joinSentences(
      t(
        /* id: recoverySearchStopped */ 'No failure to recover in {tried}. This is not a proof: the result covers only the scenarios that were tried.',
        { tried: formatStats(tried) },
      ),
      hasBugs
        ? t(
            /* id: searchMissesDelays */ 'The search does not report a bug that only delays progress, or that blocks it only until the network heals. To see such harm, use “See it fail” under “Break a rule”.',
          )
        : '',
    )
  return hasBugs
    ? t(
        'Nothing found in {tried}. That does not prove that the cluster is safe. Keep searching, or look for a different violation.',
        { tried: formatStats(tried) },
      )
    : t(
        /* id: searchStopped */ 'No violation in {tried}. This is not a proof: the result covers only the scenarios that were tried.',
        {
          tried: formatStats(tried),
        },
      )
}

/** Shows the number of scenarios and events searched so far, and the search rate. */
function SearchMetrics() {
  const kind = useSearchState((state) => state.kind)
  const { scenarioCount, eventCount, seconds } = useSearchState((state) => state.tried)
  if (kind === 'idle') return null
  const scenariosPerSecond = seconds > 0 ? Math.round(scenarioCount / seconds) : 0
  return (
    <dl className="find-stats">
      <Metric name={tInContext('count', 'scenarios')} value={formatInteger(scenarioCount)} />
      <Metric name={tInContext('count', 'events')} value={formatInteger(eventCount)} />
      <Metric name={tInContext('scenarios', 'per second')} value={formatInteger(scenariosPerSecond)} />
      <Metric name={tInContext('elapsed', 'seconds')} value={seconds.toFixed(1)} />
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

/** Formats search totals, for example "412,000 scenarios (39,200,000 events, 43.2 s)". */
const formatStats = ({ scenarioCount, eventCount, seconds }: ViolationSearchStats): string =>
  t(
    '{scenarios, plural, one {# scenario} other {# scenarios}} ({events, plural, one {# event} other {# events}}, {seconds} s)',
    { scenarios: scenarioCount, events: eventCount, seconds: seconds.toFixed(1) },
  )

function useSearchState<T>(selector: (state: ViolationSearchState) => T): T {
  return useStore(getViolationSearchStore(useRun()), selector)
}
