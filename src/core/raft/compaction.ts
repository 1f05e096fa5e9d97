import { assert } from '../base/assert.ts'
import { type LogIndex, NEVER } from '../base/ids.ts'
import type { ConfigurationAt } from './configuration.ts'
import type { Context } from './effects.ts'
import type { KeyValues } from './key-value.ts'
import { compactTo, firstIndex, termAt } from './log.ts'
import type { Server } from './server.ts'
import type { Session } from './sessions.ts'
import type { Snapshot } from './snapshot.ts'

/** §7: each server takes its own snapshots, once its log has `snapshotAt` applied entries. */
export function compactSoonIfLong(server: Server, { settings: { snapshotAt }, now }: Context): void {
  if (snapshotAt > 0 && server.lastApplied - server.log.base >= snapshotAt) server.compactDue = now
}

export function compact(server: Server, context: Context): void {
  server.compactDue = NEVER
  const { log, lastApplied } = server
  if (lastApplied <= log.base) return
  const first = firstIndex(log)
  server.snapshot = snapshotOf(server)
  compactTo(log, lastApplied)
  // Configurations before the snapshot's are committed, so none of them can be rolled back to.
  const { configuration: latest } = server.snapshot
  server.configurations = [latest, ...server.configurations.filter(({ index }) => index > latest.index)]
  context.out.persist(server)
  const { bytes } = server.snapshot
  context.out.fact({ kind: 'SnapshotTaken', server: server.id, rule: '§7', first, last: lastApplied, bytes })
}

function snapshotOf(server: Server): Snapshot {
  const { log, lastApplied } = server
  assert(lastApplied > log.base, 'the log has applied entries after its snapshot')
  return {
    lastIncludedIndex: lastApplied,
    lastIncludedTerm: termAt(log, lastApplied),
    store: new Map(server.store),
    sessions: new Map(server.sessions),
    configuration: configurationUpTo(server, lastApplied),
    bytes: bytesOf(server.store, server.sessions),
  }
}

/** The configuration that applied at an index. Later ones in the log may yet be rolled back. */
function configurationUpTo(server: Server, index: LogIndex): ConfigurationAt {
  const found = server.configurations.findLast((one) => one.index <= index)
  assert(found !== undefined, 'the first configuration is older than every entry')
  return found
}

/** Depends on the contents alone: texts as they are, numbers as 8 bytes, plus a header. */
function bytesOf(store: KeyValues, sessions: ReadonlyMap<LogIndex, Session>): number {
  let bytes = 32
  for (const [key, value] of store) bytes += 2 + key.length + value.length
  for (const { answers } of sessions.values()) bytes += 24 + 16 * answers.size
  return bytes
}
