import { expect, test } from 'vitest'
import type { LogBoardState } from '#analysis/logs/board.ts'
import { ScriptedCluster } from '#analysis/logs/scripted-cluster.ts'
import { analyzeLogBoard } from './analyze.ts'
import { predictElections } from './next-election.ts'
import { decodeClusterLogsFromUrl, encodeClusterLogsForUrl } from './notation/board-url.ts'
import { randomReachableLogBoard } from './testing/random-walk.ts'
import { describeElectionResultFromLogs, formatVerdict } from './text/answers.ts'
import { buildScenarioStartingFromLogs } from './text/scenarios.ts'

const ALREADY_VOTED = '1t1.1t1.2t2v3.0t2v3.0t2v3'

test.for([
  [
    ALREADY_VOTED,
    'S1 wins from term 3. S4 and S5 have already voted in term 2. In term 3, S2, S4 and S5 vote for it.',
  ],
  [
    '1t1.1t1.1t4',
    'S1 wins from term 5. S3 is already in term 4, so a victory in an earlier term would not last. In term 5, S2 and S3 vote for it.',
  ],
  ['1t1.1t1.1t2v3', 'S1 wins. S2 votes for it.'],
  ['1t1.1t2v0.0t2v3', 'S1 wins. S2 votes for it.'],
  ['1t1.1t1.1t4d', 'S1 wins. S2 votes for it.'],
] as const)('the board and the simulator agree on %s: %s', ([encoded, answer]) => {
  const board = readBoard(encoded)
  const answers = checkAgainstSimulator(board).map((result) => describeElectionResultFromLogs(result, board))
  expect(answers.map(formatVerdict)[0]).toBe(answer)
})

test('without a run, the entered terms and votes count', () => {
  expect(predictElections(readBoard(ALREADY_VOTED))[0]?.retry).toEqual({
    term: 3,
    cause: 'already-voted',
    servers: [4, 5],
  })
})

test('random boards play as predicted, with or without their terms and votes', { tags: 'slow' }, () => {
  for (let seed = 1; seed <= 200; seed++) {
    const board = randomReachableLogBoard(seed)
    checkAgainstSimulator(board)
    checkAgainstSimulator(board.map((server) => ({ ...server, currentTerm: null, votedFor: null })))
  }
})

function readBoard(encoded: string): LogBoardState {
  const read = decodeClusterLogsFromUrl(encoded)
  if (!read.ok) throw new Error(read.sentence)
  return read.board
}

/** Times out each running server in the state that "Play from here" opens, and returns the checked predictions. */
function checkAgainstSimulator(board: LogBoardState) {
  const analysis = analyzeLogBoard(board)
  if (analysis.kind !== 'possible') throw new Error(analysis.kind)
  const { initial } = buildScenarioStartingFromLogs(board, analysis.replay)
  for (const { server, wins, voters, retry } of analysis.candidates.filter(({ up }) => up)) {
    const label = `S${server} in ${encodeClusterLogsForUrl(board)}`
    const cluster = new ScriptedCluster(board.length, { initial })
    const runElection = () => {
      cluster.intervene({ kind: 'TimeOut', server })
      cluster.drain()
      return cluster.server(server)
    }
    if (retry !== undefined) expect(runElection().role, label).not.toBe('leader')
    const { role, currentTerm } = runElection()
    expect(role === 'leader', label).toBe(wins)
    if (retry !== undefined) expect(currentTerm, label).toBe(retry.term)
    const actualVoters = cluster.ids.filter(
      (id) => id !== server && board[id - 1]?.up && cluster.server(id).votedFor === server,
    )
    if (wins) expect(actualVoters, label).toEqual(voters)
  }
  return analysis.candidates
}
