import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import {
  type Act,
  crash,
  cut,
  ELECT_S1,
  pause,
  put,
  restart,
  resume,
  type Step,
  shortRun,
  slowLink,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { describeChanges } from './changes.ts'
import { toComparedRun } from './compared-run.ts'
import { formatComparisonClaims, SENTENCES } from './sentences.ts'
import { checkComparison, type Pair, type Tamper } from './testing/check-comparison.ts'
import { ORACLES } from './testing/oracles.ts'

/** Only the script starts elections in these runs. S1 leads from 21 ms. */
const NO_TIMEOUTS = { electionTimeoutMin: millis(5000), electionTimeoutMax: millis(6000) }
const run = (...steps: Step[]) => shortRun({ settings: NO_TIMEOUTS }, ELECT_S1, ...steps)
const withSettings = (setup: SimulationConfig, settings: object) => ({
  ...setup,
  settings: { ...setup.settings, ...settings },
})
/** A run in which nothing happens after the election, and one with these steps. */
const change = (...steps: Step[]): Pair => [run(), run(...steps)]

const isolate = (server: number): Act => ({ kind: 'Isolate', server })
const HEAL: Act = { kind: 'Heal' }
const putOf = (value: string): Act => ({
  kind: 'Command',
  server: 1,
  command: { kind: 'Put', key: 'x', value },
})
const S2_TAKES_OVER: Step[] = [[100, isolate(1), timeOut(2)]]
const CRASH: Step = [100, crash(1)]
/** With the bug, S1 and S2 both win at 21 ms, which ends the run. */
const race = (voteTwice: boolean, ...steps: Step[]) =>
  withSettings(run([1, timeOut(2)], ...steps), { voteTwice })

/** Keeps only what a long run knows if its records begin at `ms`. */
const forgetBefore =
  (ms: number): Tamper =>
  ({ scenario, frame, statusChanges, facts }) => {
    const at = millis(ms)
    const opening = new Map(
      statusChanges.filter((old) => old.at <= at).map((old) => [old.server, { ...old, at }]),
    )
    const later = statusChanges.filter((status) => status.at > at)
    return toComparedRun(scenario, frame, { statusChanges: [...opening.values(), ...later], facts })
  }

type Example = readonly [
  name: string,
  pair: Pair,
  ms: number,
  original: string,
  variant: string,
  tamper?: Tamper,
]

const UNTOUCHED = 'S1 remains leader. S2 is still in term 1.'
const ENDED = 'Election Safety is violated. This run ended at 21.0 ms.'

const EXAMPLES: readonly Example[] = [
  ['nothing is changed', change(), 100, 'This side stays unchanged.', 'Try a change here.'],
  ['the change is still to come', change(CRASH), 99, 'No difference yet.', 'No difference yet.'],
  [
    'the leader crashes',
    change(CRASH),
    290,
    'S1 remains leader. S1 is up.',
    'S1 crashes. The cluster has had no leader for 190 ms.',
  ],
  [
    'the outage began before the runs diverged',
    [run(CRASH, [300, timeOut(2)]), run(CRASH, [150, timeOut(3)])],
    400,
    'S1 crashes. S2 becomes leader in term 2. The cluster had no leader for 220 ms.',
    'S1 crashes. S3 becomes leader in term 2. The cluster had no leader for 70 ms.',
  ],
  [
    'one server wins on both sides',
    [run(CRASH, [300, timeOut(2)]), run(CRASH, [150, timeOut(2)])],
    400,
    'S1 crashes. S2 becomes leader in term 2. The cluster had no leader for 220 ms.',
    'S1 crashes. S2 becomes leader in term 2. The cluster had no leader for 70 ms.',
  ],
  [
    'only one side has a new leader yet',
    [run(CRASH), run(CRASH, [150, timeOut(2)])],
    400,
    'S2 is still in term 1. The cluster has had no leader for 300 ms.',
    'S1 crashes. S2 becomes leader in term 2. The cluster had no leader for 70 ms.',
  ],
  [
    'the old leader is cut off',
    change(...S2_TAKES_OVER),
    200,
    UNTOUCHED,
    'S2 is leader in term 2, but S1 does not know it yet. S3 is in term 2.',
  ],
  [
    'the old leader hears of the new one',
    change(...S2_TAKES_OVER, [165, HEAL]),
    200,
    UNTOUCHED,
    'S2 wins the election in term 2, so S1 steps down. S1 is in term 2.',
  ],
  [
    'the old leader steps down before the election is won',
    change([100, timeOut(2)]),
    200,
    UNTOUCHED,
    'S1 sees term 2 from S2 and steps down. S2 becomes leader in term 2. The cluster had no leader for 10 ms.',
  ],
  [
    'the old leader crashes after the election',
    change(...S2_TAKES_OVER, [150, crash(1)]),
    200,
    UNTOUCHED,
    'S2 becomes leader in term 2. S1 crashes. S3 is in term 2.',
  ],
  [
    'the new leader crashes before the old one hears of it',
    change(...S2_TAKES_OVER, [150, crash(2)]),
    200,
    UNTOUCHED,
    'S2 crashes. S1 still believes that it is the leader. S2 is in term 2.',
  ],
  [
    'the old leader steps down on one side',
    [run(...S2_TAKES_OVER), run(...S2_TAKES_OVER, [165, HEAL])],
    300,
    'S2 remains leader. S1 still believes that it is the leader.',
    'S2 remains leader. S1 knows that it is no longer the leader.',
  ],
  [
    'the leader is paused',
    change([100, pause(1)]),
    200,
    'S1 remains leader. S1 is up.',
    'S1 is paused. The cluster has had no leader for 100 ms.',
  ],
  [
    'the leader resumes',
    change([100, pause(1)], [130, resume(1)]),
    200,
    'S1 remains leader.',
    'S1 remains leader. The cluster had no leader for 30 ms.',
  ],
  [
    'a paused leader is replaced, and resumes',
    change([100, pause(1), timeOut(2)], [200, resume(1)]),
    300,
    UNTOUCHED,
    'S2 wins the election in term 2, so S1 steps down. The cluster had no leader for 20 ms.',
  ],
  [
    'the leader comes back',
    change(CRASH, [120, restart(1), timeOut(1)]),
    200,
    UNTOUCHED,
    'S1 is reelected in term 2. The cluster had no leader for 40 ms.',
  ],
  [
    'the leader leaves the cluster',
    change([100, put()], [200, { kind: 'ChangeMembers', add: [], remove: [1] }]),
    300,
    'S1 remains leader. No entries are committed.',
    'S1 steps down. The cluster has had no leader for 70 ms.',
  ],
  [
    'the records begin after the election',
    change(CRASH, [150, timeOut(2)]),
    400,
    'S1 is leader in term 1. S2 is still in term 1.',
    'S2 is leader in term 2. S3 is in term 2.',
    forgetBefore(200),
  ],
  [
    'the records begin during the outage',
    change(CRASH, [250, timeOut(2)]),
    400,
    'S1 is leader in term 1. S2 is still in term 1.',
    'S2 becomes leader in term 2. S3 is in term 2.',
    forgetBefore(200),
  ],
  [
    'one side commits more',
    [run([50, put()]), run([50, put()], [100, put()])],
    300,
    'S1 remains leader. Only 1 entry is committed.',
    'S1 remains leader. 2 entries are committed.',
  ],
  [
    'a follower campaigns alone',
    change([100, isolate(3), timeOut(3)]),
    300,
    'S1 remains leader. S3 is still in term 1.',
    'S1 remains leader. S3 is in term 2.',
  ],
  [
    'a follower is down',
    change([100, crash(3)]),
    300,
    'S1 remains leader. S3 is up.',
    'S1 remains leader. S3 is down.',
  ],
  [
    'a follower misses an entry',
    [run([50, put()], [100, put()]), run([50, put()], [99, cut(1, 3)], [100, put()])],
    300,
    'S1 remains leader. S3 has 2 entries.',
    'S1 remains leader. S3 has only 1 entry.',
  ],
  [
    'the commands differ',
    [run([50, putOf('1')]), run([50, putOf('2')])],
    300,
    'S1 remains leader. The logs differ.',
    'S1 remains leader. The logs differ.',
  ],
  [
    'a command is sent later',
    [run([50, put()]), run([53, put()])],
    81,
    'S1 remains leader. The outcome so far is the same, but it comes 3.0 ms earlier.',
    'S1 remains leader. The outcome so far is the same, but it comes 3.0 ms later.',
  ],
  [
    'an entry is still on its way',
    [run([50, put()]), run([49, slowLink(1, 3, 14)], [50, put()])],
    71,
    'S1 remains leader. So far, only the timing differs.',
    'S1 remains leader. So far, only the timing differs.',
  ],
  [
    'a cut link is more than timing',
    [run([50, put()]), run([49, slowLink(1, 3, 14), cut(2, 3)], [50, put()])],
    71,
    'S1 remains leader.',
    'S1 remains leader.',
  ],
  [
    'one side has no fourth server',
    change([100, { kind: 'AddLearner', server: 4 }]),
    105,
    'S1 remains leader. There is no S4.',
    'S1 remains leader. S4 is up.',
  ],
  [
    'a link is cut',
    change([100, cut(2, 3)]),
    300,
    'S1 remains leader. Only details differ, such as cut links.',
    'S1 remains leader. Only details differ, such as cut links.',
  ],
  [
    'a change has been taken back',
    change([100, cut(2, 3)], [110, HEAL]),
    300,
    'S1 remains leader. Both runs now look the same.',
    'S1 remains leader. Both runs now look the same.',
  ],
  [
    'only the timers differ so far',
    [run(), withSettings(run(), { electionTimeoutMax: millis(9000) })],
    0.5,
    'There is no leader now. Only details differ, such as election timers.',
    'There is no leader now. Only details differ, such as election timers.',
  ],
  [
    'one side has ended',
    [race(true), race(false)],
    300,
    ENDED,
    'S1 becomes leader in term 1. The cluster had no leader for 21 ms.',
  ],
  ['both end before the change', [race(true), race(true, CRASH)], 300, ENDED, ENDED],
  ['both end unchanged', [race(true), race(true)], 300, ENDED, ENDED],
]

const checkExample = ([, pair, ms, , , tamper]: Example) =>
  checkComparison(pair, millis(ms), { tamper, skipsToEnd: true })

test.for(EXAMPLES)('the captions if %s', (example) => {
  const { captions, failures } = checkExample(example)
  expect(captions.map((claims) => formatComparisonClaims(...claims))).toEqual(example.slice(3, 5))
  expect(failures).toEqual([])
})

test('every sentence has an oracle, and an example in which it is checked', () => {
  const ids = Object.keys(SENTENCES).sort()
  expect(Object.keys(ORACLES).sort()).toEqual(ids)
  expect([...new Set(EXAMPLES.flatMap((example) => [...checkExample(example).reached]))].sort()).toEqual(ids)
})

test.for<[SimulationConfig, string, string]>([
  [run([300, crash(1)]), 'What if S1 crashes?', 'At 300.0 ms: S1 crashes'],
  [withSettings(run(), { preVote: true }), 'What if PreVote is on?', 'From the start: PreVote on'],
  [
    run([300, { kind: 'Change', settings: { preVote: true } }]),
    'What if PreVote is on?',
    'From 300.0 ms: PreVote on',
  ],
  [
    withSettings(run([300, crash(1), crash(2)]), { sessions: true }),
    'What if the settings change: sessions on?',
    '3 changes',
  ],
  [
    withSettings(run(), { reads: 'readIndex' }),
    'What if the settings change: reads by ReadIndex?',
    'From the start: reads by ReadIndex',
  ],
])('a change is phrased as a question and as a description (%$)', ([variant, ...texts]) => {
  const { question, headers } = describeChanges(run(), variant)
  const claims = [question ?? expect.unreachable(), ...headers[1]]
  expect(claims.map((claim) => formatComparisonClaims(claim))).toEqual(texts)
})

test('runs with different seeds are not said to share one', () => {
  expect(describeChanges(run(), { ...run(), seed: 2 })).toMatchObject({ question: null, seed: null })
})
