// Recognizes stale reads from what the clients see. Log indexes cannot tell: after an acknowledged entry is
// lost, another takes its index, and a server that is behind may still have the right value.

import { type CommandResult, isKeyValueCommand, type KeyValueCommand } from '../../raft/model/commands.ts'
import type { InitialServerState } from '../model/script.ts'

/** What showed, before a read was sent, that the value it returned had been replaced. */
export type StaleReadEvidence = 'AcknowledgedWrite' | 'EarlierRead'

/** What the clients know about one value of one key. Times are event indexes. */
interface KnownValue {
  /** The value, or `null` for an absent key. */
  readonly value: string | null
  /** How many writes of this value may still take effect. An abandoned write always may. */
  pending: number
  /** The time by which the other writes of this value had taken effect. */
  settledAt: number
  /** The time of the last read that showed that all writes of this value so far had taken effect. */
  readAt: number
  /** When a write of another value, sent after `settledAt`, was first acknowledged. */
  overwrittenAt: number
  /** When a read, sent after `settledAt`, first returned another value. */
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
    const known = values.find((other) => other.value === value)
    if (known !== undefined) known.pending++
    else values.push({ value, pending: 1, settledAt: -1, readAt: -1, overwrittenAt: -1, outdatedAt: -1 })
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

  private valuesOf(key: string): KnownValue[] {
    const found = this.keys.get(key)
    if (found !== undefined) return found
    const absent = {
      value: null,
      pending: 0,
      settledAt: -1,
      readAt: -1,
      overwrittenAt: Infinity,
      outdatedAt: Infinity,
    }
    const values: KnownValue[] = [absent]
    this.keys.set(key, values)
    return values
  }
}

const valueWrittenBy = (command: Exclude<KeyValueCommand, { kind: 'Get' | 'Increment' }>): string | null =>
  command.kind === 'Delete' ? null : command.value

function findEvidence(
  { pending, overwrittenAt, outdatedAt }: KnownValue,
  sent: number,
): StaleReadEvidence | null {
  // A value whose only writes have failed is impossible rather than old.
  if (pending > 0 || overwrittenAt < 0) return null
  if (overwrittenAt < sent) return 'AcknowledgedWrite'
  return outdatedAt < sent ? 'EarlierRead' : null
}

function recordRead(values: readonly KnownValue[], read: KnownValue, sent: number, now: number): void {
  for (const known of values)
    if (known !== read && known.settledAt < sent && known.outdatedAt > now) known.outdatedAt = now
  // If the earlier writes of this value had been replaced, the read must have seen the only pending one.
  const hasOneSource = read.pending === 1 && Math.min(read.overwrittenAt, read.outdatedAt) < sent
  if (!hasOneSource) return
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
  known.overwrittenAt = Infinity
  known.outdatedAt = Infinity
}
