import { act } from '@testing-library/react'
import { beforeEach, expect, test, vi } from 'vitest'
import {
  click,
  firePointer,
  isPlaying,
  listInterventions,
  press,
  readTimeMs,
  renderControls,
  setReducedMotion,
  wait,
} from '#app/testing/render-controls.tsx'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { scriptItemAt } from '#core/simulation/testing/observed-run.ts'
import { finishPendingWork } from '#engine/client/testing/finish-pending-work.ts'
import { parseEditJournal } from '#services/persistence/journal.ts'
import { scenarioRepository } from '#services/persistence/scenario-repository.ts'
import { startComparison, uiStore, useUiState } from '#services/ui-state/ui-store.ts'
import { useRunState } from '#ui/components/hooks/run-context.ts'
import { timelineCamera } from '#ui/debugger/timeline/camera.ts'
import { InterventionDragHandles } from './InterventionDragHandles.tsx'
import { WhatIfView } from './WhatIfView.tsx'
// Loaded on demand in the app. Here, that would count as the time of the first test.
import '#ui/controls/actions/ToolControls.tsx'

// Drawing two rings and two sets of logs would take most of the time, so each pane only lists its crashed servers.
// The what-if pane also keeps its drag handles.
vi.spyOn(await import('./ComparisonPane.tsx'), 'ComparisonPane').mockImplementation(Pane)

function Pane({ side }: { side: 0 | 1 }) {
  return (
    <>
      <CrashedServers />
      {side === 1 && <InterventionDragHandles />}
    </>
  )
}

function CrashedServers() {
  const servers = useRunState(({ frame }) => frame?.servers) ?? []
  return <p>{servers.flatMap(({ id, state }) => (state === 'down' ? `S${id}` : [])).join(' ')}</p>
}

beforeEach(() => setReducedMotion(true))

function Page() {
  const whatIf = useUiState(({ mode }) => mode.comparison)
  return whatIf && <WhatIfView whatIf={whatIf} onExplore={null} />
}

/** Nothing else happens in these runs before the first timeout, which is after 150 ms. */
const crashAt = (ms: number, server: number) => scriptItemAt(ms, { kind: 'Crash', server })
const ORIGINAL: Scenario = { ...FRESH_SCENARIO, servers: 3, script: [crashAt(40, 1)] }
const VARIANT: Scenario = {
  ...ORIGINAL,
  script: [crashAt(20, 2), scriptItemAt(60, { kind: 'Restart', server: 2 })],
}

/** Compares the two runs from `ms` on, and returns the original. */
async function renderComparison(ms: number, scenario = VARIANT) {
  const original = await renderControls(<Page />, ms, ORIGINAL)
  act(() => startComparison({ scenario }))
  await wait()
  return original
}

async function listTimesAfter(count: number, move: () => Promise<void>): Promise<number[]> {
  const times: number[] = []
  while (times.length < count) {
    await move()
    times.push(readTimeMs())
  }
  return times
}

/** Lists the servers that are down in the original run, and those in the what-if run. */
const listCrashed = () => [...document.querySelectorAll('main > p')].map(({ textContent }) => textContent)

test('a step forward stops at whichever run has the next one', async () => {
  await renderComparison(10)
  expect(await listTimesAfter(3, () => click('Step forward'))).toEqual([20, 40, 60])
})

test('a step back stops at whichever run had the latest one', async () => {
  await renderComparison(80)
  expect(await listTimesAfter(3, () => click('Step back'))).toEqual([60, 40, 20])
})

test('Shift+→ moves to the next event of either run', async () => {
  await renderComparison(10)
  expect(await listTimesAfter(2, () => press('Shift+ArrowRight'))).toEqual([20, 40])
})

test('Shift+← takes back the latest event, in whichever run it happened', async () => {
  await renderComparison(80)
  await press('Shift+ArrowLeft')
  expect(listCrashed()).toEqual(['S1', 'S2'])
  await press('Shift+ArrowLeft')
  expect(listCrashed()).toEqual(['', 'S2'])
})

