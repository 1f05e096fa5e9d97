import type { ServerFrame } from '../../../engine/protocol/protocol.ts'

/**
 * Returns short labels for the work waiting at a server, most important first: commands, reads, a batch,
 * outgoing messages.
 */
export function describePendingWork({
  lastIndex,
  leaderState,
  writing,
}: Pick<ServerFrame, 'lastIndex' | 'office' | 'writing'>): string[] {
  const waits: string[] = []
  if (leaderState !== null) {
    const { transfer, reads, batchDue, batchFrom } = leaderState
    if (transfer !== null) waits.push('commands held')
    if (reads.length > 0) waits.push(reads.length === 1 ? '1 read waits' : `${reads.length} reads wait`)
    if (batchDue < Infinity) waits.push(`batch of ${lastIndex - batchFrom + 1}`)
  }
  if (writing !== null && writing.held > 0) waits.push(`${writing.held} held`)
  return waits
}
