import type { BuiltInExperimentId } from '#content/lessons/experiment-ids.ts'
import { EXPERIMENT_SUMMARIES } from '#content/lessons/experiment-summaries.ts'
import { millis, serverId, WORKLOAD_CLIENT_ID } from '#core/base/ids.ts'
import { msg } from '#core/i18n/translate.ts'
import { buildScenario, type ScenarioOptions } from '#core/scenario/build-scenario.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { SITE_PRESETS } from '#core/scenario/site-presets.ts'
import {
  crashServer,
  cutLink,
  initialDiskState,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import type { ExperimentDefinition, Variation } from './definition.ts'

/** An experiment that ships with Whitewater. Its title and labels are stored in English and translated for display. */
export interface BuiltInExperiment extends ExperimentDefinition {
  /** Never change an ID, because links and lessons refer to it. */
  readonly id: string
  /** What the results show, as long as the experiment is not edited. The tests check each statement in it. */
  readonly finding: string
}

/** Returns the `id`, `title` and `finding` of an experiment. */
const withSummary = (id: BuiltInExperimentId) => ({ id, ...EXPERIMENT_SUMMARIES[id] })

/** Message loss is stored in parts per million. */
const PPM_PER_PERCENT = 10_000

const FIVE_EMPTY_LOGS = ['', '', '', '', '']

/** Builds a scenario in which S1 already leads `term`. Each log has one digit per entry: the entry's term. */
const ledByS1 = (
  name: string,
  options: Partial<ScenarioOptions>,
  logs: readonly string[] = FIVE_EMPTY_LOGS,
  term = 1,
): Scenario =>
  buildScenario({
    name,
    seed: 1,
    servers: logs.length,
    initial: logs.map((log, i) => ({
      ...initialDiskState(term, 1, log),
      ...(i === 0 && { isLeader: true }),
    })),
    ...options,
  })

/**
 * The setup of §9.3: the leader broadcasts heartbeats at time 0 and then crashes. `randomizeLastIntervention` moves the
 * crash to a random time within the heartbeat interval, which is half of the shortest election timeout. The followers'
 * replies are cut so that their logs stay as given. The latency is typical of gigabit Ethernet, and the disk write is
 * calibrated to the published results (docs/experiments.md).
 */
export const FIGURE_16_SCENARIO = ledByS1(
  msg('The leader crashes (§9.3)'),
  {
    settings: {
      latencyMin: millis(0.15),
      latencyMax: millis(0.25),
      diskLatency: millis(2.5),
      heartbeatInterval: millis(75),
    },
    script: [
      ...[2, 3, 4, 5].map((id) => scriptItemAtMs(0, cutLink(id, 1))),
      scriptItemAtMs(0.001, crashServer(1)),
    ],
  },
  ['1111', '1111', '111', '11', '1'],
)

/** Builds the series of §9.3 for a range of election timeouts, in milliseconds. */
export const figure16Variation = (min: number, max: number): Variation => ({
  label: `${min}-${max}`,
  settings: {
    electionTimeoutMin: millis(min),
    electionTimeoutMax: millis(max),
    heartbeatInterval: millis(min / 2),
  },
})

/** The options shared by the experiments that measure how long it takes to replace a crashed leader. */
const FAILOVER = {
  scenario: FIGURE_16_SCENARIO,
  metric: 'time-without-leader',
  plot: 'distribution',
  runs: 1000,
  limit: millis(30_000),
  randomizeLastIntervention: true,
} as const

/** The defaults of the other experiments, which plot their series side by side. */
const SHORT_RUNS = {
  plot: 'sweep',
  runs: 200,
  limit: millis(3000),
  randomizeLastIntervention: false,
} as const

const STEADY_COMMANDS = ledByS1(msg('Steady commands'), { settings: { clientRate: 20 } })

/** Links that lose 70% of the messages to S5, and none of those from it. */
const FLAKY_LINKS = [1, 2, 3, 4].map((from) =>
  scriptItemAtMs(0, {
    kind: 'SetLink',
    from: serverId(from),
    to: serverId(5),
    settings: {
      latencyMin: millis(10),
      latencyMax: millis(20),
      loss: 70 * PPM_PER_PERCENT,
      duplicate: 0,
      reorder: 0,
    },
  }),
)

/** Compares batching and pipelining under more commands than one AppendEntries per round trip can carry. */
const HEAVY_LOAD = {
  ...SHORT_RUNS,
  scenario: ledByS1(msg('Heavy load, two entries per message'), {
    settings: { clientRate: 100, maxEntries: 2 },
  }),
  runs: 100,
  limit: millis(2000),
  vary: [
    { label: msg('neither') },
    { label: msg('batching'), settings: { batchDelay: millis(20) } },
    { label: msg('pipelining'), settings: { pipeline: 4 } },
    { label: msg('both'), settings: { batchDelay: millis(20), pipeline: 4 } },
  ],
}

const { layout: REGIONS } = SITE_PRESETS.threeRegions

/** One server per region. The timeouts exceed the longest round trip, so there are no elections and no retries. */
const THREE_REGIONS = ledByS1(
  msg('Three regions, with the client in Virginia'),
  {
    settings: {
      clientRate: 10,
      clientTimeout: millis(1000),
      rpcTimeout: millis(300),
      electionTimeoutMin: millis(1000),
      electionTimeoutMax: millis(2000),
    },
    script: [
      scriptItemAtMs(0, { kind: 'SetSites', ...REGIONS }),
      scriptItemAtMs(0, {
        kind: 'PlaceClient',
        client: WORKLOAD_CLIENT_ID,
        place: { kind: 'site', site: 'Virginia' },
      }),
    ],
  },
  ['', '', ''],
)

/** S3 has ten entries from term 2 where the others have entries from term 3. */
const DIVERGED_LOGS = [`1${'3'.repeat(10)}`, `1${'3'.repeat(10)}`, `1${'2'.repeat(10)}`]

/** The experiment that the Experiments page opens with. */
export const DEFAULT_EXPERIMENT: BuiltInExperiment = {
  ...FAILOVER,
  ...withSummary('random-timeouts'),
  vary: [155, 175, 200, 300].map((max) => figure16Variation(150, max)),
}

/** The built-in experiments, in display order. */
export const BUILT_IN_EXPERIMENTS: readonly BuiltInExperiment[] = [
  DEFAULT_EXPERIMENT,
  {
    ...FAILOVER,
    ...withSummary('figure-16'),
    vary: [
      ...[150, 151, 155, 175, 200, 300].map((max) => figure16Variation(150, max)),
      ...[12, 25, 50, 100].map((min) => figure16Variation(min, 2 * min)),
    ],
  },
  {
    ...SHORT_RUNS,
    ...withSummary('cluster-size'),
    scenario: STEADY_COMMANDS,
    metric: 'commit-latency',
    vary: [3, 5, 7, 9].map((servers) => ({ label: `${servers}`, servers })),
  },
  {
    ...SHORT_RUNS,
    ...withSummary('message-loss'),
    scenario: STEADY_COMMANDS,
    metric: 'commands-answered',
    vary: [0, 1, 5, 10, 20, 30].map((percent) => ({
      label: `${percent}%`,
      settings: { loss: percent * PPM_PER_PERCENT },
    })),
  },
  {
    ...SHORT_RUNS,
    ...withSummary('pre-vote'),
    scenario: ledByS1(msg('S5 misses most messages'), { settings: { clientRate: 10 }, script: FLAKY_LINKS }),
    metric: 'elections',
    limit: millis(5000),
    vary: [false, true].map((preVote) => ({
      label: preVote ? 'PreVote' : msg('no PreVote'),
      settings: { preVote },
    })),
  },
  {
    ...SHORT_RUNS,
    ...withSummary('back-off'),
    scenario: ledByS1(msg('Ten conflicting entries'), {}, DIVERGED_LOGS, 3),
    metric: 'repair-time',
    vary: [
      { label: msg('by entry'), settings: { backUp: 'one' } },
      { label: msg('by term'), settings: { backUp: 'term' } },
    ],
  },
  {
    ...HEAVY_LOAD,
    ...withSummary('batching'),
    metric: 'messages-per-command',
  },
  {
    ...HEAVY_LOAD,
    ...withSummary('pipelining'),
    metric: 'commit-latency',
  },
  {
    ...SHORT_RUNS,
    ...withSummary('leader-placement'),
    scenario: THREE_REGIONS,
    metric: 'commit-latency',
    limit: millis(5000),
    vary: REGIONS.sites.map(({ name }, i) => ({ label: name, leader: serverId(i + 1) })),
  },
]

/** Returns the built-in experiment with the given ID, if there is one. */
export const findBuiltInExperiment = (id: string): BuiltInExperiment | undefined =>
  BUILT_IN_EXPERIMENTS.find((experiment) => experiment.id === id)
