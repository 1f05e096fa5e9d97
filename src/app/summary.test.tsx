// @module-tag slow

import { act, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { encodeUrlFragment } from '#core/scenario/encoding/url-fragment.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getShownTarget } from '#features/qr-code/run-on-screen.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { setPlaybackSpeed } from '#services/actions/playback.ts'
import { canSummarize } from '#services/summary/open-summary.ts'
import { findSummaryEnd } from '#services/summary/summary-end.ts'
import { startComparison, uiStore } from '#services/ui-state/ui-store.ts'
import { executeUiCommand, getActiveViewRun } from '#ui/components/extensions/command-table.ts'
import { clickButton, runCommand } from './testing/controls.ts'
import {
  click,
  playUntil,
  press,
  reloadApp,
  renderApp,
  renderScenario,
  settled,
} from './testing/render-app.tsx'
import { afterOneWrite, chooseFromMenu, readTexts, seekTo } from './testing/simulator.ts'

/** S1 commits x←1 and crashes. S2 takes over at 310 ms, and commits y←2. */
const TWO_LEADERS = afterOneWrite({}, [
  scriptItemAtMs(300, crashServer(1)),
  scriptItemAtMs(310, expireElectionTimer(2)),
  scriptItemAtMs(400, clientRequest(2, buildPutCommand('y', '2'))),
])
const HEADINGS = ['1. S1 leads term 1', '2. S2 leads term 2']

const readHeadings = () => readTexts('.summary-panel h3')
const readMs = (run: Run) => Math.floor(run.player.now / 1000)
const hasWayBack = () => screen.queryByText('Back to the summary') !== null
const playFirstPart = async () =>
  click(screen.getAllByRole('button', { name: 'Play this part' })[0] ?? expect.unreachable())

/** Opens the summary of a run that is the user's own from 600 ms on. */
async function renderOwnSummary(): Promise<Run> {
  const run = await renderScenario(TWO_LEADERS, 600)
  addIntervention(run, crashServer(3))
  await settled()
  await seekTo(run, 610)
  await chooseFromMenu('More actions', 'Summary')
  return run
}

test('a link’s summary reaches the shared moment after a rewind, and Step through starts the walkthrough', async () => {
  const run = await renderScenario(TWO_LEADERS, 600)
  await seekTo(run, 200)
  await clickButton('Summary')
  expect(readHeadings()).toEqual(HEADINGS)
  await clickButton('Step through')
  await playUntil(() => !run.state.getState().playing)
  expect([readMs(run), run.state.getState().limit?.at]).toEqual([1, 600_000])
  expect(readTexts('.walkthrough-buttons button')).toEqual(['Play from the start', 'Next step', 'Summary'])
})

test('a part stops at its end, and the way back survives a reload and leads to where the user was', async () => {
  const first = await renderOwnSummary()
  setPlaybackSpeed(first, 32)
  await playFirstPart()
  await playUntil(() => !first.state.getState().playing)
  expect(readMs(first)).toBeGreaterThanOrEqual(300)
  expect(readMs(first)).toBeLessThanOrEqual(310)
  const run = await reloadApp()
  await clickButton('Back to the summary')
  expect(readHeadings()).toEqual(HEADINGS)
  await press('{Escape}')
  expect([readMs(run), hasWayBack()]).toEqual([610, false])
})

test('an edit during a part ends the way back, and the summary is then about the edited run', async () => {
  const run = await renderOwnSummary()
  await playFirstPart()
  await seekTo(run, 200)
  addIntervention(run, crashServer(2))
  await settled()
  expect([hasWayBack(), findSummaryEnd(run).at]).toEqual([false, 200_000])
  await runCommand('Summary')
  expect(readHeadings()).toEqual(HEADINGS.slice(0, 1))
})

test('a comparison has no summary', async () => {
  const run = await renderScenario(TWO_LEADERS, 600)
  expect(canSummarize(run)).toBe(true)
  startComparison({})
  await settled()
  expect(canSummarize(run)).toBe(false)
})

const LECTURE = `---
title: Week 3
---

\`\`\`scenario
servers: 3
script:
  - 5 ms: time-out S1
  - 100 ms: put x 1 to S1
\`\`\`

## Committed
> at: 200 ms

S1 leads.

## Guess
> at: 210 ms

### Is it safe?

- [x] Yes
- [ ] No
`

async function presentLecture(slideNumber: number): Promise<Run> {
  const id = (await encodeUrlFragment('m', new TextEncoder().encode(LECTURE))).slice(1)
  await renderApp(`#/learn/${id}/${slideNumber}`)
  await press('p')
  return getActiveViewRun() ?? expect.unreachable()
}

test('the clicker leads from a part to the summary, the slide and the next one, whose question withholds it', async () => {
  const run = await presentLecture(1)
  await chooseFromMenu('Tools', 'Summary')
  await playFirstPart()
  expect(hasWayBack()).toBe(true)
  await press('{PageDown}')
  expect(readHeadings()).toEqual(HEADINGS.slice(0, 1))
  await press('{PageDown}')
  expect([readHeadings(), readTexts('.slide-heading'), readMs(run)]).toEqual([[], ['Committed'], 200])
  await press('{PageDown}{PageDown}')
  expect([readTexts('.slide-words .slide-option'), canSummarize(run)]).toEqual([['A. Yes', 'B. No'], false])
  await press('{PageDown}')
  expect(canSummarize(run)).toBe(true)
})

const readDialog = () => uiStore.getState().dialog

/** Presses Q, and decodes the link beside the code. */
async function readLinkToRun() {
  await press('q')
  const { value } = await screen.findByRole<HTMLInputElement>('textbox', { name: 'Link' })
  return decodeScenarioLink(new URL(value).hash)
}

test('the QR code leads to the slide until the presenter acts on it, and then to that run’s summary', async () => {
  const run = await presentLecture(1)
  expect((await getShownTarget(run)).to).toMatch(/^#\/learn\//)
  addIntervention(run, crashServer(1))
  await playUntil(() => readMs(run) > 200)
  const link = await readLinkToRun()
  const { script } = run.state.getState().scenario
  expect(link).toMatchObject({
    opensSummary: true,
    stateHash: expect.any(Number),
    scenario: { name: 'Week 3 · Committed', script, view: { at: Math.floor(run.player.now) } },
  })
  await press('{Escape}')
  expect(readDialog()).toBeNull()
})

test('a presented scenario’s code opens on the summary once it is changed', async () => {
  const run = await renderScenario(TWO_LEADERS, 600)
  await press('p')
  expect(await getShownTarget(run)).not.toHaveProperty('isRunOnScreen')
  addIntervention(run, crashServer(3))
  await settled()
  expect(await readLinkToRun()).toMatchObject({
    opensSummary: true,
    scenario: { script: run.state.getState().scenario.script },
  })
})

test('the summary has a QR code, which returns to it however it is closed', async () => {
  const run = await presentLecture(1)
  await chooseFromMenu('Tools', 'Summary')
  // The speaker window sends Next as a command.
  const nextFromSpeaker = () => act(async () => executeUiCommand(run, 'presentation.next'))
  for (const close of [
    () => press('{Escape}'),
    () => press('{PageDown}'),
    () => press('q'),
    nextFromSpeaker,
  ]) {
    expect(await readLinkToRun()).toMatchObject({ opensSummary: true, scenario: { view: { at: 200_000 } } })
    await close()
    expect(readDialog()).toBe('summary')
  }
  await press('{Escape}')
  expect(readDialog()).toBeNull()
})

test('an open question says why it has no summary, and its QR code leads to none', async () => {
  const run = await presentLecture(2)
  await clickButton('Tools')
  expect(screen.getByRole('menuitem', { name: /^Summary/ }).textContent).toMatch(/once the answer is shown/)
  expect((await getShownTarget(run)).to).toMatch(/^#\/learn\//)
})
