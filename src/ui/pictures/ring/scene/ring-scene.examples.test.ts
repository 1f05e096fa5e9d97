import { describe, expect, test } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import type { Unbranded } from '#core/raft/testing/server-test-bench.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import {
  type Act,
  crash,
  cut,
  ELECT_S1,
  pause,
  put,
  restart,
  restore,
  type Step,
  shortRun,
  timeOut,
  transfer,
} from '#core/simulation/testing/short-scripts.ts'
import { playTo } from '#engine/client/schedule/testing/play-moments.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { IDLE_LEADER_STATE } from '../../testing/fixtures.ts'
import { collectVotes, countAnswers } from './counts.ts'
import type { Label } from './label.ts'
import { listMarkedFacts } from './recent-facts.ts'
import { buildRingScene, type RingOptions } from './ring-scene.ts'
import { findCrown, listServerLabelSources, listTimers } from './servers.ts'
import { getShownCount } from './shown-count.ts'
import { findOpenVote, hasLogTail, listStatusLabels } from './statuses.ts'

const afterElection = (ms: number, ...steps: Step[]) => playTo(ms, shortRun({}, ELECT_S1, ...steps))
const draw = (moment: ReturnType<typeof playTo>, options: Partial<RingOptions> = {}) =>
  buildRingScene(moment, { width: 900, height: 700, isAtRest: true, ...options })
const readWords = (label?: Label) => label?.rows.flat().flatMap((part) => ('text' in part ? part.text : []))
const SPLIT: Act = { kind: 'Partition', groups: [[1, 2], [3]] }

type Changes = Partial<Unbranded<ServerViewModel>>

/** Returns S1 as it starts, with some changes. */
function createServer(changes: Changes): ServerViewModel {
  const { servers } = playTo(0, shortRun({})).frame
  return { ...servers[0], ...changes } as ServerViewModel
}

test.for<[string, number, Step[], string[]]>([
  ['a leader wears one', 55, [], ['S1 worn 1']],
  ['a crashed leader’s is gray', 55, [[50, crash(1)]], ['S1 fallen 0']],
  ['a crashed follower drops none', 55, [[50, crash(2)]], ['S1 worn 1']],
  ['a deposed leader’s keeps the old term', 61, [[50, timeOut(2)]], ['S1 fallen 1']],
  ['a transfer offers one', 55, [[50, transfer(1, 3)]], ['S1 worn 1', 'S3 offered 1']],
])('crowns: %s', ([, ms, steps, expected]) => {
  const moment = afterElection(ms, ...steps)
  const crowns = moment.frame.servers.flatMap((server) => {
    const crown = findCrown(server, moment.frame, listMarkedFacts(moment))
    return crown === null ? [] : `S${server.id} ${crown.kind} ${crown.term}`
  })
  expect(crowns).toEqual(expected)
})

test.for<[string, number, Step[], [granted: number, refused: number] | undefined]>([
  ['its own vote', 5, [], [1, 0]],
  ['a rival’s refusal', 22, [[2, timeOut(2), crash(3)]], [1, 1]],
  ['a vote that came after the victory', 22, [], [3, 0]],
  ['nothing after a partition', 23, [[22, SPLIT]], undefined],
  ['nothing after a new entry', 23, [[12, put()]], undefined],
])('the tally of S1 shows %s', ([, ms, steps, expected]) => {
  const moment = afterElection(ms, ...steps)
  const { servers, settings } = moment.frame
  const { count } = getShownCount(servers[0] ?? expect.unreachable(), settings, listMarkedFacts(moment))
  expect(count?.tallies.flatMap(({ granted, refused }) => [granted, refused])).toEqual(expected)
})

test('a candidate’s own vote counts only if it was cast and is on disk', () => {
  const writing = { until: 9, durableIndex: 0, durableTerm: 1, durableVote: null, heldMessageCount: 0 }
  const cases: Changes[] = [{ writing, currentTerm: 1 }, { writing, currentTerm: 2 }, { lacksOwnVote: true }]
  const votes = cases.map((changes) => collectVotes(createServer({ ...changes, role: 'candidate' })).granted)
  expect(votes).toEqual([[1], [], []])
})

test('each set of a joint configuration counts only its own voters (§6)', () => {
  const server = createServer({ members: { ...createServer({}).members, next: [3, 4, 5, 6] } })
  const answers = { of: 'votes', granted: [1, 3, 7].map(serverId), refused: [serverId(4)] } as const
  expect(countAnswers(answers, server, DEFAULT_SCENARIO.settings).tallies).toMatchObject([
    { voters: 3, granted: 2, refused: 0, needed: 2 },
    { voters: 4, granted: 1, refused: 1, needed: 3 },
  ])
})

test('a vote is shown until the voter hears from the winner', () => {
  const listVotes = ({ frame }: { frame: Frame }) =>
    listServerLabelSources(frame).map((source) => findOpenVote(source, frame))
  expect(listVotes(afterElection(25))).toEqual([null, 1, 1])
  expect(listVotes(afterElection(35, [22, cut(1, 3)]))).toEqual([null, null, 1])
  expect(listVotes(afterElection(35, [15, crash(1)]))).toEqual([null, 1, 1])
})

