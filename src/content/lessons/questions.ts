/** What people ask about Raft in courses, exams and forums, and the stop that answers it. */
export interface Asked {
  readonly text: string
  readonly lesson: string
  /** Counted from 1. */
  readonly stop: number
}

const asked = (text: string, lesson: string, stop: number): Asked => ({ text, lesson, stop })

export const QUESTIONS: readonly Asked[] = [
  asked('Can a committed entry be lost?', 'whose-log-is-right', 5),
  asked('Why may a leader not commit entries of old terms by counting?', 'is-a-majority-enough', 7),
  asked('Can there be two leaders at the same time?', 'two-leaders', 3),
  asked('How does the old leader learn that it must stop?', 'two-leaders', 6),
  asked('The leader crashes before it copies my request. Is it lost?', 'is-my-request-lost', 2),
  asked('The leader commits, then crashes before it tells the others. What now?', 'is-my-request-lost', 4),
  asked('Is it a majority of the live servers, or of all servers?', 'more-than-half-down', 3),
  asked('What happens if more than half of the servers die?', 'more-than-half-down', 4),
  asked('Are writes on the minority side of a partition lost?', 'two-leaders', 7),
  asked('Why are election timeouts random?', 'two-ask-at-once', 6),
  asked('What if the election timeout is too short?', 'timeout-too-short', 2),
  asked('Can a leader stop leading without a crash?', 'returning-server', 4),
  asked('Which servers in Figure 7 can be elected?', 'which-can-win', 4),
  asked('Could this log occur?', 'could-these-logs-occur', 1),
  asked('When does a follower erase conflicting entries?', 'late-message', 3),
  asked('What is the difference between committed and applied?', 'when-is-a-command-safe', 5),
  asked('Why is commitIndex not stored on disk?', 'what-must-be-on-disk', 6),
  asked('When does the term rise?', 'who-decides-who-leads', 7),
  asked('lastLogIndex or prevLogIndex: which is which?', 'whose-log-is-right', 2),
  asked('Why must votes be stored on disk?', 'what-must-be-on-disk', 2),
  asked('Why does a follower truncate its log only on a conflict?', 'late-message', 2),
  asked('What do stale messages and replies do?', 'late-message', 5),
  asked('May the leader answer reads alone?', 'may-the-leader-answer-alone', 4),
  asked('Why does a server that returns disturb the others?', 'returning-server', 4),
  asked('Why not switch all members at once?', 'not-all-at-once', 3),
]
