// etcd's ordinary log shows few messages in full, and its clock may count whole seconds, so pairing and time leave the
// order of a leader change open. Terms settle it: nobody is in a term before its campaign, or hears from its leader
// before the election.

import type { TraceEvent } from '../events/event.ts'

/** Maps the index of an event that learns of a term, or of its leader, to that of an event that must precede it. */
export function findTermCauses(events: readonly TraceEvent[]): Map<number, number> {
  const causes = new Map<number, number>()
  if (!events.some(({ isLoggedBeforeHandling }) => isLoggedBeforeHandling)) return causes
  const milestones = indexMilestones(events)
  const previousByNode: TraceEvent[] = []
  events.forEach((event, index) => {
    const cause = listPossibleCauses(event, previousByNode[event.node])
      .map((milestone) => milestones.get(milestone))
      .find((found) => found !== undefined)
    if (cause !== undefined && events[cause]?.node !== event.node) causes.set(index, cause)
    previousByNode[event.node] = event
  })
  return causes
}

/** A step in the life of a term. The numbers are the term, and then the servers concerned. */
type Milestone =
  | `${'campaign' | 'election'} ${number | null}`
  | `entry ${number | null} ${number}`
  | `request ${number | null} ${number} ${number}`

/** Finds the earliest event of each milestone. */
function indexMilestones(events: readonly TraceEvent[]): Map<Milestone, number> {
  const milestones = new Map<Milestone, number>()
  events.forEach(({ kind, node, peer, message, before, after: { term, role }, at }, index) => {
    const note = (milestone: Milestone) => {
      if (at < (events[milestones.get(milestone) ?? -1]?.at ?? Infinity)) milestones.set(milestone, index)
    }
    if (kind === 'timeout') note(`campaign ${term}`)
    if (kind === 'send' && message?.kind === 'RequestVote') note(`request ${term} ${node} ${peer}`)
    // The first line of an excerpt may find its server long in its term or role.
    const isChange = kind === 'timeout' || (kind === 'state' && role !== null)
    if (isChange && term !== before.term) note(`entry ${term} ${node}`)
    if (isChange && role === 'leader' && before.role === 'candidate') note(`election ${term}`)
  })
  return milestones
}

/** Lists the milestones that precede an event, the latest first. `previous` is its server's previous event. */
function listPossibleCauses(event: TraceEvent, previous: TraceEvent | undefined): Milestone[] {
  const { kind, before, after } = event
  if (!event.isLoggedBeforeHandling) return []
  if (kind === 'recv') return listCausesOfMessage(event)
  if (kind !== 'state' || after.role !== 'follower' || event.followsGap) return []
  const isExplained = previous?.kind === 'recv' && previous.message?.term === after.term
  if (after.term !== before.term) return isExplained ? [] : [`campaign ${after.term}`]
  // A candidate gives up when a majority has refused, or else when it hears from the winner.
  const wasRefused = isExplained && previous.message?.kind === 'RequestVoteReply' && !previous.message.granted
  return before.role === 'candidate' && !wasRefused ? [`election ${after.term}`] : []
}

/** Does the same for a message of which a line shows only the type and the term. */
function listCausesOfMessage({ node, peer, message }: TraceEvent): Milestone[] {
  if (message?.kind !== 'Other' || message.standsFor === undefined) return []
  const { term, standsFor } = message
  if (standsFor === 'RequestVote') return [`request ${term} ${peer} ${node}`, `entry ${term} ${peer}`]
  if (standsFor.endsWith('Reply')) return [`entry ${term} ${peer}`, `campaign ${term}`]
  return [`election ${term}`, `entry ${term} ${peer}`]
}
