// @module-tag long/properties

import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { MANUAL_CLIENT_ID, type Micros, millis } from '../base/ids.ts'
import { byTestSize, FUZZ_SEED } from '../base/testing/test-size.ts'
import { isLeaderStickinessEnabled } from '../raft/election/check-quorum.ts'
import type { KeyValueCommand } from '../raft/model/commands.ts'
import { hasQuorum, listVoters } from '../raft/model/configuration.ts'
import { currentConfiguration } from '../raft/model/server.ts'
import { hasCommittedInCurrentTerm } from '../raft/replication/commit.ts'
import type { ClientOperation } from '../simulation/cluster/clients.ts'
import type { SimulationObserver } from '../simulation/cluster/event-context.ts'
import { hashWorldState } from '../simulation/cluster/state-hash.ts'
import type { Fact } from '../simulation/model/facts.ts'
import type { Intervention } from '../simulation/model/script.ts'
import { DEFAULT_SETTINGS, RAFT_EXTENSION_SETTING_KEYS } from '../simulation/model/settings.ts'
import { World } from '../simulation/world.ts'
import { anyBugFuzzPlans, bugFuzzPlans, safeFuzzPlans, unsafeFuzzPlans } from './testing/fuzz-plans.ts'
import { type FuzzPlan, type FuzzRun, runFuzzPlan } from './testing/fuzz-run.ts'

const RUNS = byTestSize({ quick: 50, full: 200, long: 10_000 })
const UNSAFE_RUNS = byTestSize({ full: 200, long: 4000 })

/**
 * Restarts every server and restores normal timing, links, clocks and disks. Logs and enabled protocol
 * extensions are preserved.
 */
function heal(trial: FuzzRun): void {
  const { world } = trial
  const beyond = Object.fromEntries(RAFT_EXTENSION_SETTING_KEYS.map((key) => [key, world.settings[key]]))
  const { diskLatency, snapshotChunk } = world.settings
  const bearable = {
    diskLatency: Math.min(diskLatency, 10_000) as Micros,
    snapshotChunk: snapshotChunk === 0 ? 0 : snapshotChunk + 200,
    maxEntries: 1000,
  }
  for (const { id } of world.hosts) trial.intervene({ kind: 'Crash', server: id })
  trial.intervene({ kind: 'Heal' })
  // A large backlog of commands would take too long to replicate at the default batch size.
  trial.intervene({ kind: 'Change', settings: { ...DEFAULT_SETTINGS, ...beyond, ...bearable } })
  for (const { id: from } of world.hosts) {
    trial.intervene({ kind: 'SetClock', server: from, rate: 1000 })
    trial.intervene({ kind: 'SetDisk', server: from, latency: null })
    trial.intervene({ kind: 'StallDisk', server: from, duration: millis(0) })
    for (const { id: to } of world.hosts) trial.intervene({ kind: 'SetLink', from, to, settings: null })
  }
  for (const { id } of world.hosts) trial.intervene({ kind: 'Restart', server: id })
}

/** Whether the probe command has been answered. Resends it if its session has expired (Thesis §6.3). */
function isCommitted(trial: FuzzRun): boolean {
  const client = trial.world.client(MANUAL_CLIENT_ID)
  const isIt = ({ command }: ClientOperation) => command.kind === 'Put' && command.value === 'healed'
  if (client.done.some((done) => isIt(done) && done.state === 'answered')) return true
  if (!client.pending.some(isIt)) trial.intervene({ kind: 'Command', server: null, command: HEALED })
  return false
}
const HEALED: KeyValueCommand = { kind: 'Put', key: 'x', value: 'healed' }

/** Whether a new command is committed within 30 election timeouts. */
function isLive(trial: FuzzRun): boolean {
  const { world } = trial
  const latest = world.now + 30 * DEFAULT_SETTINGS.electionTimeoutMax
  while (!isCommitted(trial) && world.nextAt() <= latest) trial.run(1)
  return isCommitted(trial) || trial.hitMessageLimit()
}

/** A precondition for liveness, and the interventions that remove and restore it. */
interface LivenessCondition {
  readonly name: string
  readonly isMissing: (world: World) => boolean
  /** `null` if the condition cannot be removed from a healthy cluster. */
  readonly withhold: ((world: World) => Intervention[]) | null
  readonly restore: (world: World) => Intervention[]
}

const timeouts = (min: number, max: number): Intervention => ({
  kind: 'Change',
  settings: { electionTimeoutMin: millis(min), electionTimeoutMax: millis(max) },
})

