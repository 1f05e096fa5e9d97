// Plans each run of the counterexample search: its cluster size, settings and length, and the actions, such as crashes,
// that it may inject. The choices come from `SEARCH_STRATEGIES`, which has a strategy for each part of the protocol.
//
// A seed determines a search's result, so any change in the order of the random draws changes what it finds.

import { millis } from '#core/base/ids.ts'
import type { RandomSequence } from '#core/base/random.ts'
import { DEFAULT_SETTINGS, type Settings } from '#core/simulation/model/settings.ts'
import type { SearchableViolationKind } from './counterexample.ts'
import { OPTIONAL_FAULT_WEIGHTS, type OptionalFaultGroup } from './optional-faults.ts'
import type { CounterexampleSearchActionKind } from './random-actions.ts'

/** The part of Raft that a counterexample search tests, with the settings and faults that help to break it. */
export interface CounterexampleSearchTarget {
  readonly focus: RaftProtocolArea
  /** Settings that make a violation more likely. Most search runs use them, unless the user has chosen other values. */
  readonly preferredSettings: readonly Partial<Settings>[]
  /** Actions to inject besides those of the focus, such as a disk losing data. */
  readonly extraFaults: readonly CounterexampleSearchActionKind[]
}

/** The randomly chosen parameters of one run of the counterexample search. */
export interface CounterexampleSearchRunPlan {
  readonly seed: number
  readonly servers: number
  readonly settings: Settings
  /** The actions, such as crashes, that the run picks from at random. One listed twice is twice as likely. */
  readonly actions: readonly CounterexampleSearchActionKind[]
  /** The maximum number of simulation events between two injected actions. */
  readonly maxEventsBetweenActions: number
  /** The number of simulation events after which the run injects no more actions and ends. */
  readonly maxEvents: number
}

/** How many times longer a run with optional faults is. They take time: a new learner, for example, has to catch up. */
const OPTIONAL_FAULTS_LENGTH_FACTOR = 2
/** A run always uses one group of optional faults. This is the chance that it also uses any given other group. */
const FURTHER_GROUP_PERCENT = 50

/**
 * Adds the groups of faults that the user opted into, such as slow disks, to a plan. Each run uses a random subset of
 * `groups` that is not empty. If there are no groups, the plan is unchanged and no random number is drawn.
 */
export function addOptionalFaults(
  plan: CounterexampleSearchRunPlan,
  groups: readonly OptionalFaultGroup[],
  random: RandomSequence,
): CounterexampleSearchRunPlan {
  if (groups.length === 0) return plan
  const requiredGroup = random.pick(groups)
  const addedActions = groups
    .filter((group) => group === requiredGroup || random.chance(FURTHER_GROUP_PERCENT))
    .flatMap((group) => Object.entries(OPTIONAL_FAULT_WEIGHTS[group]))
    .flatMap(([kind, weight]) => Array.from({ length: weight }, () => kind as CounterexampleSearchActionKind))
  return {
    ...plan,
    actions: [...plan.actions, ...addedActions],
    maxEvents: plan.maxEvents * OPTIONAL_FAULTS_LENGTH_FACTOR,
  }
}

/** Maps each fault to the action that undoes it. A search run that enables the fault enables both. */
const RECOVERY_BY_FAULT: Readonly<
  Partial<Record<CounterexampleSearchActionKind, CounterexampleSearchActionKind>>
> = {
  Crash: 'Restart',
  Pause: 'Resume',
  Isolate: 'Heal',
  Partition: 'Heal',
  Cut: 'Mend',
}
const RECOVERY_ACTIONS = new Set(Object.values(RECOVERY_BY_FAULT))
/** How many times each of a target's `extraFaults` is listed among a run's actions. */
const EXTRA_FAULT_WEIGHT = 7
/** The values that a plan's `maxEventsBetweenActions` is picked from. */
const MAX_EVENTS_BETWEEN_ACTIONS = [3, 6, 10, 10, 16]
/** The chance that a run uses its target's preferred settings. */
const PREFERRED_SETTINGS_PERCENT = 75
/** The chance that a run uses any one of its strategy's optional settings. */
const OPTIONAL_SETTING_PERCENT = 25
/** The chance that a run leaves out an action that its strategy does not require. */
const OMIT_ACTION_PERCENT = 45

/**
 * Chooses random parameters for one search run. Each run enables a different subset of faults, so that no
 * fault always masks another (Groce et al. 2012, "Swarm Testing").
 */
export function planCounterexampleSearchRun(
  random: RandomSequence,
  settings: Settings,
  targets: readonly CounterexampleSearchTarget[],
): CounterexampleSearchRunPlan {
  const seed = random.uint32()
  const { focus, preferredSettings, extraFaults } = random.pick(targets)
  const strategy = SEARCH_STRATEGIES[focus]
  const servers = random.pick(strategy.clusterSizes)
  const preferred = random.chance(PREFERRED_SETTINGS_PERCENT) ? preferredSettings : []
  const halfMaxEventCount = Math.floor(strategy.maxEventCount / 2)
  return {
    seed,
    servers,
    settings: randomizeSettings(random, settings, preferred, strategy),
    actions: chooseActions(random, strategy, extraFaults),
    maxEventsBetweenActions: random.pick(MAX_EVENTS_BETWEEN_ACTIONS),
    maxEvents: halfMaxEventCount + random.below(halfMaxEventCount),
  }
}

