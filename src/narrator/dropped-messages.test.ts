import { expect, test } from 'vitest'
import { findEventCauses } from '#analysis/causes/event-causes.ts'
import { millis } from '#core/base/ids.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import { SimulationHistory } from '#core/simulation/history/history.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import {
  crash,
  cut,
  drop,
  ELECT_S1,
  put,
  type Step,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { ClaimChecker } from './testing/claim-checker.ts'
import { listReadings } from './testing/story/reading-times.ts'
import { watchRun } from './testing/watch-run.ts'

const S3_NEEDS_S2: Step = [1, crash(1), timeOut(3)]
const DROPPED_VOTE = shortRun({}, S3_NEEDS_S2, [15, drop(2, 3, 1)])
const WRITE: Step[] = [ELECT_S1, [45, put()]]

const asks = { id: 'groupWasAskedAgain', values: { server: 3, peers: [2] } }
const repeats = { id: 'repeatedVote', values: { servers: [2], candidate: 3 } }
const resends = (...peers: number[]) => ({ id: 'groupWasSentEntriesAgain', values: { server: 1, peers } })

test.for<[string, SimulationConfig, object[]]>([
  ['a vote', DROPPED_VOTE, [asks, repeats]],
  ['a vote request', shortRun({}, S3_NEEDS_S2, [5, drop(3, 2, 1)]), [asks]],
  ['a pre-vote', shortRun({ settings: { preVote: true } }, S3_NEEDS_S2, [15, drop(2, 3, 1)]), [asks]],
  ['both copies of an entry', shortRun({}, ...WRITE, [60, drop(1, 2, 3), drop(1, 3, 3)]), [resends(2, 3)]],
  ['an acknowledgment', shortRun({}, ...WRITE, [70, drop(2, 1, 3)]), [resends(2)]],
  [
    'an entry long before a heartbeat',
    shortRun({ settings: { rpcTimeout: millis(40) } }, ...WRITE, [60, drop(1, 2, 3)]),
    [resends(2)],
  ],
  ['an entry for a server that crashes', shortRun({}, ...WRITE, [60, drop(1, 2, 3), crash(2)]), []],
  ['an empty heartbeat', shortRun({}, ELECT_S1, [25, drop(1, 2, 2)]), []],
])('after dropping %s, the captions tell what is sent again', { tags: 'slow' }, ([name, setup, expected]) => {
  const samples = watchRun(setup, { viewingMs: 40_000 })
  const isRetry = ({ id }: { id: string | null }) =>
    [asks, repeats, resends()].some((retry) => retry.id === id)
  const readings = listReadings(samples).filter(({ claims }) => claims.some(isRetry))
  expect(readings.map(({ claims }) => claims[0])).toMatchObject(expected)
  expect(readings.filter(({ missingMs }) => missingMs > 0)).toEqual([])
  const checker = new ClaimChecker()
  checker.checkRun(name, setup, { time: millis(200) })
  expect([...checker.failures.values()]).toEqual([])
})

function simulate(setup: SimulationConfig) {
  const history = new SimulationHistory(setup, (world) => new RunChecker(world))
  while (history.world.now < millis(300)) history.seek(history.world.eventCount + 1)
  return history
}

test('only the first retry after a drop is recorded', () => {
  const { recording } = simulate(shortRun({}, ...WRITE, [60, drop(1, 2, 3), cut(2, 1)]))
  expect(recording.facts.filter(({ fact }) => 'afterDrop' in fact)).toHaveLength(1)
})

test('“Why?” names the retry that led to the victory, and not the one to the crashed server', () => {
  const history = simulate(DROPPED_VOTE)
  const victory = history.recording.facts.find(({ fact }) => fact.kind === 'BecameLeader')
  const facts = findEventCauses(history, victory?.event ?? -1).flatMap(({ subject }) =>
    'facts' in subject ? subject.facts : [],
  )
  expect(facts.filter(({ kind }) => kind === 'VoteRetried')).toMatchObject([{ to: 2 }])
})
