import { describe, expect, test } from 'vitest'
import { clientId, type Micros, millis, serverId, term } from '../base/ids.ts'
import type { KeyValueCommand } from '../raft/model/commands.ts'
import type { Host } from '../simulation/cluster/host.ts'
import type {
  InitialServerState,
  Intervention,
  ScriptItem,
  SimulationConfig,
} from '../simulation/model/script.ts'
import { BASIC_CLUSTER_SETTINGS, type Settings } from '../simulation/model/settings.ts'
import { World } from '../simulation/world.ts'
import type { NonFatalCheckerFinding, SafetyViolation } from './properties.ts'
import { RunChecker } from './run-checker.ts'

const at = (ms: number, act: Intervention): ScriptItem => ({ at: millis(ms), skip: 0, act })
const put = (value: string): KeyValueCommand => ({ kind: 'Put', key: 'x', value })
const get: KeyValueCommand = { kind: 'Get', key: 'x' }
const send = (server: number, command: KeyValueCommand): Intervention => ({
  kind: 'Command',
  server: serverId(server),
  command,
})
const timeOut = (server: number): Intervention => ({ kind: 'TimeOut', server: serverId(server) })
const isolate = (server: number): Intervention => ({ kind: 'Isolate', server: serverId(server) })

const setupOf = (
  script: readonly ScriptItem[],
  settings: Partial<Settings> = {},
  servers = 3,
  initial: readonly InitialServerState[] | null = null,
): SimulationConfig => ({
  seed: 7,
  servers,
  settings: { ...BASIC_CLUSTER_SETTINGS, ...settings },
  initial,
  script,
})

/** Runs a simulation and returns its notes and the fatal violation that ended it, if any. */
function checkRun(
  setup: SimulationConfig,
  until = millis(2000),
): { notes: NonFatalCheckerFinding[]; end: SafetyViolation | null; world: World } {
  const world = new World(setup)
  const checker = new RunChecker(world)
  const notes: NonFatalCheckerFinding[] = []
  let end: SafetyViolation | null = null
  while (end === null && world.nextAt() <= until && world.advance()) {
    end = checker.afterEvent(world)
    notes.push(...checker.findings)
  }
  return { notes, end, world }
}

/** Leader S1's response to the first put is dropped, so C1 retries it after a second put. */
const lostAnswer = (nth: number, ms = 150) => [
  at(10, timeOut(1)),
  at(100, send(1, put('1'))),
  at(ms, {
    kind: 'Drop',
    message: { from: serverId(1), to: clientId(11), n: nth, copy: 0 },
  }),
  at(250, send(1, put('2'))),
]

describe('exactly-once application (§8)', () => {
  test('without sessions, a retried command is applied twice', () => {
    const { notes, end } = checkRun(setupOf(lostAnswer(1)))
    expect(end).toBeNull()
    expect(notes).toMatchObject([
      {
        kind: 'ExactlyOnce',
        isGuaranteed: false,
        client: 11,
        command: put('1'),
        first: 1,
        index: 3,
        servers: [1],
      },
    ])
  })

  test('enabling sessions does not protect commands sent earlier', () => {
    const later = { sessions: true }
    const script = [...lostAnswer(1), at(200, { kind: 'Change', settings: later })].sort(
      (a, b) => a.at - b.at,
    )
    expect(checkRun(setupOf(script)).notes).toMatchObject([
      { kind: 'ExactlyOnce', isGuaranteed: false, first: 1 },
    ])
  })

  test('reports a server that reapplies a command despite its session', () => {
    const world = new World(setupOf(lostAnswer(2, 205), { sessions: true }))
    const checker = new RunChecker(world)
    const notes: NonFatalCheckerFinding[] = []
    let end: SafetyViolation | null = null
    while (end === null && world.nextAt() <= millis(2000) && world.advance()) {
      const { server } = world.hosts[0] as Host
      const last = server.log.buffer[server.lastApplied - 1]
      // Make S1 treat the retried first put as a new command.
      if (server.lastApplied === 4 && last?.request?.serial === 1) server.store.set('x', '1')
      end = checker.afterEvent(world)
      notes.push(...checker.findings)
    }
    expect(end).toMatchObject({ kind: 'StoreFollowsLog', key: 'x', expected: '2', found: '1' })
    expect(notes).toMatchObject([{ kind: 'ExactlyOnce', isGuaranteed: true, first: 2, index: 4 }])
  })

  test('with sessions, a retried command is applied once', () => {
    const { notes, world } = checkRun(setupOf(lostAnswer(2, 205), { sessions: true }))
    expect(notes).toEqual([])
    const log = world.hosts[0]?.server.log
    expect(log?.buffer.slice(0, log.length).map(({ request }) => request?.serial)).toEqual([2, 1, 3, 1])
  })

  test('without sessions, reports nothing if no command is retried', () => {
    expect(checkRun(setupOf([at(10, timeOut(1))], { clientRate: 20 })).notes).toEqual([])
  })

  test('ignores a retried get', () => {
    const [first, , drop] = lostAnswer(1)
    expect(checkRun(setupOf([first!, at(100, send(1, get)), drop!])).notes).toEqual([])
  })
})

