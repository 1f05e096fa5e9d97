// Before a leader answers a read that bypasses the log, it confirms its leadership with a round of heartbeats
// (Thesis §6.4). The page recognizes that round in order to label its messages and slow playback down for them.
// This is not in `server.ts`, so that the first screen does not have to download that module.

import type { PendingRead } from './server.ts'

/**
 * Whether an RPC belongs to the first round of heartbeats for a read. A leader numbers its RPCs consecutively and
 * sends one to each peer, so that round has the `peerCount` IDs that follow `afterRpcId`. A read without a
 * readIndex has not started its round yet.
 */
export const isInFirstReadRound = (
  { index: readIndex, afterRpcId }: PendingRead,
  rpcId: number,
  peerCount: number,
): boolean => readIndex !== null && rpcId > afterRpcId && rpcId <= afterRpcId + peerCount
