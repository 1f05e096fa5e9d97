import { unreachable } from '../base/assert.ts'
import { countLeadingMatches } from '../base/count-while.ts'
import { incrementValue, isKeyValueCommand, type KeyValueCommand } from '../raft/model/commands.ts'
import type { LogEntry } from '../raft/model/log.ts'

interface Version {
  readonly index: number
  readonly value: string | null
}

/** The checker's own key-value store. It tells what a server's store should contain at any log index. */
export class ReferenceKeyValueStore {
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
    this.sizes.push(size + (after === null ? 0 : 1) - (before === null ? 0 : 1))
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
    return versions[countLeadingMatches(versions, (version) => version.index <= index) - 1]?.value ?? null
  }

  sizeAt(index: number): number {
    return this.sizes[index] as number
  }
}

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
  readonly usedAt: number
  readonly firstOpen: number
  readonly serials: readonly number[]
}

/** An undo record: a session's previous state, or `null` if it did not exist. */
type Change = readonly [session: number, was: OpenSession | null]

const NOTHING: readonly Change[] = []

/**
 * An independent implementation of client sessions (Thesis §6.3), which the checker uses to filter
 * duplicates.
 */
export class ReferenceSessionTable {
  private readonly open = new Map<number, OpenSession>()
  /** The undo records of each applied entry. */
  private readonly changes: (readonly Change[])[] = []

  /** Processes the next entry and returns whether its command, if any, should be applied to the store. */
  apply({ command, request, index }: LogEntry): boolean {
    if (command.kind === 'OpenSession') {
      this.changes.push(request === null ? NOTHING : this.openSession(index, command.most))
      return false
    }
    const session = request?.session ?? null
    const open = session === null ? undefined : this.open.get(session)
    if (request === null || session === null || open === undefined) {
      this.changes.push(NOTHING)
      return session === null
    }
    const { serial } = request
    if (serial < open.firstOpen) {
      this.changes.push(NOTHING)
      return false
    }
    const firstOpen = Math.max(open.firstOpen, request.firstOpen)
    const isNew = !open.serials.includes(serial)
    const serials = (isNew ? [...open.serials, serial] : open.serials).filter(
      (applied) => applied >= firstOpen,
    )
    this.open.set(session, { usedAt: index, firstOpen, serials })
    this.changes.push([[session, open]])
    return isNew
  }

  undo(): void {
    for (const [session, was] of this.changes.pop() ?? NOTHING) {
      if (was === null) this.open.delete(session)
      else this.open.set(session, was)
    }
  }

  /** Opens a session and evicts the least recently used ones. A lowered limit can evict several. */
  private openSession(index: number, maxSessions: number): Change[] {
    const byUse = [...this.open].sort(([, a], [, b]) => a.usedAt - b.usedAt)
    const evicted = byUse.slice(0, Math.max(0, byUse.length - maxSessions + 1))
    for (const [session] of evicted) this.open.delete(session)
    this.open.set(index, { usedAt: index, firstOpen: 0, serials: [] })
    return [...evicted, [index, null]]
  }
}
