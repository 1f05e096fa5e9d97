import { assert } from '../base/assert.ts'
import { type ServerId, type Term, term } from '../base/ids.ts'
import type { Log, LogEntry } from '../raft/model/log.ts'
import type { Server } from '../raft/model/server.ts'
import type { Host } from '../simulation/cluster/host.ts'
import { hasUnsafeEdit } from '../simulation/interventions/intervention-traits.ts'
import { findEntryIn, haveSameEntryContent } from './observed-state.ts'
import type { ViolationReporter } from './properties.ts'

/**
 * Checks Log Matching (Figure 3), and that the terms in a log are in order. Instead of comparing all logs with each
 * other, it compares each new entry with the first entry that was ever seen with the same index and term.
 */
export class LogMatchingChecker {
  readonly history = new LogEntryHistory()
  private readonly report: ViolationReporter

  constructor(report: ViolationReporter) {
    this.report = report
  }

  /**
   * Checks the entries that follow the first `unchangedCount` ones in a server's log.
   * @param configurations The caller's list of the indexes of the log's configuration entries. The new ones are
   * appended here, which saves the caller a second pass over the entries.
   */
  check(server: Server, unchangedCount: number, configurations: number[], hosts: readonly Host[]): void {
    const { id, log, currentTerm } = server
    for (
      let position = Math.max(unchangedCount, log.lastCompactedIndex) + 1;
      position <= log.length;
      position++
    ) {
      const entry = findEntryIn(log, position) as LogEntry
      const { index } = entry
      assert(index === position, 'an entry lies at its index')
      const previousTerm = termBefore(log, index)
      this.checkEntry({ entry, previousTerm, server: id }, hosts)
      if (entry.term < previousTerm || entry.term > currentTerm)
        this.report([id], {
          kind: 'LogTermsRise',
          index,
          term: entry.term,
          before: previousTerm,
          currentTerm,
        })
      if (entry.command.kind === 'Configuration') configurations.push(index)
    }
  }

  private checkEntry(added: KnownEntry, hosts: readonly Host[]): void {
    const firstSeen = this.history.find(added.entry)
    if (firstSeen === null) return this.history.add(added)
    if (hasUnsafeEdit({ hosts })) {
      // The user has edited a server or a message by hand, in a way that Raft does not tolerate. The edit may have
      // replaced every copy of `firstSeen`, so compare only with the current logs.
      const currentConflict = findCurrentConflict(added, firstSeen.server, hosts)
      if (currentConflict !== undefined) this.reportConflict(added, currentConflict, { isPast: false })
    } else if (conflicts(added, firstSeen)) {
      // Prefer to report a conflict with an entry that is still in a log.
      const currentConflict = findCurrentConflict(added, firstSeen.server, hosts)
      this.reportConflict(added, currentConflict ?? firstSeen, { isPast: currentConflict === undefined })
    }
  }

  /** Reports a violation of Log Matching. `isPast` means that `conflicting` is no longer in any log. */
  private reportConflict(added: KnownEntry, conflicting: KnownEntry, { isPast }: { isPast: boolean }): void {
    const { index, term } = added.entry
    this.report([added.server, conflicting.server], {
      kind: 'LogMatching',
      term,
      index,
      differs: doTermsDiffer(conflicting.previousTerm, added.previousTerm) ? 'EntryBefore' : 'Command',
      commands: [added.entry.command, conflicting.entry.command],
      ...(isPast && { isPast: true }),
    })
  }
}

/** Finds an entry in the current logs that conflicts with `added`, if possible on the `preferred` server. */
function findCurrentConflict(
  added: KnownEntry,
  preferred: ServerId,
  hosts: readonly Host[],
): KnownEntry | undefined {
  const copies = listConflictingCopies(added, hosts)
  return copies.find(({ server }) => server === preferred) ?? copies[0]
}

/** Lists the entries in the servers' current logs that have the index and term of `added`, but conflict with it. */
function listConflictingCopies(added: KnownEntry, hosts: readonly Host[]): KnownEntry[] {
  const { index, term } = added.entry
  return hosts.flatMap(({ server: { id, log } }) => {
    const entry = findEntryIn(log, index)
    if (entry === undefined || entry.term !== term) return []
    const copy = { entry, previousTerm: termBefore(log, index), server: id }
    return conflicts(added, copy) ? [copy] : []
  })
}

/** Whether two entries with the same index and term have different commands, or follow different terms. */
const conflicts = (a: KnownEntry, b: KnownEntry): boolean =>
  doTermsDiffer(a.previousTerm, b.previousTerm) || !haveSameEntryContent(a.entry, b.entry)

/** Stands for the term of an entry that does not exist. Real entries have terms from 1 on. */
const NO_TERM = term(0)

/** Whether two terms differ. `NO_TERM` matches any term. */
const doTermsDiffer = (a: Term, b: Term): boolean => a !== b && a !== NO_TERM && b !== NO_TERM

/** Returns the term of the entry before `index`, or `NO_TERM` if there is none. */
const termBefore = (log: Log, index: number): Term =>
  index === 1 ? NO_TERM : (findEntryIn(log, index - 1)?.term ?? log.lastCompactedTerm)

/** An entry that has appeared in some server's log. */
interface KnownEntry {
  readonly entry: LogEntry
  /** The term of the preceding entry. */
  readonly previousTerm: Term
  /** The server in whose log the entry was seen. */
  readonly server: ServerId
}

interface EntryNode extends KnownEntry {
  /** The entry that was seen before this one at the same index, with another term. */
  readonly earlier: EntryNode | null
}

/**
 * Every entry ever seen, by index and term. If each (index, term) always has the same command and the same
 * preceding term, Log Matching follows by induction (§5.3).
 */
class LogEntryHistory {
  /** For each log index, a linked list of the entries seen there, newest first. */
  private readonly byIndex: (EntryNode | null)[] = [null]
  /** The log indexes in insertion order, so that `restore` can undo the latest additions. */
  private readonly addedIndexes: number[] = []

  /** Returns the first entry that was seen with this entry's index and term, or `null`. */
  find(entry: LogEntry): KnownEntry | null {
    let known = this.byIndex[entry.index] ?? null
    while (known !== null && known.entry.term !== entry.term) known = known.earlier
    return known
  }

  add({ entry, previousTerm, server }: KnownEntry): void {
    const { index } = entry
    while (this.byIndex.length <= index) this.byIndex.push(null)
    this.byIndex[index] = { entry, previousTerm, server, earlier: this.byIndex[index] ?? null }
    this.addedIndexes.push(index)
  }

  /** Returns a value that `restore` can roll back to, when the user rewinds the simulation. */
  checkpoint(): number {
    return this.addedIndexes.length
  }

  restore(checkpoint: number): void {
    while (this.addedIndexes.length > checkpoint) {
      const index = this.addedIndexes.pop() as number
      this.byIndex[index] = this.byIndex[index]?.earlier ?? null
    }
  }
}
