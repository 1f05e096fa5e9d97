import type { ClientId, LogIndex, Micros, ServerId, Term } from '../../base/ids.ts'
import type { ClientCommand, CommandResult } from './commands.ts'

/** What a server can report about handling client commands and sessions (§8, Thesis §6.3). */
export type CommandHandlingFact =
  | {
      readonly kind: 'CommandAppended'
      readonly client: ClientId
      readonly index: LogIndex
      readonly term: Term
      readonly command: ClientCommand
    }
  | {
      readonly kind: 'CommandRedirected'
      readonly client: ClientId
      readonly leader: ServerId | null
      readonly command: ClientCommand
    }
  /** The leader rejected a command because it is transferring leadership to server `to` (Thesis §3.10). */
  | {
      readonly kind: 'CommandHeldOff'
      readonly client: ClientId
      readonly to: ServerId
      readonly command: ClientCommand
    }
  | {
      readonly kind: 'CommandAnswered'
      readonly client: ClientId
      readonly index: LogIndex
      readonly command: ClientCommand
      readonly result: CommandResult
      /** Why the command was not applied; `null` if it was. */
      readonly skipped: 'Repeated' | 'SessionExpired' | null
    }
  /**
   * The command changed nothing (Thesis §6.3): it was applied before, its session has ended, or it is `Closed`,
   * which means that the client has had the reply or given up, and the session has forgotten which.
   */
  | {
      readonly kind: 'CommandSkipped'
      readonly client: ClientId
      readonly index: LogIndex
      readonly serial: number
      readonly why: 'Repeated' | 'Closed' | 'SessionExpired'
    }
  | { readonly kind: 'SessionOpened'; readonly client: ClientId; readonly session: LogIndex }
  | { readonly kind: 'SessionEnded'; readonly client: ClientId; readonly session: LogIndex }

/**
 * What a server can report about reads that bypass the log (Thesis §6.4). Such a read reflects all entries up
 * to `index`.
 */
export type ReadOnlyQueryFact =
  | {
      readonly kind: 'ReadStarted'
      readonly client: ClientId
      readonly key: string
      readonly index: LogIndex
      /** Set if the two majorities of joint consensus must confirm that the server is still the leader (§6). */
      readonly askedOf?: 'Majorities'
      /** The follower that asked for the readIndex. Absent if the client asked the leader itself. */
      readonly follower?: ServerId
    }
  | { readonly kind: 'ReadHeld'; readonly client: ClientId; readonly key: string; readonly term: Term }
  | { readonly kind: 'LeaseOver'; readonly client: ClientId; readonly key: string }
  | {
      readonly kind: 'ReadAnswered'
      readonly client: ClientId
      readonly key: string
      readonly value: string | null
      readonly index: LogIndex
      readonly way: ReadMethod
    }
  | { readonly kind: 'ReadsDropped'; readonly count: number }
  | {
      readonly kind: 'ReadIndexRequested'
      readonly client: ClientId
      readonly key: string
      readonly leader: ServerId
    }
  | {
      readonly kind: 'ReadIndexGranted'
      readonly follower: ServerId
      readonly index: LogIndex
      readonly byLease: boolean
      /** The other voters that confirmed the leadership. Absent if the leader did not ask them. */
      readonly heard?: readonly ServerId[]
    }
  | {
      readonly kind: 'ReadIndexRefused'
      readonly follower: ServerId
      readonly why: 'NotLeader' | 'StaleTerm'
    }
  | { readonly kind: 'ReadIndexReplyIgnored'; readonly leader: ServerId }
  /** A follower has the readIndex, `index`, but has not applied that entry yet. */
  | {
      readonly kind: 'FollowerReadWaiting'
      readonly client: ClientId
      readonly key: string
      readonly index: LogIndex
      readonly lastApplied: LogIndex
    }
  /** A follower told the client to retry, because it no longer expects a readIndex from `leader`. */
  | {
      readonly kind: 'FollowerReadFailed'
      readonly client: ClientId
      readonly key: string
      readonly leader: ServerId
    }

/** How a server made sure that the value it read is not stale. */
export type ReadMethod =
  | { readonly kind: 'readIndex'; readonly heard: readonly ServerId[] }
  | { readonly kind: 'lease'; readonly left: Micros }
  | { readonly kind: 'follower'; readonly leader: ServerId; readonly readIndex: LogIndex }
