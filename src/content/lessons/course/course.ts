import type { Lesson } from '../lesson.ts'
import { staleReadLesson } from './clients/stale-read.ts'
import { duplicateCommandLesson } from './crashes/duplicate-command.ts'
import { isMyRequestLostLesson } from './crashes/is-my-request-lost.ts'
import { whatMustBeOnDiskLesson } from './crashes/what-must-be-on-disk.ts'
import { moreThanHalfDownLesson } from './elections/more-than-half-down.ts'
import { returningServerLesson } from './elections/returning-server.ts'
import { splitVoteLesson } from './elections/split-vote.ts'
import { timeoutTooShortLesson } from './elections/timeout-too-short.ts'
import { twoLeadersLesson } from './elections/two-leaders.ts'
import { whoDecidesWhoLeadsLesson } from './elections/who-decides-who-leads.ts'
import { couldTheseLogsOccurLesson } from './log/could-these-logs-occur.ts'
import { electionRestrictionLesson } from './log/election-restriction.ts'
import { isAMajorityEnoughLesson } from './log/is-a-majority-enough.ts'
import { lateMessageLesson } from './log/late-message.ts'
import { noOpEntryLesson } from './log/no-op-entry.ts'
import { whenIsACommandSafeLesson } from './log/when-is-a-command-safe.ts'
import { whoseLogIsRightLesson } from './log/whose-log-is-right.ts'
import { jointConsensusLesson } from './operations/joint-consensus.ts'
import { leaderRemovesItselfLesson } from './operations/leader-removes-itself.ts'
import { logTooLongLesson } from './operations/log-too-long.ts'
import { newEmptyServerLesson } from './operations/new-empty-server.ts'
import { raftInThreeMinutesLesson } from './raft-in-three-minutes.ts'

/** All lessons of the course, in recommended order. */
export const COURSE_LESSONS: readonly Lesson[] = [
  raftInThreeMinutesLesson,
  whoDecidesWhoLeadsLesson,
  splitVoteLesson,
  twoLeadersLesson,
  returningServerLesson,
  moreThanHalfDownLesson,
  timeoutTooShortLesson,
  whenIsACommandSafeLesson,
  electionRestrictionLesson,
  whoseLogIsRightLesson,
  isAMajorityEnoughLesson,
  noOpEntryLesson,
  lateMessageLesson,
  couldTheseLogsOccurLesson,
  whatMustBeOnDiskLesson,
  isMyRequestLostLesson,
  duplicateCommandLesson,
  staleReadLesson,
  logTooLongLesson,
  jointConsensusLesson,
  newEmptyServerLesson,
  leaderRemovesItselfLesson,
]
