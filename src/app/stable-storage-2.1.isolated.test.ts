// What version 2.1 added to links, files and a browser's storage, and every later release must open whole
// (docs/compatibility.md). Never edit these fixtures.

import { deleteDB } from 'idb'
import { afterEach, assert, expect, onTestFinished, test } from 'vitest'
import { parseScenarioFile } from '#core/scenario/file.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { hashWorldState } from '#core/simulation/cluster/state-hash.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { Run } from '#engine/client/run/run.ts'
import { finishPendingWork } from '#engine/client/testing/finish-pending-work.ts'
import { listSavedAssignments } from '#features/homework/state/saved-assignments.ts'
import { closeIfOutdated } from '#features/what-if/state/autosave.ts'
import { restoreSavedRunComparison } from '#features/what-if/state/persistence.ts'
import { undoEdit } from '#services/actions/edit.ts'
import { getWaitingActionsStore } from '#services/actions/waiting-actions.ts'
import { readBackup } from '#services/backup/backup-file.ts'
import { addLocalEntries } from '#services/backup/local-entries.ts'
import { lessonRepository, type SavedLesson } from '#services/lessons/lesson-repository.ts'
import { labelSavedLesson } from '#services/lessons/saved-lessons.ts'
import { parseEditJournal } from '#services/persistence/journal.ts'
import { saveOpenScenario } from '#services/persistence/open-scenario.ts'
import {
  decodeIntroduction,
  getIntroductionVersion,
  scenarioRepository,
} from '#services/persistence/scenario-repository.ts'
import { lastScenario } from '#services/persistence/startup.ts'
import { loadScenarioFromSessionStorage } from '#services/persistence/tab-state.ts'
import { getScenarioLink, parseRoute } from '#services/routing/routes.ts'
import { loadLinkedScenario } from '#services/sharing/library-links.ts'
import { readWebPageFile } from '#services/sharing/web-page.ts'
import { activeComparison } from '#services/ui-state/ui-store.ts'
import { parseExperimentFile } from '#tools/experiments/model/experiment-file.ts'
import { lastExperiment } from '#tools/experiments/state/stored-values.ts'
import { decodeClusterLogsFromUrl } from '#tools/log-board/model/notation/board-url.ts'
import { copiedBoardHistory } from '#tools/log-board/stored-values.ts'
import { openInitialScenario } from './scenario-loader.ts'
import { loadStoredWork, readFixture } from './testing/stored-work.ts'

const read = (name: string) => readFixture('2.1', name)
const toFile = (name: string) => new File([read(name)], name)
const getFragment = (name: string) => new URL(JSON.parse(read('links.json'))[name]).hash
const INTRODUCTION = { title: 'A write survives', note: 'Watch S2’s log.' }
const SLIDE_NAME = '6 · Can there be two leaders? · Who will be a leader in a moment?'

async function openLink(fragment: string) {
  const link = getScenarioLink(parseRoute(fragment))
  assert(link !== null)
  const loaded = await loadLinkedScenario(link.source)
  assert(loaded.ok)
  return loaded
}

function replay(scenario: Scenario): World {
  const world = new World(scenario)
  advanceWorldTo(world, scenario.view.at, scenario.view.skip ?? undefined)
  return world
}

/** Opens the last scenario as a reload of its tab does. */
async function reloadTab(): Promise<Run> {
  const run = new Run()
  onTestFinished(() => run.close())
  const { signal } = new AbortController()
  const scenarioId = lastScenario.get()?.id ?? null
  await openInitialScenario(run, { route: { kind: 'cluster', link: null }, scenarioId, signal })
  return run
}

function decodeBoard(logs: string) {
  const decoded = decodeClusterLogsFromUrl(logs)
  assert(decoded.ok)
  return decoded.board
}

afterEach(async () => {
  await finishPendingWork()
  for (const { name = '' } of await indexedDB.databases()) await deleteDB(name)
  localStorage.clear()
  sessionStorage.clear()
})

test('a link to a run of Elect, Crash during a write and Split the vote opens on its summary', async () => {
  const link = await openLink(getFragment('summary'))
  expect(link).toMatchObject({ ...INTRODUCTION, opensSummary: true })
  expect(hashWorldState(replay(link.scenario))).toBe(link.stateHash)
})

test('that run’s file has its title and note', async () => {
  const { scenario } = await openLink(getFragment('summary'))
  expect(parseScenarioFile(read('scenario.json'))).toEqual({ ok: true, scenario, ...INTRODUCTION })
})

test('its web page opens on the summary too', async () => {
  const page = await readWebPageFile(toFile('page.html.txt'))
  assert(typeof page !== 'string')
  expect(await openLink(page.fragment)).toMatchObject({ ...INTRODUCTION, opensSummary: true })
})

