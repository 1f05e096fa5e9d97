import { describe, expect, it } from 'vitest'
import { candidate, follower, formatLogTerms, leader, requestFromC1 } from '../testing/server-test-bench.ts'
import { copyServer, nextServerDeadline } from './server.ts'

describe('nextServerDeadline', () => {
  it('is the election timeout for a follower', () => {
    const { server, now } = follower()
    expect(nextServerDeadline(server)).toBe(now + 200_000)
  })

  it('is the next retry or election timeout for a candidate', () => {
    const { server, now } = candidate({ settings: { rpcTimeout: 80_000 } })
    expect(nextServerDeadline(server)).toBe(now + 80_000)
    for (const peer of server.peers) peer.retryDue = server.electionDue
    expect(nextServerDeadline(server)).toBe(now + 200_000)
  })

  it('is the next heartbeat or retry for a leader', () => {
    const bench = leader({ settings: { heartbeatInterval: 50_000, rpcTimeout: 30_000 } })
    expect(nextServerDeadline(bench.server)).toBe(bench.now + 50_000)
    bench.receive(requestFromC1())
    expect(nextServerDeadline(bench.server)).toBe(bench.now + 30_000)
  })
})

it('a copy of a server is independent of the original', () => {
  const bench = leader({ servers: 1, log: '11', term: 2 })
  const copy = copyServer(bench.server)
  bench.receive(requestFromC1())
  expect(bench.log).toBe('112')
  expect([formatLogTerms(copy.log), copy.store.size, copy.commitIndex]).toEqual(['11', 0, 0])
})
