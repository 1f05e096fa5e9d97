import { describe, expect, test } from 'vitest'
import type { LogBoardState } from '#analysis/logs/board.ts'
import { commonPrefixLength } from '#analysis/logs/board.ts'
import { runRandomRaftModel } from '#analysis/logs/random-model.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import { parseScenarioFile, serializeScenario } from '#core/scenario/file.ts'
import { decodeScenarioLink, encodeScenarioLink } from '#core/scenario/link.ts'
import { listServerNames, type Scenario } from '#core/scenario/scenario.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { SimulationHistory } from '#core/simulation/history/history.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { analyzeLogBoard } from './analyze.ts'
import { findLogEntryOverwritePlan } from './entry-loss.ts'
import { formatClusterLogs, parseClusterLogs } from './notation/board-text.ts'
import { decodeClusterLogsFromUrl, encodeClusterLogsForUrl } from './notation/board-url.ts'
import { describeWhetherLogsCanOccur } from './text/reachability.ts'
import {
  buildEntryLossScenario,
  buildScenarioProducingLogs,
  buildScenarioStartingFromLogs,
} from './text/scenarios.ts'

function parse(text: string): LogBoardState {
  const parsed = parseClusterLogs(text)
  if (!parsed.ok) throw new Error(parsed.sentence)
  return parsed.board
}

function analyzeReachable(board: LogBoardState) {
  const analysis = analyzeLogBoard(board)
  if (analysis.kind !== 'possible')
    throw new Error(`${formatClusterLogs(board)}\n${describeWhetherLogsCanOccur(analysis, board)}`)
  return analysis
}

const simulate = (scenario: Scenario) => new SimulationHistory(scenario, (world) => new RunChecker(world))

const FIGURE_7 = `1 2 3 4 5 6 7 8 9 10 11 12   log index
leader for term 8   1 1 1 4 4 5 5 6 6 6
possible followers
(a) 1 1 1 4 4 5 5 6 6
(b) 1 1 1 4
(c) 1 1 1 4 4 5 5 6 6 6 6
(d) 1 1 1 4 4 5 5 6 6 6 7 7
(e) 1 1 1 4 4 4 4
(f) 1 1 1 2 2 2 3 3 3 3 3`

