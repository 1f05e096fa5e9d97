import { describe, expect, it } from 'vitest'
import { logIndex, micros, millis } from '../base/ids.ts'
import { formatLogTerms } from '../raft/testing/server-test-bench.ts'
import { hashWorldState } from './cluster/state-hash.ts'
import type { ScriptItem } from './model/script.ts'
import {
  clientPutIntervention,
  createTestSimulationConfig,
  ELECT_S1_SCRIPT,
  RecordingTestSimulation,
  scriptItemAt,
} from './testing/observed-run.ts'
import { World } from './world.ts'

/** A busy run with client traffic, loss, a crash, a partition, a pause and clock drift. */
const busy = {
  seed: 5,
  servers: 5,
  settings: { clientRate: 20, loss: 50_000, duplicate: 30_000, reorder: 50_000 },
  script: [
    scriptItemAt(400, { kind: 'Crash', server: 2 }),
    scriptItemAt(600, {
      kind: 'Partition',
      groups: [
        [1, 3],
        [2, 4, 5],
      ],
    }),
    scriptItemAt(700, { kind: 'Restart', server: 2 }),
    scriptItemAt(900, { kind: 'Pause', server: 4 }),
    scriptItemAt(1000, { kind: 'Heal' }),
    scriptItemAt(1200, { kind: 'Resume', server: 4 }),
    scriptItemAt(1300, { kind: 'SetClock', server: 5, rate: 1300 }),
    scriptItemAt(1500, clientPutIntervention('7', null)),
  ],
} as const

describe('a crash (§5.1, Figure 2)', () => {
  const script = [
    ...ELECT_S1_SCRIPT,
    scriptItemAt(50, clientPutIntervention('1')),
    scriptItemAt(60, clientPutIntervention('2')),
    scriptItemAt(150, { kind: 'Crash', server: 1 }),
  ]
  const run = () =>
    new RecordingTestSimulation({ script: [...script, scriptItemAt(170, { kind: 'Restart', server: 1 })] })

  it('preserves currentTerm, votedFor and the log, and resets volatile state', () => {
    const subject = run().until(149)
    expect(subject.server(1)).toMatchObject({ role: 'leader', commitIndex: 2, lastApplied: 2, leaderId: 1 })
    subject.until(160)
    const { server } = subject.host(1)
    expect(server).toMatchObject({ currentTerm: 1, votedFor: 1, role: 'follower', leaderId: null })
    expect(server).toMatchObject({ commitIndex: 0, lastApplied: 0, lastRpcId: 0 })
    expect(server.store.size).toBe(0)
    expect(formatLogTerms(server.log)).toBe('11')
    for (const peer of server.peers)
      expect(peer).toMatchObject({ matchIndex: 0, vote: 'awaited', unackedRpcId: 0 })
  })

  it('stops the server’s timers and drops messages sent to it', () => {
    const subject = run().until(169)
    expect(subject.host(1).wakeAt).toBe(Infinity)
    expect(subject.factsOfKind('MessageLost').every(({ to, why }) => to === 1 && why === 'ServerDown')).toBe(
      true,
    )
    expect(subject.factsOfKind('MessageLost').length).toBeGreaterThan(0)
  })

  it('a restarted server is a follower with an election timer, whatever it was', () => {
    const subject = run().until(170)
    expect(subject.server(1)).toMatchObject({ role: 'follower', currentTerm: 1, votedFor: 1 })
    expect(subject.server(1).electionDue).toBeLessThan(Infinity)
  })

  it('preserves a vote across the restart', () => {
    const voteThenCrash = [
      scriptItemAt(1, { kind: 'TimeOut', server: 1 }),
      scriptItemAt(30, { kind: 'Crash', server: 3 }),
      scriptItemAt(31, { kind: 'Restart', server: 3 }),
    ]
    const subject = new RecordingTestSimulation({ servers: 5, script: voteThenCrash }).until(31)
    expect(subject.server(3).votedFor).toBe(1)
  })

  it('a restarted follower relearns commitIndex from the leader', () => {
    const subject = new RecordingTestSimulation({
      script: [
        ...script.slice(0, 3),
        scriptItemAt(150, { kind: 'Crash', server: 2 }),
        scriptItemAt(160, { kind: 'Restart', server: 2 }),
      ],
    })
    expect(subject.until(160).server(2)).toMatchObject({ commitIndex: 0, lastApplied: 0 })
    expect(subject.until(300).server(2)).toMatchObject({ commitIndex: 2, lastApplied: 2 })
    expect(subject.server(2).store.get('x')).toBe('2')
  })
})

