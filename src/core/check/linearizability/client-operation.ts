import { unreachable } from '../../base/assert.ts'
import type { ClientId, Micros } from '../../base/ids.ts'
import type { CommandResult, KeyValueCommand } from '../../raft/model/commands.ts'

/** The value of one key in the store, or `null` if the key is absent. */
export type StoredKeyValue = string | null

/**
 * When a client operation was invoked or answered. `place` is its sequence number among all invocations and
 * responses.
 */
export interface ClientOperationTimestamp {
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
  readonly invoked: ClientOperationTimestamp
  readonly answered: (ClientOperationTimestamp & { readonly result: CommandResult }) | null
}

/**
 * A sentinel that differs from every real value. It stands for a response that no state of the key could
 * explain.
 */
export const UNMATCHABLE_VALUE_SENTINEL = Symbol('impossible')

/**
 * The value that a client operation read from its key, and the value that it wrote. Either is `undefined` if
 * the operation did no such read or write.
 */
export interface KeyValueAccess {
  readonly valueRead: StoredKeyValue | undefined | typeof UNMATCHABLE_VALUE_SENTINEL
  readonly valueWritten: StoredKeyValue | undefined
}

/**
 * Infers from a command and its result which value it read and which it wrote. A command without a result is
 * assumed to have succeeded.
 */
export function inferKeyValueAccess(command: KeyValueCommand, result: CommandResult | null): KeyValueAccess {
  const changes = result === null || result.kind === 'Done'
  switch (command.kind) {
    case 'Put':
      return { valueRead: changes ? undefined : UNMATCHABLE_VALUE_SENTINEL, valueWritten: command.value }
    case 'Delete':
      return { valueRead: changes ? undefined : UNMATCHABLE_VALUE_SENTINEL, valueWritten: null }
    case 'Increment':
      // Its reply reveals neither value, which is why `PerKeyLinearizationSet` gives up on the key.
      return { valueRead: undefined, valueWritten: undefined }
    case 'Get':
      if (result === null) return { valueRead: undefined, valueWritten: undefined }
      return {
        valueRead: result.kind === 'Found' ? result.value : UNMATCHABLE_VALUE_SENTINEL,
        valueWritten: undefined,
      }
    case 'CompareAndSet': {
      // A compare-and-set that writes the expected value is just a read.
      if (changes) {
        const same = command.value === command.expected
        return { valueRead: command.expected, valueWritten: same ? undefined : command.value }
      }
      const mismatch = result.kind === 'Mismatch' && result.value !== command.expected
      return { valueRead: mismatch ? result.value : UNMATCHABLE_VALUE_SENTINEL, valueWritten: undefined }
    }
    default:
      return unreachable(command)
  }
}
