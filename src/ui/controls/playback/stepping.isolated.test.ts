// @module-tag long/stepping

// Presses the step buttons of a real run, and reads the captions at which it rests.

import { range } from 'd3-array'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { getTraits } from '#analysis/story/topics.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { micros, millis, serverId } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { scriptItemAt } from '#core/simulation/testing/observed-run.ts'
import { crash, ELECT_S1, put, shortRun, timeOut } from '#core/simulation/testing/short-scripts.ts'
import { Run } from '#engine/client/run/run.ts'
import {
  runStubbedAnimationFrames,
  stubAnimationFrames,
} from '#engine/client/run/testing/animation-frames.ts'
import { createDirectPort } from '#engine/client/run/testing/direct-port.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { chooseCaption } from '#narrator/caption-text.ts'
import { findCaptionSubject } from '#narrator/subject/caption-subject.ts'
import { createRandomRun, SCRIPTED_RUNS } from '#narrator/testing/fault-runs.ts'
import { loadReportedRun } from '#narrator/testing/reported-runs.ts'
import { addIntervention } from '#services/actions/edit.ts'
import {
  isPlayingOn,
  pausePlayback,
  resumePlayback,
  seekToStart,
  seekToViewingTime,
  stepPlayback,
  stepPlaybackByEvent,
} from '#services/actions/playback.ts'
import { requestQuickAction } from '#services/actions/quick-actions.ts'
import { listEpisodes } from '#services/actions/replay.ts'
import { getCaptionStore, loadCaptionSentences } from '../../caption/use-caption.ts'

const FRAME_MS = 16
let run: Run

beforeEach(stubAnimationFrames)
afterEach(() => {
  run.close()
  vi.unstubAllGlobals()
})

async function open(setup: SimulationConfig = FRESH_SCENARIO, atMs = 0): Promise<void> {
  run = new Run({ ...FRESH_SCENARIO, ...setup, view: { ...FRESH_SCENARIO.view, at: millis(atMs) } })
  pausePlayback(run)
  run.player.start()
  run.start(createDirectPort)
  await run.player.settled()
}

const getMoment = () => run.player.getMoment() ?? expect.unreachable()
const countEvents = () => getMoment().frame.eventCount
const isPlaying = () => run.state.getState().playing
const reduceMotion = () => vi.stubGlobal('matchMedia', () => ({ matches: true }))
const idleUntil = (ms: number) => run.player.seek({ kind: 'time', at: millis(ms) })

/** Plays until playback pauses, but for at most `maxMs`. Returns the simulated time of each animation frame. */
async function play(maxMs = 20_000): Promise<number[]> {
  const times: number[] = []
  while (isPlaying() && times.length * FRAME_MS < maxMs) {
    runStubbedAnimationFrames()
    await run.player.settled()
    times.push(run.player.now)
  }
  return times
}

function readHeadline() {
  const subject = findCaptionSubject(getMoment())
  return subject && chooseCaption(subject, getMoment()).claims[0]?.id
}

/** Presses a button several times, and returns the headline at each rest. */
async function press(direction: 1 | -1, times = 1) {
  const headlines = []
  for (let i = 0; i < times; i++) {
    await stepPlayback(run, direction)
    await play()
    headlines.push(readHeadline())
  }
  return headlines
}

test.for([
  [
    'crashLeader',
    [
      'isDown',
      'timesOut',
      'raisesTerm',
      'learnsTermFromRequest',
      'groupVoted',
      'isLeader',
      'announcesItself',
    ],
  ],
  [
    'send',
    [
      'appendedCommand',
      'asksAllToStore',
      'storeAndReply',
      'committedByCount',
      'commandSucceeded',
      'carriesLeaderCommit',
    ],
  ],
] as const)(
  'after %s, a few presses tell the story, and one returns to it later',
  async ([action, story]) => {
    await open(FRESH_SCENARIO, 500)
    requestQuickAction(run, action)
    await run.player.settled()
    expect([readHeadline(), ...(await press(1, story.length - 1))]).toEqual(story)
    await idleUntil(20_000)
    expect(await press(-1, story.length)).toEqual(story.toReversed())
  },
)

test('a pause soon after a step and Play keeps the step’s caption', async () => {
  await open()
  expect((await press(1, 6)).at(-1)).toBe('announcesItself')
  resumePlayback(run)
  await play(400)
  expect(readHeadline()).toBe('announcesItself')
  pausePlayback(run)
  expect(readHeadline()).toBe('announcesItself')
})