const LIVENESS_CONDITIONS: readonly LivenessCondition[] = [
  {
    name: 'a running majority (§5.1)',
    isMissing: ({ hosts }) =>
      hosts.every(
        ({ up, server }) =>
          !up || !hasQuorum(currentConfiguration(server), (id) => hosts[id - 1]?.up === true),
      ),
    withhold: ({ hosts }) => hosts.slice(1).map(({ id: server }) => ({ kind: 'Crash', server })),
    restore: ({ hosts }) => hosts.map(({ id: server }) => ({ kind: 'Restart', server })),
  },
  {
    name: 'an election timeout far above a round trip (§5.6)',
    isMissing: ({ settings }) => settings.electionTimeoutMin < 2 * settings.latencyMax,
    // Within a site, a round trip may be shorter than even this timeout.
    withhold: () => [{ kind: 'SetSites', sites: [], latencies: [] }, timeouts(4, 8)],
    restore: () => [timeouts(150, 300)],
  },
  {
    // A removed server may never learn of its removal, and its elections keep deposing the leader.
    name: 'a leader that is protected from removed servers (Thesis §4.2.3)',
    isMissing: ({ hosts, settings }) => {
      const latest = hosts.reduce((a, b) => (b.server.commitIndex > a.server.commitIndex ? b : a))
      const members = listVoters(currentConfiguration(latest.server))
      return !isLeaderStickinessEnabled(settings) && hosts.some(({ id }) => !members.includes(id))
    },
    withhold: null,
    restore: () => [{ kind: 'Change', settings: { checkQuorum: true } }],
  },
]

/** Returns the first unmet liveness condition, or `null`. */
const missing = (world: World): LivenessCondition | null =>
  LIVENESS_CONDITIONS.find((need) => need.isMissing(world)) ?? null

/** Asserts that the cluster commits, if necessary after restoring one condition. Returns that condition's name. */
function ensureLive(trial: FuzzRun): string | null {
  if (isLive(trial)) return null
  const need = missing(trial.world)
  if (need === null) return trial.fail('no command was committed, and nothing is missing')
  for (const act of need.restore(trial.world)) trial.intervene(act)
  if (!isLive(trial)) trial.fail(`no command was committed, not even with ${need.name}`)
  return need.name
}

/** Asserts that a healed cluster commits only once `need` is restored. Returns `false` if the run cannot show it. */
function expectStalledWithout(need: LivenessCondition, plan: FuzzPlan): boolean {
  const trial = runFuzzPlan(plan)
  const { world } = trial
  heal(trial)
  for (const act of need.withhold?.(world) ?? []) trial.intervene(act)
  // A server that forms a quorum by itself is always live.
  const isAlone = world.hosts.some(({ server }) =>
    hasQuorum(currentConfiguration(server), (id) => id === server.id),
  )
  if (isAlone || trial.hitMessageLimit()) return false
  const name = ensureLive(trial)
  // Constant elections can reach the message limit, which halts the run without a result.
  if (trial.hitMessageLimit()) return false
  expect(name).toBe(need.name)
  return true
}

const UNSAFE_BEHAVIORS = [
  'a lost vote',
  'a lost disk',
  'a lost log tail',
  'a lost page cache',
  'a jump',
  'a change before an own entry',
  'a local read',
] as const

/** Records each unsafe behavior that a run exercises. */
class UnsafeBehaviorObserver implements SimulationObserver {
  private readonly world: World
  private readonly reached: string[]

  constructor(world: World, reached: string[]) {
    this.world = world
    this.reached = reached
  }

  fact(fact: Fact): void {
    const behavior = this.classify(fact)
    if (behavior !== null) this.reached.push(behavior)
  }

  private classify(fact: Fact): (typeof UNSAFE_BEHAVIORS)[number] | null {
    if (fact.kind === 'StorageLost') return fact.what === 'vote' ? 'a lost vote' : 'a lost disk'
    if (fact.kind === 'LogTailLost') return 'a lost log tail'
    if (fact.kind === 'ServerCrashed') return fact.unsynced ? 'a lost page cache' : null
    if (fact.kind === 'ReadAnswered') return fact.method.kind === 'local' ? 'a local read' : null
    if (fact.kind !== 'ConfigurationAppended') return null
    const { oldConfiguration, configuration: now } = fact
    const server = this.world.hostOf(fact.server)?.server
    if (server !== undefined && !hasCommittedInCurrentTerm(server)) return 'a change before an own entry'
    const changed = [...oldConfiguration.voters, ...now.voters].filter(
      (id) => oldConfiguration.voters.includes(id) !== now.voters.includes(id),
    )
    return oldConfiguration.next === null && now.next === null && changed.length > 1 ? 'a jump' : null
  }
}

/** Formats occurrence counts, as in "3 × a, 1 × b". */
const tally = (names: readonly string[]): string =>
  [...new Set(names)].map((name) => `${names.filter((other) => other === name).length} × ${name}`).join(', ')

const MAX_SHRINKS = 300

