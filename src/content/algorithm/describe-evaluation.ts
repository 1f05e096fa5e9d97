import type { RuleEvaluation, RuleId } from '#core/raft/model/rules.ts'
import type { SettingKey } from '#core/scenario/settings/definition.ts'
import { BASIC_RULE_DESCRIPTIONS } from './evaluations/basic-rules.ts'
import { EXTENSION_RULE_DESCRIPTIONS } from './evaluations/extension-rules.ts'
import type { RuleDescriptions } from './evaluations/notation.ts'

/** One evaluation of a rule in the paper's notation. Either part may be empty. */
export interface EvaluationText {
  /** What the server compared, such as `term 3 < currentTerm 4`. */
  readonly condition: string
  /** What the server did about it, such as `reply success = false`. */
  readonly action: string
}

/** Describes an evaluation using only the values that the server reported. */
export function describeEvaluation<Id extends RuleId>({
  rule,
  outcome,
  values,
  brokenBy,
}: RuleEvaluation<Id>): EvaluationText {
  const [condition, actions] = DESCRIPTIONS[rule](values, brokenBy as SettingKey | undefined)
  // A description has either one action for all outcomes, or an action for each outcome that is worth describing.
  return { condition, action: typeof actions === 'string' ? actions : (actions[outcome] ?? '') }
}

const DESCRIPTIONS: RuleDescriptions<RuleId> = { ...BASIC_RULE_DESCRIPTIONS, ...EXTENSION_RULE_DESCRIPTIONS }
