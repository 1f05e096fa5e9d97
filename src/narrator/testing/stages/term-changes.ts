import type { Claim } from '#content/narration/facts/claim.ts'
import { MAX_SERVERS } from '#core/base/ids.ts'
import type { SeenRest, Stepper } from '../stepper.ts'
import type { WatchedEvent, WatchedServer } from './stage-oracle.ts'

/** A vote is told with the last of its round, after at most two stages of each other voter. */
const MAX_RESTS_BEFORE_VOTE = 2 * MAX_SERVERS

/** Like `listUntoldBy`, but steps on from the last of the rests if a vote may still be waiting for its round. */
export async function listUntoldTerms(
  events: readonly WatchedEvent[],
  rests: readonly SeenRest[],
  stepper: Stepper,
): Promise<string[]> {
  if (listUntoldBy(rests, events).length === 0) return []
  return listUntoldBy([...rests, ...(await stepper.press(1, MAX_RESTS_BEFORE_VOTE))], events)
}

/**
 * Lists the changes of a server's term that no rest tells. The caption must cover the event, and name the server. If a
 * message has brought the term, it must name that too, unless the server votes or campaigns in that term's election.
 */
function listUntoldBy(rests: readonly SeenRest[], events: readonly WatchedEvent[]): string[] {
  return events.flatMap(({ before, after, received }, event) => {
    const claims = rests
      .filter(({ caption }) => caption?.neighbors.some((record) => record.event === event))
      .flatMap((rest) => rest.claims)
    const isTold = ({ id, role, currentTerm }: WatchedServer) => {
      const isImplied = received === undefined || received.kind === 'RequestVote' || role === 'candidate'
      return claims.some(
        (claim) => namesServer(claim, id) && (isImplied || claim.values.term === currentTerm),
      )
    }
    return after
      .filter(({ id, currentTerm }) => currentTerm !== (before[id - 1]?.currentTerm ?? currentTerm))
      .filter((server) => !isTold(server))
      .map(({ id, currentTerm }) => `S${id} takes term ${currentTerm} in event ${event} (${received?.kind})`)
  })
}

const namesServer = ({ values: { server, servers, voters } }: Claim, id: number): boolean =>
  [server, servers, voters].flat().some((named) => named === id)