describe('a status', () => {
  type Source = Partial<Parameters<typeof listStatusLabels>[0]>
  const PLAIN = { count: null, hasLease: false, openVote: null, tailLength: 0, isCrowded: false }
  function buildStatus(changes: Changes, source: Source) {
    const [first = expect.unreachable()] = listServerLabelSources(playTo(0, shortRun({})).frame)
    const server = { ...first.server, ...changes } as ServerViewModel
    return listStatusLabels({ ...first, ...PLAIN, ...source, server })[0]
  }
  const counting = (of: 'votes' | 'confirmations', ...counts: number[]): Source => ({
    count: { of, tallies: counts.map((granted) => ({ voters: 3, granted, refused: 0, needed: 2, term: 1 })) },
  })
  const leader = { role: 'leader' } as const

  test.for<[string, Changes, Source, string[] | undefined]>([
    ['a crashed voter', { state: 'down', currentTerm: 3, votedFor: 2 }, {}, ['disk: term 3', 'voted for S2']],
    ['a paused server', { state: 'paused', waitingCount: 1 }, {}, ['Follower', 'paused', '1 queued']],
    ['a follower in a crowd', {}, { isCrowded: true }, undefined],
    ['a voter in a crowd', {}, { isCrowded: true, openVote: serverId(2) }, ['voted for S2']],
    ['a learner in a crowd', {}, { isCrowded: true, membership: 'learner' }, ['Learner']],
    ['an outgoing voter', {}, { membership: 'old' }, ['Follower', 'old config']],
    ['a removed leader', leader, { membership: 'outside' }, ['Leader', 'not a member']],
    ['a lease holder', leader, { hasLease: true }, ['Leader', 'holds a lease']],
    ['a narrow winner', leader, counting('votes', 2), ['2 votes win']],
    ['a leader without a majority', leader, counting('votes', 1), ['Leader']],
    ['a confirmed read', leader, counting('confirmations', 2), ['read confirmed']],
    ['half of a joint quorum', leader, counting('confirmations', 2, 1), ['old', 'new', 'confirming a read']],
  ])('of %s', ([, changes, source, expected]) => {
    expect(readWords(buildStatus(changes, source))).toEqual(expected)
  })

  test('shows the last six entries, and which of those are committed', () => {
    const log = { tailTerms: [1, 1, 1, 2, 2, 2, 3], lastIndex: 10, commitIndex: 8 }
    expect(buildStatus(log, { tailLength: 6 })?.rows[0]).toMatchObject([
      { terms: [1, 1, 2, 2, 2, 3], committed: 4, hasEarlier: true },
    ])
  })
})

test('a lease runs out by the leader’s own clock', () => {
  const settings = { ...DEFAULT_SCENARIO.settings, electionTimeoutMin: millis(200) }
  const leaderState = { ...IDLE_LEADER_STATE, leaseUntil: millis(100) }
  const leader = createServer({ leaderState, electionDue: Infinity, clockRate: 2000 })
  expect(listTimers(leader, settings, millis(50))).toEqual([{ kind: 'lease', remaining: 0.5 }])
  expect(listTimers(leader, settings, millis(100))).toEqual([])
})

test('the sides of a partition count running voters, unless that would answer a question', () => {
  const readSides = (hidesMajority: boolean, ...acts: Act[]) =>
    draw(afterElection(55, [50, SPLIT, ...acts]), { hidesMajority })
      .sides.map(({ accessibleName }) => accessibleName)
      .sort()
  expect(readSides(false)).toEqual(['S1, S2. Majority: 2 of 3', 'S3. Minority: 1 of 3'])
  expect(readSides(false, pause(2))[0]).toBe('S1, S2. Minority: 1 of 3')
  expect(readSides(true)).toEqual(['S1, S2', 'S3'])
})

test.for<[string, Act, Act]>([
  ['its link is cut', cut(1, 3), restore(1, 3)],
  ['its recipient is down', crash(3), restart(3)],
])('a lost request is marked only while %s', ([, fault, remedy]) => {
  const listMarked = (...steps: Step[]) =>
    draw(afterElection(11.2, [2, fault, pause(2)], ...steps)).losses.map(({ record }) => record.to)
  expect(listMarked()).toEqual([3])
  expect(listMarked([11.1, remedy])).toEqual([])
})

test('a forced timeout has no card if a lesson scripted it, or after a crash', () => {
  expect(draw(afterElection(2)).decisions).toHaveLength(1)
  expect(draw(afterElection(2), { isScriptedTimeout: () => true }).decisions).toEqual([])
  expect(draw(afterElection(1, [1, crash(3)])).decisions).toEqual([])
})

test.for<[string, Partial<RingOptions>, servers: number, logs: number]>([
  ['a slide', { width: 1216, height: 490, minFontSize: 20 }, 5, 5],
  ['half of a slide', { width: 500, height: 490, minFontSize: 20 }, 5, 5],
  ['a phone', { width: 390, height: 440 }, 9, 9],
  ['a thumbnail', { width: 200, height: 150 }, 9, 0],
])('on %s, every server has its log beside it, or none has', ([, pane, servers, expected]) => {
  const commands = Array.from({ length: 7 }, () => put())
  const moment = playTo(
    125,
    shortRun({ servers }, ELECT_S1, [40, ...commands], [100, crash(3)], [120, timeOut(4)]),
  )
  const statuses = draw(moment, { ...pane, showsLogs: true }).servers.map(({ status }) => status?.label)
  expect(statuses.filter(hasLogTail)).toHaveLength(expected)
})