describe('an invariant violation', () => {
  /** S2 is made a second leader of term 1 by force. */
  function twoLeaders(): RecordingTestSimulation {
    const subject = new RecordingTestSimulation({ script: ELECT_S1_SCRIPT }).until(60)
    const host = subject.host(2)
    host.server.role = 'leader'
    subject.world.run(host, { kind: 'Heartbeat' })
    return subject.until(1000)
  }

  it('stops the run at its event, with the server and the reason', () => {
    const { world, facts } = twoLeaders()
    const invariant = { kind: 'TwoLeaders', term: 1 }
    expect(world.halted).toMatchObject({
      at: world.now,
      event: world.event,
      fact: { kind: 'Impossible', invariant },
    })
    expect(facts.at(-1)?.fact).toBe(world.halted?.fact)
  })

  it('prevents further events', () => {
    const { world } = twoLeaders()
    const before = hashWorldState(world)
    expect([world.advance(), world.nextAt(), hashWorldState(world)]).toEqual([false, Infinity, before])
  })

  it('is saved and restored with snapshots', () => {
    const { world } = twoLeaders()
    const after = world.snapshot()
    const start = new World(world.setup).snapshot()
    world.restore(start)
    expect([world.halted, world.advance()]).toEqual([null, true])
    world.restore(after)
    expect(world.advance()).toBe(false)
  })
})

it('the world’s commit index does not decrease when a server loses its own', () => {
  const { world } = new RecordingTestSimulation({
    script: [...ELECT_S1_SCRIPT, scriptItemAt(60, clientPutIntervention('1', 1))],
  }).until(60)
  const knows = () => world.hosts.filter(({ server }) => server.commitIndex === world.highestCommitIndex)
  while (world.highestCommitIndex === 0) world.advance()
  expect(knows()).toHaveLength(1)
  const before = world.snapshot()
  for (const { server } of knows()) server.commitIndex = logIndex(0)
  world.advance()
  expect(world.highestCommitIndex).toBe(1)
  world.restore(new World(world.setup).snapshot())
  expect(world.highestCommitIndex).toBe(0)
  world.restore(before)
  expect(world.highestCommitIndex).toBe(1)
})

describe('the same config produces the same run', () => {
  /** Returns the state hash after every 250 events. */
  function hashes(step: (world: World) => void, count = 4000): number[] {
    const world = new World(createTestSimulationConfig(busy))
    const found: number[] = []
    while (world.eventCount < count) {
      step(world)
      if (world.eventCount % 250 === 0) found.push(hashWorldState(world))
    }
    return found
  }
  const straight = hashes((world) => world.advance())

  it('when repeated', () => {
    expect(hashes((world) => world.advance())).toEqual(straight)
    expect(new Set(straight).size).toBe(straight.length)
  })

  it('with or without an observer', () => {
    const watched = new RecordingTestSimulation(busy)
    while (watched.world.eventCount < 4000) watched.world.advance()
    expect(hashWorldState(watched.world)).toBe(straight.at(-1))
  })

  it('when nextAt is called between events', () => {
    const asked = hashes((world) => {
      const next = world.nextAt()
      world.advance()
      expect(world.now).toBe(next)
    })
    expect(asked).toEqual(straight)
  })

  it('when advanced in time slices with snapshots in between', () => {
    const world = new World(createTestSimulationConfig(busy))
    for (let time = 0; world.eventCount < 3900; time += 7000) {
      while (world.nextAt() <= time) world.advance()
      world.snapshot()
    }
    while (world.eventCount < 4000) world.advance()
    expect(hashWorldState(world)).toBe(straight.at(-1))
  })

  /** With equal latencies, many messages arrive in the same microsecond. */
  const tied = { ...busy, settings: { clientRate: 20, latencyMin: 15_000, latencyMax: 15_000 } }

  it.each([
    ['busy', busy],
    ['tied', tied],
  ])('when resumed from any earlier snapshot (%s)', (_, given) => {
    const world = new World(createTestSimulationConfig(given))
    for (let start = 0; start < 3500; start += 437) {
      while (world.eventCount < start) world.advance()
      const snapshot = world.snapshot()
      const run = () => {
        while (world.eventCount < start + 300) world.advance()
        return hashWorldState(world)
      }
      const first = run()
      while (world.eventCount < start + 400) world.advance()
      world.restore(snapshot)
      expect(run()).toBe(first)
      world.restore(snapshot)
      expect(world.eventCount).toBe(start)
      expect(run()).toBe(first)
    }
  })

  it('unless the seed differs', () => {
    const other = new World(createTestSimulationConfig({ ...busy, seed: 6 }))
    while (other.eventCount < 4000) other.advance()
    expect(hashWorldState(other)).not.toBe(straight.at(-1))
  })
})

