import { ARGUMENT_MESSAGES } from '#content/narration/facts/argument-claims.ts'
import { type Claim, createClaimFactory } from '#content/narration/facts/claim.ts'
import type { Reason } from '#content/reasons/reasons.ts'
import type { LogIndex, ServerId } from '#core/base/ids.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { nameEntries } from '../beats/name-entries.ts'

/** A reason, told with the servers and entries of one run. It holds only for correct Raft, within its assumptions. */
export interface Argument {
  /** Replaces the general reason's, if the argument makes a point of its own. */
  readonly heading?: Omit<Reason, 'text'>
  readonly claims: readonly Claim[]
  readonly diagram?: GroupDiagram
  /** The servers that the argument rests on, and the index of their entry, if it is about one. */
  readonly evidence: { readonly servers: readonly ServerId[]; readonly index?: LogIndex }
}

/** Some groups among the voters, as in the paper's Figure 9. */
export interface GroupDiagram {
  /** All voters, ordered so that each group is contiguous. */
  readonly voters: readonly ServerId[]
  readonly groups: readonly Group[]
}

export interface Group {
  readonly label: Claim
  readonly servers: readonly ServerId[]
  /** The term in which the group acted, if that is one term. */
  readonly term?: number
  /** Set if the group stands for any majority. Its `servers` then overlap the other group as little as they can. */
  readonly isExample?: true
}

/** What a caption is about, and the run up to there. */
export interface Situation {
  readonly frame: Frame
  readonly facts: readonly FactRecord[]
  /** The facts of the caption's beat. A status has none. */
  readonly records: readonly FactRecord[]
  /** The caption's sentences. */
  readonly claims: readonly Claim[]
}

/** Returns the argument in a situation, or `null` if it does not hold there as worded. */
export type Arguer = (situation: Situation) => Argument | null

export const say = createClaimFactory(ARGUMENT_MESSAGES)

/** Returns the values for a sentence about one of a server's entries. */
export const nameEntry = (server: ServerId, index: number, frame: Frame) =>
  nameEntries({ server, first: index, last: index }, frame)