test('the seek bar names no winner before the step that does', async () => {
  await open()
  const outcomes = []
  for (let i = 0; i < 5; i++) outcomes.push([...(await press(1)), listEpisodes(run)[0]?.isComplete])
  expect(outcomes.slice(3)).toEqual([
    ['groupVoted', false],
    ['isLeader', true],
  ])
})

test('the seek bar keeps what playback has reached, and has nothing of the look ahead', async () => {
  await open()
  expect(listEpisodes(run)).toEqual([])
  await press(1, 5)
  const reached = listEpisodes(run)
  expect(reached).toMatchObject([{ kind: 'election', isComplete: true }])
  await press(-1, 4)
  expect(listEpisodes(run)).toBe(reached)
})

test.for([true, false])(
  'an action inside an event is shown after its stages (playing: %s)',
  async (playsOn) => {
    const { script, ...scenario } = await loadReportedRun('click-during-stages')
    await open({ ...scenario, script: script.slice(0, -1) })
    resumePlayback(run)
    while (readHeadline() !== 'learnsTermFromRequest') await play(FRAME_MS)
    if (!playsOn) pausePlayback(run)
    addIntervention(run, (script.at(-1) ?? expect.unreachable()).act)
    const shownMs = new Map<unknown, number>()
    for (let ms = 0; getMoment().frame.servers[0]?.state === 'down' && ms < 10_000; ms += FRAME_MS) {
      shownMs.set(readHeadline(), (shownMs.get(readHeadline()) ?? 0) + FRAME_MS)
      runStubbedAnimationFrames()
      await new Promise((resolve) => setImmediate(resolve))
    }
    expect([...shownMs.keys(), readHeadline()]).toEqual([
      'learnsTermFromRequest',
      'oneLogIsEmpty',
      'refusedVote',
      'restarted',
    ])
    // The pause has finished the first stage, which was then on screen until the user acted.
    const animatedMs = [...shownMs.values()].slice(playsOn ? 0 : 1)
    expect(animatedMs.filter((ms) => ms < 1000 || ms > 2000)).toEqual([])
    expect(isPlaying()).toBe(playsOn)
  },
)

test.for([
  ['roleChange', ['match', 'delete']],
  ['delete', []],
] as const)(
  'an action at the stage %s of a repair waits for nothing after the deletion',
  async ([stage, shown]) => {
    await open(await loadReportedRun('for-slides'))
    await run.simulateTo(millis(10_000), () => false)
    const { schedule } = run.player
    const { position } = schedule.beats.find((beat) => beat.stage === 'delete') ?? expect.unreachable()
    await run.player.seek({ schedule, viewingMs: schedule.viewingTimeOf({ ...position, stage }) })
    addIntervention(run, { kind: 'Crash', server: serverId(2) })
    const stages = new Set<unknown>()
    for (let ms = 0; getMoment().frame.servers[1]?.state === 'up' && ms < 10_000; ms += FRAME_MS) {
      stages.add(getMoment().position.stage)
      runStubbedAnimationFrames()
      await new Promise((resolve) => setImmediate(resolve))
    }
    expect([...stages].filter((other) => other !== stage)).toEqual(shown)
  },
)

test('a step by one event stays where it is if every server is down', async () => {
  await open(shortRun({}, [1, crash(1), crash(2), crash(3)]), 100)
  stepPlaybackByEvent(run, 1)
  await expect.poll(() => run.player.now).toBe(millis(1))
  expect([countEvents(), run.player.isSeeking()]).toEqual([3, false])
})

test('one press returns to an election whose records the page does not have', { tags: 'slow' }, async () => {
  await open(FRESH_SCENARIO, 3_000_000)
  expect(await press(-1)).toEqual(['announcesItself'])
})

test('messages start moving at once, and take their usual time', async () => {
  await open()
  await press(1, 2)
  const start = run.player.now
  await stepPlayback(run, 1)
  const times = await play()
  expect(times.findIndex((time) => time > start) * FRAME_MS).toBeLessThan(150)
  expect(new Set(times).size * FRAME_MS).toBeGreaterThan(800)
  expect(times.length * FRAME_MS).toBeLessThan(3000)
  expect(getMoment().transition).toBe(1)
})

