import { afterEach, expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { type Micros, millis, serverId } from '#core/base/ids.ts'
import { splitByTestSize } from '#core/base/testing/test-size.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import { InProcessSimulationWorker } from '../../worker/testing/in-process-worker.ts'
import { listRecentFacts, type PlaybackMoment } from '../playback/moment.ts'
import { TRANSITION_MS } from '../schedule/holds.ts'
import { HeadlessPlayback } from '../schedule/testing/play-moments.ts'
import { fetchMoment } from './fetch-moment.ts'
import { Run } from './run.ts'
import { runStubbedAnimationFrames, stubAnimationFrames } from './testing/animation-frames.ts'

stubAnimationFrames()

let opened: { readonly run: Run; readonly port: InProcessSimulationWorker }[] = []

afterEach(() => {
  for (const { run } of opened) run.close()
  opened = []
})

function libraryScenario(id: string): Scenario {
  const { scenario } = SCENARIO_LIBRARY.find((entry) => entry.id === id) ?? expect.unreachable()
  return { ...scenario, view: FRESH_SCENARIO.view }
}

async function respond(): Promise<void> {
  await Promise.resolve()
  for (const { port } of opened) await port.respondToAll()
}

async function open(scenario: Scenario, playing = true): Promise<Run> {
  const [run, port] = [new Run(scenario), new InProcessSimulationWorker()]
  opened.push({ run, port })
  if (!playing) run.player.pause()
  run.player.start()
  run.start(() => port)
  await respond()
  return run
}

async function playUntil(isDone: () => boolean): Promise<void> {
  for (let frames = 0; !isDone(); frames++) {
    if (frames > 10_000) throw new Error('playback is stuck')
    runStubbedAnimationFrames()
    await respond()
  }
}

async function playFrames(count: number): Promise<void> {
  let left = count
  await playUntil(() => left-- === 0)
}

const momentOf = ({ player }: Run): PlaybackMoment => player.getMoment() ?? expect.unreachable()

/** Reduces a moment to what a scene can see of it. */
const summarize = ({ frame, now, transition, facts, ageOf }: PlaybackMoment) => ({
  eventCount: frame.eventCount,
  now: now.toFixed(3),
  transition: transition.toFixed(6),
  ages: facts.map((record) => ageOf(record).toFixed(3)),
})

// A multiple of Auto makes the same steps as a lower frame rate.
test.for(
  splitByTestSize(
    [
      ['figure-7', 25],
      ['figure-7', 3],
      ['split-vote', 7],
      ['burst', 11],
    ] as const,
    4,
  ),
)(
  'playing %s at %i× shows the moments that scrubbing and exporting do',
  { tags: 'sized' },
  async ([id, autoRate]) => {
    const scenario = libraryScenario(id)
    const run = await open(scenario)
    run.state.setState({ autoRate })
    const played = new Map<number, ReturnType<typeof summarize>>()
    await playUntil(() => {
      played.set(run.player.getViewingTime(), summarize(momentOf(run)))
      return run.player.getViewingTime() > 20_000
    })
    const reference = new HeadlessPlayback(scenario)
    for (const [ms, moment] of played) expect(moment).toEqual(summarize(reference.momentAt(ms)))
    expect([...played.values()].some(({ transition }) => Number(transition) < 1)).toBe(true)

    const [scrubbed, exported] = [await open(scenario, false), await open(scenario, false)]
    for (const [ms, moment] of [...played].filter((_, i) => i % 9 === 0).reverse()) {
      void scrubbed.player.seek({ schedule: scrubbed.player.schedule, viewingMs: ms })
      const fetched = fetchMoment(exported, ms, () => exported.player.schedule, {
        first: 'head',
        columns: 10,
      })
      await respond()
      expect(summarize(momentOf(scrubbed))).toEqual(moment)
      expect(summarize((await fetched) ?? expect.unreachable())).toEqual(moment)
    }
    expect(exported.player.now).toBe(0)
  },
)

test('pausing finishes a transition, and resuming goes on from there', async () => {
  const run = await open(FRESH_SCENARIO)
  await playUntil(() => momentOf(run).transition > 0.3 && momentOf(run).transition < 1)
  const { position, viewingMs, transition } = momentOf(run)
  run.player.pause()
  await playFrames(10)
  const paused = momentOf(run)
  expect(paused).toMatchObject({ position, transition: 1 })
  expect(paused.viewingMs).toBeCloseTo(viewingMs + (1 - transition) * TRANSITION_MS)
  run.player.play()
  await playFrames(1)
  expect(momentOf(run).viewingMs).toBeCloseTo(paused.viewingMs + 16)
})

test('pausing at the start of a stage does not show the rest of its event', async () => {
  const run = await open(libraryScenario('figure-7'))
  run.state.setState({ autoRate: 4 })
  await playUntil(() => momentOf(run).position.stage === 'request')
  const { frame, transition, beat } = momentOf(run)
  run.player.pause()
  expect(transition).toBeLessThan(1)
  expect(momentOf(run)).toMatchObject({ position: { stage: 'request' }, transition: 1, beat })
  expect(momentOf(run).frame).toBe(frame)
})

test.for([true, false])('an edit during a hold is shown at once (playing: %s)', async (playing) => {
  const run = await open(FRESH_SCENARIO)
  await playUntil(() => momentOf(run).transition < 1)
  if (!playing) run.player.pause()
  const { lastEventAt, eventCountAtTime: skip } = momentOf(run).frame
  const script = [{ at: lastEventAt, skip, act: { kind: 'Crash', server: serverId(1) } }] as const
  void run.load({ ...FRESH_SCENARIO, script }, { kind: 'time', at: lastEventAt, eventCountAtTime: skip + 1 })
  await respond()
  expect(momentOf(run).frame.servers[0]?.state).toBe('down')
  expect(momentOf(run)).toMatchObject({ now: lastEventAt, transition: playing ? 0 : 1 })
})

test('a moment that outlives its records can still be read', async () => {
  const run = await open({ ...FRESH_SCENARIO, view: { ...FRESH_SCENARIO.view, at: millis(300) } }, false)
  const moment = momentOf(run)
  const facts = listRecentFacts(moment, Infinity)
  expect(facts).not.toEqual([])
  void run.open({ ...FRESH_SCENARIO, seed: 99 })
  await respond()
  expect(listRecentFacts(moment, Infinity)).toEqual(facts)
})

test('the position while playback waits for an event does not include that event', async () => {
  const run = await open(libraryScenario('figure-7'))
  run.state.setState({ autoRate: 4 })
  await playUntil(() => run.player.now === momentOf(run).frame.nextEventAt)
  const { frame } = momentOf(run)
  void run.player.seek(toRunPosition(run.player.currentPosition(frame)))
  await respond()
  expect(momentOf(run).frame.eventCount).toBe(frame.eventCount)
})

test.for([
  [Infinity, 7000, 11_000],
  [1000, 900, 1300],
] as const)('playing to a position within %f ms pauses exactly there', async ([maxMs, least, most]) => {
  const run = await open(FRESH_SCENARIO, false)
  void run.player.playTo({ kind: 'time', at: millis(190) }, { maxMs })
  let elapsedMs = 0
  await playUntil(() => {
    elapsedMs += 16
    return !run.state.getState().playing
  })
  expect(momentOf(run)).toMatchObject({ now: millis(190), transition: 1 })
  expect(elapsedMs).toBeGreaterThan(least)
  expect(elapsedMs).toBeLessThan(most)
})

test('a violation is seen happening before playback pauses at it', async () => {
  const run = await open(libraryScenario('lost-vote'))
  run.state.setState({ autoRate: 8 })
  const transitions: number[] = []
  await playUntil(() => {
    if (momentOf(run).frame.violation !== null) transitions.push(momentOf(run).transition)
    if (momentOf(run).frame.end === null) run.player.play()
    return !run.state.getState().playing
  })
  expect(transitions[0]).toBeLessThan(0.5)
  expect(transitions.at(-1)).toBe(1)
})

test('a shared clock holds for the beats of either run', async () => {
  const crash = (ms: number, server: number) =>
    ({ at: millis(ms), skip: 0, act: { kind: 'Crash', server: serverId(server) } }) as const
  const original = await open({ ...FRESH_SCENARIO, script: [crash(400, 1)] })
  const variant = await open({ ...FRESH_SCENARIO, script: [crash(300, 2)] })
  variant.player.follow(original.player)
  original.state.setState({ autoRate: 2 })
  const heldAt = [new Set<Micros>(), new Set<Micros>()]
  let frames = 0
  await playUntil(() => {
    for (const [i, { frame, transition }] of [momentOf(original), momentOf(variant)].entries())
      if (transition > 0.4 && transition < 0.6) heldAt[i]?.add(frame.lastEventAt)
    frames++
    return original.player.now > millis(410)
  })
  const [first = [], second = []] = heldAt.map((times) => [...times])
  expect([first.at(-1), second.at(-1)]).toEqual([millis(400), millis(300)])
  expect(first.slice(0, -1)).toEqual(second.slice(0, -1))
  // The election that both runs share is held once.
  expect(32 * frames).toBeLessThan(original.player.getViewingTime() + 2500)
})
