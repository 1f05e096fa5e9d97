import { act, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import type { Run } from '#engine/client/run/run.ts'
import { tryWhatIf } from '#features/what-if/controls.ts'
import { getWaitingActionsStore } from '#services/actions/waiting-actions.ts'
import { openScenario } from '#services/persistence/open-scenario.ts'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { click, playUntil, press, reloadApp, renderApp, settled } from './testing/render-app.tsx'

const listActs = (run: Run) => run.state.getState().scenario.script.map(({ act }) => act.kind)
const getToastText = () => uiStore.getState().toast?.text ?? null
const isLeavingConfirmed = () => !dispatchEvent(new Event('beforeunload', { cancelable: true }))

/** Opens a cluster that has no leader yet, and clicks *Send a command*. */
async function sendDuringElection(): Promise<Run> {
  const run = await renderApp()
  await click(screen.getByRole('button', { name: 'Send a command' }))
  expect(getWaitingActionsStore(run).getState().actions).toEqual(['send'])
  return run
}

test('waiting clicks happen after a reload, in order and only once', async () => {
  await sendDuringElection()
  await click(screen.getByRole('button', { name: 'Crash the leader' }))
  const run = await reloadApp()
  await playUntil(() => listActs(run).includes('Crash'))
  expect(listActs(run).filter((kind) => kind !== 'Drop')).toEqual(['Command', 'Crash'])
  expect(getWaitingActionsStore(await reloadApp()).getState().actions).toEqual([])
  expect(getToastText()).toBeNull()
})

test('a page that comes back with another scenario says that the click is canceled', async () => {
  await sendDuringElection()
  dispatchEvent(new Event('pagehide'))
  const run = await renderApp('#/scenario/split-vote')
  expect(getWaitingActionsStore(run).getState().actions).toEqual([])
  expect(getToastText()).toContain(sourceText('waitingActionsCanceled'))
})

test('the browser asks before closing, until Escape cancels the click', async () => {
  await sendDuringElection()
  expect(isLeavingConfirmed()).toBe(true)
  await press('{Escape}')
  expect([isLeavingConfirmed(), getToastText()]).toEqual([false, null])
})

test.each<[string, (run: Run) => unknown]>([
  ['What if…', tryWhatIf],
  ['another scenario', (run) => openScenario(run, { ...FRESH_SCENARIO, seed: 5 })],
])('opening %s says that the click is canceled', async (_, leave) => {
  const run = await sendDuringElection()
  act(() => void leave(run))
  await settled()
  expect(getToastText()).toBe(sourceText('waitingActionsCanceled'))
})

test('Share says that the link lacks the click, which goes on waiting', async () => {
  const run = await sendDuringElection()
  await click(screen.getByRole('button', { name: 'Share' }))
  expect(screen.getByRole('dialog').textContent).toContain(sourceText('waitingActionsLeftOut'))
  expect(getWaitingActionsStore(run).getState().actions).toEqual(['send'])
})
