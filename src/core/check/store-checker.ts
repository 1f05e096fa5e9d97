import { type LogIndex, logIndex, type ServerId } from '../base/ids.ts'
import { isKeyValueCommand, type KeyValueCommand } from '../raft/model/commands.ts'
import type { LogEntry } from '../raft/model/log.ts'
import type { Server } from '../raft/model/server.ts'
import type { CommittedLog } from './committed-log.ts'
import type { ViolationReporter } from './properties.ts'
import { getKeyValueAfterCommand } from './reference-store.ts'

/**
 * Checks that each server's key-value store reflects exactly its applied entries (§5.3), each applied once
 * (§8).
 */
export class KeyValueStoreChecker {
  private readonly committedLog: CommittedLog
  private readonly report: ViolationReporter

  constructor(committedLog: CommittedLog, report: ViolationReporter) {
    this.committedLog = committedLog
    this.report = report
  }

  /**
   * Checks a server's store after it has applied the entries that follow index `from`. Verifies the number of
   * keys and the values that those entries touched, or every value if a snapshot was loaded.
   */
  check(server: Server, from: LogIndex): void {
    const { id, log, lastApplied, store } = server
    const last = logIndex(Math.min(lastApplied, log.length))
    if (from < log.base) for (const key of store.keys()) this.checkKey(server, key, last)
    for (let i = Math.max(from - log.base, 0); i < last - log.base; i++) {
      const entry = log.buffer[i] as LogEntry
      const { command } = entry
      if (isKeyValueCommand(command) && !this.checkKey(server, command.key, last))
        this.checkDuplicate(server, entry, command)
    }
    if (store.size !== this.committedLog.store.sizeAt(last))
      this.report([id], { kind: 'StoreFollowsLog', index: last, key: null, expected: null, found: null })
  }

  /** Reports that a client's command was applied twice: at index `first`, and again by the given entry. */
  reportDuplicate(server: ServerId, { index, command, request }: LogEntry, first: LogIndex): void {
    if (request === null || !isKeyValueCommand(command)) return
    const { client, session } = request
    this.report([server], { kind: 'ExactlyOnce', promised: session !== null, client, command, first, index })
  }

  /**
   * Returns whether the server's store has the expected value for `key` at `index`, and reports a violation
   * if not.
   */
  private checkKey({ id, store }: Server, key: string, index: LogIndex): boolean {
    const expected = this.committedLog.store.valueAt(key, index)
    const found = store.get(key) ?? null
    if (found !== expected) this.report([id], { kind: 'StoreFollowsLog', index, key, expected, found })
    return found === expected
  }

  /** Reports a duplicate if a wrong value in the store came from applying a command twice (Thesis §6.3). */
  private checkDuplicate({ id, store }: Server, entry: LogEntry, command: KeyValueCommand): void {
    const first = this.committedLog.findEarlierApplication(entry)
    const before = this.committedLog.store.valueAt(command.key, entry.index - 1)
    if (first !== null && getKeyValueAfterCommand(command, before) === (store.get(command.key) ?? null))
      this.reportDuplicate(id, entry, first)
  }
}
