import { assert } from '../../base/assert.ts'
import { type LogIndex, NEVER } from '../../base/ids.ts'
import type { ConfigurationWithLogIndex } from '../model/configuration.ts'
import type { RaftContext } from '../model/effects.ts'
import { compactLogTo, firstIndex, termAt } from '../model/log.ts'
import type { Server } from '../model/server.ts'
import type { ClientSession, KeyValueStore, Snapshot } from '../model/state-machine.ts'

/** Schedules an immediate snapshot once the log holds at least `snapshotAt` applied entries (§7). */
export function scheduleCompactionIfNeeded(
  server: Server,
  { settings: { snapshotAt }, now }: RaftContext,
): void {
  if (snapshotAt > 0 && server.lastApplied - server.log.base >= snapshotAt) server.compactDue = now
}

/** Replaces the applied log entries with a snapshot and persists it (§7). Does nothing if there are none. */
export function compactLog(server: Server, context: RaftContext): void {
  server.compactDue = NEVER
  const { log, lastApplied } = server
  if (lastApplied <= log.base) return
  const first = firstIndex(log)
  server.snapshot = createSnapshot(server)
  compactLogTo(log, lastApplied)
  // The snapshot's configuration is committed, so a rollback never needs an older one.
  const { configuration: latest } = server.snapshot
  server.configurations = [latest, ...server.configurations.filter(({ index }) => index > latest.index)]
  context.out.persist(server)
  const { bytes } = server.snapshot
  context.rules?.report('snapshot.take', true, { first, last: lastApplied })
  context.out.fact({ kind: 'SnapshotTaken', server: server.id, rule: '§7', first, last: lastApplied, bytes })
}

function createSnapshot(server: Server): Snapshot {
  const { log, lastApplied } = server
  assert(lastApplied > log.base, 'the log has applied entries after its snapshot')
  return {
    lastIncludedIndex: lastApplied,
    lastIncludedTerm: termAt(log, lastApplied),
    store: new Map(server.store),
    sessions: new Map(server.sessions),
    configuration: configurationUpTo(server, lastApplied),
    bytes: snapshotBytes(server.store, server.sessions),
  }
}

/** Returns the cluster configuration in effect at log index `index`. */
function configurationUpTo(server: Server, index: LogIndex): ConfigurationWithLogIndex {
  const found = server.configurations.findLast((configuration) => configuration.index <= index)
  assert(found !== undefined, 'the first configuration is older than every entry')
  return found
}

/** Returns a snapshot's simulated size in bytes: a header, one byte per character, and 8 bytes per number. */
function snapshotBytes(store: KeyValueStore, sessions: ReadonlyMap<LogIndex, ClientSession>): number {
  let bytes = 32
  for (const [key, value] of store) bytes += 2 + key.length + value.length
  for (const { answers } of sessions.values()) bytes += 24 + 16 * answers.size
  return bytes
}