/** S1 is isolated and S2 takes over. A client then reads from S1. */
const deposed = [
  at(10, timeOut(1)),
  at(100, send(1, put('1'))),
  at(300, isolate(1)),
  at(460, timeOut(2)),
  at(500, send(2, put('2'))),
  at(600, send(1, get)),
]

describe('linearizability', () => {
  test('reports a stale read when it is answered, with the conflicting operations', () => {
    const { notes } = checkRun(setupOf(deposed, { reads: 'local', noOp: true }))
    expect(notes).toHaveLength(1)
    const [note] = notes
    expect(note).toMatchObject({ kind: 'Linearizability', servers: [1] })
    if (note?.kind !== 'Linearizability') return
    const { operation, found, possible, operations } = note.evidence
    expect(operation.command).toEqual(get)
    expect([found, possible]).toEqual(['1', ['2']])
    expect(operation.answered?.event).toBe(note.event)
    expect(operations.map(({ command }) => command)).toContainEqual(put('2'))
  })

  test('a ReadIndex read is not stale', () => {
    expect(checkRun(setupOf(deposed, { reads: 'readIndex', noOp: true })).notes).toEqual([])
  })

  test('accepts a read of a value from the initial logs', () => {
    const disk = (value: string): InitialServerState => ({
      currentTerm: term(1),
      votedFor: null,
      log: [{ term: term(1), command: put(value) }],
    })
    const script = [at(10, timeOut(1)), at(100, send(1, get))]
    const run = checkRun(setupOf(script, { noOp: true }, 3, [disk('7'), disk('7'), disk('7')]))
    expect(run.notes).toEqual([])
    expect(run.world.clients[0]?.done[0]?.result).toEqual({ kind: 'Found', value: '7' })
  })
})

describe('committed entries are on a majority of disks (§5.3)', () => {
  const settled = [at(10, timeOut(1)), at(100, send(1, put('1')))]
  const lose = (server: number, ms: number) => [
    at(ms, { kind: 'Crash', server: serverId(server) }),
    at(ms + 5, { kind: 'RestartWithout', server: serverId(server), loses: 'disk' }),
  ]

  test('reports a loss by disk failure as outside the failure model', () => {
    const { notes } = checkRun(
      setupOf([...settled, at(290, isolate(2)), ...lose(3, 300)], {}, 3),
      millis(320),
    )
    expect(notes).toEqual([])
    const script = [...settled, at(290, isolate(2)), at(295, isolate(3)), ...lose(2, 300), ...lose(3, 310)]
    const { notes: both } = checkRun(setupOf(script), millis(330))
    expect(both).toMatchObject([
      { kind: 'CommittedStays', index: 1, voters: [1, 2, 3], holders: [1], isDataLoss: true, servers: [3] },
    ])
  })

  test('reports an entry committed on two of five disks', () => {
    const away = [3, 4, 5].map((id) => at(90, isolate(id)))
    const script = [at(10, timeOut(1)), ...away, at(100, send(1, put('1')))]
    const { notes } = checkRun(setupOf(script, { countMinority: true }, 5))
    expect(notes[0]).toMatchObject({ kind: 'CommittedStays', index: 1, isDataLoss: false, servers: [1] })
    const [note] = notes
    if (note?.kind === 'CommittedStays') expect(note.holders).toHaveLength(2)
  })

  test.each(['single', 'joint'] as const)('holds across membership changes (%s)', (membership) => {
    const script = [
      ...settled,
      at(300, { kind: 'ChangeMembers', add: [serverId(4)], remove: [] }),
      at(600, { kind: 'ChangeMembers', add: [serverId(5)], remove: [] }),
      at(900, { kind: 'ChangeMembers', add: [], remove: [serverId(1)] }),
    ]
    const { notes, world } = checkRun(
      setupOf(script, { membership, noOp: true, sessions: true, clientRate: 20 }),
    )
    expect(notes).toEqual([])
    expect(world.hosts).toHaveLength(5)
    const latest = world.hosts.find(({ server }) => server.role === 'leader')?.server.configurations.at(-1)
    expect(latest?.configuration).toEqual({ voters: [2, 3, 4, 5], next: null })
  })

  test('holds with slow disks and parallel writes', () => {
    const settings = { diskLatency: 5000 as Micros, parallelWrite: true, clientRate: 20 }
    expect(checkRun(setupOf(settled, settings)).notes).toEqual([])
  })
})

