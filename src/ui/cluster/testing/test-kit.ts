import { logIndex, NEVER } from '../../../core/base/ids.ts'
import type { LeaderStateFrame } from '../../../engine/protocol/protocol.ts'

/** A leader that has nothing to do but to lead. */
export const IDLE_LEADER_STATE: LeaderStateFrame = {
  transfer: null,
  change: null,
  reads: [],
  leaseUntil: null,
  quorumDue: NEVER,
  batchDue: NEVER,
  batchFrom: logIndex(0),
}
