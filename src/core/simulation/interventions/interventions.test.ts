import { describe, expect, it } from 'vitest'
import { micros, millis } from '../../base/ids.ts'
import type { Unbranded } from '../../raft/testing/server-test-bench.ts'
import { HOLD_DELAY, messageProgressAt } from '../cluster/message-progress.ts'
import { SimulationHistory } from '../history/history.ts'
import type { Intervention, ScriptItem } from '../model/script.ts'
import {
  clientPutIntervention,
  createTestSimulationConfig,
  ELECT_S1_SCRIPT,
  RecordingTestSimulation,
  scriptItemAt,
} from '../testing/observed-run.ts'

/** All messages take exactly 20 ms, so S1's vote requests of 1 ms are halfway at 11 ms. */
const settings = { latencyMin: 20_000, latencyMax: 20_000 }
const run = (script: readonly ScriptItem[], servers = 3) =>
  new RecordingTestSimulation({ servers, settings, script: [...ELECT_S1_SCRIPT, ...script] })
const split: Unbranded<Intervention> = { kind: 'Partition', groups: [[1], [2, 3]] }
const heal: Unbranded<Intervention> = { kind: 'Heal' }

describe('a partition drops messages halfway along the link', () => {
  it.each([
    { why: 'raised before it is sent', script: [scriptItemAt(0.5, split)], lost: true },
    { why: 'raised before it is halfway', script: [scriptItemAt(10.9, split)], lost: true },
    { why: 'raised after it has passed', script: [scriptItemAt(11.1, split)], lost: false },
    {
      why: 'raised, and gone before it is halfway',
      script: [scriptItemAt(2, split), scriptItemAt(10.9, heal)],
      lost: false,
    },
    { why: 'gone too late', script: [scriptItemAt(2, split), scriptItemAt(11.1, heal)], lost: true },
    {
      why: 'raised again in time',
      script: [scriptItemAt(2, split), scriptItemAt(5, heal), scriptItemAt(9, split)],
      lost: true,
    },
  ])('partition $why: lost is $lost', ({ script, lost }) => {
    const sorted = [...ELECT_S1_SCRIPT, ...script].sort((a, b) => a.at - b.at)
    const { how, at } = new RecordingTestSimulation({ settings, script: sorted }).until(30).end(1, 2, 1) ?? {}
    expect([how, at]).toEqual(lost ? ['lost', 11_000] : ['arrived', 21_000])
  })

  it('keeps links within a group and puts unlisted servers in their own group', () => {
    const subject = run([scriptItemAt(2, { kind: 'Partition', groups: [[1, 2], [3]] })], 5).until(3)
    expect(subject.factsOfKind('Partitioned')).toMatchObject([{ groups: [[1, 2], [3], [4, 5]] }])
    const { world } = subject
    const cuts = (from: number) => [1, 2, 3, 4, 5].filter((to) => world.network.isCut(from, to))
    expect([1, 2, 3, 4, 5].map(cuts)).toEqual([
      [3, 4, 5],
      [3, 4, 5],
      [1, 2, 4, 5],
      [1, 2, 3],
      [1, 2, 3],
    ])
  })

  it('does not affect clients', () => {
    const subject = run([
      scriptItemAt(50, split),
      scriptItemAt(60, clientPutIntervention('1', 1)),
      scriptItemAt(60, clientPutIntervention('2', 2)),
    ]).until(81)
    expect(subject.factsOfKind('CommandAppended')).toHaveLength(1)
    expect(subject.factsOfKind('CommandRedirected')).toHaveLength(1)
  })
})

