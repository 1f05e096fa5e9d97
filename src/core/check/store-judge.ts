import { type LogIndex, logIndex, type ServerId } from '../base/ids.ts'
import { isKeyValueCommand, type KeyValueCommand } from '../raft/commands.ts'
import type { LogEntry } from '../raft/log.ts'
import type { Server } from '../raft/server.ts'
import type { CommittedLog } from './ledger.ts'
import type { ViolationReporter } from './properties.ts'
import { valueAfterCommand } from './reference-store.ts'

/** Judges what servers make of the entries that they apply: each command once (§8), and nothing but them (§5.3). */
export class StoreChecker {
  private readonly committedLog: CommittedLog
  private readonly report: ViolationReporter

  constructor(committedLog: CommittedLog, report: ViolationReporter) {
    this.committedLog = committedLog
    this.report = report
  }

  /** Looks at the keys that the newly applied entries name, all where those came in a snapshot, and at how many there are. */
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

  /** An entry applies what the one at `first` has applied before. */
  reportDuplicate(server: ServerId, { index, command, request }: LogEntry, first: LogIndex): void {
    if (request === null || !isKeyValueCommand(command)) return
    const { client, session } = request
    this.report([server], { kind: 'ExactlyOnce', promised: session !== null, client, command, first, index })
  }

  /** False if it has not what it should have. */
  private checkKey({ id, store }: Server, key: string, index: LogIndex): boolean {
    const expected = this.committedLog.store.valueAt(key, index)
    const found = store.get(key) ?? null
    if (found !== expected) this.report([id], { kind: 'StoreFollowsLog', index, key, expected, found })
    return found === expected
  }

  /** What is wrong in a store can be that it did again what the session says was done (D 6.3). */
  private checkDuplicate({ id, store }: Server, entry: LogEntry, command: KeyValueCommand): void {
    const first = this.committedLog.findEarlierApplication(entry)
    const before = this.committedLog.store.valueAt(command.key, entry.index - 1)
    if (first !== null && valueAfterCommand(command, before) === (store.get(command.key) ?? null))
      this.reportDuplicate(id, entry, first)
  }
}
