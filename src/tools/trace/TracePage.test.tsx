// @module-tag slow
import { act, screen, waitFor, within } from '@testing-library/react'
import { afterEach, expect, test } from 'vitest'
import { clickButton, clickLink, expectText, region, server } from '#app/testing/controls.ts'
import { click, renderApp, settled } from '#app/testing/render-app.tsx'
import { sourcePattern, sourceText } from '#dev/testing/source-text.ts'
import { startTraceCheck, unloadTraceFile } from './state/trace-check.ts'

afterEach(() => act(unloadTraceFile))

const page = () => document.body
const lines = () => screen.getByLabelText('Lines of the trace')
const expectLine = (line: number) => expectText(page, sourcePattern('traceLine', { line }))

async function openTrace(events: readonly object[]): Promise<void> {
  const data = new TextEncoder().encode(events.map((event) => JSON.stringify(event)).join('\n')).buffer
  act(() => startTraceCheck('a.log', { files: [{ name: 'a.log', data }], mapping: {} }))
  await settled()
}

test('a violation’s causes and the lines after it can be stepped through', async () => {
  await renderApp('#/trace')
  await clickButton('Try an example')
  await clickButton('How it happened')
  await clickButton(/^Earlier/)
  await expectText(() => region('Now'), sourceText('startsElection', { server: 'S3' }))
  await expectLine(53)
  await clickButton('Go to problem', region('Now'))
  await expectLine(58)
  await clickButton(/^60/, lines())
  await expectLine(60)
})

test('the Algorithm tab shows the rule that a trace breaks', async () => {
  await renderApp('#/trace')
  await clickButton('Try an example')
  await click(await screen.findByRole('tab', { name: 'Algorithm' }))
  await screen.findByRole('heading', { name: /violates a rule$/ })
  expect(screen.getAllByLabelText('Broken:')).toHaveLength(1)
})

test('another trace opens on its findings, although the Algorithm tab had the focus', async () => {
  const events = [{ t: 1, node: 1, event: 'start' }]
  await renderApp('#/trace')
  await openTrace(events)
  await click(await screen.findByRole('tab', { name: 'Algorithm' }))
  await openTrace(events)
  expect(screen.getByRole('tab', { name: 'Trace' }).getAttribute('aria-selected')).toBe('true')
})

test('a trace with too many servers says why it is neither replayed nor read in full', async () => {
  await renderApp('#/trace')
  await openTrace(Array.from({ length: 200 }, (_, node) => ({ t: 1, node, event: 'start' })))
  await expectText(page, sourceText('traceNotReplayed', { limit: 9 }))
  await expectText(page, sourceText('traceServerLimit', { limit: 100 }))
})

test('a trace keeps its program’s numbering, and the simulator returns to the paper’s', async () => {
  const leader = { node: 1, term: 0, vote: 1, role: 'leader' }
  await renderApp('#/trace')
  await openTrace([
    { node: 1, event: 'start', term: -1, vote: null, role: 'follower', commit: -1, log: [] },
    { ...leader, event: 'timeout', commit: -1, log: [] },
    { ...leader, event: 'propose', index: 0, commit: 0, log: [0] },
    { node: 1, event: 'apply', index: 0 },
  ])
  const listVariables = () =>
    [...document.querySelectorAll('.state-value')].map(({ textContent }) => textContent)
  const firstIndex = () => within(screen.getByRole('grid', { name: 'Logs' })).getAllByText(/^\d+$/)[0] ?? null
  await waitFor(() => expect(listVariables()).toEqual(['-1', '-1']))
  await clickButton(/^3/, lines())
  await waitFor(() => expect(listVariables()).toEqual(['0', 'S1', '0']))
  expect(server(1).ariaLabel).toContain('S1, leader, term 0, log ends at 0')
  await expectText(firstIndex, /^0$/)
  await clickLink('Explore')
  await expectText(firstIndex, /^1$/)
})
