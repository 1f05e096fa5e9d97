// Renders the real app in jsdom. There is no layout and no canvas, so the timeline and exports need a browser.
// Avoid `…ByLabelText` on a whole page: jsdom searches the document once for each control.

import { act, cleanup, configure, render, waitFor } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import { deleteDB } from 'idb'
import { afterEach, expect, vi } from 'vitest'
import type { StoreApi } from 'zustand/vanilla'
import { millis } from '#core/base/ids.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { setSettledListener } from '#engine/client/pending-work.ts'
import { Run } from '#engine/client/run/run.ts'
import { autoplay } from '#services/actions/playback.ts'
import { savedLessonStore } from '#services/lessons/saved-lessons.ts'
import { courseProgressStore } from '#services/persistence/progress.ts'
import * as navigation from '#services/routing/navigation.ts'
import { debuggerVisibilityStore } from '#services/ui-state/debugger-visibility.ts'
import { paneStore } from '#services/ui-state/panes.ts'
import { preferencesStore } from '#services/ui-state/preferences.ts'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { loadCaptionSentences } from '#ui/caption/use-caption.ts'
import { registerFeatureModules } from '#ui/components/extensions/registry.ts'
import { resetFocusHistory } from '#ui/components/keyboard/focus.ts'
import { App } from '../App.tsx'
import { APP_FEATURE_MODULES } from '../features.ts'
import { openInitialScenarioWithAutosave } from '../session.ts'
import { runAnimationFrame, stubBrowserApis } from './browser-stubs.ts'
import { WorkerStub } from './worker-stub.ts'

/** The longest animation frame that playback does not treat as a stall. */
const FRAME_MS = 100
const FRAMES_PER_CHECK = 5
const MAX_PLAYBACK_MS = 60_000

/** The stores that are reset after each test. A feature's tests reset its own stores. */
const SHARED_STORES = [
  uiStore,
  debuggerVisibilityStore,
  paneStore,
  preferencesStore,
  courseProgressStore,
  savedLessonStore,
] as StoreApi<unknown>[]

stubBrowserApis()
vi.stubGlobal('Worker', WorkerStub)
// A failed query prints the whole page by default, and `waitFor` would pay for that at every attempt.
configure({ getElementError: (message) => new Error(message ?? '') })
registerFeatureModules(APP_FEATURE_MODULES)
// A session never unsubscribes, because it lasts as long as the page.
const onNavigation = vi.spyOn(navigation, 'onNavigation')
let openRun: Run | null = null
let hasPendingWork = false
setSettledListener((isSettled) => {
  hasPendingWork = !isSettled
})

/**
 * Opens the app at a URL fragment (with its `#`), waits for `settled`, and returns the simulator's run. Each test
 * starts as a first visit. A second call is a later visit, which keeps the storage and the shared stores.
 */
export async function renderApp(fragment = ''): Promise<Run> {
  closeApp()
  history.replaceState(null, '', `/${fragment}`)
  return startApp()
}

/** Does what reloading the page does: keeps the history and the storage, and starts again with a new run. */
export async function reloadApp(): Promise<Run> {
  dispatchEvent(new Event('pagehide'))
  const entry = [history.state, '', location.href] as const
  closeApp()
  for (const store of SHARED_STORES) store.setState(store.getInitialState(), true)
  // A page that is gone does not leave its overlay's entry.
  history.replaceState(null, '')
  await new Promise((resolve) => setTimeout(resolve))
  history.replaceState(...entry)
  return startApp()
}

async function startApp(): Promise<Run> {
  const run = new Run(FRESH_SCENARIO)
  openRun = run
  autoplay(run)
  await Promise.all([openInitialScenarioWithAutosave(run), loadCaptionSentences()])
  run.start()
  render(<App run={run} />)
  await settled()
  return run
}

/** Like `renderApp`, at a link to `scenario`. It is paused at the simulated time `ms`, unless that is 0. */
export async function renderScenario(scenario: Scenario, ms: number): Promise<Run> {
  const view = { ...scenario.view, at: millis(ms), skip: null }
  return renderApp(await encodeScenarioLink({ ...scenario, view }, null))
}

/**
 * Waits until code has loaded, workers have replied, edits are saved and nothing is `aria-busy`. Use `findBy…` or
 * `waitFor` for what follows a timer, such as a panel's text during playback.
 */
export async function settled(): Promise<void> {
  await waitFor(
    async () => {
      await vi.dynamicImportSettled()
      await drawFrames(1, 0)
      expect(WorkerStub.pendingMessages, 'messages to workers').toBe(0)
      expect(document.querySelector('[aria-busy=true]')?.className, 'a busy element').toBeUndefined()
      expect(hasPendingWork, 'pending work').toBe(false)
    },
    { interval: 10 },
  )
  // A dialog or a menu takes the focus one frame after it has opened.
  await drawFrames(1, 0)
}

/** Clicks an element and waits for `settled`. */
export async function click(element: Element): Promise<void> {
  await userEvent.click(element)
  await settled()
}

/** Presses keys, written as for `userEvent.keyboard`, and waits for `settled`. */
export async function press(keys: string): Promise<void> {
  await userEvent.keyboard(keys)
  await settled()
}

/**
 * Advances whatever is playing until `isDone` returns a truthy value. Playback stands still otherwise.
 * @throws If a minute of playback is not enough.
 */
export async function playUntil(isDone: () => unknown): Promise<void> {
  for (let ms = 0; !isDone(); ms += FRAME_MS * FRAMES_PER_CHECK) {
    if (ms > MAX_PLAYBACK_MS) throw new Error(`Playback never reached ${isDone}`)
    await drawFrames(FRAMES_PER_CHECK, FRAME_MS)
  }
  await settled()
}

/** Runs animation frames back to back, and then lets the workers reply and React render. */
async function drawFrames(count: number, frameMs: number): Promise<void> {
  for (let i = 0; i < count; i++) runAnimationFrame(frameMs)
  await new Promise((resolve) => setTimeout(resolve))
  await act(async () => undefined)
}

function closeApp(): void {
  cleanup()
  resetFocusHistory()
  openRun?.close()
  openRun = null
  runAnimationFrame(0)
  navigation.cancelNavigation()
  for (const { value: unsubscribe } of onNavigation.mock.results) unsubscribe()
  onNavigation.mockClear()
}

afterEach(async () => {
  closeApp()
  for (const store of SHARED_STORES) store.setState(store.getInitialState(), true)
  // That has closed any overlay. Without its history entry, the app does not go back in the middle of the next test.
  history.replaceState(null, '')
  for (const { name = '' } of await indexedDB.databases()) await deleteDB(name)
  localStorage.clear()
  sessionStorage.clear()
})
