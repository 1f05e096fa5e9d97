import { BUGS, type RuleBrokenFact } from '#core/bugs/bugs.ts'
import type { InvariantViolationFact } from '#core/raft/model/facts.ts'
import { claim } from './claim.ts'
import type { FactFormatters } from './fact-description.ts'
import { describeImpossibility } from './failed-invariants.ts'

/** Formatters for deliberately broken rules and the invariant violations they lead to (Raft Figure 3). */
export const BROKEN_RULE_FORMATTERS: FactFormatters<(RuleBrokenFact | InvariantViolationFact)['kind']> = {
  RuleBroken: ({ broken }, server) => ({ statement: claim(broken, BUGS[broken].caption, { server }) }),
  Impossible: describeImpossibility,
}
