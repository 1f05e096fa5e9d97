// @module-tag long/search

import { describe, expect, it, test } from 'vitest'
import {
  buildCounterexampleScenario,
  encodeCounterexampleLink,
  formatCounterexampleName,
  summarizeFoundViolation,
} from '#content/counterexample/counterexample-scenario.ts'
import { isTitleTrue } from '#content/counterexample/testing/title-oracles.ts'
import { byTestSize, splitByTestSize } from '#core/base/testing/test-size.ts'
import { BUG_IDS, type BugIdWithHarm, type BugNameOf } from '#core/bugs/bugs.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { MAX_SCENARIO_NAME_LENGTH } from '#core/scenario/scenario.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import type { ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'
import { DEFAULT_SETTINGS, type Settings } from '#core/simulation/model/settings.ts'
import { RecordingTestSimulation } from '#core/simulation/testing/observed-run.ts'
import { World } from '#core/simulation/world.ts'
import {
  findSearchableBug,
  getSearchHints,
  SEARCHABLE_BUGS,
  type SearchableBug,
  settingsWithBugs,
} from './bugs.ts'
import {
  type Counterexample,
  createViolationKindFilter,
  reproduceViolation,
  SEARCHABLE_VIOLATION_KINDS,
  type SearchableViolationKind,
} from './counterexample.ts'
import { CounterexampleSearch } from './search.ts'
import { shrinkCounterexample } from './shrink.ts'

function getBug(name: string): SearchableBug {
  const bug = findSearchableBug(name)
  if (bug === undefined) throw new Error(`there is no ${name}`)
  return bug
}

function searchFor(name: string, seed: number): { search: CounterexampleSearch; settings: Settings } {
  const bug = getBug(name)
  const { symptoms: wanted, extraFaults } = getSearchHints(bug)
  const settings = settingsWithBugs([bug])
  return { settings, search: new CounterexampleSearch({ settings, wanted, extraFaults, seed }) }
}

/** Searches up to `limit` scenarios, and throws if none is a counterexample. */
function find(name: string, seed: number, limit: number): { found: Counterexample; settings: Settings } {
  const { search, settings } = searchFor(name, seed)
  const { found } = search.step(limit)
  if (found === null) throw new Error(`${name} is not found with seed ${seed} in ${limit} scenarios`)
  return { found, settings }
}

/** Replays a counterexample with the app's checker. Returns the first violation of the same kind, or `null`. */
function replay({ setup, finding }: Counterexample): { kind: string; event: number } | null {
  const world = new World(setup)
  const checker = new RunChecker(world)
  while (world.eventCount <= finding.event && world.advance()) {
    const violation = checker.afterEvent(world)
    for (const { kind, event } of violation === null ? checker.findings : [violation, ...checker.findings])
      if (kind === finding.kind) return { kind, event }
    if (violation !== null) return null
  }
  return null
}

/** Undoes a bug by restoring its settings or removing its clock and disk faults. */
function withRuleRestored(bug: SearchableBug, setup: SimulationConfig): SimulationConfig {
  const { extraFaults } = getSearchHints(bug)
  const isExtraFault = ({ act }: ScriptItem) => extraFaults.some((kind) => kind === act.kind)
  if (extraFaults.length > 0) return { ...setup, script: setup.script.filter((item) => !isExtraFault(item)) }
  const safeSettings = BUGS.find(({ name }) => name === bug.name)?.safeSettings
  return { ...setup, settings: { ...setup.settings, ...safeSettings } }
}

/** Returns the bugs named by `BugTriggered` facts up to the violation. */
function reportedBugs({ setup, finding }: Counterexample): Set<string> {
  const { world, facts } = new RecordingTestSimulation(setup)
  while (world.eventCount <= finding.event && world.advance());
  return new Set(facts.flatMap(({ fact }) => (fact.kind === 'BugTriggered' ? [fact.bug] : [])))
}

/** Asserts that the bug causes the violation: it disappears once the rule is restored. */
function expectCausedByBug(bug: SearchableBug, minimized: Counterexample): void {
  const setup = withRuleRestored(bug, minimized.setup)
  expect(setup).not.toEqual(minimized.setup)
  expect(reproduceViolation(setup, minimized.filter, minimized.finding.event + 200)).toBeNull()
  const rules = BUG_IDS.filter((rule) => bug.unsafeSettings[rule] === true)
  const reported = reportedBugs(minimized)
  for (const rule of rules) expect(reported).toContain(rule)
}

const CORE_PROPERTIES = ['ElectionSafety', 'LeaderCompleteness', 'StateMachineSafety'] as const
type SafetyBugName = Exclude<SearchableBug['name'], BugNameOf<BugIdWithHarm<'progress' | 'none'>>>
/** The scenario limit, the acceptable violations, and optionally a seed that is faster than 1. */
type Case = readonly [limit: number, kinds: readonly SearchableViolationKind[], seed?: number]

