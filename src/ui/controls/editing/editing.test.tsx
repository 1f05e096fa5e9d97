// @module-tag slow
import { act, cleanup, render, screen, waitFor } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import { dequal } from 'dequal'
import type { ReactNode } from 'react'
import { afterEach, expect, test, vi } from 'vitest'
import { describeIntervention } from '#content/narration/interventions.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { Message } from '#core/raft/model/messages.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { crashServer, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { Run } from '#engine/client/run/run.ts'
import { getThrottledRunStores } from '#engine/client/run/throttled-stores.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { undoEdit } from '#services/actions/edit.ts'
import { selectServer, setSelection } from '#services/selection/selection.ts'
import { DebuggerOpenContext } from '../../components/hooks/debugger-context.ts'
import { RunContext } from '../../components/hooks/run-context.ts'
import { MessagePanel } from '../../debugger/inspector/MessagePanel.tsx'
import { ServerPanel } from '../../debugger/inspector/ServerPanel.tsx'
import { VariablesTable } from '../../debugger/variables/VariablesTable.tsx'
import { ClusterStatusChips } from '../../pictures/ring/ClusterStatusChips.tsx'
import { EntryList } from './EntryList.tsx'

vi.stubGlobal(
  'ResizeObserver',
  class {
    observe = vi.fn()
    disconnect = vi.fn()
  },
)
afterEach(cleanup)

/** Renders a view of a cluster that is paused at `ms`. S3 leads from 183 ms on, and S5 crashes at 200 ms. */
async function renderAt(ms: number, view: ReactNode, { isInWorkbench = true } = {}) {
  const port = new InProcessSimulationWorker()
  const script = ms < 200 ? [] : [scriptItemAtMs(200, crashServer(5))]
  const run = new Run({ ...FRESH_SCENARIO, script, view: { ...FRESH_SCENARIO.view, at: millis(ms) } })
  run.player.pause()
  run.start(() => port)
  await port.respondToAll()
  render(
    <RunContext value={run}>
      <DebuggerOpenContext value={isInWorkbench || null}>{view}</DebuggerOpenContext>
    </RunContext>,
  )
  const frame = () => run.state.getState().frame as Frame
  const settle = async () => {
    await act(() => port.respondToAll())
    await waitFor(() => expect(getThrottledRunStores(run).throttled.getState().frame).toBe(frame()))
  }
  const type = async (label: string, text: string) => {
    await userEvent.click(screen.getByTitle(`Edit ${label}`))
    await userEvent.keyboard(`{Backspace}${text}{Enter}`)
    await settle()
  }
  const selectMessage = (kind: Message['kind']) => {
    const flight =
      frame().inFlightMessages.find(({ message }) => message.kind === kind) ?? expect.unreachable()
    act(() => setSelection(run, { kind: 'message', message: flight.id }))
    return () => frame().inFlightMessages.find(({ serial }) => serial === flight.serial)?.message
  }
  const server = (id: number) => frame().servers[id - 1] as ServerViewModel
  return { run, settle, type, server, selectMessage }
}

const variable = (name: string, id: number) =>
  sourceText('variableOfServer', { variable: name, server: `S${id}` })
const formatLog = (entries: readonly LogEntry[]) =>
  entries.map(({ term, command }) => `${term} ${formatEntryPayload(command)}`)
const truncateButton = (index: number) =>
  screen.getByRole('button', { name: sourceText('truncateFrom', { index }) })
const ARRIVAL = sourceText('arrivalOfMessage')
const APPEND = sourceText('entriesToAppend')

test('several edits in the table take effect at one paused moment, and are undone one by one', async () => {
  const { run, type, settle, server } = await renderAt(300, <VariablesTable />)
  await type(variable('currentTerm', 2), '7')
  await type(variable('votedFor', 2), 's4')
  await type(variable('votedFor', 5), '')
  expect([server(2).currentTerm, server(2).votedFor, server(5).votedFor]).toEqual([7, 4, null])
  expect([run.state.getState().playing, run.player.now]).toEqual([false, millis(300)])
  act(() => undoEdit(run))
  await settle()
  expect([server(2).votedFor, server(5).votedFor]).toEqual([4, 3])
})

