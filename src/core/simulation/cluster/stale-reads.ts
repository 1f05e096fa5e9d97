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
/** The replacement time of a value that the key is not known to have had. It is earlier than every event. */
const NEVER_STORED = BEFORE_START

/** What the clients know about one value of one key. */
interface KnownValue {
  /** The value, or `null` for an absent key. */
  readonly value: string | null
  /** How many writes of this value may still take effect. An abandoned write always may. */
  pendingWriteCount: number
  /** When the clients last learned that a write of this value had taken effect, or `BEFORE_START`. */
  confirmedAt: number
  /** When a read last revealed that this value's pending write had taken effect, or `BEFORE_START`. */
  confirmedByReadAt: number
  /**
   * When a write of another value, sent after `confirmedAt`, was first acknowledged. It is `NOT_YET` until then, and
   * `NEVER_STORED` while the key is not known to have had this value at all.
   */
  replacedByWriteAt: number
  /** The same, for the first read that was sent after `confirmedAt` and returned another value. */
  seenReplacedAt: number
}

/**
 * Tracks which values each key can still have. A read that it calls stale always violates linearizability (§8).
 * Unlike `LinearizabilityChecker`, it checks every read, but does not search for an order of concurrent writes.
 */
export class StaleReadDetector {
  private readonly keys = new Map<string, KnownValue[]>()
  /** The keys that have been incremented. An increment could have written any number, so no read of them is checked. */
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
    if (known !== undefined) known.pendingWriteCount++
    else values.push(createPendingValue(value))
  }

  /**
   * Records the result of a command that was issued in event `sentAt` and answered in event `now`. Returns why
   * the value in the result is stale, or `null` if it is not known to be.
   */
  onResult(
    command: KeyValueCommand,
    result: CommandResult,
    sentAt: number,
    now: number,
  ): StaleReadEvidence | null {
    if (command.kind === 'Increment' || this.counters.has(command.key)) return null
    const values = this.valuesOf(command.key)
    const hasReadValue = result.kind === 'Found' || result.kind === 'Mismatch'
    const returned = hasReadValue ? values.find(({ value }) => value === result.value) : undefined
    const evidence = returned === undefined ? null : findEvidence(returned, sentAt)
    if (returned !== undefined && evidence === null) recordRead(values, returned, sentAt, now)
    if (command.kind !== 'Get') recordWrite(values, valueWrittenBy(command), result, sentAt, now)
    return evidence
  }

  /** Returns the tracked values of a key. Every key starts out absent. */
  private valuesOf(key: string): KnownValue[] {
    const tracked = this.keys.get(key)
    if (tracked !== undefined) return tracked
    const absent = {
      value: null,
      pendingWriteCount: 0,
      confirmedAt: BEFORE_START,
      confirmedByReadAt: BEFORE_START,
      replacedByWriteAt: NOT_YET,
      seenReplacedAt: NOT_YET,
    }
    const values: KnownValue[] = [absent]
    this.keys.set(key, values)
    return values
  }
}

/** Creates the record of a value whose first write has just been issued. */
const createPendingValue = (value: string | null): KnownValue => ({
  value,
  pendingWriteCount: 1,
  confirmedAt: BEFORE_START,
  confirmedByReadAt: BEFORE_START,
  replacedByWriteAt: NEVER_STORED,
  seenReplacedAt: NEVER_STORED,
})

const valueWrittenBy = (command: Exclude<KeyValueCommand, { kind: 'Get' | 'Increment' }>): string | null =>
  command.kind === 'Delete' ? null : command.value

/** Returns what shows that a read, issued in event `sentAt`, should not have returned this value, or `null`. */
function findEvidence(
  { pendingWriteCount, replacedByWriteAt, seenReplacedAt }: KnownValue,
  sentAt: number,
): StaleReadEvidence | null {
  // A pending write may have made the value current again.
  if (pendingWriteCount > 0) return null
  // If every write of the value has failed, the key never had it. Such a read is wrong, but not stale.
  if (replacedByWriteAt === NEVER_STORED) return null
  if (replacedByWriteAt < sentAt) return 'AcknowledgedWrite'
  return seenReplacedAt < sentAt ? 'EarlierRead' : null
}

/** Records a read that was not stale. Any other value that was confirmed before it was sent has been replaced. */
function recordRead(values: readonly KnownValue[], returned: KnownValue, sentAt: number, now: number): void {
  for (const known of values)
    if (known !== returned && known.confirmedAt < sentAt && known.seenReplacedAt === NOT_YET)
      known.seenReplacedAt = now
  // Say x=1 was replaced by x=2, and a second x=1 is pending. A read that returns 1 has seen that second write.
  const wasReplacedBeforeRead = Math.min(returned.replacedByWriteAt, returned.seenReplacedAt) < sentAt
  const sawPendingWrite = wasReplacedBeforeRead && returned.pendingWriteCount === 1
  if (!sawPendingWrite) return
  returned.pendingWriteCount = 0
  returned.confirmedByReadAt = now
  confirmWrite(returned, now)
}

/** Records the reply to a write. If it succeeded, it has replaced the values confirmed before it was sent. */
function recordWrite(
  values: readonly KnownValue[],
  written: string | null,
  result: CommandResult,
  sentAt: number,
  now: number,
): void {
  const isDone = result.kind === 'Done'
  for (const known of values) {
    if (known.value !== written) {
      if (isDone && known.confirmedAt < sentAt && known.replacedByWriteAt === NOT_YET)
        known.replacedByWriteAt = now
      continue
    }
    // If a read revealed this write before its reply came, `recordRead` has already stopped counting it as pending.
    const wasConfirmedByRead = sentAt <= known.confirmedByReadAt
    if (wasConfirmedByRead) continue
    known.pendingWriteCount--
    if (isDone) confirmWrite(known, now)
  }
}

/** Records that a write of this value has taken effect by `now`, and may be the latest. */
function confirmWrite(known: KnownValue, now: number): void {
  known.confirmedAt = now
  known.replacedByWriteAt = NOT_YET
  known.seenReplacedAt = NOT_YET
}
