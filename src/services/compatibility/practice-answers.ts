// A practice question about an AppendEntries used to be answered with the reply and the resulting log: 1 for success
// or 0 for failure, followed by the term of each entry. It is now a `DecisionAnswer`. The other kinds kept their form.

import { APPEND_ANSWERS, acceptAndErase, OTHER_LOG_ANSWER } from '#analysis/decisions/answers.ts'
import type { PracticeKind, PracticeQuestion } from '#analysis/practice/practice.ts'
import { logIndex } from '#core/base/ids.ts'
import { type Log, termAt } from '#core/raft/model/log.ts'

/** Returns the key of the answer to the practice question `name`. An answer in the earlier form is under `name` itself. */
export const getPracticeAnswerId = (kind: PracticeKind, name: string): string =>
  kind === 'append' ? `${name}-decision` : name

/** Converts an answer from the earlier form. The result is right if and only if the original was. */
export function upgradePracticeAnswer(
  { decision }: PracticeQuestion,
  former: readonly number[],
): readonly number[] {
  if (decision?.kind !== 'append') return former
  const { server, after, answer: right } = decision
  const formerSolution = [Number(right !== APPEND_ANSWERS.reject), ...listTerms(after.log)]
  if (former.join() === formerSolution.join()) return [right]
  const [success, ...terms] = former
  const kept = listTerms(server.log).findIndex((term, i) => term !== terms[i])
  const accept = kept === -1 ? APPEND_ANSWERS.accept : acceptAndErase(kept + 1)
  const closest = success === 1 ? accept : APPEND_ANSWERS.reject
  // Some mistakes can no longer be made, such as accepting the request without appending its entries.
  return [closest === right ? OTHER_LOG_ANSWER : closest]
}

const listTerms = (log: Log): number[] =>
  Array.from({ length: log.length }, (_, i) => termAt(log, logIndex(i + 1)))
