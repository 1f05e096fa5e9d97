import { Play, Radar, Square } from 'lucide-react'
import { useEffect, useId, useState } from 'react'
import { SAFETY_PROPERTY_TEXT } from '../../content/narration/safety/safety.ts'
import type { SafetyPropertyId } from '../../core/check/properties.ts'
import { describeActiveUnsafeVariants } from '../../services/actions/unsafe.ts'
import { Button } from '../../ui/components/Button.tsx'
import { DialogFrame } from '../../ui/components/DialogFrame.tsx'
import { useRun, useThrottledRunState } from '../../ui/hooks/run-context.ts'
import { SearchMetrics } from './Figures.tsx'
import {
  resetViolationSearch,
  startViolationSearch,
  stopViolationSearch,
  type ViolationSearchTarget,
} from './find.ts'
import { SearchStatus } from './Outcome.tsx'
import { useSearchState } from './use-finder.ts'
import './find.css'

const ALL_PROPERTIES = Object.keys(SAFETY_PROPERTY_TEXT) as SafetyPropertyId[]
const FIGURE_3_PROPERTIES = ALL_PROPERTIES.filter((id) => SAFETY_PROPERTY_TEXT[id].section === 'Fig. 3')
const OTHER_PROPERTIES = ALL_PROPERTIES.filter((id) => !FIGURE_3_PROPERTIES.includes(id))

/**
 * Dialog that searches for a scenario that violates a safety property under the current settings, and opens
 * it.
 */
export function FindViolationDialog() {
  const run = useRun()
  const [target, setTarget] = useState<ViolationSearchTarget>('best')
  const currentlyBroken = useThrottledRunState(describeActiveUnsafeVariants)
  // Results refer to the settings with which the search started, which may have changed since.
  const subject = useSearchState((state) => state.input)
  const broken = subject?.broken ?? currentlyBroken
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
      description="Tries faults, timings and commands with the rules and settings as they are now, on clusters of several sizes, until one breaks a promise. Message loss, the no-op and whatever else a correct cluster bears are varied as well. What is found is made simple, and opens."
      shape="side"
      footer={
        isBusy ? (
          <Button onClick={() => stopViolationSearch(run)}>
            <Square aria-hidden="true" /> {kind === 'shrinking' ? 'Open it as it is' : 'Stop'}
          </Button>
        ) : (
          <Button variant="primary" onClick={() => startViolationSearch(run, target)}>
            {kind === 'idle' ? <Radar aria-hidden="true" /> : <Play aria-hidden="true" />}
            {kind === 'idle' ? 'Start' : 'Search on'}
          </Button>
        )
      }
    >
      <div className="find">
        {subject !== null && broken !== currentlyBroken && (
          <p className="find-note">
            The cluster on the screen has changed since. This was found with the cluster as it was when the
            search began.
          </p>
        )}
        <BrokenRuleList names={broken} />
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

const dependsOnSessions = (target: ViolationSearchTarget): boolean =>
  target === 'ExactlyOnce' || target === 'Linearizability'

/** In a long list of broken rules, those after this many are summarized in one line. */
const MAX_LISTED_RULES = 4

function BrokenRuleList({ names }: { names: string }) {
  const all = names.split('\n')
  const [first, rest] =
    all.length > MAX_LISTED_RULES + 1
      ? [all.slice(0, MAX_LISTED_RULES), all.slice(MAX_LISTED_RULES)]
      : [all, []]
  return (
    <section className="find-unsafe-rules" aria-label="Rules broken now">
      <h3>Rules broken now</h3>
      {names === '' ? (
        <p>None: this cluster should keep all that it promises. Rules can be broken under Rules.</p>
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
        {anyBroken && <option value="any">Anything, also the breach of the rule itself</option>}
        <optgroup label="Safety properties">{options(FIGURE_3_PROPERTIES)}</optgroup>
        <optgroup label="Conditions and promises to clients">{options(OTHER_PROPERTIES)}</optgroup>
      </select>
    </div>
  )
}
