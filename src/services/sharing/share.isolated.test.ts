import { beforeEach, describe, expect, test, vi } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { decodeScenarioLink, describeSharedReplayMismatch, encodeScenarioLink } from '#core/scenario/link.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import {
  COMPATIBLE_ENGINE_VERSION,
  DEFAULT_SCENARIO,
  describeOlderEngine,
  ENGINE_VERSION,
  FRESH_SCENARIO,
} from '#core/scenario/scenario.ts'
import { MAX_LINK_NOTE_LENGTH } from '#core/scenario/scenario-codec.ts'
import { sourcePattern } from '#dev/testing/source-text.ts'
import { Run } from '#engine/client/run/run.ts'
import {
  runStubbedAnimationFrames,
  stubAnimationFrames,
} from '#engine/client/run/testing/animation-frames.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { resumePlayback, seekToStart, seekToTime } from '../actions/playback.ts'
import { listEpisodes } from '../actions/replay.ts'
import { parseScenarioLink } from '../routing/routes.ts'
import { isDebuggerOpen, setDebuggerOpen } from '../ui-state/debugger-visibility.ts'
import { describeMissingStep } from './link-notices.ts'
import { getLinkIntroductionStore } from './link-state.ts'
import { openScenarioLink } from './open-link.ts'
import { encodeRunLink } from './share.ts'

let run: Run

let port: InProcessSimulationWorker
const address = { pathname: '/', search: '', hash: '', href: 'https://here/' }
vi.stubGlobal('location', address)
vi.stubGlobal('history', { replaceState: () => undefined })
stubAnimationFrames()

const flushTasks = () => new Promise((resolve) => setTimeout(resolve, 0))

/** Responds to worker requests until `done` settles. */
async function respondUntil<T>(done: Promise<T>): Promise<T> {
  let isDone = false
  void done.finally(() => {
    isDone = true
  })
  while (!isDone) {
    await flushTasks()
    await port.respondToAll()
  }
  return done
}

const far: Scenario = {
  ...DEFAULT_SCENARIO,
  settings: { ...DEFAULT_SCENARIO.settings, clientRate: 20 },
  view: { ...DEFAULT_SCENARIO.view, at: millis(120_000) },
}

beforeEach(async () => {
  run = new Run()
  run.player.pause()
  run.start(() => {
    port = new InProcessSimulationWorker()
    return port
  })
  await port.respondToAll()
})

test('a link opens the debugger if its sender had it open, and otherwise leaves it alone', async () => {
  const openLinkSentWith = async (isSendersOpen: boolean, isRecipientsOpen: boolean) => {
    setDebuggerOpen(run, isSendersOpen)
    const link = await respondUntil(encodeRunLink(run))
    setDebuggerOpen(run, isRecipientsOpen)
    await respondUntil(openScenarioLink(run, parseScenarioLink(link)))
    return isDebuggerOpen(run)
  }
  expect(await openLinkSentWith(true, false)).toBe(true)
  expect(await openLinkSentWith(false, true)).toBe(true)
  expect(await openLinkSentWith(false, false)).toBe(false)
})

test('a link carries a multiple of Auto speed, unless the Speed menu does not offer it', async () => {
  run.state.setState({ autoRate: 0.25 })
  const link = await respondUntil(encodeRunLink(run))
  run.state.setState({ autoRate: 1 })
  const unoffered = await encodeScenarioLink(DEFAULT_SCENARIO, null, { autoRate: 1000 })
  for (const fragment of [link, unoffered]) {
    await respondUntil(openScenarioLink(run, parseScenarioLink(fragment)))
    expect(run.state.getState().autoRate).toBe(0.25)
  }
})

test('a link waits for the pending seek and opens at its target', async () => {
  seekToTime(run, millis(300))
  const link = await respondUntil(encodeRunLink(run))
  const decoded = await decodeScenarioLink(link)
  expect(decoded).toMatchObject({ ok: true, scenario: { view: { at: 300_000 } } })
  seekToStart(run)
  await port.respondToAll()
  await respondUntil(openScenarioLink(run, parseScenarioLink(link)))
  await port.respondToAll()
  expect(run.player.now).toBe(300_000)
  expect(run.state.getState().replayMismatchWarning).toBeNull()
})

test('warns of a replay mismatch once the linked position is reached', { tags: 'slow' }, async () => {
  await openScenarioLink(run, parseScenarioLink(await encodeScenarioLink(far, 12345)))
  await port.respondToAll()
  await expect
    .poll(async () => {
      await port.respondToAll()
      return run.state.getState().replayMismatchWarning
    })
    .toMatch(sourcePattern('replayMismatch', { time: 120000 }))
  expect(run.player.now).toBe(120_000_000)
})

test('seeking away from a loading link cancels its seek and its replay check', async () => {
  await openScenarioLink(run, parseScenarioLink(await encodeScenarioLink(far, 12345)))
  for (let i = 0; i < 3; i++) await port.respond()
  expect(run.state.getState().frame?.time).toBeLessThan(120_000_000)
  seekToStart(run)
  for (let i = 0; i < 5; i++) {
    await flushTasks()
    await port.respondToAll()
  }
  expect([run.player.now, run.state.getState().replayMismatchWarning]).toEqual([0, null])
  seekToTime(run, millis(40))
  resumePlayback(run)
  await port.respondToAll()
  expect(run.player.now).toBe(40_000)
})

