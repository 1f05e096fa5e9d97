import { type ServerId, serverId } from '#core/base/ids.ts'
import { isLogBehind } from '#core/raft/model/log.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import {
  electsAnybody,
  isLearnerInOwnLog,
  isMajority,
  isRunningLeader,
  type OracleRun,
  type VoterSets,
  winsUnopposed,
} from './oracle-run.ts'

/** What the sentences of one answer are about. */
export interface VerdictContext {
  readonly run: OracleRun
  /** The members as the Majority chip shows them. */
  readonly members: VoterSets
}

interface CandidateContext extends VerdictContext {
  readonly id: ServerId
  /** Whether to simulate this server's election, which is too slow to do for all of them. */
  readonly isReplayed: boolean
}

/** A sentence's values as printed, and those of the count in it, such as `2 of 5 servers`. */
type Values = Readonly<Record<string, string | undefined>>
/** Functions that say whether a sentence is true, by the sentence's ID. */
export type VerdictOracles<Context> = Readonly<Record<string, (context: Context, values: Values) => boolean>>

/** Oracles for the status line, and for the obstacles that any answer may name. */
export const STATUS_ORACLES: VerdictOracles<VerdictContext> = {
  everyServerDown: ({ run }) => run.world.hosts.every(({ up }) => !up),
  noLeaderPossible: ({ run }) => !electsAnybody(run),
  noMajorityUp: ({ run, members }) => !isMajority(members, run.isRunning),
  tooFewUp: ({ run, members }, values) => isCountRight(values, members, run.isRunning),
  noConnectedQuorum: ({ run }) => !run.world.ids().some(run.reachesMajority),
  leaderCutOff: ({ run }, { leader }) =>
    each(leader, (id) => isRunningLeader(run.host(id)) && !run.reachesMajority(id)),
  followersKeptWaiting: ({ run }, { followers }) => each(followers, run.reachesMajority),
  matchCountsLostEntries: ({ run }, { follower }) =>
    each(follower, (id) => run.host(id).diskFailureCount > 0 || run.host(id).hasLostLogTail),
  disksStalled: ({ run }, { servers }) => each(servers, (id) => run.host(id).writing.stall !== null),
  messagesAwaitDisk: ({ run }, { servers }) =>
    each(servers, (id) => run.host(id).writing.heldMessages.length > 0),
  nobodyCanWin: ({ run }) => !electsAnybody(run),
  cannotProgress({ run }) {
    const future = run.fork()
    for (const server of run.world.ids())
      future.act({ kind: 'Command', server, command: { kind: 'Put', key: 'new', value: '1' } })
    future.play(700)
    return !hasNewCommand(future)
  },
}

const wins = ({ run, id, isReplayed }: CandidateContext) => !isReplayed || winsUnopposed(run, id, 4000)
const loses = ({ run, id, isReplayed }: CandidateContext) => !isReplayed || !winsUnopposed(run, id, 140)

/** Oracles for one server's row in "Who can win an election now?" */
export const CANDIDATE_ORACLES: VerdictOracles<CandidateContext> = {
  winsAlone: wins,
  winsWithVotes: wins,
  winsAfterCatchingUp: wins,
  alreadyLeads: ({ run, id }) =>
    isRunningLeader(run.host(id)) && !(run.isSafe && run.lacksCommitted(run.host(id))),
  candidateIsDown: ({ run, id }) => !run.host(id).up,
  candidateIsPaused: ({ run, id }) => run.host(id).paused,
  candidateIsLearner: ({ run, id }) => isLearnerInOwnLog(run.host(id)) && !winsUnopposed(run, id, 400),
  leadsCutOff: ({ run, id }) => !run.reachesMajority(id),
  leadsWithoutCommitted: ({ run, id }) => run.lacksCommitted(run.host(id)),
  leadsCutOffWithoutCommitted: ({ run, id }) =>
    !run.reachesMajority(id) && run.lacksCommitted(run.host(id)) && !winsUnopposed(run, id, 900),
  losesCutOff: (context) => !context.run.reachesMajority(context.id) && loses(context),
  losesToNewerLogs: ({ run, ...context }, { voters }) =>
    each(voters, (voter) => isLogBehind(run.host(context.id).server.log, run.host(voter).server.log)) &&
    loses({ run, ...context }),
  losesToLongerLogs: ({ run, ...context }, { voters }) =>
    each(voters, (voter) => run.host(context.id).server.log.length < run.host(voter).server.log.length) &&
    loses({ run, ...context }),
  losesToFutureLongerLogs: loses,
  losesToDisk: loses,
  losesTooSlow: loses,
  losesWithoutOwnVote: (context) => context.run.world.settings.skipOwnVote && loses(context),
  losesToEarlierVotes: loses,
  losesToKnownLeader: loses,
  losesToLaterTerm: loses,
  losesToEntriesInFlight: loses,
  losesToFutureLogs: loses,
  losesToFutureVotes: loses,
  losesToFutureLeader: loses,
  losesToFutureTerm: loses,
}

/** The IDs of the phrases that name the steps of a remedy, by the interventions that each allows. */
export const REMEDY_STEP_IDS: Readonly<Partial<Record<Intervention['kind'], readonly string[]>>> = {
  Heal: ['healNetwork'],
  Restart: ['restartStep', 'rebootStep'],
  Resume: ['resumeStep'],
  Crash: ['crashStep', 'rebootStep'],
}

/** The messages that have no oracle of their own. */
export const IDS_WITHOUT_ORACLE: readonly string[] = [
  // Checked as part of a whole answer in verdicts.isolated.test.ts.
  ...new Set(Object.values(REMEDY_STEP_IDS).flat()),
  ...['canWin', 'oneWayToRecover', 'countOfVoters', 'countOfMembers', 'countOfServers'],
  ...['canProgress', 'progressUnaided', 'progressAfterElection', 'progressAfterRemedy'],
  // Connecting words.
  ...['eitherRemedy', 'resultAndReason'],
  // Reports of what the search tried.
  ...['noRecoveryFound', 'stalledInFuture', 'haltedInFuture', 'nobodyWon'],
  ...['noneWon', 'leadsUnconfirmed', 'futuresSimulated', 'clientWasMoved'],
  // Not checked against random runs.
  ...['otherRemedies', 'startsNoElection', 'winnerCount', 'noneCanWin'],
]

/** Whether a run has committed the command that the question about progress sends. */
export const hasNewCommand = ({ commits }: OracleRun): boolean =>
  [...commits.values()].flat().some(({ command }) => command.kind === 'Put' && command.key === 'new')

/** The servers in a text such as `S1–S3, S5`. */
export const idsIn = (text = ''): ServerId[] =>
  [...text.matchAll(/S(\d)(?:–S(\d))?/g)].flatMap(([, from = '', to = from]) =>
    Array.from({ length: +to - +from + 1 }, (_, i) => serverId(+from + i)),
  )

/** Whether a value names at least one server, and all that it names meet a condition. */
function each(names: string | undefined, condition: (id: ServerId) => boolean): boolean {
  return idsIn(names).length > 0 && idsIn(names).every(condition)
}

function isCountRight(
  { count, size, set }: Values,
  members: VoterSets,
  agrees: (id: ServerId) => boolean,
): boolean {
  const voters = members[set === 'new' ? 1 : 0] ?? []
  return Number(count) === voters.filter(agrees).length && Number(size) === voters.length
}
