// @vitest-environment jsdom
import { act, cleanup, renderHook, waitFor } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { Run } from '#engine/client/run/run.ts'
import { safeSessionStorage } from '#services/persistence/tab-state.ts'
import { safeLocalStorage } from '#services/storage/safe-storage.ts'
import { setToast, uiStore } from '#services/ui-state/ui-store.ts'
import { BUILT_IN_EXPERIMENTS, type BuiltInExperiment } from '../model/built-in.ts'
import type { ExperimentDefinition } from '../model/definition.ts'
import { followScenarioEdits, openExperiment, useRoutedExperiment } from './persistence.ts'
import { listSavedExperiments, MAX_SAVED_EXPERIMENTS } from './saved-experiments.ts'
import { experimentStore, setExperiment, undoExperimentEdit } from './store.ts'

vi.mock('../runner/run-experiment.ts', () => ({ runExperiment: async () => [] }))
vi.mock('#ui/hooks/run-context.ts', () => ({ useRun: () => run }))

const run = new Run()
const [FIRST, SECOND] = BUILT_IN_EXPERIMENTS.slice(0, 2) as [BuiltInExperiment, BuiltInExperiment]

const current = () => experimentStore.getState().definition as ExperimentDefinition
const setRuns = (runs: number) => act(() => setExperiment({ ...current(), runs }))
const savedRuns = () => listSavedExperiments().map(({ definition }) => definition.runs)

/** Simulates a page load. The previous page gets no chance to clean up, as in a browser. */
async function load(tab: 'same tab' | 'new tab', source: string | null): Promise<void> {
  const session = { ...sessionStorage }
  cleanup()
  for (const key of safeSessionStorage.keys()) safeSessionStorage.remove(key)
  if (tab === 'same tab')
    for (const [key, value] of Object.entries(session)) sessionStorage.setItem(key, value)
  experimentStore.setState(experimentStore.getInitialState())
  setToast(null)
  history.replaceState(null, '', `#/experiments/${source ?? ''}`)
  const route = { kind: 'experiments', source } as const
  renderHook(() => useRoutedExperiment(route))
  await waitFor(() => expect(current()).not.toBeNull())
}

afterEach(() => {
  vi.restoreAllMocks()
  for (const key of safeLocalStorage.keys()) safeLocalStorage.remove(key)
})

test.each([
  ['same tab', FIRST.id],
  ['new tab', FIRST.id],
  ['new tab', null],
] as const)('an edit is kept in the %s at the source %s', async (tab, source) => {
  await load('new tab', FIRST.id)
  setRuns(7)
  await load(tab, source)
  expect(current().runs).toBe(7)
  setRuns(8)
  expect(listSavedExperiments()).toMatchObject([{ definition: { runs: 8 }, link: FIRST.id }])
})

test('a reload that began before the URL was updated keeps the edit', async () => {
  await load('new tab', FIRST.id)
  setRuns(7)
  await waitFor(() => expect(location.hash).not.toContain(FIRST.id), { timeout: 20_000 })
  const earlier = location.hash
  setRuns(8)
  await waitFor(() => expect(location.hash).not.toBe(earlier), { timeout: 20_000 })
  await load('same tab', earlier.replace('#/experiments/', ''))
  expect(current().runs).toBe(8)
})

test('a reload does not create a new experiment again', async () => {
  await load('new tab', 'new')
  setRuns(7)
  expect(location.hash).toBe('#/experiments')
  await load('same tab', null)
  expect(current().runs).toBe(7)
})

test('the original of an edited link can be opened, and the link then shows it', async () => {
  await load('new tab', FIRST.id)
  setRuns(7)
  await load('new tab', FIRST.id)
  act(() => uiStore.getState().toast?.action?.run())
  expect(current()).toBe(FIRST)
  await load('new tab', FIRST.id)
  expect(current()).toBe(FIRST)
  expect(savedRuns()).toEqual([7])
})

test('undoing an edit is saved, and switching experiments discards nothing', async () => {
  await load('new tab', FIRST.id)
  setRuns(7)
  act(() => openExperiment(SECOND, SECOND.id))
  setRuns(8)
  setRuns(9)
  expect(savedRuns()).toEqual([9, 7])
  for (const expected of [[8, 7], [7], [7], []]) {
    act(undoExperimentEdit)
    expect(savedRuns()).toEqual(expected)
  }
})

test('an edit that passes through a saved experiment, as a slider does, leaves it saved', async () => {
  await load('new tab', FIRST.id)
  setRuns(7)
  act(() => openExperiment(FIRST, FIRST.id))
  for (const runs of [6, 6, 7, 7, 8]) setRuns(runs)
  expect(savedRuns()).toEqual([8, 7])
})

test('two tabs that edit the same version both keep their result', async () => {
  await load('new tab', FIRST.id)
  setRuns(7)
  const otherTab = { ...sessionStorage }
  await load('new tab', null)
  setRuns(8)
  for (const [key, value] of Object.entries(otherTab)) sessionStorage.setItem(key, value)
  await load('same tab', null)
  expect(current().runs).toBe(7)
  setRuns(9)
  expect(savedRuns()).toEqual([9, 8])
})

test('an edit of the scenario is saved before the user returns from the simulator', async () => {
  await load('new tab', FIRST.id)
  followScenarioEdits(run)
  for (const seed of [41, 42]) run.state.setState({ edited: true, scenario: { ...FIRST.scenario, seed } })
  expect(listSavedExperiments()).toMatchObject([{ definition: { scenario: { seed: 42 } } }])
})

test('only the most recent experiments are kept', async () => {
  await load('new tab', FIRST.id)
  for (let runs = 1; runs <= MAX_SAVED_EXPERIMENTS + 1; runs++) {
    act(() => openExperiment(FIRST))
    setRuns(runs)
  }
  expect(savedRuns()).toHaveLength(MAX_SAVED_EXPERIMENTS)
  expect(savedRuns().at(-1)).toBe(2)
})

test.each(['{', '7', '[null,{"file":{}}]'])('the damaged list %s is ignored', async (text) => {
  localStorage.setItem('whitewater.experiments', text)
  await load('new tab', FIRST.id)
  setRuns(7)
  expect(savedRuns()).toEqual([7])
})

test('full storage is reported once', async () => {
  await load('new tab', FIRST.id)
  vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('', 'QuotaExceededError')
  })
  setRuns(7)
  expect(uiStore.getState().toast?.action?.label).toBe('Save to file')
  setToast(null)
  setRuns(8)
  expect(uiStore.getState().toast).toBeNull()
})
