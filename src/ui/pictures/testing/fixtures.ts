import { logIndex, NEVER } from '#core/base/ids.ts'
import type { LeaderViewModel } from '#engine/protocol/protocol.ts'

/** Test fixture: a leader with no transfer, membership change, pending read, lease or batch. */
export const IDLE_LEADER_STATE: LeaderViewModel = {
  transfer: null,
  change: null,
  reads: [],
  hasCommittedInTerm: true,
  leaseUntil: null,
  quorumDue: NEVER,
  batchDue: NEVER,
  firstBatchIndex: logIndex(0),
}
