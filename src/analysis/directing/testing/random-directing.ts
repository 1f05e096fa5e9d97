import * as fc from 'fast-check'
import { micros, millis, serverId } from '#core/base/ids.ts'
import {
  anyBugFuzzPlans,
  crashFuzzPlans,
  oneWayCutAndBugFuzzPlans,
  oneWayCutFuzzPlans,
  safeFuzzPlans,
  unsafeFuzzPlans,
} from '#core/check/testing/fuzz-plans.ts'
import { type FuzzPlan, runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { buildPutCommand } from '#core/simulation/model/script-builders.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { forecastElections } from '../../ask/elections.ts'
import type { SimulationForkPoint } from '../../ask/forked-simulation.ts'
import { type Action, DirectedRun } from './directed-run.ts'
import { checkPlan, type Verdict } from './plan-oracle.ts'

/** The first screen's settings, and no faults but the plans' own crashes. */
const plainPlans = safeFuzzPlans.map(
  (plan): FuzzPlan => ({
    ...plan,
    settings: FRESH_SCENARIO.settings,
    before: 0,
    moves: plan.moves.slice(0, 4).map((move) => ({ ...move, kind: 'Command' })),
  }),
)
/** Few faults, so that random settings usually meet a leader. */
const calmPlans = safeFuzzPlans.map((plan): FuzzPlan => ({ ...plan, moves: plan.moves.slice(0, 4) }))

/** Timers and latencies without a random range, so that many events share a microsecond. */
const lockstepPlans = calmPlans.map((plan): FuzzPlan => {
  const latency = millis([0, 10, 75][plan.seed % 3] as number)
  const fixed = {
    latencyMin: latency,
    latencyMax: latency,
    electionTimeoutMin: millis(150),
    electionTimeoutMax: millis(150),
  }
  return { ...plan, settings: { ...FRESH_SCENARIO.settings, ...fixed } }
})
const lossyPlans = calmPlans.map(
  (plan): FuzzPlan => ({ ...plan, settings: { ...plan.settings, loss: 300_000 } }),
)

/** Their number and the nine cluster sizes have no common factor, so consecutive seeds try every pair. */
const SOURCES = Object.entries({
  plain: plainPlans,
  calm: calmPlans,
  lockstep: lockstepPlans,
  lossy: lossyPlans,
  faults: safeFuzzPlans,
  disksAndMembers: unsafeFuzzPlans,
  slowDisks: crashFuzzPlans,
  oneWayCuts: oneWayCutFuzzPlans,
  bugs: anyBugFuzzPlans,
  oneWayCutsAndBugs: oneWayCutAndBugFuzzPlans,
})

/** The random numbers for one moment: which action to follow, its server or recipients, and the wait before it. */
const turns = fc.array(
  fc.record({
    followed: fc.constantFrom(0, 0, 1, 2, 2),
    choice: fc.noBias(fc.nat(9 * 512 - 1)),
    wait: fc.oneof(fc.constant(0), fc.noBias(fc.nat(millis(30))), fc.noBias(fc.nat(millis(300)))),
  }),
  { minLength: 4, maxLength: 4 },
)

/** A run ends once it has this many events, since each verdict replays them. */
const MAX_EVENTS = 2500

/** Keeps extreme settings from flooding a run with events. A round trip can still outlast an election timeout. */
const tame = <Some extends Partial<Settings>>(settings: Some): Some => ({
  ...settings,
  ...Object.fromEntries(
    LIMITS.flatMap(([key, min, max]) => {
      const value = settings[key]
      return value === undefined ? [] : [[key, Math.min(max, Math.max(min, value))]]
    }),
  ),
})

const LIMITS = [
  ['clientRate', 0, 60],
  ['latencyMin', 0, millis(200)],
  ['latencyMax', 0, millis(200)],
  ['electionTimeoutMin', millis(20), millis(500)],
  ['electionTimeoutMax', 1, millis(500)],
  ['heartbeatInterval', millis(20), Infinity],
  ['rpcTimeout', millis(20), Infinity],
  ['clientTimeout', millis(20), Infinity],
  ['clientBackoff', millis(10), Infinity],
] as const

/** The oracle's verdict on one action. */
export interface CheckedAction extends Verdict {
  readonly source: string
  readonly action: Action
  readonly fork: SimulationForkPoint
  /** For an election, whether *Ask* says that the server would win. */
  readonly isForecastToWin: boolean
}

/** Plans each action at several moments of a random run, and follows one of the plans each time. */
export async function directRandomRun(seed: number): Promise<CheckedAction[]> {
  const [source, plans] = SOURCES[seed % SOURCES.length] as (typeof SOURCES)[number]
  const [sample] = await fc.sample(fc.tuple(plans, turns), { seed, numRuns: 1 })
  const [plan, randomTurns] = sample as NonNullable<typeof sample>
  const servers = 1 + (seed % 9)
  const moves = plan.moves.slice(0, 30).map((move) => ({ ...move, settings: tame(move.settings) }))
  const settings = tame(plan.settings)
  const { setup, world } = runFuzzPlan(
    { ...plan, servers, settings, moves, after: plan.after % 150 },
    { mayBreak: true },
  )
  const run = new DirectedRun(setup, world)
  const actions: CheckedAction[] = []
  for (const { followed, choice, wait } of randomTurns) {
    if (wait > 0) run.wait(micros(wait))
    const { fork } = run
    if (fork.state.halted !== null || fork.state.eventCount > MAX_EVENTS) break
    const forecasts = forecastElections(fork.setup, fork.state, fork.at)
    const results = listActions(fork.state.hosts.length, choice).map((action) => ({
      action,
      result: run.plan(action),
    }))
    for (const { action, result } of results) {
      const isForecastToWin = action.kind === 'elect' && forecasts[action.server - 1]?.wins === true
      actions.push({ source, action, fork, isForecastToWin, ...(await checkPlan(fork, action, result)) })
    }
    const next = results[followed]?.result
    if (next !== undefined && 'script' in next) run.follow(next)
  }
  return actions
}

function listActions(serverCount: number, choice: number): Action[] {
  const ids = Array.from({ length: serverCount }, (_, i) => serverId(i + 1))
  const elect = (n: number): Action => ({ kind: 'elect', server: serverId(1 + (n % serverCount)) })
  const crash = (bits: number): Action => ({
    kind: 'crash',
    command: buildPutCommand('x', `${choice}`),
    recipients: ids.filter((_, i) => (bits >> i) & 1),
  })
  return [elect(choice), { kind: 'split' }, crash(choice & (choice >> 3)), elect(choice + 1), crash(choice)]
}