describe('pasted text', () => {
  const FIGURE_8C = 'S1: 1 2 4 leader term 4 commit 1; S2: 1 2; S3: 1 2; S4: 1; S5: 1 3 down'
  test.for([
    ['  1 2 3\nS1 1 2 4 (leader, term 4, commitIndex=1)\nS2 1 2\nS3 1 2\nS4 1\nS5 1 3 (crashed)', FIGURE_8C],
    ['leader: S1\ncurrentTerm = 4\ncommit index: 1\n1 2 4\n1 2\n1 2\n1\n1 3 down', FIGURE_8C],
    ['S1*: [1,2,4]\nS2: [1,2]\nS3: [1,2]\nS4: [1]\nS5: [1,3] down\ncommitted up to index 1', FIGURE_8C],
    ['S1 1 2 4\nS2 1 2\nS3 1 2\nS4 1\nS5 1 3 down\nS1 is the leader in term 4, commit index is 1', FIGURE_8C],
    ['S1 (leader, term 4): 1 2\nS2 (follower): 1\nS3 (follower):', 'S1: 1 2 leader term 4; S2: 1; S3: -'],
    ['| index | 1 | 2 |\n|---|---|---|\n| A | 1 | 1 |\n| B | 1 | |\n| C | | |', 'A: 1 1; B: 1; C: -'],
    [
      'Node 0 1 1\nNode 1 1\nNode 2 - term 2 vote Node 0',
      'Node 0: 1 1; Node 1: 1; Node 2: - term 2 vote Node0',
    ],
    ['n1\t1\t2\nn2\t1\nn3\t1\nleader n1', 'n1: 1 2 leader term 2; n2: 1; n3: 1'],
    ['a) 1 1\nb) 1\nc. 1', 'a: 1 1; b: 1; c: 1'],
    ['S0: 1\nS1: 1 1\nS2: -', 'S0: 1; S1: 1 1; S2: -'],
    ['1: 1 2\n2: 1\n3: 1', '1: 1 2; 2: 1; 3: 1'],
    ['leader 1 1\nfollower 1\nfollower 1 1', 'S1: 1 1 leader term 1; S2: 1; S3: 1 1'],
    ['Leader: 1 1\nFollower 1: 1\nFollower 2: 1 2', 'leader: 1 1 term 3; Follower 1: 1; Follower 2: 1 2'],
    ['leader: -\nA: -\nB: -', 'leader: - term 1; A: -; B: -'],
    ['S1: 1 1 commit 1\nS2: 1 1 commit 2\nS3: 1', 'S1: 1 1; S2: 1 1 commit 2; S3: 1'],
    // A row of indexes.
    ['1 2 3 4 ...\n1 2\n1\n1', 'S1: 1 2; S2: 1; S3: 1'],
    ['1 2 3 4\n1 1 2 2\n1 1 2\n1 1', 'S1: 1 1 2 2; S2: 1 1 2; S3: 1 1'],
    // A first log that only looks like one.
    ['1 2 3\n1 2\n1', 'S1: 1 2 3; S2: 1 2; S3: 1'],
    ['1 2 3\n1 2\n1 2\n1', 'S1: 1 2 3; S2: 1 2; S3: 1 2; S4: 1'],
    ['1 2 3\n1 1 3\n1', 'S1: 1 2 3; S2: 1 1 3; S3: 1'],
    ['1 2\nS2: 1\nS3: 1', 'S1: 1 2; S2: 1; S3: 1'],
    ['1 2 3', 'S1: 1 2 3'],
  ] as const)('%j', ([text, expected]) => {
    const board = parse(text)
    expect(formatClusterLogs(board).replaceAll('\n', '; ')).toBe(expected)
    expect(parse(formatClusterLogs(board))).toEqual(board)
    expect(decodeClusterLogsFromUrl(encodeClusterLogsForUrl(board))).toEqual({ ok: true, board })
  })

  test.for([
    ['A: 1 leader\nB: 1 leader', 'Both A and B are marked as the leader. Mark only the current one.'],
    ['leader: S4\n1\n1', 'The leader is given as S4, but there is no log for S4.'],
    [
      'term 3\n1\n1',
      'A term on a line by itself is read as the leader’s term. Add a line that names the leader, such as “leader: S1”.',
    ],
    ['term 3\n1 leader term 2', 'The leader’s term is given as both 2 and 3.'],
    ['1 leader term 0', 'The leader’s term must be between 1 and 999,000.'],
    ['1 commit x', 'The commit index must be a number from 0 to 30, such as “commit 2”.'],
    ['index 1 2 4\n1 1 1', 'The indexes must be consecutive numbers, such as 1 2 3 or 10 11 12.'],
    ['(a) 1\nA: 1', 'There are two logs for A. Start each line with its own label, as in “S1: 1 1 2”.'],
    ['(a) 1\n(b) 1 x', `(b): ${sourceText('notATerm', { token: 'x' })}`],
  ] as const)('rejects %j', ([text, sentence]) => {
    expect({ ...parseClusterLogs(text), line: undefined }).toEqual({ ok: false, sentence })
  })

  test('Figure 7 reads the same with a bare row of indexes and no term', () => {
    const board = parse(FIGURE_7)
    expect(board.map(({ label }) => label).join()).toBe('leader,(a),(b),(c),(d),(e),(f)')
    expect(board[0]).toMatchObject({ isLeader: true, currentTerm: 8 })
    expect(parse(FIGURE_7.replace('log index', '').replace('for term 8', ''))).toEqual(board)
  })
})

