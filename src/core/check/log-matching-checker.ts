import { assert } from '../base/assert.ts'
import { type ServerId, type Term, term } from '../base/ids.ts'
import type { Log, LogEntry } from '../raft/model/log.ts'
import type { Server } from '../raft/model/server.ts'
import type { Host } from '../simulation/cluster/host.ts'
import { hasUnsafeEdit } from '../simulation/interventions/intervention-traits.ts'
import { findEntryIn, haveSameEntryContent } from './observed-state.ts'
import type { ViolationReporter } from './properties.ts'

/** Checks Log Matching (Figure 3), and that the terms in a log are in order. */
export class LogMatchingChecker {
  readonly history = new LogEntryHistory()
  private readonly report: ViolationReporter

  constructor(report: ViolationReporter) {
    this.report = report
  }

  /**
   * Checks the entries that follow the first `unchanged` ones in a server's log.
   * @param configurations Receives the indexes of the configuration entries among them.
   */
  check(server: Server, unchanged: number, configurations: number[], hosts: readonly Host[]): void {
    const { id, log, currentTerm } = server
    for (let i = Math.max(unchanged, log.base); i < log.length; i++) {
      const entry = log.buffer[i - log.base] as LogEntry
      const { index } = entry
      assert(index === i + 1, 'an entry lies at its index')
      const before = termBefore(log, index)
      this.checkEntry({ entry, before, server: id }, hosts)
      if (entry.term < before || entry.term > currentTerm)
        this.report([id], { kind: 'LogTermsRise', index, term: entry.term, before, currentTerm })
      if (entry.command.kind === 'Configuration') configurations.push(index)
    }
  }

  private checkEntry(mine: KnownEntry, hosts: readonly Host[]): void {
    const { index, term } = mine.entry
    const known = this.history.find(mine.entry)
    if (known === null) return this.history.add(mine)
    // An edit may have replaced every copy of an entry, so that only the current logs can disagree.
    const isEdited = hasUnsafeEdit({ hosts })
    if (!isEdited && !conflicts(mine, known)) return
    const rivals = hosts.flatMap(({ server: { id, log } }) => {
      const entry = findEntryIn(log, index)
      const copy = entry?.term === term && { entry, before: termBefore(log, index), server: id }
      return copy && conflicts(mine, copy) ? [copy] : []
    })
    const rival = rivals.find(({ server }) => server === known.server) ?? rivals[0]
    if (isEdited && rival === undefined) return
    const theirs = rival ?? known
    this.report([mine.server, theirs.server], {
      kind: 'LogMatching',
      term,
      index,
      differs: differ(theirs.before, mine.before) ? 'EntryBefore' : 'Command',
      commands: [mine.entry.command, theirs.entry.command],
      ...(rival === undefined && { isPast: true }),
    })
  }
}

/** Whether two entries with the same index and term have different commands, or follow different terms. */
const conflicts = (a: KnownEntry, b: KnownEntry): boolean =>
  differ(a.before, b.before) || !haveSameEntryContent(a.entry, b.entry)

/** Whether two terms differ. A term of 0 means unknown, as in imported traces, and matches any term. */
const differ = (before: Term, other: Term): boolean => before !== other && before !== 0 && other !== 0

/** Returns the term of the entry before `index`, or 0 if there is none. */
const termBefore = (log: Log, index: number): Term =>
  index === 1 ? term(0) : (findEntryIn(log, index - 1)?.term ?? log.baseTerm)

/** An entry that has appeared in some server's log. */
interface KnownEntry {
  readonly entry: LogEntry
  /** The term of the preceding entry. */
  readonly before: Term
  /** The first server on which the entry was seen. */
  readonly server: ServerId
}

interface EntryNode extends KnownEntry {
  readonly earlier: EntryNode | null
}

/**
 * Every entry ever seen, by index and term. If each (index, term) always has the same command and the same
 * preceding term, Log Matching follows by induction (§5.3).
 */
class LogEntryHistory {
  /** For each log index, a linked list of the entries seen there, newest first. */
  private readonly byIndex: (EntryNode | null)[] = [null]
  /** The log indexes in insertion order, for rollback. */
  private readonly added: number[] = []

  find(entry: LogEntry): KnownEntry | null {
    let known = this.byIndex[entry.index] ?? null
    while (known !== null && known.entry.term !== entry.term) known = known.earlier
    return known
  }

  add({ entry, before, server }: KnownEntry): void {
    const { index } = entry
    while (this.byIndex.length <= index) this.byIndex.push(null)
    this.byIndex[index] = { entry, before, server, earlier: this.byIndex[index] ?? null }
    this.added.push(index)
  }

  checkpoint(): number {
    return this.added.length
  }

  restore(checkpoint: number): void {
    while (this.added.length > checkpoint) {
      const index = this.added.pop() as number
      this.byIndex[index] = this.byIndex[index]?.earlier ?? null
    }
  }
}
