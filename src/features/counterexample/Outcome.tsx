import { SAFETY_PROPERTY_TEXT } from '../../content/narration/safety/safety.ts'
import { unreachable } from '../../core/base/assert.ts'
import type { SafetyPropertyId } from '../../core/check/properties.ts'
import type { Finder } from './find.ts'
import { useFinder } from './use-finder.ts'
import { counted, triedText } from './words.ts'

/** Describes the search's progress or result, and any worker failure. */
export function Outcome({ anyBroken, isBest }: { anyBroken: boolean; isBest: boolean }) {
  const state = useFinder((now) => now)
  return (
    <>
      <p className="find-outcome" role="status">
        {outcomeText(state, anyBroken)}
      </p>
      {isBest && <LooksFor {...state} />}
      {state.lost !== null && (
        <p className="find-lost">
          {state.lost} {state.kind === 'searching' && 'The others go on.'}
        </p>
      )}
    </>
  )
}

/** Names the safety properties that the broken rules are expected to violate. */
function LooksFor({ kind, looksFor }: Finder) {
  if (kind === 'idle' || looksFor === null) return null
  const names = looksFor.map((one) =>
    one in SAFETY_PROPERTY_TEXT ? SAFETY_PROPERTY_TEXT[one as SafetyPropertyId].name : one,
  )
  return <p className="find-looks">Looks for a breach of {names.join(' or ')}.</p>
}

function outcomeText({ kind, tried, found, workers }: Finder, anyBroken: boolean): string {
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
      const scenarios = counted(tried.scenarios, 'scenario')
      const sizes = found === null ? '' : `: ${found.from} → ${found.to} interventions`
      return `Found after ${scenarios} in ${tried.seconds.toFixed(1)} s. Making it simpler${sizes}.`
    }
    case 'stopped':
      return anyBroken
        ? `Nothing found in ${triedText(tried)}. That does not make it safe: search on, or look for something else.`
        : `No violation in ${triedText(tried)}. That is no proof: it says what was tried, and there is always more to try.`
    case 'failed':
      return `The search had to stop after ${triedText(tried)}: no worker is left.`
    default:
      return unreachable(kind)
  }
}