function randomizeSettings(
  random: RandomSequence,
  settings: Settings,
  preferredSettings: readonly Partial<Settings>[],
  { optionalSettings }: SearchStrategy,
): Settings {
  const result = { ...settings }
  for (const preferred of preferredSettings)
    if (!isSetByUser(preferred, settings)) Object.assign(result, preferred)
  for (const optional of optionalSettings)
    if (random.chance(OPTIONAL_SETTING_PERCENT)) Object.assign(result, optional)
  return result
}

/** Whether the user has changed any of the settings named in `preferred` from its default. */
const isSetByUser = (preferred: Partial<Settings>, settings: Settings): boolean =>
  (Object.keys(preferred) as (keyof Settings)[]).some((key) => settings[key] !== DEFAULT_SETTINGS[key])

/** Chooses the actions that one run may inject. Each is repeated in the result as often as its weight says. */
function chooseActions(
  random: RandomSequence,
  { actionWeights, requiredActions }: SearchStrategy,
  extraFaults: readonly CounterexampleSearchActionKind[],
): CounterexampleSearchActionKind[] {
  const pool: CounterexampleSearchActionKind[] = []
  const add = (kind: CounterexampleSearchActionKind, times: number) => {
    for (let i = 0; i < times; i++) pool.push(kind)
  }
  for (const kind of Object.keys(actionWeights) as CounterexampleSearchActionKind[]) {
    // An action that undoes a fault is added only together with that fault, below.
    if (RECOVERY_ACTIONS.has(kind)) continue
    if (!requiredActions.includes(kind) && random.chance(OMIT_ACTION_PERCENT)) continue
    const weight = actionWeights[kind] ?? 0
    add(kind, weight)
    const undo = RECOVERY_BY_FAULT[kind]
    if (undo !== undefined) add(undo, actionWeights[undo] ?? weight)
  }
  for (const kind of extraFaults) add(kind, EXTRA_FAULT_WEIGHT)
  return pool
}

/** The mix of faults, cluster sizes and settings that the search uses to stress one part of the protocol. */
interface SearchStrategy {
  /** The relative weight of each kind of injected action. Each search run enables a random subset. */
  readonly actionWeights: Readonly<Partial<Record<CounterexampleSearchActionKind, number>>>
  /** The kinds of injected action that are enabled in every search run. */
  readonly requiredActions: readonly CounterexampleSearchActionKind[]
  /** The cluster sizes to pick from. One listed twice is twice as likely. */
  readonly clusterSizes: readonly number[]
  /** Safe settings that may help expose a bug. Each run uses a random subset. */
  readonly optionalSettings: readonly Partial<Settings>[]
  /** Each run lasts between half of this number of events and all of it. */
  readonly maxEventCount: number
}

/** The part of the protocol that a search run concentrates on. */
export type RaftProtocolArea =
  'votes' | 'commitment' | 'replication' | 'members' | 'reads' | 'retries' | 'snapshots' | 'reelection'

/** Ways to make the network unreliable. Here and below, probabilities are in parts per million. */
const UNRELIABLE_NETWORK_SETTINGS: readonly Partial<Settings>[] = [
  { duplicate: 300_000 },
  { reorder: 300_000 },
  { loss: 150_000 },
  { latencyMin: millis(1), latencyMax: millis(60) },
]

/** Makes clients retry with another server quickly. */
const SHORT_CLIENT_TIMEOUTS: Partial<Settings> = { clientTimeout: millis(40), clientBackoff: millis(10) }

/** Latencies of 1 to 5 ms, so that many round trips fit into one timeout. */
export const FAST_NETWORK_SETTINGS: Partial<Settings> = { latencyMin: millis(1), latencyMax: millis(5) }

