// The facts that the simulator reports, and the details that it adds to those of a Raft server (`ServerFact`).

import type { ClientId, LogIndex, Micros, NodeId, ServerId, Term } from '../../base/ids.ts'
import type { ServerFact } from '../../bugs/bugs.ts'
import type { ClientCommand, CommandResult, KeyValueCommand } from '../../raft/model/commands.ts'
import type { RemovedEntries } from '../../raft/model/log.ts'
import type { MessageKind } from '../../raft/model/messages.ts'
import type { EditFact, EditNoEffectReason } from './edit-facts.ts'
import type { NetworkLinkSettings, Settings } from './settings.ts'
import type { ClientPlace, Site } from './topology.ts'

/** What the simulator itself, as opposed to a Raft server, can report: faults, network events and client activity. */
export type SimulatorFact =
  /** A server crashed. `unwritten` counts the log entries lost from memory; it is `null` in imported traces. */
  | (RemovedEntries & {
      readonly kind: 'ServerCrashed'
      readonly server: ServerId
      /** The index of the last entry on the server's disk. */
      readonly lastIndex: LogIndex
      readonly unwritten: number | null
      /**
       * Set if the disk may lack the server's latest term, vote or log, due to an unfinished write, a disk
       * failure or a bug in persistence.
       */
      readonly diskIncomplete?: true
      /** Set if the crash erased changes in the page cache that the server had treated as durable. */
      readonly unsynced?: true
      /** Set if the server was a leader. */
      readonly wasLeader?: true
    })
  /** A disk write finished, and the `count` messages that were waiting for it were sent. */
  | { readonly kind: 'MessagesReleased'; readonly server: ServerId; readonly count: number }
  | { readonly kind: 'ServerRestarted'; readonly server: ServerId; readonly lastIndex: LogIndex }
  | { readonly kind: 'ServerPaused'; readonly server: ServerId }
  /** `waiting` is the number of messages that arrived during the pause. */
  | { readonly kind: 'ServerResumed'; readonly server: ServerId; readonly waiting: number }
  /** The network was split into `groups`, which together contain every server. */
  | { readonly kind: 'Partitioned'; readonly groups: readonly (readonly ServerId[])[] }
  | { readonly kind: 'Isolated'; readonly server: ServerId }
  | { readonly kind: 'LinkCut'; readonly from: ServerId; readonly to: ServerId }
  | { readonly kind: 'LinkRestored'; readonly from: ServerId; readonly to: ServerId }
  | { readonly kind: 'Healed' }
  | EnvironmentChangeFact
  | SiteFact
  | EditFact
  | MessageFact
  | ClientSideFact
  /**
   * A command that its client sent only once, without retries, will never take effect: no server has its entry any
   * more, and the committed log rules that entry out. `index` and `term` identify the entry. The client does not know.
   */
  | {
      readonly kind: 'CommandLost'
      readonly client: ClientId
      readonly serial: number
      readonly command: ClientCommand
      readonly index: LogIndex
      readonly term: Term
      /** Set if the user has also sent an equal command that is not lost, as with *Retry*. */
      readonly hasOtherAttempt?: true
    }
  /**
   * A write has been committed again at `index`, because its request was repeated (§8). `copyCount` includes this
   * entry. A session keeps the write from being applied again (Thesis §6.3).
   */
  | {
      readonly kind: 'CommandDuplicated'
      readonly client: ClientId
      readonly command: ClientCommand
      readonly index: LogIndex
      readonly copyCount: number
      readonly hasSession: boolean
    }
  /** The votes of a term are cast, and no candidate has the `needed` number (§5.2). `tallies` are in ID order. */
  | {
      readonly kind: 'VoteSplit'
      readonly term: Term
      readonly tallies: readonly { readonly candidate: ServerId; readonly votes: number }[]
      readonly needed: number
    }
  | CombinedFact
  | OutcomeFact
  /** An intervention had no effect, for example because an earlier part of the script was edited. */
  | { readonly kind: 'NothingToDo'; readonly why: InterventionNoEffectReason }
  /** The run halted because too many messages were undelivered. */
  | { readonly kind: 'TooManyMessages'; readonly limit: number }
  /** The run halted because it had too many events, log entries, commands or terms. */
  | {
      readonly kind: 'TooLong'
      readonly what: 'events' | 'entries' | 'commands' | 'terms'
      readonly limit: number
    }

