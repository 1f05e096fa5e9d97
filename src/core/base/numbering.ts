// Indexes and terms always count from 1 in the code, as in the paper. A traced program may count differently, so
// every view that the trace page shows prints them through these functions. Never compute with their results.

/** The numbers that a program gives its first entry and its first term. */
export interface Numbering {
  readonly firstIndex: number
  /** The value of commitIndex once the first entry is committed. Some 0-based programs keep a count there. */
  readonly firstCommitIndex: number
  readonly firstTerm: number
}

/** The numbering of the Raft paper and of the simulator. */
export const PAPER_NUMBERING: Numbering = { firstIndex: 1, firstCommitIndex: 1, firstTerm: 1 }

/** Like the servers' names, this is module state because only one cluster is displayed at a time. */
let numbering = PAPER_NUMBERING

/** Sets how this thread displays indexes and terms from now on. Views that are already rendered do not update. */
export function setDisplayNumbering(next: Numbering): void {
  numbering = next
}

/** Returns the number to display for a log index. */
export const displayIndex = (index: number): number => index - 1 + numbering.firstIndex

/** Returns the number to display as the value of commitIndex or leaderCommit. To name the entry, use `displayIndex`. */
export const displayCommitIndex = (index: number): number => index - 1 + numbering.firstCommitIndex

/** Returns the number to display for a term. */
export const displayTerm = (term: number): number => term - 1 + numbering.firstTerm
