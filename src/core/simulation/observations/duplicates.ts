import { logIndex } from '../../base/ids.ts'
import { isKeyValueWrite, isSamePayload, type RequestId } from '../../raft/model/commands.ts'
import { entriesBetween, type Log, type LogEntry } from '../../raft/model/log.ts'
import type { Server } from '../../raft/model/server.ts'
import type { Client } from '../cluster/clients.ts'
import type { SimulationEventContext } from '../cluster/event-context.ts'
import type { FactOfKind } from '../model/facts.ts'

/** How many entries back to look for an earlier copy of a command. */
const MAX_LOOKBACK = 100

/**
 * Returns a report for each write that a leader has just committed and that repeats an earlier entry (§8). A leader
 * appends a repeated request like any other, so only the simulator notices.
 *
 * Call it before `world.highestCommitIndex` is raised to the leader's commitIndex, because it examines the entries
 * between the two.
 */
export function listDuplicates(
  { log, commitIndex }: Server,
  world: SimulationEventContext,
): FactOfKind<'CommandDuplicated'>[] {
  return entriesBetween(log, logIndex(world.highestCommitIndex + 1), commitIndex).flatMap((entry) => {
    const { command, request, index } = entry
    if (request === null || !isKeyValueWrite(command)) return []
    const { client, session } = request
    const copies = listEqualEntriesBefore(entry, log).filter(
      (earlier) =>
        earlier.request?.client === client && isRepeatOf(earlier.request, request, world.client(client)),
    )
    if (copies.length === 0) return []
    const copyCount = copies.length + 1
    return {
      kind: 'CommandDuplicated',
      client,
      command,
      index,
      copyCount,
      hasSession: session !== null,
    } as const
  })
}

const listEqualEntriesBefore = ({ index, command }: LogEntry, log: Log): LogEntry[] =>
  entriesBetween(log, logIndex(Math.max(1, index - MAX_LOOKBACK)), logIndex(index - 1)).filter((earlier) =>
    isSamePayload(earlier.command, command),
  )

/**
 * Whether a request repeats an earlier one from the same client with an equal command. There are two ways:
 * - The client or the network repeated the request, so the serial number is the same.
 * - The user retried by hand, which takes a new serial number. This counts if the original was a Put that the client
 *   does not resend by itself (`once`), it had no result when the retry was issued, and the retry has no session.
 */
function isRepeatOf(earlier: RequestId, later: RequestId, { pending, done }: Client): boolean {
  if (earlier.serial === later.serial) return true
  const [original, retry] = [...pending, ...done]
    .filter(({ serial }) => serial === earlier.serial || serial === later.serial)
    .sort((a, b) => a.serial - b.serial)
  // The client retains only its most recent finished operations.
  if (original === undefined || retry === undefined) return false
  if (!original.once || original.command.kind !== 'Put' || retry.session !== null) return false
  // Once an operation has a result, its `cause` is the index of the event in which the result arrived.
  return original.result === null || original.cause > retry.issuedIn
}
