import * as fc from 'fast-check'
import type { Micros } from '../../base/ids.ts'
import { BUG_IDS, type BugId, NO_BUGS } from '../../bugs/bugs.ts'
import type { KeyValueCommand } from '../../raft/model/commands.ts'
import type { Intervention } from '../../simulation/model/script.ts'
import { DEFAULT_SETTINGS, type Settings } from '../../simulation/model/settings.ts'
import { ALL_INTERVENTION_KINDS } from '../../simulation/testing/observed-run.ts'
import { type FuzzPlan, type FuzzPlanStep, type FuzzRun, runFuzzPlan } from './fuzz-run.ts'

const between = (min: number, max: number) => fc.integer({ min, max })
const time = (min: number, max: number) => between(min, max) as fc.Arbitrary<Micros>
const links = (latency: number, chance: fc.Arbitrary<number>) => ({
  latencyMin: time(0, latency),
  latencyMax: time(0, latency),
  loss: chance,
  duplicate: chance,
  reorder: chance,
})

/**
 * The rules that are drawn along with the other settings. Drawing one more, or in another order, would change every seeded plan, so
 * only `anyBugFuzzPlans` breaks the rest.
 */
const DRAWN_RULES = [
  'voteWithoutComparing',
  'voteTwice',
  'forgetVote',
  'forgetTerm',
  'commitOldTerms',
  'truncateAlways',
  'skipConsistencyCheck',
  'countMinority',
  'applyUncommitted',
  'readBeforeOwnEntry',
  'ignoreSnapshotBoundary',
  'acceptStaleSnapshot',
  'countLateVotes',
  'ignoreTermsInReplies',
] as const

type RuleArbitraries = Record<BugId, fc.Arbitrary<boolean>>

const small = fc.oneof({ weight: 2, arbitrary: fc.constant(0) }, between(0, 100_000))
const large = fc.oneof(small, between(0, 1_000_000))
const goodLinks = links(40_000, small)
const badLinks = links(2_000_000, large)

/** Generators for the settings of optional features such as PreVote. All injected bugs stay off. */
const features = {
  ...(Object.fromEntries(DRAWN_RULES.map((rule) => [rule, fc.constant(false)])) as RuleArbitraries),
  noOp: fc.boolean(),
  preVote: fc.boolean(),
  checkQuorum: fc.boolean(),
  snapshotAt: fc.oneof(fc.constant(0), between(1, 8)),
  snapshotChunk: fc.oneof(fc.constant(0), between(1, 60)),
  membership: fc.constantFrom('single' as const, 'joint' as const),
  changeAfterOwnEntry: fc.constant(true),
  catchUp: fc.boolean(),
  sessions: fc.boolean(),
  mostSessions: between(1, 3),
  reads: fc.constantFrom('log' as const, 'readIndex' as const, 'lease' as const, 'local' as const),
  followerReads: fc.constantFrom(
    'off' as const,
    'readIndex' as const,
    'readIndex' as const,
    'stale' as const,
  ),
  batchDelay: fc.oneof(fc.constant(0 as Micros), time(1, 50_000)),
  pipeline: fc.oneof(fc.constant(0), between(1, 6)),
  parallelWrite: fc.boolean(),
  heartbeatsBypassDisk: fc.boolean(),
  retainedEntries: fc.oneof(fc.constant(0), between(1, 12)),
  replyBeforeFsync: fc.constant(false as boolean),
  flushDelay: time(1000, 300_000),
  diskLatency: fc.oneof(fc.constant(0 as Micros), time(1, 30_000)),
}

/** Generators for settings in the ranges that a user might plausibly choose. */
const realistic = {
  ...features,
  electionTimeoutMin: time(100_000, 200_000),
  electionTimeoutMax: time(150_000, 400_000),
  heartbeatInterval: time(20_000, 80_000),
  rpcTimeout: time(30_000, 150_000),
  maxEntries: fc.oneof(between(1, 3), between(1, 20)),
  backUp: fc.constantFrom('term' as const, 'one' as const),
  ...goodLinks,
  clientRate: between(0, 60),
  clientTimeout: time(50_000, 500_000),
  clientBackoff: time(10_000, 100_000),
  clientPatience: time(500_000, 10_000_000),
}

/** Generators for extreme settings, such as those that cause endless elections or floods of heartbeats. */
const adversarial = {
  ...realistic,
  electionTimeoutMin: time(1, 300_000),
  electionTimeoutMax: time(1, 2_000_000),
  heartbeatInterval: time(1, 1_000_000),
  rpcTimeout: time(1, 1_000_000),
  ...badLinks,
  clientRate: between(0, 2000),
  clientTimeout: time(1, 1_000_000),
  clientBackoff: time(1, 1_000_000),
  clientPatience: time(1, 10_000_000),
}

