import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { BLANK_STEP } from '#content/lessons/lesson.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { decodeBookmark, encodeBookmark } from '#core/scenario/bookmark-codec.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { ELECT_S1, put, shortRun, timeOut } from '#core/simulation/testing/short-scripts.ts'
import { Run } from '#engine/client/run/run.ts'
import {
  runStubbedAnimationFrames,
  stubAnimationFrames,
} from '#engine/client/run/testing/animation-frames.ts'
import { getScenarioForExport, getViewStateToSave } from '#engine/client/run/view-state.ts'
import { MIN_CAPTION_MS } from '#engine/client/schedule/reading-time.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { addIntervention, undoEdit } from '../actions/edit.ts'
import {
  cancelSeekAndPause,
  pausePlayback,
  resumePlayback,
  seekToStart,
  seekToTime,
  seekToViewingTime,
  stepPlayback,
} from '../actions/playback.ts'
import { getLessonStore, goToAdjacentStep } from '../lesson-player/lesson-state.ts'
import { openScenario } from '../persistence/open-scenario.ts'
import { parseScenarioLink } from '../routing/routes.ts'
import { findWalkthroughEnd } from './link-state.ts'
import { advanceWalkthrough, playWalkthrough } from './link-walkthrough.ts'
import { openScenarioLink, restoreLinkIntroduction } from './open-link.ts'

vi.stubGlobal('location', { pathname: '/', search: '', hash: '', href: 'https://here/' })
vi.stubGlobal('history', { replaceState: () => undefined })
stubAnimationFrames()

let run: Run
let port: InProcessSimulationWorker

const SELECTION = { kind: 'server', server: serverId(2) } as const
/** An election, two minutes of heartbeats at Auto speed, and the crash of the leader. */
const CRASH: Scenario = {
  ...DEFAULT_SCENARIO,
  script: [{ at: millis(18_000), skip: 0, act: { kind: 'Crash', server: serverId(3) } }],
}

beforeEach(async () => {
  vi.stubGlobal('matchMedia', () => ({ matches: false }))
  run = new Run()
  run.start(() => {
    port = new InProcessSimulationWorker()
    return port
  })
  run.player.start()
  pausePlayback(run)
  await advance()
})
afterEach(() => run.close())

async function drawFrame(): Promise<void> {
  await new Promise((resolve) => setImmediate(resolve))
  await port.respondToAll()
  runStubbedAnimationFrames(1)
}

/** An animation frame follows each reply, as it can in a browser. */
async function drawFrameAfterOneReply(): Promise<void> {
  await new Promise((resolve) => setImmediate(resolve))
  if (port.requests.length > 0) await port.respond()
  runStubbedAnimationFrames(1)
}

async function advance(rounds = 3): Promise<void> {
  for (let i = 0; i < rounds; i++) {
    // The first step downloads some code.
    await vi.dynamicImportSettled()
    await drawFrame()
  }
}

const linkTo = async (ms: number, scenario = CRASH) =>
  parseScenarioLink(
    await encodeScenarioLink(
      { ...scenario, view: { at: millis(ms), skip: null, selection: SELECTION } },
      null,
    ),
  )

async function open(ms: number, scenario?: Scenario): Promise<void> {
  await openScenarioLink(run, await linkTo(ms, scenario))
  await advance(10)
}

const isFollowing = () => run.state.getState().limit !== null

async function playOut(): Promise<void> {
  for (let i = 0; i < 10_000 && run.state.getState().playing; i++) await drawFrame()
  await advance()
}

function expectPausedAt(ms: number): void {
  expect(run.state.getState().playing).toBe(false)
  expect(getScenarioForExport(run).view).toMatchObject({ at: millis(ms), selection: SELECTION })
  expect(isFollowing()).toBe(false)
}

