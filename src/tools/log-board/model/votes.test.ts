import { expect, test } from 'vitest'
import { analyzeLogBoard } from './analyze.ts'
import { decodeClusterLogsFromUrl, encodeClusterLogsForUrl } from './notation/board-url.ts'
import { checkLogBoardAgainstRandomRuns, randomReachableLogBoard } from './testing/random-walk.ts'

const reachabilityOf = (encoded: string) => {
  const read = decodeClusterLogsFromUrl(encoded)
  if (!read.ok) throw new Error(read.sentence)
  return analyzeLogBoard(read.board).kind
}

test('an entry on a majority may be uncommitted if it was replicated in a later term', () => {
  const read = decodeClusterLogsFromUrl('0t1v2.12t3v3.12t3v3')
  const analysis = analyzeLogBoard(read.ok ? read.board : [])
  expect(analysis.kind === 'possible' && analysis.commitStatuses[1]).toEqual(['yes', 'maybe'])
})

test.for([
  [263, '4t6v2.6t6v2.6t6v3.0t6v3.0t6v3', 'S2 had S1’s entry when it lost, and then took the leader’s log'],
  [13895, '4t5v1.2t4v1.0t5v3.0t6v4.4t5v0', 'S1 had S2’s vote for what it had before'],
  [21355, '5t5v3.6t6v4.6t6v0.6t6v4.6t6v4', 'S3 won S1’s vote, and its log then came from S4'],
  [23, '0t3v2.0t4v0.0t4v3.0t3v2.0t4v5', 'S2 heard of term 4 in reply to its own request'],
  [279, '0t2v1.0t1v5.0t1v5.0t2v1.0t2v0', 'S5 was a candidate in term 1, and the reply came from term 2'],
] as const)('seed %i, %s, can occur: %s', ([seed, encoded]) => {
  expect(encodeClusterLogsForUrl(randomReachableLogBoard(seed))).toBe(encoded)
  expect(reachabilityOf(encoded)).toBe('possible')
})

test.for([
  ['2t4v0.2t5v5.3t3v1.2t5v5.2t5v5', 'S3 voted for a leader that has lost all of its term since'],
  ['12t3v4.11t3v4.111111t3v3.123t3v4.1t2v1', 'only S1 can have led term 2, so it had entry 2 then'],
  ['23t3v1.2t3v1.0t1v2.0t2v2.0t3v1', 'S2 led term 2 by two votes that are still there'],
  ['222t6v1.3t6v0.0t4v0', 'S3 asked for votes in term 2, and the reply came in term 4'],
  ['2t3v1.2t3v1.2t3v0', 'S3 asked in the very term in which it took S1’s log'],
  ['11t5v0.112t4v1.11.0.0', 'S1 won S2’s vote by an entry that no log has any more'],
  ['2t4v4.0t4v4.3t3v1.24t4v4.0t4v4', 'S1 refused S4, took its older log, and then voted for it after all'],
  ['11t3v0.112t3v2', 'S1 led term 1, and the reply to it came from term 3 (seed 95064)'],
  ['1t5.0', 'two servers can go on to any term'],
  ['1t5', 'and so can a single one, which wins each time'],
] as const)('%s can occur: %s', ([encoded]) => {
  expect(reachabilityOf(encoded)).toBe('possible')
})

test.for([
  ['0t1v0.0t1v0.0t1v0', 'somebody was the first in term 1'],
  ['1t1v1.1t1v2.1t1v3', 'nobody can have led term 1'],
  ['1t2v2.0t2v2.1', 'S1 refuses a candidate without its entry'],
  ['1t3v0', 'a single server votes for itself'],
] as const)('%s cannot occur: %s', ([encoded]) => {
  expect(reachabilityOf(encoded)).toBe('impossible')
})

test('an impossible vote highlights the voter and the leader that needed its vote', () => {
  const read = decodeClusterLogsFromUrl('2.0t2v2.0t2v3')
  const analysis = analyzeLogBoard(read.ok ? read.board : [])
  expect(analysis.kind === 'impossible' && analysis.why.cells).toEqual([
    { server: 3, index: 0 },
    { server: 1, index: 1 },
  ])
})

test('an entry may have been committed before one of its current holders received it (seed 120327)', () => {
  expect(checkLogBoardAgainstRandomRuns([120327])).toEqual([])
})