describe('link cuts', () => {
  it('affect only one direction', () => {
    const { world } = run([scriptItemAt(2, { kind: 'Cut', from: 1, to: 2 })]).until(3)
    expect([world.network.isCut(1, 2), world.network.isCut(2, 1), world.network.isCut(1, 3)]).toEqual([
      true,
      false,
      false,
    ])
  })

  it('accumulate and can be restored individually or all at once', () => {
    const cut = (from: number, to: number) => scriptItemAt(2, { kind: 'Cut', from, to })
    const repair = scriptItemAt(4, { kind: 'Mend', from: 1, to: 2 })
    const { world } = run([cut(1, 2), cut(2, 3), repair]).until(5)
    expect([world.network.isCut(1, 2), world.network.isCut(2, 3)]).toEqual([false, true])
    expect(
      run([cut(1, 2), cut(2, 3), scriptItemAt(4, heal)])
        .until(5)
        .world.network.isCut(2, 3),
    ).toBe(false)
  })

  it('isolate a server in both directions without clearing other cuts', () => {
    const { world } = run([
      scriptItemAt(2, { kind: 'Cut', from: 2, to: 3 }),
      scriptItemAt(3, { kind: 'Isolate', server: 1 }),
    ]).until(4)
    const cut = (from: number, to: number) => world.network.isCut(from, to)
    expect([cut(1, 2), cut(1, 3), cut(2, 1), cut(3, 1), cut(2, 3), cut(3, 2)]).toEqual([
      true,
      true,
      true,
      true,
      true,
      false,
    ])
  })
})

describe('a paused server', () => {
  it('does not fire its timers', () => {
    const script = [
      scriptItemAt(40, { kind: 'Pause', server: 2 }),
      scriptItemAt(45, { kind: 'Crash', server: 1 }),
    ]
    const subject = run([...script, scriptItemAt(900, { kind: 'Resume', server: 2 })])
    subject.until(899)
    expect(subject.server(2)).toMatchObject({ role: 'follower', currentTerm: 1 })
    expect(
      subject.facts
        .filter(({ fact }) => 'server' in fact && fact.server === 2 && fact.kind !== 'ServerPaused')
        .at(-1)?.at,
    ).toBeLessThanOrEqual(40_000)
  })

  it('handles queued messages in order before its timers on resuming', () => {
    const script = [
      scriptItemAt(45, { kind: 'Pause', server: 2 }),
      scriptItemAt(50, clientPutIntervention('1')),
      scriptItemAt(60, clientPutIntervention('2')),
      scriptItemAt(130, { kind: 'Resume', server: 2 }),
    ]
    const subject = run(script).until(129)
    expect(subject.factsOfKind('MessageHeld').length).toBeGreaterThanOrEqual(3)
    const waiting = subject.host(2).inbox.map(({ id }) => id.n)
    expect(waiting).toEqual([...waiting].sort((a, b) => a - b))
    const before = subject.facts.length
    subject.until(130)
    const own = subject.facts.slice(before).filter(({ fact }) => 'server' in fact && fact.server === 2)
    expect(own.map(({ fact }) => fact.kind)).toEqual(
      expect.arrayContaining(['ServerResumed', 'EntriesAppended']),
    )
    expect(own.some(({ fact }) => fact.kind === 'BecameCandidate')).toBe(false)
    expect(subject.server(2).log.length).toBe(2)
    expect(
      subject.ends
        .filter(({ at, flight }) => at === 130_000 && flight.id.to === 2)
        .map(({ flight }) => flight.id.n),
    ).toEqual(waiting)
  })

  it('loses its queued messages if it crashes', () => {
    const script = [
      scriptItemAt(45, { kind: 'Pause', server: 2 }),
      scriptItemAt(50, clientPutIntervention('1')),
      scriptItemAt(100, { kind: 'Crash', server: 2 }),
    ]
    const subject = run(script).until(99)
    const waiting = subject.host(2).inbox.length
    expect(waiting).toBeGreaterThan(0)
    subject.until(100)
    expect(subject.factsOfKind('MessageLost').filter(({ why }) => why === 'ServerCrashed')).toHaveLength(
      waiting,
    )
    expect(subject.host(2)).toMatchObject({ up: false, paused: false, inbox: [] })
  })
})

