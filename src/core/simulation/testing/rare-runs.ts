import { millis } from '../../base/ids.ts'
import {
  type Act,
  change,
  crash,
  cut,
  ELECT_S1,
  pause,
  put,
  restart,
  restore,
  resume,
  shortRun,
  slowLink,
  timeOut,
  transfer,
} from './short-scripts.ts'

const delay = (from: number, to: number, n: number, ms: number): Act => ({
  kind: 'Delay',
  message: { from, to, n, copy: 0 },
  by: millis(ms),
})
const resetLink = (from: number, to: number): Act => ({ kind: 'SetLink', from, to, settings: null })
const NO_OP = { settings: { noOp: true } }
const ALL = [1, 2, 3]

/**
 * Short runs in which a fact is easy to get wrong, by name, for tests of both facts and captions. What each is named
 * for happens within 400 ms of its last intervention.
 */
export const RARE_RUNS = {
  removedWhileReplying: shortRun(NO_OP, ELECT_S1, [70, change([], [3])]),
  catchUpIsAbandoned: shortRun(
    { settings: { noOp: true, catchUp: true } },
    ELECT_S1,
    [50, put()],
    [100, change([4])],
    [125, delay(4, 1, 1, 3100), crash(4)],
    [2900, change([], [3])],
  ),
  preVoteIsWon: shortRun({ settings: { preVote: true } }, ELECT_S1),
  timeoutNowReachesLearner: shortRun(
    { settings: { noOp: true, preVote: true, checkQuorum: true } },
    ELECT_S1,
    [70, put()],
    [115, transfer(1, 2), delay(1, 2, 5, 700)],
    [450, change([], [2])],
    [520, { kind: 'AddLearner', server: 2 }],
  ),
  requestOutlivesItsReply: shortRun(
    { settings: { sessions: true, clientTimeout: millis(100) } },
    ELECT_S1,
    [100, put()],
    [145, delay(11, 1, 2, 600)],
    [500, put()],
  ),
  refusalIsOvertaken: shortRun(
    { settings: { pipeline: 4 } },
    ELECT_S1,
    [100, put()],
    [102, put()],
    [104, put()],
    [111, delay(1, 2, 4, 6)],
    [125, delay(2, 1, 4, 20), delay(2, 1, 5, 20)],
  ),
  restartDuringSnapshot: shortRun(
    { settings: { noOp: true, snapshotAt: 2, snapshotChunk: 4 } },
    ELECT_S1,
    [25, crash(3)],
    [50, put()],
    [200, restart(3)],
    [305, crash(3), restart(3)],
  ),
  committedTwice: shortRun(NO_OP, ELECT_S1, [100, put()], [133, crash(1)]),
  deposedLeaderCommitsLate: shortRun(NO_OP, ELECT_S1, [100, put()], [125, pause(1)], [500, resume(1)]),
  changeIsCommittedUnnoticed: shortRun(
    { servers: 4, settings: { membership: 'single', clientTimeout: millis(100) } },
    ELECT_S1,
    [50, put()],
    [100, change([], [4])],
    [133, crash(1), crash(4)],
    [140, timeOut(2)],
    [200, change([], [1])],
  ),
  /** Figure 8 (d), in which S1 reads its acknowledgments only after S5 has overwritten the entry. */
  heldEntryWasOverwritten: shortRun(
    { servers: 5, logs: ['12', '1', '1', '1', '13'] },
    [1, cut(1, 5), timeOut(1), timeOut(1)],
    [55, pause(1)],
    [100, timeOut(5), timeOut(5)],
    [150, put(5)],
    [300, resume(1)],
  ),
  linkIsSetBothWays: shortRun(
    {},
    ELECT_S1,
    [100, cut(1, 2), cut(2, 1)],
    [110, restore(1, 2), restore(2, 1)],
    [120, restore(1, 2), cut(2, 1)],
  ),
  severalLinksAreSet: shortRun(
    {},
    ELECT_S1,
    [100, cut(2, 1), cut(3, 1)],
    [105, restore(2, 1), restore(3, 1)],
    [110, cut(1, 2), cut(2, 1), cut(1, 3), cut(3, 1)],
    [115, restore(1, 2), restore(2, 1), restore(1, 3), restore(3, 1)],
    [120, cut(1, 2), cut(2, 3), restore(1, 2)],
    [125, cut(3, 1), { kind: 'Heal' }, cut(1, 2), cut(2, 3)],
  ),
  linkLatencyIsSetBothWays: shortRun(
    {},
    ELECT_S1,
    [100, slowLink(1, 2, 25), slowLink(2, 1, 25), slowLink(1, 3, 5), slowLink(3, 1, 5)],
    [105, slowLink(1, 3, 5), slowLink(3, 1, 5)],
    [110, slowLink(1, 2, 20), slowLink(2, 1, 30)],
    [120, resetLink(1, 2), resetLink(2, 1)],
    [130, slowLink(1, 3, 20), resetLink(3, 1)],
    [140, slowLink(1, 3, 20), slowLink(3, 1, 20), slowLink(2, 3, 20), slowLink(3, 2, 20)],
    [150, resetLink(1, 3), resetLink(2, 3)],
  ),
  powerCut: shortRun(
    { settings: { diskLatency: millis(5) } },
    ELECT_S1,
    [100, put()],
    [112, ...ALL.map(crash)],
    [120, ...ALL.map(restart)],
  ),
  powerCutBeforeFsync: shortRun(
    { settings: { replyBeforeFsync: true } },
    ELECT_S1,
    [100, put()],
    [125, ...ALL.map(crash)],
  ),
  twoServersAreAdded: shortRun({ settings: { membership: 'joint' } }, ELECT_S1, [100, change([4, 5])]),
}