test('a minute of idle time passes within three seconds', { tags: 'slow' }, async () => {
  await open({ ...FRESH_SCENARIO, script: [scriptItemAt(60_000, { kind: 'Crash', server: 1 })] }, 500)
  await stepPlayback(run, 1)
  await play(3000)
  expect([isPlaying(), readHeadline()]).toEqual([false, 'isDown'])
})

test('a step through endless retries takes a few seconds, and no earlier caption returns', async () => {
  await loadCaptionSentences()
  const stalls = [2, 3].map((server) => ({ kind: 'StallDisk', server, duration: millis(3000) }) as const)
  const write = { ...put(1), once: true } as const
  await open(shortRun({}, ELECT_S1, [50, ...stalls, write]), 65)
  const caption = getCaptionStore(run)
  expect((await press(1, 2)).at(-1)).toBe('writeIsStuck')
  runStubbedAnimationFrames(20)
  const stages: unknown[] = []
  caption.subscribe(({ stage }) => stages.push(stage))
  await stepPlayback(run, 1)
  await play(5000)
  expect([isPlaying(), run.player.now]).toEqual([false, millis(3050)])
  expect(new Set(stages)).toEqual(new Set([undefined]))
})

test('one press reaches the last of several actions, after a long silence', async () => {
  reduceMotion()
  await open(shortRun({}, ELECT_S1, [5000, crash(2)]), 200)
  await press(1)
  expect(run.player.now).toBe(millis(5000))
})

test('a click on the seek bar drops the presses that are still waiting', async () => {
  reduceMotion()
  await open()
  await Promise.all([stepPlayback(run, 1), stepPlayback(run, 1), seekToViewingTime(run, 0)])
  await run.player.settled()
  expect(run.player.now).toBe(0)
})

test('one press reaches the end of a disk stall that outlasts many election timeouts', async () => {
  reduceMotion()
  const stall = scriptItemAt(500, { kind: 'StallDisk', server: 1, duration: millis(6000) })
  await open({ ...FRESH_SCENARIO, script: [stall] }, 600)
  await press(1)
  expect(run.player.now).toBe(millis(6500))
})

test('in an idle cluster, a press plays one round of heartbeats slowly, and the caption says who leads', async () => {
  await open()
  expect((await press(1, 7)).slice(5)).toEqual(['announcesItself', 'leads'])
  const before = countEvents()
  await stepPlayback(run, 1)
  expect((await play()).length * FRAME_MS).toBeGreaterThan(2000)
  // The leader's timer fires, and each of four followers gets a heartbeat and answers it.
  expect(countEvents() - before).toBe(9)
  expect(getMoment().frame.inFlightMessages).toEqual([])
})

test('a press during a step finishes it, and starts the next', async () => {
  await open()
  await Promise.all([stepPlayback(run, 1), stepPlayback(run, 1), stepPlayback(run, 1)])
  expect([isPlaying(), readHeadline()]).toEqual([true, 'raisesTerm'])
  await play()
  expect(readHeadline()).toBe('learnsTermFromRequest')
})

test('going back while a stage is still being animated leaves that stage', async () => {
  await open()
  await stepPlayback(run, 1)
  while (countEvents() === 0) await play(FRAME_MS)
  expect(isPlaying()).toBe(true)
  await press(-1)
  expect(countEvents()).toBe(0)
})

test('a press waits for an edit that was made before it, but is still queued', async () => {
  await open(FRESH_SCENARIO, 500)
  void idleUntil(600)
  requestQuickAction(run, 'crashLeader')
  expect(await press(1)).toEqual(['timesOut'])
})

test('a split vote rests when its votes have arrived, so that the tallies agree with the caption', async () => {
  reduceMotion()
  await open(SCENARIO_LIBRARY.find(({ id }) => id === 'split-vote')?.scenario)
  expect((await press(1, 5)).at(-1)).toBe('termIsSplit')
  expect(getMoment().frame.inFlightMessages).toEqual([])
})

test('so does one that also deposes the leader', async () => {
  reduceMotion()
  await open(shortRun({ servers: 5 }, ELECT_S1, [100, ...[2, 3, 4, 5].map(timeOut)]), 100)
  const isWaitingForVotes = () =>
    getMoment().frame.inFlightMessages.some(({ message }) => message.kind.includes('Vote'))
  for (let presses = 0; presses < 5 && isWaitingForVotes(); presses++) await press(1)
  expect(isWaitingForVotes()).toBe(false)
  expect(getMoment().frame.servers.map(({ currentTerm }) => currentTerm)).toEqual([2, 2, 2, 2, 2])
})

