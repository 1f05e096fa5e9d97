import { describe, expect, it } from 'vitest'
import { logIndex, millis, serverId, term } from '../base/ids.ts'
import type { KeyValueCommand } from '../raft/model/commands.ts'
import type { LogEntry } from '../raft/model/log.ts'
import type { Server } from '../raft/model/server.ts'
import type {
  InitialServerState,
  Intervention,
  ScriptItem,
  SimulationConfig,
} from '../simulation/model/script.ts'
import { BASIC_CLUSTER_SETTINGS } from '../simulation/model/settings.ts'
import { World } from '../simulation/world.ts'
import type { SafetyViolation } from './properties.ts'
import { SafetyChecker } from './safety-checker.ts'

const settings = { ...BASIC_CLUSTER_SETTINGS, clientRate: 20 }
const steady: SimulationConfig = { seed: 7, servers: 3, settings, initial: null, script: [] }

/** Runs a cluster for two seconds, long enough to elect a leader and commit commands. */
function startCluster(setup: SimulationConfig = steady): { world: World; checker: SafetyChecker } {
  const world = new World(setup)
  const checker = new SafetyChecker(world)
  while (world.nextAt() < millis(2000)) {
    world.advance()
    expect(checker.afterEvent(world)).toBeNull()
  }
  return { world, checker }
}

const serverOf = (world: World, role: 'leader' | 'follower', nth = 0): Server => {
  const found = world.hosts.filter((host) => host.server.role === role)[nth]
  if (found === undefined) throw new Error(`no ${role}`)
  return found.server
}

/** Replaces a server's log. */
const setLog = (server: Server, buffer: LogEntry[]): void => {
  server.log = { buffer, length: buffer.length, lastCompactedIndex: logIndex(0), lastCompactedTerm: term(0) }
}
const entriesOf = (server: Server): LogEntry[] => server.log.buffer.slice(0, server.log.length)

const put = (value: string): KeyValueCommand => ({ kind: 'Put', key: 'x', value })
const entry = (index: number, inTerm: number, value: string): LogEntry => ({
  index: logIndex(index),
  term: term(inTerm),
  command: put(value),
  request: null,
})

/** Tampers with a healthy cluster and returns the first violation that the checker reports. */
function verdictOn(change: (world: World) => void): SafetyViolation | null {
  const { world, checker } = startCluster()
  change(world)
  return checker.afterEvent(world) ?? checker.findings[0] ?? null
}

describe('Election Safety (Fig. 3)', () => {
  it('detects a second leader in the same term', () => {
    const verdict = verdictOn((world) => {
      serverOf(world, 'follower').role = 'leader'
    })
    expect(verdict).toMatchObject({ kind: 'ElectionSafety', term: 1 })
    expect(new Set(verdict?.servers).size).toBe(2)
  })

  it('detects a second leader after the first has stepped down', () => {
    const verdict = verdictOn((world) => {
      const leader = serverOf(world, 'leader')
      const follower = serverOf(world, 'follower')
      leader.role = 'follower'
      follower.role = 'leader'
    })
    expect(verdict).toMatchObject({ kind: 'ElectionSafety', term: 1 })
  })
})

describe('Leader Append-Only (Fig. 3)', () => {
  it('detects a leader removing its last entry', () => {
    const verdict = verdictOn((world) => {
      const { log } = serverOf(world, 'leader')
      log.length--
    })
    expect(verdict).toMatchObject({ kind: 'LeaderAppendOnly', term: 1 })
  })

  it('detects a leader replacing entries, and reports the first', () => {
    const verdict = verdictOn((world) => {
      const leader = serverOf(world, 'leader')
      setLog(
        leader,
        entriesOf(leader).map((old) => (old.index >= 3 ? entry(old.index, 1, 'other') : old)),
      )
    })
    expect(verdict).toMatchObject({ kind: 'LeaderAppendOnly', term: 1, index: 3 })
  })

  it('allows a follower to remove uncommitted entries', () => {
    const verdict = verdictOn((world) => {
      const follower = serverOf(world, 'follower')
      follower.log.length = follower.commitIndex
    })
    expect(verdict).toBeNull()
  })
})

