import { assert } from '../../base/assert.ts'
import { type LogIndex, logIndex, NEVER } from '../../base/ids.ts'
import type { ConfigurationWithLogIndex } from '../model/configuration.ts'
import type { RaftContext } from '../model/effects.ts'
import { compactLogTo, reportRemovedEntries, sampleEntriesUpTo, termAt } from '../model/log.ts'
import type { Server } from '../model/server.ts'
import { lastSnapshotIndex, type Snapshot, snapshotBytes } from '../model/state-machine.ts'

/** Makes the compaction timer fire at once if enough entries have been applied since the last snapshot (§7). */
export function scheduleCompactionIfNeeded(server: Server, { settings, now }: RaftContext): void {
  const entriesPerSnapshot = settings.snapshotAt
  const areSnapshotsOn = entriesPerSnapshot > 0
  if (areSnapshotsOn && server.lastApplied - lastSnapshotIndex(server) >= entriesPerSnapshot)
    server.compactDue = now
}

/**
 * Takes a snapshot of the applied entries, discards all but the last `retainedEntries` of them and persists the
 * result (§7). Does nothing if the current snapshot covers them all.
 */
export function compactLog(server: Server, context: RaftContext): void {
  server.compactDue = NEVER
  const { log, lastApplied } = server
  const first = logIndex(lastSnapshotIndex(server) + 1)
  if (lastApplied < first) return
  server.snapshot = context.procedures.createSnapshot(server, context)
  const lastDiscarded = lastApplied - context.settings.retainedEntries
  // The report below lists the discarded entries, so save them first. To stay small, it lists only the last few.
  const lastFewDiscarded = sampleEntriesUpTo(log, logIndex(Math.max(0, lastDiscarded)))
  if (lastDiscarded > log.lastCompactedIndex) compactLogTo(log, logIndex(lastDiscarded))
  const retained = lastApplied - log.lastCompactedIndex
  // Forget the configurations before the snapshot's. That one is committed, so a rollback never needs an older one.
  const { configuration: oldest } = server.snapshot
  server.configurations = [oldest, ...server.configurations.filter(({ index }) => index > oldest.index)]

  context.rules?.report('snapshot.take', true, { first, last: lastApplied, retained })
  context.out.persist(server)
  const removedField = reportRemovedEntries(lastFewDiscarded)
  const { bytes } = server.snapshot
  const details = { first, last: lastApplied, bytes, ...(retained > 0 && { retained }), ...removedField }
  context.out.fact({ kind: 'SnapshotTaken', server: server.id, rule: '§7', ...details })
}

/**
 * Copies the state machine as of lastApplied, with the client sessions and the configuration (§7, Thesis §6.3). The
 * context is there for a bug's replacement.
 */
export function createSnapshot(server: Server, _context: RaftContext): Snapshot {
  const { log, lastApplied, sessions } = server
  assert(lastApplied > log.lastCompactedIndex, 'the log has applied entries after its snapshot')
  return {
    lastIncludedIndex: lastApplied,
    lastIncludedTerm: termAt(log, lastApplied),
    store: new Map(server.store),
    sessions: new Map(sessions),
    configuration: configurationUpTo(server, lastApplied),
    bytes: snapshotBytes(server.store, sessions),
  }
}

/** Returns the cluster configuration in effect at log index `index`. */
function configurationUpTo(server: Server, index: LogIndex): ConfigurationWithLogIndex {
  const inEffect = server.configurations.findLast((configuration) => configuration.index <= index)
  assert(inEffect !== undefined, 'the first configuration is older than every entry')
  return inEffect
}
