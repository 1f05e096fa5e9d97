// Converts log indexes and terms to the numbers that are displayed. In the code, both always count from 1, as in the
// paper. The trace page shows the recorded run of a user's own Raft program, which may count from 0 instead, so every
// view on that page prints indexes and terms through these functions. Never compute with their results.

import { getDisplayFormat } from './display-format.ts'

/** Returns the number to display for a log index. */
export const displayIndex = (index: number): number => index - 1 + getDisplayFormat().numbering.firstIndex

/** Returns the number to display as the value of commitIndex or leaderCommit. To name the entry, use `displayIndex`. */
export const displayCommitIndex = (index: number): number =>
  index - 1 + getDisplayFormat().numbering.firstCommitIndex

/** Returns the number to display for a term. */
export const displayTerm = (term: number): number => term - 1 + getDisplayFormat().numbering.firstTerm
