import { serverId } from '#core/base/ids.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import type { RunLimits } from '#core/simulation/cluster/world-state.ts'
import { hasBrokenRaftAssumptions } from '#core/simulation/interventions/intervention-traits.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'

/**
 * Creates the world of one trial. It halts at a fatal safety violation, as the same run does on the page. A run
 * that keeps to Raft's rules and assumptions has none, and is spared the cost of checking.
 */
export const createTrialWorld = (setup: SimulationConfig, limits?: RunLimits): World =>
  hasBrokenRaftAssumptions({ setup, scriptDone: setup.script.length })
    ? new SafetyCheckedWorld(setup, limits)
    : new World(setup, limits)

class SafetyCheckedWorld extends World {
  private readonly checker = new RunChecker(this)

  override advance(): boolean {
    if (!super.advance()) return false
    const violation = this.checker.afterEvent(this)
    if (violation === null) return true
    const [server = serverId(1)] = violation.servers
    const what = { kind: 'Contradiction', assumed: violation.kind } as const
    this.halt({ kind: 'Impossible', server, rule: 'Fig. 3', what })
    return true
  }
}
