import { act, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { useStore } from 'zustand'
import {
  click,
  isPlaying,
  listInterventions,
  playUntilPaused,
  press,
  readTimeMs,
  renderControls,
  setReducedMotion,
  wait,
} from '#app/testing/render-controls.tsx'
import { millis } from '#core/base/ids.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { scriptItemAt } from '#core/simulation/testing/observed-run.ts'
import { parseEditJournal } from '#services/persistence/journal.ts'
import {
  getOpenScenarioId,
  openSavedScenario,
  saveOpenScenario,
} from '#services/persistence/open-scenario.ts'
import { loadScenarioFromSessionStorage } from '#services/persistence/tab-state.ts'
import { parseScenarioLink } from '#services/routing/routes.ts'
import { getLinkIntroductionStore } from '#services/sharing/link-state.ts'
import { advanceWalkthrough, offerWalkthrough } from '#services/sharing/link-walkthrough.ts'
import { openScenarioLink, restoreLinkIntroduction } from '#services/sharing/open-link.ts'
import { useRun } from '../components/hooks/run-context.ts'
import { useKeyboardCommands } from '../components/keyboard/use-keyboard-commands.ts'
import { PlaybackBar } from '../controls/playback/PlaybackBar.tsx'
import { LinkNote } from './LinkNote.tsx'
import { WalkthroughButtons } from './WalkthroughButtons.tsx'

function Page() {
  useKeyboardCommands()
  const { walkthroughEnd } = useStore(getLinkIntroductionStore(useRun()))
  return (
    <>
      <LinkNote />
      {walkthroughEnd !== null && <WalkthroughButtons />}
      <PlaybackBar hasClock={false} />
    </>
  )
}

/** S1 asks for votes at 1 ms, gets them at 11 ms and leads from 21 ms on. */
const ELECTION = {
  servers: 3,
  settings: { ...FRESH_SCENARIO.settings, latencyMin: millis(10), latencyMax: millis(10) },
  script: [scriptItemAt(1, { kind: 'TimeOut', server: 1 })],
}

/** Shows a link to the moment `sharedMs`. After a reload, the playhead can be elsewhere, at `shownMs`. */
async function renderLink(scenario: Partial<Scenario>, sharedMs: number, shownMs = sharedMs) {
  const run = await renderControls(<Page />, shownMs, scenario)
  void offerWalkthrough(run, { at: millis(sharedMs), skip: null, selection: null })
  await wait()
  return run
}

const hasWalkthrough = () => screen.queryByText('Play from the start') !== null

test('a link to a moment before the first beat has no walkthrough', async () => {
  await renderLink({}, 50)
  expect(hasWalkthrough()).toBe(false)
})

test.for([
  [50, true],
  [70, false],
] as const)(
  'the search for a walkthrough ends after a minute, so a first beat at %i s offers one: %s',
  async ([seconds, isOffered]) => {
    const timeouts = {
      electionTimeoutMin: millis(1000 * seconds),
      electionTimeoutMax: millis(1000 * seconds + 1),
    }
    await renderLink({ settings: { ...FRESH_SCENARIO.settings, ...timeouts } }, 80_000, 0)
    expect(hasWalkthrough()).toBe(isOffered)
  },
)

test('the walkthrough plays from the start and pauses at the shared position, also after a pause on the way', async () => {
  await renderLink(ELECTION, 15)
  await click('Play from the start')
  expect(isPlaying()).toBe(true)
  expect(readTimeMs()).toBeLessThanOrEqual(1)
  await press('Space', 'Space')
  await playUntilPaused()
  expect(readTimeMs()).toBe(15)
})

test('the end of the walkthrough offers to continue, which plays on past the shared position', async () => {
  await renderLink(ELECTION, 15)
  expect(screen.queryByText('Continue')).toBeNull()
  await click('Play from the start')
  await playUntilPaused()
  await click('Continue')
  expect([isPlaying(), hasWalkthrough()]).toEqual([true, true])
  expect(readTimeMs()).toBeGreaterThanOrEqual(15)
})

test('stepping through the walkthrough ends at the shared position, and can then start over', async () => {
  setReducedMotion(true)
  const run = await renderLink(ELECTION, 15)
  // As the summary's Step through does.
  act(() => advanceWalkthrough(run))
  await wait()
  const times = [readTimeMs()]
  for (const label of ['Next step', 'Next step', 'Next step', 'Start over']) {
    await click(label)
    // The first step may load code, after which it still has to ask the worker.
    await wait()
    times.push(readTimeMs())
  }
  expect(times.map(Math.floor)).toEqual([1, 11, 11, 15, 0])
})

test('an edit withdraws the walkthrough, and Undo offers it again', async () => {
  await renderLink(ELECTION, 15)
  expect(hasWalkthrough()).toBe(true)
  await press('2', 'x')
  expect(hasWalkthrough()).toBe(false)
  await click('Undo')
  expect(hasWalkthrough()).toBe(true)
})

test('after edits and a reload, one click returns to the shared run, and Undo brings the edits back', async () => {
  const shared = { ...FRESH_SCENARIO, ...ELECTION, view: { ...FRESH_SCENARIO.view, at: millis(15) } }
  const link = parseScenarioLink(await encodeScenarioLink(shared, null, { leadIn: millis(10) }))
  const run = await renderControls(<Page />, 0)
  await act(() => openScenarioLink(run, link))
  await wait()
  await press('Home', '2', 'x', '3', 'x')
  saveOpenScenario(run)
  const saved = loadScenarioFromSessionStorage(getOpenScenarioId(run)) ?? expect.unreachable()
  openSavedScenario(run, saved, parseEditJournal(saved.journal, saved.view))
  await act(() => restoreLinkIntroduction(run))
  await wait()
  const read = () => [listInterventions(run).map(({ kind }) => kind), readTimeMs(), hasWalkthrough()]

  await click('Back to the shared run')
  await expect.poll(() => wait().then(read)).toEqual([['TimeOut'], 15, true])
  await click('Undo')
  expect(read()).toEqual([['Crash', 'Crash'], 0, false])
  await press('Control+z', 'Control+z')
  expect(read()).toEqual([['TimeOut'], 0, true])
})

test('a link with a lead-in plays up to its position at the sender’s speed, and can be watched again', async () => {
  const shared = { ...FRESH_SCENARIO, ...ELECTION, view: { ...FRESH_SCENARIO.view, at: millis(15) } }
  const link = await encodeScenarioLink(shared, null, { note: 'Look!', leadIn: millis(10), autoRate: 4 })
  const run = await renderControls(<Page />, 0)
  await act(() => openScenarioLink(run, parseScenarioLink(link)))
  await wait()
  const watch = async () => {
    const startMs = Math.floor(readTimeMs())
    await playUntilPaused()
    return [startMs, readTimeMs()]
  }
  expect(await watch()).toEqual([5, 15])
  expect(run.state.getState().autoRate).toBe(4)
  await click('Watch again')
  expect(await watch()).toEqual([5, 15])
  await click('Hide the note')
  expect(screen.queryByText('Look!')).toBeNull()
})