describe('RunChecker', () => {
  const script = [...lostAnswer(1), at(600, send(2, get)), at(700, send(1, put('3'))), at(800, send(1, get))]
  const settings = { clientRate: 15, loss: 60_000, reads: 'local' as const }

  test('repeats the same notes after restoring a checkpoint', { tags: 'slow' }, () => {
    const world = new World(setupOf(script, settings, 5))
    const checker = new RunChecker(world)
    const checkpoints = [{ checkpoint: checker.checkpoint(), snapshot: world.snapshot(), from: 0 }]
    const all: NonFatalCheckerFinding[] = []
    while (world.eventCount < 2000 && world.advance()) {
      expect(checker.afterEvent(world)).toBeNull()
      all.push(...checker.findings)
      if (world.eventCount % 100 === 0)
        checkpoints.push({ checkpoint: checker.checkpoint(), snapshot: world.snapshot(), from: all.length })
    }
    expect(all.length).toBeGreaterThan(0)
    for (const { checkpoint, snapshot, from } of checkpoints.reverse()) {
      world.restore(snapshot)
      checker.restore(checkpoint, world)
      expect(checker.checkpoint()).toEqual(checkpoint)
      const again: NonFatalCheckerFinding[] = []
      while (world.eventCount < 2000 && world.advance()) {
        expect(checker.afterEvent(world)).toBeNull()
        again.push(...checker.findings)
      }
      expect(again).toEqual(all.slice(from))
    }
  })

  test('restores checkpoints in runs with bugs and failing disks', { tags: 'slow' }, () => {
    const found = new Set<string>()
    const seeds = [1, 2, 3, 4, 5, 6]
    for (const seed of seeds) for (const kind of checkWithRestores(seed)) found.add(kind)
    for (const kind of ['OneVote', 'CommittedStays', 'LeaderCompleteness', 'StateMachineSafety'])
      expect(found).toContain(kind)
  })
})

/** Asserts that a faulty run reports the same violations from every checkpoint, and returns their kinds. */
function checkWithRestores(seed: number): Set<string> {
  const script: ScriptItem[] = []
  for (let i = 0; i < 60; i++) {
    const server = serverId(((i * seed) % 5) + 1)
    script.push(at(40 * i, i % 3 === 0 ? timeOut(server) : { kind: 'Crash', server }))
    script.push(at(40 * i + 10, { kind: i % 7 === 0 ? 'Isolate' : 'Restart', server }))
    if (i % 4 === 1) script.push(at(40 * i + 8, { kind: 'RestartWithout', server, loses: 'disk' }))
    if (i % 7 === 5) script.push(at(40 * i + 30, { kind: 'Heal' }))
  }
  const settings = { clientRate: 40, loss: 50_000, snapshotAt: seed % 2 === 0 ? 4 : 0, forgetTerm: true }
  const broken = { applyUncommitted: seed % 3 === 0, countMinority: seed % 3 === 1, forgetVote: true }
  const setup = setupOf(
    script.sort((a, b) => a.at - b.at),
    { ...settings, ...broken },
    5,
  )
  const world = new World({ ...setup, seed })
  const checker = new RunChecker(world)
  const checkpoints = [{ checkpoint: checker.checkpoint(), snapshot: world.snapshot(), from: 0 }]
  const found = (isFirst: boolean): string[] => {
    const all: string[] = []
    while (world.eventCount < 4000 && world.advance()) {
      const violation = checker.afterEvent(world)
      for (const finding of violation === null ? checker.findings : [violation, ...checker.findings])
        all.push(JSON.stringify(finding))
      if (isFirst && world.eventCount % 100 === 0)
        checkpoints.push({ checkpoint: checker.checkpoint(), snapshot: world.snapshot(), from: all.length })
    }
    return all
  }
  const all = found(true)
  for (const { checkpoint, snapshot, from } of checkpoints.reverse()) {
    world.restore(snapshot)
    checker.restore(checkpoint, world)
    expect(checker.checkpoint()).toEqual(checkpoint)
    expect(found(false)).toEqual(all.slice(from))
  }
  return new Set(all.map((finding) => (JSON.parse(finding) as NonFatalCheckerFinding).kind))
}
