import { type Claim, type ClaimValues, formatClaim } from '#content/narration/facts/claim.ts'
import { findFactSubject } from '#content/narration/facts/describe-fact.ts'
import { isServer } from '#core/base/ids.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { isTrueOfEvents, observeEvents } from '../claim-checker.ts'
import { Evidence, type ObservedEvent } from '../evidence.ts'
import { CLIENT_ORACLES } from '../oracles/clients.ts'
import { STATE_ORACLES } from '../oracles/state.ts'
import { type StatedValues, StateEvidence } from '../state-evidence.ts'
import type { SeenRest } from '../stepper.ts'
import { STAGE_ORACLES } from './stage-claim-oracles.ts'
import type { WatchedEvent } from './stage-oracle.ts'

/**
 * Lists the false sentences at those of a run's `rests` that show a stage. The rests must be in order.
 *
 * A stage's caption can borrow sentences about an event or the cluster's state. Their own tests check them only where
 * they come from, so this checks those too.
 */
export function listFalseStageClaims(
  setup: SimulationConfig,
  rests: readonly SeenRest[],
  events: readonly WatchedEvent[],
): string[] {
  const observed = observeEvents(setup, events.length)
  const run = new StateEvidence(setup)
  return rests.flatMap(({ caption, claims, moment }) => {
    if (caption?.stage === undefined) return []
    const { eventCount } = moment.frame
    run.advanceTo(eventCount)
    const told = [
      ...new Set((caption.messages ?? caption.neighbors).flatMap(({ event }) => events[event] ?? [])),
    ]
    const isTrue = (claim: Claim): boolean => {
      const { id, values } = claim
      if (id === null) return true
      if (hasOracle(STAGE_ORACLES, id))
        return STAGE_ORACLES[id](values as Required<ClaimValues>, {
          told,
          past: events.slice(0, eventCount),
          run,
        })
      if (hasOracle(STATE_ORACLES, id)) return STATE_ORACLES[id](values as StatedValues, run)
      // The oracles of events cannot check a run after it has lost a committed entry.
      const latest = observed[eventCount - 1]
      if (latest === undefined) return true
      // A lone server commits an entry in a later stage of the event that appends it.
      const committedCount =
        moment.position.stage === 'append' ? latest.committedBefore : latest.committedAfter
      const committedTerms = latest.committedTerms.slice(0, committedCount)
      const isAboutClient = id in CLIENT_ORACLES || id === 'commandsWereLost'
      const evidence = caption.neighbors.flatMap(({ event, fact }) => {
        const subject = findFactSubject(fact)
        if (subject === null || isServer(subject) === isAboutClient) return []
        return new Evidence({ ...(observed[event] as ObservedEvent), committedTerms }, subject, latest.after)
      })
      return isTrueOfEvents(claim, evidence)
    }
    return claims
      .filter((claim) => !isTrue(claim))
      .map((claim) => `${claim.id}: ${formatClaim(claim)} (${caption.stage}, after ${eventCount} events)`)
  })
}

const hasOracle = <Id extends string>(oracles: Record<Id, unknown>, id: string): id is Id => id in oracles
