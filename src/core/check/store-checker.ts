import { type LogIndex, logIndex, type ServerId } from '../base/ids.ts'
import { isKeyValueCommand, type KeyValueCommand } from '../raft/model/commands.ts'
import type { LogEntry } from '../raft/model/log.ts'
import type { Server } from '../raft/model/server.ts'
import type { CommittedLog } from './committed-log.ts'
import type { ViolationReporter } from './properties.ts'
import { getKeyValueAfterCommand } from './reference-store.ts'

/**
 * Checks that each server's key-value store reflects exactly its applied entries (§5.3), each applied once (§8). It
 * compares the store with the checker's own, `committedLog.store`.
 */
export class KeyValueStoreChecker {
  private readonly committedLog: CommittedLog
  private readonly report: ViolationReporter

  constructor(committedLog: CommittedLog, report: ViolationReporter) {
    this.committedLog = committedLog
    this.report = report
  }

  /**
   * Checks a server's store after it has applied the entries after `previousLastApplied`. Verifies the number of
   * keys and the values that those entries touched, or every value if a snapshot was loaded.
   */
  check(server: Server, previousLastApplied: LogIndex): void {
    const { id, log, lastApplied, store } = server
    const last = logIndex(Math.min(lastApplied, log.length))
    const hasLoadedSnapshot = previousLastApplied < log.lastCompactedIndex
    if (hasLoadedSnapshot) for (const key of store.keys()) this.checkKey(server, key, last)
    for (let index = Math.max(previousLastApplied, log.lastCompactedIndex) + 1; index <= last; index++) {
      const entry = log.buffer[index - 1 - log.lastCompactedIndex] as LogEntry
      const { command } = entry
      if (!isKeyValueCommand(command)) continue
      const isValueCorrect = this.checkKey(server, command.key, last)
      if (!isValueCorrect) this.checkDuplicate(server, entry, command)
    }
    // A violation without a key means that the store has the wrong number of keys.
    if (store.size !== this.committedLog.store.sizeAt(last))
      this.report([id], { kind: 'StoreFollowsLog', index: last, key: null, expected: null, found: null })
  }

  /** Reports that a client's command was applied twice: at index `first`, and again by the given entry. */
  reportDuplicate(server: ServerId, { index, command, request }: LogEntry, first: LogIndex): void {
    if (request === null || !isKeyValueCommand(command)) return
    const { client, session } = request
    // Raft promises to apply a command only once if the client has a session.
    this.report([server], {
      kind: 'ExactlyOnce',
      isGuaranteed: session !== null,
      client,
      command,
      first,
      index,
    })
  }

  /** Returns whether the server's store has the expected value for `key` at `index`, and reports a violation if not. */
  private checkKey({ id, store }: Server, key: string, index: LogIndex): boolean {
    const expected = this.committedLog.store.valueAt(key, index)
    const found = store.get(key) ?? null
    if (found !== expected) this.report([id], { kind: 'StoreFollowsLog', index, key, expected, found })
    return found === expected
  }

  /** Reports a duplicate if a wrong value in the store came from applying a command twice (Thesis §6.3). */
  private checkDuplicate({ id, store }: Server, entry: LogEntry, command: KeyValueCommand): void {
    const first = this.committedLog.findEarlierApplication(entry)
    if (first === null) return
    const valueBefore = this.committedLog.store.valueAt(command.key, entry.index - 1)
    const valueIfAppliedAgain = getKeyValueAfterCommand(command, valueBefore)
    if (valueIfAppliedAgain === (store.get(command.key) ?? null)) this.reportDuplicate(id, entry, first)
  }
}
