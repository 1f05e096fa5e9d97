// @module-tag long/completeness

import { act, cleanup, render, screen, waitFor } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import * as fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { crashServer, isolateServer, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import { Run } from '#engine/client/run/run.ts'
import { fakeRunState } from '#engine/client/run/testing/fake-state.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { undoEdit } from '#services/actions/edit.ts'
import { getWaitingActionsStore } from '#services/actions/waiting-actions.ts'
import { selectServer, selectTarget, setSelection } from '#services/selection/selection.ts'
import { RunContext } from '../../components/hooks/run-context.ts'
import { ActionBar } from './ActionBar.tsx'

afterEach(cleanup)

/** Renders the bar for a fresh cluster that is paused at `ms`. S3 leads from 183 ms on. */
async function renderAt(ms: number, changes: Partial<Scenario> = {}) {
  const port = new InProcessSimulationWorker()
  const run = new Run({ ...FRESH_SCENARIO, ...changes, view: { ...FRESH_SCENARIO.view, at: millis(ms) } })
  run.player.pause()
  run.start(() => port)
  await port.respondToAll()
  render(
    <RunContext value={run}>
      <ActionBar />
    </RunContext>,
  )
  const click = async (name: string) => {
    await userEvent.click(await screen.findByRole('button', { name }))
    await act(() => port.respondToAll())
  }
  const seekTo = (time: number) =>
    act(async () => {
      void run.player.seek({ kind: 'time', at: millis(time) })
      await port.respondToAll()
    })
  return { run, click, seekTo, lastAct: () => run.state.getState().scenario.script.at(-1)?.act }
}

const labels = () => screen.getAllByRole('button').map(({ textContent }) => textContent)
const enabledLabels = () =>
  screen.getAllByRole('button').flatMap((button) => (button.ariaDisabled ? [] : [button.textContent]))
const isolateS3 = [scriptItemAtMs(300, isolateServer(3))]

test.each<[string, number, Partial<Scenario>, string[]]>([
  ['a healthy cluster', 300, {}, ['Send a command', 'Crash the leader', 'Split the network']],
  [
    'a crash',
    300,
    { script: [scriptItemAtMs(300, crashServer(3))] },
    ['Send a command', 'Crash the leader', 'Restart S3', 'Split the network'],
  ],
  [
    'a leader that is cut off',
    300,
    { script: isolateS3 },
    ['Send to majority', 'Send to S3', 'Crash the leader', 'Heal the network'],
  ],
  [
    'the loss of the majority',
    310,
    { script: [1, 2, 3].map((id) => scriptItemAtMs(300 + id, crashServer(id))) },
    ['Send a command', 'Crash a server…', 'Restart', 'Split the network'],
  ],
  ['a single server', 400, { servers: 1 }, ['Send a command', 'Crash the leader']],
])('offers what fits %s', async (_, ms, changes, expected) => {
  await renderAt(ms, changes)
  expect(labels()).toEqual([...expected, 'More'])
  expect(enabledLabels()).toEqual(labels())
})

test('healing the wall leaves a cut within a side', async () => {
  const script = [...isolateS3, scriptItemAtMs(301, { kind: 'Cut', from: serverId(1), to: serverId(2) })]
  const { run, click } = await renderAt(310, { script })
  act(() => selectTarget(run, { kind: 'link', link: 'wall' }))
  await click('Heal')
  expect(run.state.getState().frame?.cuts).toEqual([[1, 2]])
})

test('with two leaders, a write to either is sent once', {
  tags: 'slow',
}, async () => {
  const { run, click } = await renderAt(1000, { script: isolateS3 })
  const lastCommand = () =>
    run.state.getState().scenario.script.findLast(({ act }) => act.kind === 'Command')?.act
  const other = labels()[0] ?? ''
  expect(other).toMatch(/^Send to S[1245]$/)
  await click('Send to S3')
  expect(lastCommand()).toEqual({ kind: 'Command', server: 3, command: expect.anything(), once: true })
  await click(other)
  expect(lastCommand()).toEqual({
    kind: 'Command',
    server: Number(other.at(-1)),
    command: expect.anything(),
    once: true,
  })
  expect(run.state.getState().playing).toBe(false)
})

test('a button says at once that its action is waiting', async () => {
  const { click, lastAct } = await renderAt(10)
  await click('Split the network')
  expect(labels()[2]).toBe('Waiting for a leader…')
  expect(lastAct()).toBeUndefined()
})

test('a waiting button stops asking for a leader once there is one', async () => {
  const { run } = await renderAt(300)
  act(() => getWaitingActionsStore(run).setState({ actions: ['send'] }))
  expect(labels()[0]).toBe('Waiting…')
})

test('another click adds a waiting command, and cancels any other action unless it is a double click', {
  tags: 'slow',
}, async () => {
  const { run, click } = await renderAt(300, { script: isolateS3 })
  await userEvent.dblClick(screen.getByRole('button', { name: 'Send to majority' }))
  await userEvent.dblClick(screen.getByRole('button', { name: 'Heal the network' }))
  expect(getWaitingActionsStore(run).getState().actions).toEqual(['sendToMajority', 'sendToMajority', 'heal'])
  await click('Healing after the write…')
  expect(getWaitingActionsStore(run).getState().actions).toEqual(['sendToMajority', 'sendToMajority'])
  await click('2 queued')
  expect(labels()).toContain('3 queued')
})

const writeAt = (ms: number) =>
  scriptItemAtMs(ms, {
    kind: 'Command',
    server: serverId(3),
    command: { kind: 'Put', key: 'x', value: '1' },
    once: true,
  })

async function openMoreMenu() {
  await userEvent.click(screen.getByRole('button', { name: 'More actions' }))
  await act(() => vi.dynamicImportSettled())
}

test.for([
  ['a leader without a majority', [1, 2, 4].map((id) => scriptItemAtMs(300 + id, crashServer(id))), []],
  ['a deposed leader', isolateS3, [scriptItemAtMs(1000, { kind: 'Heal' })]],
] as const)('More retries a write that %s holds', { tags: 'slow' }, async ([, before, after]) => {
  const { run } = await renderAt(3000, { script: [...before, writeAt(310), ...after] })
  expect(labels()).not.toContain('Retry x←1')
  await openMoreMenu()
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Retry x←1' }))
  const commands = run.state.getState().scenario.script.filter(({ act }) => act.kind === 'Command')
  expect(commands.map(({ act }) => act)).toMatchObject([
    writeAt(0).act,
    { command: { key: 'x', value: '1' } },
  ])
})

const RANDOM_SEQUENCES = await fc.sample(
  fc.record({
    presses: fc.array(fc.tuple(fc.nat(59), fc.constantFrom(0, 30, 600, 3000)), {
      minLength: 6,
      maxLength: 6,
    }),
    changes: fc.record({ seed: fc.nat(), servers: fc.constantFrom(3, 5) }, { noNullPrototype: true }),
  }),
  { seed: FUZZ_SEED, numRuns: byTestSize({ full: 2, long: 10 }) },
)

describe('between interventions, every action stays in its place', () => {
  /** A label can change, as when "Send to majority" comes to name a leader. */
  const listActions = () =>
    [...document.querySelectorAll('button')].map((button) => button.getAttribute('data-action'))

  /** Presses buttons, and watches the bar for some milliseconds after each. A number picks any enabled button. */
  async function watch(presses: readonly (readonly [string | number, number])[], changes: Partial<Scenario>) {
    const { run, click, seekTo } = await renderAt(400, changes)
    const hasWaitingActions = () => getWaitingActionsStore(run).getState().actions.length > 0
    const pass = async (ms: number) => {
      await seekTo(run.player.now / 1000 + ms)
      await act(() => vi.advanceTimersByTimeAsync(200))
    }
    for (const [choice, durationMs] of presses) {
      const choices = enabledLabels().filter((label) => !/More|Crash a server/.test(label))
      await click(typeof choice === 'string' ? choice : (choices[choice % choices.length] ?? ''))
      await pass(0)
      while (hasWaitingActions()) await pass(50)
      const before = listActions()
      for (let passedMs = 0; passedMs < durationMs; passedMs += 10 + passedMs) {
        await pass(10 + passedMs)
        expect(listActions(), JSON.stringify({ presses, changes })).toEqual(before)
      }
    }
  }

  beforeEach(() => void vi.useFakeTimers({ shouldAdvanceTime: true }))
  afterEach(() => void vi.useRealTimers())

  const SPLIT = ['Split the network', 0] as const
  const HEAL = ['Heal the network', 1000] as const

  test.for([
    ['healing', [SPLIT, ['Send to S3', 0], ['Send to majority', 100], HEAL]],
    ['a later command', [SPLIT, ['Send to S3', 1000], HEAL, ['Send a command', 1000]]],
  ] as const)(
    'after a repair that %s causes, the bar is as at first',
    { tags: 'slow' },
    async ([, presses]) => {
      await watch(presses, {})
      expect(labels()).toEqual(['Send a command', 'Crash the leader', 'Split the network', 'More'])
      await openMoreMenu()
      expect(await screen.findByRole('menuitem', { name: 'Replay the repair' })).toBeDefined()
    },
  )

  test('if the leader that is cut off steps down', { tags: 'slow' }, () =>
    watch([['Split the network', 2000], HEAL], {
      settings: { ...FRESH_SCENARIO.settings, checkQuorum: true },
    }),
  )

  test.for(RANDOM_SEQUENCES)('in random sequence %#', { tags: 'slow' }, ({ presses, changes }) =>
    watch(presses, changes),
  )
})

test('a message’s actions keep their place when it arrives', async () => {
  const { run, seekTo } = await renderAt(311, { script: [writeAt(310)] })
  const { id } = run.state.getState().frame?.inFlightMessages[0] ?? expect.unreachable()
  act(() => setSelection(run, { kind: 'message', message: id }))
  await waitFor(() => expect(enabledLabels()).toContain('Drop'))
  await seekTo(400)
  await waitFor(() => expect(enabledLabels()).not.toContain('Drop'))
  expect(labels()[1]).toBe('Drop')
})

test('Restart offers every crashed server, and keeps the focus', { tags: 'slow' }, async () => {
  const { click, seekTo, lastAct } = await renderAt(310, {
    script: [1, 2].map((id) => scriptItemAtMs(300 + id, crashServer(id))),
  })
  await click('Restart')
  await act(() => vi.dynamicImportSettled())
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Restart S1' }))
  await seekTo(311)
  expect(lastAct()).toEqual({ kind: 'Restart', server: 1 })
  await waitFor(() => expect(document.activeElement?.textContent).toBe('Restart S2'))
})

test('Drop others leaves one message of a broadcast, as one edit', { tags: 'slow' }, async () => {
  const { run, click } = await renderAt(2, {
    script: [scriptItemAtMs(1, { kind: 'TimeOut', server: serverId(1) })],
  })
  const listInFlight = () => run.state.getState().frame?.inFlightMessages.map(({ id }) => id) ?? []
  const message = listInFlight()[1] ?? expect.unreachable()
  act(() => setSelection(run, { kind: 'message', message }))
  await click('Drop others')
  expect(listInFlight()).toEqual([message])
  await waitFor(() => expect(enabledLabels()).not.toContain('Drop others'))
  act(() => undoEdit(run))
  expect(run.state.getState().scenario.script).toHaveLength(1)
})

test('nothing can be done to a run that has ended', async () => {
  const { run } = await renderAt(300)
  act(() => fakeRunState(run, { frame: { ...run.state.getState().frame, end: {} } as Frame }))
  await waitFor(() => expect(labels()).toEqual(['More']))
  expect(screen.getByText('The run has ended.')).toBeDefined()
})

test('a selected server’s actions take the place of the others until it is deselected', async () => {
  const { run, click, lastAct } = await renderAt(300)
  act(() => selectServer(run, 2))
  expect(labels()).toContain('Details')
  await click('Crash S2')
  expect(lastAct()).toEqual({ kind: 'Crash', server: 2 })
  await click('Deselect')
  await waitFor(() => expect(labels()).toContain('Restart S2'))
})

test('the network can be healed while a server is selected', async () => {
  const { run, click, lastAct } = await renderAt(300, { script: isolateS3 })
  act(() => selectServer(run, 2))
  await click('Heal the network')
  expect(lastAct()).toEqual({ kind: 'Heal' })
})
