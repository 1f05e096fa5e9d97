import { millis } from '#core/base/ids.ts'
import { UNSAFE_RAFT_VARIANTS } from '#core/scenario/settings/unsafe-variants.ts'
import { buildDemonstrationScenario } from '../demonstrations.ts'

/** The scenario of every demonstration, and the time in microseconds by which it has shown its outcome. */
export const DEMONSTRATION_RUNS = UNSAFE_RAFT_VARIANTS.map((variant) => ({
  id: variant.id,
  key: variant.key,
  scenario: buildDemonstrationScenario(variant),
  until: millis(variant.demonstration.outcome.atMs),
}))
