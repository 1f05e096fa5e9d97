import { describe, expect, test } from 'vitest'
import type { RuleId } from '#core/raft/model/rules.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { RULE_IDS } from '../../algorithm/rule-text.ts'
import { COURSE_LESSONS } from './course.ts'

/** The rules that the course need not teach, because Figures 2 and 13 and §6 to §8 do not contain them. */
const RULES_BEYOND_THE_PAPER: readonly RuleId[] = [
  // PreVote (Thesis §9.6)
  'preVote.start',
  'preVote.leaderContact',
  'preVote.grant',
  'preVote.majority',
  // Leadership transfer (Thesis §3.10)
  'transfer.start',
  'transfer.rejectCommand',
  'transfer.timeoutNow',
  'transfer.elect',
  'transfer.abort',
  // Reads from followers (Thesis §6.4)
  'read.askLeader',
  'read.followerAnswer',
  // Batching and pipelining (Thesis §10.2.2)
  'batch.collect',
  'batch.send',
  'pipeline.mode',
  'pipeline.limit',
  // Promoting a permanent learner on request. The paper's non-voting members are promoted by the leader.
  'membership.promoteLearner',
  // An operator's last resort, which is not part of Raft
  'membership.force',
]

const FIGURE_3_PROPERTIES = [
  'Election Safety',
  'Leader Append-Only',
  'Log Matching',
  'Leader Completeness',
  'State Machine Safety',
]

const STEPS = COURSE_LESSONS.flatMap(({ id, steps }) =>
  steps.map((step, i) => ({ ...step, name: `${id}, step ${i + 1}` })),
)

/** Runs a scenario up to a step, and returns the rules that its servers have evaluated by then. */
function collectReportedRules(scenario: Scenario, { at, skip }: ScenarioStep): Set<RuleId> {
  const reported = new Set<RuleId>()
  const world = new World(scenario)
  world.observer = {
    input: () => ({ report: (rule) => reported.add(rule) }),
  }
  advanceWorldTo(world, at, skip ?? undefined)
  return reported
}

describe('the course teaches', () => {
  test.each(RULE_IDS.filter((rule) => !RULES_BEYOND_THE_PAPER.includes(rule)))('the rule %s', (rule) =>
    expect(STEPS.filter(({ rules }) => rules.includes(rule)).length).toBeGreaterThan(0),
  )

  test.each(FIGURE_3_PROPERTIES)('the property %s', (property) =>
    expect(STEPS.filter(({ teaches }) => teaches.includes(property)).length).toBeGreaterThan(0),
  )
})

test('a step names every property and concept that it teaches', () => {
  const unnamed = STEPS.flatMap(({ name, text, teaches }) =>
    teaches
      .filter((concept) => !text.toLowerCase().includes(concept.toLowerCase()))
      .map((concept) => `${name}: ${concept}`),
  )
  expect(unnamed).toEqual([])
})

test.each(STEPS.filter(({ rules }) => rules.length > 0))(
  'the servers have run the rules of $name',
  ({ scene, rules, ...step }) => {
    const reported = collectReportedRules(scene ?? expect.unreachable(), step)
    expect(rules.filter((rule) => !reported.has(rule))).toEqual([])
  },
)