const warning = () => run.state.getState().replayMismatchWarning
const OLDER_ENGINES = Array.from({ length: COMPATIBLE_ENGINE_VERSION - 1 }, (_, i) => i + 1)

test.for(OLDER_ENGINES)('a link from engine %i gets the notice although its hash matches', async (engine) => {
  const shared = await decodeScenarioLink(await respondUntil(encodeRunLink(run)))
  if (!shared.ok) throw new Error(shared.sentence)
  expect(shared.scenario).toMatchObject({ engine: ENGINE_VERSION, view: { at: 0 } })
  const link = await encodeScenarioLink({ ...shared.scenario, engine }, shared.stateHash)
  await respondUntil(openScenarioLink(run, parseScenarioLink(link)))
  const again = await respondUntil(encodeRunLink(run))
  expect(warning()).toBe(describeOlderEngine({ ...FRESH_SCENARIO, engine }))
  // The new link stands for what this engine shows.
  await respondUntil(openScenarioLink(run, parseScenarioLink(again)))
  expect(warning()).toBeNull()
})

test('a mismatch in a link from an older engine mentions both', async () => {
  await openScenarioLink(
    run,
    parseScenarioLink(await encodeScenarioLink({ ...DEFAULT_SCENARIO, engine: 3 }, 1)),
  )
  await expect
    .poll(async () => {
      await port.respondToAll()
      return warning()
    })
    .toBe(
      `${describeSharedReplayMismatch(millis(0))} ${describeOlderEngine({ ...FRESH_SCENARIO, engine: 3 })}`,
    )
})

test('a link to a step that does not exist says so', async () => {
  await respondUntil(openScenarioLink(run, parseScenarioLink('#/scenario/figure-7/99')))
  expect(warning()).toBe(describeMissingStep(99, 6))
})

describe('a link with an introduction', () => {
  const introduction = () => getLinkIntroductionStore(run).getState().introduction

  /** Shares the moment at `ms`, goes to the start, and opens the link. Returns the times displayed on the way. */
  async function shareAndOpen(ms: number, { reducesMotion = false } = {}): Promise<number[]> {
    vi.stubGlobal('matchMedia', () => ({ matches: reducesMotion }))
    seekToTime(run, millis(ms))
    await port.respondToAll()
    const draft = { title: ' The first election ', note: 'Watch S3.', opening: 'leadIn' } as const
    const link = await respondUntil(encodeRunLink(run, draft))
    seekToStart(run)
    await port.respondToAll()
    const times = new Set<number>()
    const unsubscribe = run.state.subscribe(() => times.add(run.player.now))
    await respondUntil(openScenarioLink(run, parseScenarioLink(link)))
    await port.respondToAll()
    unsubscribe()
    return [...times]
  }

  async function playUntilPaused(): Promise<void> {
    run.player.start()
    for (let i = 0; i < 1000 && run.state.getState().playing; i++) {
      runStubbedAnimationFrames(4)
      await port.respondToAll()
    }
    run.player.stop()
  }

  test('starts before the episode, plays up to its moment and pauses there', async () => {
    const displayed = await shareAndOpen(183)
    const [election] = listEpisodes(run)
    expect(displayed).toEqual([0, run.player.now])
    expect(run.player.now).toBeGreaterThan(0)
    expect(run.player.now).toBeLessThan(election?.start.at ?? 0)
    expect(introduction()).toMatchObject({ title: 'The first election', note: 'Watch S3.' })
    await playUntilPaused()
    expect(run.player.now).toBe(183_000)
    expect(run.state.getState()).toMatchObject({ playing: false, replayMismatchWarning: null })
  })

  test('starts before the latest episode even after a long idle stretch', async () => {
    await shareAndOpen(6000)
    expect(run.player.now).toBeLessThan(listEpisodes(run)[0]?.start.at ?? 0)
  })

  test('waits for Play with reduced motion, and still pauses at its moment', { tags: 'slow' }, async () => {
    await shareAndOpen(3000, { reducesMotion: true })
    expect(run.state.getState().playing).toBe(false)
    expect(run.player.now).toBeLessThan(3_000_000)
    resumePlayback(run)
    await playUntilPaused()
    expect(run.player.now).toBe(3_000_000)
  })

  test('loses its note when another scenario is opened', async () => {
    await shareAndOpen(183)
    void run.open(DEFAULT_SCENARIO)
    expect(introduction()).toBeNull()
  })

  test('cannot bring control characters, an overlong note or a time before the start', async () => {
    vi.stubGlobal('matchMedia', () => ({ matches: true }))
    const options = { title: 'a\u202eb\nc', note: 'n'.repeat(1000), leadIn: millis(5000) }
    const scenario = { ...DEFAULT_SCENARIO, view: { ...DEFAULT_SCENARIO.view, at: millis(100) } }
    await openScenarioLink(run, parseScenarioLink(await encodeScenarioLink(scenario, null, options)))
    expect(introduction()).toMatchObject({ title: 'a b c', leadIn: { from: { at: 0 } } })
    expect(introduction()?.note).toHaveLength(MAX_LINK_NOTE_LENGTH)
  })
})