describe('a script edit affects only causally related events', () => {
  it('removing a crash leaves the traffic on unrelated links unchanged', () => {
    const crash = scriptItemAt(300, { kind: 'Crash', server: 5 })
    const flights = (script: readonly ScriptItem[]) =>
      new RecordingTestSimulation({
        servers: 5,
        settings: { loss: 50_000 },
        script: [...ELECT_S1_SCRIPT, ...script],
      })
        .until(1000)
        .flights.filter(({ id }) => id.from !== 5 && id.to !== 5)
        .map(({ id, sentAt, endsAt, arrivesAt, lossReason }) => ({
          ...id,
          sentAt,
          endsAt,
          arrivesAt,
          lossReason,
        }))
    const [withCrash, without] = [flights([crash]), flights([])]
    expect(without.length).toBeGreaterThan(100)
    expect(withCrash).toEqual(without)
  })

  it('a server’s nth election timeout is the same, whatever the others do', () => {
    const waits = (script: readonly ScriptItem[]) =>
      new RecordingTestSimulation({
        servers: 3,
        script: [scriptItemAt(0, { kind: 'Isolate', server: 3 }), ...script],
      })
        .until(3000)
        .factsOfKind('BecameCandidate')
        .flatMap(({ server, waited }) => (server === 3 ? [waited] : []))
    const alone = waits([])
    expect(alone.length).toBeGreaterThan(8)
    expect(
      waits([
        scriptItemAt(200, { kind: 'Crash', server: 1 }),
        scriptItemAt(900, clientPutIntervention('1', 2)),
      ]),
    ).toEqual(alone)
  })

  it('election timeouts cover the configured range', () => {
    const waits: number[] = []
    for (let seed = 1; seed <= 20; seed++) {
      const run = new RecordingTestSimulation({
        seed,
        servers: 3,
        script: [scriptItemAt(0, { kind: 'Isolate', server: 3 })],
      }).until(5000)
      for (const { server, waited } of run.factsOfKind('BecameCandidate'))
        if (server === 3) waits.push(waited ?? 0)
    }
    expect(Math.min(...waits)).toBeGreaterThanOrEqual(150_000)
    expect(Math.min(...waits)).toBeLessThan(160_000)
    expect(Math.max(...waits)).toBeGreaterThan(290_000)
    expect(Math.max(...waits)).toBeLessThanOrEqual(300_000)
  })
})

describe('several events in one microsecond', () => {
  /** All messages take 20 ms, so the vote requests of S1 arrive at S2 and S3 at 21 ms exactly. */
  const settings = { latencyMin: 20_000, latencyMax: 20_000 }
  const order = (skip: number) => {
    const script = [...ELECT_S1_SCRIPT, scriptItemAt(21, { kind: 'Crash', server: 3 }, skip)]
    const { events } = new RecordingTestSimulation({ settings, script }).until(21)
    return events.filter((event) => event.at === 21_000).map(({ what }) => what.kind)
  }

  it.each([
    { skip: 0, kinds: ['Act', 'Arrival', 'Arrival'] },
    { skip: 1, kinds: ['Arrival', 'Act', 'Arrival'] },
    { skip: 2, kinds: ['Arrival', 'Arrival', 'Act'] },
    { skip: 99, kinds: ['Arrival', 'Arrival', 'Act'] },
  ])('an intervention comes after $skip of them', ({ skip, kinds }) => {
    expect(order(skip)).toEqual(kinds)
  })

  it('skip determines which messages arrive before a crash', () => {
    const granted = (skip: number) => {
      const script = [...ELECT_S1_SCRIPT, scriptItemAt(21, { kind: 'Crash', server: 3 }, skip)]
      return new RecordingTestSimulation({ settings, script })
        .until(21)
        .factsOfKind('VoteGranted')
        .map(({ server }) => server)
    }
    expect([granted(0), granted(1), granted(2)]).toEqual([[2], [2], [2, 3]])
  })
})

describe('causes', () => {
  it('precede their events, and a delivery is caused by the sending event', () => {
    const { events } = new RecordingTestSimulation(busy).until(3000)
    expect(events.length).toBeGreaterThan(500)
    events.forEach(({ cause, what }, index) => {
      expect(cause).toBeLessThan(index)
      if (what.kind === 'Arrival' || what.kind === 'Loss') expect(what.flight.sentIn).toBe(cause)
    })
  })

  it('an election’s cause is the event that last set the timer', () => {
    const run = new RecordingTestSimulation({
      servers: 3,
      script: [...ELECT_S1_SCRIPT, scriptItemAt(200, { kind: 'Crash', server: 1 })],
    }).until(600)
    const election = run.events.find(({ at, what }) => at > millis(200) && what.kind === 'Timer')
    const cause = run.events[election?.cause ?? -1]
    expect(cause?.what).toMatchObject({
      kind: 'Arrival',
      flight: { message: { kind: 'AppendEntries', from: 1 } },
    })
    expect(election?.at).toBeGreaterThanOrEqual(micros((cause?.at ?? 0) + 150_000))
  })
})
