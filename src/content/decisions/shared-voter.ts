import { formatNodeName, logIndex, millis, serverId, term } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { buildScenario } from '#core/scenario/build-scenario.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { highlightEntry, highlightServers, type ScenarioStep } from '#core/scenario/step.ts'
import { afterEventsAt } from '#core/simulation/history/position.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  partitionNetwork,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { formatNodeList } from '../narration/node-list.ts'

/**
 * Two majorities of a cluster of at least three servers, each in ascending order. The learner picks them in a lesson's
 * question.
 */
export interface MajorityPair {
  readonly serverCount: number
  /** The IDs of the servers that store the new entry. */
  readonly holders: readonly number[]
  /** The IDs of the servers that take part in the next election. */
  readonly voters: readonly number[]
}

/** Every message takes equally long, so that the timeline below holds for any two majorities. */
const LATENCY_MS = 10

// The timeline. Each action of the script is followed by the time of the step that shows its result.
const CLIENT_REQUEST_AT_MS = 15
const SHOW_COMMIT_AT_MS = 60
const FAILED_ELECTION_AT_MS = 70
const SHOW_REFUSAL_AT_MS = FAILED_ELECTION_AT_MS + LATENCY_MS
const WINNING_ELECTION_AT_MS = 100
const SHOW_WINNER_AT_MS = WINNING_ELECTION_AT_MS + 2 * LATENCY_MS

/** The entry that the first majority stores. */
export const SHARED_ENTRY = { term: term(2), command: buildPutCommand('x', '2') } as const

/** Where the client's command is appended. Every log starts with one entry. */
const NEW_ENTRY_INDEX = 2

/**
 * Builds a scenario that acts out the safety argument of §5.4.3 for any two majorities:
 * 1. The leader replicates an entry only to `holders`, and commits it.
 * 2. The leader crashes, and only `voters` can reach each other. One that lacks the entry starts an election, but the
 *    shared voter, which is in both majorities, refuses it. This step is left out if every voter has the entry.
 * 3. The shared voter is elected, so the new leader has the entry.
 */
export function buildSharedVoterScenario(majorities: MajorityPair): Scenario {
  const roles = assignRoles(majorities)
  const steps = buildSteps(majorities, roles)
  return { ...buildScriptedCluster(majorities, roles), steps }
}

/** The IDs of the servers that play a part in the scenario. */
interface Roles {
  /** The first leader: a holder, and if possible not a voter. */
  readonly leader: number
  /** A server in both majorities. Any two majorities have one. */
  readonly sharedVoter: number
  /** A voter that lacks the new entry, if there is one. */
  readonly laggingVoter: number | undefined
}

function assignRoles({ holders, voters }: MajorityPair): Roles {
  return {
    leader: holders.find((id) => !voters.includes(id)) ?? (holders.at(-1) as number),
    sharedVoter: holders.find((id) => voters.includes(id)) as number,
    laggingVoter: voters.find((id) => !holders.includes(id)),
  }
}

function buildSteps(
  { holders, voters }: MajorityPair,
  { leader, sharedVoter, laggingVoter }: Roles,
): ScenarioStep[] {
  const names = {
    leader: formatNodeName(serverId(leader)),
    shared: formatNodeName(serverId(sharedVoter)),
    holders: formatNodeList(holders.map(serverId)),
    voters: formatNodeList(voters.map(serverId)),
  }
  const stepAt = (ms: number, text: string, ...highlightedServers: number[]): ScenarioStep => ({
    ...afterEventsAt(millis(ms)),
    text,
    targets: [...highlightServers(...highlightedServers), ...highlightEntry(NEW_ENTRY_INDEX, sharedVoter)],
    shows: ['logs'],
    question: null,
    notes: '',
  })
  const commitText = t(
    'Only {holders} store entry 2. It is from {leader}’s own term, so {leader} has committed it. Keep your eye on **{shared}**.',
    names,
  )
  const describeRefusal = (candidate: number) =>
    t(
      'Now only {voters} can vote. {candidate} lacks the entry, and needs all of their votes. **{shared} refuses**, because its own log is more up-to-date.',
      { ...names, candidate: formatNodeName(serverId(candidate)) },
    )
  const winnerText = t('{voters} elect **{shared}**. The new leader has the committed entry.', names)
  const refusalSteps =
    laggingVoter === undefined
      ? []
      : [stepAt(SHOW_REFUSAL_AT_MS, describeRefusal(laggingVoter), laggingVoter, sharedVoter)]
  return [
    stepAt(SHOW_COMMIT_AT_MS, commitText, ...holders),
    ...refusalSteps,
    stepAt(SHOW_WINNER_AT_MS, winnerText, ...voters),
  ]
}

/** Builds the scenario without its steps. It starts with `leader` elected and one committed entry in every log. */
function buildScriptedCluster(
  { serverCount, holders, voters }: MajorityPair,
  { leader, sharedVoter, laggingVoter }: Roles,
): Scenario {
  const ids = Array.from({ length: serverCount }, (_, i) => i + 1)
  const connectOnly = (group: readonly number[]) =>
    partitionNetwork(
      group,
      ids.filter((id) => !group.includes(id)),
    )
  const failedElectionActions =
    laggingVoter === undefined
      ? []
      : [crashServer(leader), connectOnly(voters), expireElectionTimer(laggingVoter)]
  return buildScenario({
    name: t('Your two majorities'),
    seed: 1,
    servers: serverCount,
    settings: { latencyMin: millis(LATENCY_MS), latencyMax: millis(LATENCY_MS) },
    initial: ids.map((id) => ({
      currentTerm: SHARED_ENTRY.term,
      votedFor: serverId(leader),
      log: [{ term: term(1), command: buildPutCommand('x', '1') }],
      commitIndex: logIndex(1),
      ...(id === leader && { isLeader: true as const }),
    })),
    script: [
      scriptItemAtMs(0, connectOnly(holders)),
      scriptItemAtMs(CLIENT_REQUEST_AT_MS, clientRequest(leader, SHARED_ENTRY.command)),
      ...failedElectionActions.map((action) => scriptItemAtMs(FAILED_ELECTION_AT_MS, action)),
      scriptItemAtMs(WINNING_ELECTION_AT_MS, expireElectionTimer(sharedVoter)),
    ],
  })
}
