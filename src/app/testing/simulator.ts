// Scenarios and shortcuts for component tests of the simulator's page.

import { screen, within } from '@testing-library/react'
import { expect } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { Run } from '#engine/client/run/run.ts'
import { pausePlayback, resumePlayback, seekToTime, setPlaybackSpeed } from '#services/actions/playback.ts'
import { setDebuggerOpen } from '#services/ui-state/debugger-visibility.ts'
import { type SidePanelId, selectSidePanelTab } from '#services/ui-state/ui-store.ts'
import { clickButton, region } from './controls.ts'
import { click, playUntil, renderScenario, settled } from './render-app.tsx'

/** Much faster than the menu offers, since every frame is rendered. */
const PLAYBACK_SPEED = 32

/** Returns a library scenario without its steps, with some settings changed. Throws if `id` is unknown. */
export function libraryScenario(id: string, settings: Partial<Settings> = {}): Scenario {
  const { scenario } = SCENARIO_LIBRARY.find((entry) => entry.id === id) ?? expect.unreachable(id)
  return { ...scenario, settings: { ...scenario.settings, ...settings }, steps: [] }
}

/** Returns three servers whose leader S1 has committed a no-op and x←1 by 300 ms. `script` follows that. */
export const afterOneWrite = (
  settings: Partial<Settings> = {},
  script: Scenario['script'] = [],
): Scenario => ({
  ...DEFAULT_SCENARIO,
  servers: 3,
  settings: { ...DEFAULT_SCENARIO.settings, ...settings },
  script: [
    scriptItemAtMs(1, expireElectionTimer(1)),
    scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
    ...script,
  ],
})

/** Like `renderScenario`, with the debugger open at a panel. */
export async function renderDebugger(scenario: Scenario, ms: number, panel: SidePanelId): Promise<Run> {
  const run = await renderScenario(scenario, ms)
  selectSidePanelTab(panel)
  setDebuggerOpen(run, true)
  await settled()
  return run
}

/** Pauses at the simulated time `ms`. */
export async function seekTo(run: Run, ms: number): Promise<void> {
  pausePlayback(run)
  seekToTime(run, millis(ms))
  await settled()
}

/** Plays until playback pauses by itself, as at a breakpoint or a violation. */
export async function playUntilPaused(run: Run): Promise<void> {
  setPlaybackSpeed(run, PLAYBACK_SPEED)
  resumePlayback(run)
  await playUntil(() => !run.state.getState().playing)
}

/** Returns the playhead's simulated time in milliseconds, rounded down to a tenth. */
export const readTimeMs = (): number =>
  Number(screen.getByRole('slider', { name: 'Simulated time' }).ariaValueNow)

/** Returns the text of each element that matches a CSS selector, with plain spaces. */
export const readTexts = (selector: string, container: Element = document.body): string[] =>
  [...container.querySelectorAll(selector)].map(({ textContent }) => textContent.replace(/\s+/g, ' ').trim())

/** Returns the live caption. */
export const caption = (): HTMLElement => region('Now')

/** Returns the list in the Events tab. */
export const eventList = (): HTMLElement => screen.getByRole('list', { name: 'What happened' })

/** Returns the banner that says why playback has stopped or the run has ended, if it is shown. */
export const runEndBanner = (): HTMLElement | null => document.querySelector('.run-end[role=alert]')

/** Returns the chip that counts the bugs, if it is shown. */
export const bugsChip = (): HTMLElement | null =>
  within(region('Cluster')).queryByRole('button', { name: /bugs? added/ })

/** Opens a menu by its button, and chooses an item of it and then of each submenu. */
export async function chooseFromMenu(trigger: string, ...items: (string | RegExp)[]): Promise<void> {
  await clickButton(trigger)
  for (const name of items) await click(await screen.findByRole('menuitem', { name }))
}
