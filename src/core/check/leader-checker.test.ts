import { expect, test, vi } from 'vitest'
import { serverId, term } from '../base/ids.ts'
import { logFromTerms } from '../raft/testing/server-test-bench.ts'
import { CommittedLog } from './committed-log.ts'
import { LeaderChecker } from './leader-checker.ts'

test('after a rewind, only the leaders of the new future count', () => {
  const { history } = new LeaderChecker(new CommittedLog(), vi.fn())
  const elect = (inTerm: number) =>
    history.add({ ...logFromTerms(''), server: serverId(1), term: term(inTerm) })
  elect(1)
  const checkpoint = history.checkpoint()
  elect(2)
  history.restore(checkpoint)
  elect(5)
  expect([history.highestTerm(), history.of(term(2))]).toEqual([5, undefined])
})