/** Says what became of one of the user's actions. The recorder observes it, so the simulator does not emit it. */
export type OutcomeFact =
  /** A request that is sent only once did not reach its server. */
  | {
      readonly kind: 'RequestLost'
      readonly client: ClientId
      readonly server: ServerId
      readonly command: ClientCommand
      readonly why: Exclude<MessageLossReason, 'Dropped'>
    }
  /** A delayed message or a duplicate has arrived. `outdated` names a field that its recipient is already past. */
  | {
      readonly kind: 'MessageArrived'
      readonly server: ServerId
      readonly from: NodeId
      readonly message: MessageKind
      readonly isCopy: boolean
      readonly outdated: 'term' | 'leaderCommit' | null
    }
  /** An AppendEntries arrived before an edited election timer ran out. */
  | { readonly kind: 'EditedTimerReset'; readonly server: ServerId; readonly leader: ServerId }

/**
 * Sums up several facts of one instant, so that a caption names all of an action such as *Crash all servers*. The
 * simulator emits only the individual facts.
 */
export type CombinedFact =
  /**
   * Several servers crashed. Those in `unwritten` lost entries that were on their way to disk, and those in `unsynced`
   * lost changes in the page cache.
   */
  | {
      readonly kind: 'ServersCrashed'
      readonly servers: readonly ServerId[]
      readonly unwritten: readonly ServerId[]
      readonly unsynced: readonly ServerId[]
    }
  | { readonly kind: 'ServersRestarted'; readonly servers: readonly ServerId[] }
  | { readonly kind: 'ServersAdded'; readonly servers: readonly ServerId[] }
  | { readonly kind: 'TimersEdited'; readonly servers: readonly ServerId[]; readonly remaining: Micros }
  /** Both directions of a link were set. `forward` means cut from `from` to `to`, and repaired the other way. */
  | {
      readonly kind: 'LinkSetBothWays'
      readonly from: ServerId
      readonly to: ServerId
      readonly cut: 'both' | 'forward' | 'none'
    }
  /** The links of more than one pair of servers were cut or restored. Each is `[from, to]`, in ID order. */
  | {
      readonly kind: 'LinksSet'
      readonly cut: readonly (readonly [ServerId, ServerId])[]
      readonly restored: readonly (readonly [ServerId, ServerId])[]
    }
  /** The links of more than one pair of servers were given settings. Each is `[from, to]`, in ID order. */
  | {
      readonly kind: 'LinksChanged'
      readonly links: readonly (readonly [ServerId, ServerId])[]
      /** Absent if they are not the same for all. */
      readonly settings?: NetworkLinkSettings | null
    }
  /** Both directions of a link were given settings. */
  | {
      readonly kind: 'LinkChangedBothWays'
      readonly from: ServerId
      readonly to: ServerId
      readonly settings: NetworkLinkSettings | null
      /** The settings from `to` to `from`. Absent if they are the same. */
      readonly reverse?: NetworkLinkSettings | null
    }

/** Reports a change to the cluster's environment: its settings, links, clocks, disks or number of servers. */
export type EnvironmentChangeFact =
  /** The server lost persisted state, which Raft assumes never happens. */
  | (RemovedEntries & {
      readonly kind: 'StorageLost'
      readonly server: ServerId
      readonly what: 'vote' | 'disk'
    })
  /** The server lost the entries `first` through `last`, although they were on its disk. */
  | (RemovedEntries & {
      readonly kind: 'LogTailLost'
      readonly server: ServerId
      readonly first: LogIndex
      readonly last: LogIndex
    })
  | { readonly kind: 'DiskStalled'; readonly server: ServerId; readonly duration: Micros }
  | { readonly kind: 'DiskRecovered'; readonly server: ServerId }
  /** The operating system wrote the unsynced log, which ends at index `upTo`, to disk. */
  | { readonly kind: 'CacheFlushed'; readonly server: ServerId; readonly upTo: LogIndex }
  /** A new server starts, empty and outside the configuration. */
  | { readonly kind: 'ServerAdded'; readonly server: ServerId }
  /** An operator made `voters` the whole configuration. They continue from the log of `server`. */
  | {
      readonly kind: 'ConfigurationForced'
      readonly server: ServerId
      readonly voters: readonly ServerId[]
      /** The committed entries that this log lacks, or `null` if it has them all. */
      readonly lost: MissingCommittedEntries | null
    }
  | { readonly kind: 'DiskChanged'; readonly server: ServerId; readonly latency: Micros | null }
  /** `rate` is the clock's new speed in thousandths, so 1000 is normal. */
  | { readonly kind: 'ClockChanged'; readonly server: ServerId; readonly rate: number }
  | { readonly kind: 'SettingsChanged'; readonly settings: Partial<Settings> }
  | {
      readonly kind: 'LinkChanged'
      readonly from: ServerId
      readonly to: ServerId
      readonly settings: NetworkLinkSettings | null
    }

