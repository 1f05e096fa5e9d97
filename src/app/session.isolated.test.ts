import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { DEFAULT_SCENARIO, describeOlderEngine, FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { finishPendingWork } from '#engine/client/testing/finish-pending-work.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import {
  listAbandonedScenarioVersions,
  restoreScenarioVersion,
} from '#services/actions/abandoned-versions.ts'
import { addIntervention, redoEdit, renameScenario, undoEdit } from '#services/actions/edit.ts'
import { seekToTime } from '#services/actions/playback.ts'
import {
  getOpenScenarioId,
  openSavedScenarioById,
  openScenario,
  saveOpenScenario,
} from '#services/persistence/open-scenario.ts'
import { listSavedScenariosExceptOpen } from '#services/persistence/saved-scenarios.ts'
import { type SavedScenario, scenarioRepository } from '#services/persistence/scenario-repository.ts'
import { loadScenarioFromSessionStorage } from '#services/persistence/tab-state.ts'
import { setReplayMismatchWarning } from '#services/sharing/open-link.ts'
import { setToast, uiStore } from '#services/ui-state/ui-store.ts'
import { openInitialScenarioWithAutosave } from './session.ts'

let run = new Run()
let port: InProcessSimulationWorker

const fakeHistory = {
  state: null as unknown,
  address: '',
  replaceState: (state: unknown, _: string, address: string) =>
    void Object.assign(fakeHistory, { state, address }),
  pushState: (state: unknown, _: string, address: string) =>
    void Object.assign(fakeHistory, { state, address }),
}
vi.stubGlobal('history', fakeHistory)
vi.stubGlobal('location', { hash: '', href: '/' })
vi.stubGlobal('addEventListener', () => undefined)
vi.stubGlobal('requestAnimationFrame', () => undefined)

const crash = (server: number) => addIntervention(run, { kind: 'Crash', server: serverId(server) })
const script = () => run.state.getState().scenario.script.map(({ act }) => 'server' in act && act.server)
const toastText = () => uiStore.getState().toast?.text ?? null
const otherSavedNames = async () => (await listSavedScenariosExceptOpen(run)).records.map(({ name }) => name)
const named = (name: string): Scenario => ({ ...DEFAULT_SCENARIO, name })

/** Waits for pending writes, then reads the saved record of the open scenario. */
async function readSaved(): Promise<SavedScenario | null> {
  // A read queues behind the writes, which can change the ID if they conflict with another tab's.
  await scenarioRepository.all()
  return scenarioRepository.find(getOpenScenarioId(run))
}

/** Simulates a page load: either a reload of this tab or a new visit. */
async function loadPage(loadKind: 'reload' | 'new'): Promise<void> {
  await closePage()
  if (loadKind === 'new') fakeHistory.state = null
  run = new Run()
  run.player.pause()
  await openInitialScenarioWithAutosave(run)
  run.start(() => {
    port = new InProcessSimulationWorker()
    return port
  })
  await port.respondToAll()
  await finishPendingWork()
}

async function closePage(): Promise<void> {
  run.close()
  await finishPendingWork()
}

async function seekToMs(ms: number): Promise<void> {
  seekToTime(run, millis(ms))
  await port.respondToAll()
}

beforeEach(async () => {
  localStorage.clear()
  sessionStorage.clear()
  for (const { id } of (await scenarioRepository.all()).records) await scenarioRepository.remove(id)
  setToast(null)
  await loadPage('new')
})
afterEach(closePage)

test('saves an edit immediately', async () => {
  await seekToMs(500)
  crash(1)
  expect(loadScenarioFromSessionStorage(getOpenScenarioId(run))?.journal).toMatch(/"Crash"/)
  expect(await readSaved()).toMatchObject({ acts: 1, left: false, view: { at: 500_000 } })
})

test.for(['reload', 'new'] as const)('undo and redo survive a page load (%s)', async (loadKind) => {
  await seekToMs(500)
  for (const server of [1, 2, 3]) {
    crash(server)
    await port.respondToAll()
  }
  await seekToMs(0)
  crash(4)
  expect(toastText()).toBe('Your change replaced 3 later interventions.')
  await port.respondToAll()
  await loadPage(loadKind)
  expect(script()).toEqual([4])
  undoEdit(run)
  expect(script()).toEqual([1, 2, 3])
  undoEdit(run)
  await port.respondToAll()
  await loadPage(loadKind)
  expect(script()).toEqual([1, 2])
  redoEdit(run)
  redoEdit(run)
  expect(script()).toEqual([4])
})

test('an abandoned redo branch can be restored after a reload', async () => {
  await seekToMs(500)
  crash(1)
  await port.respondToAll()
  crash(2)
  undoEdit(run)
  undoEdit(run)
  await port.respondToAll()
  crash(3)
  await port.respondToAll()
  await loadPage('reload')
  const [version, ...others] = listAbandonedScenarioVersions(run.state.getState())
  expect([version?.scenario.script.length, others]).toEqual([2, []])
  if (version !== undefined) restoreScenarioVersion(run, version)
  expect([script(), listAbandonedScenarioVersions(run.state.getState())]).toEqual([[1, 2], []])
  undoEdit(run)
  expect(script()).toEqual([3])
})

