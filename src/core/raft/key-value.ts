import { unreachable } from '../base/assert.ts'
import type { CommandResult, KeyValueCommand } from './commands.ts'

/** The contents of the replicated key-value store that serves as Raft's state machine (§2). */
export type KeyValueStore = Map<string, string>

/** Applies a command to `store` in place and returns its result. It is deterministic. */
export function applyCommand(store: KeyValueStore, command: KeyValueCommand): CommandResult {
  switch (command.kind) {
    case 'Put':
      store.set(command.key, command.value)
      return { kind: 'Done' }
    case 'Get':
      return { kind: 'Found', value: store.get(command.key) ?? null }
    case 'Delete':
      store.delete(command.key)
      return { kind: 'Done' }
    case 'CompareAndSet': {
      const found = store.get(command.key) ?? null
      if (found !== command.expected) return { kind: 'Mismatch', value: found }
      store.set(command.key, command.value)
      return { kind: 'Done' }
    }
    default:
      return unreachable(command)
  }
}
