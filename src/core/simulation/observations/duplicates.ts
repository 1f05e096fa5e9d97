// A leader appends a repeated request like any other (§8). The simulator knows that it is the same command.

import { logIndex } from '../../base/ids.ts'
import { isKeyValueWrite, isSamePayload, type RequestId } from '../../raft/model/commands.ts'
import { entriesBetween, type Log, type LogEntry } from '../../raft/model/log.ts'
import type { Server } from '../../raft/model/server.ts'
import type { Client } from '../cluster/clients.ts'
import type { SimulationEventContext } from '../cluster/event-context.ts'
import type { FactOfKind } from '../model/facts.ts'

/** How many entries back to look for an earlier copy of a command. */
const MAX_LOOKBACK = 100

/** Lists the writes that a leader has just committed for a second time. Call it before `world.committed` is updated. */
export function listDuplicates(
  { log, commitIndex }: Server,
  world: SimulationEventContext,
): FactOfKind<'CommandDuplicated'>[] {
  return entriesBetween(log, logIndex(world.committed + 1), commitIndex).flatMap((entry) => {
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
 * Whether a request repeats an earlier one with an equal command. The client's own retry has the same serial number.
 * The user's has a new one, and follows a Put that was sent once and had no reply by then.
 */
function isRepeatOf(earlier: RequestId, later: RequestId, { open, done }: Client): boolean {
  if (earlier.serial === later.serial) return true
  const [original, retry] = [...open, ...done]
    .filter(({ serial }) => serial === earlier.serial || serial === later.serial)
    .sort((a, b) => a.serial - b.serial)
  if (!original?.once || original.command.kind !== 'Put' || retry?.session !== null) return false
  return original.result === null || original.cause > retry.issuedIn
}
