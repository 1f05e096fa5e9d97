import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { crash, ELECT_S1, type Step, shortRun, timeOut } from '#core/simulation/testing/short-scripts.ts'
import { loadReportedRun } from '../testing/reported-runs.ts'
import { listHurriedCaptions, listReadings } from '../testing/story/reading-times.ts'
import { watchRun } from '../testing/watch-run.ts'

const [FIRST, SPLIT] = ['randomTimeoutWasFirst', 'randomTimeoutsEndedSplit']
const splitAt = (ms: number): Step => [ms, timeOut(1), timeOut(2), timeOut(3)]

test.for<[string, SimulationConfig, string[]]>([
  ['two elections', { ...FRESH_SCENARIO, script: shortRun({}, [250, crash(3)]).script }, [FIRST]],
  ['PreVote', shortRun({ settings: { preVote: true } }), [FIRST]],
  ['a split vote', shortRun({}, splitAt(1)), [SPLIT]],
  ['a split vote that the user ends', shortRun({}, splitAt(1), [50, timeOut(1)]), []],
  ['a forced timeout', shortRun({}, ELECT_S1), []],
  ['a forced leader that crashes', shortRun({}, ELECT_S1, [100, crash(1)]), [FIRST]],
  ['fixed timeouts', shortRun({ settings: { electionTimeoutMax: millis(150) } }), []],
  ['one server', shortRun({ servers: 1 }), []],
])('a run with %s credits random timeouts only where they decide, and once', ([, setup, expected]) => {
  const samples = watchRun(setup, { viewingMs: 40_000 })
  const isAboutChance = ({ id }: { id: string | null }) => id === FIRST || id === SPLIT
  const shown = samples.map(({ claims }) => claims.find(isAboutChance)?.id)
  expect(shown.filter((id, i) => id && id !== shown[i - 1])).toEqual(expected)
  expect(
    listReadings(samples).filter(({ claims, missingMs }) => missingMs > 0 && claims.some(isAboutChance)),
  ).toEqual([])
})

test('a lone server’s victory gives its reason, and not the candidacy before it', () => {
  const samples = watchRun(shortRun({ servers: 1 }), { viewingMs: 10_000 })
  const victory = samples.find(({ claims }) => claims[0]?.id === 'isLeader')
  expect(victory?.claims.map(({ id }) => id)).toEqual(['isLeader', 'isOnlyMember'])
})

test('a removed server’s timeout is not blamed on its removal while nobody leads', async () => {
  const samples = watchRun(await loadReportedRun('removed-and-leaderless'), { viewingMs: 44_000 })
  const campaign = samples.findLast(({ claims }) => claims[0]?.id === 'startsElection')
  expect(campaign?.claims).toMatchObject([{ values: { server: 1 } }, { id: 'electionTimerExpired' }])
})

test('a server that is cut off is said to raise its term, and then to depose a healthy leader', async () => {
  const samples = watchRun(await loadReportedRun('loner-returns'), { viewingMs: 40_000 })
  const ids = samples.flatMap(({ claims }) => claims.map(({ id }) => id))
  expect(ids).toEqual(expect.arrayContaining(['termKeepsRising', 'healthyLeaderStepsDown']))
  expect(listHurriedCaptions(samples).join()).not.toMatch(/rises|healthy/)
})
