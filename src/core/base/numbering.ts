// Indexes and terms always count from 1 in the code, as in the paper. A traced program may count differently, so
// every view that the trace page shows prints them through these functions. Never compute with their results.

import { getDisplayFormat } from './display-format.ts'

/** Returns the number to display for a log index. */
export const displayIndex = (index: number): number => index - 1 + getDisplayFormat().numbering.firstIndex

/** Returns the number to display as the value of commitIndex or leaderCommit. To name the entry, use `displayIndex`. */
export const displayCommitIndex = (index: number): number =>
  index - 1 + getDisplayFormat().numbering.firstCommitIndex

/** Returns the number to display for a term. */
export const displayTerm = (term: number): number => term - 1 + getDisplayFormat().numbering.firstTerm
