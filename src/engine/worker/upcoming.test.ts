import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import type { SimulationEventTrigger } from '#core/simulation/cluster/event-context.ts'
import {
  createTestSimulationConfig,
  ELECT_S1_SCRIPT,
  scriptItemAt,
} from '#core/simulation/testing/observed-run.ts'
import { World } from '#core/simulation/world.ts'
import type { UpcomingSimulationEvent } from '../protocol/protocol.ts'
import { listUpcomingEvents } from './upcoming.ts'

/** Pauses the leader S1 and S2 with messages in flight, and resumes both long after their timers expired. */
function resumed(): World {
  const script = [
    ...ELECT_S1_SCRIPT,
    scriptItemAt(45, { kind: 'Pause', server: 1 }),
    scriptItemAt(45, { kind: 'Pause', server: 2 }, 1),
    scriptItemAt(400, { kind: 'Resume', server: 2 }),
    scriptItemAt(400, { kind: 'Resume', server: 1 }, 1),
  ]
  const world = new World(createTestSimulationConfig({ script }))
  while (world.scriptDone < script.length) world.advance()
  return world
}

function upcoming(world: World): UpcomingSimulationEvent[] {
  const flights = [...world.network.inFlight.all()].sort((a, b) => a.at - b.at || a.seq - b.seq)
  return listUpcomingEvents(world, flights)
}

/** Returns the server that handles an event, if any. */
const handlingServer = (next: UpcomingSimulationEvent | undefined): number | null =>
  next === undefined ? null : 'server' in next ? next.server : 'flight' in next ? next.flight.name.to : null

/** Executes one event and returns its trigger. */
function execute(world: World): SimulationEventTrigger {
  let happened: SimulationEventTrigger | null = null
  const ignore = () => undefined
  const event = (_: number, _at: number, _cause: number, trigger: SimulationEventTrigger) => {
    happened = trigger
  }
  world.observer = { event, fact: ignore, sent: ignore, ended: ignore, redirected: ignore }
  world.advance()
  if (happened === null) throw new Error('nothing happened')
  return happened
}

test('no upcoming event is in the past after a server resumes', () => {
  const world = resumed()
  expect(world.now).toBe(millis(400))
  const next = upcoming(world)
  const due = next.filter(({ at }) => at === world.now)
  expect(next.every(({ at }) => at >= world.now)).toBe(true)
  expect(due.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['Arrival', 'Election', 'Heartbeat']))
})

test('queued messages come before expired timers', () => {
  const kinds = upcoming(resumed()).map(({ kind }) => kind)
  const timers = kinds.flatMap((kind, i) => (kind === 'Arrival' ? [] : [i]))
  expect(kinds[0]).toBe('Arrival')
  expect(kinds.lastIndexOf('Arrival', Math.min(...timers))).toBe(Math.min(...timers) - 1)
})

test('the first upcoming event is the next one executed', () => {
  const world = resumed()
  for (let i = 0; i < 40; i++) {
    const [first] = upcoming(world)
    const trigger = execute(world)
    expect(world.now).toBe(first?.at)
    if (trigger.kind === 'Timer') expect(handlingServer(first)).toBe(trigger.server)
    else expect(first).toMatchObject({ kind: trigger.kind, flight: { name: messageIdOf(trigger) } })
  }
})

test('predicts the next event with all extensions enabled', () => {
  const settings = {
    ...{ noOp: true, preVote: true, checkQuorum: true, sessions: true, snapshotAt: 4, batchDelay: 15_000 },
    ...{ pipeline: 2, diskLatency: 7_000, clientRate: 40 },
  }
  const script = [
    scriptItemAt(400, { kind: 'Transfer', server: 1, to: 3 }),
    scriptItemAt(900, { kind: 'ChangeMembers', add: [4], remove: [] }),
    scriptItemAt(905, { kind: 'Pause', server: 4 }),
  ]
  const world = new World(createTestSimulationConfig({ settings, script }))
  const seen = new Set<string>()
  while (world.now < millis(4500)) {
    const next = upcoming(world)
    const [first] = next
    for (const { kind } of next) seen.add(kind)
    const trigger = execute(world)
    expect(world.now).toBe(first?.at)
    if (trigger.kind === 'Disk') expect(first).toMatchObject({ kind: 'Written', server: trigger.server })
    if (trigger.kind === 'Timer') expect(handlingServer(first)).toBe(trigger.server)
  }
  const leaderTimers = ['QuorumCheck', 'Batch', 'TransferEnd', 'CatchUpEnd']
  expect([...seen]).toEqual(expect.arrayContaining(['Written', 'Snapshot', ...leaderTimers]))
})

function messageIdOf(trigger: SimulationEventTrigger): object {
  if (trigger.kind === 'Arrival' || trigger.kind === 'Loss') return trigger.flight.name
  throw new Error(`${trigger.kind} is not of a message`)
}

test.for([
  [1000, true],
  [1, false],
] as const)('during a write of %i ms, heartbeats may wait for the disk: %s', ([latency, waits]) => {
  const script = [
    ...ELECT_S1_SCRIPT,
    scriptItemAt(200, { kind: 'SetDisk', server: 1, latency: millis(latency) }),
    scriptItemAt(201, { kind: 'Command', server: 1, command: { kind: 'Put', key: 'x', value: '1' } }),
  ]
  const world = new World(createTestSimulationConfig({ script }))
  while (world.now < millis(300) && world.hosts[0]?.writing.content === null) world.advance()
  const heartbeats = upcoming(world).filter(({ kind }) => kind === 'Heartbeat')
  expect(heartbeats.map(({ mayWaitForDisk = false }) => mayWaitForDisk)).toEqual([waits])
})
