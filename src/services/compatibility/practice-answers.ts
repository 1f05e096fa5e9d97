// Converts students' saved answers to practice questions that ask how a follower handles an AppendEntries.
//
// Such an answer used to list the reply (1 for success, 0 for failure) and then the term of each entry in the
// resulting log, as in `[1, 1, 1, 3]`. It is now a single number that stands for a decision: reject, accept,
// or accept and erase from some index on. Answers to other kinds of question have kept their form.

import { dequal } from 'dequal'
import { APPEND_ANSWERS, acceptAndErase, OTHER_LOG_ANSWER } from '#analysis/decisions/answers.ts'
import type { PracticeKind, PracticeQuestion } from '#analysis/practice/practice.ts'
import { logIndex } from '#core/base/ids.ts'
import { type Log, termAt } from '#core/raft/model/log.ts'

const FORMER_SUCCESS = 1
const FORMER_FAILURE = 0

/**
 * Returns the key under which the answer to the question `name` is saved. An answer in the earlier form is
 * under `name` itself, so the new form needs another key.
 */
export const getPracticeAnswerId = (kind: PracticeKind, name: string): string =>
  kind === 'append' ? `${name}-decision` : name

/** Converts an answer from the earlier form. The result is right if and only if the original was. */
export function upgradePracticeAnswer(
  { decision }: PracticeQuestion,
  former: readonly number[],
): readonly number[] {
  if (decision?.kind !== 'append') return former
  const { server, after, rightAnswer } = decision
  const rightReply = rightAnswer === APPEND_ANSWERS.reject ? FORMER_FAILURE : FORMER_SUCCESS
  if (dequal(former, [rightReply, ...listTerms(after.log)])) return [rightAnswer]
  const closest = findClosestDecision(former, server.log)
  // Some mistakes can no longer be made, such as accepting the request without appending its entries. Such an
  // answer must not turn into the right one, so it becomes a special wrong answer.
  return [closest === rightAnswer ? OTHER_LOG_ANSWER : closest]
}

/** Returns the decision that has a former answer's reply, and erases the same entries of `logBefore`. */
function findClosestDecision([reply, ...answeredTerms]: readonly number[], logBefore: Log): number {
  if (reply !== FORMER_SUCCESS) return APPEND_ANSWERS.reject
  const firstChanged = listTerms(logBefore).findIndex((term, i) => term !== answeredTerms[i])
  // Log indexes start at 1.
  return firstChanged === -1 ? APPEND_ANSWERS.accept : acceptAndErase(firstChanged + 1)
}

const listTerms = (log: Log): number[] =>
  Array.from({ length: log.length }, (_, i) => termAt(log, logIndex(i + 1)))