test('a link opens at its moment, and offers a walkthrough only if something has happened', async () => {
  await open(50)
  expect(findWalkthroughEnd(run)).toBeNull()
  await open(400)
  expect(findWalkthroughEnd(run)?.at).toBe(millis(400))
  expectPausedAt(400)
  void run.open(DEFAULT_SCENARIO)
  expect(findWalkthroughEnd(run)).toBeNull()
})

test('the walkthrough hurries through heartbeats, but leaves each caption its time', {
  tags: 'slow',
}, async () => {
  await open(18_600)
  const shownMs = new Map<number | undefined, number>()
  run.player.onTick((_now, _frame, elapsedMs) => {
    const viewingMs = run.player.getViewingTime()
    const event = run.player.schedule.beats.findLast((group) => group.viewingMs <= viewingMs)?.event
    if (run.state.getState().playing) shownMs.set(event, (shownMs.get(event) ?? 0) + elapsedMs)
  })
  playWalkthrough(run)
  await playOut()
  expectPausedAt(18_600)
  const totalMs = [...shownMs.values()].reduce((a, b) => a + b)
  expect(totalMs).toBeLessThan(run.player.getViewingTime() - 100_000)
  const groups = run.player.schedule.beats
  expect(groups.length).toBeGreaterThan(5)
  const FRAME_TOLERANCE_MS = 200
  for (const group of groups)
    expect(shownMs.get(group.event), group.topic).toBeGreaterThan(
      group.readMs - group.viewingMs - FRAME_TOLERANCE_MS,
    )
})

test('Play still stops at the moment after a seek, and then goes on', async () => {
  await open(200)
  playWalkthrough(run)
  await advance(20)
  expect(run.player.now).toBeLessThan(millis(150))
  pausePlayback(run)
  seekToTime(run, millis(100))
  await advance()
  await playOut()
  resumePlayback(run)
  await playOut()
  expectPausedAt(200)
  resumePlayback(run)
  await advance(30)
  expect(run.player.now).toBeGreaterThan(millis(200))
})

test('stepping with reduced motion ends at the moment', async () => {
  vi.stubGlobal('matchMedia', () => ({ matches: true }))
  await open(400)
  const rests: number[] = []
  do {
    advanceWalkthrough(run)
    await advance(10)
    await playOut()
    rests.push(run.player.now)
  } while (isFollowing() && rests.length < 20)
  expect(rests.length).toBeGreaterThan(2)
  expectPausedAt(400)
})

test('stepping shows each stage of the shared event before it ends', async () => {
  vi.stubGlobal('matchMedia', () => ({ matches: true }))
  // At 110 ms, the leader appends the command and then sends it.
  await open(110, { ...DEFAULT_SCENARIO, ...shortRun({}, ELECT_S1, [100, put()]) })
  const rests: unknown[] = []
  do {
    advanceWalkthrough(run)
    await advance(10)
    rests.push([run.player.now, run.state.getState().stage])
  } while (isFollowing() && rests.length < 20)
  expect(rests.slice(-2)).toEqual([
    [millis(110), 'append'],
    [millis(110), undefined],
  ])
  expectPausedAt(110)
})

test.for(['from the start', 'from inside it'])(
  'playing %s leaves time to read each stage of the shared event',
  async (start) => {
    await open(110, { ...DEFAULT_SCENARIO, ...shortRun({}, ELECT_S1, [100, put()]) })
    const isAtAppend = () => run.state.getState().stage === 'append'
    playWalkthrough(run)
    for (let i = 0; i < 10_000 && !isAtAppend(); i++) await drawFrame()
    if (start === 'from inside it') void seekToViewingTime(run, run.player.getViewingTime())
    let shownMs = 0
    for (; isAtAppend(); shownMs += 16) await drawFrame()
    expect(shownMs).toBeGreaterThan(MIN_CAPTION_MS)
    await playOut()
    expectPausedAt(110)
  },
)

