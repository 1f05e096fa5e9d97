import { describe, expect, it } from 'vitest'
import { acknowledgeEntries } from '../testing/membership-fixtures.ts'
import {
  buildClientRequest,
  buildRequestVoteReply,
  createCandidateBench,
  createLeaderBench,
  type TestServerOptions,
} from '../testing/server-test-bench.ts'

const settings = { noOp: true }

/** A newly elected leader, with the effects of its election still recorded. */
const elected = (start: TestServerOptions = {}) =>
  createCandidateBench({ term: 4, settings, ...start }).receive(buildRequestVoteReply({ term: 4 }))

describe('a new leader’s no-op entry (§8, Thesis §6.4)', () => {
  it('is appended without a client request', () => {
    const bench = elected({ log: '13' })
    expect(bench.log).toBe('134')
    expect(bench.server.log.buffer[2]).toEqual({
      ...{ index: 3, term: 4 },
      ...{ command: { kind: 'NoOp' }, request: null },
    })
    expect(bench.factsOfKind('NoOpAppended')).toEqual([
      { kind: 'NoOpAppended', server: 1, rule: '§8', index: 3, term: 4 },
    ])
  })

  it('is persisted and then sent in the first AppendEntries', () => {
    const bench = elected({ log: '13' })
    const carried = { term: 4, prevLogIndex: 2, entries: [{ command: { kind: 'NoOp' } }] }
    expect(bench.sent('AppendEntries')).toMatchObject([2, 3].map((to) => ({ to, ...carried })))
    expect(bench.effects.find(({ kind }) => kind !== 'emitted')).toMatchObject({ kind: 'stored', log: '134' })
  })

  it('commits the entries from earlier terms along with it (§5.4.2)', () => {
    const bench = elected({ log: '13' })
    expect(acknowledgeEntries(bench, 2, 2).server.commitIndex).toBe(0)
    expect(acknowledgeEntries(bench, 2, 3).server.commitIndex).toBe(3)
    expect(bench.factsOfKind('Committed')).toMatchObject([{ first: 1, last: 3, oldTermEntryCount: 2 }])
  })

  it('changes no state and triggers no client reply', () => {
    const bench = acknowledgeEntries(elected(), 2)
    expect(bench.server).toMatchObject({ lastApplied: 1, store: new Map(), sessions: new Map() })
    expect(bench.sent('ClientReply')).toEqual([])
  })

  it('commits immediately in a single-server cluster', () => {
    expect(createLeaderBench({ term: 4, servers: 1, log: '13', settings }).server.commitIndex).toBe(3)
  })

  it('is appended once per term', () => {
    const bench = elected()
      .wait(50_000)
      .receive(buildRequestVoteReply({ term: 5, voteGranted: false }))
    bench.wait(200_000).receive(buildRequestVoteReply({ term: 6 }))
    expect(bench.log).toBe('46')
  })

  it('when disabled, old entries stay uncommitted until the next command', () => {
    const bench = acknowledgeEntries(createLeaderBench({ term: 4, log: '13' }), 2)
    expect(bench.log).toBe('13')
    expect(bench.server.commitIndex).toBe(0)
    expect(acknowledgeEntries(bench.receive(buildClientRequest()), 2).server.commitIndex).toBe(3)
  })
})
