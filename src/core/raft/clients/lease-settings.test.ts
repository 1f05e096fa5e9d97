import { describe, expect, it } from 'vitest'
import type { RaftSettings } from '../model/settings.ts'
import { acknowledgeEntries } from '../testing/membership-fixtures.ts'
import {
  buildAppendEntriesReply,
  buildClientRequest,
  createLeaderBench,
  type ServerTestBench,
} from '../testing/server-test-bench.ts'

const get = (serial = 7) => buildClientRequest(serial, { kind: 'Get', key: 'x' })

describe('changing lease settings invalidates the lease (Thesis §6.4.1)', () => {
  const quiet = { heartbeatInterval: 10_000_000, rpcTimeout: 10_000_000 }
  /** A leader with a committed entry and a heartbeat in flight to each follower. */
  function beating(settings: Partial<RaftSettings>): ServerTestBench {
    const bench = createLeaderBench({ term: 4, settings: { ...quiet, ...settings } }).receive(
      buildClientRequest(),
    )
    for (const { id } of bench.server.peers) acknowledgeEntries(bench, id)
    return bench.clearEffects().handle({ kind: 'Heartbeat' })
  }
  const changeTo = (
    bench: ServerTestBench,
    settings: Parameters<ServerTestBench['change']>[0],
  ): ServerTestBench => {
    const was = { ...bench.settings }
    return bench.change(settings).handle({ kind: 'SettingsChanged', was })
  }
  const answers = (bench: ServerTestBench) =>
    bench.receive(...bench.sent('AppendEntries').map((rpc) => buildAppendEntriesReply(rpc)))
  const waysOf = (bench: ServerTestBench) => bench.clearEffects().receive(get()).factsOfKind('ReadAnswered')

  it('replies to heartbeats sent before leases were enabled grant no lease', () => {
    const bench = answers(changeTo(beating({ reads: 'readIndex', pipeline: 4 }), { reads: 'lease' }))
    expect(waysOf(bench)).toEqual([])
    expect(waysOf(answers(bench.clearEffects().handle({ kind: 'Heartbeat' })))).toMatchObject([
      { method: { kind: 'lease' } },
    ])
  })

  it('raising the election timeout does not extend an existing lease', () => {
    const bench = answers(beating({ reads: 'lease' }))
    expect(waysOf(bench)).toMatchObject([{ method: { kind: 'lease', left: 150_000 } }])
    changeTo(bench, { electionTimeoutMin: 3_000_000, electionTimeoutMax: 4_000_000 })
    expect(waysOf(bench)).toEqual([])
  })

  it('an unrelated setting keeps the lease', () => {
    const bench = changeTo(answers(beating({ reads: 'lease' })), { maxEntries: 3 })
    expect(waysOf(bench)).toMatchObject([{ method: { kind: 'lease', left: 150_000 } }])
  })
})