test('the browser and the tab have its introduction, with the opening and the version', async () => {
  await loadStoredWork('2.1')
  const id = lastScenario.get()?.id ?? ''
  for (const saved of [await scenarioRepository.find(id), loadScenarioFromSessionStorage(id)]) {
    assert(saved?.introduction)
    expect(decodeIntroduction(saved.introduction)).toEqual({ ...INTRODUCTION, opening: 'summary' })
    expect(getIntroductionVersion(saved)).toEqual({ jspk952blpe3: 1_799_548_141_432 })
  }
})

test('a run that was improvised on a slide opens from its QR code, and is saved', async () => {
  const link = await openLink(getFragment('improvised'))
  expect(link).toMatchObject({ scenario: { name: SLIDE_NAME }, opensSummary: true })
  expect(hashWorldState(replay(link.scenario))).toBe(link.stateHash)
  await loadStoredWork('2.1')
  const saved = (await scenarioRepository.all()).records.find(({ name }) => name === SLIDE_NAME)
  assert(saved !== undefined)
  expect(parseEditJournal(saved.journal, saved.view)).toMatchObject({
    edits: { scenario: { name: SLIDE_NAME, script: link.scenario.script } },
  })
})

test('a link to the log board has terms above 99', () => {
  const route = parseRoute(getFragment('board'))
  assert(route.kind === 'board')
  expect(decodeBoard(route.logs ?? '')).toMatchObject([
    { log: [1, 112, 999_000], currentTerm: 999_000, isLeader: true },
    { log: [112] },
    { log: [1], up: false },
  ])
})

function expectTeachersWork(lessons: readonly SavedLesson[]) {
  expect(lessons.map((lesson) => labelSavedLesson(lesson)).sort()).toEqual([
    'Week 11 (from a backup)',
    'Week 12',
  ])
  // The first link was removed, so only the stored number says that this is the second.
  expect(listSavedAssignments()).toMatchObject([{ title: 'Week 12', number: 2, points: 3 }])
  expect(parseExperimentFile(lastExperiment.get() ?? '')).toMatchObject({
    title: 'Narrow timeouts',
    runs: 20,
    vary: [{ label: '150-175', settings: { electionTimeoutMax: 175_000 } }],
    scenario: { settings: { latencyMin: 12_000, latencyMax: 22_000 } },
  })
}

test('a teacher’s browser has a lesson from a backup, a link’s number and an experiment', async () => {
  await loadStoredWork('2.1', 'teacher-storage.json')
  expectTeachersWork((await lessonRepository.all()).records)
})

test('its backup has those too', async () => {
  const work = await readBackup(toFile('backup.json'))
  assert(typeof work !== 'string')
  expect(addLocalEntries(work.entries)).toBe(true)
  expectTeachersWork(work.lessons)
})

test('a tab resumes the actions that were waiting', async () => {
  await loadStoredWork('2.1', 'waiting-storage.json')
  expect(getWaitingActionsStore(await reloadTab()).getState().actions).toEqual([
    'sendToMajority',
    { kind: 'splitVote' },
    { kind: 'elect', server: 1 },
    { kind: 'crashDuringWrite', recipients: [2] },
    { kind: 'restart', server: 4 },
    { kind: 'sendTo', server: 3 },
  ])
})

test('a tab has the edits to a board that was copied from its run', async () => {
  await loadStoredWork('2.1', 'comparison-storage.json')
  const versions = copiedBoardHistory.get().map((logs) => decodeBoard(logs).map(({ log }) => log))
  expect(versions).toEqual([
    [[1], [1], [1], [1], [1]],
    [[1], [1], [1], [], [1]],
  ])
})

test('a tab’s comparison reopens until the original is changed', async () => {
  await loadStoredWork('2.1', 'comparison-storage.json')
  const run = await reloadTab()
  expect(await restoreSavedRunComparison()).toBe(true)
  expect(activeComparison()?.savedState?.edits.scenario.script.at(-1)?.act).toEqual({
    kind: 'Crash',
    server: 3,
  })
  expect(closeIfOutdated(run)).toBe(false)
  undoEdit(run)
  expect(closeIfOutdated(run)).toBe(true)
})

test('a tab knows that its run was stored, and so does not bring it back once it is deleted', async () => {
  await loadStoredWork('2.1', 'comparison-storage.json')
  await deleteDB('whitewater')
  const run = await reloadTab()
  expect(run.state.getState().scenario.script).toMatchObject([{ act: { kind: 'Command', server: 3 } }])
  saveOpenScenario(run)
  await finishPendingWork()
  expect((await scenarioRepository.all()).records).toEqual([])
})
