// Checks that the responses that clients get are linearizable: each operation must appear to take effect at one instant
// between its invocation and its response. It is enough to check each key by itself (Herlihy & Wing 1990).
//
// The check gives up on a key if the search for a valid order takes too much work. It also gives up on a key that gets
// an Increment command, because the search must know in advance which value each operation writes.

import { assert } from '../../base/assert.ts'
import type { ClientId, Micros } from '../../base/ids.ts'
import type { CommandResult, KeyValueCommand } from '../../raft/model/commands.ts'
import type { ClientOperationTimestamp, ObservedClientOperation } from './client-operation.ts'
import {
  buildLinearizabilityEvidence,
  type LinearizabilityEvidence,
  replayClientOperationsOnKey,
} from './evidence.ts'
import { PerKeyLinearizationSet } from './key-linearizations.ts'

/** The saved state of a `LinearizabilityChecker`, for rolling back with `restore`. */
export interface LinearizabilityCheckpoint {
  readonly placeCount: number
  readonly operationCount: number
  readonly answerCount: number
  readonly open: readonly OpenOperation[]
  readonly linearizationsByKey: ReadonlyMap<string, PerKeyLinearizationSet>
  readonly evidence: LinearizabilityEvidence | null
}

type LinearizabilityVerdict =
  | { readonly kind: 'yes' }
  | { readonly kind: 'no'; readonly evidence: LinearizabilityEvidence }
  /** The check has given up on the listed keys. All other keys are linearizable. */
  | { readonly kind: 'unknown'; readonly keys: readonly string[] }

/** A client operation that has been invoked and is still waiting for its response. */
interface OpenOperation {
  readonly client: ClientId | null
  readonly serial: number
  readonly id: number
}

interface MutableOperation extends Omit<ObservedClientOperation, 'answered'> {
  answered: ObservedClientOperation['answered']
}

/**
 * Checks linearizability online, as operations are invoked and answered. Keys are checked independently and
 * irrelevant history is pruned, so the cost of an operation does not grow with the length of the run.
 */
export class LinearizabilityChecker {
  /** The number of invocations and responses so far. */
  private placeCount = 0
  /** The client operations in invocation order. An operation's ID is its index here. */
  private readonly operations: MutableOperation[] = []
  /** The IDs of the answered operations, in response order. */
  private readonly answers: number[] = []
  private open: OpenOperation[] = []
  /**
   * For each key of the store, the orders of its operations that are still valid. The map may be shared with a
   * checkpoint, so change it only through `setLinearizations`, which copies it first.
   */
  private linearizationsByKey = new Map<string, PerKeyLinearizationSet>()
  private isMapShared = false
  /** The evidence for the first violation, or `null` if there has been none. */
  private evidence: LinearizabilityEvidence | null = null

  /**
   * Records the first transmission of a command. A scenario can start with commands already in the servers' logs. Reads
   * may see their effects, so they are recorded too, with `null` as the `client`.
   */
  invoke(client: ClientId | null, serial: number, command: KeyValueCommand, event: number, at: Micros): void {
    const id = this.operations.length
    const invoked = this.nextTimestamp(event, at)
    this.open.push({ client, serial, id })
    this.operations.push({ client, serial, command, invoked, answered: null })
    this.setLinearizations(
      command.key,
      this.getLinearizations(command.key).invoke(id, command, invoked.place),
    )
  }

  /** Records a response. Returns evidence if this is the first violation in the history, otherwise `null`. */
  answer(
    client: ClientId,
    serial: number,
    result: CommandResult,
    event: number,
    at: Micros,
  ): LinearizabilityEvidence | null {
    const id = this.close(client, serial)
    const operation = this.operations[id] as MutableOperation
    const { key } = operation.command
    const timestamp = this.nextTimestamp(event, at)
    operation.answered = { place: timestamp.place, event, at, result }
    this.answers.push(id)
    const before = this.getLinearizations(key)
    const after = before.answer(id, result, timestamp.place)
    this.setLinearizations(key, after)
    if (this.evidence !== null || before.verdict.kind !== 'yes' || after.verdict.kind !== 'no') return null
    // Copy the operations, because later responses and rollbacks modify the originals.
    const operationsOnKey = this.operations
      .filter(({ command }) => command.key === key)
      .map((original) => ({ ...original }))
    const failing = operationsOnKey.find(
      ({ answered }) => answered?.place === timestamp.place,
    ) as ObservedClientOperation
    const validValues = after.verdict.possible
    this.evidence = buildLinearizabilityEvidence(operationsOnKey, failing, validValues)
    return this.evidence
  }

