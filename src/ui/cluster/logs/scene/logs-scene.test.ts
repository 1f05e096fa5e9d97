import { describe, expect, test } from 'vitest'
import { DEMONSTRATION_RUNS } from '#content/algorithm/demonstrations/testing/demonstration-runs.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { BUG_IDS, formatBugName } from '#core/bugs/bugs.ts'
import { REPLICATION_BUG_DESCRIPTIONS } from '#core/scenario/bugs/replication.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import { entriesOf } from '../../stage/testing/oracle-run.ts'
import { LogOracle } from '../testing/log-oracle.ts'
import {
  ALL_LIBRARY_IDS,
  buildRunScene,
  editedRun,
  libraryRun,
  playRun,
  randomRun,
  TYPICAL_LIBRARY_IDS,
  watchScenes,
} from '../testing/logs-runs.ts'
import type { LogsScene } from './logs-scene.ts'
import { type EntryShape, formatEntryLabel, type Shape } from './shapes.ts'
import { layOutSnapshotFace } from './snapshot-face.ts'

const SEEDS = Array.from(
  { length: byTestSize({ quick: 2, full: 30, long: 150 }) },
  (_, i) => 1000 * FUZZ_SEED + i,
)
const EDIT_SEEDS = SEEDS.slice(0, byTestSize({ quick: 2, full: 15, long: 60 }))
const LIBRARY_IDS = byTestSize({ quick: TYPICAL_LIBRARY_IDS, full: ALL_LIBRARY_IDS })
const DEMONSTRATION_IDS = byTestSize({
  quick: ['append-duplicates', 'commit-past-last-new-entry', 'count-minority', 'match-own-last-index'],
  full: BUG_IDS.filter((id) => id in REPLICATION_BUG_DESCRIPTIONS).map(formatBugName),
})
const BROKEN_RUNS = DEMONSTRATION_RUNS.filter(({ id }) => DEMONSTRATION_IDS.includes(id)).map(
  ({ id, scenario }) => ({ name: id, scenario }),
)

const entryShapes = (shapes: readonly Shape[], look: EntryShape['look']) =>
  shapes.filter((shape): shape is EntryShape => shape.kind === 'entry' && shape.look === look)
const isShown = ({ columns }: LogsScene, index: number) => index >= columns.first && index <= columns.last
const hostOf = ({ world }: LogOracle, id: number) => world.hosts[id - 1] as Host

describe('the picture agrees with the simulation', () => {
  test.for([
    ...LIBRARY_IDS.map(libraryRun),
    ...SEEDS.map((seed) => randomRun(seed)),
    ...EDIT_SEEDS.map(editedRun),
    ...BROKEN_RUNS,
  ])('$name', { tags: 'sized' }, (run) => {
    const oracle = new LogOracle(run.scenario)
    let checked = -1
    for (const moment of playRun(run, byTestSize({ quick: 450, long: 150 }))) {
      // The states between two events differ only in where things are, so look at each state once.
      if (moment.frame.events === checked || moment.transition < 1) continue
      checked = moment.frame.events
      oracle.advanceTo(checked)
      const scene = buildRunScene(run, moment)
      checkRows(scene, oracle)
      checkSnapshots(scene, oracle)
      checkTallies(scene, oracle)
      checkForgottenCommit(scene, oracle)
      checkMessages(scene, oracle)
      checkConsistencyCheck(scene, oracle)
      checkErasures(scene, oracle, moment)
    }
    expect(checked).toBeGreaterThan(0)
  })
})

test.for([
  { crashAt: 420, isLost: false },
  { crashAt: 600, isLost: true },
])('a crash at $crashAt ms loses memory only if the write was applied', ({ crashAt, isLost }) => {
  const command = { kind: 'Put', key: 'x', value: '1' } as const
  const server = serverId(1)
  const script = [
    { at: millis(1), skip: 0, act: { kind: 'TimeOut', server } },
    { at: millis(400), skip: 0, act: { kind: 'Command', server, command } },
    { at: millis(crashAt), skip: 0, act: { kind: 'Crash', server } },
  ] as const
  const seen = watchScenes({ name: 'crash', scenario: { ...DEFAULT_SCENARIO, script } }, ({ rows: [row] }) =>
    row?.server.state === 'down'
      ? {
          hasWrite: row.cells.some(({ entry }) => entry.command.kind === 'Put'),
          notes: row.machine?.texts.length,
        }
      : null,
  )
  expect(seen).toEqual([{ hasWrite: true, notes: Number(isLost) }])
})

