// @module-tag long/stages

// An action applies to what is on screen.

import { range } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { type Intervention, isSameMessageId, type ScriptItem } from '#core/simulation/model/script.ts'
import { crash, ELECT_S1, put, restart, shortRun, timeOut } from '#core/simulation/testing/short-scripts.ts'
import { World } from '#core/simulation/world.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { getFrameAfterStage } from '#engine/client/playback/partial-frame.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { buildSimulatedServerViewModel } from '#engine/worker/frame.ts'
import { createDeposedLeaderRun } from '#narrator/testing/deposed-leader.ts'
import { dropInvalidActs } from '#narrator/testing/fault-runs.ts'
import { loadReportedRun } from '#narrator/testing/reported-runs.ts'
import { createEventfulRun } from '#narrator/testing/stages/stage-situations.ts'
import { Stepper } from '#narrator/testing/stepper.ts'
import { crashOrRestartServer, crashServerAndDropMessages } from './cluster.ts'
import { addIntervention, undoEdit } from './edit.ts'

stubAnimationFrames()

const S1 = serverId(1)
const momentOf = ({ run }: Stepper): PlaybackMoment => run.player.getMoment() ?? expect.unreachable()
const scriptOf = ({ run }: Stepper) => run.state.getState().scenario.script
const listKinds = (script: readonly ScriptItem[]) => script.map(({ act }) => act.kind)

/** Plays until a condition holds. */
async function playUntil(stepper: Stepper, isDone: (moment: PlaybackMoment) => boolean): Promise<void> {
  const { player } = stepper.run
  player.play()
  for (let count = 0; !isDone(momentOf(stepper)); count++) {
    if (count > 2000) expect.unreachable('It never happens.')
    player.tick(100)
    await new Promise((resolve) => setImmediate(resolve))
  }
}

describe('while three entries are drawn on their way to S1', () => {
  const open = async () => Stepper.open(await loadReportedRun('entries-arriving'))

  test.for(['paused', 'playing'])(
    'a crash of S1 comes first, and Undo restores the view (%s)',
    async (mode) => {
      const stepper = await open()
      const before = await stepper.look()
      if (mode === 'playing') stepper.run.player.play()
      crashOrRestartServer(stepper.run, S1)
      const { moment, claims } = await stepper.look()
      expect(moment.frame.servers[0]).toMatchObject({ state: 'down', lastIndex: 0 })
      expect(claims[0]?.id).toBe('isDown')

      undoEdit(stepper.run)
      const after = await stepper.look()
      expect(after.claims).toEqual(before.claims)
      expect(after.moment.frame.servers).toEqual(before.moment.frame.servers)
    },
  )

  test('the message is in flight and can be dropped, and S1’s timer has not been reset', async () => {
    const stepper = await open()
    const { frame, request, now } = momentOf(stepper)
    expect(frame.inFlightMessages).toContain(request)
    expect(frame.servers[0]?.electionSetAt).toBeLessThan(now)
    addIntervention(stepper.run, { kind: 'Drop', message: request?.id ?? expect.unreachable() })
    const { moment } = await stepper.look()
    expect(moment.frame.lastEvent?.facts).toMatchObject([{ kind: 'MessageLost', why: 'Dropped' }])
    expect(moment.frame.servers[0]).toMatchObject({
      lastIndex: 0,
      electionDue: frame.servers[0]?.electionDue,
    })
  })

  test('S1 has no reply to drop when it crashes', async () => {
    const stepper = await open()
    const count = scriptOf(stepper).length
    crashServerAndDropMessages(stepper.run, S1)
    expect(listKinds(scriptOf(stepper).slice(count))).toEqual(['Crash'])
  })

  test('a crash of another server comes after the arrival', async () => {
    const stepper = await open()
    crashOrRestartServer(stepper.run, 2)
    expect((await stepper.look()).moment.frame.servers[0]?.lastIndex).toBe(3)
  })

  test('a step at that moment survives a crash of S1', async () => {
    const scenario = await loadReportedRun('entries-arriving')
    const { at, skip } = scenario.view
    const step = { at, skip, text: 'Look.', targets: [], shows: [], question: null, notes: '' }
    const stepper = await Stepper.open({ ...scenario, steps: [step] })
    crashOrRestartServer(stepper.run, S1)
    expect(stepper.run.state.getState().scenario.steps).toEqual([
      { ...step, skip: scriptOf(stepper).at(-1)?.skip },
    ])
  })

  test.for([
    ['Crash', ['Crash', 'Deliver']],
    ['Drop', ['Drop']],
  ] as const)('if the user has delivered the message early, a %s leaves %j', async ([kind, kinds]) => {
    const stepper = await open()
    const { request, now } = momentOf(stepper)
    const message = request?.id ?? expect.unreachable()
    const count = scriptOf(stepper).length
    await stepper.run.player.seek({ kind: 'time', at: millis(Math.floor(now / 1000) - 2) })
    stepper.run.player.play()
    addIntervention(stepper.run, { kind: 'Deliver', message })
    expect((await stepper.look()).moment.position.stage).toBe('request')
    addIntervention(stepper.run, kind === 'Drop' ? { kind, message } : { kind, server: S1 })
    expect((await stepper.look()).moment.frame.servers[0]?.lastIndex).toBe(0)
    expect(listKinds(scriptOf(stepper).slice(count))).toEqual(kinds)
  })
})

