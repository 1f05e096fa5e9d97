import { expect, test } from 'vitest'
import { type Micros, millis, serverId } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { Intervention } from '#core/simulation/script.ts'
import type { Settings } from '#core/simulation/settings.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { SimulationWorkerSession } from '../../worker/session.ts'
import { AutoSpeed } from './auto-speed.ts'

const FRAME_MS = 1000 / 60

interface Sample {
  readonly realMs: number
  readonly now: number
  readonly frame: Frame
}

/** Plays a scenario at Auto speed on a simulated 60 Hz display, until `isDone` or for a real minute. */
function play(scenario: Scenario, isDone: (sample: Sample) => boolean, from = 0): Sample[] {
  const session = new SimulationWorkerSession(() => 0)
  session.load({ scenario, epoch: 1 })
  const frameAt = (now: number, lastDelta: number) =>
    session.frame({
      position: { kind: 'time', at: Math.floor(now) as Micros, skip: null },
      window: { first: 'head', columns: 1 },
      lastDelta,
    })
  const speed = new AutoSpeed()
  let sample: Sample = { realMs: 0, now: from, frame: frameAt(from, 0) }
  const samples = [sample]
  while (!isDone(sample) && sample.realMs < 60_000) {
    const { realMs, frame } = sample
    const now = sample.now + speed.step(sample.now, FRAME_MS, frame)
    sample = {
      realMs: realMs + FRAME_MS,
      now,
      frame: now < frame.until ? frame : frameAt(now, frame.recordDelta.number),
    }
    samples.push(sample)
  }
  return samples
}

const hasLeader = ({ frame }: Sample) => frame.servers.some(({ role }) => role === 'leader')
const realDuration = (samples: readonly Sample[]) => samples.at(-1)?.realMs ?? Infinity

const scenarioWith = (settings: Partial<Settings>, ...acts: [ms: number, act: Intervention][]): Scenario => ({
  ...DEFAULT_SCENARIO,
  settings: { ...DEFAULT_SCENARIO.settings, ...settings },
  script: acts.map(([ms, act]) => ({ at: millis(ms), skip: 0, act })),
})

/** Returns how long each message of a kind was on screen, in real milliseconds. */
function timesOnScreen(samples: readonly Sample[], kind: string): number[] {
  const times = new Map<number, number>()
  for (const { frame } of samples)
    for (const { serial, message } of frame.inFlightMessages)
      if (message.kind === kind) times.set(serial, (times.get(serial) ?? 0) + FRAME_MS)
  return [...times.values()]
}

const PUT: Intervention = { kind: 'Command', server: null, command: { kind: 'Put', key: 'x', value: '1' } }

test.for([1, 2, 3, 4, 5, 6, 7, 8, 9])(
  'the first leader of %i servers appears in about five seconds',
  (servers) => {
    const durations = Array.from({ length: 100 }, (_, seed) =>
      realDuration(play({ ...DEFAULT_SCENARIO, servers, seed }, hasLeader)),
    )
    // Two servers need every vote, so a few seeds split the vote three times or more.
    const late = durations.filter((duration) => duration > 5000)
    expect(late.length).toBeLessThanOrEqual(servers === 2 ? 5 : 0)
    expect(Math.max(...durations)).toBeLessThan(8500)
  },
)

test.for([0.1, 1, 15, 40])(
  'votes and client requests cross in about a second at a latency of %f ms',
  (ms) => {
    const scenario = scenarioWith({ latencyMin: millis(0.8 * ms), latencyMax: millis(1.2 * ms) }, [600, PUT])
    const samples = play(scenario, ({ now }) => now > millis(1000))
    for (const kind of ['RequestVote', 'ClientRequest', 'ClientReply']) {
      const [first] = timesOnScreen(samples, kind)
      expect(first, kind).toBeGreaterThan(650)
      expect(first, kind).toBeLessThan(1500)
    }
  },
)

test('the rate falls gradually before an election and rises gradually after it', () => {
  const samples = play(DEFAULT_SCENARIO, ({ now }) => now > millis(600))
  const steps = samples.slice(1).map(({ now }, i) => now - (samples[i]?.now ?? 0))
  const ratios = steps.slice(1).map((step, i) => step / (steps[i] ?? 1))
  expect(Math.max(...ratios)).toBeLessThan(1.3)
  expect(Math.min(...ratios)).toBeGreaterThan(0.65)
})

const [s1, s3] = [serverId(1), serverId(3)]
const slowLink = { ...DEFAULT_SCENARIO.settings, latencyMin: millis(5000), latencyMax: millis(5000) }

test.for([
  ['heartbeats', scenarioWith({}), 6],
  [
    'a follower whose replies are cut',
    scenarioWith({}, [300, { kind: 'Cut', from: s1, to: s3 }], [310, PUT]),
    7,
  ],
  [
    'a crashed follower that lacks an entry',
    scenarioWith({}, [300, { kind: 'Crash', server: s1 }], [310, PUT]),
    7,
  ],
  ['an isolated candidate', scenarioWith({}, [300, { kind: 'Isolate', server: s1 }]), 20],
  [
    'a very slow link',
    scenarioWith({}, [300, { kind: 'SetLink', from: s3, to: s1, settings: slowLink }]),
    30,
  ],
  ['a constant workload', scenarioWith({ clientRate: 100 }), 45],
] as const)('a simulated second passes despite %s', ([, scenario, seconds]) => {
  const samples = play(scenario, ({ now }) => now > millis(1500), millis(500))
  expect(realDuration(samples)).toBeLessThan(1000 * seconds)
})

test('a message that is held for a long time neither stalls playback nor hurries the others', () => {
  const sent = play(DEFAULT_SCENARIO, ({ frame }) => frame.inFlightCount > 0).at(-1)
  const message = sent?.frame.inFlightMessages[0]?.name
  if (sent === undefined || message === undefined) throw new Error('no message was sent')
  const held = scenarioWith({}, [sent.now / 1000 + 1, { kind: 'Delay', message, by: millis(2000) }])
  const samples = play(held, ({ now }) => now > millis(2500))
  expect(Math.min(...timesOnScreen(samples, 'RequestVote'))).toBeGreaterThan(600)
  expect(realDuration(samples)).toBeLessThan(28_000)
})
