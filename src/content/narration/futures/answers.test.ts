import { expect, test } from 'vitest'
import type { ClusterProgressAnalysis, EntryCommitAnalysis } from '#analysis/ask/ask.ts'
import type { CommitRecoveryAction } from '#analysis/ask/commit-recovery.ts'
import { SimulationForkPoint } from '#analysis/ask/forked-simulation.ts'
import { analyzeEntryLoss, type EntryLossAnalysis } from '#analysis/ask/loss.ts'
import { logIndex, MANUAL_CLIENT_ID, type Micros, serverId, term } from '#core/base/ids.ts'
import {
  ELECT_S1_SCRIPT,
  RecordingTestSimulation,
  scriptItemAt,
} from '#core/simulation/testing/observed-run.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import {
  type ClusterQuestionAnswerText,
  explainHowEntryCanCommit,
  explainWhetherClusterCanProgress,
  explainWhetherEntryCanBeLost,
} from './answers.ts'

const ids = (...servers: number[]) => servers.map(serverId)
const text = ({ answer, reasons, rule }: ClusterQuestionAnswerText) =>
  [answer, ...reasons, rule].filter(Boolean).join(' ')
const entry = { index: logIndex(2), term: term(2) }
const future = { script: [], until: 0 as Micros }
const after = 48_200 as Micros

const loss: EntryLossAnalysis = {
  kind: 'loss',
  entry,
  outcome: 'open',
  rulesIntact: true,
  holders: ids(1, 2, 3),
  conflicts: [],
  isCompacted: false,
  serverCount: 5,
  isStoredOnAllServers: false,
  lossExample: null,
  futureCount: 2,
}

test('calls a committed entry safe, but not one for which the search merely found nothing', () => {
  expect(text(explainWhetherEntryCanBeLost({ ...loss, outcome: 'committed' }))).toMatch(
    /^No, it is committed\./,
  )
  expect(text(explainWhetherEntryCanBeLost(loss))).toMatch(
    /^No future was found in which it is lost\. .* That is not a proof\.$/,
  )
  expect(text(explainWhetherEntryCanBeLost({ ...loss, outcome: 'committed', rulesIntact: false }))).toMatch(
    /^No future was found in which it is lost/,
  )
  const lossExample = {
    future,
    leader: serverId(5),
    term: term(5),
    isCurrentLeader: false,
    needsPowerCut: false,
  }
  expect(text(explainWhetherEntryCanBeLost({ ...loss, lossExample }))).toBe(
    'Yes. S5 does not store the entry and could become leader if conditions change. The entry would then be overwritten on the other servers. §5.4.2',
  )
})

const twoOfFive = { set: 'only', count: 2, needed: 3, size: 5 } as const

const commit: EntryCommitAnalysis = {
  kind: 'commit',
  entry,
  outcome: 'open',
  rulesIntact: true,
  commitsOldTerms: false,
  conflicts: [],
  knownBy: [],
  stored: twoOfFive,
  obstacles: [],
  serverCount: 5,
  leader: { id: serverId(1), term: term(2), hasEntry: true },
  recoveryPlan: { actions: [], alternatives: [], future, timeToCommit: after },
  futureCount: 1,
}

test('states what must happen before explaining why', () => {
  expect(text(explainHowEntryCanCommit(commit))).toBe(
    'It is waiting for 1 more server to store it. 2 of 5 servers have it on disk; a quorum requires 3. No intervention is needed: the entry will be committed after 48.2 ms. §5.3',
  )
  const healed = {
    actions: [{ kind: 'Heal' }, { kind: 'Elect', server: serverId(2) }],
    alternatives: [],
    future,
    timeToCommit: after,
  } as const
  expect(explainHowEntryCanCommit({ ...commit, recoveryPlan: healed }).answer).toBe(
    'One way: heal the network, then have S2 win an election.',
  )
  const old = {
    ...commit,
    stored: { ...twoOfFive, count: 3 },
    leader: { id: serverId(1), term: term(4), hasEntry: true },
  }
  expect(
    text(
      explainHowEntryCanCommit({
        ...old,
        recoveryPlan: { actions: [{ kind: 'Command' }], alternatives: [], future, timeToCommit: after },
      }),
    ),
  ).toBe(
    'One way: send a new command. It is then committed after 48.2 ms. 3 of 5 servers have it on disk, which is a majority. A leader counts replicas only for entries from its own term. Earlier entries are committed indirectly. §5.4.2',
  )
})

const back = (id: number): CommitRecoveryAction => ({ kind: 'Restart', server: serverId(id) })

test('counts the running and required servers when there is no majority', () => {
  const progress: ClusterProgressAnalysis = {
    kind: 'progress',
    isProvenStuck: true,
    haltsUnaided: false,
    obstacles: [{ kind: 'TooFewRunning', running: twoOfFive, servers: 5 }],
    leader: null,
    recoveryPlan: { actions: [back(1)], alternatives: [[back(2)], [back(3)]], future, timeToCommit: after },
    futureCount: 2,
  }
  expect(text(explainWhetherClusterCanProgress(progress))).toBe(
    `Not now. ${sourceText('tooFewUp', { members: '2 of 5 servers', count: 2, total: 5, needed: 3 })} One way to recover: restart S1. A new command is then committed after 48.2 ms. Alternatively, restart S2, or restart S3. §5.2`,
  )
})

test('does not say that the leader could become leader', () => {
  const { world } = new RecordingTestSimulation({ logs: ['13', '13', '12'], script: ELECT_S1_SCRIPT }).until(
    100,
  )
  const answer = analyzeEntryLoss(new SimulationForkPoint(world.setup, world.snapshot()), entry)
  expect(explainWhetherEntryCanBeLost(answer).reasons).toEqual([
    'The leader, S1, does not store the entry and could overwrite it on the other servers.',
  ])
})

test('names the server that the client cannot reach, which may not be the leader yet', () => {
  const script = [
    scriptItemAt(1, { kind: 'PlaceClient', client: MANUAL_CLIENT_ID, place: { kind: 'server', server: 2 } }),
  ]
  const recoveryPlan = { actions: [], alternatives: [], future: { ...future, script }, timeToCommit: after }
  const progress = {
    kind: 'progress',
    isProvenStuck: false,
    haltsUnaided: false,
    obstacles: [],
    leader: null,
    recoveryPlan,
    futureCount: 1,
  } as const
  expect(explainWhetherClusterCanProgress(progress).reasons).toContain(
    'C1 cannot reach S2 over the network, so this result assumes that C1 is next to it.',
  )
})
