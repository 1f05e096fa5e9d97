// @module-tag long/stages

import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { buildDemonstrationScenario } from '#content/algorithm/demonstrations/demonstrations.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { type Claim, formatClaim } from '#content/narration/facts/claim.ts'
import { micros, millis } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import {
  type Act,
  change,
  crash,
  cut,
  delay,
  ELECT_S1,
  put,
  restart,
  type Step,
  shortRun,
  slowLink,
  timeOut,
  transfer,
} from '#core/simulation/testing/short-scripts.ts'
import { PROGRAM, TRACE } from '#engine/client/run/capabilities.ts'
import { playTo } from '#engine/client/schedule/testing/play-moments.ts'
import { explainCaption } from '../explain-caption.ts'
import { listFalseParts, listSoundStates } from '../testing/argument-oracles.ts'
import { createRandomRun, SCRIPTED_RUNS } from '../testing/fault-runs.ts'
import { getPlayedRun } from '../testing/played-runs.ts'
import { RARE_CAPTION_SCENARIOS } from '../testing/rare-caption-scenarios.ts'
import { loadReportedRun } from '../testing/reported-runs.ts'
import { createEventfulRun } from '../testing/stages/stage-situations.ts'
import { Stepper } from '../testing/stepper.ts'

const RUN_COUNT = byTestSize({ full: 8, long: 300 })
const MAX_BEATS = 150

/** Returns the answers at a run's beats, of stepping and of Auto speed, and at the statuses after them. */
function explainRun(setup: SimulationConfig) {
  const scenario: Scenario = { ...FRESH_SCENARIO, ...setup }
  const until = micros((scenario.script.at(-1)?.at ?? 0) + millis(500))
  const states = listSoundStates(scenario, until + millis(1000))
  return (['detail', 'main'] as const).flatMap((level) => {
    const { playback, beats: allBeats } = getPlayedRun(setup, level)
    const beats = allBeats.filter(({ position }) => position.at <= until).slice(0, MAX_BEATS)
    const moments = beats.flatMap(({ viewingMs, endMs }) =>
      [viewingMs, endMs - 1, endMs].map((ms) => playback.momentAt(ms)),
    )
    return moments.flatMap((moment) => {
      const answer = moment.now <= until ? explainCaption(moment) : null
      if (answer === null) return []
      const { argument } = answer
      const text = argument?.claims.map(formatClaim).join(' ').replaceAll(/\s/g, ' ') ?? ''
      // At this stage, the picture shows a request that has yet to change anything.
      const eventCount = moment.frame.eventCount - Number(moment.position.stage === 'request')
      const falseParts = argument ? listFalseParts(argument, states, eventCount) : []
      return { ...answer, problems: falseParts.map((part) => `${part} at ${moment.now} µs: ${text}`) }
    })
  })
}

const listProblems = (setup: SimulationConfig) => [
  ...new Set(explainRun(setup).flatMap(({ problems }) => problems)),
]

/** Returns the first answer about a run that has a claim, after checking all of them. */
function findAnswer(setup: SimulationConfig, id: Claim['id']) {
  const answers = explainRun(setup)
  expect(answers.flatMap(({ problems }) => problems)).toEqual([])
  return answers.find(({ argument }) => argument?.claims.some((claim) => claim.id === id))
}

const openLink = async (name: Parameters<typeof loadReportedRun>[0]) =>
  (await (await Stepper.open(await loadReportedRun(name))).look()).moment

test.for([
  ['one-survivor', 'winnerIsInBoth', [3, 4, 5, 1, 2], [5]],
  ['three-copies', 'laterLeadersHaveIt', [3, 4, 5, 1, 2], [3, 4, 5]],
  ['two-of-four', 'halfIsTooFew', [3, 4, 1, 2], [3, 4]],
  ['applies-again', 'appliedBeforeCrash', undefined, [3]],
  ['overtaken-heartbeat', 'keepsLaterEntry', undefined, [5]],
] as const)('the link %s opens on the argument %s', async ([name, id, voters, servers]) => {
  const { claims, diagram, evidence } = explainCaption(await openLink(name))?.argument ?? expect.unreachable()
  expect(claims.map((claim) => claim.id)).toContain(id)
  expect([diagram?.voters, evidence]).toEqual([voters, { servers, index: 1 }])
})

