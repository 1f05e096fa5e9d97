import { type Micros, micros, millis, type ServerId, serverId } from '#core/base/ids.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { advanceWorldTo, getWorldPosition } from '#core/simulation/history/position.ts'
import type { Intervention, SimulationConfig } from '#core/simulation/model/script.ts'
import { buildPutCommand } from '#core/simulation/model/script-builders.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { World } from '#core/simulation/world.ts'
import { SimulationForkPoint } from '../../ask/forked-simulation.ts'
import { planCrashDuringWrite } from '../crash-during-write.ts'
import { planElection } from '../elect.ts'
import type { Plan, PlanOutcome, PlanRefusal } from '../plan.ts'
import { planSplitVote } from '../split-vote.ts'

export type Action =
  | { readonly kind: 'elect'; readonly server: ServerId }
  | { readonly kind: 'split' }
  | { readonly kind: 'crash'; readonly command: KeyValueCommand; readonly recipients: readonly ServerId[] }

/** A run to which plans are added one after the other. Each starts from a replay of the whole script. */
export class DirectedRun {
  setup: SimulationConfig
  /** The playhead. All events up to it have run, except that a run can start in the middle of a microsecond. */
  fork: SimulationForkPoint

  constructor(setup: SimulationConfig, world = new World(setup)) {
    this.setup = setup
    this.fork = new SimulationForkPoint(setup, world.snapshot())
  }

  plan(action: Action): Plan | PlanRefusal {
    if (action.kind === 'elect') return planElection(this.fork, action.server)
    return action.kind === 'split' ? planSplitVote(this.fork) : planCrashDuringWrite(this.fork, action)
  }

  /** Plans an action, and follows the plan if there is one. */
  direct(action: Action): PlanOutcome | PlanRefusal {
    const plan = this.plan(action)
    if ('refusal' in plan) return plan
    this.follow(plan)
    return plan.outcome
  }

  /** Adds a plan to the script, and moves to its end. */
  follow({ script, until }: Pick<Plan, 'script' | 'until'>): void {
    this.setup = { ...this.setup, script: [...this.setup.script, ...script] }
    const world = new World(this.setup)
    advanceWorldTo(world, until)
    this.fork = new SimulationForkPoint(this.setup, world.snapshot(), until)
  }

  /** Applies interventions at the playhead, and then lets time pass. */
  wait(duration: Micros, ...acts: readonly Intervention[]): void {
    const { state, at } = this.fork
    const script = acts.map((act) => ({ ...getWorldPosition(state, at), act }))
    this.follow({ script, until: micros(at + duration) })
  }
}

/** Starts a run from the first screen's settings, and gives its actions short names. */
export function direct({ servers = 5, seed = 1, settings = {} as Partial<Settings> } = {}) {
  const run = new DirectedRun({
    ...FRESH_SCENARIO,
    servers,
    seed,
    settings: { ...FRESH_SCENARIO.settings, ...settings },
  })
  return Object.assign(run, {
    elect: (id: number) => run.direct({ kind: 'elect', server: serverId(id) }),
    split: () => run.direct({ kind: 'split' }),
    crash: (...ids: number[]) =>
      run.direct({
        kind: 'crash',
        recipients: ids.map(serverId),
        command: buildPutCommand('x', `${run.fork.at}`),
      }),
    /** Sends a write to a server, and lets it finish. */
    write: (id: number) =>
      run.wait(millis(100), {
        kind: 'Command',
        server: serverId(id),
        command: buildPutCommand('y', '1'),
        once: true,
      }),
  })
}