describe('Log Matching (Fig. 3)', () => {
  it('detects different commands at the same index and term', () => {
    const verdict = verdictOn((world) => {
      const follower = serverOf(world, 'follower')
      const others = entriesOf(serverOf(world, 'follower', 1))
      const next = others.length + 1
      setLog(follower, [...others, entry(next, 1, 'a')])
      setLog(serverOf(world, 'follower', 1), [...others, entry(next, 1, 'b')])
    })
    expect(verdict).toMatchObject({ kind: 'LogMatching', term: 1, differs: 'Command' })
  })

  it('detects equal entries with different predecessors', () => {
    const verdict = verdictOn((world) => {
      const [a, b] = [serverOf(world, 'follower'), serverOf(world, 'follower', 1)]
      const common = entriesOf(a).slice(0, Math.min(a.log.length, b.log.length))
      const next = common.length + 1
      for (const server of [a, b]) server.currentTerm = term(5)
      const last = entry(next + 1, 5, 'last')
      setLog(a, [...common, entry(next, 3, 'a'), last])
      setLog(b, [...common, entry(next, 4, 'b'), last])
    })
    expect(verdict).toMatchObject({ kind: 'LogMatching', term: 5, differs: 'EntryBefore' })
  })

  it('detects inconsistent initial logs', () => {
    const disk = (value: string): InitialServerState => ({
      currentTerm: term(1),
      votedFor: null,
      log: [{ term: term(1), command: put(value) }],
    })
    const world = new World({ ...steady, initial: [disk('a'), disk('b'), disk('a')] })
    const checker = new SafetyChecker(world)
    const expected = { kind: 'LogMatching', event: -1, servers: [2, 1], index: 1, term: 1 }
    expect(checker.initialViolation).toMatchObject(expected)
    const start = checker.checkpoint()
    const snapshot = world.snapshot()
    world.advance()
    expect(checker.afterEvent(world)).toEqual(checker.initialViolation)
    world.advance()
    expect(checker.afterEvent(world)).toBeNull()
    world.restore(snapshot)
    checker.restore(start, world)
    world.advance()
    expect(checker.afterEvent(world)).toEqual(checker.initialViolation)
  })
})

describe('Leader Completeness (Fig. 3)', () => {
  it('detects a new leader that lacks committed entries, and reports the first', () => {
    const verdict = verdictOn((world) => {
      const follower = serverOf(world, 'follower')
      const log = entriesOf(follower).slice(0, 4)
      Object.assign(follower, { role: 'leader', currentTerm: term(2), votedFor: follower.id })
      // Simulate a restart, so that commitIndex does not exceed the shortened log.
      Object.assign(follower, { commitIndex: 0, lastApplied: 0, store: new Map() })
      const host = world.hosts[follower.id - 1]
      if (host !== undefined) host.up = false
      setLog(follower, log)
    })
    expect(verdict).toMatchObject({
      kind: 'LeaderCompleteness',
      term: 2,
      index: 5,
      entryTerm: 1,
      found: null,
    })
  })

  it('detects a new leader that lacks only the last committed entry', () => {
    const { world, checker } = startCluster()
    const [follower, { commitIndex }] = [serverOf(world, 'follower'), serverOf(world, 'leader')]
    const log = entriesOf(follower).slice(0, commitIndex - 1)
    Object.assign(follower, { role: 'leader', currentTerm: term(2), votedFor: follower.id })
    Object.assign(follower, { commitIndex: 0, lastApplied: 0, store: new Map() })
    const host = world.hosts[follower.id - 1]
    if (host !== undefined) host.up = false
    setLog(follower, log)
    expect(checker.afterEvent(world)).toMatchObject({ kind: 'LeaderCompleteness', index: commitIndex })
  })

  it('detects an earlier term committing an entry that a later leader lacks', () => {
    const { world, checker } = startCluster()
    const [later, leader] = [serverOf(world, 'follower'), serverOf(world, 'leader')]
    const next = leader.log.length + 1
    Object.assign(later, { role: 'leader', currentTerm: term(2), votedFor: later.id })
    setLog(later, [...entriesOf(leader), entry(next, 2, 'later')])
    expect(checker.afterEvent(world)).toBeNull()
    setLog(leader, [...entriesOf(leader), entry(next, 1, 'earlier')])
    leader.commitIndex = logIndex(next)
    expect(checker.afterEvent(world)).toMatchObject({
      kind: 'LeaderCompleteness',
      servers: [later.id, leader.id],
      term: 2,
      index: next,
      found: 2,
      committedIn: 1,
    })
  })

  it('allows a late-elected leader to lack entries committed in a later term', () => {
    const { world, checker } = startCluster()
    const [late, leader] = [serverOf(world, 'follower'), serverOf(world, 'leader')]
    const common = entriesOf(leader)
    const next = common.length + 1
    leader.role = 'follower'
    for (const server of [late, leader]) setLog(server, common)
    expect(checker.afterEvent(world)).toBeNull()
    Object.assign(leader, { role: 'leader', currentTerm: term(3), votedFor: leader.id })
    setLog(leader, [...common, entry(next, 3, 'new')])
    expect(checker.afterEvent(world)).toBeNull()
    leader.commitIndex = logIndex(next)
    expect(checker.afterEvent(world)).toBeNull()
    Object.assign(late, { role: 'leader', currentTerm: term(2), votedFor: late.id })
    expect(checker.afterEvent(world)).toBeNull()
  })
})

