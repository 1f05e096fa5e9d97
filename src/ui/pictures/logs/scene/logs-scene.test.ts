// @module-tag long/logs

import { range } from 'd3-array'
import { afterEach, describe, expect, test } from 'vitest'
import { DEMONSTRATION_RUNS } from '#content/algorithm/demonstrations/testing/demonstration-runs.ts'
import { messages } from '#content/locales/zh-CN.po'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { activateCatalog, SOURCE_CATALOG } from '#core/i18n/translate.ts'
import { isKeyValueWrite } from '#core/raft/model/commands.ts'
import { REPLICATION_BUG_TEXT } from '#core/scenario/bugs/replication.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { type Box, centerOf } from '../../common/geometry.ts'
import { NO_SUBJECT } from '../../common/subject.ts'
import { entriesOf } from '../../ring/testing/oracle-run.ts'
import { LogOracle } from '../testing/log-oracle.ts'
import {
  ALL_LIBRARY_IDS,
  buildRunScene,
  editedRun,
  libraryRun,
  type NamedRun,
  PANES,
  playRun,
  randomRun,
} from '../testing/logs-runs.ts'
import {
  findClipped,
  findDroppedValues,
  findOverlaps,
  findProblemsAtRest,
} from '../testing/scene-problems.ts'
import type { LogsScene } from './logs-scene.ts'
import { estimateLogLength } from './options.ts'
import type { EntryShape, Shape } from './shapes.ts'
import { layOutSnapshotFace } from './snapshot-face.ts'

const SEEDS = range(byTestSize({ full: 15, long: 150 })).map((i) => 1000 * FUZZ_SEED + i)
const EDIT_SEEDS = SEEDS.slice(0, byTestSize({ full: 8, long: 60 }))
const CLUSTERS = byTestSize({ full: [1, 3], long: range(60) }).map((i) => ({
  seed: 2000 * FUZZ_SEED + i,
  servers: 3 + 2 * (i % 4),
}))
const BROKEN_RUNS = DEMONSTRATION_RUNS.filter(({ key }) => key in REPLICATION_BUG_TEXT)
const STEP_MS = byTestSize({ full: 475, long: 175 })
/** The layout is checked in every pane, which takes much longer, and so only once in this many steps. */
const STEPS_PER_LAYOUT = byTestSize({ quick: 24, full: 12, long: 4 })

const entryShapes = (shapes: readonly Shape[], look: EntryShape['look']) =>
  shapes.filter((shape): shape is EntryShape => shape.kind === 'entry' && shape.look === look)
const isShown = ({ columns }: LogsScene, index: number) =>
  index >= columns.firstVisibleIndex && index <= columns.lastVisibleIndex
const hostOf = ({ world }: LogOracle, id: number) => world.hosts[id - 1] as Host

afterEach(() => activateCatalog(SOURCE_CATALOG))

describe('the picture agrees with the simulation, nothing is clipped, and what stands still does not overlap', () => {
  test.for(byTestSize({ quick: ['minority-leader'], full: ALL_LIBRARY_IDS }))(
    'in %s',
    { tags: 'sized' },
    (id) => checkWithEachPacing(libraryRun(id)),
  )
  test.for(CLUSTERS)('with seed $seed and $servers servers', { tags: 'slow' }, ({ seed, servers }) =>
    checkWithEachPacing(randomRun(seed, servers)),
  )

  function checkWithEachPacing(run: NamedRun): void {
    checkRun(run, (moment, step) => {
      if (step % STEPS_PER_LAYOUT === 0) checkLayout(run, moment, step / STEPS_PER_LAYOUT)
    })
    // Auto speed stops inside events, where the oracle has no state to compare.
    let count = 0
    for (const moment of playRun(run, STEP_MS * STEPS_PER_LAYOUT, 'stage')) checkLayout(run, moment, count++)
  }
})

describe('the picture agrees with the simulation', { tags: 'slow' }, () => {
  test.for(SEEDS)('with seed %i', (seed) => checkRun(randomRun(seed)))
  test.for(EDIT_SEEDS)('after edits with seed %i', (seed) => checkRun(editedRun(seed)))
  test.for(BROKEN_RUNS)('with the bug $id', ({ id, scenario }) => checkRun({ name: id, scenario }))
})