test.for([
  ['1 leader term 1 vote none; 1; 1', 'without having voted for itself'],
  ['1 leader term 1; 1 2; 1', 'because S2 has reached term 2'],
  ['1 leader term 1; 1 1; 1', 'S2 has an entry from term 1 at index 2 that S1 lacks.'],
  [
    '1 leader term 3; 1 2; 1 2',
    `${sourceText('cannotHaveWon', { server: 'S1', term: 3 })} The logs, terms or votes shown rule out a vote from S2 or S3`,
  ],
  ['1 2 leader term 2; 1 1; 1 1; 1 1; 1', sourceText('cannotHaveWon', { server: 'S1', term: 2 })],
  ['1 leader commit 2; 1; 1', 'The commit index is 2, but S1 has no entry at that index.'],
  ['1 1 leader commit 2; 1; 1', 'is on only 1 of 3 servers'],
  // Figure 8 (c): entry 2 is on a majority, but S5 can still overwrite it.
  [
    '1 2 4 leader commit 2; 1 2; 1 2; 1; 1 3',
    'Entry 2 is stored on a majority, but it cannot have been committed yet.',
  ],
] as const)('%j is contradictory', ([text, sentence]) => {
  expect(describeWhetherLogsCanOccur(analyzeLogBoard(parse(text)), parse(text))).toContain(sentence)
})

test('the leader and the commit index narrow down what is committed', () => {
  const statuses = (text: string) => analyzeReachable(parse(text)).commitStatuses[0]?.join(' ')
  // Without a leader, the entries may have been copied in a later term, which does not commit them.
  expect(statuses('1 1; 1 1; 1')).toBe('maybe maybe')
  expect(statuses('1 1 commit 1; 1 1; 1')).toBe('yes maybe')
  expect(statuses('1 1 leader term 1; 1 1; 1')).toBe('yes yes')
})

test('in random runs, the true leader and commit index are accepted, and the simulator continues from them', {
  tags: 'slow',
}, () => {
  let leaders = 0
  const runs = byTestSize({ full: 400 })
  for (let seed = 1; seed <= runs; seed++) {
    const run = runRandomRaftModel(seed, 2 + (seed % 4), 8, 6)
    const commitIndex = seed % (run.committed.length + 1)
    const owner = run.board.findIndex(({ log }) => commonPrefixLength(log, run.committed) >= commitIndex)
    const board = run.board.map((server, s) => ({
      ...server,
      ...(seed % 3 > 0 && { votedFor: null }),
      ...(seed % 3 > 1 && s !== run.leader && { currentTerm: null }),
      ...(s === run.leader && { isLeader: true as const }),
      ...(s === owner && commitIndex > 0 && { commitIndex }),
    }))
    const where = formatClusterLogs(board)
    const { commitStatuses, replay } = analyzeReachable(board)
    for (const [s, { log }] of board.entries())
      for (const [i, status] of (commitStatuses[s] ?? []).entries())
        expect(status, where).not.toBe(commonPrefixLength(log, run.committed) > i ? 'no' : 'yes')

    const scenario = buildScenarioStartingFromLogs(board, replay)
    expect(validateScenario(scenario), where).toEqual({ ok: true, scenario })
    const history = simulate(scenario)
    const readLeader = () => {
      const { role, currentTerm } = history.world.hosts[run.leader]?.server ?? {}
      return [role, currentTerm]
    }
    const first = readLeader()
    expect(history.world.highestCommitIndex, where).toBe(commitIndex)
    history.goTo({ kind: 'time', at: millis(600) })
    expect([history.end, history.findings], where).toEqual([null, []])
    if (run.leader < 0) continue
    leaders++
    expect([first, readLeader()], where).toEqual(Array(2).fill(['leader', board[run.leader]?.currentTerm]))
  }
  expect(leaders).toBeGreaterThan(runs / 5)
})

test('playing on from Figure 7 repairs the logs in term 8, and survives a link and a file', async () => {
  const board = parse(`${FIGURE_7}\ncommit index: 3`)
  const scenario = buildScenarioStartingFromLogs(board, analyzeReachable(board).replay)
  const history = simulate(scenario)
  const leader = () => history.world.hostOf(serverId(1))?.server
  expect(leader()).toMatchObject({ role: 'leader', currentTerm: 8, commitIndex: 3, lastApplied: 3 })
  history.goTo({ kind: 'time', at: millis(1000) })
  expect(leader()).toMatchObject({ role: 'leader', currentTerm: 8 })
  expect(history.world.hosts.map(({ server }) => server.log.length)).toEqual([10, 10, 10, 11, 12, 10, 10])
  expect(await decodeScenarioLink(await encodeScenarioLink(scenario, null))).toMatchObject({ scenario })
  expect(parseScenarioFile(serializeScenario(scenario))).toEqual({ ok: true, scenario })

  const twoLeaders = scenario.initial?.map((server) => ({ ...server, isLeader: true }))
  expect(validateScenario({ ...scenario, initial: twoLeaders }).ok).toBe(false)
})