test.for([
  ['no fault', 'noRivalCanWin', { servers: [1, 2], peers: [2] }],
  ['one cut link with CheckQuorum', 'needsMoreVotes', { votes: 1, needed: 2 }],
  ['a command that was lost long ago', 'othersCouldElect', { leader: 1, servers: [2, 3] }],
  ['a command that was lost long ago', 'arePastTerm', { server: 1, servers: [2, 3], oldTerm: 1 }],
  ['a command that was lost long ago', 'successorHasMajority', { server: 1, oldTerm: 1 }],
  ['a command that was lost long ago', 'wonWithoutIt', { oldTerm: 1 }],
  ['a removed server', 'doesNotAwaitWinner', { server: 1, sender: 4 }],
  ['a removed server', 'candidateLacksEntry', { voter: 1, candidate: 4 }],
  ['an entry from an earlier term', 'entryIsOlder', { leader: 2, term: 2, oldTerm: 1 }],
  ['slow disks', 'dividedTheVotes', { servers: [2, 3], needed: 2 }],
] as const)('with %s, the argument says %s', ([name, id, values]) => {
  const claims = findAnswer(SCRIPTED_RUNS[name], id)?.argument?.claims
  expect(claims?.find((claim) => claim.id === id)?.values).toMatchObject(values)
})

test('a deletion names the entry and the two terms', async () => {
  const { argument } =
    findAnswer(await loadReportedRun('minority-while-playing'), 'hadConflictingEntry') ?? {}
  expect(argument?.claims[0]?.values).toMatchObject({ server: 3, leader: 1, term: 1, leaderTerm: 2 })
})

const COMMIT_AND_REPLACE: Step[] = [ELECT_S1, [50, put()], [100, crash(1), timeOut(2)]]

test('a victory names a shared voter other than the winner, although every server stores the entry', () => {
  const { argument } = findAnswer(shortRun({ servers: 5 }, ...COMMIT_AND_REPLACE), 'voterIsInBoth') ?? {}
  expect(argument?.diagram?.groups.map(({ servers }) => servers)).toEqual([
    [1, 2, 3],
    [2, 3, 4],
  ])
  expect([argument?.diagram?.voters, argument?.claims[1]?.values.voter]).toEqual([[1, 2, 3, 4, 5], 3])
})

test('Figure 8 names the server that could overwrite the older entry', () => {
  const { scenario } = SCENARIO_LIBRARY.find(({ id }) => id === 'figure-8') ?? expect.unreachable()
  const { argument } = findAnswer(scenario, 'rivalCouldOverwrite') ?? {}
  expect(argument?.evidence).toEqual({ servers: [1, 5], index: 2 })
})

test.for<[string, SimulationConfig]>([
  ['a lone server', shortRun({ servers: 1 }, ELECT_S1, [50, put()])],
  ['a broken rule', shortRun({ settings: { voteTwice: true } }, ...COMMIT_AND_REPLACE)],
  [
    'a lost disk',
    shortRun({}, [0, { kind: 'RestartWithout', server: 3, loses: 'disk' }], ...COMMIT_AND_REPLACE),
  ],
])('%s gets only general reasons', ([, setup]) => {
  const answers = explainRun(setup)
  expect(answers.map(({ id }) => id)).toContain('leader.commit')
  expect(answers.filter(({ argument }) => argument)).toEqual([])
})

test('no voters are counted while the membership changes', () => {
  const steps: Step[] = [
    ELECT_S1,
    [50, put()],
    [100, change([4, 5])],
    [115, crash(1), timeOut(2)],
    [300, restart(1)],
  ]
  const answers = explainRun(shortRun({ settings: { membership: 'joint', catchUp: false } }, ...steps))
  const victories = answers.filter(({ id }) => id === 'candidate.majority')
  expect([victories[0], victories.at(-1)].map((answer) => answer?.argument !== undefined)).toEqual([
    true,
    false,
  ])
})

const isolate = (server: number): Act => ({ kind: 'Isolate', server })
const send = (server: number, value: string): Act => ({
  kind: 'Command',
  server,
  command: { kind: 'Put', key: 'x', value },
  once: true,
})

test.for<[string, Claim['id'], SimulationConfig]>([
  [
    'a commit of two entries',
    'laterLeadersHaveAll',
    shortRun({}, ELECT_S1, [50, put()], [75, crash(1), timeOut(2)], [120, put(2)]),
  ],
  [
    'a victory despite a refusal',
    'refusedOverEntry',
    shortRun({ logs: ['', '1', ''] }, [1, timeOut(1), timeOut(1)]),
  ],
  [
    'a candidate that is refused and cut off',
    'refusedOverLog',
    shortRun({ logs: ['', '1', '1'] }, [1, crash(3), timeOut(1), timeOut(1)]),
  ],
  ['a transfer', 'handsOver', shortRun({}, ELECT_S1, [50, transfer(1, 2)])],
  [
    'a commit of an older entry too',
    'haveConfirmedOwnEntry',
    shortRun({}, ELECT_S1, [50, put()], [75, crash(1), timeOut(2)], [120, put(2)]),
  ],
  [
    'a stuck write that a learner stores',
    'onlySomeVotersStore',
    shortRun(
      {},
      ELECT_S1,
      [50, put()],
      [100, { kind: 'AddLearner', server: 4 }],
      [250, crash(2), crash(3), send(1, '2')],
    ),
  ],
  [
    'a refusal by a voter with a snapshot',
    'candidateLacksEntry',
    shortRun(
      { settings: { snapshotAt: 1 } },
      ELECT_S1,
      [30, crash(3)],
      [50, put()],
      [200, crash(1), restart(3), timeOut(3)],
    ),
  ],
])('%s gets the argument %s', ([, id, setup]) => {
  expect(findAnswer(setup, id)).toBeDefined()
})