const CASES: Readonly<Record<SafetyBugName, Case>> = {
  // The first case is the quick one.
  'stale-follower-reads': [1000, ['Linearizability']],
  'vote-without-comparing': [200, ['LeaderCompleteness']],
  'vote-twice': [200, ['ElectionSafety']],
  'forget-vote': [3000, ['ElectionSafety'], 8],
  'forget-term': [2000, CORE_PROPERTIES],
  'compare-length-only': [5000, ['LeaderCompleteness', 'StateMachineSafety']],
  'count-late-votes': [5000, CORE_PROPERTIES],
  'clear-vote-on-step-down': [500, ['OneVote']],
  'clear-vote-on-append': [500, ['OneVote']],
  'clear-vote-on-lost-quorum': [2000, ['OneVote']],
  'skip-recording-vote': [200, ['ElectionSafety']],
  'skip-recording-own-vote': [200, ['ElectionSafety']],
  'commit-old-terms': [20_000, ['LeaderCompleteness', 'StateMachineSafety'], 5],
  'truncate-always': [1000, ['LeaderCompleteness', 'StateMachineSafety']],
  'skip-consistency-check': [500, ['LogMatching', 'LeaderCompleteness', 'StateMachineSafety']],
  'count-minority': [100, CORE_PROPERTIES],
  'apply-uncommitted': [1000, ['StateMachineSafety']],
  'commit-past-last-new-entry': [1000, ['LeaderCompleteness', 'StateMachineSafety']],
  'accept-stale-replies': [1000, ['CommittedStays', 'LeaderCompleteness', 'StateMachineSafety'], 2],
  'accept-stale-leader': [1000, ['LeaderCompleteness', 'StateMachineSafety']],
  'append-duplicates': [500, ['LogMatching', 'LeaderCompleteness', 'StateMachineSafety']],
  'match-own-last-index': [1000, ['LeaderCompleteness', 'StateMachineSafety']],
  'reply-before-commit': [500, ['Linearizability']],
  'lower-commit-index': [200, ['CommitRises']],
  'read-before-own-entry': [2000, ['Linearizability']],
  'ignore-snapshot-boundary': [1000, ['LeaderCompleteness', 'StateMachineSafety']],
  'accept-stale-snapshot': [5000, ['CommitRises', 'CommittedStays', 'LeaderCompleteness']],
  'lead-in-higher-term': [5000, ['ElectionSafety']],
  'snapshot-without-sessions': [200, ['StoreFollowsLog']],
  'install-partial-snapshot': [200, ['StoreFollowsLog']],
  'discard-log-on-snapshot': [2000, ['CommittedStays', 'LeaderCompleteness'], 2],
  'keep-log-on-snapshot': [3000, ['LogTermsRise']],
  'keep-state-on-snapshot': [200, ['StoreFollowsLog']],
  'reuse-heartbeat-round': [2000, ['Linearizability'], 2],
  'start-lease-on-reply': [20_000, ['Linearizability'], 15],
  'read-before-applying': [200, ['Linearizability']],
  'vote-despite-leader': [5000, ['Linearizability']],
  'keep-lease-during-transfer': [2000, ['Linearizability'], 3],
  'forget-lease-on-restart': [20_000, ['Linearizability'], 5],
  'obey-stale-timeout-now': [20_000, ['Linearizability'], 5],
  'jump-between-configurations': [1000, CORE_PROPERTIES],
  'change-before-own-entry': [20_000, CORE_PROPERTIES, 6],
  'read-locally': [1000, ['Linearizability']],
  'drifting-clocks': [20_000, ['Linearizability']],
  'reply-before-fsync': [500, ['LeaderCompleteness', 'StateMachineSafety'], 2],
  'no-sessions': [500, ['ExactlyOnce', 'Linearizability']],
  'faulty-disks': [500, CORE_PROPERTIES],
}

describe('the search finds a counterexample for each bug', () => {
  test.for(splitByTestSize(Object.entries(CASES), Infinity))(
    '%s',
    { tags: 'sized' },
    async ([name, [limit, kinds, seed = 1]]) => {
      const { found, settings } = find(name, seed, limit)
      expect(kinds).toContain(found.finding.kind)
      expect(reproduceViolation(found.setup, found.filter, found.finding.event + 2)?.finding).toEqual(
        found.finding,
      )
      const minimized = shrinkCounterexample(found, { settings })
      const { kind, event } = minimized.finding
      expect(kind).toBe(found.finding.kind)
      expect(minimized.setup.script.length).toBeLessThanOrEqual(Math.min(found.setup.script.length, 16))
      expect(replay(minimized)).toEqual({ kind, event })
      expectCausedByBug(getBug(name), minimized)
      const opened = buildCounterexampleScenario(minimized, getBug(name).label)
      expect(isTitleTrue(opened.scenario), opened.scenario.name).toBe(true)
      expect(validateScenario(opened.scenario)).toMatchObject({ ok: true })
      expect(await decodeScenarioLink(await encodeCounterexampleLink(minimized, opened))).toMatchObject({
        ok: true,
        scenario: opened.scenario,
      })
      expect(opened.captions.at(-1)?.event).toBe(event)
    },
  )

  it('covers every bug that harms safety', () => {
    const names = BUGS.map(({ name }) => name)
    const unsafeNames = BUGS.filter(({ harm }) => harm === 'safety').map(({ name }) => name)
    expect(Object.keys(CASES)).toEqual(expect.arrayContaining([...unsafeNames, 'faulty-disks']))
    expect(SEARCHABLE_BUGS.map(({ name }) => name)).toEqual([...names, 'faulty-disks'])
  })
})

