// Describes clients' operations for the linearizability checker. To the checker, an operation is a read of one key, a
// write, or both.

import { unreachable } from '../../base/assert.ts'
import type { ClientId, Micros } from '../../base/ids.ts'
import type { CommandResult, KeyValueCommand } from '../../raft/model/commands.ts'

/** The value of one key in the store, or `null` if the key is absent. */
export type StoredKeyValue = string | null

/** When a client operation was invoked or answered. */
export interface ClientOperationTimestamp {
  /** The sequence number among all invocations and responses. Unlike `event` and `at`, it has no ties. */
  readonly place: number
  /** The index of the simulation event. */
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
  /** The client's sequence number for the command. */
  readonly serial: number
  readonly command: KeyValueCommand
  readonly invoked: ClientOperationTimestamp
  readonly answered: (ClientOperationTimestamp & { readonly result: CommandResult }) | null
}

/**
 * The value "read" by an operation whose response no state of the key could explain, such as a put that reports a
 * mismatch. It differs from every real value, so no order of operations can satisfy that read.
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
  const hasSucceeded = result === null || result.kind === 'Done'
  switch (command.kind) {
    case 'Put':
      return { valueRead: hasSucceeded ? undefined : UNMATCHABLE_VALUE_SENTINEL, valueWritten: command.value }
    case 'Delete':
      return { valueRead: hasSucceeded ? undefined : UNMATCHABLE_VALUE_SENTINEL, valueWritten: null }
    case 'Increment':
      // An increment's reply reveals neither value, so the checker gives up on a key that is incremented.
      return { valueRead: undefined, valueWritten: undefined }
    case 'Get':
      if (result === null) return { valueRead: undefined, valueWritten: undefined }
      return {
        valueRead: result.kind === 'Found' ? result.value : UNMATCHABLE_VALUE_SENTINEL,
        valueWritten: undefined,
      }
    case 'CompareAndSet': {
      if (hasSucceeded) {
        // A compare-and-set that writes the expected value is just a read.
        const writesExpectedValue = command.value === command.expected
        return { valueRead: command.expected, valueWritten: writesExpectedValue ? undefined : command.value }
      }
      // A failed compare-and-set reads the value that it reports, which cannot be the expected one.
      const isValidMismatch = result.kind === 'Mismatch' && result.value !== command.expected
      return {
        valueRead: isValidMismatch ? result.value : UNMATCHABLE_VALUE_SENTINEL,
        valueWritten: undefined,
      }
    }
    default:
      return unreachable(command)
  }
}