/** Reports a change to the sites, the failure or recovery of a whole site, or a client's new place. */
export type SiteFact =
  | { readonly kind: 'SitesChanged'; readonly sites: readonly Site[] }
  | { readonly kind: 'ServerPlaced'; readonly server: ServerId; readonly site: string }
  | {
      readonly kind: 'SiteLatencyChanged'
      readonly site: string
      readonly other: string
      readonly latency: Micros
    }
  /** `servers` are those that crashed; the site's other servers were already down. */
  | { readonly kind: 'SiteCrashed'; readonly site: string; readonly servers: readonly ServerId[] }
  | { readonly kind: 'SiteRestarted'; readonly site: string; readonly servers: readonly ServerId[] }
  | { readonly kind: 'SiteDisconnected'; readonly site: string }
  | { readonly kind: 'SiteReconnected'; readonly site: string }
  | { readonly kind: 'ClientPlaced'; readonly client: ClientId; readonly place: ClientPlace | null }

/** The committed entries that a log lacks, which are all those from `first` through `last`. */
export interface MissingCommittedEntries {
  readonly first: LogIndex
  readonly last: LogIndex
  /**
   * For each key whose latest acknowledged write is among these entries, that write, in log order. `command`
   * is `null` if no server's log has the entry any longer.
   */
  readonly writes: readonly {
    readonly index: LogIndex
    readonly key: string
    readonly command: KeyValueCommand | null
  }[]
}

/** Why an intervention had no effect, such as crashing a server that is already down. */
export type InterventionNoEffectReason =
  | EditNoEffectReason
  | { readonly kind: 'ServerDown'; readonly server: ServerId }
  | { readonly kind: 'ServerUp'; readonly server: ServerId }
  | { readonly kind: 'ServerNotPaused'; readonly server: ServerId }
  | { readonly kind: 'ServerPaused'; readonly server: ServerId }
  | { readonly kind: 'DiskNotStalled'; readonly server: ServerId }
  | { readonly kind: 'NoEntriesOnDisk'; readonly server: ServerId }
  | { readonly kind: 'NotLeader'; readonly server: ServerId }
  | { readonly kind: 'NothingUnanswered'; readonly server: ServerId; readonly peer: ServerId }
  | { readonly kind: 'NoSuchServer'; readonly server: ServerId }
  | {
      readonly kind: 'NoSuchSite' | 'SiteDown' | 'SiteUp' | 'SiteDisconnected' | 'SiteConnected'
      readonly site: string
    }
  | { readonly kind: 'NoSuchMessage'; readonly from: NodeId; readonly to: NodeId }
  | { readonly kind: 'NoSuchCommand'; readonly client: ClientId }
  | { readonly kind: 'EnoughCopies'; readonly from: NodeId; readonly to: NodeId; readonly limit: number }

/**
 * Why a message was not delivered: random `Loss`, a `Cut` link, or an intervention that `Dropped` it. With `ServerDown`
 * it arrived at a crashed server, and with `ServerCrashed` it was waiting at a paused server that then crashed.
 */
export type MessageLossReason = 'Loss' | 'Cut' | 'ServerDown' | 'Dropped' | 'ServerCrashed'

/** Reports that a message was lost, held, delayed, duplicated or delivered early. */
export type MessageFact = {
  readonly from: NodeId
  readonly to: NodeId
  readonly message: MessageKind
} & (
  | { readonly kind: 'MessageLost'; readonly why: MessageLossReason }
  /** The recipient is paused, so the message waits in its inbox. */
  | { readonly kind: 'MessageHeld' }
  /** `copy` is that of the message's ID. It is absent for the original. */
  | { readonly kind: 'MessageDelayed'; readonly by: Micros; readonly copy?: number }
  /** `byHand` is true if an intervention made the copy, and false if the network did so at random. */
  | { readonly kind: 'MessageDuplicated'; readonly byHand: boolean }
  /** The message arrives `by` µs sooner, or immediately if there is no `by`. */
  | { readonly kind: 'MessageExpedited'; readonly by?: Micros }
)

/** What a simulated client can report about its requests, retries and results. */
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
  | { readonly kind: 'ClientRedirected'; readonly server: ServerId; readonly leader: ServerId }
  /**
   * The client ignored a redirect to a leader that it has already tried twice. `next` is the server it tries
   * instead.
   */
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
  /** `wasRetried` is set if the user has sent the command again, so that only an earlier attempt ends. */
  | { readonly kind: 'ClientGaveUp'; readonly waited: Micros; readonly wasRetried?: true }
  | {
      readonly kind: 'ClientAnswered'
      readonly server: ServerId
      readonly result: CommandResult
      readonly took: Micros
      /** Whether the value in the result was known to have been replaced before the command was sent. */
      readonly stale: boolean
      /** Set if that was known only from an earlier read, and not from an acknowledged write. */
      readonly newerValueWasRead?: true
    }