test('a leader’s variable for a follower is edited in that follower’s row', async () => {
  const { run, type, server } = await renderAt(300, [
    <VariablesTable key="table" />,
    <ServerPanel key="panel" />,
  ])
  act(() => selectServer(run, 3))
  await type(APPEND, '1 1 1')
  act(() => selectServer(run, null))
  const label = variable('matchIndex[S2]', 3)
  expect(screen.getByTitle(`Edit ${label}`).closest('tr')?.cells[0]?.textContent).toBe('S2')
  await type(label, '2')
  expect(server(3).peers.map(({ matchIndex }) => matchIndex)).toEqual([0, 2, 0, 0])
})

test('the ring marks an edit that Raft does not tolerate, until it is undone', async () => {
  const { run, type, settle } = await renderAt(300, [
    <VariablesTable key="table" />,
    <ClusterStatusChips key="chips" isLesson={false} isSideBySide={false} />,
  ])
  const isMarked = () => screen.queryByTitle(sourceText('unsafeEditChip')) !== null
  await type(variable('nextIndex[S2]', 3), '9')
  expect([run.state.getState().undoable.length, isMarked()]).toEqual([1, false])
  await type(variable('matchIndex[S2]', 3), '9')
  await type(variable('nextIndex[S1]', 3), '9')
  expect(isMarked()).toBe(true)
  for (const expected of [true, false]) {
    act(() => undoEdit(run))
    await settle()
    expect(isMarked()).toBe(expected)
  }
})

test.each(['soon', '99'])('a commitIndex of %s is refused, and stays in its field', async (text) => {
  const { run, type } = await renderAt(300, <VariablesTable />)
  await type(variable('commitIndex', 1), text)
  const description = screen.getByRole('alert').textContent
  expect(screen.getByRole<HTMLInputElement>('textbox', { description }).value).toBe(text)
  expect(run.state.getState().undoable).toEqual([])
})

test('the table is one tab stop, in which the arrow keys skip the cells without a value', async () => {
  await renderAt(300, <VariablesTable />)
  const focusedTitle = () => document.activeElement?.getAttribute('title')
  await userEvent.keyboard('{Tab}{ArrowDown}{ArrowRight>4/}{ArrowDown}')
  expect(focusedTitle()).toBe(`Edit ${variable('nextIndex[S4]', 3)}`)
  await userEvent.keyboard('{ArrowDown>3/}{ArrowLeft}')
  expect(focusedTitle()).toBe(`Edit ${variable('votedFor', 5)}`)
  expect(screen.getAllByRole('button').filter(({ tabIndex }) => tabIndex === 0)).toEqual([
    document.activeElement,
  ])
})

test('nothing can be edited during playback, or in the table of a lesson', async () => {
  const { run } = await renderAt(300, [<VariablesTable key="table" />, <ServerPanel key="panel" />])
  act(() => selectServer(run, 1))
  expect(screen.queryAllByTitle(/^Edit/)).not.toEqual([])
  act(() => run.player.play())
  expect(screen.queryAllByTitle(/^Edit/)).toEqual([])
  act(() => run.player.pause())
  cleanup()
  await renderAt(300, <VariablesTable />, { isInWorkbench: false })
  expect([screen.getAllByRole('row').length, screen.queryAllByTitle(/^Edit/)]).toEqual([7, []])
})

test('the inspector appends, changes and truncates entries, and sets the timer', async () => {
  const { run, type, settle, server } = await renderAt(300, <ServerPanel />)
  act(() => selectServer(run, serverId(2)))
  await type(variable('currentTerm', 2), '3')
  await type(APPEND, '1 x=1 1 y=2 3 z=3')
  await type(sourceText('termOfEntry', { index: 2 }), '2')
  await type(sourceText('commandOfEntry', { index: 1 }), 'put x 9')
  expect(formatLog(server(2).entries)).toEqual(['1 x←9', '2 y←2', '3 z←3'])
  await userEvent.click(truncateButton(2))
  await settle()
  expect(formatLog(server(2).entries)).toEqual(['1 x←9'])
  await type(sourceText('timerOfServer', { server: 'S2' }), '12.5')
  expect(server(2).electionDue).toBe(millis(312.5))
})

