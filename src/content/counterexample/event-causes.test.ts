import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { replayEvent } from '#analysis/causes/causal-events.ts'
import { findEventCauses } from '#analysis/causes/event-causes.ts'
import { explainTimeout } from '#analysis/causes/timeouts.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import { safeFuzzPlans } from '#core/check/testing/fuzz-plans.ts'
import { runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import { SITE_PRESETS } from '#core/scenario/site-presets.ts'
import { HOLD_DELAY } from '#core/simulation/cluster/message-progress.ts'
import { SimulationHistory } from '#core/simulation/history/history.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { Intervention, SimulationConfig } from '#core/simulation/model/script.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  cutLink,
  dropNthMessage,
  expireElectionTimer,
  isolateServer,
  membershipChange,
  partitionNetwork,
  scriptItemAtMs,
  setClockRate,
} from '#core/simulation/model/script-builders.ts'
import { DEFAULT_SETTINGS, type Settings } from '#core/simulation/model/settings.ts'
import { changeSettingsIntervention, setDiskLatency } from '#core/simulation/testing/intervention-builders.ts'
import { formatSentenceForSnapshot } from '../narration/facts/testing/format-sentence.ts'
import { captionCausalEvents } from './captions.ts'

type Script = readonly (readonly [ms: number, act: Intervention])[]

const configure = (script: Script, settings: Partial<Settings> = {}, servers = 3): SimulationConfig => ({
  seed: 1,
  servers,
  settings: { ...DEFAULT_SETTINGS, ...settings },
  initial: null,
  script: script.map(([ms, act]) => scriptItemAtMs(ms, act)),
})

const simulate = (setup: SimulationConfig) => new SimulationHistory(setup, (world) => new RunChecker(world))

const isTimeout = (fact: Fact): boolean =>
  (fact.kind === 'BecameCandidate' && fact.why === 'TimedOut') ||
  (fact.kind === 'PreVoteStarted' && !fact.forced)

/** Returns the causes of the `nth` matching event in the first two seconds, or `null` if there is none. */
function findCauses(setup: SimulationConfig, matches = isTimeout, nth = 0) {
  const history = simulate(setup)
  history.goTo({ kind: 'time', at: millis(2000) })
  const record = history.recording.facts.filter(({ fact }) => matches(fact)).at(nth)
  if (record === undefined) return null
  return captionCausalEvents(findEventCauses(history, record.event)).map(({ event, sentences, origin }) => {
    const facts = replayEvent(history, event)?.facts ?? []
    const text = sentences.map((sentence) => formatSentenceForSnapshot(sentence, facts)).join('; ')
    return origin === undefined ? text : `[${origin}] ${text}`
  })
}

const S1 = serverId(1)
const S2 = serverId(2)
const ELECT_S1: Script = [[1, expireElectionTimer(1)]]
const PUT = [200, clientRequest(1, buildPutCommand('x', '1'))] as const
const SITES = [0, { kind: 'SetSites', ...SITE_PRESETS.threeZones.layout }] as const
const SLOW_LINK = { latencyMin: millis(400), latencyMax: millis(500), loss: 0, duplicate: 0, reorder: 0 }
/** S1's sixth message to S2 is a heartbeat, and its later ones follow at the heartbeat interval. */
const heartbeats = (act: (n: number) => Intervention): Script =>
  [0, 1, 2, 3, 4, 5].map((i) => [175 + 50 * i, act(5 + i)])

