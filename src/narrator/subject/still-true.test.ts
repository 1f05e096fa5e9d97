import { expect, test } from 'vitest'
import { PRE_VOTE_RULE } from '#core/raft/model/election-facts.ts'
import {
  type Act,
  crash,
  cut,
  pause,
  put,
  restart,
  restore,
  timeOut,
  transfer,
} from '#core/simulation/testing/short-scripts.ts'
import {
  changeSettings,
  type FactSketch,
  frameUnderS1,
  isolate,
  recordOf,
  stall,
} from '#engine/worker/testing/examples.ts'
import { isSummaryStillTrue } from './still-true.ts'

const holds = (fact: FactSketch, acts: Act[], ms = 0) =>
  isSummaryStillTrue(recordOf(fact), frameUnderS1(acts, ms))
const LINK = { from: 1, to: 2 }
const S2_REFUSES = { kind: 'VoteRefused', server: 2, candidate: 3 } as const

test.for<[fact: FactSketch, holdsAfter: Act[], endsWith: Act]>([
  [{ kind: 'Healed' }, [], cut(3, 2)],
  [{ kind: 'Partitioned', groups: [[1], [2, 3]] }, [isolate(1)], restore(3, 1)],
  [{ kind: 'Isolated', server: 1 }, [isolate(1)], restore(1, 3)],
  [{ kind: 'LinkCut', ...LINK }, [isolate(1)], restore(1, 2)],
  [{ kind: 'LinkRestored', ...LINK }, [cut(2, 1)], cut(1, 2)],
  [{ kind: 'LinkSetBothWays', ...LINK, cut: 'none' }, [], cut(2, 1)],
  [{ kind: 'LinkSetBothWays', ...LINK, cut: 'forward' }, [cut(1, 2)], cut(2, 1)],
  [{ kind: 'LinkSetBothWays', ...LINK, cut: 'both' }, [isolate(1)], restore(1, 2)],
  [{ kind: 'LinksSet', cut: [[1, 2]], restored: [[1, 3]] }, [cut(1, 2)], cut(1, 3)],
  [{ kind: 'ServerCrashed', server: 2 }, [crash(2)], restart(2)],
  [{ kind: 'ServersCrashed', servers: [2, 3] }, [crash(2), crash(3)], restart(3)],
  [{ kind: 'ServerRestarted', server: 2, lastIndex: 0 }, [], timeOut(2)],
  [{ kind: 'ServersRestarted', servers: [2, 3] }, [], timeOut(3)],
  [{ kind: 'ServerPaused', server: 2 }, [pause(2)], crash(2)],
  [{ kind: 'ServerResumed', server: 2 }, [], pause(2)],
  [{ kind: 'DiskRecovered', server: 2 }, [], stall(2)],
  [{ kind: 'BecameCandidate', server: 2, term: 2 }, [timeOut(2)], timeOut(2)],
  [{ kind: 'VoteGranted', server: 2, term: 1 }, [], timeOut(2)],
  [{ kind: 'YieldedToLeader', server: 2, leader: 1, term: 1 }, [], timeOut(2)],
  [{ kind: 'YieldedToLeader', server: 2, leader: 1, rule: PRE_VOTE_RULE }, [], crash(1)],
  [{ kind: 'CommandRedirected', server: 2, leader: 1 }, [], timeOut(2)],
  [{ ...S2_REFUSES, why: { kind: 'StaleTerm', ownTerm: 1, leaderTerm: 0 } }, [], timeOut(2)],
  [{ ...S2_REFUSES, why: { kind: 'AlreadyVoted', votedFor: 1 } }, [], timeOut(2)],
  [{ ...S2_REFUSES, why: { kind: 'HearsLeader', leader: 1 } }, [], timeOut(2)],
])('%j keeps the present tense until an intervention undoes it', ([fact, acts, ending]) => {
  expect([holds(fact, acts), holds(fact, [...acts, ending])]).toEqual([true, false])
})

const TOO_SHORT = { kind: 'LogTooShort', prevLogIndex: 1 }

test.for<[fact: FactSketch, endsAtMs: number, acts: Act[]]>([
  [{ kind: 'BecameCandidate', server: 2, term: 2 }, 20, [timeOut(2)]],
  [{ kind: 'PreVoteStarted', server: 2, term: 2 }, 31, [changeSettings({ preVote: true }), timeOut(2)]],
  [{ kind: 'BecameLeader', server: 1, term: 1 }, 20, [isolate(1), timeOut(2)]],
  [{ kind: 'TermAdopted', server: 3, term: 1 }, 10, [timeOut(2)]],
  [{ kind: 'CommandAppended', server: 1, term: 1, index: 1 }, 30, [put()]],
  [{ kind: 'ServerRestarted', server: 2, lastIndex: 0 }, 20, [put()]],
  [{ kind: 'AppendRefused', server: 2, leader: 1, why: TOO_SHORT }, 20, [put()]],
  [{ kind: 'VoteRefused', server: 1, candidate: 2, why: { kind: 'LogBehind' } }, 20, [put()]],
  [{ kind: 'TransferStarted', server: 1, to: 2 }, 20, [transfer(1, 2)]],
])('%j keeps the present tense until a message arrives after %i ms', ([fact, ms, acts]) => {
  expect([holds(fact, acts, ms - 1), holds(fact, acts, ms)]).toEqual([true, false])
})

test('a summary that the frame cannot confirm lasts only until the next event', () => {
  const frame = frameUnderS1([])
  const record = recordOf({ kind: 'EntriesAppended', server: 2, leader: 3 })
  const holdsFrom = (event: number) => isSummaryStillTrue({ ...record, event }, frame)
  expect([frame.eventCount - 1, frame.eventCount - 2].map(holdsFrom)).toEqual([true, false])
})
