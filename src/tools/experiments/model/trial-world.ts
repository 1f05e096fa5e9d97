import { serverId } from '#core/base/ids.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import type { RunLimits } from '#core/simulation/cluster/world-state.ts'
import { hasBrokenRaftAssumptions } from '#core/simulation/interventions/intervention-traits.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'

/**
 * Creates the simulated cluster for one run of an experiment. It halts at a fatal safety violation, as the same run
 * does when the user watches it. Such a violation is possible only if the setup breaks Raft's rules or assumptions,
 * for example with a deliberate bug, so other runs are spared the cost of checking.
 */
export const createTrialWorld = (setup: SimulationConfig, limits?: RunLimits): World =>
  hasBrokenRaftAssumptions({ setup, interventionCount: setup.script.length })
    ? new SafetyCheckedWorld(setup, limits)
    : new World(setup, limits)

/** A world that checks Raft's safety properties (Figure 3) after every event, and halts if one is violated. */
class SafetyCheckedWorld extends World {
  private readonly checker = new RunChecker(this)

  /** Simulates the next event. Returns whether there was one, even if that event halts the world. */
  override advance(): boolean {
    if (!super.advance()) return false
    const violation = this.checker.afterEvent(this)
    if (violation === null) return true
    // A halt must name one server, so S1 stands in if the violation names none.
    const [server = serverId(1)] = violation.servers
    const contradiction = { kind: 'Contradiction', assumed: violation.kind } as const
    this.halt({ kind: 'Impossible', server, rule: 'Fig. 3', invariant: contradiction })
    return true
  }
}