  /** Records that an operation will never be answered, because its client gave up or lost its session. */
  abandon(client: ClientId | null, serial: number): void {
    const id = this.close(client, serial)
    const { key } = (this.operations[id] as MutableOperation).command
    this.setLinearizations(key, this.getLinearizations(key).abandon(id))
  }

  /**
   * Whether the responses so far for `key` are known to be linearizable if each of the given commands may take
   * effect one more time.
   */
  isLinearizableWithRepeats(
    key: string,
    repeats: readonly Pick<ObservedClientOperation, 'client' | 'serial'>[],
  ): boolean {
    const operations = this.operations.flatMap((operation) => {
      if (operation.command.key !== key) return []
      const matchingRepeats = repeats.filter(
        ({ client, serial }) => client === operation.client && serial === operation.serial,
      )
      // Add an unanswered copy of the operation for each repeat. Places must be distinct, so the copies get fractional
      // ones, between the original's place and the next.
      const copies = matchingRepeats.map((_, i) => {
        const place = operation.invoked.place + (i + 1) / (matchingRepeats.length + 1)
        return { ...operation, invoked: { ...operation.invoked, place }, answered: null }
      })
      return [operation, ...copies]
    })
    // All results are known by now, so the replay can look ahead at them to narrow its search.
    const { states: linearizations } = replayClientOperationsOnKey(operations, /* lookahead */ true)
    return linearizations.verdict.kind === 'yes'
  }

  /** Returns whether the whole history so far is linearizable. */
  verdict(): LinearizabilityVerdict {
    if (this.evidence !== null) return { kind: 'no', evidence: this.evidence }
    const keys = [...this.linearizationsByKey].flatMap(([key, { verdict }]) =>
      verdict.kind === 'unknown' ? [key] : [],
    )
    return keys.length > 0 ? { kind: 'unknown', keys } : { kind: 'yes' }
  }

  /** Returns false if the checker has given up on the key. */
  isDecidable(key: string): boolean {
    return this.getLinearizations(key).verdict.kind !== 'unknown'
  }

  checkpoint(): LinearizabilityCheckpoint {
    this.isMapShared = true
    return {
      placeCount: this.placeCount,
      operationCount: this.operations.length,
      answerCount: this.answers.length,
      open: this.open.slice(),
      linearizationsByKey: this.linearizationsByKey,
      evidence: this.evidence,
    }
  }

  /** Rolls back to an earlier checkpoint. */
  restore({
    placeCount,
    operationCount,
    answerCount,
    open,
    linearizationsByKey,
    evidence,
  }: LinearizabilityCheckpoint): void {
    assert(placeCount <= this.placeCount, 'the checkpoint was made earlier')
    for (const id of this.answers.splice(answerCount))
      (this.operations[id] as MutableOperation).answered = null
    this.operations.length = operationCount
    this.placeCount = placeCount
    this.open = open.slice()
    this.linearizationsByKey = new Map(linearizationsByKey)
    this.isMapShared = false
    this.evidence = evidence
  }

  private setLinearizations(key: string, linearizations: PerKeyLinearizationSet): void {
    if (this.isMapShared) this.linearizationsByKey = new Map(this.linearizationsByKey)
    this.isMapShared = false
    this.linearizationsByKey.set(key, linearizations)
  }

  private nextTimestamp(event: number, at: Micros): ClientOperationTimestamp {
    return { place: this.placeCount++, event, at }
  }

  private getLinearizations(key: string): PerKeyLinearizationSet {
    // Every key starts out absent, which is the value `null`.
    return this.linearizationsByKey.get(key) ?? PerKeyLinearizationSet.startingWith([null])
  }

  /** Removes an operation from the open ones, and returns its ID. */
  private close(client: ClientId | null, serial: number): number {
    const index = this.open.findIndex(
      (operation) => operation.client === client && operation.serial === serial,
    )
    const closed = this.open[index]
    assert(closed !== undefined, 'the operation is open')
    this.open.splice(index, 1)
    return closed.id
  }
}