/** Generators for the membership change and fsync settings, including the unsafe variants. */
const unsafe = {
  membership: fc.constantFrom('single' as const, 'joint' as const, 'jump' as const, 'jump' as const),
  changeAfterOwnEntry: fc.boolean(),
  replyBeforeFsync: between(0, 3).map((n) => n === 0),
}

/** Generators for unsafe settings. Each injected bug has a one-in-six chance of being enabled. */
const bugs = {
  ...unsafe,
  ...(Object.fromEntries(
    DRAWN_RULES.map((rule) => [rule, between(0, 5).map((n) => n === 0)]),
  ) as RuleArbitraries),
}

type Overrides = Partial<typeof unsafe & RuleArbitraries>

/**
 * Returns two generators of random settings. `all` produces the settings that a run starts with, and `some`
 * produces a subset to change during the run.
 */
function settingsWith(overrides: Overrides) {
  const some = fc.oneof(
    { weight: 3, arbitrary: fc.record({ ...realistic, ...overrides }, { requiredKeys: [] }) },
    fc.record({ ...adversarial, ...overrides }, { requiredKeys: [] }),
  ) as fc.Arbitrary<Partial<Settings>>
  const all: fc.Arbitrary<Settings> = fc.oneof(
    {
      weight: 4,
      arbitrary: fc.record(overrides).map((drawn): Settings => ({ ...DEFAULT_SETTINGS, ...drawn })),
    },
    { weight: 4, arbitrary: fc.record({ ...realistic, ...overrides }) },
    fc.record({ ...adversarial, ...overrides }),
  )
  return { some, all: all.map((drawn): Settings => ({ ...NO_BUGS, ...drawn })) }
}

const key = fc.constantFrom('x', 'y', 'z', '')
const value = fc.constantFrom('1', '2', '')
const command: fc.Arbitrary<KeyValueCommand> = fc.oneof(
  fc.record({ kind: fc.constant('Put' as const), key, value }),
  fc.record({ kind: fc.constant('Get' as const), key }),
  fc.record({ kind: fc.constant('Delete' as const), key }),
  fc.record({ kind: fc.constant('CompareAndSet' as const), key, expected: value, value }),
)

/** The relative frequency of each intervention. Unlisted kinds get `DEFAULT_WEIGHT`. */
const WEIGHTS: Weights = {
  Command: 30,
  Transfer: 5,
  ChangeMembers: 8,
  SetDisk: 3,
  StallDisk: 2,
  RestartWithout: 0,
  RestartWithoutTail: 0,
  AddLearner: 3,
  PromoteLearner: 3,
  ForceConfiguration: 0,
  TimeOut: 16,
  Crash: 8,
  Restart: 12,
  Isolate: 8,
  Partition: 6,
  Cut: 4,
  Mend: 4,
  Heal: 12,
  Pause: 3,
  Resume: 6,
  Drop: 6,
  Delay: 8,
  Expedite: 0,
  Duplicate: 6,
  Deliver: 6,
  Heartbeat: 3,
  Retry: 2,
  SetClock: 2,
  ClientTimeOut: 2,
  Change: 1,
  SetLink: 2,
  SetSites: 2,
  MoveServer: 1,
  SetSiteLatency: 1,
  CrashSite: 1,
  RestartSite: 2,
  DisconnectSite: 2,
  ReconnectSite: 2,
  PlaceClient: 2,
  SetVariable: 0,
  SetLog: 0,
  SetTimer: 0,
  SetMessageField: 0,
  SetMessageEntries: 0,
}
const CRASHES: readonly Intervention['kind'][] = [
  'TimeOut',
  'TimeOut',
  'Crash',
  'Restart',
  'Restart',
  'Duplicate',
  'Deliver',
  'Delay',
  'Command',
]
type Weights = Readonly<Partial<Record<Intervention['kind'], number>>>
const DEFAULT_WEIGHT = 4

function plansWith(overrides: Overrides, weights: Weights): fc.Arbitrary<FuzzPlan> {
  const settings = settingsWith(overrides)
  const kinds = ALL_INTERVENTION_KINDS.flatMap((kind) =>
    Array<typeof kind>(weights[kind] ?? DEFAULT_WEIGHT).fill(kind),
  )
  const move: fc.Arbitrary<FuzzPlanStep> = fc.record({
    gap: fc.oneof(between(0, 8), between(0, 80)),
    kind: fc.constantFrom(...kinds),
    a: fc.nat(1000),
    b: fc.nat(1000),
    c: fc.nat(1000),
    command,
    settings: settings.some,
    link: fc.option(fc.oneof(fc.record(goodLinks), fc.record(badLinks))),
  })
  return fc.record({
    seed: fc.nat(4294967295),
    servers: fc.constantFrom(1, 2, 3, 3, 3, 4, 5, 5, 5, 6, 7),
    settings: settings.all,
    before: fc.oneof(fc.constant(0), between(1, 1500)),
    moves: fc.array(move, { maxLength: 120, size: 'max' }),
    after: between(0, 400),
  })
}