describe('State Machine Safety (Fig. 3)', () => {
  it('detects two servers committing different entries at one index', () => {
    const { world, checker } = startCluster()
    const [a, b] = [serverOf(world, 'follower'), serverOf(world, 'follower', 1)]
    const common = entriesOf(serverOf(world, 'leader')).slice(0, Math.min(a.log.length, b.log.length))
    const next = common.length + 1
    for (const server of [a, b]) server.currentTerm = term(5)
    setLog(a, [...common, entry(next, 3, 'a')])
    setLog(b, [...common, entry(next, 4, 'b')])
    expect(checker.afterEvent(world)).toBeNull()
    a.commitIndex = logIndex(next)
    expect(checker.afterEvent(world)).toBeNull()
    b.commitIndex = logIndex(next)
    expect(checker.afterEvent(world)).toMatchObject({
      kind: 'StateMachineSafety',
      servers: [b.id, a.id],
      index: next,
      ownTerm: 4,
      otherTerm: 3,
    })
  })

  it('checks the last term of the snapshot rather than the base term of the log (§7)', () => {
    const compacting = () => {
      const { world, checker } = startCluster({ ...steady, settings: { ...settings, snapshotAt: 4 } })
      const server = serverOf(world, 'follower')
      if (server.snapshot === null) throw new Error('it has no snapshot')
      return { world, checker, server, snapshot: server.snapshot }
    }
    const wrong = compacting()
    wrong.server.log.lastCompactedTerm = term(9)
    expect(wrong.checker.afterEvent(wrong.world)).toBeNull()
    const other = compacting()
    other.server.snapshot = { ...other.snapshot, lastIncludedTerm: term(9) }
    other.server.log.length = other.server.log.lastCompactedIndex
    expect(other.checker.afterEvent(other.world)).toMatchObject({
      kind: 'StateMachineSafety',
      index: other.snapshot.lastIncludedIndex,
      ownTerm: 9,
      otherTerm: 1,
    })
  })

  it('detects a committed entry being replaced while commitIndex is unchanged', () => {
    const verdict = verdictOn((world) => {
      const follower = serverOf(world, 'follower')
      follower.currentTerm = term(2)
      const log = entriesOf(follower).slice(0, follower.commitIndex)
      const last = log.pop()
      if (last !== undefined) setLog(follower, [...log, entry(last.index, 2, 'other')])
    })
    expect(verdict).toMatchObject({ kind: 'StateMachineSafety', ownTerm: 2, otherTerm: 1 })
  })
})

