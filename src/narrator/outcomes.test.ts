// @module-tag long/completeness

// Every candidacy and every write of the user's gets its outcome, whatever else happens at the time.

import { range } from 'd3-array'
import { expect, test } from 'vitest'
import type { Level } from '#analysis/story/beat.ts'
import { formatClaim } from '#content/narration/facts/claim.ts'
import { millis } from '#core/base/ids.ts'
import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import {
  type Act,
  crash,
  cut,
  ELECT_S1,
  hold,
  restart,
  type Step,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { loadReportedRun } from './testing/reported-runs.ts'
import { listClusterStates } from './testing/story/cluster-state.ts'
import { listMissingOutcomes, type ToldCaption } from './testing/story/outcomes.ts'
import { readCaption } from './testing/story/viewer.ts'

const RUN_COUNT = byTestSize({ quick: 2, full: 70, long: 1000 })
/** Long enough for the client to give up. */
const AFTERMATH = millis(1500)

const send = (server: number, value: number): Act => ({
  kind: 'Command',
  server,
  command: { kind: 'Put', key: 'x', value: String(value) },
  once: true,
})
const split = (...side: number[]): Act => ({ kind: 'Partition', groups: [side] })
const toScenario = (servers: number, ...steps: Step[]): Scenario => ({
  ...FRESH_SCENARIO,
  ...shortRun({ servers }, ELECT_S1, ...steps),
})

/** Faults and writes that come so close together that they overlap each other's elections and replication. */
function createOverlappingRun(seed: number): Scenario {
  const random = new RandomSequence(seed, RandomPurpose.Search, 0)
  const servers = random.pick([3, 4, 5, 5, 7])
  const pickServer = () => random.between(1, servers)
  let ms = 40
  const steps = range(random.between(3, 9)).map((i): Step => {
    const [a, b] = [pickServer(), pickServer()]
    ms += random.pick([3, 12, 25, 60, 180, 400])
    const faults = [
      [crash(a)],
      [restart(a)],
      [timeOut(a)],
      [split(...new Set([1, a]))],
      [split(a)],
      a === b ? [] : [cut(a, b), cut(b, a)],
      [{ kind: 'Heal' } as const],
    ]
    return [ms, ...(random.chance(35) ? [send(random.pick([1, a]), i)] : random.pick(faults))]
  })
  const settings = { latencyMax: millis(18), clientPatience: millis(1200) }
  return { ...FRESH_SCENARIO, ...shortRun({ seed, servers, settings }, ELECT_S1, ...steps) }
}

/** Returns the captions of one level of a run, its statuses, and its states. The outline is read at Auto speed. */
function tell(scenario: Scenario, level: Level) {
  const playback = new HeadlessPlayback(scenario, { level: level === 'detail' ? level : 'main' })
  const at = (scenario.script.at(-1)?.at ?? 0) + AFTERMATH
  const { eventCount } = playback.frameAt({ kind: 'time', at: millis(at / 1000) })
  const { schedule } = playback
  const read = (viewingMs: number): ToldCaption => {
    const moment = playback.momentAt(viewingMs)
    return { eventCount: moment.frame.eventCount, claims: readCaption(moment) }
  }
  const beats = schedule.beats.filter(
    (beat) => beat.event < eventCount && (level !== 'outline' || beat.level === level),
  )
  const captions = beats.map(({ viewingMs }) => read(viewingMs))
  const statuses = range(0, schedule.viewingTimeOf({ at, eventCount }), 3000).map(read)
  return { captions, statuses, states: listClusterStates(scenario, eventCount) }
}

function listMissing(scenario: Scenario, level: Level): string[] {
  const { states, captions, statuses } = tell(scenario, level)
  // Timing out a server that is down does nothing.
  const isFault = ({ at, act }: ScriptItem) =>
    act.kind === 'TimeOut'
      ? states.findLast((state) => state.at <= at)?.servers[act.server - 1]?.role !== 'down'
      : act.kind !== 'Command'
  return listMissingOutcomes(
    states,
    captions,
    statuses,
    scenario.script.filter(isFault).map(({ at }) => at),
  )
}

const listTexts = (scenario: Scenario, level: Level): string[] =>
  tell(scenario, level).captions.map(({ claims }) => claims.map(formatClaim).join(' '))

test.for<[Parameters<typeof loadReportedRun>[0], Level, string]>([
  [
    'stuck-candidate',
    'outline',
    'S4 has 2 of the 3 votes that it needs. S1 refused. S2 and S3 cannot answer.',
  ],
  ['stuck-candidate', 'outline', 'S2 has 1 of the 3 votes that it needs. S1, S3, S4 and S5 cannot answer.'],
  ['refused-but-wins', 'outline', 'S2 abandons its election. It hears from the winner, S4.'],
  ['refused-but-wins', 'outline', 'S1 is the leader of term 3. One refusal does not stop a majority.'],
  ['minority-while-playing', 'outline', 'S3 appends y←2 but cannot commit it without a majority.'],
  ['minority-while-playing', 'outline', 'S1 is the leader of term 2. But S3 still acts as leader.'],
  [
    'committed-unknown',
    'outline',
    'S2 leads, but does not know that x←1 is committed. It needs an entry from its own term first.',
  ],
  ['voter-times-out', 'main', 'S1 votes for S2. It has a new vote in term 2.'],
  ['voter-times-out', 'detail', 'S1 votes for S2. It has a new vote in term 2.'],
])('%s, at the level %s, says: %s', async ([name, level, text]) => {
  expect(listTexts(await loadReportedRun(name), level)).toContain(text)
})

test('a write whose leader loses its majority after appending it is stuck', () => {
  expect(listTexts(toScenario(5, [50, send(1, 1)], [62, split(1, 2)]), 'outline')).toContain(
    'S1 cannot commit x←1 without a majority. It has counted 2 copies and needs 3. S3, S4 and S5 are cut off from S1.',
  )
})

test('a server that is cut off once more is told to be short of votes once more', () => {
  // In this run, S3 campaigns alone, is refused after a heal, and is then cut off again.
  expect(listTexts(createOverlappingRun(413), 'outline')).toContainEqual(
    expect.stringMatching(/^S3 has 1 of the 3 votes/),
  )
})

test('a timeout that the user forces is told, even in a minority that keeps timing out', () => {
  const run = toScenario(3, [50, split(3)], [60, timeOut(3)], [70, timeOut(3)])
  expect(listTexts(run, 'main').filter((text) => text.startsWith('S3 starts an'))).toHaveLength(2)
})

test('a held vote request that is refused keeps its reason', () => {
  const delay: Act = { kind: 'Delay', message: { from: 1, to: 3, n: 1, copy: 0 }, by: millis(100) }
  const run = { ...FRESH_SCENARIO, ...shortRun({ logs: ['1', '1', '11'] }, ELECT_S1, [2, delay, crash(2)]) }
  const ids = tell(run, 'main').captions.map(({ claims }) => claims.map(({ id }) => id))
  expect(ids.find((some) => some.includes('refusedVote'))).toContain('wasMoreUpToDate')
})

test('a held message that is delivered in a later term is said to be outdated', () => {
  const deliver: Act = { kind: 'Deliver', message: { from: 1, to: 2, n: 2, copy: 0 } }
  const run = toScenario(3, [25, hold(1, 2, 2)], [100, timeOut(2)], [300, deliver])
  const ids = tell(run, 'main').captions.map(({ claims }) => claims.map(({ id }) => id))
  expect(ids).toContainEqual(['messageAwaitsDelivery'])
  expect(ids).toContainEqual(['delayedMessageArrived', 'messageTermIsOver'])
})

test('the oracle notices each kind of outcome that is left out', () => {
  const scenario = toScenario(
    5,
    [50, split(1, 2), send(1, 1), timeOut(3)],
    [120, send(3, 2)],
    [200, timeOut(2)],
    [300, { kind: 'Heal' }],
  )
  const { states, captions } = tell(scenario, 'outline')
  expect(listMissingOutcomes(states, captions, [], [])).toEqual([])
  expect(listMissingOutcomes(states, [], [], [])).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/^S3 in term 2/),
      expect.stringMatching(/^S2 in term 2/),
      'x←1: stuckWrite',
      'x←1: loss',
      'x←2: commit',
    ]),
  )
})

test.for(range((FUZZ_SEED - 1) * RUN_COUNT, FUZZ_SEED * RUN_COUNT))(
  'the outline and the steps have every outcome of random run %i',
  { tags: 'sized' },
  (seed) => {
    const scenario = createOverlappingRun(seed)
    expect({ outline: listMissing(scenario, 'outline'), steps: listMissing(scenario, 'detail') }).toEqual({
      outline: [],
      steps: [],
    })
  },
)