/** Plays a run and compares its pictures with the simulation. `onStep` can check more in the same pass. */
function checkRun(run: NamedRun, onStep?: (moment: PlaybackMoment, step: number) => void): void {
  const oracle = new LogOracle(run.scenario)
  let checked = -1
  let step = 0
  for (const moment of playRun(run, STEP_MS)) {
    onStep?.(moment, step++)
    // The states between two events differ only in where things are, so look at each state once.
    if (moment.frame.eventCount === checked || moment.transition < 1) continue
    checked = moment.frame.eventCount
    oracle.advanceTo(checked)
    const scene = buildRunScene(run, moment)
    checkRows(scene, oracle)
    checkSnapshots(scene, oracle)
    checkTallies(scene, oracle)
    checkForgottenCommit(scene, oracle)
    checkMarks(scene, oracle)
    checkRejections(scene, oracle)
    checkErasures(scene, oracle, moment)
  }
  expect(checked).toBeGreaterThan(0)
}

/** Checks a moment in every pane: in English if `count` is even, and otherwise in Chinese. */
function checkLayout(run: NamedRun, moment: PlaybackMoment, count: number): void {
  if (count % 2 === 1) activateCatalog({ locale: 'zh-CN', messages })
  const atRest = { plannedLength: estimateLogLength(run.scenario), isAtRest: true }
  for (const [pane, options] of Object.entries(PANES)) {
    const where = `${pane}, event ${moment.frame.eventCount}`
    const scene = buildRunScene(run, moment, options)
    const overlaps = moment.transition === 1 ? findOverlaps(scene) : []
    expect([...findClipped(scene), ...findDroppedValues(scene), ...overlaps], where).toEqual([])
    const resting = buildRunScene(run, moment, { ...options, ...atRest })
    expect(findProblemsAtRest(resting, NO_SUBJECT), `${where}, at rest`).toEqual([])
  }
  activateCatalog(SOURCE_CATALOG)
}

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
    snapshot:
      log.lastCompactedIndex > scene.columns.scrollOffset + 1 ? log.lastCompactedIndex : drawn[i]?.snapshot,
    store: up && scene.columns.stateMachines !== null ? [...store] : null,
  }))
  expect(drawn).toEqual(expected)
  for (const { server, cells, machine } of scene.rows) {
    const { disk, server: state } = hostOf(oracle, server.id)
    const onDisk = ({ index, term }: { index: number; term: number }) =>
      index <= disk.log.lastCompactedIndex ||
      entriesOf(disk.log)[index - disk.log.lastCompactedIndex - 1]?.term === term
    expect(cells.filter(({ look, entry }) => look !== 'unwritten' && !onDisk(entry))).toEqual([])
    for (const pair of machine?.texts.flatMap(({ text }) => text.split(', ')) ?? []) {
      const [key = '', value] = pair.split(/ ?= ?/)
      if (!pair.endsWith('…')) expect(state.store.get(key)).toBe(value)
    }
  }
}

/** The state in a snapshot, whether in a log or on its way, is the one that the simulation holds. */
function checkSnapshots({ rows, snapshotCopy, minFontSize }: LogsScene, oracle: LogOracle): void {
  for (const { server, snapshot: cell } of rows) {
    const text = cell && layOutSnapshotFace(cell.snapshot, cell.box, minFontSize).state?.text.text
    const pairs = text ? text.split(', ').filter((pair) => pair !== '…') : []
    for (const [key = '', value] of pairs.map((pair) => pair.split(/ ?= ?/)))
      expect(hostOf(oracle, server.id).server.snapshot?.store.get(key)).toBe(value)
  }
  const flights = oracle.world.network.inFlight.all()
  for (const { flight, shapes } of snapshotCopy === null ? [] : [snapshotCopy])
    for (const { store } of shapes.filter((shape) => shape.kind === 'snapshot'))
      expect(flights.find(({ serial }) => serial === flight.serial)?.message).toMatchObject({
        done: true,
        snapshot: { store: new Map(store) },
      })
}

function checkTallies(scene: LogsScene, oracle: LogOracle): void {
  for (const { leader, index, status, shapes, tallies } of scene.tallies) {
    const namesIndex = shapes.some((shape) => shape.kind === 'text' && shape.text.includes(`Entry ${index}`))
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
    expect(tallies).toMatchObject(expected)
    expect(server.role).toBe('leader')
    expect(status === 'committed').toBe(index <= server.commitIndex)
    if (status !== 'held') continue
    expect(index).toBeGreaterThan(oracle.world.highestCommitIndex)
    expect(expected.every(({ granted, needed }) => granted >= needed)).toBe(true)
    expect(entriesOf(server.log)[index - server.log.lastCompactedIndex - 1]?.term).toBeLessThan(
      server.currentTerm,
    )
  }
}

