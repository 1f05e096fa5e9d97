import { unreachable } from '../base/assert.ts'
import type { ClientId, LogIndex, ServerId } from '../base/ids.ts'
import { type Configuration, isSameConfiguration } from './configuration.ts'

/** What clients ask of the replicated key-value store (§8). A key or value is a short string. */
export type KeyValueCommand =
  | { readonly kind: 'Put'; readonly key: string; readonly value: string }
  | { readonly kind: 'Get'; readonly key: string }
  | { readonly kind: 'Delete'; readonly key: string }
  | {
      readonly kind: 'CompareAndSet'
      readonly key: string
      readonly expected: string
      readonly value: string
    }

/** A membership change, requested by an administrator (D 4.1). */
export interface ChangeMembersCommand {
  readonly kind: 'ChangeMembers'
  readonly add: readonly ServerId[]
  readonly remove: readonly ServerId[]
}

/** Everything a client can ask of a leader. */
export type ClientCommand = KeyValueCommand | ChangeMembersCommand | { readonly kind: 'OpenSession' }

/** Names a client's request, whichever retry brought it. */
export interface RequestId {
  readonly client: ClientId
  /** Counts the client's requests. */
  readonly serial: number
  /** The session it belongs to, by the index of the entry that opened it (D 6.3); `null` outside sessions. */
  readonly session: LogIndex | null
  /** The client's first unanswered request: answers to earlier ones can be forgotten (D 6.3). */
  readonly firstOpen: number
}

/** Everything a log entry can carry. */
export type EntryPayload =
  | KeyValueCommand
  /** A leader's first entry, which tells it what is committed (§8). */
  | { readonly kind: 'NoOp' }
  /** Opens a client's session. If there are more than `most`, the least recently used one ends (D 6.3). */
  | { readonly kind: 'OpenSession'; readonly most: number }
  /** The cluster's configuration from this entry on (§6). */
  | { readonly kind: 'Configuration'; readonly configuration: Configuration }
  /** What the trace of another program says of an entry; empty if it gives only terms. */
  | { readonly kind: 'Recorded'; readonly text: string }

/** The state machine's answer. `value` is `null` if the key does not exist. */
export type CommandResult =
  | { readonly kind: 'Done' }
  | { readonly kind: 'Found'; readonly value: string | null }
  | { readonly kind: 'Mismatch'; readonly value: string | null }
  | { readonly kind: 'SessionOpened'; readonly session: LogIndex }
  /** The session is unknown, so an earlier attempt may have taken effect or not (D 6.3). */
  | { readonly kind: 'SessionExpired' }
  /** The membership change was refused. */
  | { readonly kind: 'ChangeRefused'; readonly why: 'NotOneAtATime' | 'NobodyLeft' | 'NotCaughtUp' }

export const isKeyValueCommand = (payload: EntryPayload | ClientCommand): payload is KeyValueCommand =>
  payload.kind === 'Put' ||
  payload.kind === 'Get' ||
  payload.kind === 'Delete' ||
  payload.kind === 'CompareAndSet'

export function isSamePayload(a: EntryPayload, b: EntryPayload): boolean {
  switch (a.kind) {
    case 'Put':
      return b.kind === 'Put' && a.key === b.key && a.value === b.value
    case 'Get':
    case 'Delete':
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
