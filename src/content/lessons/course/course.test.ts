import { describe, expect, test } from 'vitest'
import { forecastElections } from '#analysis/ask/elections.ts'
import { logIndex, type ServerId } from '#core/base/ids.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import { entryAt, firstIndex, lastIndex, termAt } from '#core/raft/model/log.ts'
import { CLOSE_UP_FIELDS } from '#core/scenario/close-up-fields.ts'
import type { HighlightTarget, TourStep } from '#core/scenario/tour-step.ts'
import { advanceWorldTo } from '#core/simulation/position.ts'
import { World } from '#core/simulation/world.ts'
import { RAFT_FAQ } from '../faq.ts'
import type { LessonScene, LessonStepAssertions } from '../lesson.ts'
import { listReplies } from '../testing/replies.ts'
import { COURSE_LESSONS } from './course.ts'

/** Runs a scene up to a step. Returns the world and the safety properties violated so far. */
function runToStep({ scenario }: LessonScene, step: TourStep): { world: World; broken: string[] } {
  const world = new World(scenario)
  const checker = new RunChecker(world)
  const violations = new Set<string>()
  const advance = world.advance.bind(world)
  world.advance = () => {
    const hasAdvanced = advance()
    const violation = checker.afterEvent(world)
    for (const { kind } of [...(violation === null ? [] : [violation]), ...checker.notes])
      violations.add(kind)
    return hasAdvanced
  }
  advanceWorldTo(world, step.at, step.skip)
  return { world, broken: [...violations] }
}

const termsOf = (world: World, id: number): string => {
  const log = world.hosts[id - 1]?.server.log
  if (log === undefined) return 'no such server'
  const indexes = Array.from({ length: lastIndex(log) - firstIndex(log) + 1 }, (_, i) => firstIndex(log) + i)
  return indexes.map((index) => termAt(log, logIndex(index))).join('')
}

const hasEntry = (world: World, id: number, index: number, term?: number): boolean => {
  const log = world.hosts[id - 1]?.server.log
  if (log === undefined || index > log.length) return false
  return term === undefined || (index > log.base && entryAt(log, logIndex(index)).term === term)
}

/** Returns the claims that do not hold, each with its claimed and actual value. */
function findFalseClaims(
  claims: LessonStepAssertions,
  world: World,
  violations: readonly string[],
  scene: LessonScene,
): object {
  const { hosts } = world
  const ids = (which: (host: World['hosts'][number]) => boolean) => hosts.filter(which).map(({ id }) => id)
  const facts: { [K in keyof LessonStepAssertions]-?: () => unknown } = {
    leaders: () => ids(({ up, server }) => up && server.role === 'leader'),
    terms: () => pick(claims.terms, (id) => hosts[id - 1]?.server.currentTerm),
    down: () => ids(({ up }) => !up),
    committed: () => world.committed,
    stored: () => {
      const { index = 0, term = 0 } = claims.stored ?? {}
      return { index, term, on: ids(({ id }) => hasEntry(world, id, index, term)) }
    },
    logs: () => pick(claims.logs, (id) => termsOf(world, id)),
    winners: () =>
      forecastElections(scene.scenario, world.snapshot()).flatMap(({ server, wins }) =>
        wins ? [server] : [],
      ),
    data: () => claims.data?.map(([id, key]) => [id, key, hosts[id - 1]?.server.store.get(key) ?? null]),
    voters: () =>
      pick(claims.voters, (id) => hosts[id - 1]?.server.configurations.at(-1)?.configuration.voters),
    snapshots: () => pick(claims.snapshots, (id) => hosts[id - 1]?.server.snapshot?.lastIncludedIndex ?? 0),
    lastIndexes: () => pick(claims.lastIndexes, (id) => hosts[id - 1]?.server.log.length),
    replies: () => listReplies(world),
    violations: () => violations,
    // Checked separately against the what-if run.
    afterWhatIf: () => claims.afterWhatIf,
  }
  const wrong = (Object.keys(claims) as (keyof LessonStepAssertions)[])
    .map((name) => [name, { claimed: claims[name], actual: facts[name]() }] as const)
    .filter(([, { claimed, actual }]) => JSON.stringify(claimed) !== JSON.stringify(actual))
  return Object.fromEntries(wrong)
}