/** The strategy for each part of the protocol. */
const SEARCH_STRATEGIES: Readonly<Record<RaftProtocolArea, SearchStrategy>> = {
  votes: {
    actionWeights: {
      TimeOut: 10,
      Bounce: 5,
      Crash: 2,
      Restart: 4,
      Command: 3,
      Partition: 4,
      Isolate: 2,
      Cut: 2,
      Heal: 5,
      Delay: 3,
      Drop: 2,
      Duplicate: 2,
    },
    requiredActions: ['TimeOut'],
    clusterSizes: [3, 3, 3, 5],
    optionalSettings: [...UNRELIABLE_NETWORK_SETTINGS, { noOp: false }],
    maxEventCount: 110,
  },
  commitment: {
    actionWeights: {
      TimeOut: 10,
      Command: 9,
      Crash: 4,
      Restart: 6,
      Isolate: 7,
      Partition: 4,
      Heal: 8,
      Drop: 1,
      Delay: 1,
      Cut: 1,
    },
    requiredActions: ['TimeOut', 'Command'],
    clusterSizes: [3, 3, 3, 5],
    optionalSettings: [{ noOp: false }, { maxEntries: 1 }, { latencyMin: millis(1), latencyMax: millis(60) }],
    // Figure 8 needs three successive leaders, so one long run finds it much sooner than many short ones.
    maxEventCount: 220,
  },
  replication: {
    actionWeights: {
      Command: 10,
      TimeOut: 4,
      Duplicate: 6,
      Delay: 6,
      Drop: 3,
      Deliver: 2,
      Isolate: 2,
      Heal: 3,
      Bounce: 2,
      Cut: 1,
    },
    requiredActions: ['TimeOut', 'Command'],
    clusterSizes: [3, 3, 3, 5],
    optionalSettings: [
      ...UNRELIABLE_NETWORK_SETTINGS,
      { noOp: false },
      { maxEntries: 1 },
      { pipeline: 4 },
      { backUp: 'one' },
    ],
    maxEventCount: 100,
  },
  members: {
    actionWeights: {
      ChangeMembers: 9,
      TimeOut: 10,
      Command: 2,
      Partition: 8,
      Isolate: 3,
      Heal: 3,
      Crash: 3,
      Restart: 5,
      ClientTimeOut: 5,
      Transfer: 1,
    },
    requiredActions: ['TimeOut', 'ChangeMembers'],
    clusterSizes: [3, 4, 4, 4, 4, 4],
    optionalSettings: [{ noOp: false }, { catchUp: false }],
    maxEventCount: 200,
  },
  reads: {
    actionWeights: {
      Command: 7,
      Get: 7,
      TimeOut: 5,
      Isolate: 6,
      Partition: 4,
      Wait: 5,
      Heal: 2,
      Cut: 4,
      Crash: 1,
      Restart: 2,
      Pause: 2,
      Resume: 3,
      Delay: 2,
    },
    requiredActions: ['TimeOut', 'Command', 'Get'],
    clusterSizes: [3, 3, 3, 5],
    optionalSettings: [{ reorder: 200_000 }, SHORT_CLIENT_TIMEOUTS, FAST_NETWORK_SETTINGS],
    maxEventCount: 150,
  },
  retries: {
    actionWeights: {
      Command: 10,
      Get: 6,
      ClientTimeOut: 6,
      Duplicate: 7,
      Delay: 5,
      TimeOut: 1,
      Isolate: 1,
      Heal: 2,
      Drop: 1,
    },
    requiredActions: ['TimeOut', 'Command', 'Get', 'Duplicate'],
    clusterSizes: [3],
    optionalSettings: [{ duplicate: 300_000 }, { reorder: 500_000 }, SHORT_CLIENT_TIMEOUTS],
    maxEventCount: 100,
  },
  snapshots: {
    actionWeights: {
      Command: 10,
      TimeOut: 5,
      Isolate: 5,
      Partition: 3,
      Crash: 3,
      Restart: 4,
      Heal: 7,
      Bounce: 2,
      Duplicate: 4,
      Delay: 5,
      Drop: 2,
    },
    requiredActions: ['TimeOut', 'Command'],
    clusterSizes: [3, 3, 3, 5],
    optionalSettings: [
      { snapshotAt: 1 },
      { snapshotAt: 2 },
      { snapshotChunk: 20 },
      { duplicate: 300_000 },
      { reorder: 300_000 },
    ],
    maxEventCount: 140,
  },
  // Aims at a reelected leader that counts an acknowledgment from its earlier term. This takes five servers: with
  // three, an entry that one follower acknowledges is already on a majority.
  reelection: {
    actionWeights: { StaleReply: 20, Command: 6, TimeOut: 2, Partition: 2, Heal: 2 },
    requiredActions: ['StaleReply', 'Command', 'TimeOut', 'Partition'],
    clusterSizes: [5],
    optionalSettings: [{ noOp: false }],
    maxEventCount: 400,
  },
}

/**
 * The parts of Raft that the search tests to find each kind of violation, when no deliberate bug is enabled.
 * For an unlisted kind, it tests all parts.
 */
export const PROTOCOL_AREAS_BY_VIOLATION: Readonly<
  Partial<Record<SearchableViolationKind, readonly RaftProtocolArea[]>>
> = {
  ElectionSafety: ['votes', 'members'],
  TwoLeaders: ['votes', 'members'],
  OneVote: ['votes'],
  TermsRise: ['votes'],
  LeaderAppendOnly: ['replication', 'commitment'],
  LeaderCompleteness: ['commitment', 'members', 'snapshots'],
  LogMatching: ['replication', 'snapshots'],
  LogTermsRise: ['replication', 'snapshots'],
  StoreFollowsLog: ['snapshots', 'retries'],
  Linearizability: ['reads', 'retries'],
}

/** The parts of the protocol that a search tests if no bug is suspected. `reelection` is too specialized for that. */
export const ALL_RAFT_PROTOCOL_AREAS = (Object.keys(SEARCH_STRATEGIES) as RaftProtocolArea[]).filter(
  (area) => area !== 'reelection',
)
