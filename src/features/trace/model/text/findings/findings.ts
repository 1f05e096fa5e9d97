import { ELECTION_FINDINGS } from './elections.ts'
import type { TraceRuleTexts } from './formatter.ts'
import { PROGRESS_FINDINGS } from './progress.ts'
import { REPLICATION_FINDINGS } from './replication.ts'
import { SAFETY_FINDINGS } from './safety.ts'
import { SERVER_STATE_FINDINGS } from './server-state.ts'

/** The text for each rule that traces are checked against. */
export const TRACE_RULE_TEXT: TraceRuleTexts = {
  ...SERVER_STATE_FINDINGS,
  ...ELECTION_FINDINGS,
  ...REPLICATION_FINDINGS,
  ...SAFETY_FINDINGS,
  ...PROGRESS_FINDINGS,
}
