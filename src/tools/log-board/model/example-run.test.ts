import { expect, test } from 'vitest'
import { getServerLabel, type LogBoardState } from '#analysis/logs/board.ts'
import { type Micros, millis } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { analyzeLogBoard } from './analyze.ts'
import { formatClusterLogs, parseClusterLogs } from './notation/board-text.ts'
import { decodeClusterLogsFromUrl, encodeClusterLogsForUrl } from './notation/board-url.ts'
import { createFaultyWorld, logBoardFromWorld } from './testing/boards.ts'
import { describeWhetherLogsCanOccur } from './text/reachability.ts'
import { buildScenarioProducingLogs, buildScenarioStartingFromLogs } from './text/scenarios.ts'

function parse(text: string): LogBoardState {
  const parsed = parseClusterLogs(text)
  if (!parsed.ok) throw new Error(parsed.sentence)
  return parsed.board
}

const answer = (text: string) => describeWhetherLogsCanOccur(analyzeLogBoard(parse(text)), parse(text))

/** Simulates the example run for a board, and checks that it ends, and stays, in the state that was entered. */
function expectExactRun(entered: LogBoardState) {
  const where = formatClusterLogs(entered)
  const analysis = analyzeLogBoard(entered)
  const run =
    analysis.largerCluster ?? (analysis.kind === 'possible' ? { ...analysis, board: entered } : null)
  if (run === null) throw new Error(`${where}\n${describeWhetherLogsCanOccur(analysis, entered)}`)
  const scenario = buildScenarioProducingLogs(run.board, run.replay)
  expect(validateScenario(scenario), where).toMatchObject({ ok: true })
  expect(run.board.slice(0, entered.length)).toEqual(entered)
  const hasLeader = entered.some(({ isLeader }) => isLeader)
  const expected = run.board.map(({ log, up, currentTerm, votedFor, commitIndex, isLeader = false }) => ({
    log,
    up,
    ...(currentTerm !== null && { currentTerm }),
    ...(votedFor !== null && { votedFor }),
    ...(commitIndex !== undefined && { commitIndex }),
    ...(hasLeader && (isLeader || currentTerm === null) && { isLeader }),
  }))
  const world = new World(scenario)
  for (const delay of [0, millis(1000)]) {
    advanceWorldTo(world, (scenario.view.at + delay) as Micros)
    expect(readServers(world), where).toMatchObject(expected)
  }
  return run
}

const readServers = (world: World) =>
  logBoardFromWorld(world).map((disk, s) => ({
    ...disk,
    commitIndex: world.hosts[s]?.server.commitIndex ?? 0,
    isLeader: world.hosts[s]?.server.role === 'leader',
  }))

test.for([1, 2, 3, 4, 5, 6, 7])('the run for Figure 6 ends with commit index %i, as entered', (index) => {
  const text = `1 1 1 2 3 3 3 3 leader commit ${index}; 1 1 1 2 3; 1 1 1 2 3 3 3 3; 1 1; 1 1 1 2 3 3 3`
  expect(expectExactRun(parse(text)).board).toHaveLength(5)
})

test.for([
  ['1 1 leader; 1 1 commit 2; 1', 3, 'a follower learns of the commit'],
  ['1 1 3 leader commit 1; 1; 1', 3, 'a leader keeps its commit index between its terms'],
  [`${'1 '.repeat(30)} leader commit 1; ${'1 '.repeat(30)}; -`, 3, 'many entries go unacknowledged'],
  ['index 10 11; 1 1 leader commit 5; 1 1; -', 3, 'hidden entries do too'],
  ['1 1 2 leader commit 1; 1; 1', 5, 'to lead both terms, S1 would have to restart'],
  ['1 term 3; 1 1 term 2 commit 1', 2, 'a leader steps down without a restart'],
  ['1 1 3', 1, 'a single server skips a term'],
  ['1 1 leader commit 1', 3, 'a single server would commit everything'],
  ['1 1 leader commit 2; 1', 3, 'the commit needs a majority'],
  ['1; 2; 3', 5, 'each election needs a majority'],
  ['1; 2; 3; 4; 5', 9, 'no two logs agree'],
  ['1 term 1 vote none', 3, 'another server led'],
  ['index 10 11; 1 3; 2 2', 3, 'the added server has the earlier entries'],
] as const)('%j is reached by %i servers: %s', ([text, servers]) => {
  expect(expectExactRun(parse(text)).board).toHaveLength(servers)
})

