// Recognizes stale reads, using only what the clients send and receive. For example, x=1 is acknowledged, then x=2 is
// sent and acknowledged, and a read that is sent after that returns 1.
//
// For each value of each key, the detector tracks when the value's writes had taken effect, and when the value was
// known to have been replaced. A read is stale if its value had been replaced before the read was sent, and no pending
// write could have brought the value back. All times are event indexes.
//
// Comparing log indexes would not work: after an acknowledged entry is lost, another takes its index, and a server that
// is behind may still have the right value.

import { type CommandResult, isKeyValueCommand, type KeyValueCommand } from '../../raft/model/commands.ts'
import type { InitialServerState } from '../model/script.ts'

/** What showed, before a read was sent, that the value it returned had been replaced. */
export type StaleReadEvidence = 'AcknowledgedWrite' | 'EarlierRead'

/** A time before the run's first event. */
const BEFORE_START = -1
/** The time of something that has not happened. It is later than every event. */
const NOT_YET = Infinity

/**
 * What the clients know about one value of one key. A value that the key is not yet known to have had, because none of
 * its writes is known to have taken effect, has `BEFORE_START` for all of its times.
 */
interface KnownValue {
  /** The value, or `null` for an absent key. */
  readonly value: string | null
  /** How many writes of this value may still take effect. An abandoned write always may. */
  pending: number
  /** The time by which the writes of this value that are no longer pending had taken effect. */
  settledAt: number
  /** The time of the last read that showed that all writes of this value so far had taken effect. */
  readAt: number
  /** When a write of another value, sent after `settledAt`, was first acknowledged, or `NOT_YET`. */
  overwrittenAt: number
  /** When a read, sent after `settledAt`, first returned another value, or `NOT_YET`. */
  outdatedAt: number
}

/**
 * Tracks which values each key can still have. A read that it calls stale always violates linearizability (§8).
 * Unlike `LinearizabilityChecker`, it checks every read, but does not search for an order of concurrent writes.
 */
export class StaleReadDetector {
  private readonly keys = new Map<string, KnownValue[]>()
  /** The keys that have been incremented. An increment could have written any number, so no read of them is judged. */
  private readonly counters = new Set<string>()

  /** Creates the detector for a new run. Commands in the initial logs count as writes that get no reply. */
  static create(initial: readonly InitialServerState[] | null): StaleReadDetector {
    const detector = new StaleReadDetector()
    for (const { log } of initial ?? [])
      for (const { command } of log) if (isKeyValueCommand(command)) detector.onRequest(command)
    return detector
  }

  /** The number of values that are tracked, over all keys. */
  get size(): number {
    return [...this.keys.values()].reduce((sum, { length }) => sum + length, 0)
  }

  copy(): StaleReadDetector {
    const copy = new StaleReadDetector()
    for (const [key, values] of this.keys)
      copy.keys.set(
        key,
        values.map((known) => ({ ...known })),
      )
    for (const key of this.counters) copy.counters.add(key)
    return copy
  }

  /** Records that a client has issued a command. Retries do not count. */
  onRequest(command: KeyValueCommand): void {
    if (command.kind === 'Increment') this.counters.add(command.key)
    if (command.kind === 'Get' || command.kind === 'Increment') return
    const value = valueWrittenBy(command)
    const values = this.valuesOf(command.key)
    const known = values.find((candidate) => candidate.value === value)
    if (known !== undefined) known.pending++
    else values.push(createPendingValue(value))
  }

  /**
   * Records the result of a command that was issued in event `sent` and answered in event `now`. Returns why
   * the value in the result is stale, or `null` if it is not known to be.
   */
  onResult(
    command: KeyValueCommand,
    result: CommandResult,
    sent: number,
    now: number,
  ): StaleReadEvidence | null {
    if (command.kind === 'Increment' || this.counters.has(command.key)) return null
    const values = this.valuesOf(command.key)
    const hasReadValue = result.kind === 'Found' || result.kind === 'Mismatch'
    const read = hasReadValue ? values.find(({ value }) => value === result.value) : undefined
    const evidence = read === undefined ? null : findEvidence(read, sent)
    if (read !== undefined && evidence === null) recordRead(values, read, sent, now)
    if (command.kind !== 'Get') recordWrite(values, valueWrittenBy(command), result, sent, now)
    return evidence
  }

  /** Returns the tracked values of a key. Every key starts out absent. */
  private valuesOf(key: string): KnownValue[] {
    const tracked = this.keys.get(key)
    if (tracked !== undefined) return tracked
    const absent = {
      value: null,
      pending: 0,
      settledAt: BEFORE_START,
      readAt: BEFORE_START,
      overwrittenAt: NOT_YET,
      outdatedAt: NOT_YET,
    }
    const values: KnownValue[] = [absent]
    this.keys.set(key, values)
    return values
  }
}

/** Creates the record of a value whose first write has just been issued. */
const createPendingValue = (value: string | null): KnownValue => ({
  value,
  pending: 1,
  settledAt: BEFORE_START,
  readAt: BEFORE_START,
  overwrittenAt: BEFORE_START,
  outdatedAt: BEFORE_START,
})

const valueWrittenBy = (command: Exclude<KeyValueCommand, { kind: 'Get' | 'Increment' }>): string | null =>
  command.kind === 'Delete' ? null : command.value

/** Returns what shows that a read, issued in event `sent`, should not have returned this value, or `null`. */
function findEvidence(
  { pending, overwrittenAt, outdatedAt }: KnownValue,
  sent: number,
): StaleReadEvidence | null {
  // A pending write may have made the value current again.
  if (pending > 0) return null
  // If every write of the value has failed, the key never had it. Such a read is wrong, but not stale.
  if (overwrittenAt === BEFORE_START) return null
  if (overwrittenAt < sent) return 'AcknowledgedWrite'
  return outdatedAt < sent ? 'EarlierRead' : null
}

/** Records a read that was not stale. It shows that other values that settled before it was sent have been replaced. */
function recordRead(values: readonly KnownValue[], read: KnownValue, sent: number, now: number): void {
  for (const known of values)
    if (known !== read && known.settledAt < sent && known.outdatedAt > now) known.outdatedAt = now
  // If the earlier writes of this value had been replaced, the read must have seen the only pending one.
  const sawPendingWrite = read.pending === 1 && Math.min(read.overwrittenAt, read.outdatedAt) < sent
  if (!sawPendingWrite) return
  read.pending = 0
  read.readAt = now
  settle(read, now)
}

/** Records the reply to a write. If it succeeded, it has replaced the values that had settled before it was sent. */
function recordWrite(
  values: readonly KnownValue[],
  written: string | null,
  result: CommandResult,
  sent: number,
  now: number,
): void {
  const isDone = result.kind === 'Done'
  for (const known of values) {
    if (known.value !== written) {
      if (isDone && known.settledAt < sent && known.overwrittenAt > now) known.overwrittenAt = now
    } else if (sent > known.readAt) {
      // No read has accounted for this write yet.
      known.pending--
      if (isDone) settle(known, now)
    }
  }
}

/** Records that a write of this value has taken effect by `now`, and may be the latest. */
function settle(known: KnownValue, now: number): void {
  known.settledAt = now
  known.overwrittenAt = NOT_YET
  known.outdatedAt = NOT_YET
}
