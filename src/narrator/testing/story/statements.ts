import type { Claim } from '#content/narration/facts/claim.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import type { Change } from './changes.ts'
import type { Remedy, Unsettled } from './unsettled.ts'

/** Something that a caption can say, with the server and the command that it is about. */
export interface Statement {
  readonly kind:
    | Change['kind']
    | 'append'
    | 'defeat'
    | 'stuckWrite'
    | 'unanswered'
    | 'repeatedElections'
    | Unsettled['kind']
    | Remedy
  readonly server?: string
  readonly command?: string
}

/** A server that restarts with a damaged disk comes back as a follower, and may have lost entries. */
const DAMAGED_RESTARTS = ['lostVote', 'lostDisk', 'lostLogTail'] as const

/** The IDs of the claims that make each statement. */
const CLAIM_IDS: Readonly<Record<Statement['kind'], readonly Claim['id'][]>> = {
  // Changes
  candidacy: [
    'raisesTerm',
    'startsElection',
    'startsAnotherElection',
    'becameCandidate',
    'becameCandidateAgain',
    'groupStoodForElection',
    'keepTimingOut',
    'termKeepsRising',
  ],
  victory: ['isLeader', 'wasElected', 'wasElectedAlone', 'wasElectedByOthers', 'wasElectedWithoutOwnVote'],
  stepDown: [
    ...DAMAGED_RESTARTS,
    'stepsDown',
    'steppedDown',
    'stepsDownForHigherTerm',
    'takesTermAndStepsDown',
    'healthyLeaderStepsDown',
  ],
  withdrawal: [
    ...DAMAGED_RESTARTS,
    'abandonsElection',
    'abandonedElection',
    'groupBecameFollowers',
    'takesTermAndWithdraws',
  ],
  crash: ['isDown', 'crashed', 'serversCrashed'],
  restart: [...DAMAGED_RESTARTS, 'restarted', 'serversRestarted'],
  splitVote: ['voteIsSplit', 'voteWasSplit', 'termIsSplit'],
  append: ['appendedCommand', 'commandsWereAppended', 'isCopyingCommand', 'appendsWithoutMajority'],
  catchUp: ['copiesAndCatchesUp', 'catchesUp', 'groupCaughtUp', 'groupDeletedAndCaughtUp'],
  erasure: [
    'deletesConflict',
    'lostDisk',
    'lostLogTail',
    'deletedEntries',
    'groupDeleted',
    'groupDeletedAndCaughtUp',
  ],
  commit: [
    'committedByCount',
    'commandIsCommitted',
    'commandsAreCommitted',
    'commandSucceeded',
    'commandsSucceeded',
    'committedAgain',
    'committedWithoutReply',
    'commitIsUnknown',
  ],
  duplicate: ['committedAgain'],
  loss: ['commandWasLost', 'commandsWereLost', 'lostWithoutReply'],
  defeat: ['lacksVotes', 'cannotWin', 'candidateLacksMajority', 'startsAnotherElection', 'lostElection'],
  stuckWrite: ['writeIsStuck', 'appendsWithoutMajority'],
  unanswered: ['requestWasLost', 'clientGaveUp', 'commandsWereGivenUp'],
  repeatedElections: ['keepTimingOut', 'termKeepsRising'],

  // What is unsettled at rest
  noMajority: [
    'leadsWithoutMajority',
    'leadsWithoutJointMajority',
    'rivalsWithoutMajority',
    'noLeaderAndNoMajority',
    'tooFewUp',
    'noLeaderPossible',
    'noMajorityUp',
  ],
  twoLeaders: ['rivals', 'rivalsWithoutMajority', 'rivalsWithOneMajority'],
  missingEntries: ['lackCommands'],
  strayEntry: ['strayCommands', 'uncommittedCommands', 'doomedCommands'],
  manyEntriesDiffer: ['lackEntries', 'strayEntries', 'uncommittedEntries'],
  uncommittedEntry: ['uncommittedCommands', 'doomedCommands', 'cannotCommitYet'],
  noReply: ['noReply', 'noReplyMayRetry', 'committedWithoutReply', 'lostWithoutReply', 'undelivered'],

  // Remedies
  suggestRestart: [
    'restartForMajority',
    'restartAndHeal',
    'healAndRestart',
    'bringBackToCatchUp',
    'bringBackAndSend',
  ],
  suggestHeal: ['restartAndHeal', 'healAndRestart', 'healForMajority', 'healToRejoin'],
  suggestSend: ['nextCommandReplaces', 'nextCommandCommits', 'nextCommandRevealsCommit', 'bringBackAndSend'],
  suggestRetry: [
    'noReplyMayRetry',
    'mustRetry',
    'mustRetryLostCommand',
    'mayWaitOrRetry',
    'retryWouldDuplicate',
  ],
}

/** Whether one of a caption's claims makes a statement, about its server and its command. */
export const makesStatement = (claims: readonly Claim[], { kind, server, command }: Statement): boolean =>
  claims.some(
    (claim) =>
      CLAIM_IDS[kind].includes(claim.id) &&
      (server === undefined || listServers(claim).includes(server)) &&
      (command === undefined || listCommands(claim).includes(command)),
  )

const listServers = ({ values }: Claim): string[] =>
  [values.servers ?? values.server ?? []].flat().map(formatNodeName)

const listCommands = ({ values }: Claim): string[] =>
  [values.commands ?? values.command ?? values.contents?.commands ?? []]
    .flat()
    .map((item) =>
      typeof item === 'string' ? item : formatCommandAsInLog('kind' in item ? item : item.command),
    )
