import { describe, expect, test } from 'vitest'
import { micros } from '../base/ids.ts'
import { judgeClients } from '../check/client-watch.ts'
import { fresh } from '../scenario/fresh.ts'
import { at } from '../simulation/test-kit.ts'
import type { Frame, Reply } from './protocol.ts'
import { Session } from './session.ts'
import { Receiver, Sender } from './wire.ts'

describe('frames that cross to the page', () => {
  const session = new Session(judgeClients)
  session.answer({ kind: 'load', scenario: fresh, epoch: 1 })
  const frameAt = (ms: number): Reply => {
    const position = { kind: 'time', at: micros(ms * 1000), skip: null } as const
    const answer = session.answer({
      kind: 'frame',
      position,
      window: { first: 'head', columns: 10 },
      have: 0,
    })
    return { id: ms, kind: 'answer', answer }
  }

  test('arrive as they were, forwards and backwards', () => {
    const sender = new Sender()
    const receiver = new Receiver()
    let flights = 0
    for (const ms of [0, 171, 172, 173, 180, 181, 172, 171, 400, 2000]) {
      const reply = frameAt(ms)
      expect(receiver.unpack(structuredClone(sender.pack(reply)))).toEqual(reply)
      flights += ((reply as { answer: Frame }).answer.flights ?? []).length
    }
    expect(flights).toBeGreaterThan(8)
  })

  test('carry each message once, and the page keeps it', () => {
    const sender = new Sender()
    const receiver = new Receiver()
    const crossed = (ms: number) => {
      const sent = structuredClone(sender.pack(frameAt(ms)))
      return {
        sent: sent as unknown as { readonly answer: { readonly flights: readonly unknown[] } },
        got: receiver.unpack(sent) as { answer: Frame },
      }
    }
    const before = crossed(171)
    const after = crossed(171)
    expect(before.got.answer.flights.length).toBeGreaterThan(0)
    expect(before.sent.answer.flights.every((it) => typeof it === 'object')).toBe(true)
    expect(after.sent.answer.flights.every((it) => typeof it === 'number')).toBe(true)
    expect(after.got.answer.flights[0]).toBe(before.got.answer.flights[0])
  })

  test('keep what has not changed as the same object', () => {
    const [sender, receiver] = [new Sender(), new Receiver()]
    const [before, after] = [1000, 2000].map(
      (ms) => (receiver.unpack(structuredClone(sender.pack(frameAt(ms)))) as { answer: Frame }).answer,
    )
    expect(after?.servers[0]).not.toEqual(before?.servers[0])
    expect(after?.servers[0]?.entries).toHaveLength(1)
    expect(after?.servers[0]?.entries).toBe(before?.servers[0]?.entries)
    expect(after?.settings).toBe(before?.settings)
  })

  test('arrive as they were while clients act, servers pause, and the cluster is replaced by another', () => {
    const [sender, receiver] = [new Sender(), new Receiver()]
    const settings = { ...fresh.settings, clientRate: 50, snapshotAt: 5, diskLatency: micros(3000) }
    const script = [at(400, { kind: 'Pause', server: 2 }), at(600, { kind: 'Resume', server: 2 })]
    for (const servers of [5, 3, 7]) {
      session.answer({ kind: 'load', scenario: { ...fresh, servers, settings, script }, epoch: servers })
      for (let ms = 0; ms < 1600; ms += 53) {
        const reply = frameAt(ms % 800)
        expect(receiver.unpack(structuredClone(sender.pack(reply)))).toEqual(reply)
      }
    }
  })

  test('other replies cross untouched', () => {
    const reply: Reply = { id: 1, kind: 'answer', answer: { epoch: 3 } }
    expect(new Receiver().unpack(new Sender().pack(reply))).toEqual(reply)
    const failure: Reply = { id: 2, kind: 'failure', message: 'no' }
    expect(new Receiver().unpack(new Sender().pack(failure))).toEqual(failure)
  })
})
