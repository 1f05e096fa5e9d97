import { unreachable } from '../../base/assert.ts'
import type { ClientId, Micros } from '../../base/ids.ts'
import type { CommandResult, KeyValueCommand } from '../../raft/model/commands.ts'

/** The value of one key in the store, or `null` if the key is absent. */
export type RegisterValue = string | null

/**
 * When an operation was invoked or answered. `place` is its unique position in the order of all such events.
 */
export interface OperationTimestamp {
  readonly place: number
  readonly event: number
  readonly at: Micros
}

/**
 * A command and its response, as seen by the client. If unanswered, it may take effect once at any later
 * time, or never.
 */
export interface ObservedClientOperation {
  /** The client that sent the command, or `null` for a command in the scenario's initial logs. */
  readonly client: ClientId | null
  readonly serial: number
  readonly command: KeyValueCommand
  readonly invoked: OperationTimestamp
  readonly answered: (OperationTimestamp & { readonly result: CommandResult }) | null
}

/**
 * A value that no key ever holds. Used as `RegisterEffect.needs` when a response is invalid for every value.
 */
export const IMPOSSIBLE_REGISTER_VALUE = Symbol('impossible')

/**
 * The value that an operation requires its key to hold (`undefined` for any), and the value it writes, if
 * any.
 */
export interface RegisterEffect {
  readonly needs: RegisterValue | undefined | typeof IMPOSSIBLE_REGISTER_VALUE
  readonly sets: RegisterValue | undefined
}

/** Returns the precondition and effect implied by a command and its result. With no result, assumes success. */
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
      // A compare-and-set that writes the expected value is just a read.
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
