// The sender of a link chooses where it opens.

import { act, screen } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { decodeScenarioLink, encodeScenarioLink } from '#core/scenario/link.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { ELECT_S1, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { seekToStart } from '#services/actions/playback.ts'
import { getWhyPlaceCountStore } from '#services/actions/why.ts'
import { getQrCodeTargetForRun } from '#services/sharing/qr-target.ts'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { clickButton } from './testing/controls.ts'
import { click, press, reloadApp, renderApp, renderScenario } from './testing/render-app.tsx'

// The picture needs a browser's fonts.
vi.spyOn(await import('#ui/summary/picture/SummaryPreview.tsx'), 'SummaryPreview').mockImplementation(
  ({ summary }) => <p>Term {summary.panels.at(-1)?.term}</p>,
)

/** A published link that opens on its summary. Every later release must open it so. Never edit it. */
const SUMMARY_LINK =
  '#w1.1wHNiiaRTc47SwNBFIbhnV2vhYKCd5CvFcLKai0xpE8zhYXVuDmwA8ucOOdkN7bG1sJKBFsRRKxt_A_5SZI0Wr-88JiVVH6OTrNsaa-HkYvq1XOAC0M4lNFJtbr88W1vM2Mmpvh8zXa3999nqbl6fE4Nnu6Pzcna9OshTZJk47DvArQitNEr4YZQs2gXA843p8aeIdKo9qVTEkwuCijDFuBQ33XmW4CXPwIN83ldEEgWoEiiLqrksOcoXQisaH1A67XiscIWL5eChpU6EP4nkXFsfEOSH6y_XW_t_AI'
const ELECTION = { ...FRESH_SCENARIO, ...shortRun({}, ELECT_S1) }

const readDialog = () => uiStore.getState().dialog
const radio = (name: string) => screen.getByRole<HTMLInputElement>('radio', { name })
const readLink = () => new URL(screen.getByRole<HTMLInputElement>('textbox', { name: 'Link' }).value).hash

async function readOpening(fragment: string | null) {
  const decoded = await decodeScenarioLink(fragment ?? '')
  return decoded.ok && { leadIn: decoded.leadIn, opensSummary: decoded.opensSummary }
}

test('the choice reaches the link, its description and the QR code, and survives a reload', async () => {
  await renderScenario(ELECTION, 25)
  await clickButton('Share')
  const plainLink = readLink()
  await click(radio('Just before it'))
  expect(await readOpening(readLink())).toEqual({ leadIn: 25_000 })
  expect(screen.getByText(/^The link starts before the election/)).toBeDefined()
  await click(radio('On the summary'))
  expect(await readOpening(readLink())).toEqual({ opensSummary: true })
  expect(screen.getByRole('region', { name: 'Preview' }).textContent).toBe('Term 1')
  const run = await reloadApp()
  expect(await readOpening((await getQrCodeTargetForRun(run)).to)).toEqual({ opensSummary: true })
  await clickButton('Share')
  await click(radio('At this moment'))
  expect(readLink()).toBe(plainLink)
})

test('a summary that is withheld is neither offered nor linked to', async () => {
  const run = await renderScenario(ELECTION, 25)
  await clickButton('Share')
  await click(radio('On the summary'))
  await press('{Escape}')
  act(() => getWhyPlaceCountStore(run).setState(0))
  await clickButton('Share')
  expect(screen.queryByRole('radio', { name: 'On the summary' })).toBeNull()
  expect(radio('At this moment').checked).toBe(true)
  expect(await readOpening(readLink())).toEqual({})
})

test('at the start of a run, there is nothing to choose', async () => {
  const run = await renderScenario(ELECTION, 25)
  await act(async () => seekToStart(run))
  await clickButton('Share')
  expect(radio('Just before it').disabled).toBe(true)
})

test('the recipient gets the summary once, and passes on an ordinary link', async () => {
  const run = await renderApp(SUMMARY_LINK)
  expect(readDialog()).toBe('summary')
  expect(run.state.getState()).toMatchObject({ playing: false, replayMismatchWarning: null })
  await press('{Escape}')
  await reloadApp()
  expect(readDialog()).toBeNull()
  await clickButton('Share')
  expect(await readOpening(readLink())).toEqual({})
})

test('a link’s open question does not take the place of its summary', async () => {
  const view = { ...ELECTION.view, at: millis(25), ask: 'winners' } as const
  await renderApp(await encodeScenarioLink({ ...ELECTION, view }, null, { opensSummary: true }))
  expect(readDialog()).toBe('summary')
})
