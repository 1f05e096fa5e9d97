import { describe, expect, test } from 'vitest'
import { listReplies } from '#analysis/goals/measures.ts'
import { WatchedRun } from '#analysis/goals/watched-run.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import { decodeScenarioLink, encodeScenarioLink } from '#core/scenario/link.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { SCENARIO_LIBRARY } from '../../library/library.ts'
import { RAFT_FAQ } from '../faq.ts'
import { listScenes } from '../lesson.ts'
import { listLessonSteps } from '../testing/lesson-text.ts'
import { getOutageRuns, OUTAGES } from './course.ts'

const SEEDS = Array.from({ length: 25 }, (_, i) => 100 + i)

const highestTerm = ({ hosts }: World) => Math.max(...hosts.map(({ server }) => server.currentTerm))
const isClientWaiting = (world: World) => listReplies(world).includes('waiting')
const failsToReadItsWrite = (world: World) => listReplies(world).join() !== 'Done,1'

/** How to tell from the end of a run that the outage has occurred, whatever the seed. */
const SYMPTOMS: Readonly<Record<string, (world: World) => boolean>> = {
  'partial-connectivity': (world) => highestTerm(world) > 1,
  'leader-without-quorum': isClientWaiting,
  'stalled-leader-disk': isClientWaiting,
  'snapshot-loop': ({ hosts, highestCommitIndex }) =>
    hosts.some(({ server }) => server.log.length < highestCommitIndex - 1),
  'writes-lost-without-fsync': failsToReadItsWrite,
  'quorum-lost-adding-member': isClientWaiting,
  'stale-follower-read': failsToReadItsWrite,
  'data-center-lost': failsToReadItsWrite,
}

function runToLastStep(scenario: Scenario, steps: readonly ScenarioStep[], seed: number): World {
  const world = new World({ ...scenario, seed })
  for (const { at } of steps) advanceWorldTo(world, at)
  return world
}

describe.each(OUTAGES)('$id', (lesson) => {
  const { id, sources = [], steps } = lesson
  const { outage, remedied } = getOutageRuns(lesson)
  const listStepsOf = (scenario: Scenario) => steps.filter(({ scene }) => scene === scenario)
  const hasSymptom = (scenario: Scenario) => (seed: number) =>
    SYMPTOMS[id]?.(runToLastStep(scenario, listStepsOf(scenario), seed))

  test('occurs with other seeds', { tags: 'slow' }, () =>
    expect(SEEDS.filter(hasSymptom(outage))).toEqual(SEEDS),
  )

  test('is prevented by its remedy with other seeds', { tags: 'slow' }, () =>
    expect(SEEDS.filter(hasSymptom(remedied))).toEqual([]),
  )

  test('reaches every step without a violation that would stop the run', () => {
    for (const scenario of listScenes(lesson)) {
      const world = new World(scenario)
      const checker = new RunChecker(world)
      const end = listStepsOf(scenario).at(-1)?.at ?? expect.unreachable()
      while (world.nextAt() <= end && world.advance()) expect(checker.afterEvent(world)).toBeNull()
    }
  })

  test('cites a dated source', () => {
    expect(sources).not.toEqual([])
    for (const { url, date } of sources)
      expect(`${url} ${date}`).toMatch(/^https:\/\/\S+ \d{4}-\d\d(-\d\d)?$/)
  })

  test('answers a question that the search can find', () =>
    expect(RAFT_FAQ.map(({ lesson }) => lesson)).toContain(id))

  test('survives a share link', async () => {
    for (const scenario of [outage, remedied])
      expect(await decodeScenarioLink(await encodeScenarioLink(scenario, null))).toMatchObject({ scenario })
  })

  test('has a name that no library scenario has', () =>
    expect(SCENARIO_LIBRARY.map((entry) => entry.id)).not.toContain(id))
})

test('in leader-without-quorum, S1’s refusal is all that keeps S2 and S4 from a majority', () => {
  const step = listLessonSteps('leader-without-quorum').find(({ id }) => id === 'pre-votes-rejected')
  const { facts } = new WatchedRun(step?.scene ?? expect.unreachable()).advanceTo(
    step ?? expect.unreachable(),
  )
  const answers = facts.flatMap((fact) => {
    if (fact.kind === 'PreVoteGranted') return `S${fact.server} to S${fact.candidate}: granted`
    return fact.kind === 'PreVoteRefused' ? `S${fact.server} to S${fact.candidate}: ${fact.why.kind}` : []
  })
  expect(answers.slice(-4)).toEqual([
    'S4 to S2: granted',
    'S1 to S2: HearsLeader',
    'S2 to S4: granted',
    'S1 to S4: HearsLeader',
  ])
})
