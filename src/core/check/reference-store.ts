// A second implementation of the servers' state machine, with which the safety checker verifies their stores. It keeps
// every past value of each key, because servers have applied different amounts of the log. It can also undo entries,
// because a run can be rewound.

import { unreachable } from '../base/assert.ts'
import { countLeadingMatches } from '../base/count-while.ts'
import { incrementValue, isKeyValueCommand, type KeyValueCommand } from '../raft/model/commands.ts'
import type { LogEntry } from '../raft/model/log.ts'

/** The value that a key has from log index `index` on, or `null` if it was deleted there. */
interface Version {
  readonly index: number
  readonly value: string | null
}

/** The checker's own key-value store. It computes what a server's store should contain at any log index. */
export class ReferenceKeyValueStore {
  /** For each key, its values in log order. */
  private readonly versions = new Map<string, Version[]>()
  /** For each log index, the number of keys in the store once that entry is applied. */
  private readonly sizes: number[] = [0]
  private readonly sessions = new ReferenceSessionTable()

  /** Applies the next entry. Returns whether a client command was executed. */
  apply(entry: LogEntry): boolean {
    const { index, command } = entry
    const size = this.sizes[this.sizes.length - 1] as number
    if (!this.sessions.apply(entry) || !isKeyValueCommand(command)) {
      this.sizes.push(size)
      return false
    }
    const before = this.valueAt(command.key, index)
    const after = getKeyValueAfterCommand(command, before)
    this.sizes.push(size + countKey(after) - countKey(before))
    if (after === before) return true
    const versions = this.versions.get(command.key)
    if (versions === undefined) this.versions.set(command.key, [{ index, value: after }])
    else versions.push({ index, value: after })
    return true
  }

  /** Undoes the entry that was applied last. */
  undo(entry: LogEntry): void {
    const { index, command } = entry
    const versions = isKeyValueCommand(command) ? this.versions.get(command.key) : undefined
    if (versions?.at(-1)?.index === index) versions.pop()
    this.sizes.pop()
    this.sessions.undo()
  }

  /** Returns the value of `key` after applying the log up to `index`, or `null` if the key is absent. */
  valueAt(key: string, index: number): string | null {
    const versions = this.versions.get(key) ?? []
    const countUpToIndex = countLeadingMatches(versions, (version) => version.index <= index)
    return versions[countUpToIndex - 1]?.value ?? null
  }

  /** Returns the number of keys after applying the log up to `index`. */
  sizeAt(index: number): number {
    return this.sizes[index] as number
  }
}

/** Returns how much a key with this value adds to the size of the store. */
const countKey = (value: string | null): number => (value === null ? 0 : 1)

/** Returns a key's value after a command, given its value before. `null` means absent. */
export function getKeyValueAfterCommand(command: KeyValueCommand, before: string | null): string | null {
  switch (command.kind) {
    case 'Get':
      return before
    case 'Put':
      return command.value
    case 'Delete':
      return null
    case 'Increment':
      return incrementValue(before)
    case 'CompareAndSet':
      return before === command.expected ? command.value : before
    default:
      return unreachable(command)
  }
}

interface OpenSession {
  /** The log index of the last entry that used the session. */
  readonly usedAt: number
  /** The serial number of the client's oldest unanswered request. Older requests are never applied again. */
  readonly firstOpen: number
  /** The serial numbers that have been applied, from `firstOpen` on. */
  readonly serials: readonly number[]
}

/** An undo record: a session's previous state, or `null` if it did not exist. */
type Change = readonly [sessionId: number, previous: OpenSession | null]

const NO_CHANGES: readonly Change[] = []

/** An independent implementation of client sessions (Thesis §6.3), which the checker uses to filter duplicates. */
export class ReferenceSessionTable {
  /** The open sessions by ID, which is the log index of the entry that opened the session. */
  private readonly open = new Map<number, OpenSession>()
  /** The undo records of each applied entry. */
  private readonly changes: (readonly Change[])[] = []

  /** Processes the next entry and returns whether its command, if any, should be applied to the store. */
  apply({ command, request, index }: LogEntry): boolean {
    if (command.kind === 'OpenSession') {
      this.changes.push(request === null ? NO_CHANGES : this.openSession(index, command.most))
      return false
    }
    if (request === null || request.session === null) {
      // Without a session, duplicates cannot be detected, so the command is always applied.
      this.changes.push(NO_CHANGES)
      return true
    }
    const { session: sessionId, serial } = request
    const session = this.open.get(sessionId)
    if (session === undefined || serial < session.firstOpen) {
      // The session is not open, or the client no longer waits for this request.
      this.changes.push(NO_CHANGES)
      return false
    }
    const firstOpen = Math.max(session.firstOpen, request.firstOpen)
    const isNew = !session.serials.includes(serial)
    const appliedSerials = isNew ? [...session.serials, serial] : session.serials
    const serials = appliedSerials.filter((applied) => applied >= firstOpen)
    this.open.set(sessionId, { usedAt: index, firstOpen, serials })
    this.changes.push([[sessionId, session]])
    return isNew
  }

  /** Undoes the entry that was processed last. */
  undo(): void {
    for (const [sessionId, previous] of this.changes.pop() ?? NO_CHANGES) {
      if (previous === null) this.open.delete(sessionId)
      else this.open.set(sessionId, previous)
    }
  }

  /**
   * Opens a session, and evicts the least recently used ones to stay within `maxSessions`. If that limit has been
   * lowered, several may be evicted. Returns the undo records.
   */
  private openSession(index: number, maxSessions: number): Change[] {
    const leastRecentFirst = [...this.open].sort(([, a], [, b]) => a.usedAt - b.usedAt)
    const excessCount = leastRecentFirst.length + 1 - maxSessions
    const evicted = leastRecentFirst.slice(0, Math.max(0, excessCount))
    for (const [sessionId] of evicted) this.open.delete(sessionId)
    this.open.set(index, { usedAt: index, firstOpen: 0, serials: [] })
    return [...evicted, [index, null]]
  }
}