describe('the chain of an election timeout ends at the fault, without which there is no timeout', () => {
  test.for<[string, Script, Partial<Settings>]>([
    ['a slow disk', [[200, setDiskLatency(1, 1000)]], {}],
    ['a crash', [[300, crashServer(1)]], {}],
    ['a pause', [[300, { kind: 'Pause', server: S1 }]], {}],
    ['a cut link', [[300, cutLink(1, 2)]], {}],
    ['a partition', [[300, partitionNetwork([1], [2, 3])]], {}],
    ['a slow link', [[300, { kind: 'SetLink', from: S1, to: S2, settings: SLOW_LINK }]], {}],
    ['a crashed site', [SITES, [300, { kind: 'CrashSite', site: 'Zone A' }]], {}],
    ['a disconnected site', [SITES, [300, { kind: 'DisconnectSite', site: 'Zone A' }]], {}],
    [
      'a distant site',
      [SITES, [300, { kind: 'SetSiteLatency', site: 'Zone A', other: 'Zone B', latency: millis(400) }]],
      {},
    ],
    ['dropped heartbeats', heartbeats((n) => dropNthMessage(1, 2, n)), {}],
    [
      'held heartbeats',
      heartbeats((n) => ({ kind: 'Delay', message: { from: S1, to: S2, n, copy: 0 }, by: millis(900) })),
      {},
    ],
    ['a fast clock', [[300, setClockRate(2, 10_000)]], {}],
    ['a slow clock', [[300, setClockRate(1, 100)]], {}],
    [
      'a longer heartbeat interval',
      [[300, changeSettingsIntervention({ heartbeatInterval: millis(500) })]],
      {},
    ],
    ['removal from the cluster', [[300, membershipChange([], [2])]], {}],
    ['message loss', [], { loss: 600_000 }],
    ['slow disks everywhere', [], { diskLatency: millis(400) }],
    ['rare heartbeats', [], { heartbeatInterval: millis(400) }],
    ['a slow network', [], { latencyMin: millis(100), latencyMax: millis(200) }],
  ])('%s', ([, faults, settings]) => {
    const script = (extra: Script) => [...ELECT_S1, ...extra, PUT].sort(([a], [b]) => a - b)
    expect(findCauses(configure(script(faults), settings))).toMatchSnapshot()
    expect(findCauses(configure(script([])))).toBeNull()
  })
})

