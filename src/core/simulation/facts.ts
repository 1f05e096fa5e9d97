import type { ClientId, LogIndex, Micros, NodeId, ServerId } from '../base/ids.ts'
import type { ClientCommand, CommandResult } from '../raft/model/commands.ts'
import type { RaftFact } from '../raft/model/facts.ts'
import type { MessageKind } from '../raft/model/messages.ts'
import type { LinkSettings, Settings } from './settings.ts'

/** Facts reported by the simulator rather than by a Raft server: faults, network events and client activity. */
export type WorldFact =
  /**
   * `unwritten` counts the entries lost from memory. It is `null` in imported traces, which do not record
   * disks.
   */
  | {
      readonly kind: 'ServerCrashed'
      readonly server: ServerId
      readonly lastIndex: LogIndex
      readonly unwritten: number | null
      /**
       * The disk may not have the server's latest term, vote and log: a write was in progress, or the disk
       * fails.
       */
      readonly diskIncomplete?: true
    }
  /** A write has finished, and `count` messages that were waiting for it leave. */
  | { readonly kind: 'MessagesReleased'; readonly server: ServerId; readonly count: number }
  | { readonly kind: 'ServerRestarted'; readonly server: ServerId; readonly lastIndex: LogIndex }
  | { readonly kind: 'ServerPaused'; readonly server: ServerId }
  | { readonly kind: 'ServerResumed'; readonly server: ServerId; readonly waiting: number }
  /** Every server is in one of the groups. */
  | { readonly kind: 'Partitioned'; readonly groups: readonly (readonly ServerId[])[] }
  | { readonly kind: 'Isolated'; readonly server: ServerId }
  | { readonly kind: 'LinkCut'; readonly from: ServerId; readonly to: ServerId }
  | { readonly kind: 'LinkMended'; readonly from: ServerId; readonly to: ServerId }
  | { readonly kind: 'Healed' }
  | SettingsFact
  | MessageFact
  | ClientSideFact
  /** An intervention had no effect, for example because an earlier part of the script was edited. */
  | { readonly kind: 'NothingToDo'; readonly why: NoEffectReason }
  /** The run halted because more than `most` messages were in flight. */
  | { readonly kind: 'TooManyMessages'; readonly most: number }
  /** The run halted because the counter named by `what` reached its limit, `most`. */
  | {
      readonly kind: 'TooLong'
      readonly what: 'events' | 'entries' | 'commands' | 'terms'
      readonly most: number
    }

/** Facts about changes to the environment: settings, links, clocks, disks and added servers. */
export type SettingsFact =
  /** The server lost persisted state, which Raft assumes never happens. */
  | { readonly kind: 'StorageLost'; readonly server: ServerId; readonly what: 'vote' | 'disk' }
  /** A new server starts, empty and outside the configuration. */
  | { readonly kind: 'ServerAdded'; readonly server: ServerId }
  | { readonly kind: 'DiskChanged'; readonly server: ServerId; readonly latency: Micros | null }
  | { readonly kind: 'ClockChanged'; readonly server: ServerId; readonly rate: number }
  | { readonly kind: 'SettingsChanged'; readonly settings: Partial<Settings> }
  | {
      readonly kind: 'LinkChanged'
      readonly from: ServerId
      readonly to: ServerId
      readonly settings: LinkSettings | null
    }

/** Why an intervention had no effect, such as crashing a server that is already down. */
export type NoEffectReason =
  | { readonly kind: 'ServerDown'; readonly server: ServerId }
  | { readonly kind: 'ServerUp'; readonly server: ServerId }
  | { readonly kind: 'ServerNotPaused'; readonly server: ServerId }
  | { readonly kind: 'ServerPaused'; readonly server: ServerId }
  | { readonly kind: 'NotLeader'; readonly server: ServerId }
  | { readonly kind: 'NothingUnanswered'; readonly server: ServerId; readonly peer: ServerId }
  | { readonly kind: 'NoSuchServer'; readonly server: ServerId }
  | { readonly kind: 'NoSuchMessage'; readonly from: NodeId; readonly to: NodeId }
  | { readonly kind: 'NoSuchCommand'; readonly client: ClientId }
  | { readonly kind: 'EnoughCopies'; readonly from: NodeId; readonly to: NodeId; readonly most: number }

