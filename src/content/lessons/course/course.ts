import type { Lesson } from '../lesson.ts'
import { staleReadLesson } from './clients/may-the-leader-answer-alone.ts'
import { duplicateCommandLesson } from './crashes/carried-out-twice.ts'
import { isMyRequestLostLesson } from './crashes/is-my-request-lost.ts'
import { whatMustBeOnDiskLesson } from './crashes/what-must-be-on-disk.ts'
import { moreThanHalfDownLesson } from './elections/more-than-half-down.ts'
import { returningServerLesson } from './elections/returning-server.ts'
import { timeoutTooShortLesson } from './elections/timeout-too-short.ts'
import { splitVoteLesson } from './elections/two-ask-at-once.ts'
import { twoLeadersLesson } from './elections/two-leaders.ts'
import { whoDecidesWhoLeadsLesson } from './elections/who-decides-who-leads.ts'
import { leaderRemovesItselfLesson } from './growing/leader-removes-itself.ts'
import { logTooLongLesson } from './growing/log-too-long.ts'
import { newEmptyServerLesson } from './growing/new-empty-server.ts'
import { jointConsensusLesson } from './growing/not-all-at-once.ts'
import { couldTheseLogsOccurLesson } from './log/could-these-logs-occur.ts'
import { noOpEntryLesson } from './log/empty-entry.ts'
import { isAMajorityEnoughLesson } from './log/is-a-majority-enough.ts'
import { lateMessageLesson } from './log/late-message.ts'
import { whenIsACommandSafeLesson } from './log/when-is-a-command-safe.ts'
import { electionRestrictionLesson } from './log/which-can-win.ts'
import { whoseLogIsRightLesson } from './log/whose-log-is-right.ts'
import { raftInThreeMinutesLesson } from './three-minutes.ts'

/** All lessons of the course, in recommended order. */
export const COURSE: readonly Lesson[] = [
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
