import { beforeEach, describe, expect, test } from 'vitest'
import { micros } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { scriptItemAt } from '#core/simulation/testing/observed-run.ts'
import type { InternTableUpdate } from '../protocol/encoding.ts'
import { WorkerResponseDecoder, WorkerResponseEncoder } from '../protocol/encoding.ts'
import type { Frame, WorkerResponseEnvelope } from '../protocol/protocol.ts'
import { SimulationWorkerSession } from './session.ts'
import { cloneWorkerResponseForTest } from './testing/in-process-worker.ts'

describe('encoded frames', () => {
  const session = new SimulationWorkerSession()
  beforeEach(() => void session.load({ scenario: DEFAULT_SCENARIO, epoch: 1 }))
  const frameAt = (ms: number): WorkerResponseEnvelope => {
    const position = { kind: 'time', at: micros(ms * 1000) } as const
    const response = session.frame({
      position,
      window: { first: 'head', columns: 10 },
      lastDelta: 0,
    })
    return response.isSeekDone ? { id: ms, kind: 'response', response } : frameAt(ms)
  }

  test('round-trip when seeking forward and backward', () => {
    const encoder = new WorkerResponseEncoder()
    const decoder = new WorkerResponseDecoder()
    let flights = 0
    for (const ms of [0, 171, 172, 173, 180, 181, 172, 171, 400, 2000]) {
      const reply = frameAt(ms)
      expect(decoder.decode(cloneWorkerResponseForTest(encoder.encode(reply)))).toEqual(reply)
      flights += ((reply as { response: Frame }).response.inFlightMessages ?? []).length
    }
    expect(flights).toBeGreaterThan(8)
  })

  test('lose an optional field that a server no longer has', () => {
    const script = [scriptItemAt(10, { kind: 'SetTimer', server: 1, remaining: 50_000 })]
    session.load({ scenario: { ...DEFAULT_SCENARIO, script }, epoch: 2 })
    const [encoder, decoder] = [new WorkerResponseEncoder(), new WorkerResponseDecoder()]
    const replies = [20, 5].map((ms) => decoder.decode(encoder.encode(frameAt(ms))) as { response: Frame })
    expect(replies.map(({ response }) => response.servers[0]?.sharesTimerScale)).toEqual([true, undefined])
  })

  test('carry each message, entry and command once, and evict unused ones', { tags: 'slow' }, () => {
    const settings = { ...DEFAULT_SCENARIO.settings, clientRate: 200 }
    session.load({ scenario: { ...DEFAULT_SCENARIO, settings }, epoch: 2 })
    const [encoder, decoder] = [new WorkerResponseEncoder(), new WorkerResponseDecoder()]
    let internedCount = 0
    const transfer = (ms: number) => {
      const sent = cloneWorkerResponseForTest(encoder.encode(frameAt(ms)))
      const { added, dropped } = (sent as { response: { internUpdate: InternTableUpdate } }).response
        .internUpdate
      internedCount += added.length - dropped.length
      const { inFlightMessages, servers, clients } = (decoder.decode(sent) as { response: Frame }).response
      const entries = servers.flatMap((server) => server.entries)
      const commands = clients.flatMap(({ pending, done }) => [...pending, ...done])
      return { added: added.length, shown: new Set([...inFlightMessages, ...entries, ...commands]) }
    }
    const [before, after] = [transfer(400), transfer(405)]
    expect(after.added).toBeGreaterThan(0)
    expect(after.added).toBeLessThan(before.added / 2)
    expect([...after.shown].filter((thing) => !before.shown.has(thing))).toHaveLength(after.added)
    expect(transfer(3000).shown.size).toBe(internedCount)
  })

  test('preserve the identity of unchanged objects', () => {
    const [encoder, decoder] = [new WorkerResponseEncoder(), new WorkerResponseDecoder()]
    const [before, after] = [1000, 2000].map(
      (ms) =>
        (decoder.decode(cloneWorkerResponseForTest(encoder.encode(frameAt(ms)))) as { response: Frame })
          .response,
    )
    expect(after?.servers[0]).not.toEqual(before?.servers[0])
    expect(after?.servers[0]?.entries).toHaveLength(1)
    expect(after?.servers[0]?.entries).toBe(before?.servers[0]?.entries)
    expect(after?.settings).toBe(before?.settings)
  })

  test('round-trip with clients, paused servers and changing cluster sizes', { tags: 'slow' }, () => {
    const [encoder, decoder] = [new WorkerResponseEncoder(), new WorkerResponseDecoder()]
    const settings = {
      ...DEFAULT_SCENARIO.settings,
      clientRate: 50,
      snapshotAt: 5,
      diskLatency: micros(3000),
    }
    const script = [
      scriptItemAt(400, { kind: 'Pause', server: 2 }),
      scriptItemAt(600, { kind: 'Resume', server: 2 }),
    ]
    for (const servers of [5, 3, 7]) {
      session.load({ scenario: { ...DEFAULT_SCENARIO, servers, settings, script }, epoch: servers })
      for (let ms = 0; ms < 1600; ms += 53) {
        const reply = frameAt(ms % 800)
        expect(decoder.decode(cloneWorkerResponseForTest(encoder.encode(reply)))).toEqual(reply)
      }
    }
  })

  test('have their interned objects frozen on both sides in tests', () => {
    const reply = frameAt(1000)
    for (const side of [
      reply,
      new WorkerResponseDecoder().decode(
        cloneWorkerResponseForTest(new WorkerResponseEncoder().encode(reply)),
      ),
    ]) {
      const entry = (side as { response: Frame }).response.servers[0]?.entries[0] ?? {}
      expect(() => Object.assign(entry, { term: 9 })).toThrow(TypeError)
    }
  })

  test('do not affect other responses', () => {
    const reply: WorkerResponseEnvelope = { id: 1, kind: 'response', response: { epoch: 3 } }
    expect(new WorkerResponseDecoder().decode(new WorkerResponseEncoder().encode(reply))).toEqual(reply)
    const failure: WorkerResponseEnvelope = { id: 2, kind: 'failure', message: 'no' }
    expect(new WorkerResponseDecoder().decode(new WorkerResponseEncoder().encode(failure))).toEqual(failure)
  })
})
