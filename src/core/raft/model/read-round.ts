// Apart from `server.ts`, so that the first screen does not have to download the server's model.

import type { PendingRead } from './server.ts'

/** Whether an RPC is among the first that a leader with `peerCount` peers sent after it started a read. */
export const isInFirstReadRound = (
  { index, after }: PendingRead,
  rpcId: number,
  peerCount: number,
): boolean => index !== null && rpcId > after && rpcId <= after + peerCount