test('a leader and one follower need a third server, and the leader then repairs the follower', () => {
  const text = 'Leader: 1 1 3; Follower: 1 1 2 2'
  expect(answer(text)).toContain(sourceText('logsNeedServers', { count: 2 }))
  expect(answer(text)).toContain(sourceText('largerClusterReaches', { count: 3 }))
  const { board, replay } = expectExactRun(parse(text))
  expect(encodeClusterLogsForUrl(board)).toBe('113t3L.1122.11')
  const world = new World(buildScenarioStartingFromLogs(board, replay))
  advanceWorldTo(world, millis(500))
  expect(readServers(world).map(({ log }) => log.join(''))).toEqual(['113', '113', '113'])
})

test('Figure 7’s leader can be played with any one or two of its followers', { tags: 'slow' }, () => {
  const followers = ['111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333']
  const lines = followers.map((log) => [...log].join(' '))
  const choices = lines.flatMap((line, i) => [line, ...lines.slice(0, i).map((other) => `${other}; ${line}`)])
  for (const given of ['', 'term 8', 'term 8 commit 3', 'term 8 commit 9'])
    for (const choice of choices) expectExactRun(parse(`1 1 1 4 4 5 5 6 6 6 leader ${given}; ${choice}`))
})

test('an added server does not take a name that is in use', () => {
  const { board } = expectExactRun(parse('S1: 1 3; S3: 1 2'))
  expect(board.map((_, s) => getServerLabel(board, s + 1))).toEqual(['S1', 'S3', 'S2'])
  expect(decodeClusterLogsFromUrl(encodeClusterLogsForUrl(board))).toEqual({ ok: true, board })
})

test.for(['1 1 leader term 1; 1 2; 1 2', '1 leader term 1; 1 term 2; 1'])(
  'an outdated leader, as in %j, is a limit of the board, and not of Raft',
  (text) => {
    expect(answer(text)).not.toContain(sourceText('logsUnreachable'))
    expect(answer(text)).toContain('only a leader of the latest term')
  },
)

test.for(['1 3; 2 3', '2 1', '1 3 leader commit 3; 1 2', '1 3 leader; 1 2 commit 2'])(
  '%j is impossible in a cluster of any size',
  (text) => {
    expect(answer(text)).toContain(sourceText('logsUnreachable'))
  },
)

test('a failed search among larger clusters is not presented as a proof', () => {
  expect(answer('1 2 commit 2; 1 3')).toMatch(/^A cluster of 2 servers cannot .* found no run\.$/)
})

test('a commit index that no run ends with is pointed out', () => {
  // Entry 2 can be committed only together with entry 3.
  expect(answer('1 2 4 leader commit 2; 1 2 4; 1 3')).toContain(
    sourceText('commitIndexMissed', { server: 'S1', index: 2 }),
  )
})

test('any of the servers of a simulated run get a run that ends in their state', { tags: 'slow' }, () => {
  for (let seed = 1; seed <= byTestSize({ full: 24 }); seed++) {
    const world = createFaultyWorld(seed)
    advanceWorldTo(world, millis(600 + 300 * (seed % 5)))
    const servers = readServers(world)
    const latestTerm = Math.max(...servers.map(({ currentTerm }) => currentTerm ?? 0))
    const lines = servers.map(({ log, up, currentTerm, commitIndex, isLeader }) => {
      const isCurrentLeader = isLeader && currentTerm === latestTerm
      return [
        log.join(' ') || '-',
        isCurrentLeader ? 'leader' : '',
        isCurrentLeader || seed % 2 === 0 ? `term ${currentTerm}` : '',
        seed % 3 > 0 ? `commit ${commitIndex}` : '',
        up ? '' : 'down',
      ].join(' ')
    })
    for (let subset = 1; subset < 1 << lines.length; subset++) {
      const chosen = lines.filter((_, s) => subset & (1 << s))
      expectExactRun(parse(chosen.map((line, s) => `S${s + 1}: ${line}`).join('\n')))
    }
  }
})