/** Generates plans with only the faults and settings under which Raft's safety properties must hold. */
export const safeFuzzPlans = plansWith({}, WEIGHTS)
/** Generates plans in which a small cluster with slow disks crashes often, losing its unwritten state. */
export const crashFuzzPlans = safeFuzzPlans.map((plan): FuzzPlan => {
  const diskLatency = (20_000 + (plan.seed % 20_000)) as Micros
  const moves = plan.moves.slice(0, 60).map((move): FuzzPlanStep => {
    const kind = CRASHES[(move.a + move.b) % CRASHES.length] ?? 'Crash'
    return { ...move, gap: move.gap % 10, kind }
  })
  const settings = { ...plan.settings, diskLatency }
  return { ...plan, servers: Math.min(3, plan.servers), settings, before: 0, moves, after: 50 }
})
/** Generates plans that include disk failures and unsafe membership changes. */
export const unsafeFuzzPlans = plansWith(unsafe, {
  ...WEIGHTS,
  RestartWithout: 8,
  RestartWithoutTail: 4,
  ForceConfiguration: 1,
  ChangeMembers: 16,
})
/** Generates short plans with edits of every kind, among the faults that Raft tolerates. */
export const editFuzzPlans = plansWith(
  {},
  {
    ...WEIGHTS,
    Command: 60,
    SetVariable: 70,
    SetLog: 14,
    SetTimer: 8,
    SetMessageField: 40,
    SetMessageEntries: 14,
  },
).map((plan): FuzzPlan => {
  const [first, ...rest] = plan.moves.slice(0, 25).map((move) => ({ ...move, gap: move.gap % 25 }))
  // Most edits need a leader.
  const moves: FuzzPlanStep[] = first === undefined ? [] : [{ ...first, kind: 'TimeOut', gap: 0 }, ...rest]
  return { ...plan, servers: Math.min(5, plan.servers), moves, after: 60 }
})
/** Returns the finished run of a random plan with edits, of which some are unsafe. */
export const runRandomEdits = async (seed: number): Promise<FuzzRun> =>
  runFuzzPlan((await fc.sample(editFuzzPlans, { seed, numRuns: 1 }))[0] as FuzzPlan, { mayBreak: true })

/** Generates plans with random bugs. */
export const bugFuzzPlans = plansWith(bugs, { ...WEIGHTS, RestartWithout: 2 })

/** Returns a plan with the given bugs from start to end. */
export function breakRulesInPlan(plan: FuzzPlan, rules: readonly BugId[]): FuzzPlan {
  const flags = Object.fromEntries(rules.map((rule) => [rule, true]))
  const moves = plan.moves.map((move) => ({ ...move, settings: { ...move.settings, ...flags } }))
  return { ...plan, settings: { ...plan.settings, ...flags }, moves }
}

/** Generates plans with up to five of all the bugs. */
export const anyBugFuzzPlans = fc
  .tuple(safeFuzzPlans, fc.shuffledSubarray([...BUG_IDS], { minLength: 1, maxLength: 5 }))
  .map(([plan, rules]) => breakRulesInPlan(plan, rules))

/** Generates short plans in which the only network faults are links that are cut in one direction. */
export const oneWayCutFuzzPlans = safeFuzzPlans.map((plan): FuzzPlan => {
  const kinds = [
    'Cut',
    'Cut',
    'Cut',
    'Cut',
    'Mend',
    'Command',
    'Command',
    'TimeOut',
    'Crash',
    'Restart',
  ] as const
  const moves = plan.moves
    .slice(0, 20)
    .map((move) => ({ ...move, kind: kinds[move.c % kinds.length] ?? 'Cut' }))
  const { preVote, checkQuorum, noOp } = plan.settings
  const settings = { ...DEFAULT_SETTINGS, preVote, checkQuorum, noOp }
  return { ...plan, servers: 3 + (plan.seed % 3), settings, before: 0, moves, after: 100 }
})

/** Generates plans with one-way cuts and up to three bugs. Half of them turn the bugs off midway. */
export const oneWayCutAndBugFuzzPlans = fc
  .tuple(oneWayCutFuzzPlans, fc.shuffledSubarray([...BUG_IDS], { minLength: 1, maxLength: 3 }))
  .map(([plan, rules]): FuzzPlan => {
    const { settings, moves } = breakRulesInPlan(plan, rules)
    const repairAt = plan.seed % 2 === 0 ? moves.length >> 1 : -1
    const repair = { kind: 'Change', settings: NO_BUGS } as const
    return {
      ...plan,
      settings,
      moves: moves.map((move, i) => (i === repairAt ? { ...move, ...repair } : move)),
    }
  })
