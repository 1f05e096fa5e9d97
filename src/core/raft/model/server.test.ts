import { describe, expect, it } from 'vitest'
import {
  buildClientRequest,
  createCandidateBench,
  createFollowerBench,
  createLeaderBench,
  formatLogTerms,
} from '../testing/server-test-bench.ts'
import { copyServer, nextServerTimerDeadline } from './server.ts'

describe('nextServerTimerDeadline', () => {
  it('is the election timeout for a follower', () => {
    const { server, now } = createFollowerBench()
    expect(nextServerTimerDeadline(server)).toBe(now + 200_000)
  })

  it('is the next retry or election timeout for a candidate', () => {
    const { server, now } = createCandidateBench({ settings: { rpcTimeout: 80_000 } })
    expect(nextServerTimerDeadline(server)).toBe(now + 80_000)
    for (const peer of server.peers) peer.retryDue = server.electionDue
    expect(nextServerTimerDeadline(server)).toBe(now + 200_000)
  })

  it('is the next heartbeat or retry for a leader', () => {
    const bench = createLeaderBench({ settings: { heartbeatInterval: 50_000, rpcTimeout: 30_000 } })
    expect(nextServerTimerDeadline(bench.server)).toBe(bench.now + 50_000)
    bench.receive(buildClientRequest())
    expect(nextServerTimerDeadline(bench.server)).toBe(bench.now + 30_000)
  })
})

it('a copy of a server is independent of the original', () => {
  const bench = createLeaderBench({ servers: 1, log: '11', term: 2 })
  const copy = copyServer(bench.server)
  bench.receive(buildClientRequest())
  expect(bench.log).toBe('112')
  expect([formatLogTerms(copy.log), copy.store.size, copy.commitIndex]).toEqual(['11', 0, 0])
})
