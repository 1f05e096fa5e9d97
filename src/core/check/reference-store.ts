import { unreachable } from '../base/assert.ts'
import { isKeyValueCommand, type KeyValueCommand } from '../raft/commands.ts'
import type { LogEntry } from '../raft/log.ts'
import { ReferenceSessionTable } from './reference-sessions.ts'

interface Version {
  readonly index: number
  readonly value: string | null
}

/**
 * An independent, versioned key-value store that gives the expected state machine contents at every log
 * index.
 */
export class ReferenceKeyValueStore {
  private readonly versions = new Map<string, Version[]>()
  /** The number of keys after each log index. */
  private readonly sizes: number[] = [0]
  private readonly sessions = new ReferenceSessionTable()

  /** Applies the next entry. Returns false if it has no client command or its session rejects it. */
  apply(entry: LogEntry): boolean {
    const { index, command } = entry
    const size = this.sizes[this.sizes.length - 1] as number
    if (!this.sessions.apply(entry) || !isKeyValueCommand(command)) {
      this.sizes.push(size)
      return false
    }
    const before = this.valueAt(command.key, index)
    const after = valueAfterCommand(command, before)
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
    const versions = this.versions.get(key)
    if (versions === undefined) return null
    let low = 0
    let high = versions.length
    while (low < high) {
      const middle = (low + high) >> 1
      if ((versions[middle] as Version).index <= index) low = middle + 1
      else high = middle
    }
    return versions[low - 1]?.value ?? null
  }

  sizeAt(index: number): number {
    return this.sizes[index] as number
  }
}

/** Returns a key's value after a command, given its value before. `null` means absent. */
export function valueAfterCommand(command: KeyValueCommand, before: string | null): string | null {
  switch (command.kind) {
    case 'Get':
      return before
    case 'Put':
      return command.value
    case 'Delete':
      return null
    case 'CompareAndSet':
      return before === command.expected ? command.value : before
    default:
      return unreachable(command)
  }
}