test('the playback keys move both runs', async () => {
  const original = await renderComparison(50)
  expect(listCrashed()).toEqual(['S1', 'S2'])
  await press('Space', ']')
  expect([isPlaying(), original.state.getState().autoRate]).toEqual([true, 2])
  await press('Home')
  expect([isPlaying(), listCrashed()]).toEqual([false, ['', '']])
})

test('an edit and its undo apply only to the what-if run', async () => {
  const original = await renderComparison(50, ORIGINAL)
  await press('2', 'x')
  expect([listCrashed(), listInterventions(original).length]).toEqual([['S1', 'S1 S2'], 1])
  await press('Control+z')
  expect(listCrashed()).toEqual(['S1', 'S1'])
})

test.for(['up', 'cancel'] as const)(
  'each drag of a handle is one undo step, if it ends with pointer%s',
  { tags: 'slow' },
  async (end) => {
    await renderComparison(10, { ...ORIGINAL, script: [...ORIGINAL.script, crashAt(50, 2)] })
    const query = (selector: string) => document.querySelector(selector) ?? expect.unreachable(selector)
    const handle = () => query('.what-if-handle')
    const readHandleMs = () => Number(handle().ariaValueNow)
    const { left } = query('.what-if-handles').getBoundingClientRect()
    const at = (ms: number) => ({ clientX: left + timelineCamera.xOf(millis(ms)) })
    // jsdom has no pointer capture.
    Object.assign(handle(), { hasPointerCapture: () => true })
    for (const stopsMs of [
      [56, 64],
      [72, 80],
    ]) {
      firePointer(handle(), 'down', at(readHandleMs()))
      for (const ms of stopsMs) {
        firePointer(handle(), 'move', at(ms))
        await wait()
      }
      firePointer(handle(), end)
    }
    expect(readHandleMs()).toBe(80)
    await press('Control+z')
    expect(readHandleMs()).toBe(64)
    await press('Control+z')
    expect(readHandleMs()).toBe(50)
  },
)

test('the buttons for the differences lead to the first and then to the next', async () => {
  await renderComparison(80)
  // The search for differences runs on a timer.
  await wait(1000)
  await click(/^First difference/)
  expect(readTimeMs()).toBe(20)
  await click(/^Next difference/)
  expect(readTimeMs()).toBe(40)
})

test('leaving offers the user’s changes again, but only if there are any', async () => {
  await renderComparison(80)
  await press('Escape')
  expect(uiStore.getState().toast).toBeNull()
  act(() => startComparison({ scenario: VARIANT }))
  await wait()
  await press('3', 'x', 'Escape', 'Escape')
  expect(listCrashed()).toEqual([])
  act(() => uiStore.getState().toast?.action?.run())
  await act(() => vi.dynamicImportSettled())
  await wait()
  expect(listCrashed()).toEqual(['S1', 'S3'])
})

test('the user’s changes are saved as a scenario of their own', async () => {
  await renderComparison(80)
  await press('3', 'x')
  await act(finishPendingWork)
  const saved = (await scenarioRepository.latest()) ?? expect.unreachable()
  expect(saved).toMatchObject({ name: 'What if: Fresh cluster', left: true })
  expect(parseEditJournal(saved.journal, saved.view)).toMatchObject({
    edits: { scenario: { script: [...VARIANT.script, { act: { kind: 'Crash', server: 3 } }] } },
  })
})

test('Escape clears the selection first, and then leaves, paused where the comparison began', async () => {
  const original = await renderComparison(80)
  await press('Home', 'Space', '2', 'Escape')
  expect(listCrashed()).toHaveLength(2)
  await press('Escape')
  expect(listCrashed()).toHaveLength(0)
  expect([original.player.now, original.state.getState().playing]).toEqual([millis(80), false])
})
