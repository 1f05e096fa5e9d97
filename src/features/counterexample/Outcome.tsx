import { SAFETY_PROPERTY_TEXT } from '../../content/narration/safety/safety.ts'
import { unreachable } from '../../core/base/assert.ts'
import type { SafetyPropertyId } from '../../core/check/properties.ts'
import type { ViolationSearchState } from './find.ts'
import { useSearchState } from './use-finder.ts'
import { formatQuantity, formatStats } from './words.ts'

/** Describes the search's progress or result, and any worker failure. */
export function SearchStatus({ anyBroken, isBest }: { anyBroken: boolean; isBest: boolean }) {
  const state = useSearchState((current) => current)
  return (
    <>
      <p className="find-outcome" role="status">
        {describeStatus(state, anyBroken)}
      </p>
      {isBest && <TargetProperties {...state} />}
      {state.workerError !== null && (
        <p className="find-lost">
          {state.workerError} {state.kind === 'searching' && 'The others go on.'}
        </p>
      )}
    </>
  )
}

/** Names the safety properties that the broken rules are expected to violate. */
function TargetProperties({ kind, looksFor }: ViolationSearchState) {
  if (kind === 'idle' || looksFor === null) return null
  const names = looksFor.map((target) =>
    target in SAFETY_PROPERTY_TEXT ? SAFETY_PROPERTY_TEXT[target as SafetyPropertyId].name : target,
  )
  return <p className="find-description">Looks for a breach of {names.join(' or ')}.</p>
}

function describeStatus({ kind, tried, found, workers }: ViolationSearchState, anyBroken: boolean): string {
  switch (kind) {
    case 'idle':
      return ''
    case 'searching':
      return `Searching with ${workers === 1 ? 'one worker' : `${workers} workers`}. ${
        anyBroken
          ? 'Nothing so far; some rules take a while.'
          : 'No violation so far. However long it goes on, that will be no proof.'
      }`
    case 'shrinking': {
      const scenarios = formatQuantity(tried.scenarios, 'scenario')
      const sizes = found === null ? '' : `: ${found.from} → ${found.to} interventions`
      return `Found after ${scenarios} in ${tried.seconds.toFixed(1)} s. Making it simpler${sizes}.`
    }
    case 'stopped':
      return anyBroken
        ? `Nothing found in ${formatStats(tried)}. That does not make it safe: search on, or look for something else.`
        : `No violation in ${formatStats(tried)}. That is no proof: it says what was tried, and there is always more to try.`
    case 'failed':
      return `The search had to stop after ${formatStats(tried)}: no worker is left.`
    default:
      return unreachable(kind)
  }
}
