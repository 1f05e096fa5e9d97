import { formatNodeName, logIndex, millis, serverId, term } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { buildScenario } from '#core/scenario/build-scenario.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { highlightEntry, highlightServers, type Step } from '#core/scenario/step.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  partitionNetwork,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { formatNodeList } from '../narration/sentence.ts'

/** Two majorities of a cluster of at least three servers, each in ascending order. */
export interface MajorityPair {
  readonly servers: number
  readonly holders: readonly number[]
  readonly voters: readonly number[]
}

/**
 * Builds the argument of §5.4.3 as a run for any two majorities. Only `holders` get an entry, which the leader commits
 * in its own term. Then only `voters` can reach each other, and one that is in both decides who can lead them.
 */
export function buildSharedVoterScenario({ servers, holders, voters }: MajorityPair): Scenario {
  const ids = Array.from({ length: servers }, (_, i) => i + 1)
  const shared = holders.find((id) => voters.includes(id)) as number
  const leader = holders.find((id) => !voters.includes(id)) ?? (holders.at(-1) as number)
  const lagging = voters.find((id) => !holders.includes(id))
  const connectOnly = (group: readonly number[]) =>
    partitionNetwork(
      group,
      ids.filter((id) => !group.includes(id)),
    )
  const names = {
    leader: formatNodeName(serverId(leader)),
    shared: formatNodeName(serverId(shared)),
    holders: formatNodeList(holders.map(serverId)),
    voters: formatNodeList(voters.map(serverId)),
  }
  const step = (ms: number, text: string, ...subjects: number[]): Step => ({
    at: millis(ms),
    skip: null,
    text,
    targets: [...highlightServers(...subjects), ...highlightEntry(2, shared)],
    shows: ['logs'],
    question: null,
    notes: '',
  })
  const committed = t(
    'Only {holders} store entry 2. It is from {leader}’s own term, so {leader} has committed it. Keep your eye on **{shared}**.',
    names,
  )
  const refused = (candidate: number) =>
    t(
      'Now only {voters} can vote. {candidate} lacks the entry, and needs all of their votes. **{shared} refuses**, because its own log is more up-to-date.',
      { ...names, candidate: formatNodeName(serverId(candidate)) },
    )
  const elected = t('{voters} elect **{shared}**. The new leader has the committed entry.', names)
  return {
    ...buildScenario({
      name: t('Your two majorities'),
      seed: 1,
      servers,
      settings: { latencyMin: millis(10), latencyMax: millis(10) },
      initial: ids.map((id) => ({
        currentTerm: term(2),
        votedFor: serverId(leader),
        log: [{ term: term(1), command: buildPutCommand('x', '1') }],
        commitIndex: logIndex(1),
        ...(id === leader && { isLeader: true as const }),
      })),
      script: [
        scriptItemAtMs(0, connectOnly(holders)),
        scriptItemAtMs(15, clientRequest(leader, buildPutCommand('x', '2'))),
        ...(lagging === undefined
          ? []
          : [crashServer(leader), connectOnly(voters), expireElectionTimer(lagging)].map((act) =>
              scriptItemAtMs(70, act),
            )),
        scriptItemAtMs(100, expireElectionTimer(shared)),
      ],
    }),
    steps: [
      step(60, committed, ...holders),
      ...(lagging === undefined ? [] : [step(80, refused(lagging), lagging, shared)]),
      step(120, elected, ...voters),
    ],
  }
}
