import { unreachable } from '../base/assert.ts'
import type { ClientId, Micros } from '../base/ids.ts'
import type { CommandResult, KeyValueCommand } from '../raft/commands.ts'

/** What a key can hold; `null` where it is not there. */
export type RegisterValue = string | null

/** When a client did or saw something. No two have the same `place` in the order of them all. */
export interface OperationTimestamp {
  readonly place: number
  readonly event: number
  readonly at: Micros
}

/** One command as its client saw it. Without an answer, it may take effect at any later time, once, or never. */
export interface ClientOperation {
  /** `null` for entries that were in the logs at the start: no client waits for them. */
  readonly client: ClientId | null
  readonly serial: number
  readonly command: KeyValueCommand
  readonly invoked: OperationTimestamp
  readonly answered: (OperationTimestamp & { readonly result: CommandResult }) | null
}

/** Stands for a value that a key never holds: for answers that no state can explain. */
export const IMPOSSIBLE_REGISTER_VALUE = Symbol('impossible')

/** What an operation asks of its key's state and makes of it; `undefined` for anything, and for no change. */
export interface RegisterEffect {
  readonly needs: RegisterValue | undefined | typeof IMPOSSIBLE_REGISTER_VALUE
  readonly sets: RegisterValue | undefined
}

/** With its answer if there is one; otherwise what it does should it take effect. */
export function getRegisterEffect(command: KeyValueCommand, result: CommandResult | null): RegisterEffect {
  const changes = result === null || result.kind === 'Done'
  switch (command.kind) {
    case 'Put':
      return { needs: changes ? undefined : IMPOSSIBLE_REGISTER_VALUE, sets: command.value }
    case 'Delete':
      return { needs: changes ? undefined : IMPOSSIBLE_REGISTER_VALUE, sets: null }
    case 'Get':
      if (result === null) return { needs: undefined, sets: undefined }
      return { needs: result.kind === 'Found' ? result.value : IMPOSSIBLE_REGISTER_VALUE, sets: undefined }
    case 'CompareAndSet': {
      // One that sets the value it expects changes nothing: it only reads.
      if (changes) {
        const same = command.value === command.expected
        return { needs: command.expected, sets: same ? undefined : command.value }
      }
      const mismatch = result.kind === 'Mismatch' && result.value !== command.expected
      return { needs: mismatch ? result.value : IMPOSSIBLE_REGISTER_VALUE, sets: undefined }
    }
    default:
      return unreachable(command)
  }
}
