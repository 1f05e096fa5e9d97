import { act, cleanup, renderHook, waitFor } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import { setToast, uiStore } from '#services/ui-state/ui-store.ts'
import { BUILT_IN_EXPERIMENTS, type BuiltInExperiment } from '../model/built-in.ts'
import type { ExperimentDefinition } from '../model/definition.ts'
import { withSettings } from './edits.ts'
import { encodeExperimentSource, openExperimentFile, useRoutedExperiment } from './persistence.ts'
import { experimentStore, setExperiment } from './store.ts'

vi.spyOn(await import('../runner/run-experiment.ts'), 'runExperiment').mockResolvedValue([])

const [FIRST, SECOND] = BUILT_IN_EXPERIMENTS.slice(0, 2) as [BuiltInExperiment, BuiltInExperiment]

const current = () => experimentStore.getState().definition as ExperimentDefinition

/** Simulates a page load. The previous page gets no chance to clean up, as in a browser. */
async function load(tab: 'same tab' | 'new tab', source: string | null): Promise<void> {
  cleanup()
  if (tab === 'new tab') sessionStorage.clear()
  experimentStore.setState(experimentStore.getInitialState())
  setToast(null)
  history.replaceState(null, '', `#/experiments/${source ?? ''}`)
  const route = { kind: 'experiments', source } as const
  renderHook(() => useRoutedExperiment(route))
  await waitFor(() => expect(current()).not.toBeNull())
}

afterEach(() => {
  cleanup()
  localStorage.clear()
})

test('a slider’s change goes into the URL, and leaves the built-in experiment as it was', async () => {
  await load('new tab', FIRST.id)
  act(() => setExperiment(withSettings(current(), { loss: 10_000 })))
  await waitFor(() => expect(location.hash).not.toContain(FIRST.id), { timeout: 20_000 })
  await load('new tab', location.hash.replace('#/experiments/', ''))
  expect(current().scenario.settings.loss).toBe(10_000)
  await load('same tab', FIRST.id)
  expect(current()).toBe(FIRST)
})

test('an opened file is kept, also when a built-in experiment has been looked at since', async () => {
  await load('new tab', SECOND.id)
  const file = { title: 'Mine', scenario: 'leader-crash', metric: 'elections', vary: [{ label: 'a' }] }
  act(() => void openExperimentFile(JSON.stringify(file)))
  await load('same tab', null)
  expect(current().title).toBe('Mine')
  await load('new tab', SECOND.id)
  await load('new tab', null)
  expect(current().title).toBe('Mine')
})

test('an edit is kept for the next visit, and a link that is only opened does not replace it', async () => {
  const link = await encodeExperimentSource({ ...SECOND, title: 'Received' })
  await load('new tab', FIRST.id)
  act(() => setExperiment(withSettings(current(), { loss: 10_000 })))
  await load('new tab', link)
  expect(current().title).toBe('Received')
  await load('new tab', null)
  expect(current()).toMatchObject({ title: FIRST.title, scenario: { settings: { loss: 10_000 } } })
})

test('coming back to the page shows the last edit, and not what was looked at since', async () => {
  await load('new tab', FIRST.id)
  act(() => setExperiment(withSettings(current(), { loss: 10_000 })))
  for (const source of [SECOND.id, null]) {
    const route = { kind: 'experiments', source } as const
    cleanup()
    renderHook(() => useRoutedExperiment(route))
    await waitFor(() => expect(current().title).toBe(source === null ? FIRST.title : SECOND.title))
  }
  expect(current().scenario.settings.loss).toBe(10_000)
})

test('an unknown source is reported, and the default experiment opens', async () => {
  await load('new tab', 'no-such-thing')
  expect(uiStore.getState().toast?.text).toBe(sourceText('noSuchExperiment'))
  expect(current()).toBe(FIRST)
})
