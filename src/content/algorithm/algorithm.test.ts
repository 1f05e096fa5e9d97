// @module-tag long/content

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { formatNodeName } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import {
  anyBugFuzzPlans,
  bugFuzzPlans,
  safeFuzzPlans,
  unsafeFuzzPlans,
} from '#core/check/testing/fuzz-plans.ts'
import { type FuzzPlan, runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import { type RuleEvaluation, type RuleId, toRuleEvaluation } from '#core/raft/model/rules.ts'
import { copyServer, type Server } from '#core/raft/model/server.ts'
import { affectsRule, BUGS, isBugActive, listBugsBreakingRule } from '#core/scenario/bugs/catalog.ts'
import type { SimulationObserver } from '#core/simulation/cluster/event-context.ts'
import { type Host, simulationTimeToHostClock } from '#core/simulation/cluster/host.ts'
import { DEFAULT_SETTINGS } from '#core/simulation/model/settings.ts'
import { World } from '#core/simulation/world.ts'
import { findDecidingRule } from './deciding-rule.ts'
import { DEMONSTRATION_RUNS } from './demonstrations/testing/demonstration-runs.ts'
import { describeEvaluation } from './describe-evaluation.ts'
import { formatInputTitle, listInputArguments } from './describe-input.ts'
import { listRuleEntries } from './rule-highlights.ts'
import { RULE_IDS } from './rule-text.ts'
import { listRuleVariables } from './rule-variables.ts'
import { type ObservedStep, termOf } from './testing/observed-step.ts'
import { RULE_ORACLES } from './testing/rule-oracles.ts'

/** Plans in which followers often receive a snapshot that conflicts with their log, and mishandle it. */
const snapshotBugFuzzPlans = safeFuzzPlans.map((plan): FuzzPlan => {
  const settings = {
    ...plan.settings,
    snapshotAt: 2,
    snapshotChunk: 0,
    keepLogOnSnapshot: true,
    acceptStaleSnapshot: true,
  }
  return { ...plan, settings }
})

/** Plans that promote a learner, and then add a server that crashes before it catches up. Both are rare. */
const joiningFuzzPlans = safeFuzzPlans.map((plan): FuzzPlan => {
  const kinds = ['AddLearner', 'PromoteLearner', 'ChangeMembers', 'Crash'] as const
  const moves = plan.moves
    .slice(0, kinds.length)
    .map((move, i) => ({ ...move, kind: kinds[i] ?? 'Crash', gap: i < 3 ? 60 : 0, a: 9, c: 7 }))
  return { ...plan, servers: 3, settings: DEFAULT_SETTINGS, before: 0, moves, after: 2 * plan.after }
})

/** Each kind of plan, with enough runs for the quick size to reach every rule. */
const PLANS = [
  [safeFuzzPlans, 12],
  [unsafeFuzzPlans, 30],
  [bugFuzzPlans, 48],
  [snapshotBugFuzzPlans, 32],
  [joiningFuzzPlans, 8],
  [anyBugFuzzPlans, 12],
] as const

/** Plays a run with the observer that `trace` creates, and returns its final world. */
type Run = (trace: (world: World) => SimulationObserver) => World

const SAMPLES = await Promise.all(
  PLANS.map(([plans, runs]) =>
    fc.sample(plans, { numRuns: byTestSize<number>({ full: runs, long: 60 }), seed: 27 }),
  ),
)

const RANDOM_RUNS = SAMPLES.flat().map(
  (plan): Run =>
    (trace) =>
      runFuzzPlan(plan, { mayBreak: true, trace }).world,
)

const SCRIPTED_RUNS = DEMONSTRATION_RUNS.map(
  ({ scenario, until }): Run =>
    (trace) => {
      const world = new World(scenario)
      world.observer = trace(world)
      while (world.nextAt() <= until && world.advance());
      return world
    },
)

/** Plays a run, and passes on every step that a server completes. */
function observeSteps(run: Run, onStep: (step: ObservedStep) => void): void {
  const ignore = () => undefined
  let finish: () => void = ignore
  const trace = (world: World): SimulationObserver => ({
    event: () => finish(),
    input(id, input) {
      finish()
      const { server, clock } = world.hostOf(id) as Host
      const evaluations: RuleEvaluation[] = []
      const now = simulationTimeToHostClock(clock, world.now)
      const start = {
        server: id,
        input,
        evaluations,
        before: copyServer(server),
        settings: world.settings,
        now,
      }
      finish = () => {
        finish = ignore
        onStep({ ...start, after: server })
      }
      return { report: (...report) => evaluations.push(toRuleEvaluation(...report)) }
    },
  })
  // A step that halts the run is abandoned halfway.
  if (run(trace).halted === null) finish()
}

const listClaims = <Id extends RuleId>({ rule, values, outcome }: RuleEvaluation<Id>, step: ObservedStep) =>
  RULE_ORACLES[rule](values, step, outcome)

/** For each part of a server's state, the only rules that may change it. */
const WRITERS: readonly (readonly [string, (server: Server) => unknown, readonly RuleId[]])[] = [
  [
    'currentTerm',
    (s) => s.currentTerm,
    ['server.higherTerm', 'candidate.start', 'server.restart', 'membership.force'],
  ],
  [
    'votedFor',
    (s) => s.votedFor,
    [
      'server.higherTerm',
      'candidate.start',
      'server.restart',
      'requestVote.grant',
      'candidate.yield',
      'checkQuorum.stepDown',
      'membership.force',
    ],
  ],
  ['commitIndex', (s) => s.commitIndex, ['leader.commit', 'appendEntries.commit', 'installSnapshot.load']],
  ['lastApplied', (s) => s.lastApplied, ['server.apply', 'installSnapshot.load']],
  ['truncations', (s) => s.logVersion, ['appendEntries.truncate', 'installSnapshot.discardLog']],
  ['snapshot', (s) => s.snapshot, ['snapshot.take', 'installSnapshot.load']],
  [
    'leadership',
    (s) => s.role === 'leader',
    [
      'candidate.majority',
      'server.higherTerm',
      'checkQuorum.stepDown',
      'membership.stepDown',
      'membership.force',
    ],
  ],
  [
    'log length',
    (s) => s.log.length,
    [
      'appendEntries.append',
      'appendEntries.truncate',
      'installSnapshot.discardLog',
      'leader.append',
      'leader.noOp',
      'membership.adopt',
    ],
  ],
]

/** Predicts the deciding rule of the most telling steps from the state alone. `null` makes no prediction. */
function predictDecidingRule({ before, after, input }: ObservedStep): RuleId | null {
  if (before.role !== 'leader' && after.role === 'leader') return 'candidate.majority'
  if (input.kind !== 'Message') return null
  const { message } = input
  if (message.kind === 'AppendEntries') {
    const { term, prevLogIndex, prevLogTerm, entries } = message
    if (term < before.currentTerm) return 'appendEntries.term'
    if (after.logVersion > before.logVersion) return 'appendEntries.truncate'
    if (before.role !== 'follower') return null
    if (prevLogIndex >= before.log.lastCompactedIndex && termOf(before, prevLogIndex) !== prevLogTerm)
      return 'appendEntries.prevLog'
    if (entries.some(({ command }) => command.kind === 'Configuration')) return null
    if (after.log.length > before.log.length) return 'appendEntries.append'
    return after.commitIndex > before.commitIndex ? 'appendEntries.commit' : null
  }
  if (message.kind === 'RequestVote' && before.role === 'follower') {
    if (message.term < before.currentTerm) return 'requestVote.term'
    return after.votedFor === message.from && before.votedFor !== message.from ? 'requestVote.grant' : null
  }
  const hasSameMembers = before.configurations === after.configurations
  const commits = after.role === 'leader' && after.commitIndex > before.commitIndex
  return commits && hasSameMembers ? 'leader.commit' : null
}

/** Returns what is false about the rules that a step reported, and about how the panel presents them. */
function findFalseClaims(step: ObservedStep): string[] {
  const { before, after, evaluations, settings } = step
  const found: string[] = []
  for (const evaluation of evaluations) {
    const { rule, outcome } = evaluation
    const failed = listClaims(evaluation, step).indexOf(false)
    if (failed >= 0) found.push(`claim ${failed} of ${rule}`)
    const { condition, action } = describeEvaluation(evaluation)
    if (/undefined|NaN|Infinity|object|^$/.test(condition + action)) found.push(`the text of ${rule}`)
    const isExplained = () =>
      BUGS.some((bug) => affectsRule(bug, rule) && isBugActive(bug, { ...DEFAULT_SETTINGS, ...settings }, []))
    if (outcome === 'broken' && !isExplained()) found.push(`no setting breaks ${rule}`)
  }
  const effective = evaluations.filter(({ outcome }) => outcome !== 'none')
  for (const [name, read, writers] of WRITERS)
    if (read(before) !== read(after) && !effective.some(({ rule }) => writers.includes(rule)))
      found.push(`no rule changed ${name}`)
  if (/undefined/.test([formatInputTitle(step), ...listInputArguments(step)].join()))
    found.push('the heading')
  const deciding = findDecidingRule([step])
  if (deciding === null) return found
  const { rule, outcome } = deciding.evaluation
  if (effective.some((other) => other.outcome === 'broken')) {
    if (outcome !== 'broken') found.push('the rule that a bug breaks is not highlighted')
  } else if ((predictDecidingRule(step) ?? rule) !== rule) found.push(`${rule} is highlighted`)
  if (effective.length > 0 && outcome === 'none') found.push('a rule without effect is highlighted')
  if (listRuleEntries(deciding).some((target) => target.kind === 'entry' && target.index < 1))
    found.push('entry 0 is highlighted')
  // Unless a later rule overwrote it, an assignment on screen is the value that the variable ends up with.
  const assignments = describeEvaluation(deciding.evaluation).action.matchAll(
    /(currentTerm|commitIndex|lastApplied|votedFor) ← (?:min.* = )?(\w+)/g,
  )
  const vote =
    after.votedFor === null ? 'null' : after.votedFor === after.id ? 'self' : formatNodeName(after.votedFor)
  for (const [, name, value] of assignments) {
    const writers = WRITERS.find(([variable]) => variable === name)?.[2] ?? []
    if (effective.filter((other) => writers.includes(other.rule)).length > 1) continue
    const actual = name === 'votedFor' ? vote : `${after[name as 'currentTerm']}`
    if (value !== actual) found.push(`${name} is ${actual}, not ${value}`)
    if (!listRuleVariables(deciding).some((variable) => variable.name === name))
      found.push(`${name} is not highlighted`)
  }
  return found
}

test('in random runs and demonstrations, every rule is reached and agrees with the state before and after', {
  tags: 'slow',
}, () => {
  const reached = { effect: new Set<RuleId>(), broken: new Set<RuleId>(), none: new Set<RuleId>() }
  const failures = new Map<string, string>()
  for (const run of [...RANDOM_RUNS, ...SCRIPTED_RUNS])
    observeSteps(run, (step) => {
      for (const { rule, outcome } of step.evaluations) reached[outcome].add(rule)
      for (const claim of findFalseClaims(step))
        if (!failures.has(claim))
          failures.set(claim, JSON.stringify([step.server, step.input, step.evaluations]))
    })
  expect.soft([...failures]).toEqual([])
  expect.soft(RULE_IDS.filter((id) => !reached.effect.has(id))).toEqual([])
  // Without sessions, the rule against duplicates is absent rather than broken. A candidate that times out breaks the
  // rule for starting an election.
  const breakable = RULE_IDS.filter(
    (id) => listBugsBreakingRule(id).length > 0 && id !== 'session.duplicate' && id !== 'candidate.timeout',
  )
  expect(breakable.filter((id) => !reached.broken.has(id))).toEqual([])
})

test('every bug belongs to a rule', () => {
  expect(BUGS.filter((bug) => !RULE_IDS.some((id) => affectsRule(bug, id)))).toEqual([])
})

test('every rule of Figure 2 can be broken from its row', () => {
  // An ordinary setting turns off the no-op.
  const rules = RULE_IDS.filter((id) =>
    /^(appendEntries|requestVote|server|follower|candidate|leader)\.(?!noOp)/.test(id),
  )
  expect(rules.length).toBeGreaterThan(25)
  expect(rules.filter((id) => listBugsBreakingRule(id).length === 0)).toEqual([])
})
