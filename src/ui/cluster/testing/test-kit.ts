import { logIndex, NEVER } from '../../../core/base/ids.ts'
import type { OfficeFrame } from '../../../engine/protocol/protocol.ts'

/** A leader that has nothing to do but to lead. */
export const IDLE_LEADER_STATE: OfficeFrame = {
  transfer: null,
  change: null,
  reads: [],
  leaseUntil: null,
  quorumDue: NEVER,
  batchDue: NEVER,
  batchFrom: logIndex(0),
}
