// What clients can ask of the cluster, what log entries contain, and the results that clients get back.

import { dequal } from 'dequal'
import { unreachable } from '../../base/assert.ts'
import type { ClientId, LogIndex, ServerId } from '../../base/ids.ts'
import { type Configuration, isSameConfiguration } from './configuration.ts'

/** An operation on the replicated key-value store. Keys and values are short strings. */
export type KeyValueCommand =
  | { readonly kind: 'Put'; readonly key: string; readonly value: string }
  | { readonly kind: 'Get'; readonly key: string }
  | { readonly kind: 'Delete'; readonly key: string }
  /** Adds 1 to the key's value. Unlike the other commands, it has a further effect each time it is repeated. */
  | { readonly kind: 'Increment'; readonly key: string }
  | {
      readonly kind: 'CompareAndSet'
      readonly key: string
      readonly expected: string
      readonly value: string
    }

/** A membership change, requested by an administrator (Thesis §4.1). */
export interface ChangeMembersCommand {
  readonly kind: 'ChangeMembers'
  readonly add: readonly ServerId[]
  readonly remove: readonly ServerId[]
}

/** A request to add a server as a permanent learner, or to make a learner a voter (Thesis §4.2.1). */
export interface LearnerCommand {
  readonly kind: 'AddLearner' | 'PromoteLearner'
  readonly server: ServerId
}

/** Why a leader refuses a membership change outright. */
export type MembershipRefusalReason =
  'NotOneAtATime' | 'NobodyLeft' | 'AlreadyVoter' | 'NotALearner' | 'LearnerUnresponsive' | 'LearnerBehind'

/** Any command that a client can send to the leader. */
export type ClientCommand =
  KeyValueCommand | ChangeMembersCommand | LearnerCommand | { readonly kind: 'OpenSession' }

/** Identifies a client request across retries. */
export interface RequestId {
  readonly client: ClientId
  /** The client's sequence number for this request, starting at 1. */
  readonly serial: number
  /** The session ID, which is the index of the entry that opened the session (Thesis §6.3), or `null` without one. */
  readonly session: LogIndex | null
  /**
   * The serial number of the client's oldest unanswered request. Servers may discard the results of older
   * requests (Thesis §6.3).
   */
  readonly firstOpen: number
}

/** The content of a log entry: a key-value command or one of Raft's internal entries. */
export type EntryPayload =
  | KeyValueCommand
  /** A new leader's first entry. Committing it also commits all earlier entries (§8). */
  | { readonly kind: 'NoOp' }
  /**
   * Opens a client session (Thesis §6.3). If more than `most` sessions are then open, the least recently used
   * ones are evicted.
   */
  | { readonly kind: 'OpenSession'; readonly most: number }
  /** The cluster's configuration from this entry on (§6). */
  | { readonly kind: 'Configuration'; readonly configuration: Configuration }
  /** A log entry imported from a recorded trace. `text` is its label, or empty if the trace records only terms. */
  | { readonly kind: 'Recorded'; readonly text: string }

/** The result that is returned to the client. `value` is `null` if the key does not exist. */
export type CommandResult =
  | { readonly kind: 'Done' }
  | { readonly kind: 'Found'; readonly value: string | null }
  /** A CompareAndSet changed nothing, because the key's `value` was not the expected one. */
  | { readonly kind: 'Mismatch'; readonly value: string | null }
  | { readonly kind: 'SessionOpened'; readonly session: LogIndex }
  /** The client's session has expired, so it is unknown whether an earlier attempt took effect (Thesis §6.3). */
  | { readonly kind: 'SessionExpired' }
  | { readonly kind: 'ChangeRefused'; readonly why: MembershipRefusalReason | 'NotCaughtUp' }

/** Whether the payload is a Put, Get, Delete, Increment or CompareAndSet. */
export const isKeyValueCommand = (payload: EntryPayload | ClientCommand): payload is KeyValueCommand =>
  payload.kind === 'Get' || isKeyValueWrite(payload)

/** Whether the payload is a key-value command that can change the store. */
export const isKeyValueWrite = (
  payload: EntryPayload | ClientCommand,
): payload is Exclude<KeyValueCommand, { kind: 'Get' }> =>
  payload.kind === 'Put' ||
  payload.kind === 'Delete' ||
  payload.kind === 'Increment' ||
  payload.kind === 'CompareAndSet'

/** Returns a value plus 1. An absent key, or a value that is not an integer, counts as 0. */
export const incrementValue = (value: string | null): string =>
  value !== null && /^-?\d+$/.test(value) ? String(BigInt(value) + 1n) : '1'

/** Compares two log entry payloads by value. */
export function isSamePayload(a: EntryPayload, b: EntryPayload): boolean {
  switch (a.kind) {
    case 'Put':
      return b.kind === 'Put' && a.key === b.key && a.value === b.value
    case 'Get':
    case 'Delete':
    case 'Increment':
      return b.kind === a.kind && a.key === b.key
    case 'CompareAndSet':
      return b.kind === 'CompareAndSet' && a.key === b.key && a.expected === b.expected && a.value === b.value
    case 'NoOp':
      return b.kind === 'NoOp'
    case 'OpenSession':
      return b.kind === 'OpenSession' && a.most === b.most
    case 'Configuration':
      return b.kind === 'Configuration' && isSameConfiguration(a.configuration, b.configuration)
    case 'Recorded':
      return b.kind === 'Recorded' && a.text === b.text
    default:
      return unreachable(a)
  }
}

type NumberedCommand = { readonly serial: number; readonly command: ClientCommand }

/** Whether one of a client's operations sends the same command as `earlier`, at a later time. */
export const isRetryOf = ({ serial, command }: NumberedCommand, earlier: NumberedCommand): boolean =>
  serial > earlier.serial && dequal(command, earlier.command)
