import type { ReasonId } from '#content/reasons/reason-ids.ts'
import { doGuaranteesHold } from '../status/cluster-status.ts'
import type { Arguer, Argument, Situation } from './argument.ts'
import {
  argueDeletion,
  argueLateRequest,
  argueLostWrite,
  argueOlderEntry,
  argueRefusal,
  argueReplay,
  argueStepDown,
} from './entries.ts'
import {
  argueCommit,
  argueSplitVote,
  argueStuckWrite,
  argueTooFewVotes,
  argueTwoLeaders,
  argueVictory,
} from './majorities.ts'

const ARGUERS: Readonly<Partial<Record<ReasonId, Arguer>>> = {
  'leader.commit': (situation) =>
    (situation.claims.some(({ id }) => id === 'writeIsStuck') ? argueStuckWrite : argueCommit)(situation),
  'candidate.majority': (situation) => argueVictory(situation) ?? argueTooFewVotes(situation),
  minorityWrite: argueStuckWrite,
  noMajority: (situation) =>
    situation.claims.some(({ values }) => values.commands?.length) ? argueStuckWrite(situation) : null,
  twoLeaders: argueTwoLeaders,
  splitVote: argueSplitVote,
  'requestVote.upToDate': argueRefusal,
  'appendEntries.truncate': argueDeletion,
  lostWrite: argueLostWrite,
  strayEntries: argueLateRequest,
  stepDown: argueStepDown,
  'leader.ownTerm': argueOlderEntry,
  replay: argueReplay,
}

/** Returns a reason's argument about a run of the built-in Raft, or `null` if only the general reason holds there. */
export const findArgument = (id: ReasonId, situation: Situation): Argument | null =>
  doGuaranteesHold(situation.frame) ? (ARGUERS[id]?.(situation) ?? null) : null
