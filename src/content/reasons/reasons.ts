// The answers to "Why?". Each is written once, for the caption, the debugger's rules, the search and a slide's notes.

import type { PaperSection } from '#core/raft/model/facts.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import { RULE_TEXT } from '../algorithm/rule-text.ts'
import type { ReasonId } from './reason-ids.ts'
import { RULE_REASONS } from './rule-reasons.ts'
import { SITUATION_REASONS } from './situation-reasons.ts'

/** Why Raft works as it does in one respect, in the active language. It says nothing about any particular run. */
export interface Reason {
  /** The rule, or the point of a situation, as one sentence. */
  readonly title: string
  readonly citation?: PaperSection
  /** The argument: what would go wrong otherwise. */
  readonly text: string
}

export const isRuleId = (id: ReasonId): id is RuleId => id in RULE_REASONS

/** Returns the reason for a rule or a situation. */
export function getReason(id: ReasonId): Reason {
  if (!isRuleId(id)) return SITUATION_REASONS[id]
  const { text: title, citation } = RULE_TEXT[id]
  return { title, citation, ...RULE_REASONS[id] }
}