/** Why a message was not delivered. `Loss` is random loss, and `Dropped` is an intervention. */
export type MessageLossReason = 'Loss' | 'Cut' | 'ServerDown' | 'Dropped' | 'ServerCrashed'

/** Facts about a message being lost, held, delayed, duplicated or delivered early. */
export type MessageFact = {
  readonly from: NodeId
  readonly to: NodeId
  readonly message: MessageKind
} & (
  | { readonly kind: 'MessageLost'; readonly why: MessageLossReason }
  | { readonly kind: 'MessageHeld' }
  | { readonly kind: 'MessageDelayed'; readonly by: Micros }
  | { readonly kind: 'MessageDuplicated'; readonly byHand: boolean }
  | { readonly kind: 'MessageHurried' }
)

/** Facts that a simulated client reports about its requests, retries and results. */
export type ClientSideFact =
  | (ClientCommandFact & { readonly client: ClientId; readonly command: ClientCommand })
  | {
      readonly kind: 'ClientReplyIgnored'
      readonly client: ClientId
      readonly serial: number
      readonly server: ServerId
    }

type ClientCommandFact =
  | { readonly kind: 'ClientSent'; readonly server: ServerId; readonly attempt: number }
  | { readonly kind: 'ClientSentOn'; readonly server: ServerId; readonly leader: ServerId }
  /** `server` named `leader`, which the client has already tried twice. It tries `next` instead. */
  | {
      readonly kind: 'ClientIgnoredRedirect'
      readonly server: ServerId
      readonly leader: ServerId
      readonly next: ServerId
    }
  | { readonly kind: 'ClientToldNoLeader'; readonly server: ServerId }
  /** The server is the leader but cannot accept the request yet (Thesis §3.10, Thesis §4.1). */
  | { readonly kind: 'ClientToldToWait'; readonly server: ServerId }
  /** The client must open a session before it sends the command (Thesis §6.3). */
  | { readonly kind: 'ClientNeedsSession' }
  /** The session has expired, so it is unknown whether the command took effect (Thesis §6.3). */
  | { readonly kind: 'ClientLostSession'; readonly server: ServerId }
  | { readonly kind: 'ClientTimedOut'; readonly server: ServerId; readonly waited: Micros }
  | { readonly kind: 'ClientGaveUp'; readonly waited: Micros }
  | {
      readonly kind: 'ClientAnswered'
      readonly server: ServerId
      readonly result: CommandResult
      readonly took: Micros
      /** Whether a read missed a write that had been acknowledged before the read was sent. */
      readonly stale: boolean
    }

/** What the simulator knows about a server's fact and the server does not. Absent from recorded traces. */
export interface FactAnnotations {
  /** The messages to these servers have not left: they are waiting for the sender's disk. Never empty. */
  readonly heldFor?: readonly ServerId[]
  /** The leader's matchIndex for the follower, if it counts entries that the follower has lost. */
  readonly staleMatchIndex?: LogIndex
  /** These servers acknowledged the entry but no longer have it. Never empty. */
  readonly lostBy?: readonly ServerId[]
  /** Another leader has committed the entry. */
  readonly alreadyCommitted?: true
  /** The server may have forgotten an earlier vote in this term. */
  readonly mayHaveVoted?: true
}

/** A structured record of something that happened in a run, reported by a Raft server or by the simulator. */
export type Fact = (RaftFact & FactAnnotations) | WorldFact
/** The name of a fact type, such as `'BecameLeader'`. */
export type FactKind = Fact['kind']
