import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type Micros, millis } from '../base/ids.ts'
import { isLeaderStickinessEnabled } from '../raft/check-quorum.ts'
import type { KeyValueCommand } from '../raft/commands.ts'
import { hasCommittedInCurrentTerm } from '../raft/commit.ts'
import { hasQuorum, listVoters } from '../raft/configuration.ts'
import { currentConfiguration } from '../raft/server.ts'
import { BREAKABLE_RULES, type BreakableRule } from '../raft/settings.ts'
import { type ClientOperation, MANUAL_CLIENT_ID } from '../simulation/clients.ts'
import type { Fact } from '../simulation/facts.ts'
import type { Intervention } from '../simulation/script.ts'
import { DEFAULT_SETTINGS, EXTENSION_SETTING_KEYS } from '../simulation/settings.ts'
import { hashWorldState } from '../simulation/state-hash.ts'
import type { SimulationObserver } from '../simulation/trace.ts'
import { World } from '../simulation/world.ts'
import { brokenRuleFuzzPlans, safeFuzzPlans, unsafeFuzzPlans } from './testing/plans-kit.ts'
import { type FuzzPlan, type FuzzRun, runFuzzPlan } from './testing/test-kit.ts'

// The long search (properties.long.ts) runs the same properties, many times as often and differently each time.
const LONG = process.env['WHITEWATER_LONG'] === '1'
const RUNS = LONG ? 50_000 : 200
const UNSAFE_RUNS = LONG ? 20_000 : 600

/**
 * Starts every server anew and puts all else back to what it was meant to be, but leaves it what it has to catch up,
 * and every way beyond §5 as it is.
 */
function heal(trial: FuzzRun): void {
  const { world } = trial
  const beyond = Object.fromEntries(EXTENSION_SETTING_KEYS.map((key) => [key, world.settings[key]]))
  const { diskLatency, snapshotChunk } = world.settings
  const bearable = {
    diskLatency: Math.min(diskLatency, 10_000) as Micros,
    snapshotChunk: snapshotChunk === 0 ? 0 : snapshotChunk + 200,
    maxEntries: 1000,
  }
  for (const { id } of world.hosts) trial.intervene({ kind: 'Crash', server: id })
  trial.intervene({ kind: 'Heal' })
  // A flood of commands may have been left behind: at ten entries a round trip that alone could take too long.
  trial.intervene({ kind: 'Change', settings: { ...DEFAULT_SETTINGS, ...beyond, ...bearable } })
  for (const { id: from } of world.hosts) {
    trial.intervene({ kind: 'SetClock', server: from, rate: 1000 })
    trial.intervene({ kind: 'SetDisk', server: from, latency: null })
    for (const { id: to } of world.hosts) trial.intervene({ kind: 'SetLink', from, to, settings: null })
  }
  for (const { id } of world.hosts) trial.intervene({ kind: 'Restart', server: id })
}

/** The latest word on `x healed`, sent once more each time that its session turns out to be over (D 6.3). */
function isCommitted(trial: FuzzRun): boolean {
  const client = trial.world.client(MANUAL_CLIENT_ID)
  const isIt = ({ command }: ClientOperation) => command.kind === 'Put' && command.value === 'healed'
  if (client.done.some((done) => isIt(done) && done.state === 'answered')) return true
  if (!client.open.some(isIt)) trial.intervene({ kind: 'Command', server: null, command: HEALED })
  return false
}
const HEALED: KeyValueCommand = { kind: 'Put', key: 'x', value: 'healed' }

/** Whether a new command is committed within a number of election timeouts. */
function isLive(trial: FuzzRun): boolean {
  const { world } = trial
  const latest = world.now + 30 * DEFAULT_SETTINGS.electionTimeoutMax
  while (!isCommitted(trial) && world.nextAt() <= latest) trial.run(1)
  return isCommitted(trial) || trial.hitMessageLimit()
}