function checkRows(scene: LogsScene, oracle: LogOracle): void {
  const drawn = scene.rows.map(({ isLeader, cells, snapshot, machine }) => ({
    isLeader,
    cells: cells.map(({ entry, status }) => [entry.index, entry.term, status === 'committed']),
    snapshot: snapshot?.snapshot.lastCompactedIndex ?? null,
    store: machine?.store ?? null,
  }))
  const expected = oracle.world.hosts.map(({ up, server: { role, log, commitIndex, store } }, i) => ({
    isLeader: up && role === 'leader',
    cells: entriesOf(log)
      .filter(({ index }) => isShown(scene, index))
      .map(({ index, term }) => [index, term, index <= commitIndex]),
    snapshot: log.base > scene.columns.offset + 1 ? log.base : drawn[i]?.snapshot,
    store: up && scene.columns.machines !== null ? [...store] : null,
  }))
  expect(drawn).toEqual(expected)
  for (const { server, cells, machine } of scene.rows) {
    const { up, disk, server: state } = hostOf(oracle, server.id)
    if (!up && machine !== null)
      expect(machine.texts.length > 0, 'memory is marked as lost').toBe(
        (oracle.keysWhenLastUp.get(server.id) ?? 0) > 0,
      )
    const onDisk = ({ index, term }: { index: number; term: number }) =>
      index <= disk.log.base || entriesOf(disk.log)[index - disk.log.base - 1]?.term === term
    expect(cells.filter(({ look, entry }) => look !== 'unwritten' && !onDisk(entry))).toEqual([])
    for (const { text } of machine?.store ? machine.texts : []) {
      const [key = '', value] = text.split(/ ?= ?/)
      if (!text.endsWith('…')) expect(state.store.get(key)).toBe(value)
    }
  }
}

/** The state in a snapshot, whether in a log or on its way, is the one that the simulation holds. */
function checkSnapshots({ rows, messages, minFontSize }: LogsScene, oracle: LogOracle): void {
  for (const { server, snapshot: cell } of rows) {
    const text = cell && layOutSnapshotFace(cell.snapshot, cell.box, minFontSize).state?.text.text
    const pairs = text ? text.split(', ').filter((pair) => pair !== '…') : []
    for (const [key = '', value] of pairs.map((pair) => pair.split(/ ?= ?/)))
      expect(hostOf(oracle, server.id).server.snapshot?.store.get(key)).toBe(value)
  }
  const flights = oracle.world.network.inFlight.all()
  for (const { flight, shapes } of messages)
    for (const { store } of shapes.filter((shape) => shape.kind === 'snapshot'))
      expect(flights.find(({ serial }) => serial === flight.serial)?.message).toMatchObject({
        done: true,
        snapshot: { store: new Map(store) },
      })
}

function checkTallies(scene: LogsScene, oracle: LogOracle): void {
  for (const { leader, index, status, holders, shapes, tallies: counts } of scene.tallies) {
    const namesIndex = shapes.some((shape) => shape.kind === 'text' && shape.text.includes(`#${index}`))
    expect(isShown(scene, index) || namesIndex, 'the counted entry can be found').toBe(true)
    const { server } = hostOf(oracle, leader)
    const { voters = [], next = null } = server.configurations.at(-1)?.configuration ?? {}
    const hasCopy = (id: number) =>
      (id === leader
        ? server.durableIndex
        : (server.peers.find((peer) => peer.id === id)?.matchIndex ?? 0)) >= index
    const expected = (next === null ? [voters] : [voters, next]).map((set) => ({
      voters: set.length,
      granted: set.filter(hasCopy).length,
      needed: Math.floor(set.length / 2) + (oracle.world.settings.countMinority ? 0 : 1),
    }))
    expect(counts).toMatchObject(expected)
    expect(new Set(holders)).toEqual(new Set([...voters, ...(next ?? [])].filter(hasCopy)))
    expect(server.role).toBe('leader')
    expect(status === 'committed').toBe(index <= server.commitIndex)
    if (status !== 'held') continue
    expect(index).toBeGreaterThan(oracle.world.committed)
    expect(expected.every(({ granted, needed }) => granted >= needed)).toBe(true)
    expect(entriesOf(server.log)[index - server.log.base - 1]?.term).toBeLessThan(server.currentTerm)
  }
}

