// Renders a few controls of a real run in jsdom. Unlike `renderApp`, it loads only the components that it is given, and
// its timers are fake, so a test takes tens of milliseconds. Do not use `waitFor`, `findBy…` or `userEvent` with it:
// they wait for real timers.

import { act, cleanup, configure, fireEvent, render, screen } from '@testing-library/react'
import type { ReactNode } from 'react'
import { afterEach, beforeEach, expect, vi } from 'vitest'
import type { StoreApi } from 'zustand/vanilla'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { preferencesStore } from '#services/ui-state/preferences.ts'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { RunContext } from '#ui/components/hooks/run-context.ts'
import { resetFocusHistory } from '#ui/components/keyboard/focus.ts'
import { runAnimationFrame, stubBrowserApis } from './browser-stubs.ts'
import { WorkerStub } from './worker-stub.ts'

/** Long enough for the views that are throttled to catch up. */
const SETTLE_MS = 150
/** Long enough for a few exchanges with a worker. */
const REPLY_MS = 10
/** The longest animation frame that playback does not treat as a stall. */
const FRAME_MS = 100
const MAX_PLAYBACK_MS = 60_000

let run: Run | null = null

stubBrowserApis()
vi.stubGlobal('Worker', WorkerStub)
configure({ getElementError: (message) => new Error(message ?? '') })

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] })
  setReducedMotion(false)
})

afterEach(async () => {
  cleanup()
  resetFocusHistory()
  run?.close()
  run = null
  await drawUntilWorkersAreIdle()
  vi.useRealTimers()
  for (const store of [uiStore, preferencesStore] as StoreApi<unknown>[])
    store.setState(store.getInitialState(), true)
})

/** Renders `view` for a fresh cluster with some `changes`, paused at the simulated time `ms`. Returns the run. */
export async function renderControls(
  view: ReactNode,
  ms: number,
  changes: Partial<Scenario> = {},
): Promise<Run> {
  run = new Run({ ...FRESH_SCENARIO, ...changes, view: { ...FRESH_SCENARIO.view, at: millis(ms) } })
  run.player.pause()
  run.player.start()
  run.start()
  await wait()
  render(<RunContext value={run}>{view}</RunContext>)
  await wait()
  return run
}

/** Sets whether the user prefers reduced motion, with which a step jumps instead of playing. */
export function setReducedMotion(isReduced: boolean): void {
  vi.stubGlobal('matchMedia', (media: string) =>
    Object.assign(new EventTarget(), { media, matches: isReduced && media.includes('reduced-motion') }),
  )
}

/** Lets timers run for `ms`, workers reply and code load. Playback moves by one animation frame as it starts, and otherwise stands still. */
export async function wait(ms = SETTLE_MS): Promise<void> {
  await act(async () => {
    await drawUntilWorkersAreIdle()
    await vi.advanceTimersByTimeAsync(ms)
    await vi.dynamicImportSettled()
    runAnimationFrame(0)
  })
}

/** A reply can lead to another request in the next animation frame, as when one run follows another's clock. */
async function drawUntilWorkersAreIdle(): Promise<void> {
  do {
    await vi.advanceTimersByTimeAsync(REPLY_MS)
    runAnimationFrame(0)
  } while (WorkerStub.pendingMessages > 0)
}

/**
 * Advances playback until it pauses.
 * @throws If a minute of playback is not enough.
 */
export async function playUntilPaused(): Promise<void> {
  await playFor(MAX_PLAYBACK_MS)
  if (run?.state.getState().playing) throw new Error('Playback never paused.')
}

/** Advances playback by `durationMs` of the viewer's time, or until it pauses. React renders only at the end. */
export async function playFor(durationMs: number): Promise<void> {
  await act(async () => {
    for (let ms = 0; ms < durationMs && run?.state.getState().playing; ms += FRAME_MS) {
      runAnimationFrame(FRAME_MS)
      if (WorkerStub.pendingMessages > 0) await vi.advanceTimersByTimeAsync(REPLY_MS)
    }
  })
  await wait()
}

type Name = string | RegExp

/** Returns the button with this name. Throws unless there is exactly one. */
export const button = (name: Name): HTMLElement => screen.getByRole('button', { name, hidden: true })

/** Whether the button with this name is disabled. */
export const isDisabled = (name: Name): boolean => button(name).matches(':disabled, [aria-disabled=true]')

/** Clicks an element, or the button with a name, and waits for the effect. */
export async function click(target: Element | Name, init: MouseEventInit = {}): Promise<void> {
  fireEvent.click(target instanceof Element ? target : button(target), { detail: 1, ...init })
  await wait()
}

/** Clicks an item of the open menu, and then of each submenu that this opens. */
export async function choose(...labels: string[]): Promise<void> {
  for (const label of labels) {
    const items = [...document.querySelectorAll('[role^=menuitem]')]
    const item = items.findLast(({ textContent }) => textContent.startsWith(label))
    await click(item ?? expect.unreachable(`No menu offers “${label}”.`))
  }
}

/** Presses keys such as `x` or `Control+Shift+z` one after another, and waits for the effect of each. */
export async function press(...shortcuts: string[]): Promise<void> {
  for (const shortcut of shortcuts) {
    const keys = shortcut.split('+')
    fireEvent.keyDown(document.activeElement ?? document.body, {
      key: keys.at(-1)?.replace('Space', ' '),
      ctrlKey: keys.includes('Control'),
      shiftKey: keys.includes('Shift'),
      altKey: keys.includes('Alt'),
    })
    await wait()
  }
}

/** Fires a pointer event. By default, it is of the mouse, with its main button held. */
export function firePointer(
  element: Element,
  phase: 'down' | 'move' | 'up' | 'cancel',
  { pointerType = 'mouse', isPrimary = true, pointerId = 1, ...init }: PointerEventInit = {},
): void {
  const event = new MouseEvent(`pointer${phase}`, { bubbles: true, cancelable: true, buttons: 1, ...init })
  fireEvent(element, Object.assign(event, { pointerType, isPrimary, pointerId }))
}

/** Returns the slider of the seek bar. */
export const seekSlider = (): HTMLElement =>
  document.querySelector('.seek-bar [role=slider]') ?? expect.unreachable('There is no seek bar.')

/** Returns the simulated time on the seek bar in milliseconds, rounded down to a tenth. */
export const readTimeMs = (): number => Number(seekSlider().ariaValueNow)

/** Whether the playback controls offer to pause. */
export const isPlaying = (): boolean => document.querySelector('.transport [aria-label=Pause]') !== null

/** Lists the interventions in a run's script. */
export const listInterventions = ({ state }: Run) => state.getState().scenario.script.map(({ act }) => act)

/** Returns the text of the current toast, if there is one. */
export const readToast = (): string | undefined => uiStore.getState().toast?.text
