// What the page needs at startup to open a link and caption its run. It must not import the definitions of the bugs,
// which would bring the whole algorithm with them.

import type { ServerId } from '../base/ids.ts'
import { msg } from '../i18n/translate.ts'
import { majoritySize } from '../raft/model/configuration.ts'
import type { PaperSection } from '../raft/model/paper-section.ts'
import type { AmendedFact } from './amended-facts.ts'

/** What a bug costs: a safety property, only progress, or nothing. */
export type BugHarm = 'safety' | 'progress' | 'none'

/**
 * @param number Identifies the bug's setting in links. Never change or reuse it.
 * @param caption The sentence for the moment at which `{server}` makes the mistake, in English. Show it with `t`.
 */
const bug = (number: number, harm: BugHarm, caption: string) => ({ number, harm, caption })

/** Every bug. The list is closed: for any other mistake, change the solution in Build Raft. */
export const BUGS = {
  voteWithoutComparing: bug(
    31,
    'safety',
    msg(
      /* id: voteWithoutComparing */ '{server} breaks a rule: it <b>votes for a server with a less up-to-date log</b>.',
    ),
  ),
  voteTwice: bug(
    32,
    'safety',
    msg(/* id: voteTwice */ '{server} breaks a rule: it <b>votes a second time in this term</b>.'),
  ),
  forgetTerm: bug(
    34,
    'safety',
    msg(/* id: forgetTerm */ '{server} breaks a rule: it <b>has forgotten its term</b>.'),
  ),
  forgetVote: bug(33, 'safety', msg('{server} breaks a rule: it <b>has forgotten its vote</b>.')),
  compareLengthOnly: bug(
    150,
    'safety',
    msg('{server} breaks a rule: it <b>compares only the lengths of the logs</b>.'),
  ),
  countLateVotes: bug(
    151,
    'safety',
    msg('{server} breaks a rule: it <b>counts a vote from an earlier term</b>.'),
  ),
  clearVoteOnStepDown: bug(
    152,
    'safety',
    msg('{server} breaks a rule: it <b>clears its vote, although the term has not changed</b>.'),
  ),
  clearVoteOnAppend: bug(
    230,
    'safety',
    msg('{server} breaks a rule: it <b>clears its vote on hearing from this term’s leader</b>.'),
  ),
  resetTimerOnRefusal: bug(
    153,
    'progress',
    msg('{server} breaks a rule: it <b>resets its election timer without granting a vote</b>.'),
  ),
  voteInOldTerm: bug(
    154,
    'progress',
    msg('{server} breaks a rule: it <b>considers a vote request from an older term</b>.'),
  ),
  skipRecordingVote: bug(
    155,
    'safety',
    msg('{server} breaks a rule: it <b>grants a vote without recording it</b>.'),
  ),
  skipOwnVote: bug(241, 'progress', msg('{server} breaks a rule: it <b>does not vote for itself</b>.')),
  skipRecordingOwnVote: bug(
    156,
    'safety',
    msg('{server} breaks a rule: it <b>does not record its vote for itself</b>.'),
  ),
  retryInSameTerm: bug(
    157,
    'progress',
    msg('{server} breaks a rule: it <b>starts another election without a new term</b>.'),
  ),
  ignoreElectionTimeout: bug(
    158,
    'progress',
    msg('{server} breaks a rule: it <b>keeps waiting after its election timer has expired</b>.'),
  ),
  leadInHigherTerm: bug(
    240,
    'safety',
    msg('{server} breaks a rule: it <b>adopts a higher term but keeps leading</b>.'),
  ),
  ignoreTermsInReplies: bug(
    44,
    'progress',
    msg('{server} breaks a rule: it <b>ignores a higher term in a reply</b>.'),
  ),
  commitOldTerms: bug(
    35,
    'safety',
    msg(
      /* id: commitOldTerms */ '{server} breaks a rule: it <b>commits an entry from an earlier term by counting replicas</b>.',
    ),
  ),
  stopCommitAtOldTerm: bug(
    232,
    'progress',
    msg('{server} breaks a rule: it <b>does not commit past an entry from an earlier term</b>.'),
  ),
  countMinority: bug(38, 'safety', msg('{server} breaks a rule: it <b>counts a minority as a majority</b>.')),
  truncateAlways: bug(
    36,
    'safety',
    msg(/* id: truncateAlways */ '{server} breaks a rule: it <b>deletes entries that do not conflict</b>.'),
  ),
  skipConsistencyCheck: bug(
    37,
    'safety',
    msg(
      /* id: skipConsistencyCheck */ '{server} breaks a rule: it <b>appends entries without checking the preceding entry</b>.',
    ),
  ),
  applyUncommitted: bug(
    39,
    'safety',
    msg('{server} breaks a rule: it <b>applies entries that it does not know to be committed</b>.'),
  ),
  commitPastLastNewEntry: bug(
    170,
    'safety',
    msg('{server} breaks a rule: it <b>commits entries that it has not compared with the leader’s</b>.'),
  ),
  lowerCommitIndex: bug(220, 'safety', msg('{server} breaks a rule: it <b>lowers its commitIndex</b>.')),
  acceptStaleReplies: bug(
    171,
    'safety',
    msg('{server} breaks a rule: it <b>counts an acknowledgment from an earlier term</b>.'),
  ),
  acceptStaleLeader: bug(
    172,
    'safety',
    msg('{server} breaks a rule: it <b>follows a leader from an earlier term</b>.'),
  ),
  appendDuplicates: bug(
    173,
    'safety',
    msg('{server} breaks a rule: it <b>appends entries that it already has</b>.'),
  ),
  matchOwnLastIndex: bug(
    174,
    'safety',
    msg('{server} breaks a rule: it <b>sets matchIndex beyond what the follower acknowledged</b>.'),
  ),
  lowerMatchIndex: bug(233, 'none', msg('{server} breaks a rule: it <b>lowers a follower’s matchIndex</b>.')),
  replyBeforeCommit: bug(
    175,
    'safety',
    msg('{server} breaks a rule: it <b>reports success for a write that is not committed yet</b>.'),
  ),
  assumeLogsMatch: bug(
    176,
    'progress',
    msg('{server} breaks a rule: it <b>assumes that every follower has its whole log</b>.'),
  ),
  neverBackUp: bug(
    177,
    'progress',
    msg('{server} breaks a rule: it <b>does not lower nextIndex after a rejection</b>.'),
  ),
  backUpOnStaleRejection: bug(
    221,
    'none',
    msg('{server} breaks a rule: it <b>acts on the rejection of an outdated request</b>.'),
  ),
  skipHeartbeats: bug(178, 'progress', msg('{server} breaks a rule: it <b>skips a heartbeat</b>.')),
  neverRetry: bug(
    179,
    'progress',
    msg('{server} breaks a rule: it <b>does not resend an unanswered request</b>.'),
  ),
  waitForHeartbeat: bug(
    180,
    'none',
    msg('{server} breaks a rule: it <b>does not send a new entry right away</b>.'),
  ),
  neverRedirect: bug(
    181,
    'none',
    msg('{server} breaks a rule: it <b>ignores a client instead of redirecting it</b>.'),
  ),
  ignoreSnapshotBoundary: bug(
    41,
    'safety',
    msg('{server} breaks a rule: it <b>ignores the snapshot’s last entry when comparing logs</b>.'),
  ),
  acceptStaleSnapshot: bug(
    42,
    'safety',
    msg('{server} breaks a rule: it <b>installs a snapshot older than its committed state</b>.'),
  ),
  snapshotWithoutSessions: bug(
    190,
    'safety',
    msg('{server} breaks a rule: it <b>leaves the client sessions out of its snapshot</b>.'),
  ),
  neverSendSnapshot: bug(
    191,
    'progress',
    msg('{server} breaks a rule: it <b>withholds its snapshot from a follower that needs it</b>.'),
  ),
  keepNextIndexAfterSnapshot: bug(
    192,
    'progress',
    msg('{server} breaks a rule: it <b>does not advance nextIndex past the snapshot</b>.'),
  ),
  installPartialSnapshot: bug(
    194,
    'safety',
    msg('{server} breaks a rule: it <b>installs a snapshot before the last chunk has arrived</b>.'),
  ),
  discardLogOnSnapshot: bug(
    195,
    'safety',
    msg('{server} breaks a rule: it <b>discards entries that follow a matching snapshot</b>.'),
  ),
  keepLogOnSnapshot: bug(
    196,
    'safety',
    msg('{server} breaks a rule: it <b>keeps a log that conflicts with the snapshot</b>.'),
  ),
  keepStateOnSnapshot: bug(
    197,
    'safety',
    msg('{server} breaks a rule: it <b>keeps its old state instead of loading the snapshot</b>.'),
  ),
  readBeforeOwnEntry: bug(
    40,
    'safety',
    msg(
      '{server} breaks a rule: it <b>starts a read before it has committed an entry from its own term</b>.',
    ),
  ),
  reuseHeartbeatRound: bug(
    200,
    'safety',
    msg('{server} breaks a rule: it <b>relies on heartbeats that it sent before the read arrived</b>.'),
  ),
  startLeaseOnReply: bug(
    201,
    'safety',
    msg('{server} breaks a rule: it <b>counts its lease from when the replies arrived</b>.'),
  ),
  readBeforeApplying: bug(
    202,
    'safety',
    msg(
      '{server} breaks a rule: it <b>answers a read before it has applied the log up to the readIndex</b>.',
    ),
  ),
  forgetLeaseOnRestart: bug(
    205,
    'safety',
    msg(
      '{server} breaks a rule: it <b>does not wait out a lease that it may have renewed before its restart</b>.',
    ),
  ),
  leadWithoutQuorum: bug(
    203,
    'progress',
    msg('{server} breaks a rule: it <b>stays leader although no majority has replied in time</b>.'),
  ),
  clearVoteOnLostQuorum: bug(
    231,
    'safety',
    msg('{server} breaks a rule: it <b>clears its vote as it steps down</b>.'),
  ),
  voteDespiteLeader: bug(
    204,
    'safety',
    msg('{server} breaks a rule: it <b>considers a candidate although a leader may still be active</b>.'),
  ),
  keepLeaseDuringTransfer: bug(
    210,
    'safety',
    msg('{server} breaks a rule: it <b>keeps its lease although it is transferring leadership</b>.'),
  ),
  obeyStaleTimeoutNow: bug(
    213,
    'safety',
    msg('{server} breaks a rule: it <b>obeys a TimeoutNow from an older term</b>.'),
  ),
  neverAbortTransfer: bug(
    214,
    'progress',
    msg('{server} breaks a rule: it <b>keeps waiting for a transfer that has timed out</b>.'),
  ),
} as const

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
export interface RuleBrokenFact {
  readonly kind: 'RuleBroken'
  readonly server: ServerId
  readonly rule: PaperSection
  readonly broken: BugId
}

/** Anything that a server can report, with or without bugs. */
export type ServerFact = AmendedFact | RuleBrokenFact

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