describe('supporting invariants', () => {
  it.each<[SafetyViolation['kind'], (server: Server, world: World) => void]>([
    [
      'TermsRise',
      (server) => {
        server.currentTerm = term(0)
      },
    ],
    [
      'OneVote',
      (server) => {
        server.votedFor = null
      },
    ],
    [
      'OneVote',
      (server) => {
        server.votedFor = server.id
      },
    ],
    [
      'CommitRises',
      (server) => {
        server.commitIndex = logIndex(1)
        server.lastApplied = logIndex(1)
      },
    ],
    [
      'IndexOrder',
      (server) => {
        server.commitIndex = logIndex(server.log.length + 1)
      },
    ],
    [
      'IndexOrder',
      (server) => {
        server.lastApplied = logIndex(server.lastApplied + 1)
      },
    ],
    [
      'LogTermsRise',
      (server) => {
        setLog(server, [...entriesOf(server), entry(server.log.length + 1, 9, 'late')])
      },
    ],
  ])('detects a violation of %s', (kind, change) => {
    const verdict = verdictOn((world) => {
      change(serverOf(world, 'follower'), world)
    })
    expect(verdict?.kind).toBe(kind)
  })

  it.each([
    ['a wrong value', (server: Server) => server.store.set('x', 'wrong')],
    ['a key too many', (server: Server) => server.store.set('extra', '1')],
  ])('detects a store with %s', (_, change) => {
    const { world, checker } = startCluster()
    const follower = serverOf(world, 'follower')
    const leader = serverOf(world, 'leader')
    expect(checker.afterEvent(world)).toBeNull()
    const next = leader.log.length + 1
    setLog(follower, [...entriesOf(leader), { ...entry(next, 1, ''), command: { kind: 'Get', key: 'x' } }])
    follower.commitIndex = logIndex(next)
    follower.lastApplied = logIndex(next)
    change(follower)
    expect(checker.afterEvent(world)?.kind).toBe('StoreFollowsLog')
  })

  it('throws if an entry is stored at the wrong index', () => {
    const misplace = (world: World) => {
      const server = serverOf(world, 'follower')
      setLog(server, [...entriesOf(server), entry(server.log.length + 2, 1, 'late')])
    }
    expect(() => verdictOn(misplace)).toThrow('lies at its index')
  })

  it('allows a crash to reset commitIndex, the role and the store', () => {
    const at = (ms: number, act: Intervention): ScriptItem => ({ at: millis(ms), skip: 0, act })
    const script = [1, 2, 3].flatMap((id) => [
      at(500 + id, { kind: 'Crash', server: serverId(id) }),
      at(900 + id, { kind: 'Restart', server: serverId(id) }),
    ])
    script.sort((a, b) => a.at - b.at)
    const { world } = startCluster({ ...steady, script })
    expect(world.hosts.every((host) => host.server.commitIndex > 0)).toBe(true)
  })
})

describe('SafetyChecker checkpoints', () => {
  it('a restored checker behaves like one that was never rolled back', { tags: 'slow' }, () => {
    const world = new World({ ...steady, settings: { ...settings, loss: 50_000 } })
    const checker = new SafetyChecker(world)
    const checkpoints = [{ checkpoint: checker.checkpoint(), snapshot: world.snapshot() }]
    while (world.eventCount < 3000) {
      world.advance()
      expect(checker.afterEvent(world)).toBeNull()
      if (world.eventCount % 500 === 0)
        checkpoints.push({ checkpoint: checker.checkpoint(), snapshot: world.snapshot() })
    }
    for (const { checkpoint, snapshot } of checkpoints.reverse()) {
      world.restore(snapshot)
      checker.restore(checkpoint, world)
      expect(checker.checkpoint()).toEqual(checkpoint)
      const end = snapshot.now + 1_000_000
      while (world.nextAt() < end) {
        world.advance()
        expect(checker.afterEvent(world)).toBeNull()
      }
      expectSameVerdicts(checker, world)
    }
  })

  it('restoring discards later entries and leaders', () => {
    const { world, checker } = startCluster()
    const checkpoint = checker.checkpoint()
    const snapshot = world.snapshot()
    const next = serverOf(world, 'leader').log.length + 1
    for (const value of ['a', 'b', 'c']) {
      const leader = serverOf(world, 'leader')
      setLog(leader, [...entriesOf(leader), entry(next, 1, value)])
      leader.commitIndex = logIndex(next)
      expect(checker.afterEvent(world)).toBeNull()
      const other = serverOf(world, 'follower')
      Object.assign(other, { role: 'leader', currentTerm: term(2), votedFor: other.id })
      setLog(other, entriesOf(leader))
      expect(checker.afterEvent(world)).toBeNull()
      world.restore(snapshot)
      checker.restore(checkpoint, world)
    }
  })

  it('restoring throws if the world is at a different position', () => {
    const { world, checker } = startCluster()
    const checkpoint = checker.checkpoint()
    world.advance()
    expect(() => checker.restore(checkpoint, world)).toThrow('the checkpoint was made')
  })
})

/**
 * Corrupts the servers and asserts that `checker` reports the same violation as one that was never rolled
 * back.
 */
function expectSameVerdicts(checker: SafetyChecker, world: World): void {
  const straight = new World(world.setup)
  const fresh = new SafetyChecker(straight)
  while (straight.eventCount < world.eventCount) {
    straight.advance()
    fresh.afterEvent(straight)
  }
  expect(checker.checkpoint()).toEqual(fresh.checkpoint())
  for (const broken of [world, straight])
    for (const { server } of broken.hosts) {
      server.role = 'leader'
      server.currentTerm = term(server.id)
      setLog(server, [entry(1, 1, `${server.id}`)])
    }
  const verdict = checker.afterEvent(world)
  expect(verdict).not.toBeNull()
  expect(verdict).toEqual(fresh.afterEvent(straight))
}