function checkForgottenCommit({ forgottenCommit }: LogsScene, { world }: LogOracle): void {
  if (forgottenCommit === null) return
  const { index, entry } = forgottenCommit
  expect(index).toBe(world.highestCommitIndex)
  expect(world.hosts.filter(({ up, server }) => up && server.commitIndex >= index)).toEqual([])
  if (entry !== undefined) expect(entry.term).toBe(world.committedTerms.at(-1)?.term)
}

/** An outlined place is empty, and a message is bringing its entry. An apply arrow starts at a write that was applied. */
function checkMarks({ rows, marks }: LogsScene, oracle: LogOracle): void {
  const findRow = (y: number) => rows.find(({ nameBox }) => y >= nameBox.y && y < nameBox.y + nameBox.height)
  for (const { index, term, box } of entryShapes(marks, 'expected').filter(({ term }) => term > 0)) {
    const id = findRow(box.y)?.server.id ?? 0
    expect(hostOf(oracle, id).server.log.length).toBeLessThan(index)
    const coming = oracle.world.network.inFlight
      .all()
      .flatMap(({ message }) =>
        message.kind === 'AppendEntries' && message.to === id ? message.entries : [],
      )
    expect(coming).toContainEqual(expect.objectContaining({ index, term }))
  }
  for (const shape of marks) {
    if (shape.kind !== 'path' || shape.style !== 'arrow') continue
    const [x = 0, y = 0] = shape.d.slice(1).split(/[ H]/).map(Number)
    const row = findRow(y)
    const entry = row?.cells.findLast(({ box }) => box.x < x)?.entry
    if (row === undefined || entry === undefined || entry.index === row.server.snapshot?.lastIncludedIndex)
      continue
    expect(isKeyValueWrite(entry.command)).toBe(true)
    expect(entry.index).toBeLessThanOrEqual(hostOf(oracle, row.server.id).server.lastApplied)
  }
}

/** Returns the server in whose row a box lies. */
const findServerAt = ({ rows }: LogsScene, box: Box): number =>
  rows.find(({ nameBox }) => Math.abs(centerOf(nameBox).y - centerOf(box).y) < 1)?.server.id ?? 0

/** One of the two outlined servers has received a request that fails as the note says. */
function checkRejections(scene: LogsScene, oracle: LogOracle): void {
  const received = scene.stageMarks.flatMap((shape) =>
    shape.kind === 'rect' && shape.style === 'mismatch'
      ? (oracle.received.get(findServerAt(scene, shape.box)) ?? [])
      : [],
  )
  const wordings = received.flatMap(({ prevLogIndex: index, prevLogTerm: term, ownTerm }) => {
    if (ownTerm === null) return [`no entry ${index}`]
    if (ownTerm === term) return []
    return [`has term ${term} at index ${index}, not ${ownTerm}`, `entry ${index}: term ${term} ≠ ${ownTerm}`]
  })
  for (const { text } of scene.stageMarks.filter((shape) => shape.kind === 'label'))
    expect(
      wordings.some((wording) => text.endsWith(wording)),
      text,
    ).toBe(true)
}

function checkErasures(scene: LogsScene, oracle: LogOracle, { frame }: PlaybackMoment): void {
  const listErased = (server: number) =>
    (oracle.erased.get(server) ?? []).filter(({ index }) => isShown(scene, index))
  const toIds = (entries: readonly Pick<EntryShape, 'index' | 'term'>[]) =>
    entries.map(({ index, term }) => [index, term])
  for (const { server, shapes } of scene.losses)
    expect(toIds(entryShapes(shapes, 'erased'))).toEqual(toIds(listErased(server)))
  for (const { index, term, box, opacity } of entryShapes(scene.stageMarks, 'erased'))
    if (opacity === 1) expect(toIds(listErased(findServerAt(scene, box)))).toContainEqual([index, term])
  const { lastErasure } = oracle
  if (lastErasure?.eventCount === frame.eventCount)
    expect([scene.followed, ...scene.losses.map(({ server }) => server)]).toContain(lastErasure.server)
}