test('a heartbeat that has long been held is not blamed for a later timeout', () => {
  const hold: Intervention = { kind: 'Delay', message: { from: S1, to: S2, n: 2, copy: 0 }, by: HOLD_DELAY }
  const causes = findCauses(configure([...ELECT_S1, [30, hold], [900, cutLink(1, 2)]]))
  expect(causes?.filter((text) => text.startsWith('['))).toEqual([expect.stringMatching(/^\[.*Cut/)])
})

test('an earlier fault that was repaired, or a later one elsewhere, is not blamed', () => {
  const script: Script = [
    ...ELECT_S1,
    [100, cutLink(1, 2)],
    [110, { kind: 'Heal' }],
    [300, cutLink(1, 2)],
    [320, cutLink(3, 1)],
    [330, setDiskLatency(3, 500)],
  ]
  const history = simulate(configure(script))
  history.goTo({ kind: 'time', at: millis(1000) })
  const timeout = history.recording.facts.find(({ fact }) => isTimeout(fact))?.event ?? -1
  const interventions = captionCausalEvents(findEventCauses(history, timeout)).filter(
    ({ origin }) => origin !== undefined,
  )
  expect(interventions.map(({ at }) => at)).toEqual([millis(300)])
})

test.for<[string, Script, Partial<Settings>, (fact: Fact) => boolean]>([
  ['a candidate that cannot hear', [[0, cutLink(2, 1)], [0.5, cutLink(3, 1)], ...ELECT_S1], {}, isTimeout],
  ['a candidate that cannot send', [[0, cutLink(1, 2)], [0.5, cutLink(1, 3)], ...ELECT_S1], {}, isTimeout],
  ['a candidate with a cut each way', [[0, cutLink(1, 2)], [0.5, cutLink(3, 1)], ...ELECT_S1], {}, isTimeout],
  [
    'a leader that steps down because it cannot hear',
    [...ELECT_S1, [100, cutLink(2, 1)], [110, cutLink(3, 1)]],
    { checkQuorum: true },
    ({ kind }) => kind === 'SteppedDown',
  ],
])('the causes of the timeout of %s include both cuts', ([, script, settings, matches]) => {
  const setup = configure(script, settings)
  // The other servers must not time out first.
  const slowClocks = [2, 3].map((id) => scriptItemAtMs(0, setClockRate(id, 100)))
  const causes = findCauses({ ...setup, script: [...slowClocks, ...setup.script] }, matches)
  expect(causes?.filter((text) => /^\[intervention\].*LinkCut/.test(text))).toHaveLength(2)
})

const isElected = ({ kind }: Fact) => kind === 'BecameLeader'

test.for<[string, SimulationConfig, (fact: Fact) => boolean, number]>([
  ['the first election', configure([]), isElected, 0],
  ['a forced election', configure(ELECT_S1), isElected, 0],
  ['a split vote', configure([1, 2, 3].map((id) => [1, expireElectionTimer(id)])), isTimeout, 0],
  [
    'a repeated election of an isolated server',
    configure([...ELECT_S1, [100, isolateServer(2)]]),
    isTimeout,
    -1,
  ],
  [
    'a pre-vote of an isolated server',
    configure([...ELECT_S1, [100, isolateServer(2)]], { preVote: true }),
    isTimeout,
    -1,
  ],
  [
    'an election without a majority',
    configure([...ELECT_S1, [100, crashServer(1)], [110, crashServer(2)]]),
    isTimeout,
    -1,
  ],
  ['a vote for a candidate that crashes', configure([...ELECT_S1, [5, crashServer(1)]]), isTimeout, 0],
  [
    'a failed quorum check',
    configure([...ELECT_S1, [100, cutLink(2, 1)], [110, crashServer(3)]], { checkQuorum: true }),
    ({ kind }) => kind === 'SteppedDown',
    0,
  ],
  [
    'an event that a heartbeat caused',
    configure([...ELECT_S1, PUT]),
    ({ kind }) => kind === 'CommitLearned',
    -1,
  ],
])('the causes of %s', ([, setup, matches, nth]) => {
  expect(findCauses(setup, matches, nth)).toMatchSnapshot()
})

test('in random runs, every election timeout has a cause, and each cause agrees with the state', {
  tags: 'slow',
}, async () => {
  const seen = new Set<string>()
  for (const plan of await fc.sample(safeFuzzPlans, { seed: 27, numRuns: byTestSize({ full: 60 }) })) {
    const history = simulate(runFuzzPlan(plan).setup)
    history.seek(1500)
    const timeouts = history.recording.facts.filter(({ fact }) => isTimeout(fact))
    for (const { event } of timeouts.filter((_, i) => i % Math.ceil(timeouts.length / 8) === 0)) {
      const where = `seed ${plan.seed}, event ${event}`
      history.seek(event + 1)
      const explanation = history.lastEvent && explainTimeout(history, history.lastEvent)
      expect(explanation?.timeoutCauses.length, where).toBeGreaterThan(0)
      for (const timeoutCause of explanation?.timeoutCauses ?? []) {
        seen.add(timeoutCause.kind)
        expect(timeoutCause.event, where).toBeLessThan(event)
        history.seek(timeoutCause.kind === 'NoLeader' ? event : timeoutCause.event + 1)
        const { hosts, network } = history.world
        const host = (id: number) => hosts[id - 1]
        const holds = () => {
          switch (timeoutCause.kind) {
            case 'Cut':
              return network.isCut(timeoutCause.from, timeoutCause.to)
            case 'Disk':
              return host(timeoutCause.from)?.writing.heldMessages.some(
                ({ message }) => message.to === timeoutCause.to,
              )
            case 'RecipientDown':
              return host(timeoutCause.to)?.up === false || history.lastEvent?.trigger.kind === 'Act'
            case 'RecipientPaused':
              return host(timeoutCause.to)?.paused
            case 'Paused':
              return (
                host(timeoutCause.server)?.paused &&
                (timeoutCause.role === 'leader') === (host(timeoutCause.server)?.server.role === 'leader')
              )
            case 'Crashed':
            case 'SteppedDown':
              return host(timeoutCause.server)?.server.role !== 'leader'
            case 'NoLeader':
              return hosts.every(
                ({ server }) => server.role !== 'leader' || server.currentTerm < timeoutCause.term,
              )
            case 'InFlight':
              history.seek(event)
              return history.world.network.inFlight
                .all()
                .some(({ id }) => id.from === timeoutCause.from && id.to === timeoutCause.to)
            default:
              return true
          }
        }
        expect(holds(), `${where}: ${JSON.stringify(timeoutCause)}`).toBe(true)
      }
      const chain = captionCausalEvents(findEventCauses(history, event))
      expect(
        chain.slice(1).every((link) => link.event < event),
        where,
      ).toBe(true)
    }
  }
  expect(seen.size).toBeGreaterThanOrEqual(12)
})

test('a timeout under a leader that skips heartbeats is blamed on the first one that it skipped', () => {
  const history = simulate(configure(ELECT_S1, { skipHeartbeats: true }))
  history.goTo({ kind: 'time', at: millis(1000) })
  const eventOf = (matches: (fact: Fact) => boolean) =>
    history.recording.facts.find(({ fact }) => matches(fact))?.event ?? -1
  const [skip, timeout] = [
    eventOf(({ kind }) => kind === 'BugTriggered'),
    replayEvent(history, eventOf(isTimeout)),
  ]
  expect(timeout && explainTimeout(history, timeout)?.timeoutCauses).toEqual([
    { kind: 'SkippedHeartbeats', leader: S1, event: skip },
  ])
})
