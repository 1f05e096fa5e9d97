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
  /** A server that is not the leader rejected a command. `leader` is `null` if it knows none. */
  | {
      readonly kind: 'CommandRedirected'
      readonly client: ClientId
      readonly leader: ServerId | null
      readonly command: ClientCommand
    }
  /**
   * The leader rejected a command because it is transferring leadership to server `to` (Thesis §3.10). The command is
   * not queued, so the client has to retry.
   */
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
      readonly skipReason: 'Repeated' | 'SessionExpired' | null
    }
  /**
   * A committed command changed nothing (Thesis §6.3).
   * - `Repeated`: it was applied before.
   * - `Closed`: it is a late copy of a request that its client no longer waits for. The session has discarded the
   *   results of such requests, so it cannot tell whether the command was applied before.
   * - `SessionExpired`: its session has ended.
   */
  | {
      readonly kind: 'CommandSkipped'
      readonly client: ClientId
      readonly index: LogIndex
      readonly serial: number
      readonly why: 'Repeated' | 'Closed' | 'SessionExpired'
    }
  | { readonly kind: 'SessionOpened'; readonly client: ClientId; readonly session: LogIndex }
  /** A session was evicted so that a new one could be opened. */
  | { readonly kind: 'SessionEnded'; readonly client: ClientId; readonly session: LogIndex }

/**
 * What a server can report about reads that bypass the log (Thesis §6.4). A read's readIndex is the log index up to
 * which entries must be applied before the read is answered.
 */
export type ReadOnlyQueryFact =
  /** The leader chose `index` as the readIndex, and began to confirm its leadership with heartbeats. */
  | {
      readonly kind: 'ReadStarted'
      readonly client: ClientId
      readonly key: string
      readonly index: LogIndex
      /** Present only during joint consensus, when majorities of both the old and the new voters must confirm (§6). */
      readonly askedOf?: 'Majorities'
      /** The follower that asked for the readIndex. Absent if the client asked the leader itself. */
      readonly follower?: ServerId
    }
  /** The leader keeps the read waiting until it has committed an entry in its `term`. */
  | { readonly kind: 'ReadHeld'; readonly client: ClientId; readonly key: string; readonly term: Term }
  /** The leader has no valid lease, so it has to confirm its leadership before it answers. */
  | { readonly kind: 'LeaseOver'; readonly client: ClientId; readonly key: string }
  | {
      readonly kind: 'ReadAnswered'
      readonly client: ClientId
      readonly key: string
      readonly value: string | null
      /** The server's lastApplied when it read the value. */
      readonly index: LogIndex
      /** How the server made sure that the value is not stale. */
      readonly method: ReadMethod
    }
  /** A leader stepped down and rejected its unanswered reads. */
  | { readonly kind: 'ReadsDropped'; readonly count: number }
  /** A follower asked the leader for a readIndex, in order to answer the client itself. */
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
  /** No read was waiting for this reply. */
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
  /** The leader confirmed its leadership with heartbeats. `heard` lists the other voters that replied. */
  | { readonly kind: 'readIndex'; readonly heard: readonly ServerId[] }
  /** The leader held a lease, with `left` microseconds remaining. */
  | { readonly kind: 'lease'; readonly left: Micros }
  /** A follower got a readIndex from the leader and applied its log that far. */
  | { readonly kind: 'follower'; readonly leader: ServerId; readonly readIndex: LogIndex }