describe('interventions on a single message', () => {
  const message = { from: 1, to: 2, n: 1, copy: 0 }
  it('Drop prevents delivery', () => {
    const subject = run([scriptItemAt(5, { kind: 'Drop', message })]).until(60)
    expect(subject.end(1, 2, 1)).toMatchObject({ at: 5000, how: 'lost' })
    expect(subject.factsOfKind('MessageLost')).toMatchObject([{ from: 1, to: 2, why: 'Dropped' }])
  })

  it('Delay postpones arrival by the given time', () => {
    const subject = run([scriptItemAt(5, { kind: 'Delay', message, by: 7000 })]).until(60)
    expect(subject.end(1, 2, 1)).toMatchObject({ at: 28_000, how: 'arrived' })
  })

  it('Delay also postpones reaching a partition', () => {
    const subject = run([
      scriptItemAt(5, { kind: 'Delay', message, by: 16_000 }),
      scriptItemAt(6, split),
    ]).until(60)
    // At 5 ms the message has covered 20% of the link. The other 80% now take 32 ms, and the cut is 30%
    // ahead.
    expect(subject.end(1, 2, 1)).toMatchObject({ at: 17_000, how: 'lost' })
  })

  it.for([
    ['on its way', 5],
    ['at the instant that it is due', 21],
  ] as const)('a message that is held %s stays in place, even on a cut link, until Deliver', ([, ms]) => {
    const subject = run([
      scriptItemAt(ms, { kind: 'Delay', message, by: HOLD_DELAY }),
      scriptItemAt(22, split),
      scriptItemAt(900, { kind: 'Deliver', message }),
    ]).until(899)
    const flight = subject.world.network.find(message) ?? expect.unreachable()
    expect(flight).toMatchObject({ endsAt: Infinity, lossReason: null })
    expect(messageProgressAt(flight, subject.world.now)).toBe(flight.legStartProgress)
    expect(subject.until(901).end(1, 2, 1)).toMatchObject({ at: 900_000, how: 'arrived' })
  })

  it('Duplicate delivers a copy after the original', () => {
    const subject = run([scriptItemAt(5, { kind: 'Duplicate', message })]).until(60)
    expect(subject.end(1, 2, 1)).toMatchObject({ at: 21_000, how: 'arrived' })
    expect(subject.end(1, 2, 1, 1)).toMatchObject({ how: 'arrived' })
    expect(subject.end(1, 2, 1, 1)?.at).toBeGreaterThan(21_000)
    expect(subject.factsOfKind('VoteGranted').map(({ isRepeat }) => isRepeat)).toContain(true)
  })

  it('Duplicate does not reuse the ID of a dropped copy', () => {
    const copy = { ...message, copy: 1 }
    const script = [
      scriptItemAt(5, { kind: 'Duplicate', message }),
      scriptItemAt(6, { kind: 'Drop', message: copy }),
      scriptItemAt(7, { kind: 'Duplicate', message }),
    ]
    const subject = run(script).until(60)
    expect(subject.end(1, 2, 1, 1)).toMatchObject({ at: 6000, how: 'lost' })
    expect(subject.end(1, 2, 1, 2)).toMatchObject({ how: 'arrived' })
    const names = subject.flights.map(({ id }) => JSON.stringify(id))
    expect(new Set(names).size).toBe(names.length)
  })

  it('Duplicate does not reuse the ID of a copy queued at a paused server', () => {
    const script = [
      scriptItemAt(2, { kind: 'Pause', server: 2 }),
      scriptItemAt(3, { kind: 'Duplicate', message }),
      scriptItemAt(4, { kind: 'Deliver', message }),
      scriptItemAt(5, { kind: 'Duplicate', message: { ...message, copy: 1 } }),
      scriptItemAt(200, { kind: 'Resume', server: 2 }),
      scriptItemAt(200, { kind: 'Duplicate', message }, 1),
    ]
    const { flights } = run(script).until(300)
    const copies = flights.flatMap(({ id }) => (id.to === 2 && id.n === 1 ? [id.copy] : []))
    expect(copies).toEqual([0, 1, 2, 3])
  })

  it('Duplicate has no effect beyond the copy limit', () => {
    const again = Array.from({ length: 33 }, (_, i) => scriptItemAt(5, { kind: 'Duplicate', message }, i))
    const subject = run(again).until(60)
    const copies = subject.flights.flatMap(({ id }) => (id.to === 2 && id.n === 1 ? [id.copy] : []))
    expect(copies).toEqual(Array.from({ length: 32 }, (_, i) => i))
    const why = { kind: 'EnoughCopies', from: 1, to: 2, limit: 31 }
    expect(subject.factsOfKind('NothingToDo')).toMatchObject([{ why }, { why }])
  })

  it('Deliver makes the message arrive immediately', () => {
    const subject = run([scriptItemAt(5, { kind: 'Deliver', message })]).until(60)
    expect(subject.end(1, 2, 1)).toMatchObject({ at: 5000, how: 'arrived' })
  })

  it('Expedite moves the arrival forward, but not into the past', () => {
    const usual = run([]).until(60).end(1, 2, 1)?.at ?? expect.unreachable()
    const endAfter = (by: number) =>
      run([scriptItemAt(5, { kind: 'Expedite', message, by: micros(by) })])
        .until(60)
        .end(1, 2, 1)
    expect(endAfter(1234)).toMatchObject({ at: usual - 1234, how: 'arrived' })
    expect(endAfter(usual)).toMatchObject({ at: 5000, how: 'arrived' })
  })

  it('reports NoSuchMessage if the message is not in flight', () => {
    const subject = run([scriptItemAt(40, { kind: 'Drop', message })]).until(60)
    expect(subject.factsOfKind('NothingToDo')).toMatchObject([
      { why: { kind: 'NoSuchMessage', from: 1, to: 2 } },
    ])
  })
})