test.for(['main/append', 'append'])('a walkthrough to the stage %s plays at Auto speed', async (stage) => {
  const scenario = { ...DEFAULT_SCENARIO, ...shortRun({}, ELECT_S1, [100, put()]) }
  const view = decodeBookmark({ at: millis(110), skip: 1, selection: null, stage }) as Scenario['view']
  await openScenarioLink(run, parseScenarioLink(await encodeScenarioLink({ ...scenario, view }, null)))
  await advance(10)
  let playedMs = 0
  run.player.onTick((_now, _frame, elapsedMs) => {
    playedMs += elapsedMs
  })
  playWalkthrough(run)
  await playOut()
  expect(encodeBookmark(getViewStateToSave(run)).stage).toBe(stage)
  expect(playedMs).toBeGreaterThan(0.95 * run.player.getViewingTime())
})

test('steps that are still queued at the moment are dropped', async () => {
  await open(400)
  for (let i = 0; i < 30; i++) advanceWalkthrough(run)
  for (let i = 0; i < 300; i++) await drawFrameAfterOneReply()
  await playOut()
  expectPausedAt(400)
})

test('a seek beyond the moment or an edit ends the walkthrough, and Undo offers it again', async () => {
  await open(400)
  playWalkthrough(run)
  await advance()
  seekToTime(run, millis(900))
  await advance(10)
  expect([isFollowing(), run.player.now >= millis(900)]).toEqual([false, true])
  playWalkthrough(run)
  await advance()
  addIntervention(run, { kind: 'Crash', server: serverId(1) })
  await advance()
  expect([isFollowing(), findWalkthroughEnd(run)]).toEqual([false, null])
  undoEdit(run)
  expect(findWalkthroughEnd(run)).not.toBeNull()
})

test('Next goes on to a step beyond the moment', async () => {
  getLessonStore(run)
  const steps = [millis(200), millis(600)].map((at) => ({ ...BLANK_STEP, at }))
  await open(400, { ...CRASH, steps })
  playWalkthrough(run)
  await advance(10)
  pausePlayback(run)
  for (const { at } of steps) {
    goToAdjacentStep(run, 1)
    await advance()
    await playOut()
    expect(run.player.now).toBe(at)
  }
})

test('after a reload at the start, Play stops at the moment', async () => {
  void openScenario(run, CRASH, (await linkTo(200)).fragment)
  seekToStart(run)
  await restoreLinkIntroduction(run)
  await expect.poll(() => advance().then(isFollowing)).toBe(true)
  resumePlayback(run)
  await playOut()
  expectPausedAt(200)
})

test('a walkthrough to a timeout, which Auto speed skips, does not play the campaign first', async () => {
  void stepPlayback(run, 1)
  await advance()
  await playOut()
  const shared = getScenarioForExport(run)
  expect(shared.view.stage).toBe('timeOut')
  await openScenarioLink(run, parseScenarioLink(await encodeScenarioLink(shared, null)))
  await advance(10)
  const roles = new Set<string>()
  run.player.onTick(() => {
    for (const { role } of run.player.getMoment()?.frame.servers ?? []) roles.add(role)
  })
  playWalkthrough(run)
  await playOut()
  expect([getViewStateToSave(run), roles]).toEqual([shared.view, new Set(['follower'])])
})