/** Something a cluster needs to be live, and what is to be done where it is missing. */
interface LivenessCondition {
  readonly name: string
  readonly isMissing: (world: World) => boolean
  /** Takes it away from a healthy cluster, where that can be done; and brings it back. */
  readonly withhold: ((world: World) => Intervention[]) | null
  readonly restore: (world: World) => Intervention[]
}

const timeouts = (min: number, max: number): Intervention => ({
  kind: 'Change',
  settings: { electionTimeoutMin: millis(min), electionTimeoutMax: millis(max) },
})

const LIVENESS_CONDITIONS: readonly LivenessCondition[] = [
  {
    name: 'a majority that runs (§5.1)',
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
    withhold: () => [timeouts(4, 8)],
    restore: () => [timeouts(150, 300)],
  },
  {
    // A removed server may never hear of it, and its elections depose the leader again and again.
    name: 'a leader that is protected from removed servers (D 4.2.3)',
    isMissing: ({ hosts, settings }) => {
      const latest = hosts.reduce((a, b) => (b.server.commitIndex > a.server.commitIndex ? b : a))
      const members = listVoters(currentConfiguration(latest.server))
      return !isLeaderStickinessEnabled(settings) && hosts.some(({ id }) => !members.includes(id))
    },
    withhold: null,
    restore: () => [{ kind: 'Change', settings: { checkQuorum: true } }],
  },
]

/** What a cluster lacks that is not live; `null` if it has everything. */
const missing = (world: World): LivenessCondition | null =>
  LIVENESS_CONDITIONS.find((need) => need.isMissing(world)) ?? null

/** A command is committed, or it is clear what is missing, and with it a command is committed. What was missing. */
function ensureLive(trial: FuzzRun): string | null {
  if (isLive(trial)) return null
  const need = missing(trial.world)
  if (need === null) return trial.fail('no command was committed, and nothing is missing')
  for (const act of need.restore(trial.world)) trial.intervene(act)
  if (!isLive(trial)) trial.fail(`no command was committed, not even with ${need.name}`)
  return need.name
}

const UNSAFE_BEHAVIORS = [
  'a lost vote',
  'a lost disk',
  'a jump',
  'a change before an own entry',
  'a local read',
] as const

/** Notes each time that a run takes one of the unsafe ways. */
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
    if (fact.kind === 'ReadAnswered') return fact.way.kind === 'local' ? 'a local read' : null
    if (fact.kind !== 'ConfigurationAppended') return null
    const { was, configuration: now } = fact
    const server = this.world.hostOf(fact.server)?.server
    if (server !== undefined && !hasCommittedInCurrentTerm(server)) return 'a change before an own entry'
    const changed = [...was.voters, ...now.voters].filter(
      (id) => was.voters.includes(id) !== now.voters.includes(id),
    )
    return was.next === null && now.next === null && changed.length > 1 ? 'a jump' : null
  }

  event(): void {}
  sent(): void {}
  ended(): void {}
  redirected(): void {}
}

/** Notes which rules a run breaks. */
class BrokenRuleObserver implements SimulationObserver {
  private readonly reached: Set<BreakableRule>

  constructor(reached: Set<BreakableRule>) {
    this.reached = reached
  }

  fact(fact: Fact): void {
    if (fact.kind === 'RuleBroken') this.reached.add(fact.broken)
  }

  event(): void {}
  sent(): void {}
  ended(): void {}
  redirected(): void {}
}

/** "3 × this, 1 × that". */
const tally = (names: readonly string[]): string =>
  [...new Set(names)].map((name) => `${names.filter((one) => one === name).length} × ${name}`).join(', ')

/** How often a failing run is tried again in a smaller form. */
const MAX_SHRINKS = 300

/** Checks plans; once one fails, tries only so many smaller ones, where the search for the smallest takes hours. */
function forAllPlans(plans: fc.Arbitrary<FuzzPlan>, runs: number, check: (plan: FuzzPlan) => void): void {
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
  fc.assert(fc.property(plans, checkSome), { numRuns: runs, ...(LONG ? {} : { seed: 1 }) })
}

