import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { replayEvent } from '#analysis/causes/causal-events.ts'
import { findEventCauses } from '#analysis/causes/event-causes.ts'
import { findStateCauses } from '#analysis/causes/state-causes.ts'
import {
  READ_AFTER_POWER_CUT,
  REJOIN_WITH_OLD_ACKNOWLEDGMENT,
  RETRIED_WRITE,
} from '#analysis/causes/testing/cases.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import { unsafeFuzzPlans } from '#core/check/testing/fuzz-plans.ts'
import { runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import type { FactKind } from '#core/simulation/model/facts.ts'
import type { Intervention, SimulationConfig } from '#core/simulation/model/script.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  cutLink,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  restartServer,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { DEFAULT_SETTINGS, type Settings } from '#core/simulation/model/settings.ts'
import {
  restartWithDataLoss,
  restartWithoutTail,
  stallDisk,
} from '#core/simulation/testing/intervention-builders.ts'
import { SCENARIO_LIBRARY } from '../library/library.ts'
import { formatEventSentenceAsText } from '../narration/sentence.ts'
import { captionCausalEvents } from './captions.ts'

type Script = readonly (readonly [ms: number, act: Intervention])[]

const PUT = clientRequest(1, buildPutCommand('x', '1'))

/** S1 leads three servers, and all of them have one command by 200 ms. */
const configure = (script: Script, settings: Partial<Settings> = {}): SimulationConfig => ({
  seed: 1,
  servers: 3,
  settings: { ...DEFAULT_SETTINGS, ...settings },
  initial: null,
  script: [
    scriptItemAtMs(1, expireElectionTimer(1)),
    scriptItemAtMs(100, PUT),
    ...script.map(([ms, act]) => scriptItemAtMs(ms, act)),
  ],
})

/** Asks "Why?" about the last event with a fact of the given kind, up to `ms`. */
function askWhy(setup: SimulationConfig, kind: FactKind, ms = 1500) {
  const history = createSafetyCheckedHistory(setup)
  let event = -1
  while (history.nextEventTime() <= millis(ms))
    if (replayEvent(history, history.world.eventCount)?.facts.some((fact) => fact.kind === kind))
      event = history.world.event
  return captionCausalEvents(findEventCauses(history, event))
}

const interventionTimes = (chain: ReturnType<typeof askWhy>) =>
  chain.filter(({ origin }) => origin === 'intervention').map(({ at }) => at / 1000)

test.for<FactKind>(['AppendRefused', 'AppendReplyIgnored'])(
  'a stuck follower’s %s leads to the late acknowledgment, the emptied disk and the delay',
  (kind) => {
    const chain = askWhy(REJOIN_WITH_OLD_ACKNOWLEDGMENT, kind, kind === 'AppendRefused' ? 1500 : 1460)
    expect(chain.slice(1).map(({ at }) => at / 1000)).toEqual([334, 290, 81])
  },
)

test('a stale read leads to the power cut', () => {
  expect(interventionTimes(askWhy(READ_AFTER_POWER_CUT, 'ClientAnswered', 2260))).toEqual([2200, 1461])
})

test('a stale read leads to the retry that brought back the old value', () => {
  const [, repeat, appended] = askWhy(RETRIED_WRITE, 'ClientAnswered', 961)
  expect(repeat?.sentences.map(formatEventSentenceAsText).join()).toMatch(/entry 18\b.*entry 2\b/)
  expect(appended?.sentences.map(formatEventSentenceAsText).join()).toMatch(/z←1.* 18\b/)
})

test('a snapshot that is sent again after a restart leads to the outage', () => {
  const { scenario } =
    SCENARIO_LIBRARY.find(({ id }) => id === 'long-absent-snapshot') ?? expect.unreachable()
  const crash = scenario.script.find(({ act }) => act.kind === 'Crash') ?? expect.unreachable()
  expect(interventionTimes(askWhy(scenario, 'SnapshotInstalled'))).toEqual([crash.at / 1000])
})

const PAUSE_S3: Intervention = { kind: 'Pause', server: serverId(3) }
const MISSES_TWO: Script = [
  [300, crashServer(3)],
  [310, PUT],
  [320, PUT],
  [600, restartServer(3)],
]

test.for<[string, FactKind, Script, number[], Partial<Settings>?]>([
  ['an emptied disk', 'AppendRefused', [[300, restartWithDataLoss(3, 'disk')]], [300]],
  ['a lost tail', 'AppendRefused', [[300, restartWithoutTail(3, 1)]], [300]],
  [
    'the loss, and not a later crash',
    'AppendRefused',
    [
      [300, restartWithDataLoss(3, 'disk')],
      [500, crashServer(3)],
      [510, restartServer(3)],
    ],
    [300],
  ],
  [
    'the crash during which entries were missed',
    'AppendRefused',
    [...MISSES_TWO, [601, expireElectionTimer(2)]],
    [300],
  ],
  [
    'the crash that made a snapshot necessary',
    'SnapshotSent',
    MISSES_TWO.slice(0, 3),
    [300],
    { snapshotAt: 2 },
  ],
  [
    'a crashed follower',
    'HeartbeatsSent',
    [
      [300, crashServer(2)],
      [305, crashServer(3)],
      [310, PUT],
    ],
    [305],
  ],
  ['a crash', 'MessageLost', [[300, crashServer(3)]], [300]],
  [
    'the faults that cost the quorum',
    'ClientTimedOut',
    [
      [300, crashServer(2)],
      [305, PAUSE_S3],
      [1200, PUT],
    ],
    [300, 305],
  ],
  [
    'a one-way cut and a stalled disk',
    'ClientTimedOut',
    [
      [1100, cutLink(2, 1)],
      [1105, stallDisk(3, 2000)],
      [1200, PUT],
    ],
    [1100, 1105],
  ],
  [
    'the isolation that raised a term',
    'AppendRefused',
    [
      [300, cutLink(1, 3)],
      [301, cutLink(3, 1)],
      [302, cutLink(3, 2)],
      [1400, { kind: 'Mend', from: serverId(1), to: serverId(3) }],
    ],
    [301],
  ],
  [
    'the isolation that left a log behind',
    'VoteRefused',
    [
      [300, isolateServer(3)],
      [310, PUT],
      [380, HEAL_NETWORK],
      [380, crashServer(1)],
      [381, expireElectionTimer(3)],
    ],
    [300],
  ],
  [
    'the disk that a voter lost',
    'BecameLeader',
    [
      [300, isolateServer(2)],
      [310, PUT],
      [400, crashServer(1)],
      [401, restartWithDataLoss(3, 'disk')],
      [402, HEAL_NETWORK],
      [403, expireElectionTimer(2)],
    ],
    [401],
  ],
])('names %s for %s', ([, kind, script, expected, settings]) => {
  expect(interventionTimes(askWhy(configure(script, settings), kind))).toEqual(
    expect.arrayContaining(expected),
  )
})

test('does not blame one follower’s crash for what happens at another', () => {
  const chain = askWhy(
    configure([
      [300, crashServer(3)],
      [310, PUT],
    ]),
    'CommitLearned',
  )
  expect(interventionTimes(chain)).toEqual([1])
})

test('in random runs, each state is traced to an earlier intervention or loss of the right kind', {
  tags: 'slow',
}, async () => {
  const ORIGINS: Readonly<Record<string, RegExp>> = {
    Down: /^Crash/,
    Paused: /^Pause$/,
    DiskStalled: /^StallDisk$/,
    LostEntry: /^(Crash|RestartWithout)/,
    ForgetfulVoter: /^(Crash|RestartWithout)/,
    MessageFault: /^(Delay|Duplicate|Drop|MessageLost)$/,
    Cut: /./,
  }
  const seen = new Set<string>()
  for (const plan of await fc.sample(unsafeFuzzPlans, { seed: 1, numRuns: byTestSize({ full: 30 }) })) {
    const history = createSafetyCheckedHistory(runFuzzPlan(plan, { mayBreak: true }).setup)
    for (let event = 0; event < 600; event += 7) {
      const executed = replayEvent(history, event)
      if (executed === null) break
      const { causes, next } = findStateCauses(history, executed)
      expect(next ?? -1).toBeLessThan(event)
      for (const { kind, origin } of causes.filter(
        ({ kind }) => kind !== 'Acknowledged' && kind !== 'RepeatedWrite',
      )) {
        seen.add(kind)
        const what = replayEvent(history, origin)?.trigger
        expect(origin).toBeLessThan(event)
        const loss = history.recording.facts.find(
          (record) => record.event === origin && record.fact.kind === 'MessageLost',
        )
        expect(
          what?.kind === 'Act' ? what.item.act.kind : (loss?.fact.kind ?? ''),
          `${kind}, seed ${plan.seed}`,
        ).toMatch(ORIGINS[kind] as RegExp)
      }
    }
  }
  expect(seen.size).toBeGreaterThanOrEqual(3)
})