/**
 * Details that the simulator adds to a server's report because the server cannot know them, such as whether
 * another server has lost data. Imported traces have only `committedBefore` and `catchUp`.
 */
export interface FactAnnotations {
  /** The recipients whose messages are held until the sender's disk write finishes. Never empty. */
  readonly heldFor?: readonly ServerId[]
  /** The leader's matchIndex for the follower. Set only if it covers entries that the follower has since lost. */
  readonly staleMatchIndex?: LogIndex
  /**
   * Set if the run has had an edit that Raft does not tolerate, so the usual explanation of this fact may not apply.
   * A matchIndex may be wrong, a log's terms may be out of order, and entries with the same index and term may differ.
   */
  readonly afterEdit?: true
  /**
   * Set if logs differ where Raft expects them to match: a follower accepted a request although it lacks the leader's
   * entry at the checked index, or a different command may have been committed at index `committedBefore`.
   */
  readonly logsDiffer?: true
  /** The servers that acknowledged the log entry but have since lost it. Never empty. */
  readonly lostBy?: readonly ServerId[]
  /**
   * Set along with `staleMatchIndex` or `lostBy` if the leader's matchIndex may simply be wrong. The follower may then
   * never have had the entry, rather than have lost it.
   */
  readonly isMiscounted?: true
  /**
   * Set if this leader is waiting to commit something that is in fact committed already: an entry from an earlier term
   * (§5.4.2), the entries before its no-op, or the previous membership change.
   */
  readonly alreadyCommitted?: true
  /** In a `Committed` fact, the last of its entries that was committed already, though this leader did not know it. */
  readonly committedBefore?: LogIndex
  /**
   * In a `Committed` fact that includes a command from the user, the newly committed commands, apart from those of the
   * automatic workload. Never empty.
   */
  readonly commands?: readonly KeyValueCommand[]
  /** Set if a follower appends entries that it had missed. With `partial`, it still lacks some of them. */
  readonly catchUp?: 'partial' | 'complete'
  /**
   * The recipients for whom a retry or a repeated vote makes up for a message that an intervention dropped. Never
   * empty. It is added when the fact is recorded, so a direct observer of the simulation does not see it.
   */
  readonly afterDrop?: readonly ServerId[]
  /** Set if the first erased entry was on a majority without being committed (Figure 8). Also added when recorded. */
  readonly wasOnMajority?: true
  /** Set if the server that grants a vote may have forgotten an earlier vote in the same term. */
  readonly mayHaveVoted?: true
  /** Set if a server's invariant failed after the run had broken this assumption. */
  readonly brokenAssumption?: BrokenAssumption
}

/** A way in which something outside the servers can break Raft's assumptions. */
export type BrokenAssumption = 'DataLoss' | 'ForcedConfiguration' | 'UnsafeEdit'

/**
 * A structured record of something that happened during an event, reported by a Raft server or by the simulator. One
 * event can have several. Captions, the event log and the timeline are all written from facts.
 */
export type Fact = (ServerFact & FactAnnotations) | SimulatorFact
/** The name of a fact type, such as `'BecameLeader'`. */
export type FactKind = Fact['kind']
/** Narrows the `Fact` union to the given kinds. */
export type FactOfKind<Kind extends FactKind> = Extract<Fact, { kind: Kind }>

/** Whether a fact reports that an entry was committed for the first time. */
export const isNewCommit = (fact: Fact): boolean =>
  fact.kind === 'Committed' && fact.committedBefore !== fact.last

/** Whether a fact reports that a server lost the end of a log that it had treated as durable. */
export const isLogTailLoss = (fact: Fact): boolean =>
  fact.kind === 'LogTailLost' || (fact.kind === 'ServerCrashed' && fact.unsynced === true)

/** Whether a fact reports an election or pre-vote that started because an intervention fired the timer. */
export const isForcedTimeout = (fact: Fact): boolean =>
  (fact.kind === 'BecameCandidate' && fact.why === 'Forced') ||
  (fact.kind === 'PreVoteStarted' && fact.forced)

/** Whether a fact reports that a leader added an entry to its own log. */
export const isLeaderAppend = (fact: Fact) =>
  fact.kind === 'CommandAppended' ||
  fact.kind === 'NoOpAppended' ||
  fact.kind === 'ConfigurationAppended' ||
  fact.kind === 'EntryAdded'
