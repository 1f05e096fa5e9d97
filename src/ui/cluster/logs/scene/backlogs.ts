// Distinguishes a follower that is catching up from one that merely lags. The logs picture highlights
// catching up as a repair. Under load, however, every follower lags and most requests carry several entries,
// which is ordinary replication. A follower is catching up only if it receives its *backlog*: the entries
// that were appended before it came back in touch with a leader. If catching up takes several requests, the
// entries that are appended meanwhile join the backlog.

import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Frame } from '#engine/protocol/protocol.ts'

/** Whether a fact reports that messages can reach some server again. */
export const isReconnection = ({ kind }: FactRecord['fact']): boolean =>
  kind === 'Healed' ||
  kind === 'LinkRestored' ||
  kind === 'ServerRestarted' ||
  kind === 'ServerResumed' ||
  kind === 'SiteReconnected'

/** Whether a fact reports that a leader added an entry to its own log. */
export const isLeaderAppend = (fact: FactRecord['fact']) =>
  fact.kind === 'CommandAppended' ||
  fact.kind === 'NoOpAppended' ||
  fact.kind === 'ConfigurationAppended' ||
  fact.kind === 'EntryAdded'

/** Tracks each follower's backlog. Pass it a run's facts (records of what happened) in order, through `note`. */
export class Backlogs {
  private readonly frame: Frame
  /**
   * By server, the index of the event in which it came back in touch or last made progress in catching up.
   * Entries appended before that event are its backlog. A server that has caught up is absent.
   */
  private readonly backlogCutoffs = new Map<number, number>()
  /** The servers whose catch-up is known to be under way. */
  private readonly catchingUp = new Set<number>()
  /** By log index, the last event in which a leader appended an entry there. */
  private readonly appendEvents = new Map<number, number>()

  constructor(frame: Frame) {
    this.frame = frame
  }

  /** Whether the entry at `index` is part of a server's backlog. */
  hasMissed(server: number, index: number): boolean {
    const cutoffEvent = this.backlogCutoffs.get(server)
    if (cutoffEvent === undefined) return false
    const appendEvent = this.appendEvents.get(index)
    // If `note` has not seen the entry being appended, that happened before the first fact, and so before the cutoff.
    return appendEvent === undefined || appendEvent < cutoffEvent
  }

  /**
   * Whether receiving the entries from `first` to `last` would count as catching up. A single missed entry
   * counts only if a catch-up is already under way.
   */
  isCatchUp(server: number, first: number, last: number): boolean {
    if (last < first || !this.hasMissed(server, first)) return false
    return last > first || this.catchingUp.has(server)
  }

  /**
   * Takes the next fact into account.
   * @param isRepairProgress Whether the caller counts the fact as part of a log repair. The caller decides that from
   * the earlier facts, with the help of this class.
   */
  note({ fact, event }: FactRecord, isRepairProgress: boolean): void {
    const { servers, settings } = this.frame
    if (isLeaderAppend(fact)) {
      this.appendEvents.set(fact.index, event)
      return
    }
    if (isReconnection(fact) || fact.kind === 'BecameLeader' || fact.kind === 'ServerAdded') {
      for (const { id } of servers) if (mayReconnect(fact, id)) this.backlogCutoffs.set(id, event)
      return
    }
    if (fact.kind === 'EntriesAppended') {
      const newEntryCount = fact.last - fact.first + 1
      const alreadyStoredCount = fact.known ?? 0
      // After a request with as many entries as one can carry, more of the backlog may follow.
      const wasRequestFull = newEntryCount + alreadyStoredCount >= settings.maxEntries
      if (isRepairProgress && wasRequestFull) this.continueCatchUp(fact.server, event)
      else this.finishCatchUp(fact.server)
      return
    }
    // After a refusal or a snapshot, the follower may still lack entries.
    if (isRepairProgress && (fact.kind === 'AppendRefused' || fact.kind === 'SnapshotInstalled'))
      this.continueCatchUp(fact.server, event)
  }

  private continueCatchUp(server: number, event: number): void {
    this.backlogCutoffs.set(server, event)
    this.catchingUp.add(server)
  }

  private finishCatchUp(server: number): void {
    this.backlogCutoffs.delete(server)
    this.catchingUp.delete(server)
  }
}

/**
 * Whether a fact may put `server` back in touch with a leader. A new leader may do that for any follower, and
 * so may a fact that names no single server, such as a restored link.
 */
const mayReconnect = (fact: FactRecord['fact'], server: number): boolean =>
  fact.kind === 'BecameLeader' || !('server' in fact) || fact.server === server
