import { expect, test } from 'vitest'
import { logIndex, micros, NEVER, term } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { crashServer, expireElectionTimer, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import { BASIC_CLUSTER_SETTINGS } from '#core/simulation/model/settings.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { IDLE_LEADER_STATE } from '../../testing/fixtures.ts'
import { stepThrough } from '../testing/ring-runs.ts'
import { buildRingScene } from './ring-scene.ts'
import { listServerLabelSources, listTimers } from './servers.ts'

const leaderState = { ...IDLE_LEADER_STATE, leaseUntil: micros(375_000), quorumDue: micros(450_000) }
const writing = {
  until: micros(305_000),
  durableIndex: logIndex(3),
  durableTerm: term(1),
  durableVote: null,
  heldMessageCount: 0,
}
const IDLE = {
  state: 'up',
  electionDue: NEVER,
  clockRate: 1000,
  leaderState: null,
  writing: null,
  diskLatency: null,
}
const SETTINGS = { ...BASIC_CLUSTER_SETTINGS, diskLatency: micros(20_000) }

test.for<[string, Partial<ServerViewModel>, Record<string, number>]>([
  ['an election timer', { electionSetAt: micros(250_000), electionDue: micros(450_000) }, { election: 0.75 }],
  [
    'a lease and CheckQuorum last for the minimum election timeout',
    { leaderState },
    { lease: 0.5, quorum: 1 },
  ],
  ['a clock at half speed', { leaderState, clockRate: 500 }, { lease: 0.25, quorum: 0.5 }],
  ['a write lasts for the disk latency', { writing }, { write: 0.25 }],
  ['a server’s own disk latency', { writing, diskLatency: micros(5000) }, { write: 1 }],
  ['a stalled write', { writing: { ...writing, until: NEVER } }, {}],
  ['a crashed server', { writing, state: 'down' }, {}],
])('timers at 300 ms: %s', ([, overrides, expected]) => {
  const timers = listTimers({ ...IDLE, ...overrides } as ServerViewModel, SETTINGS, 300_000)
  expect(Object.fromEntries(timers.map(({ kind, remaining }) => [kind, remaining]))).toEqual(expected)
})

test.for([
  [7, 688],
  [8, 688],
  [9, 1280],
] as const)(
  'on a projector, each of %i discs in %i px says that its number is a term',
  ([servers, width]) => {
    const [moment] = stepThrough({ ...DEFAULT_SCENARIO, servers }, 1)
    const ring = buildRingScene(moment ?? expect.unreachable(), { width, height: 470, minFontSize: 20 })
    for (const { disc } of ring.servers) expect(disc.lines[1]?.text).toMatch(/^term \d$/)
  },
)

test.for([
  ['starts another election', expireElectionTimer(1)],
  ['crashes', crashServer(1)],
] as const)('a vote stays until the term ends if its candidate %s', ([, act]) => {
  const settings = { ...DEFAULT_SCENARIO.settings, latencyMin: micros(10_000), latencyMax: micros(10_000) }
  const script = [scriptItemAtMs(1, expireElectionTimer(1)), scriptItemAtMs(15, act)]
  const standings = [...stepThrough({ ...DEFAULT_SCENARIO, settings, script }, 60)].map(({ frame }) =>
    listServerLabelSources(frame).slice(1),
  )
  const bound = standings.flat().filter(({ server }) => server.currentTerm === 1)
  expect(new Set(bound.map(({ undecidedVote }) => undecidedVote))).toEqual(new Set([1]))
  // The next election has a winner.
  expect(standings.at(-1)?.map(({ undecidedVote }) => undecidedVote)).toEqual([null, null, null, null])
})
