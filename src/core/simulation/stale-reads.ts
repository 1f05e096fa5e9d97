// Recognizes stale reads from what the clients see. Log indexes cannot tell: after an acknowledged entry is
// lost, another takes its index, and a server that is behind may still have the right value.

import { type CommandResult, isKeyValueCommand, type KeyValueCommand } from '../raft/model/commands.ts'
import type { InitialServerState } from './script.ts'

/** What showed, before a read was sent, that the value it returned had been replaced. */
export type StaleReadEvidence = 'AcknowledgedWrite' | 'EarlierRead'

/** What the clients know about one value of one key. Times are event indexes. */
interface KnownValue {
  /** The value, or `null` for an absent key. */
  readonly value: string | null
  /** How many writes of this value may still take effect. An abandoned write always may. */
  readonly pending: number
  /** The time by which the other writes of this value had taken effect. */
  readonly settledAt: number
  /** The time of the last read that showed that all writes of this value so far had taken effect. */
  readonly readAt: number
  /** When a write of another value, sent after `settledAt`, was first acknowledged. */
  readonly overwrittenAt: number
  /** When a read, sent after `settledAt`, first returned another value. */
  readonly outdatedAt: number
}

const CURRENT = { overwrittenAt: Infinity, outdatedAt: Infinity }
const ABSENT_KEY: readonly KnownValue[] = [{ value: null, pending: 0, settledAt: -1, readAt: -1, ...CURRENT }]

/**
 * Tracks which values each key can still have. A read that it calls stale always violates linearizability (§8).
 * Unlike `LinearizabilityChecker`, it judges every read, but does not search for an order of concurrent writes.
 */
export class StaleReadDetector {
  /** The lists are shared with copies, so never mutated. */
  private readonly keys: Map<string, readonly KnownValue[]>

  private constructor(keys: Map<string, readonly KnownValue[]>) {
    this.keys = keys
  }

  /** Creates the detector for a new run. Commands in the initial logs count as writes that get no reply. */
  static create(initial: readonly InitialServerState[] | null): StaleReadDetector {
    const detector = new StaleReadDetector(new Map())
    for (const { log } of initial ?? [])
      for (const { command } of log) if (isKeyValueCommand(command)) detector.onRequest(command)
    return detector
  }

  /** The number of keys that have been used. */
  get size(): number {
    return this.keys.size
  }

  copy(): StaleReadDetector {
    return new StaleReadDetector(new Map(this.keys))
  }

  /** Records that a client has issued a command. Retries do not count. */
  onRequest(command: KeyValueCommand): void {
    if (command.kind === 'Get') return
    const value = valueWrittenBy(command)
    const known = this.keys.get(command.key) ?? ABSENT_KEY
    const old = known.find((other) => other.value === value)
    const never = { value, settledAt: -1, readAt: -1, overwrittenAt: -1, outdatedAt: -1 }
    const next = { ...(old ?? never), pending: (old?.pending ?? 0) + 1 }
    this.keys.set(command.key, [...known.filter((other) => other !== old), next])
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
    let known = this.keys.get(command.key) ?? ABSENT_KEY
    let evidence: StaleReadEvidence | null = null
    if (result.kind === 'Found' || result.kind === 'Mismatch') {
      const read = known.find(({ value }) => value === result.value)
      evidence = read === undefined ? null : findEvidence(read, sent)
      if (read !== undefined && evidence === null) known = afterRead(known, read, sent, now)
    }
    if (command.kind !== 'Get') {
      const value = valueWrittenBy(command)
      const isDone = result.kind === 'Done'
      known = known.map((old) => {
        if (old.value !== value)
          return isDone && old.settledAt < sent && old.overwrittenAt > now
            ? { ...old, overwrittenAt: now }
            : old
        // A read has already accounted for this write.
        if (sent <= old.readAt) return old
        return { ...old, pending: old.pending - 1, ...(isDone && { settledAt: now, ...CURRENT }) }
      })
    }
    this.keys.set(command.key, known)
    return evidence
  }
}

const valueWrittenBy = (command: Exclude<KeyValueCommand, { kind: 'Get' }>): string | null =>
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

function afterRead(
  known: readonly KnownValue[],
  read: KnownValue,
  sent: number,
  now: number,
): readonly KnownValue[] {
  const hasOneSource = read.pending === 1 && Math.min(read.overwrittenAt, read.outdatedAt) < sent
  return known.map((old) => {
    if (old !== read) return old.settledAt < sent && old.outdatedAt > now ? { ...old, outdatedAt: now } : old
    return hasOneSource ? { ...old, pending: 0, settledAt: now, readAt: now, ...CURRENT } : old
  })
}