describe('whatever is done to a cluster', { timeout: 3_600_000 }, () => {
  it('the safety properties hold after every event', () => {
    let events = 0
    forAllPlans(safeFuzzPlans, RUNS, (plan) => {
      events += runFuzzPlan(plan).world.events
    })
    expect(events / RUNS).toBeGreaterThan(1000)
  })

  it('a leader is elected and commits, once all is well again (§5.2)', () => {
    let healed = 0
    const lacking: string[] = []
    forAllPlans(safeFuzzPlans, RUNS / 2.5, (plan) => {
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
    (need) => {
      const lacking: (string | null)[] = []
      forAllPlans(safeFuzzPlans, RUNS / 50, (plan) => {
        const trial = runFuzzPlan(plan)
        const { world } = trial
        heal(trial)
        for (const act of need.withhold?.(world) ?? []) trial.intervene(act)
        // A server that needs no other is live whatever happens.
        const isAlone = world.hosts.some(({ server }) =>
          hasQuorum(currentConfiguration(server), (id) => id === server.id),
        )
        if (!isAlone && !trial.hitMessageLimit()) lacking.push(ensureLive(trial))
      })
      expect(lacking.length).toBeGreaterThan(RUNS / 100)
      expect(new Set(lacking)).toEqual(new Set([need.name]))
    },
  )

  it('the script that came of it gives the same run again', () => {
    forAllPlans(safeFuzzPlans, RUNS / 25, (plan) => {
      const { world, setup } = runFuzzPlan(plan)
      const again = new World(setup)
      while (again.events < world.events) again.advance()
      expect(hashWorldState(again)).toBe(hashWorldState(world))
    })
  })

  it('nothing worse than a broken promise comes of the unsafe ways, and the same again', () => {
    const reached: string[] = []
    const ends = collectOutcomes(unsafeFuzzPlans, (world) => new UnsafeBehaviorObserver(world, reached))
    const summary = `${tally(reached)}; it came to ${tally(ends)}`
    for (const behavior of UNSAFE_BEHAVIORS)
      expect(reached.filter((one) => one === behavior).length, summary).toBeGreaterThan(UNSAFE_RUNS / 30)
    for (const end of ['ElectionSafety', 'StateMachineSafety', 'LeaderCompleteness', 'Impossible'])
      expect(ends, summary).toContain(end)
  })

  it('nothing worse than a broken promise comes of the rules that can be broken, and the same again', () => {
    const reached = new Set<BreakableRule>()
    const ends = collectOutcomes(brokenRuleFuzzPlans, () => new BrokenRuleObserver(reached))
    expect([...reached].sort()).toEqual([...BREAKABLE_RULES].sort())
    const summary = `it came to ${tally(ends)}`
    for (const end of ['ElectionSafety', 'StateMachineSafety', 'LogMatching', 'LeaderCompleteness'])
      expect(ends, summary).toContain(end)
  })
})

/** One run in so many is done again. */
const REPLAY_INTERVAL = LONG ? 1 : 5

/** How runs end in which promises may be broken. What is done again must end the same. */
function collectOutcomes(
  plans: fc.Arbitrary<FuzzPlan>,
  trace: (world: World) => SimulationObserver,
): string[] {
  const ends: string[] = []
  let runs = 0
  forAllPlans(plans, UNSAFE_RUNS, (plan) => {
    const { world, setup, broken } = runFuzzPlan(plan, { mayBreak: true, trace })
    if (broken !== null) ends.push(broken.kind)
    if (world.halted !== null) ends.push(world.halted.fact.kind)
    if (runs++ % REPLAY_INTERVAL > 0) return
    const again = new World(setup)
    while (again.events < world.events) again.advance()
    expect(hashWorldState(again)).toBe(hashWorldState(world))
    expect(again.halted).toEqual(world.halted)
  })
  return ends
}
