// Edit the logs… leads from the simulator to the log board and back.

import { act, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { term } from '#core/base/ids.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { type Act, ELECT_S1, shortRun, timeOut } from '#core/simulation/testing/short-scripts.ts'
import type { Run } from '#engine/client/run/run.ts'
import { stepPlayback } from '#services/actions/playback.ts'
import { requestQuickAction } from '#services/actions/quick-actions.ts'
import { startPresenting, uiStore } from '#services/ui-state/ui-store.ts'
import { lastBoard } from '#tools/log-board/stored-values.ts'
import { executeUiCommand } from '#ui/components/extensions/command-table.ts'
import { button } from './testing/controls.ts'
import { click, press, renderApp, renderScenario, settled } from './testing/render-app.tsx'

/** One server, whose log has `length` entries from term 1. */
const withLog = (length: number): Scenario => ({
  ...FRESH_SCENARIO,
  servers: 1,
  initial: [
    {
      currentTerm: term(1),
      votedFor: null,
      log: Array(length).fill({ term: term(1), command: { kind: 'Put', key: 'x', value: '1' } }),
    },
  ],
})

async function editLogs(run: Run): Promise<void> {
  act(() => executeUiCommand(run, 'edit.board'))
  await settled()
}

const readToast = () => uiStore.getState().toast?.text

test('the board gets the whole log, and editing it keeps the board that the user had', async () => {
  lastBoard.set('12.1')
  await editLogs(await renderScenario(withLog(30), 1))
  expect(location.hash).toMatch(/^#\/board\/1{30}t1/)
  await click(button(/^S1, entry 30/))
  await press('2')
  expect(location.hash).toMatch(/^#\/board\/1{29}2t1/)
  expect(lastBoard.get()).toBe('12.1')
  expect(screen.getByText('Back to your run')).toBeDefined()
})

test('Undo brings back the edits to an earlier copy, also after a later one was edited', async () => {
  lastBoard.set('12.1')
  const run = await renderScenario(withLog(3), 1)
  const editAndReturn = async (key: string) => {
    await editLogs(run)
    await click(button(/^S1, entry 3/))
    await press(key)
    await click(screen.getByText('Back to your run'))
  }
  const undo = async () => {
    await click(button(/^Undo/))
    return location.hash.slice('#/board/'.length, '#/board/111'.length)
  }
  await editAndReturn('2')
  await editAndReturn('3')
  await editLogs(run)
  expect(location.hash).toMatch(/^#\/board\/111t1/)
  expect(readToast()).toBe('Undo brings back your earlier edits.')
  expect([await undo(), await undo(), await undo()]).toEqual(['113', '111', '112'])
  expect(lastBoard.get()).toBe('12.1')
})

test('in the middle of a repair, the board gets the stage on screen', async () => {
  const write = (server: number): Act => ({
    kind: 'Command',
    server,
    command: { kind: 'Delete', key: 'x' },
    once: true,
  })
  const cutOffS1: Act = { kind: 'Partition', groups: [[1], [2, 3]] }
  const setup = shortRun(
    {},
    ELECT_S1,
    [100, cutOffS1, write(1), timeOut(2)],
    [130, write(2)],
    [250, { kind: 'Heal' }],
  )
  const run = await renderScenario({ ...FRESH_SCENARIO, ...setup }, 249)
  while (run.state.getState().stage !== 'delete') {
    await act(() => stepPlayback(run, 1))
    run.player.skipToDestination()
    await settled()
  }
  await editLogs(run)
  // S1 has deleted its entry, and has yet to copy that of S2.
  expect(location.hash).toMatch(/^#\/board\/0t2/)
})

test('logs that do not fit leave the run playing', async () => {
  const run = await renderScenario(withLog(31), 1)
  act(() => run.player.play())
  await editLogs(run)
  expect(readToast()).toMatch(/do not fit.* 31 entries/)
  expect(location.hash).not.toMatch(/board/)
  expect(run.state.getState().playing).toBe(true)
})

test('the board says that it lacks an action that is waiting', async () => {
  const run = await renderApp()
  act(() => requestQuickAction(run, 'send'))
  await editLogs(run)
  expect(location.hash).toMatch(/^#\/board\/0t0/)
  expect(readToast()).toBe('Actions that are still waiting are not included.')
})

test('a presentation does not leave for the board', async () => {
  const run = await renderApp()
  act(startPresenting)
  await editLogs(run)
  expect(location.hash).not.toMatch(/board/)
})
