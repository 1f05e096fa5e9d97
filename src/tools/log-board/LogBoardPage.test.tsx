// @module-tag slow
import { cleanup, render, screen, within } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import { afterEach, expect, test, vi } from 'vitest'
import { stubBrowserApis } from '#app/testing/browser-stubs.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { Run } from '#engine/client/run/run.ts'
import { RunContext } from '#ui/components/hooks/run-context.ts'
import { LogBoardPage } from './LogBoardPage.tsx'
import { analyzeLogBoard } from './model/analyze.ts'
import { listLogEntryOverwritePlans } from './model/entry-loss.ts'
import type { AnalyzedLogs } from './worker/protocol.ts'

type ResponseHandler = (analysis: AnalyzedLogs) => void

vi.spyOn(await import('#ui/workspace/PageLayout.tsx'), 'PageLayout').mockImplementation(({ children }) => (
  <main>{children}</main>
))
vi.spyOn(await import('./worker-client.ts'), 'LogAnalysisWorkerClient').mockImplementation(
  class {
    readonly onResponse: ResponseHandler
    constructor({ onResponse }: { onResponse: ResponseHandler }) {
      this.onResponse = onResponse
    }
    request = (board: AnalyzedLogs['board']) => {
      this.onResponse({ board, result: analyzeLogBoard(board), losses: listLogEntryOverwritePlans(board) })
    }
    close = vi.fn()
  } as never,
)

stubBrowserApis()
afterEach(cleanup)

function open(logs: string): void {
  render(
    <RunContext value={new Run()}>
      <LogBoardPage route={{ kind: 'board', logs }} />
    </RunContext>,
  )
}

const answers = () => screen.getByRole('complementary', { name: 'Answers' })

async function enter(text: string): Promise<void> {
  const toggle = screen.queryByRole('button', { name: 'Edit as text', expanded: false })
  if (toggle !== null) await userEvent.click(toggle)
  await userEvent.tripleClick(screen.getByRole('textbox', { name: 'Edit as text' }))
  await userEvent.keyboard('{Control>}a{/Control}')
  await userEvent.paste(text)
}

test('no answer stays beside text that cannot be read', async () => {
  open('11.11.1')
  expect(answers().textContent).toContain(sourceText('logsReachable'))
  await enter('1 1 _ 3 3')
  expect(answers().textContent).toBe(sourceText('boardUnread'))
  expect(screen.queryAllByRole('button', { name: /committed/ })).toEqual([])
  await enter('1 1 3 3')
  expect(answers().textContent).toContain(sourceText('logsReachable'))
})

test('a damaged link gets no answer about the example', () => {
  open('11_3')
  expect(answers().textContent).toBe(sourceText('boardUnread'))
})

test('pasted pairs are asked about, and then shown at their indexes', async () => {
  open('1')
  await userEvent.paste('(4,10) (5,11)')
  expect(answers().textContent).toBe(sourceText('boardUnread'))
  await userEvent.click(screen.getByRole('button', { name: 'Term, then index' }))
  const headers = screen.getAllByRole('columnheader').slice(1)
  expect(headers.map(({ textContent }) => textContent)).toEqual(['10', '11', '12'])
  expect(within(answers()).getByRole('heading', { name: /entry 11 / })).toBeDefined()
  expect(location.hash).toBe('#/board/i10.45')
})

test('typed logs set the number of servers, and a mistake in them is named', async () => {
  open('1')
  await enter('1 1 2\n1 1\nx')
  expect(document.body.textContent).toContain(sourceText('notATerm', { token: 'x' }))
  await enter('1 1 2\n1 1\n- down')
  expect(screen.getByRole<HTMLSelectElement>('combobox', { name: 'Servers' }).value).toBe('3')
  expect(answers().textContent).toContain(sourceText('boardVoters', { voters: 'S2', count: 1 }))
})

test('the servers that the logs need can be added, and removed again', async () => {
  open('113t3L.1122')
  expect(answers().textContent).toContain(sourceText('logsNeedServers', { count: 2 }))
  await userEvent.click(screen.getByRole('button', { name: 'Add 1 server' }))
  expect(location.hash).toBe('#/board/113t3L.1122.11')
  expect(answers().textContent).toContain(sourceText('logsReachable'))
  expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Watch how' }))
  await userEvent.click(screen.getByRole('button', { name: 'Undo' }))
  expect(location.hash).toBe('#/board/113t3L.1122')
})

test('choosing a leader fills in a term that suits the logs', async () => {
  open('124.12.12.1.13')
  const leader = screen.getByRole('combobox', { name: 'Leader' })
  await userEvent.selectOptions(leader, 'S5')
  expect(location.hash).toMatch(/13t5L$/)
  expect(answers().textContent).toContain(
    sourceText('boardLedTerms', { server: 'S5', terms: '3 and 5', count: 2 }),
  )
  await userEvent.selectOptions(leader, 'S4')
  expect(answers().textContent).toContain(sourceText('cannotHaveWon', { server: 'S4', term: 5 }))
})

test('a puzzle corrects the guess that its logs cannot occur, and keeps that for a return', async () => {
  open('ask/112.111.1')
  await userEvent.click(screen.getByText('No, it cannot'))
  await userEvent.click(screen.getByText('Check answer'))
  expect(screen.getByLabelText('Reasons').textContent).toContain(sourceText('puzzleReachable'))
  cleanup()
  open('ask/112.111.1')
  expect(screen.getByLabelText('Reasons').textContent).toContain(sourceText('puzzleReachable'))
  await userEvent.click(screen.getByText('Try again'))
  expect(screen.getByRole('button', { pressed: true }).textContent).toBe('No, it cannot')
})

const entry = (server: string, index: number) =>
  screen.getByRole('button', { name: new RegExp(`^${server}, entry ${index}:`) })

test('a log is typed, and a server switched off, with the keyboard alone', async () => {
  open('1.1.1')
  await userEvent.click(entry('S1', 1))
  await userEvent.keyboard('{ArrowDown}{ArrowRight}22')
  expect(location.hash).toBe('#/board/1.122.1')
  expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Add an entry to S2' }))
  await userEvent.keyboard('{Tab}{Enter}')
  expect(location.hash).toBe('#/board/1.122.1d')
  expect(document.activeElement).toBe(screen.getByRole('button', { name: 'S3 is down' }))
})
