import { unreachable } from '../base/assert.ts'
import type { CommandResult, KeyValueCommand } from './commands.ts'

/** Every server's state machine (§2): the same commands in the same order give the same contents. */
export type KeyValueStore = Map<string, string>

/** Applies one committed command and returns its answer, which depends on nothing else. */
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
