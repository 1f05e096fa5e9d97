import type { ServerFrame } from '../../../engine/protocol/protocol.ts'

/** What is held back at a server, what matters most first: commands, gets, a batch, messages. */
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
