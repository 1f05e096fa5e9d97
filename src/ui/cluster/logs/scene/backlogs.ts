// Under load, every follower lags and most requests carry several entries. That is ordinary replication. A
// follower is catching up only if it receives entries that it missed while it was out of touch.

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

/** Follows a run's facts in order, and tells at any point which entries a follower has missed. */
export class Backlogs {
  private readonly frame: Frame
  /** By server, the event that let it start or continue to catch up, until it has done so. */
  private readonly startedAt = new Map<number, number>()
  /** The servers whose catch-up is known to be under way. */
  private readonly underWay = new Set<number>()
  /** By log index, the last event in which a leader appended an entry there. */
  private readonly appendedAt = new Map<number, number>()

  constructor(frame: Frame) {
    this.frame = frame
  }

  /** Whether a server's entry at `index` existed before the server came back in touch with a leader. */
  hasMissed(server: number, index: number): boolean {
    return (this.appendedAt.get(index) ?? -1) < (this.startedAt.get(server) ?? -1)
  }

  /** Whether receiving the entries from `first` to `last` would be a step of catching up. */
  isCatchUp(server: number, first: number, last: number): boolean {
    return last >= first && this.hasMissed(server, first) && (last > first || this.underWay.has(server))
  }

  /** Takes the next fact into account. `isStep` says whether it is a step of a repair. */
  note({ fact, event }: FactRecord, isStep: boolean): void {
    const { servers, settings } = this.frame
    if (isLeaderAppend(fact)) this.appendedAt.set(fact.index, event)
    else if (isReconnection(fact) || fact.kind === 'BecameLeader' || fact.kind === 'ServerAdded') {
      for (const { id } of servers) if (concerns(fact, id)) this.startedAt.set(id, event)
    } else if (fact.kind === 'EntriesAppended') {
      const isFull = fact.last - fact.first + 1 + (fact.known ?? 0) >= settings.maxEntries
      if (isStep && isFull) this.continueAt(fact.server, event)
      else this.finish(fact.server)
    } else if (isStep && (fact.kind === 'AppendRefused' || fact.kind === 'SnapshotInstalled'))
      this.continueAt(fact.server, event)
  }

  private continueAt(server: number, event: number): void {
    this.startedAt.set(server, event)
    this.underWay.add(server)
  }

  private finish(server: number): void {
    this.startedAt.delete(server)
    this.underWay.delete(server)
  }
}

/** A new leader and a restored link may concern any follower. */
const concerns = (fact: FactRecord['fact'], server: number): boolean =>
  fact.kind === 'BecameLeader' || !('server' in fact) || fact.server === server