test('a server that is seen to take the request’s term is also seen to store its entries before it crashes', async () => {
  const setup = shortRun({}, ELECT_S1, [50, crash(3), timeOut(2)], [100, put(2)], [150, restart(3)])
  const stepper = await Stepper.open(setup)
  stepper.run.player.start()
  await playUntil(stepper, ({ position }) => position.stage === 'request')
  expect(momentOf(stepper).frame.servers[2]).toMatchObject({ currentTerm: 2, lastIndex: 0 })
  crashOrRestartServer(stepper.run, 3)
  await playUntil(stepper, ({ frame }) => frame.servers[2]?.lastIndex === 1)
  expect(momentOf(stepper).frame.servers[2]?.state).toBe('up')
  await playUntil(stepper, ({ frame }) => frame.servers[2]?.state === 'down')
  stepper.run.close()
})

const summarize = ({
  state,
  role,
  currentTerm,
  votedFor,
  lastIndex,
  commitIndex,
  electionDue,
}: ServerViewModel) => ({
  state,
  role,
  currentTerm,
  votedFor,
  lastIndex,
  commitIndex,
  electionDue,
})

/** Simulates a scenario afresh up to a place, and returns the servers and the messages in flight there. */
function simulate(scenario: Scenario, { at, skip }: Pick<ScriptItem, 'at' | 'skip'>) {
  const world = new World(scenario)
  advanceWorldTo(world, at, skip)
  const window = { first: 1 as ServerViewModel['lastIndex'], columns: 1 }
  const servers = world.hosts.map((host) => summarize(buildSimulatedServerViewModel(host, world, [], window)))
  return { servers, flights: world.network.inFlight.all() }
}

/** Returns the frame at the end of a moment's animation. Auto speed may go on from there to the rest of the event. */
function finishAnimation({ frame, wholeFrame, position, schedule, transition }: PlaybackMoment) {
  if (transition === 1) return frame
  return getFrameAfterStage(wholeFrame, schedule.positionAt(schedule.viewingTimeOf(position)).stage)
}

