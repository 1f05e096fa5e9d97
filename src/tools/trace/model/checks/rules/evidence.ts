// Traces of Raft programs differ in what they record. Each of the checker's rules lists the evidence that it needs from
// a transition. Where some is missing, the rule is reported as not checked, with the reason.

import type { TraceTransition } from '../../history/transition.ts'

/** The values of a transition that a rule can require. */
export type TransitionEvidence =
  // The server's state after the line.
  | 'term'
  | 'vote'
  | 'role'
  | 'commit'
  | 'log'
  // Its state before the line.
  | 'oldTerm'
  | 'oldRole'
  | 'oldCommit'
  | 'oldLog'
  // The line's message.
  | 'peer'
  | 'messageTerm'
  | 'entryId'
  | 'entries'
  | 'leaderCommit'
  // Whether the server granted or accepted the request.
  | 'accepted'
  // That the line was written after its event was handled, so that it shows the effects.
  | 'isAfterHandling'

/** Something that a trace lacks, and without which some rules cannot be checked. */
export type MissingEvidence =
  | Exclude<TransitionEvidence, `old${string}`>
  /** The server's previous line, or others before this one, may be missing. */
  | 'previousLine'
  /** A message was not recognized, or the trace does not record the kind that is needed. */
  | 'messageType'
  /** Which servers are voters. */
  | 'members'
  /** The lines of enough other servers to count a majority. */
  | 'otherServers'
  /** Lines that show entries being applied. */
  | 'applies'
  | 'timestamps'
  /** Enough heartbeats to measure their interval. */
  | 'heartbeats'
  /** The order of different servers' lines. */
  | 'order'

/** A transition at which the given values are known. */
export type TransitionWith<Needs extends TransitionEvidence> = TraceTransition & {
  readonly [K in Needs]: NonNullable<TraceTransition[K]>
}
