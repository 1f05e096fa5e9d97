import { BREAKABLE_RULE_TRAITS, BREAKABLE_RULES } from '../../raft/model/breakable-rules.ts'
import type { Settings } from '../../simulation/model/settings.ts'

/** Whether Raft's proofs do not cover these settings. Oracles use this in place of the product's own definition. */
export const isUnsafe = (settings: Settings): boolean =>
  BREAKABLE_RULES.some((rule) => settings[rule] && BREAKABLE_RULE_TRAITS[rule].harm === 'safety') ||
  settings.replyBeforeFsync ||
  { jump: true, single: !settings.changeAfterOwnEntry, joint: false }[settings.membership]