function checkForgottenCommit({ forgottenCommit }: LogsScene, { world }: LogOracle): void {
  if (forgottenCommit === null) return
  const { index, entry } = forgottenCommit
  expect(index).toBe(world.committed)
  expect(world.hosts.filter(({ up, server }) => up && server.commitIndex >= index)).toEqual([])
  if (entry !== undefined) expect(entry.term).toBe(world.committedTerms.at(-1)?.term)
}

function checkMessages(scene: LogsScene, { world }: LogOracle): void {
  const flights = world.network.inFlight.all()
  for (const { flight, shapes } of scene.messages) {
    const message = flights.find(({ serial }) => serial === flight.serial)?.message
    expect(message).toBeDefined()
    if (message?.kind !== 'AppendEntries') continue
    for (const { index, term, label } of entryShapes(shapes, 'stored')) {
      const entry = message.entries[index - message.prevLogIndex - 1]
      expect([term, label]).toEqual([entry?.term, label && entry && formatEntryLabel(entry.command)])
    }
    const carried = message.entries.flatMap(({ command, term }) => [formatEntryLabel(command), String(term)])
    for (const shape of shapes) {
      if (shape.kind !== 'capsule' || shape.text === `to S${message.to}`) continue
      for (const text of shape.text.split(' · ')) if (!text.endsWith('…')) expect(carried).toContain(text)
    }
    for (const { index, term } of entryShapes(shapes, 'probe'))
      expect([index, term]).toEqual([message.prevLogIndex, message.prevLogTerm])
  }
  const drawn = new Set(scene.messages.map(({ flight }) => flight.serial))
  const missing = flights.filter(({ message, lost, serial }) => {
    const host = world.hosts[message.to - 1]
    if (message.kind !== 'AppendEntries' || lost !== null || !host?.up || host.paused) return false
    const isNew = (message.entries.at(-1)?.index ?? 0) > host.server.log.length
    return isNew && message.term >= host.server.currentTerm && !drawn.has(serial)
  })
  if (flights.length <= 40) expect(missing).toEqual([])
}

function checkConsistencyCheck({ check }: LogsScene, oracle: LogOracle): void {
  if (check === null) return
  const { server, index, leaderTerm, followerTerm, matches } = check
  expect(matches).toBe(leaderTerm !== null && leaderTerm === followerTerm)
  const isReceived = oracle.received
    .get(server)
    ?.some(
      ({ prevLogIndex, prevLogTerm, ownTerm }) =>
        prevLogIndex === index && prevLogTerm === (leaderTerm ?? prevLogTerm) && ownTerm === followerTerm,
    )
  expect(isReceived, `a request checked entry ${index} of S${server}`).toBe(true)
}

function checkErasures(scene: LogsScene, oracle: LogOracle, { frame }: PlaybackMoment): void {
  for (const { server, shapes } of scene.erasures) {
    const erased = (oracle.erased.get(server) ?? []).filter(({ index }) => isShown(scene, index))
    expect(entryShapes(shapes, 'erased').map(({ index, term }) => [index, term])).toEqual(
      erased.map(({ index, term }) => [index, term]),
    )
  }
  const { lastErasure } = oracle
  if (lastErasure?.events === frame.events)
    expect(scene.erasures.map(({ server }) => server)).toContain(lastErasure.server)
}