test('going back from the middle of a round of votes leaves that round', async () => {
  await open()
  await run.player.seek({ kind: 'events', eventCount: 3 })
  await run.player.seek({ kind: 'time', at: micros(run.player.now + 1) })
  expect(getMoment().beatsInView[0]?.topic).toBe('voteGranted')
  expect(await press(-1)).toEqual(['learnsTermFromRequest'])
})

test('with reduced motion, a step jumps', async () => {
  reduceMotion()
  await open()
  await stepPlayback(run, 1)
  expect([isPlaying(), readHeadline()]).toEqual([false, 'timesOut'])
})

test.for([
  ['a pause', () => pausePlayback(run)],
  ['an edit', () => requestQuickAction(run, 'send')],
  ['a seek', () => idleUntil(400)],
] as const)(
  '%s during a step leaves the run paused, and Play then goes on for good',
  async ([, interrupt]) => {
    await open(FRESH_SCENARIO, 500)
    await stepPlayback(run, 1)
    await play(300)
    expect([isPlaying(), isPlayingOn(run)]).toEqual([true, false])
    await interrupt()
    await run.player.settled()
    expect(run.state.getState()).toMatchObject({ playing: false, stepping: null })
    resumePlayback(run)
    await play(5000)
    expect(isPlaying()).toBe(true)
  },
)

test('elections that Auto speed summarizes are told one step at a time', async () => {
  reduceMotion()
  await open(SCRIPTED_RUNS['one cut link'], 4000)
  expect(readHeadline()).toBe('deposeEachOther')
  const headlines = await press(1, 12)
  expect(headlines).toEqual(expect.arrayContaining(['raisesTerm', 'isLeader', 'learnsTermFromRejection']))
})

describe('stepping reaches every group for which Auto speed holds, and every violation', () => {
  const PRESSES = byTestSize({ quick: 20, full: 60 })
  const RANDOM_RUNS = byTestSize({ quick: 0, full: 8, long: 300 })
  const EVERY_NTH_SCENARIO = byTestSize({ quick: 20, full: 1 })
  const library = SCENARIO_LIBRARY.filter((_, i) => i % EVERY_NTH_SCENARIO === 0)
  const seeds = range((FUZZ_SEED - 1) * RANDOM_RUNS, FUZZ_SEED * RANDOM_RUNS)

  test.for([
    ...library.map(({ id, scenario }) => [id, scenario] as const),
    [
      'a violation within a step',
      shortRun(
        { servers: 1 },
        ELECT_S1,
        [100, put(1)],
        [600, { kind: 'RestartWithoutTail', server: 1, count: 1 }],
        [635, crash(1)],
        [640, put(1)],
      ),
    ] as const,
    ...seeds.map((seed) => [`random run ${seed}`, createRandomRun(seed)] as const),
  ])('%s', { tags: 'sized' }, async ([, setup]) => {
    reduceMotion()
    await open(setup)
    seekToStart(run)
    const rests = await listRests(PRESSES)
    const last = rests.at(-1) ?? 0

    const auto = new HeadlessPlayback({ ...FRESH_SCENARIO, ...setup })
    // If stepping found nothing more, neither may Auto speed for a good while.
    const atLast = auto.frameAt({ kind: 'events', eventCount: last })
    const later = micros(atLast.lastEventAt + 40 * atLast.settings.electionTimeoutMax)
    const { eventCount, safety } = rests.length < PRESSES ? auto.frameAt({ kind: 'time', at: later }) : atLast
    const groups = auto.schedule.beats.filter(({ event }) => event < eventCount)
    // A defeat can lie at an event without facts, in which the candidate asks again in vain.
    const told = run.player.steppingSchedule.beats.flatMap((beat) =>
      [beat, ...beat.facts].map(({ event }) => event),
    )
    const major = groups.filter(({ topic }) => !getTraits(topic).isMinor)
    expect(major.filter(({ event }) => event >= last || !told.includes(event))).toEqual([])
    expect(rests).toEqual(expect.arrayContaining(safety.pauseEvents.map((event) => event + 1)))
  })

  /** Returns the number of events at each rest, until the run is idle. */
  async function listRests(presses: number): Promise<number[]> {
    const rests: number[] = []
    while (rests.length < presses) {
      await stepPlayback(run, 1)
      if (run.state.getState().stepping === 'heartbeats') break
      rests.push(countEvents())
    }
    return rests
  }
})