describe('in a cluster without sessions', () => {
  const searchIn = (settings: Partial<Settings>, seed: number) =>
    new CounterexampleSearch({
      settings: { ...DEFAULT_SETTINGS, ...settings },
      wanted: ['Linearizability'],
      seed,
    })

  it('finds a linearizability violation from a duplicate command only on request', { tags: 'slow' }, () => {
    const { found } = searchIn({ reads: 'readIndex' }, 1).step(20_000)
    expect(found?.finding.kind).toBe('Linearizability')
    if (found === null) return
    const limit = found.finding.event + 2
    expect(
      reproduceViolation(found.setup, createViolationKindFilter('Linearizability'), limit)?.finding,
    ).toEqual(found.finding)
    expect(
      reproduceViolation(found.setup, createViolationKindFilter('Linearizability', false), limit),
    ).toBeNull()
  })

  const cases: [bug: string, seed: number][] = [
    ['read-before-own-entry', 1],
    ['read-locally', 3],
    ['read-locally', 4],
  ]
  test.for(cases)('does not blame %s for a duplicate command (seed %i)', { tags: 'slow' }, ([name, seed]) => {
    const settings = { ...DEFAULT_SETTINGS, ...getBug(name).unsafeSettings }
    const { found } = searchIn(settings, seed).step(20_000)
    if (found === null) throw new Error('nothing is found')
    expectCausedByBug(getBug(name), shrinkCounterexample(found, { settings }))
  })
})

describe('the search finds no violation in a correct cluster', () => {
  const tries = byTestSize({ full: 500, long: 20_000 })
  test.for<Partial<Settings>>([
    {},
    { preVote: true, checkQuorum: true, membership: 'joint', snapshotAt: 3 },
    { sessions: true },
    { reads: 'readIndex', pipeline: 3, parallelWrite: true, diskLatency: DEFAULT_SETTINGS.latencyMin },
    { reads: 'lease', noOp: false, snapshotAt: 1, mostSessions: 1 },
  ])('%j', { tags: 'slow' }, (settings) => {
    const search = new CounterexampleSearch({
      settings: { ...DEFAULT_SETTINGS, ...settings },
      wanted: null,
      seed: 1,
    })
    const { scenarioCount, found } = search.step(tries)
    expect(found).toBeNull()
    expect(scenarioCount).toBe(tries)
  })
})

describe('a search', () => {
  it('gives the same result regardless of batch size', { tags: 'slow' }, () => {
    const whole = searchFor('commit-old-terms', 7).search.step(600)
    const { search } = searchFor('commit-old-terms', 7)
    for (let i = 0; i < 6; i++) search.step(100)
    expect(search.progress()).toEqual(whole)
    expect(whole.eventCount).toBeGreaterThan(600 * 20)
  })

  it('stops at the first counterexample', () => {
    const { search } = searchFor('count-minority', 1)
    const first = search.step(200)
    expect(first.found).not.toBeNull()
    expect(search.step(200)).toEqual(first)
  })

  it('can be split across workers without overlap', { tags: 'slow' }, () => {
    const settings = { ...DEFAULT_SETTINGS }
    const events = (first: number, stride: number, count: number) =>
      new CounterexampleSearch({ settings, wanted: null, seed: 3, first, stride }).step(count).eventCount
    expect(events(0, 2, 30) + events(1, 2, 30)).toBe(events(0, 1, 60))
  })

  it('looks only for the requested properties', { tags: 'slow' }, () => {
    const settings = { ...DEFAULT_SETTINGS, forgetVote: true }
    const kindFor = (wanted: readonly SearchableViolationKind[] | null) =>
      new CounterexampleSearch({ settings, wanted, seed: 2 }).step(3000).found?.finding.kind
    expect(kindFor(null)).toBe('OneVote')
    expect(kindFor(['ElectionSafety'])).toBe('ElectionSafety')
  })

  it('reports duplicate commands without sessions only on request (§8)', { tags: 'slow' }, () => {
    const find = (wanted: readonly SearchableViolationKind[] | null) =>
      new CounterexampleSearch({ settings: DEFAULT_SETTINGS, wanted, seed: 1 }).step(600).found?.finding.kind
    expect(find(null)).toBeUndefined()
    expect(find(['ExactlyOnce'])).toBe('ExactlyOnce')
  })

  it('keeps every scenario name within the length limit', () => {
    for (const { label } of SEARCHABLE_BUGS) {
      for (const kind of SEARCHABLE_VIOLATION_KINDS) {
        const finding = { kind, at: 0, event: 0, servers: [], violation: null } as never
        expect(formatCounterexampleName(label, summarizeFoundViolation(finding)).length).toBeLessThanOrEqual(
          MAX_SCENARIO_NAME_LENGTH,
        )
      }
    }
  })
})
