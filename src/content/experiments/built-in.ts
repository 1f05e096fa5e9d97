import type { Experiment, ExperimentSeries } from '../../analysis/experiments/experiment.ts'
import type { MetricId } from '../../analysis/experiments/metrics.ts'
import { millis, serverId } from '../../core/base/ids.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import {
  buildScenario,
  buildScenarioViewState,
  crashServer,
  cutLink,
  initialDiskState,
  type ScenarioOptions,
  scriptItemAtMs,
} from '../../core/scenario/script-builders.ts'
import type { InitialServerState } from '../../core/simulation/script.ts'
import type { Settings } from '../../core/simulation/settings.ts'

/** An experiment that ships with Whitewater. */
export interface BuiltInExperiment extends Experiment {
  readonly id: string
  readonly title: string
}

/** Initial logs, one digit per entry, with S1 already leading the term `term`. */
const ledByS1 = (logs: readonly string[], term = 1): InitialServerState[] =>
  logs.map((log, i) => ({ ...initialDiskState(term, 1, log), ...(i === 0 && { isLeader: true }) }))

const emptyLogs = (servers: number): string[] => Array.from({ length: servers }, () => '')

/** Builds a series whose cluster starts with S1 as its leader. */
function series(label: string, logs: readonly string[], options: Partial<ScenarioOptions>): ExperimentSeries {
  const view = buildScenarioViewState(0)
  const scenario: Scenario = buildScenario({
    name: label,
    seed: 1,
    view,
    servers: logs.length,
    initial: ledByS1(logs),
    ...options,
  })
  return { label, scenario }
}

/**
 * The setup of §9.3: the leader broadcasts heartbeats at time 0 and crashes within its heartbeat interval, which
 * is half of the shortest election timeout. The followers' replies are cut so that their logs stay as given.
 * docs/experiments.md explains the assumptions.
 */
export function buildFigure16Series([min, max]: readonly [minMs: number, maxMs: number]): ExperimentSeries {
  const logs = ['1111', '1111', '111', '11', '1']
  const network = { latencyMin: millis(7), latencyMax: millis(8) }
  const timing = {
    electionTimeoutMin: millis(min),
    electionTimeoutMax: millis(max),
    heartbeatInterval: millis(min / 2),
  }
  const script = [
    ...[2, 3, 4, 5].map((id) => scriptItemAtMs(0, cutLink(id, 1))),
    scriptItemAtMs(0.001, crashServer(1)),
  ]
  return series(`${min}-${max}`, logs, { settings: { ...network, ...timing }, script })
}

const FIGURE_16_TOP = [
  [150, 150],
  [150, 151],
  [150, 155],
  [150, 175],
  [150, 200],
  [150, 300],
] as const
const FIGURE_16_BOTTOM = [
  [12, 24],
  [25, 50],
  [50, 100],
  [100, 200],
] as const

function experiment(
  id: string,
  title: string,
  metric: MetricId,
  [runs, limitMs]: readonly [runs: number, limitMs: number],
  all: readonly ExperimentSeries[],
): BuiltInExperiment {
  const randomizeLastIntervention = metric === 'time-without-leader'
  return { id, title, metric, runs, limit: millis(limitMs), randomizeLastIntervention, series: all }
}

const workload = (label: string, settings: Partial<Settings>, servers = 5): ExperimentSeries =>
  series(label, emptyLogs(servers), { settings: { clientRate: 20, ...settings } })

/** A link that loses most of what the leader sends to S5, and nothing in the other direction. */
const FLAKY_LINK = scriptItemAtMs(0, {
  kind: 'SetLink',
  from: serverId(1),
  to: serverId(5),
  settings: { latencyMin: millis(10), latencyMax: millis(20), loss: 700_000, duplicate: 0, reorder: 0 },
})

/** S3 has ten entries from term 2 where the others have entries from term 3. */
const DIVERGED_LOGS = [`1${'3'.repeat(10)}`, `1${'3'.repeat(10)}`, `1${'2'.repeat(10)}`]

/** The built-in experiments. */
export const BUILT_IN_EXPERIMENTS: readonly BuiltInExperiment[] = [
  experiment(
    'figure-16',
    'Time to replace a crashed leader, by election timeout (Figure 16)',
    'time-without-leader',
    [1000, 30_000],
    [...FIGURE_16_TOP, ...FIGURE_16_BOTTOM].map((range) => buildFigure16Series(range)),
  ),
  experiment(
    'cluster-size',
    'Commit latency, by number of servers',
    'commit-latency',
    [200, 2000],
    [3, 5, 7, 9].map((servers) => workload(`${servers}`, {}, servers)),
  ),
  experiment(
    'message-loss',
    'Commands answered within the client timeout, by message loss',
    'commands-answered',
    [200, 3000],
    [0, 1, 5, 10, 20, 30].map((percent) => workload(`${percent}%`, { loss: percent * 10_000 })),
  ),
  experiment(
    'pre-vote',
    'Elections in five seconds with a flaky link to one follower',
    'elections',
    [200, 5000],
    [false, true].map((preVote) =>
      series(preVote ? 'PreVote' : 'no PreVote', emptyLogs(5), {
        settings: { preVote },
        script: [FLAKY_LINK],
      }),
    ),
  ),
  experiment(
    'back-off',
    'Time to repair ten conflicting entries, by how far nextIndex moves back',
    'repair-time',
    [200, 5000],
    (['one', 'term'] as const).map((backUp) =>
      series(backUp === 'one' ? 'by entry' : 'by term', DIVERGED_LOGS, {
        settings: { backUp },
        initial: ledByS1(DIVERGED_LOGS, 3),
      }),
    ),
  ),
  experiment(
    'batching',
    'Messages per command at 100 commands per second',
    'messages-per-command',
    [100, 2000],
    [
      workload('neither', { clientRate: 100 }),
      workload('batching', { clientRate: 100, batchDelay: millis(20) }),
      workload('pipelining', { clientRate: 100, pipeline: 4 }),
      workload('both', { clientRate: 100, batchDelay: millis(20), pipeline: 4 }),
    ],
  ),
]