const pick = <T>(wanted: object | undefined, of: (id: number) => T): Record<string, T> =>
  Object.fromEntries(Object.keys(wanted ?? {}).map((id) => [id, of(Number(id))]))

/** A close-up can also show a message that has arrived. The close-ups' own tests check that it was sent. */
const isOpenedUp = ({ kind }: HighlightTarget, { shows }: TourStep): boolean =>
  kind === 'message' && shows.includes('message')

function targetExists(target: HighlightTarget, world: World): boolean {
  switch (target.kind) {
    case 'server':
      return target.server <= world.hosts.length
    case 'entry': {
      const on = target.server === null ? world.ids() : [target.server]
      return on.some((id) => hasEntry(world, id, target.index))
    }
    case 'link':
      return Math.max(target.from, target.to) <= world.hosts.length
    case 'message':
      return world.network.inFlight
        .all()
        .some(({ name }) => JSON.stringify(name) === JSON.stringify(target.message))
    case 'field':
    case 'blank':
      return CLOSE_UP_FIELDS.some((name) => name === target.name)
    case 'stage':
      return /^[a-z]$/.test(target.name)
  }
}

test('lesson IDs are unique', () => {
  expect(new Set(COURSE_LESSONS.map(({ id }) => id)).size).toBe(COURSE_LESSONS.length)
})

test('every FAQ entry refers to an existing step', () => {
  const countSteps = (id: string) =>
    COURSE_LESSONS.find((lesson) => lesson.id === id)?.scenes.flatMap(({ scenario }) => scenario.stops)
      .length ?? 0
  expect(RAFT_FAQ.filter(({ lesson, step }) => step > countSteps(lesson))).toEqual([])
  expect(RAFT_FAQ.length).toBeGreaterThanOrEqual(25)
})

describe.each(COURSE_LESSONS.map((lesson) => [lesson.title, lesson] as const))('%s', (_, { scenes }) => {
  const steps = scenes.flatMap((scene) =>
    scene.scenario.stops.map((step, i) => ({ scene, step, claims: scene.steps[i]?.claims ?? {} })),
  )

  test('has 5 to 14 steps and a question', () => {
    expect(steps.length).toBeGreaterThanOrEqual(5)
    expect(steps.length).toBeLessThanOrEqual(14)
    expect(steps.some(({ step }) => step.question !== null)).toBe(true)
    const answers = steps.filter(({ step: { question } }) => question !== null && question.kind !== 'do')
    expect(steps.length - 1 + answers.length, 'clicks needed to reach the last step').toBeLessThanOrEqual(18)
  })

  test.each(steps.map((testCase) => [testCase.step.text, testCase] as const))(
    '%s',
    (_, { scene, step, claims }) => {
      const { world, broken: violations } = runToStep(scene, step)
      const before = scene.scenario.stops[scene.scenario.stops.indexOf(step) - 1]
      expect(step.at, 'does not come before the previous step').toBeGreaterThanOrEqual(before?.at ?? 0)
      expect(world.halted?.at ?? step.at, 'is reached').toBeGreaterThanOrEqual(step.at)
      expect(
        step.targets.filter((target) => !isOpenedUp(target, step) && !targetExists(target, world)),
        'highlight targets exist',
      ).toEqual([])
      expect(findFalseClaims(claims, world, violations, scene), 'claims hold').toEqual({})
      const { question } = step
      if (question?.kind === 'servers') {
        const exists = (id: ServerId) => id <= world.hosts.length
        expect(question.right.every(exists)).toBe(true)
      }
      if (question?.kind === 'what if') {
        const { act, until } = question
        const { script } = scene.scenario
        const isPast = (item: (typeof script)[number]) => item.at <= step.at
        const other = [
          ...script.filter(isPast),
          { at: step.at, skip: 0, act },
          ...script.filter((item) => !isPast(item)),
        ]
        const tried = { ...scene, scenario: { ...scene.scenario, script: other } }
        const end = runToStep(tried, { ...step, at: until, skip: null })
        expect(claims.afterWhatIf, 'a what-if question needs claims').toBeDefined()
        expect(
          findFalseClaims(claims.afterWhatIf ?? {}, end.world, end.broken, tried),
          'claims hold in the what-if run',
        ).toEqual({})
      }
      if (question?.kind === 'winners')
        expect(claims.winners, 'a winners question needs a claim').toBeDefined()
    },
  )
})
