import { FOLLOWER_COMMIT_RULES } from './append-entries-commit.ts'
import { CONSISTENCY_CHECK_RULES } from './append-entries-consistency.ts'
import { FOLLOWER_LOG_RULES } from './append-entries-log.ts'
import { APPLY_RULES } from './apply.ts'
import { CANDIDATE_RULES } from './candidates.ts'
import { CLUSTER_PROGRESS_RULES } from './cluster-progress.ts'
import { ELECTION_PROGRESS_RULES } from './election-progress.ts'
import { ELECTION_TIMER_RULES } from './election-timers.ts'
import { FOLLOWER_PROGRESS_RULES } from './follower-progress.ts'
import { SNAPSHOT_RULES } from './install-snapshot.ts'
import { LEADER_RULES } from './leaders.ts'
import { REPLICATION_PROGRESS_RULES } from './replication-progress.ts'
import { REQUEST_VOTE_RULES } from './request-vote.ts'
import { SAFETY_RULES } from './safety.ts'
import { STATE_RULES } from './state.ts'

/**
 * Every rule of Raft that a trace is checked against, by name. The order matters: when one line has several problems,
 * only the first is reported, so likelier causes come first.
 */
export const TRACE_RULES = {
  ...STATE_RULES,
  ...REQUEST_VOTE_RULES,
  ...CANDIDATE_RULES,
  ...CONSISTENCY_CHECK_RULES,
  ...FOLLOWER_LOG_RULES,
  ...FOLLOWER_COMMIT_RULES,
  ...SNAPSHOT_RULES,
  ...LEADER_RULES,
  ...APPLY_RULES,
  ...SAFETY_RULES,
  ...ELECTION_TIMER_RULES,
  ...ELECTION_PROGRESS_RULES,
  ...REPLICATION_PROGRESS_RULES,
  ...FOLLOWER_PROGRESS_RULES,
  ...CLUSTER_PROGRESS_RULES,
}
