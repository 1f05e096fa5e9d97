import { millis } from '../../base/ids.ts'
import { RecordingTestSimulation } from '../../simulation/testing/observed-run.ts'
import type { SafetyViolation } from '../properties.ts'
import { RunChecker } from '../run-checker.ts'

/** Runs a test scenario under the checkers until `time` in milliseconds, or until a fatal violation. */
export function runChecked(options: ConstructorParameters<typeof RecordingTestSimulation>[0], time: number) {
  const run = new RecordingTestSimulation(options)
  const { world } = run
  const checker = new RunChecker(world)
  const violations: SafetyViolation[] = []
  while (world.nextAt() <= millis(time) && world.advance()) {
    const fatal = checker.afterEvent(world)
    for (const note of checker.findings) if (note.kind !== 'UndecidedKey') violations.push(note)
    if (fatal === null) continue
    violations.push(fatal)
    break
  }
  return { run, violations }
}
