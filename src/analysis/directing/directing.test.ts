import { expect, test } from 'vitest'
import { logIndex, micros, millis, serverId, term } from '#core/base/ids.ts'
import { entriesBetween, lastIndex } from '#core/raft/model/log.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { partitionNetwork } from '#core/simulation/model/script-builders.ts'
import { type DirectedRun, direct } from './testing/directed-run.ts'

const listLogs = ({ fork }: DirectedRun) =>
  fork.state.hosts.map(({ server: { log } }) =>
    entriesBetween(log, logIndex(1), lastIndex(log))
      .map(({ term }) => term)
      .join(''),
  )
const listKinds = ({ setup }: DirectedRun) => setup.script.map(({ act }) => act.kind)
const cut = (from: number, to: number): Intervention => ({
  kind: 'Cut',
  from: serverId(from),
  to: serverId(to),
})
const withLatency = (ms: number) => ({ latencyMin: millis(ms), latencyMax: millis(ms) })
const NOW = micros(0)

test.each([1, 2, 3, 4, 5])('Figure 8 has the paper’s terms and logs with seed %i', (seed) => {
  const run = direct({ seed })
  run.elect(2)
  run.write(2)
  expect(run.elect(1)).toMatchObject({ kind: 'victory', term: 2 })
  run.crash(2)
  expect(listLogs(run)).toEqual(['12', '12', '1', '1', '1'])
  expect(run.elect(5)).toMatchObject({ kind: 'victory', term: 3 })
  run.crash()
  expect(listLogs(run)).toEqual(['12', '12', '1', '1', '13'])
  expect(run.elect(1)).toMatchObject({ kind: 'victory', term: 4 })
  run.crash()
  expect(listLogs(run)).toEqual(['124', '12', '12', '12', '13'])
  expect(run.elect(5)).toMatchObject({ kind: 'victory', term: 5 })
  expect(listLogs(run)).toEqual(['124', '13', '13', '13', '13'])
})

test('a server that lacks an entry of the majority’s loses to their logs, in one term', () => {
  const run = direct()
  run.elect(1)
  run.crash(2, 3)
  const { length } = run.setup.script
  expect(run.elect(4)).toEqual({ kind: 'defeat', server: 4, why: { kind: 'LogBehind', voters: [2, 3] } })
  expect(run.setup.script.slice(length).map(({ act }) => act)).toEqual([{ kind: 'TimeOut', server: 4 }])
})

test('a server in a minority campaigns once, and no cut is healed', () => {
  const run = direct()
  run.wait(NOW, partitionNetwork([1, 2]))
  expect(run.elect(1)).toEqual({ kind: 'defeat', server: 1, why: { kind: 'reach' } })
  expect(listKinds(run)).toEqual(['Partition', 'TimeOut'])
})

test('with PreVote, a leader’s followers refuse a rival, but elect it once the leader is gone', () => {
  const run = direct({ settings: { preVote: true } })
  run.elect(1)
  expect(run.elect(2)).toMatchObject({ why: { kind: 'HearsLeader', voters: [1, 3, 4, 5] } })
  run.crash()
  expect(run.elect(2)).toMatchObject({ kind: 'victory', term: 2 })
})

test.each([
  [2, false, [1, 1]],
  [3, false, [1, 1, 1]],
  [5, false, [2, 2, 1]],
  [5, true, [2, 2]],
  [9, true, [4, 4]],
])('%i servers (a leader to crash: %s) split their votes as %j', (servers, hasLeader, votes) => {
  const run = direct({ servers })
  if (hasLeader) run.elect(1)
  expect(run.split()).toMatchObject({ tallies: votes.map((count) => ({ votes: count })) })
})

test('an action that cannot have its outcome says why, and adds nothing', () => {
  const [alone, pair, five] = [direct({ servers: 1 }), direct({ servers: 2 }), direct()]
  expect(five.crash()).toEqual({ refusal: 'noLeader' })
  for (const run of [alone, pair, five]) run.elect(1)
  five.wait(NOW, { kind: 'Crash', server: serverId(3) })
  const { length } = five.setup.script
  expect(alone.crash()).toEqual({ refusal: 'isOwnMajority', server: 1 })
  expect(pair.split()).toEqual({ refusal: 'noMajority', leader: 1 })
  expect(five.elect(1)).toEqual({ refusal: 'isLeader', server: 1 })
  expect(five.crash(2, 3)).toEqual({ refusal: 'outOfReach', leader: 1, servers: [3] })
  expect(five.setup.script).toHaveLength(length)
})

