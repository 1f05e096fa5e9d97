/**
 * An answer to a "be the server" question as one number, the form in which lessons save and grade it. If the question
 * asks what a server commits, it is the new commitIndex. The other kinds of question use the constants and functions
 * below.
 */
export type DecisionAnswer = number

/** The answers to a RequestVote. */
export const VOTE_ANSWERS = { refuse: 0, grant: 1 } as const
/** The answers to an AppendEntries that erase nothing. See also `acceptAndErase`. */
export const APPEND_ANSWERS = { reject: 0, accept: 1 } as const
/**
 * A wrong answer to an AppendEntries that none of the others describes. It occurs only in saved practice
 * answers that were converted from an older format.
 */
export const OTHER_LOG_ANSWER = -1
/** What a candidate or leader can do with a reply. */
export const REPLY_ANSWERS = { ignore: 0, use: 1, stepDown: 2 } as const
/** What a follower that installs a snapshot can do with the entries after it. */
export const SNAPSHOT_ANSWERS = { discard: 0, keep: 1 } as const

/**
 * Returns the answer that accepts an AppendEntries and erases the entries from index `first` on. Indexes
 * start at 1, so these answers are 2 and up, and never collide with `APPEND_ANSWERS`.
 */
export const acceptAndErase = (first: number): DecisionAnswer => APPEND_ANSWERS.accept + first

/** Returns the first index that an answer to an AppendEntries erases, or `null` if it erases nothing. */
export const getFirstErasedIndex = (answer: DecisionAnswer): number | null =>
  answer > APPEND_ANSWERS.accept ? answer - APPEND_ANSWERS.accept : null