describe('a message delivered early to a paused server is queued immediately', () => {
  const script = (...more: readonly ScriptItem[]) => [
    ...ELECT_S1_SCRIPT,
    scriptItemAt(2, { kind: 'Pause', server: 2 }),
    scriptItemAt(3, { kind: 'Deliver', message: { from: 1, to: 2, n: 1, copy: 0 } }),
    ...more,
  ]
  const justResumed = [scriptItemAt(40, { kind: 'Resume', server: 2 }), scriptItemAt(40, heal, 1)]

  it.each([
    { why: 'that was going to be lost', loss: 1_000_000 },
    { why: 'that was going to arrive', loss: 0 },
  ])('healing does not reschedule a message $why into the past', ({ loss }) => {
    const subject = new RecordingTestSimulation({
      settings: { ...settings, loss },
      script: script(...justResumed),
    }).until(200)
    const times = subject.events.map((event) => event.at)
    expect(times).toEqual([...times].sort((a, b) => a - b))
    expect(subject.end(1, 2, 1)).toMatchObject({ at: 40_000, how: 'arrived' })
  })

  it.each([0, 1_000_000])('its record ends at the early delivery (loss %i)', (loss) => {
    const setup = createTestSimulationConfig({ settings: { ...settings, loss }, script: script() })
    const history = new SimulationHistory(setup, () => ({
      initialViolation: null,
      afterEvent: () => null,
      checkpoint: () => null,
      restore: () => undefined,
    }))
    history.goTo({ kind: 'time', at: millis(2.5) })
    const sent = { from: 1, to: 2, kind: 'RequestVote', sentAt: 1000 }
    expect(history.recording.messages[0]).toMatchObject({ ...sent, lossReason: loss > 0 ? 'Loss' : null })
    history.goTo({ kind: 'time', at: millis(3) })
    expect(history.recording.messages[0]).toMatchObject({
      ...sent,
      endsAt: 3000,
      lossReason: null,
      place: 1_000_000,
    })
    expect(history.recording.changed).toContain(0)
  })
})