test('a run starts with the board’s labels and crashed servers, before any event', {
  tags: 'slow',
}, async () => {
  const board = parse(FIGURE_7.replace('leader for term 8', 'down'))
  const { replay } = analyzeReachable(board)
  const scenario = buildScenarioStartingFromLogs(board, replay)
  const names = [undefined, '(a)', '(b)', '(c)', '(d)', '(e)', '(f)']
  expect(listServerNames(scenario.initial)).toEqual(names)
  const history = simulate(scenario)
  const listDown = () => history.world.hosts.filter(({ up }) => !up).map(({ id }) => id)
  expect(listDown()).toEqual([1])
  history.goTo({ kind: 'time', at: millis(1000) })
  expect([listDown(), history.end, history.findings]).toEqual([[1], null, []])
  expect(history.world.hostOf(serverId(1))?.server.log.length).toBe(10)
  expect(await decodeScenarioLink(await encodeScenarioLink(scenario, null))).toMatchObject({ scenario })
  expect(parseScenarioFile(serializeScenario(scenario))).toEqual({ ok: true, scenario })

  const state = buildScenarioProducingLogs(board, replay)
  expect(validateScenario(state).ok && listServerNames(state.initial)).toEqual(names)
  expect(state.steps.map(({ text }) => text).join()).not.toMatch(/S[2-7]/)
})

test.for([
  ['Node 0: 1; Follower 12: 1; Charlie: 1', ['Node0', 'F12', 'Charl']],
  ['0: 1; 1: 1; 2: 1', ['S0', 'S1', 'S2']],
  ['leader: 1; S1 old: 1; 节点甲: 1', [undefined, 'S1old', '节点甲']],
  ['Consul 1: 1; Consul 2: 1; Consul 3: 1', [undefined, undefined, undefined]],
  ['Charlie: 1; Charles: 1; C: 1', [undefined, undefined, undefined]],
] as const)('the labels in %j are shortened for the simulator', ([text, names]) => {
  const board = parse(text)
  const scenario = buildScenarioStartingFromLogs(board, analyzeReachable(board).replay)
  expect(validateScenario(scenario).ok && listServerNames(scenario.initial)).toEqual(names)
})

test('in Figure 8 (c), entry 2 can be lost although its leader is given', () => {
  const board = parse('1 2 4 leader commit 1; 1 2; 1 2; 1; 1 3 down')
  const cell = { server: serverId(1), index: 2 }
  const loss = findLogEntryOverwritePlan(board, cell)
  if (loss === null) throw new Error('the entry cannot be lost')
  const start = buildScenarioStartingFromLogs(board, analyzeReachable(board).replay)
  const history = simulate(buildEntryLossScenario(board, start, loss, cell))
  history.goTo({ kind: 'time', at: millis(2000) })
  expect(history.end).toBeNull()
  expect(history.world.hosts.map(({ server }) => server.log.buffer[1]?.term)).toEqual([3, 3, 3, 3, 3])
})

test('each step of "Watch how" names servers that have voted for its leader', () => {
  const board = parse(FIGURE_7).map(({ label: _, ...server }) => server)
  const scenario = buildScenarioProducingLogs(board, analyzeReachable(board).replay)
  const history = simulate(scenario)
  for (const { at, text } of scenario.steps) {
    const [, leader, term, names = ''] =
      /S(\d) is the leader of term (\d)\.\*\* (.*?) voted for it/.exec(text) ?? []
    history.goTo({ kind: 'time', at })
    const voters = [...names.matchAll(/S(\d)/g)].map(([, id]) => history.world.hosts[Number(id) - 1]?.server)
    expect(voters).toMatchObject(Array(3).fill({ currentTerm: Number(term), votedFor: Number(leader) }))
  }
  expect(scenario.steps.at(-1)?.text).toContain('S1 is the leader of term 8')
})
