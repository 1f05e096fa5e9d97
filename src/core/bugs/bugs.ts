// What the page needs at startup to open a link. It must not import the definitions of the bugs,
// which would bring the whole algorithm with them.

import type { ServerId } from '../base/ids.ts'
import { majoritySize } from '../raft/model/configuration.ts'
import type { PaperSection } from '../raft/model/paper-section.ts'
import type { AmendedFact } from './amended-facts.ts'

/** What a bug costs: a safety property, only progress, or nothing. */
export type BugHarm = 'safety' | 'progress' | 'none'

/**
 * Every bug, with the number that identifies its setting in links. Never change or reuse one. The list is closed: for any
 * other bug, change the solution in Build Raft.
 */
export const BUGS = {
  voteWithoutComparing: { number: 31, harm: 'safety' },
  voteTwice: { number: 32, harm: 'safety' },
  forgetTerm: { number: 34, harm: 'safety' },
  forgetVote: { number: 33, harm: 'safety' },
  compareLengthOnly: { number: 150, harm: 'safety' },
  countLateVotes: { number: 151, harm: 'safety' },
  clearVoteOnStepDown: { number: 152, harm: 'safety' },
  clearVoteOnAppend: { number: 230, harm: 'safety' },
  resetTimerOnRefusal: { number: 153, harm: 'progress' },
  voteInOldTerm: { number: 154, harm: 'progress' },
  skipRecordingVote: { number: 155, harm: 'safety' },
  skipOwnVote: { number: 241, harm: 'progress' },
  skipRecordingOwnVote: { number: 156, harm: 'safety' },
  retryInSameTerm: { number: 157, harm: 'progress' },
  ignoreElectionTimeout: { number: 158, harm: 'progress' },
  leadInHigherTerm: { number: 240, harm: 'safety' },
  ignoreTermsInReplies: { number: 44, harm: 'progress' },
  commitOldTerms: { number: 35, harm: 'safety' },
  stopCommitAtOldTerm: { number: 232, harm: 'progress' },
  countMinority: { number: 38, harm: 'safety' },
  truncateAlways: { number: 36, harm: 'safety' },
  skipConsistencyCheck: { number: 37, harm: 'safety' },
  applyUncommitted: { number: 39, harm: 'safety' },
  commitPastLastNewEntry: { number: 170, harm: 'safety' },
  lowerCommitIndex: { number: 220, harm: 'safety' },
  acceptStaleReplies: { number: 171, harm: 'safety' },
  acceptStaleLeader: { number: 172, harm: 'safety' },
  appendDuplicates: { number: 173, harm: 'safety' },
  matchOwnLastIndex: { number: 174, harm: 'safety' },
  lowerMatchIndex: { number: 233, harm: 'none' },
  replyBeforeCommit: { number: 175, harm: 'safety' },
  assumeLogsMatch: { number: 176, harm: 'progress' },
  neverBackUp: { number: 177, harm: 'progress' },
  backUpOnStaleRejection: { number: 221, harm: 'none' },
  skipHeartbeats: { number: 178, harm: 'progress' },
  neverRetry: { number: 179, harm: 'progress' },
  waitForHeartbeat: { number: 180, harm: 'none' },
  neverRedirect: { number: 181, harm: 'none' },
  ignoreSnapshotBoundary: { number: 41, harm: 'safety' },
  acceptStaleSnapshot: { number: 42, harm: 'safety' },
  snapshotWithoutSessions: { number: 190, harm: 'safety' },
  neverSendSnapshot: { number: 191, harm: 'progress' },
  keepNextIndexAfterSnapshot: { number: 192, harm: 'progress' },
  installPartialSnapshot: { number: 194, harm: 'safety' },
  discardLogOnSnapshot: { number: 195, harm: 'safety' },
  keepLogOnSnapshot: { number: 196, harm: 'safety' },
  keepStateOnSnapshot: { number: 197, harm: 'safety' },
  readBeforeOwnEntry: { number: 40, harm: 'safety' },
  reuseHeartbeatRound: { number: 200, harm: 'safety' },
  startLeaseOnReply: { number: 201, harm: 'safety' },
  readBeforeApplying: { number: 202, harm: 'safety' },
  forgetLeaseOnRestart: { number: 205, harm: 'safety' },
  leadWithoutQuorum: { number: 203, harm: 'progress' },
  clearVoteOnLostQuorum: { number: 231, harm: 'safety' },
  voteDespiteLeader: { number: 204, harm: 'safety' },
  keepLeaseDuringTransfer: { number: 210, harm: 'safety' },
  obeyStaleTimeoutNow: { number: 213, harm: 'safety' },
  neverAbortTransfer: { number: 214, harm: 'progress' },
} as const satisfies Record<string, { number: number; harm: BugHarm }>

/** Identifies a bug, and is the key of the setting that turns it on. */
export type BugId = keyof typeof BUGS

/** The ID of every bug, in display order. If two replace the same step, the earlier one acts first. */
export const BUG_IDS = Object.keys(BUGS) as readonly BugId[]

/** The bugs that can violate safety. Any other leaves Raft's guarantees intact. */
export const SAFETY_BUG_IDS = BUG_IDS.filter((id) => BUGS[id].harm === 'safety')

/** Which bugs are turned on. */
export type BugSettings = Readonly<Record<BugId, boolean>>

/** Correct Raft. */
export const NO_BUGS = Object.fromEntries(BUG_IDS.map((id) => [id, false])) as BugSettings

/** Reports that a bug changed a server's behavior. The facts that follow it describe the effect. */
export interface BugTriggeredFact {
  readonly kind: 'BugTriggered'
  readonly server: ServerId
  readonly rule: PaperSection
  readonly bug: BugId
}

/** Anything that a server can report, with or without bugs. */
export type ServerFact = AmendedFact | BugTriggeredFact

type KebabCase<Text extends string> = Text extends `${infer First}${infer Rest}`
  ? `${First extends Lowercase<First> ? First : `-${Lowercase<First>}`}${KebabCase<Rest>}`
  : Text

/** The name of a bug in lessons and on the command line, such as `vote-twice`. */
export type BugName = KebabCase<BugId>

/** Returns a bug's name: its ID in kebab case. */
export const formatBugName = (id: BugId) =>
  id.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`) as BugName

/** Returns how many of `voters` the servers take for a quorum: a majority, or with `countMinority` one fewer. */
export const quorumSize = (
  voters: readonly ServerId[],
  { countMinority }: Pick<BugSettings, 'countMinority'>,
): number => Math.max(1, majoritySize(voters) - (countMinority ? 1 : 0))