/** Acts on a server or a message that is on screen, compares that with what the action meets, and undoes it. */
async function checkAction(stepper: Stepper, random: RandomSequence): Promise<void> {
  const { run } = stepper
  const before = await stepper.look()
  const { frame, position, request } = before.moment
  const earlier = run.state.getState().scenario
  if (frame.end !== null) return
  const drawn = [...frame.inFlightMessages, ...(position.stage === 'request' && request ? [request] : [])]
  const receiver = position.stage === undefined ? undefined : frame.lastEvent?.inputs?.[0]?.server
  // Half of the actions inside an event aim at that event's server or message.
  const isAimed = receiver !== undefined && random.below(2) === 0
  const flight = isAimed
    ? drawn.find((other) => other === request)
    : drawn[random.below(2 * drawn.length + 1)]
  const { id: server, state } = isAimed
    ? (frame.servers[receiver - 1] as ServerViewModel)
    : random.pick(frame.servers)
  const act: Intervention =
    flight && random.below(3) > 0
      ? { kind: random.pick(['Drop', 'Duplicate'] as const), message: flight.id }
      : { kind: state === 'down' ? 'Restart' : random.pick(['Crash', 'Pause', 'Isolate'] as const), server }

  addIntervention(run, act)
  const { scenario } = run.state.getState()
  expect(scenario.script.slice(0, -1)).toEqual(earlier.script.slice(0, frame.interventionCount))
  const met = simulate(scenario, scenario.script.at(-1) as ScriptItem)
  const shown = frame.servers.map(summarize)
  // The picture shows a decision at every stage but the request's, and there too if anything about the receiver has changed.
  const untouched = simulate(earlier, { at: frame.lastEventAt, skip: frame.eventCountAtTime - 1 }).servers
  const hasDecided = (id: number) =>
    id === receiver &&
    (position.stage !== 'request' ||
      shown[id - 1]?.currentTerm !== untouched[id - 1]?.currentTerm ||
      shown[id - 1]?.role !== untouched[id - 1]?.role)
  const where = `${act.kind} at ${JSON.stringify(position)}`
  if ('message' in act) {
    const isInFlight = met.flights.some(({ id }) => isSameMessageId(id, act.message))
    expect(isInFlight, where).toBe(!(flight === request && hasDecided(act.message.to)))
  } else if (!hasDecided(server)) expect(met.servers[server - 1], where).toEqual(shown[server - 1])
  // Nothing that was shown is taken back.
  for (const [i, { currentTerm, electionDue }] of shown.entries()) {
    expect(met.servers[i]?.currentTerm, where).toBeGreaterThanOrEqual(currentTerm)
    if (i + 1 !== receiver) expect(met.servers[i]?.electionDue, where).toBe(electionDue)
  }

  await stepper.look()
  undoEdit(run)
  const after = await stepper.look()
  expect(after.moment.frame.servers.map(summarize), where).toEqual(
    finishAnimation(before.moment).servers.map(summarize),
  )
  if (before.moment.phase === 'new') expect(after.claims, where).toEqual(before.claims)
}

const RUN_COUNT = byTestSize({ quick: 2, full: 8, long: 400 })

test.for(range((FUZZ_SEED - 1) * RUN_COUNT, FUZZ_SEED * RUN_COUNT))(
  'at the rests and at random moments of run %i, an action meets what was on screen',
  { tags: 'sized' },
  async (seed) => {
    const random = new RandomSequence(seed, RandomPurpose.Search, 0)
    const setup = seed % 2 === 0 ? createDeposedLeaderRun(3 + (seed % 3)) : createEventfulRun(seed)
    const stepper = await Stepper.open(dropInvalidActs({ ...FRESH_SCENARIO, ...setup }))
    const { player } = stepper.run
    for (let count = 0; count < 40 && (await stepper.press(1, 1)).length > 0; count++) {
      await checkAction(stepper, random)
      if (random.below(3) > 0) continue
      const rest = player.getBookmark() ?? expect.unreachable()
      await player.seek({
        schedule: player.schedule,
        viewingMs: player.getViewingTime() + random.below(4000),
      })
      await checkAction(stepper, random)
      await player.seek(rest)
    }
  },
)