describe('manually fired timers', () => {
  it('a heartbeat goes out at once, and the next an interval later', () => {
    const subject = run([scriptItemAt(50, { kind: 'Heartbeat', server: 1 })]).until(99)
    const beats = subject.flights.filter(({ id, message }) => id.to === 2 && message.kind === 'AppendEntries')
    expect(beats.map(({ sentAt }) => sentAt)).toEqual([41_000, 50_000])
  })

  it('an unanswered request is sent again', () => {
    const subject = run([scriptItemAt(2, { kind: 'Retry', server: 1, peer: 2 })]).until(3)
    expect(subject.factsOfKind('VoteRetried')).toMatchObject([{ server: 1, to: 2 }])
  })
})

describe('an intervention without effect reports why', () => {
  it.each<[Unbranded<Intervention>, object]>([
    [
      { kind: 'Restart', server: 1 },
      { kind: 'ServerUp', server: 1 },
    ],
    [
      { kind: 'Crash', server: 3 },
      { kind: 'ServerDown', server: 3 },
    ],
    [
      { kind: 'TimeOut', server: 3 },
      { kind: 'ServerDown', server: 3 },
    ],
    [
      { kind: 'Resume', server: 1 },
      { kind: 'ServerNotPaused', server: 1 },
    ],
    [
      { kind: 'Heartbeat', server: 2 },
      { kind: 'NotLeader', server: 2 },
    ],
    [
      { kind: 'Retry', server: 1, peer: 2 },
      { kind: 'NothingUnanswered', server: 1, peer: 2 },
    ],
    [
      { kind: 'Crash', server: 9 },
      { kind: 'NoSuchServer', server: 9 },
    ],
    [clientPutIntervention('1', 9), { kind: 'NoSuchServer', server: 9 }],
    [
      { kind: 'ClientTimeOut', client: 11, serial: 3 },
      { kind: 'NoSuchCommand', client: 11 },
    ],
  ])('%j', (act, why) => {
    const subject = run([scriptItemAt(60, { kind: 'Crash', server: 3 }), scriptItemAt(85, act)]).until(86)
    expect(subject.factsOfKind('NothingToDo')).toEqual([{ kind: 'NothingToDo', why }])
  })

  it('a paused server ignores a forced timeout', () => {
    const subject = run([
      scriptItemAt(60, { kind: 'Pause', server: 2 }),
      scriptItemAt(61, { kind: 'TimeOut', server: 2 }),
    ]).until(62)
    expect(subject.factsOfKind('NothingToDo')).toMatchObject([{ why: { kind: 'ServerPaused', server: 2 } }])
  })
})

describe('settings', () => {
  it('change while the cluster runs', () => {
    const subject = run([scriptItemAt(60, { kind: 'Change', settings: { loss: 1_000_000 } })]).until(200)
    const late = subject.flights.filter(({ sentAt }) => sentAt >= 60_000)
    expect(late.length).toBeGreaterThan(0)
    expect(late.every(({ lossReason }) => lossReason === 'Loss')).toBe(true)
  })

  it('of a link apply only to that link', () => {
    const slow = { latencyMin: 90_000, latencyMax: 90_000, loss: 0, duplicate: 0, reorder: 0 }
    const subject = run([scriptItemAt(42, { kind: 'SetLink', from: 1, to: 2, settings: slow })]).until(99)
    const took = (to: number) =>
      subject.flights
        .filter(({ id, sentAt }) => id.from === 1 && id.to === to && sentAt > 42_000)
        .map(({ sentAt, arrivesAt }) => arrivesAt - sentAt)
    expect([took(2), took(3)]).toEqual([[90_000], [20_000]])
  })
})