/** Checks a property on random plans. Shrinking is capped, because fully shrinking a failure can take hours. */
async function forAllPlans(
  plans: fc.Arbitrary<FuzzPlan>,
  runs: number,
  check: (plan: FuzzPlan) => void,
): Promise<void> {
  let left = MAX_SHRINKS
  const checkSome = (plan: FuzzPlan) => {
    if (left === 0) return
    try {
      check(plan)
    } catch (error) {
      left--
      throw error
    } finally {
      if (left < MAX_SHRINKS && left > 0) left--
    }
  }
  await fc.assert(fc.property(plans, checkSome), { numRuns: runs, seed: FUZZ_SEED })
}

describe('under random interventions', () => {
  it('the safety properties hold after every event', { tags: 'sized' }, async () => {
    let eventCount = 0
    await forAllPlans(safeFuzzPlans, RUNS, (plan) => {
      eventCount += runFuzzPlan(plan).world.eventCount
    })
    expect(eventCount / RUNS).toBeGreaterThan(1000)
  })

  it('a leader is elected and commits once the faults are repaired (§5.2)', { tags: 'sized' }, async () => {
    let healed = 0
    const lacking: string[] = []
    await forAllPlans(safeFuzzPlans, RUNS / 2.5, (plan) => {
      const trial = runFuzzPlan(plan)
      heal(trial)
      const name = ensureLive(trial)
      if (name !== null) lacking.push(name)
      healed++
    })
    expect(healed).toBe(RUNS / 2.5)
    expect(lacking.length, `not live at first for want of ${tally(lacking)}`).toBeLessThan(healed / 50)
  })

  it.each(LIVENESS_CONDITIONS.filter(({ withhold }) => withhold !== null))(
    'nothing is committed without $name',
    { tags: 'sized' },
    async (need) => {
      let checked = 0
      await forAllPlans(safeFuzzPlans, RUNS / 50, (plan) => {
        if (expectStalledWithout(need, plan)) checked++
      })
      expect(checked).toBeGreaterThan(RUNS / 100)
    },
  )

  it('nothing is committed with a short election timeout in a run that had nearby sites', async () => {
    const [plan] = await fc.sample(safeFuzzPlans, { seed: 1, path: '21', numRuns: 1 })
    const need = LIVENESS_CONDITIONS.find(({ name }) => name.includes('§5.6'))
    expect(need && plan && expectStalledWithout(need, plan)).toBe(true)
  })

  it('the recorded script reproduces the run', { tags: 'sized' }, async () => {
    await forAllPlans(safeFuzzPlans, RUNS / 25, (plan) => {
      const { world, setup } = runFuzzPlan(plan)
      const again = new World(setup)
      while (again.eventCount < world.eventCount) again.advance()
      expect(hashWorldState(again)).toBe(hashWorldState(world))
    })
  })

  it('unsafe settings cause reproducible violations and never crash the simulator', {
    tags: 'slow',
  }, async () => {
    const reached: string[] = []
    const ends = await collectOutcomes(unsafeFuzzPlans, (world) => new UnsafeBehaviorObserver(world, reached))
    const summary = `${tally(reached)}; outcomes: ${tally(ends)}`
    for (const behavior of UNSAFE_BEHAVIORS)
      expect(reached.filter((other) => other === behavior).length, summary).toBeGreaterThan(UNSAFE_RUNS / 30)
    for (const end of ['ElectionSafety', 'StateMachineSafety', 'LeaderCompleteness', 'Impossible'])
      expect(ends, summary).toContain(end)
  })

  it('bugs cause reproducible violations and never crash the simulator', { tags: 'slow' }, async () => {
    const ends = await collectOutcomes(fc.oneof(bugFuzzPlans, anyBugFuzzPlans))
    const summary = `outcomes: ${tally(ends)}`
    for (const end of ['ElectionSafety', 'StateMachineSafety', 'LogMatching', 'LeaderCompleteness'])
      expect(ends, summary).toContain(end)
  })
})

/** Every nth run is replayed to check determinism. */
const REPLAY_INTERVAL = byTestSize({ full: 5, long: 1 })

/** Runs plans that may violate safety and returns how they ended. Asserts that replays end in the same state. */
async function collectOutcomes(
  plans: fc.Arbitrary<FuzzPlan>,
  trace?: (world: World) => SimulationObserver,
): Promise<string[]> {
  const ends: string[] = []
  let runs = 0
  await forAllPlans(plans, UNSAFE_RUNS, (plan) => {
    const { world, setup, violation } = runFuzzPlan(plan, { mayBreak: true, ...(trace && { trace }) })
    if (violation !== null) ends.push(violation.kind)
    if (world.halted !== null) ends.push(world.halted.fact.kind)
    if (runs++ % REPLAY_INTERVAL > 0) return
    const again = new World(setup)
    while (again.eventCount < world.eventCount) again.advance()
    expect(hashWorldState(again)).toBe(hashWorldState(world))
    expect(again.halted).toEqual(world.halted)
  })
  return ends
}