test('an entry cannot be changed while later ones are unknown, because they would be lost', async () => {
  const entries = [{ index: 1, term: 1, command: { kind: 'NoOp' } }] as unknown as LogEntry[]
  const onReplace = vi.fn(() => null)
  const { type } = await renderAt(300, <EntryList entries={entries} lastIndex={90} onReplace={onReplace} />)
  expect(screen.getAllByTitle(/^Edit/)).toHaveLength(1)
  await type(APPEND, '2')
  expect(onReplace.mock.calls).toEqual([[91, [{ term: 2 }]]])
})

test('the inspector edits the fields and entries of a message in flight', async () => {
  const { type, settle, selectMessage } = await renderAt(185, <MessagePanel />)
  const message = selectMessage('AppendEntries')
  await type(sourceText('fieldOfMessage', { field: 'leaderCommit' }), '2')
  await type(APPEND, '1 x=1 1 y=2 1 z=3')
  await type(sourceText('commandOfEntry', { index: 2 }), 'y=5')
  await userEvent.click(truncateButton(3))
  await settle()
  const entries = [{ command: { key: 'x', value: '1' } }, { command: { key: 'y', value: '5' } }]
  expect(message()).toMatchObject({ leaderCommit: 2, entries })
})

test('a field that scripts store under a former name is shown and told under its present one', async () => {
  const { run, type, selectMessage } = await renderAt(199, <MessagePanel />)
  const message = selectMessage('AppendEntriesReply')
  await type(sourceText('fieldOfMessage', { field: 'lastNewEntryIndex' }), '2')
  expect(message()).toMatchObject({ lastNewEntryIndex: 2 })
  const edit = run.state.getState().scenario.script[0]?.act ?? expect.unreachable()
  expect(edit).toMatchObject({ field: 'lastVouchedIndex' })
  expect(describeIntervention(edit)).toContain('lastNewEntryIndex')
})

test('a message arrives at the typed time, which may be later, earlier or now', async () => {
  const { run, type, settle, selectMessage } = await renderAt(185, <MessagePanel />)
  const message = selectMessage('AppendEntries')
  const sent = message()
  const arrival = () =>
    run.state.getState().frame?.inFlightMessages.find((flight) => dequal(flight.message, sent))?.endsAt
  await type(ARRIVAL, '400.001')
  expect(arrival()).toBe(400_001)
  await type(ARRIVAL, '185.007 ms')
  expect(arrival()).toBe(185_007)
  await type(ARRIVAL, '185')
  expect(message()).toBeUndefined()
  act(() => undoEdit(run))
  await settle()
  expect([arrival(), run.player.now]).toEqual([185_007, millis(185)])
})

test.each([
  ['184.999', sourceText('arrivalInPast', { now: '185' })],
  ['99999999999', sourceText('arrivalTooLate')],
])('an arrival time of %s is refused', async (text, error) => {
  const { run, type, selectMessage } = await renderAt(185, <MessagePanel />)
  selectMessage('AppendEntries')
  await type(ARRIVAL, text)
  expect([screen.getByRole('alert').textContent, run.state.getState().undoable]).toEqual([error, []])
})

test('a click flips a field that is true or false', async () => {
  const { settle, selectMessage } = await renderAt(175, <MessagePanel />)
  const message = selectMessage('RequestVoteReply')
  await userEvent.click(screen.getByRole('switch', { checked: true }))
  await settle()
  expect(message()).toMatchObject({ voteGranted: false })
  expect(screen.getByRole('switch', { checked: false }).textContent).toBe('false')
})