test('never saves the target of an unfinished seek as the position', async () => {
  const busy = { ...named('Far'), settings: { ...DEFAULT_SCENARIO.settings, clientRate: 20 } }
  void openScenario(run, { ...busy, view: { ...busy.view, at: millis(1e9) } })
  for (let i = 0; i < 4; i++) await port.respond()
  const reached = run.state.getState().seekProgress?.time ?? 0
  renameScenario(run, 'Mine')
  await port.respond()
  saveOpenScenario(run)
  const view = (await readSaved())?.view
  expect(reached).toBeGreaterThan(0)
  expect(view?.at).toBeGreaterThanOrEqual(reached)
  expect(view?.at).toBeLessThan(millis(1e6))
  undoEdit(run)
  expect(run.state.getState().positionAfterEdit.at).toBe(reached)
})

describe('a saved scenario that is also open in another tab', () => {
  /** Simulates the other tab saving one more edit. */
  const editInOtherTab = async () => {
    const saved = (await readSaved()) as SavedScenario
    const step = JSON.stringify({ patches: [], before: saved.view, after: saved.view })
    await scenarioRepository.save(
      { ...saved, name: 'Theirs', journal: `${saved.journal}\n${step}` },
      'nothing',
    )
  }

  test('is forked once both tabs have edited it, with a single toast', async () => {
    renameScenario(run, 'Mine')
    await port.respondToAll()
    await editInOtherTab()
    renameScenario(run, 'Mine too')
    await readSaved()
    expect(toastText()).toBe(
      'Another tab has also changed this scenario. Both versions are saved under Scenarios.',
    )
    expect([(await readSaved())?.name, await otherSavedNames()]).toEqual(['Mine too', ['Theirs']])
    setToast(null)
    await port.respondToAll()
    renameScenario(run, 'Still mine')
    expect([(await readSaved())?.name, await otherSavedNames(), toastText()]).toEqual([
      'Still mine',
      ['Theirs'],
      null,
    ])
  })

  test('keeps the other tab’s version if this tab has no new edits', async () => {
    renameScenario(run, 'Mine')
    await editInOtherTab()
    saveOpenScenario(run)
    expect((await readSaved())?.name).toBe('Theirs')
  })
})

test('a reopened scenario keeps its ID and position', async () => {
  await seekToMs(900)
  renameScenario(run, 'Mine')
  await port.respondToAll()
  const id = getOpenScenarioId(run)
  void openScenario(run, named('Another'))
  await port.respondToAll()
  await readSaved()
  expect([toastText(), await otherSavedNames()]).toEqual([
    'Your work “Mine” is saved under Scenarios.',
    ['Mine'],
  ])
  expect(await openSavedScenarioById(run, id)).toBe(true)
  await port.respondToAll()
  expect([getOpenScenarioId(run), run.player.now, await otherSavedNames()]).toEqual([id, 900_000, []])
})

test.for([
  ['#/learn/elections/2', '/#/learn/elections/2', 'a lesson stays in the address'],
  ['', '/', 'a plain address stays plain'],
])('restores the scenario in progress at fragment %s with URL %s: %s', async ([hash, address]) => {
  renameScenario(run, 'Mine')
  await readSaved()
  vi.stubGlobal('location', { hash, href: '/' })
  await loadPage('new')
  vi.stubGlobal('location', { hash: '', href: '/' })
  expect([run.state.getState().scenario.name, fakeHistory.address]).toEqual(['Mine', address])
})

test('scenarios in the retired localStorage format are kept, and listed for download', async () => {
  const retired = [
    { id: 'whitewater.current', entry: '{"id":"a","file":"{}"}' },
    { id: 'whitewater.shelf', entry: '[{"id":' },
  ]
  for (const { id, entry } of retired) localStorage.setItem(id, entry)
  await loadPage('new')
  expect(await listSavedScenariosExceptOpen(run)).toMatchObject({ records: [], unreadable: retired })
})

describe('work from an older engine', () => {
  const warning = () => run.state.getState().replayMismatchWarning
  const notice = describeOlderEngine({ ...FRESH_SCENARIO, engine: 3 })

  async function editOlderScenario(): Promise<void> {
    void openScenario(run, { ...named('Old'), engine: 3 })
    await port.respondToAll()
    expect(warning()).toBe(notice)
    crash(1)
    await port.respondToAll()
  }

  test('has no notice once it was edited with this engine', async () => {
    await editOlderScenario()
    await loadPage('new')
    expect([script(), warning()]).toEqual([[1], null])
  })

  test('has the notice until the user dismisses it', async () => {
    await editOlderScenario()
    const { engine: _, ...legacy } = (await readSaved()) as SavedScenario
    await scenarioRepository.save({ ...legacy, savedAt: legacy.savedAt + 1 }, 'copy')
    for (let visit = 0; visit < 2; visit++) {
      await loadPage('new')
      expect([script(), warning()]).toEqual([[1], notice])
      saveOpenScenario(run)
    }
    setReplayMismatchWarning(run, null)
    saveOpenScenario(run)
    await loadPage('new')
    expect([script(), warning()]).toEqual([[1], null])
  })
})

test.for([
  ['after', 1, 700],
  ['before', -1, 500],
] as const)(
  'a new visit resumes at the newer position if a tab closed %s the last save',
  async ([, delayMs, ms]) => {
    await seekToMs(500)
    crash(1)
    await port.respondToAll()
    const { id, savedAt, view } = (await readSaved()) ?? expect.unreachable()
    const position = { id, savedAt: savedAt + delayMs, view: { ...view, at: millis(700), skip: null } }
    localStorage.setItem('whitewater.open', JSON.stringify(position))
    await loadPage('new')
    expect(run.player.now).toBe(millis(ms))
  },
)
