import { millis } from '#core/base/ids.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import { buildDemonstrationScenario } from '../demonstrations.ts'

/** The scenario of every demonstration, and the time in microseconds by which it has shown its outcome. */
export const DEMONSTRATION_RUNS = BUGS.map((bug) => ({
  id: bug.name,
  key: bug.key,
  scenario: buildDemonstrationScenario(bug),
  until: millis(bug.demonstration.outcome.atMs),
}))
