import { act, cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { SAFETY_PROPERTY_TEXT } from '#content/narration/safety/safety.ts'
import { millis, serverId, term } from '#core/base/ids.ts'
import type { Role } from '#core/raft/model/server.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { DebuggerOpenContext } from '../../components/hooks/debugger-context.ts'
import { RunContext } from '../../components/hooks/run-context.ts'
import { ClusterStatusChips, formatLeaders, SAFETY_PROPERTY_COUNT } from './ClusterStatusChips.tsx'

afterEach(cleanup)

/** Renders the chips 800 ms into a scenario, and returns their text. `hasDebugger` is `null` in a lesson. */
async function listChips(scenario: Scenario, hasDebugger: boolean | null) {
  const port = new InProcessSimulationWorker()
  const run = new Run({ ...scenario, steps: [], view: { ...scenario.view, at: millis(800), skip: null } })
  run.player.pause()
  run.start(() => port)
  await port.respondToAll()
  const { container } = render(
    <RunContext value={run}>
      <DebuggerOpenContext value={hasDebugger}>
        <ClusterStatusChips isLesson={hasDebugger === null} isSideBySide={false} />
      </DebuggerOpenContext>
    </RunContext>,
  )
  await act(() => vi.dynamicImportSettled())
  return [...container.querySelectorAll('.chip')].map(({ textContent }) => textContent)
}

test.for<[boolean | null, string[]]>([
  [true, ['Safe']],
  [false, []],
  [null, []],
])('a safe cluster says so only in the debugger (%s)', async ([hasDebugger, expected]) => {
  expect(await listChips(FRESH_SCENARIO, hasDebugger)).toEqual(expected)
})

test.for([true, false, null])('a past violation and a bug show in every view (%s)', async (hasDebugger) => {
  const staleRead = SCENARIO_LIBRARY.find(({ id }) => id === 'stale-read')?.scenario ?? FRESH_SCENARIO
  expect(await listChips(staleRead, hasDebugger)).toEqual([
    '1 violated',
    expect.stringMatching(/^1 bug added/),
  ])
  expect(screen.queryAllByRole('button')).toHaveLength(hasDebugger === null ? 0 : 2)
})

test.for([
  ['loss', 'loss 40%'],
  ['duplicate', 'duplication 40%'],
  ['reorder', 'reordering 40%'],
] as const)('a network with a %s rate gets a chip that leads to that setting', async ([key, text]) => {
  await listChips({ ...FRESH_SCENARIO, settings: { ...FRESH_SCENARIO.settings, [key]: 400_000 } }, false)
  fireEvent.click(screen.getByRole('button', { name: `Unreliable network: ${text}` }))
  expect(uiStore.getState()).toMatchObject({ dialog: 'settings', focusedSetting: key })
})

test('the chip names a single lossy link, and leads to its sender’s details', async () => {
  const { latencyMin, latencyMax } = FRESH_SCENARIO.settings
  const settings = { latencyMin, latencyMax, loss: 400_000, duplicate: 0, reorder: 0 }
  const act = { kind: 'SetLink', from: serverId(1), to: serverId(2), settings } as const
  await listChips({ ...FRESH_SCENARIO, script: [{ at: millis(1), skip: 0, act }] }, false)
  fireEvent.click(screen.getByRole('button', { name: 'Unreliable network: loss 40% from S1 to S2' }))
  expect(uiStore.getState().dialog).toBe('inspect')
})

/** One bug for each kind of harm. */
const SAMPLE_BUGS = [...new Map(BUGS.toReversed().map((each) => [each.harm, each])).values()]

test.for(SAMPLE_BUGS)(
  '$id gets a chip, which is an alarm only if it harms safety',
  async ({ label, harm, unsafeSettings }) => {
    const settings = { ...FRESH_SCENARIO.settings, ...unsafeSettings }
    await listChips({ ...FRESH_SCENARIO, settings }, false)
    const chip = screen.getByRole('button', { name: `1 bug added: ${label}` })
    expect(chip.classList.contains('unsafe')).toBe(harm === 'safety')
  },
)

const server = (id: number, role: Role, currentTerm: number) => ({
  id: serverId(id),
  state: 'up' as const,
  role,
  currentTerm: term(currentTerm),
})

test.for<[string, number, ReturnType<typeof server>[], string]>([
  ['there is none', 2, [server(1, 'follower', 2), server(2, 'candidate', 2)], 'none'],
  ['one leads the latest term', 2, [server(1, 'follower', 2), server(2, 'leader', 2)], 'S2'],
  ['a candidate is a term ahead', 2, [server(1, 'leader', 1), server(5, 'candidate', 2)], 'S1 (term 1)'],
  ['one is stale', 3, [server(1, 'leader', 1), server(5, 'leader', 3)], 'S5, S1 (term 1)'],
])('formats the leaders when %s', ([, latest, servers, text]) => {
  expect(formatLeaders(servers, latest)).toBe(text)
})

test('the safety property count matches Figure 3', () => {
  const all = Object.values(SAFETY_PROPERTY_TEXT).filter(({ section }) => section === 'Fig. 3')
  expect(SAFETY_PROPERTY_COUNT).toBe(all.length)
})