describe('a link to the stage before a vote', () => {
  const scenario = { ...DEFAULT_SCENARIO, ...shortRun({ logs: ['1', '1', '11'] }, [1, timeOut(3)]) }
  const view = { at: millis(11), skip: 1, selection: null, stage: 'compare' } as const
  const toLink = async (changes = {}, options = {}) =>
    parseScenarioLink(await encodeScenarioLink({ ...scenario, view: { ...view, ...changes } }, null, options))

  /** Goes through the walkthrough, and expects it to end on the stage without ever having shown S1's vote. */
  async function expectToEndOnStage(move: () => unknown, stage: string = view.stage): Promise<void> {
    const votes = new Set<unknown>()
    run.player.onTick(() => void votes.add(run.player.getMoment()?.frame.servers[0]?.votedFor))
    do {
      await move()
      await drawFrame()
    } while (isFollowing())
    await playOut()
    expect(encodeBookmark(getViewStateToSave(run))).toMatchObject({ at: view.at, skip: view.skip, stage })
    expect(votes).toEqual(new Set([null]))
  }
  const play = () => {
    resumePlayback(run)
    return playOut()
  }
  const step = async () => {
    advanceWalkthrough(run)
    await advance()
    await playOut()
  }

  test('is played from the start', async () => {
    await openScenarioLink(run, await toLink())
    await advance(10)
    await expectToEndOnStage(() => {
      playWalkthrough(run)
      return playOut()
    })
  })

  test.for([
    ['patiently', step],
    ['impatiently', () => advanceWalkthrough(run)],
  ] as const)('is stepped through %s', async ([, move]) => {
    await openScenarioLink(run, await toLink())
    await advance(10)
    await expectToEndOnStage(move)
  })

  test('is stepped through while another voter is selected', async () => {
    await openScenarioLink(
      run,
      await toLink({ selection: SELECTION, telling: { level: 'detail', selected: null } }),
    )
    await advance(10)
    await expectToEndOnStage(step, 'any/compare')
  })

  test('is played after a step in its lead-in', async () => {
    await openScenarioLink(run, await toLink({}, { leadIn: view.at }))
    await advance(10)
    await expectToEndOnStage(async () => {
      void stepPlayback(run, 1)
      await advance()
      await playOut()
      await play()
    })
  })

  test('is played after a reload at an earlier stage of that event', async () => {
    void openScenario(run, { ...scenario, view: { ...view, stage: 'newTerm' } }, (await toLink()).fragment)
    await restoreLinkIntroduction(run)
    await advance(10)
    await expectToEndOnStage(play)
    expect(getViewStateToSave(run)).toEqual(view)
  })

  test('returns to the stage when an edit there is undone', async () => {
    await openScenarioLink(run, await toLink())
    await advance(10)
    addIntervention(run, { kind: 'Crash', server: serverId(3) })
    await advance()
    undoEdit(run)
    await advance()
    expect(getViewStateToSave(run)).toEqual(view)
  })
})

test.for([
  ['Play', () => resumePlayback(run)],
  ['Play from the start', () => playWalkthrough(run)],
] as const)('%s moves at once after the seek to a moment that is days away was stopped', async ([, play]) => {
  void openScenarioLink(run, await linkTo(1e9))
  while (run.state.getState().seekProgress === null) await drawFrameAfterOneReply()
  cancelSeekAndPause(run)
  await expect.poll(() => advance().then(isFollowing)).toBe(true)
  play()
  const times = new Set<number>()
  for (let i = 0; i < 100 && times.size < 5; i++) {
    await drawFrameAfterOneReply()
    times.add(run.player.now)
  }
  expect([times.size, isFollowing()]).toEqual([5, true])
})

test('after a reload at the start, a walkthrough of minutes leaves a late caption its time', {
  tags: 'slow',
}, async () => {
  const late = { ...CRASH, script: CRASH.script.map((item) => ({ ...item, at: millis(200_000) })) }
  void openScenario(run, late, (await linkTo(200_100, late)).fragment)
  seekToStart(run)
  await restoreLinkIntroduction(run)
  await expect.poll(() => advance().then(isFollowing)).toBe(true)
  let [totalMs, afterCrashMs] = [0, 0]
  run.player.onTick((now, _frame, elapsedMs) => {
    totalMs += elapsedMs
    if (now >= millis(200_000)) afterCrashMs += elapsedMs
  })
  resumePlayback(run)
  await playOut()
  expectPausedAt(200_100)
  expect(afterCrashMs).toBeGreaterThan(MIN_CAPTION_MS)
  expect(totalMs).toBeLessThan(60_000)
})
