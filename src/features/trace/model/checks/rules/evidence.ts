import type { TraceStep } from '../../history/step.ts'

/** The values of a step that a rule can require. */
export type StepEvidence =
  | 'term'
  | 'vote'
  | 'role'
  | 'commit'
  | 'log'
  | 'oldTerm'
  | 'oldRole'
  | 'oldCommit'
  | 'oldLog'
  | 'peer'
  | 'messageTerm'
  | 'entryId'
  | 'entries'
  | 'leaderCommit'
  | 'accepted'
  | 'isAfterHandling'

/** Something that a trace lacks, and without which some rules cannot be checked. */
export type MissingEvidence =
  | Exclude<StepEvidence, `old${string}`>
  | 'previousLine'
  | 'messageType'
  | 'members'
  | 'otherServers'
  | 'applies'
  | 'timestamps'
  | 'heartbeats'
  | 'order'

/** A step at which the given values are known. */
export type StepWith<Needs extends StepEvidence> = TraceStep & {
  readonly [K in Needs]: NonNullable<TraceStep[K]>
}