test('a candidate waits for answers that take longer than its timeout', () => {
  const run = direct({ settings: withLatency(200) })
  expect(run.elect(1)).toMatchObject({ kind: 'victory', term: 1 })
})

test('timers are turned back far enough if the longest timeout is set below the shortest', () => {
  const run = direct({ settings: { ...withLatency(200), electionTimeoutMax: micros(10) } })
  expect(run.elect(1)).toMatchObject({ kind: 'victory' })
  expect(run.setup.script.length).toBeLessThan(20)
})

test('no rival times out in the microsecond in which a plan ends', () => {
  const run = direct({
    settings: { ...withLatency(75), electionTimeoutMax: millis(150), rpcTimeout: millis(500) },
  })
  run.wait(NOW, partitionNetwork([1, 2]))
  expect(run.elect(1)).toMatchObject({ why: { kind: 'reach' } })
  expect(run.fork.at).toBe(millis(150))
  expect(run.fork.state.hosts.map(({ server }) => server.currentTerm)).toEqual([1, 1, 0, 0, 0])
})

test('a defeat names a rule when one voter refuses the log and another hears a leader', () => {
  const run = direct({ settings: { preVote: true } })
  run.elect(1)
  run.wait(NOW, cut(1, 3), cut(1, 5), cut(5, 1))
  run.write(1)
  run.wait(NOW, cut(1, 2))
  expect(run.elect(5)).toMatchObject({ why: { kind: 'HearsLeader', voters: [4] } })
})

test('a defeat names the rival that has won meanwhile, although an answer is lost', () => {
  const run = direct({ seed: 12, settings: { preVote: true, loss: 100_000 } })
  run.wait(millis(30), { kind: 'TimeOut', server: serverId(1) })
  expect(run.elect(5)).toMatchObject({ why: { kind: 'HearsLeader' } })
})

test('terms that are far apart do not count as votes that cannot be divided', () => {
  const run = direct({ servers: 3 })
  run.wait(NOW, { kind: 'SetVariable', server: serverId(3), name: 'currentTerm', value: term(9) })
  expect(run.split()).toEqual({ refusal: 'noTieFound' })
})

test('there is no tie among candidates that a bug lets vote for each other', () => {
  const run = direct({ servers: 6, settings: { skipRecordingOwnVote: true } })
  run.wait(NOW, { kind: 'Crash', server: serverId(6) })
  expect(run.split()).toEqual({ refusal: 'noTieFound' })
})

test.each([false, true])(
  'a lost request for a vote is sent again, unless a bug prevents that (%s)',
  (neverRetry) => {
    const run = direct({ seed: 1, settings: { loss: 300_000, neverRetry } })
    expect(run.split()).toMatchObject({ kind: 'tie' })
    expect(listKinds(run).includes('Retry')).toBe(!neverRetry)
  },
)

test('a recipient has the write itself, although a bug has put another entry at its index', () => {
  const run = direct({ settings: { appendDuplicates: true, duplicate: 1_000_000 } })
  run.elect(1)
  run.write(1)
  expect(run.crash(2)).toMatchObject({ kind: 'crash' })
  const { log } = run.fork.state.hosts[1]?.server ?? expect.unreachable()
  expect(entriesBetween(log, logIndex(1), lastIndex(log)).map(({ command }) => command)).toContainEqual(
    expect.objectContaining({ key: 'x' }),
  )
})

test('a server whose log is repaired while it is being refused campaigns again', () => {
  const run = direct({ settings: { clearVoteOnAppend: true } })
  run.wait(NOW, { kind: 'Crash', server: serverId(3) })
  run.elect(1)
  run.write(1)
  expect(run.elect(3)).toMatchObject({ kind: 'victory', term: 2 })
})

test('a server that resumes without a majority is not said to have won with its old votes', () => {
  const run = direct({ servers: 3 })
  run.wait(millis(40), { kind: 'TimeOut', server: serverId(1) }, { kind: 'Pause', server: serverId(1) })
  run.elect(2)
  run.wait(NOW, partitionNetwork([1]))
  expect(run.elect(1)).toMatchObject({ why: { kind: 'reach' } })
})
