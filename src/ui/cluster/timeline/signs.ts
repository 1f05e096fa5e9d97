import type { FactRecord } from '../../../core/simulation/columns.ts'
import { findIndexAtTime, type LaneIcon, type LaneIconKind } from './condition-index.ts'

function iconKindOf({ fact }: FactRecord): LaneIconKind | null {
  switch (fact.kind) {
    case 'SnapshotTaken':
    case 'SnapshotInstalled':
      return 'snapshot'
    case 'ConfigurationAppended':
    case 'ConfigurationAdopted':
      return 'configuration'
    case 'ConfigurationRolledBack':
      return 'rolledBack'
    case 'TransferStarted':
      return 'transfer'
    case 'TransferAbandoned':
      return 'transferAbandoned'
    case 'SteppedDown':
      return 'steppedDown'
    case 'CatchUpRoundDone':
      return 'caughtUp'
    case 'WriteDone':
      return 'written'
    case 'StorageLost':
      return 'storageLost'
    case 'ClientAnswered':
      return fact.stale ? 'stale' : null
    default:
      return null
  }
}

/**
 * Returns the servers whose lanes get the icon. For catch-up, these are the learners rather than the leader.
 */
function lanesOf({ fact }: FactRecord): readonly number[] {
  if ('learners' in fact) return fact.learners
  return 'server' in fact ? [fact.server] : []
}

/** Incrementally derives the timeline's lane icons from a run's facts. */
export class LaneIconIndex {
  private readonly icons: LaneIcon[] = []
  private count = 0
  private last: FactRecord | undefined

  /** Returns the icons between two times (µs), possibly with one just outside that range. */
  within(from: number, to: number): readonly LaneIcon[] {
    return this.icons.slice(findIndexAtTime(this.icons, from), findIndexAtTime(this.icons, to) + 1)
  }

  /** Indexes new facts. Returns the earliest time (µs) affected, or Infinity if nothing changed. */
  update(facts: readonly FactRecord[]): number {
    // Records are only truncated at the end, so if the last one seen is unchanged, all earlier ones are too.
    const wasTruncated = this.count > 0 && facts[this.count - 1] !== this.last
    let changedFrom = wasTruncated && this.icons.length > 0 ? 0 : Infinity
    if (wasTruncated) this.icons.length = this.count = 0
    for (; this.count < facts.length; this.count++) {
      const record = facts[this.count] as FactRecord
      const kind = iconKindOf(record)
      if (kind === null) continue
      for (const server of lanesOf(record)) this.icons.push({ at: record.at, server, kind })
      changedFrom = Math.min(changedFrom, record.at)
    }
    this.last = facts[this.count - 1]
    return changedFrom
  }
}
