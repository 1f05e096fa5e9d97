import { ELECTION_FINDINGS } from './elections.ts'
import type { TraceRuleTexts } from './formatter.ts'
import { PROGRESS_FINDINGS } from './progress.ts'
import { REPLICATION_FINDINGS } from './replication.ts'
import { SAFETY_FINDINGS } from './safety.ts'
import { SERVER_STATE_FINDINGS } from './server-state.ts'

/**
 * The text for each rule that the trace checker applies to a user's Raft program: the rule's name, how to describe a
 * violation of it, and a hint about where to look for the bug.
 */
export const TRACE_RULE_TEXT: TraceRuleTexts = {
  ...SERVER_STATE_FINDINGS,
  ...ELECTION_FINDINGS,
  ...REPLICATION_FINDINGS,
  ...SAFETY_FINDINGS,
  ...PROGRESS_FINDINGS,
}
