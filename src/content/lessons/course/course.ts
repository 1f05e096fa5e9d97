import type { Lesson } from '../lesson.ts'
import { mayTheLeaderAnswerAlone } from './clients/may-the-leader-answer-alone.ts'
import { carriedOutTwice } from './crashes/carried-out-twice.ts'
import { isMyRequestLost } from './crashes/is-my-request-lost.ts'
import { whatMustBeOnDisk } from './crashes/what-must-be-on-disk.ts'
import { moreThanHalfDown } from './elections/more-than-half-down.ts'
import { returningServer } from './elections/returning-server.ts'
import { timeoutTooShort } from './elections/timeout-too-short.ts'
import { twoAskAtOnce } from './elections/two-ask-at-once.ts'
import { twoLeaders } from './elections/two-leaders.ts'
import { whoDecidesWhoLeads } from './elections/who-decides-who-leads.ts'
import { leaderRemovesItself } from './growing/leader-removes-itself.ts'
import { logTooLong } from './growing/log-too-long.ts'
import { newEmptyServer } from './growing/new-empty-server.ts'
import { notAllAtOnce } from './growing/not-all-at-once.ts'
import { couldTheseLogsOccur } from './log/could-these-logs-occur.ts'
import { emptyEntry } from './log/empty-entry.ts'
import { isAMajorityEnough } from './log/is-a-majority-enough.ts'
import { lateMessage } from './log/late-message.ts'
import { whenIsACommandSafe } from './log/when-is-a-command-safe.ts'
import { whichCanWin } from './log/which-can-win.ts'
import { whoseLogIsRight } from './log/whose-log-is-right.ts'
import { threeMinutes } from './three-minutes.ts'

/** Every lesson, in the order in which they are best taken. */
export const COURSE: readonly Lesson[] = [
  threeMinutes,
  whoDecidesWhoLeads,
  twoAskAtOnce,
  twoLeaders,
  returningServer,
  moreThanHalfDown,
  timeoutTooShort,
  whenIsACommandSafe,
  whichCanWin,
  whoseLogIsRight,
  isAMajorityEnough,
  emptyEntry,
  lateMessage,
  couldTheseLogsOccur,
  whatMustBeOnDisk,
  isMyRequestLost,
  carriedOutTwice,
  mayTheLeaderAnswerAlone,
  logTooLong,
  notAllAtOnce,
  newEmptyServer,
  leaderRemovesItself,
]
