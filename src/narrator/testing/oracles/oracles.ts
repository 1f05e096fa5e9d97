import type { EventClaimId } from '#content/narration/facts/claim-ids.ts'
import type { Oracle } from '../evidence.ts'
import { CLIENT_ORACLES, COMMAND_ORACLES, READ_ORACLES } from './clients.ts'
import { COMBINED_ORACLES } from './combined.ts'
import { COMMIT_ORACLES, NEW_ENTRY_ORACLES, OLD_ENTRY_ORACLES } from './commitment.ts'
import { EDIT_ORACLES } from './edits.ts'
import { CANDIDATE_ORACLES, TERM_ORACLES, VOTER_ORACLES } from './elections.ts'
import { FAULT_ORACLES, NO_EFFECT_ORACLES } from './faults.ts'
import { GROUP_ORACLES } from './groups.ts'
import { CONFIGURATION_ORACLES, MEMBERSHIP_CHANGE_ORACLES, TRANSFER_ORACLES } from './membership.ts'
import { NETWORK_ORACLES, SITE_ORACLES } from './network.ts'
import { OUTCOME_ORACLES } from './outcomes.ts'
import { FOLLOWER_ORACLES, LEADER_ORACLES, PERFORMANCE_ORACLES } from './replication.ts'
import { SNAPSHOT_ORACLES } from './snapshots.ts'

/** The oracles that check a claim against the state of a run, by claim ID. */
export const ORACLES: Readonly<Record<EventClaimId, Oracle>> = {
  ...CANDIDATE_ORACLES,
  ...VOTER_ORACLES,
  ...TERM_ORACLES,
  ...LEADER_ORACLES,
  ...FOLLOWER_ORACLES,
  ...PERFORMANCE_ORACLES,
  ...COMMIT_ORACLES,
  ...OLD_ENTRY_ORACLES,
  ...NEW_ENTRY_ORACLES,
  ...COMMAND_ORACLES,
  ...CLIENT_ORACLES,
  ...READ_ORACLES,
  ...CONFIGURATION_ORACLES,
  ...MEMBERSHIP_CHANGE_ORACLES,
  ...TRANSFER_ORACLES,
  ...SNAPSHOT_ORACLES,
  ...FAULT_ORACLES,
  ...NO_EFFECT_ORACLES,
  ...EDIT_ORACLES,
  ...NETWORK_ORACLES,
  ...OUTCOME_ORACLES,
  ...SITE_ORACLES,
  ...COMBINED_ORACLES,
  ...GROUP_ORACLES,
}