test('a leader that a delayed vote elects is not said to have a later term’s commit', () => {
  const setup = shortRun(
    {},
    [0, cut(1, 3), cut(3, 1)],
    ELECT_S1,
    [15, delay(2, 1, 1, 100), cut(1, 2), timeOut(3), timeOut(3)],
    [50, put(3)],
  )
  const { argument } = explainCaption(playTo(122, setup), {}, 'candidate.majority') ?? {}
  expect(argument?.claims[0]).toMatchObject({ id: 'gaveTheirVotes', values: { leader: 1, term: 1 } })
})

test('a write that a majority stores is stuck for lack of replies', async () => {
  const setup = shortRun({}, ELECT_S1, [50, cut(2, 1), cut(3, 1), send(1, '1')])
  const rests = await (await Stepper.open(setup)).press(1, 15)
  const { moment } = rests.find(({ claims }) => claims[0]?.id === 'writeIsStuck') ?? expect.unreachable()
  const argument = explainCaption(moment)?.argument ?? expect.unreachable()
  expect(argument.claims[0]).toMatchObject({ id: 'lacksReplies', values: { servers: [1, 2, 3] } })
  expect(listFalseParts(argument, listSoundStates(setup, millis(500)), moment.frame.eventCount)).toEqual([])
})

test('a write that was sent again is not said to have had no reply', () => {
  const steps: Step[] = [
    [50, isolate(1), send(1, '1'), timeOut(2)],
    [100, send(2, '1')],
    [200, { kind: 'Heal' }],
  ]
  const answers = explainRun(shortRun({}, ELECT_S1, ...steps))
  expect(answers.map(({ id }) => id)).toContain('lostWrite')
  expect(answers.flatMap(({ problems }) => problems)).toEqual([])
})

test('a delayed request that deletes a committed entry gets only the general reason', () => {
  const setup = shortRun(
    { servers: 5, logs: ['12', '12', '12', '1', '13'] },
    [0, cut(5, 1), cut(5, 2), cut(1, 3), cut(1, 5), timeOut(5)],
    [15, cut(5, 4)],
    [35, slowLink(5, 3, 100), timeOut(1), timeOut(1), timeOut(1)],
    [70, put()],
  )
  expect(explainRun(setup).find(({ id }) => id === 'appendEntries.truncate')).not.toHaveProperty('argument')
})

test('a step’s own reason gets an argument only if that counts servers', async () => {
  expect(explainCaption(await openLink('one-survivor'), {}, 'candidate.majority')).toHaveProperty('argument')
  expect(explainCaption(await openLink('applies-again'), {}, 'replay')).not.toHaveProperty('argument')
})

test('a trace and a learner’s program get only the general reason', async () => {
  const moment = await openLink('one-survivor')
  for (const capabilities of [TRACE, PROGRAM])
    expect(explainCaption(moment, { capabilities })).not.toHaveProperty('argument')
})

test.for([true, false])('switching PreVote to %s is explained by what it is for', (preVote) => {
  const setup = shortRun({ settings: { preVote: !preVote } }, ELECT_S1, [
    100,
    { kind: 'Change', settings: { preVote } },
  ])
  const { caveat } = explainRun(setup).findLast(({ id }) => id === 'preVote.start') ?? expect.unreachable()
  expect(caveat === null).toBe(preVote)
})

test.for(SCENARIO_LIBRARY)('the arguments about $id are true', { tags: 'slow' }, ({ scenario }) => {
  expect(listProblems(scenario)).toEqual([])
})

test('so are those about the scripted runs', { tags: 'slow' }, () => {
  expect(Object.values(SCRIPTED_RUNS).flatMap(listProblems)).toEqual([])
})

test('so are those about the runs with rare captions', { tags: 'slow' }, () => {
  expect(Object.values(RARE_CAPTION_SCENARIOS).flatMap(listProblems)).toEqual([])
})

test('so are those about the runs with a bug', { tags: 'slow' }, () => {
  expect(BUGS.map(buildDemonstrationScenario).flatMap(listProblems)).toEqual([])
})

test.for(range((FUZZ_SEED - 1) * RUN_COUNT, FUZZ_SEED * RUN_COUNT))(
  'so are those about the random runs %i',
  { tags: 'slow' },
  (seed) => {
    expect([createRandomRun(seed), createEventfulRun(seed)].flatMap(listProblems)).toEqual([])
  },
)
