// @module-tag long/stages

import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { RETRIED_WRITE } from '#analysis/causes/testing/cases.ts'
import { canServerReachQuorum } from '#analysis/queries/cluster.ts'
import type { Level } from '#analysis/story/beat.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { type ClaimId, formatClaim, stateClaim } from '#content/narration/facts/claim.ts'
import type { ReasonId } from '#content/reasons/reason-ids.ts'
import { isRuleId } from '#content/reasons/reasons.ts'
import { micros, millis } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED, splitByTestSize } from '#core/base/testing/test-size.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import {
  crash,
  cut,
  ELECT_S1,
  put,
  restart,
  restore,
  type Step,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { TRACE } from '#engine/client/run/capabilities.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { frameOfRun } from '#engine/worker/testing/examples.ts'
import { chooseCaption } from './caption-text.ts'
import { chooseReason } from './choose-reason.ts'
import { explainCaption, toAnswer } from './explain-caption.ts'
import { describeClusterStatus } from './status/cluster-status.ts'
import { type CaptionSubject, toCaptionSubject } from './subject/caption-subject.ts'
import { createRandomRun, SCRIPTED_RUNS } from './testing/fault-runs.ts'
import { getPlayedRun } from './testing/played-runs.ts'
import { loadReportedRun } from './testing/reported-runs.ts'
import { createEventfulRun } from './testing/stages/stage-situations.ts'

const RUN_COUNT = byTestSize({ full: 5, long: 200 })

/** Returns the caption and the reason of each beat, and of the statuses in which the run ends. */
function explainRun(scenario: SimulationConfig, level: Level = 'detail') {
  const { playback, beats: allBeats } = getPlayedRun(scenario, level)
  const at = micros((scenario.script.at(-1)?.at ?? 0) + millis(400))
  const last = playback.frameAt({ kind: 'time', at })
  const beats = allBeats.filter((beat) => beat.position.at <= at).slice(0, 150)
  const rests = beats.map((beat) => {
    const moment = playback.momentAt(beat.viewingMs)
    const subject = toCaptionSubject(beat, moment)
    const evaluated = beat.changes
      .flatMap(({ eventCount }) => playback.frameAt({ kind: 'events', eventCount }).lastEvent?.inputs ?? [])
      .flatMap(({ evaluations }) => evaluations.map(({ rule }) => rule))
    return { subject, caption: chooseCaption(subject, moment), frame: moment.frame, evaluated }
  })
  const { subject } = rests.at(-1) as (typeof rests)[number]
  const statuses = describeClusterStatus(last).map(({ claims }) => ({
    subject,
    caption: { claims, isStatus: true as const },
    frame: last,
    evaluated: [] as RuleId[],
  }))
  return [...rests, ...statuses].map(({ subject, caption, frame, evaluated }) => ({
    text: caption.claims.map(formatClaim).join(' '),
    ids: caption.claims.map(({ id }) => id),
    isStatus: caption.isStatus === true,
    reason: chooseReason(subject, caption, { frame, facts: playback.records.facts }),
    frame,
    evaluated,
  }))
}

type StateCheck = (server: ServerViewModel, frame: Frame) => boolean

const isLeader: StateCheck = ({ role }) => role === 'leader'

/** The rules that can explain a state, each with the server that it holds back or keeps busy there. */
const RULES_OF_STATES: Partial<Record<RuleId, StateCheck>> = {
  'candidate.majority': ({ role }) => role === 'candidate',
  'leader.commit': (server, frame) =>
    isLeader(server, frame) && server.lastIndex > server.commitIndex && !canServerReachQuorum(frame, server),
  'leader.ownTerm': ({ role, lastIndex, commitIndex, lastTerm, currentTerm }) =>
    role === 'leader' && lastIndex > commitIndex && lastTerm < currentTerm,
  'membership.oneChange': ({ role, members, commitIndex }) =>
    role === 'leader' && members.index > commitIndex,
  'membership.ownEntry': ({ role, lastTerm, currentTerm }) => role === 'leader' && lastTerm < currentTerm,
  'membership.catchUp': (server, frame) => isLeader(server, frame) && frame.settings.catchUp,
  'leader.heartbeat': isLeader,
  'leader.send': isLeader,
}

/** Lists the captions, of stepping and of Auto speed, that get no reason, or a rule that had no part in them. */
const listPoorReasons = (scenario: SimulationConfig): string[] =>
  [...explainRun(scenario), ...explainRun(scenario, 'main')].flatMap(
    ({ text, ids, reason, frame, evaluated }) => {
      // A change of settings is explained by the rule that it switches.
      const isDue = (rule: RuleId) =>
        ids[0] === 'settingsChanged' ||
        evaluated.includes(rule) ||
        frame.servers.some((server) => RULES_OF_STATES[rule]?.(server, frame))
      return reason !== null && (!isRuleId(reason) || isDue(reason)) ? [] : `${reason}: ${text}`
    },
  )

test.for(splitByTestSize(SCENARIO_LIBRARY, 20))(
  'each caption of $id gets a situation, or a rule that was evaluated in its beat or that blocks it',
  { tags: 'sized' },
  ({ scenario }) => {
    expect(listPoorReasons(scenario)).toEqual([])
  },
)

test.for(range((FUZZ_SEED - 1) * RUN_COUNT, FUZZ_SEED * RUN_COUNT))(
  'so does each of the random runs %i',
  { tags: 'slow' },
  (seed) => {
    for (const setup of [createRandomRun(seed), createEventfulRun(seed)])
      expect(listPoorReasons(setup)).toEqual([])
  },
)

test('so does each of the scripted runs', { tags: 'slow' }, () => {
  const setups = Object.values(SCRIPTED_RUNS)
  expect(setups.flatMap(listPoorReasons)).toEqual([])
})

/** A situation, a sentence that it gets, and the reason that answers a reader of that sentence. */
type Example = readonly [keyof typeof SCRIPTED_RUNS, ClaimId, ReasonId]

const explainScriptedRun = (name: Example[0]) => explainRun(SCRIPTED_RUNS[name])

test.for<Example>([
  ['a command that was lost long ago', 'commandWasLost', 'lostWrite'],
  ['a command that was lost long ago', 'rivalStillLeads', 'twoLeaders'],
  ['a command that was lost long ago', 'appendsWithoutMajority', 'minorityWrite'],
  ['a command that was lost long ago', 'isConnected', 'healing'],
  ['a commit that no running server knows of', 'candidateLacksMajority', 'futileCampaign'],
  ['one cut link with CheckQuorum', 'lacksVotes', 'candidate.majority'],
  ['an entry from an earlier term', 'candidateIsUpToDate', 'requestVote.upToDate'],
  ['a commit that the new leader missed', 'commitIsUnknown', 'unknownCommit'],
  ['a removed server', 'wasLeftOut', 'removedServer'],
  ['no fault', 'learnsTermFromRequest', 'server.higherTerm'],
  ['a follower that misses a command', 'clientSent', 'request'],
  ['a follower that is down', 'isDown', 'crash'],
  ['a paused leader', 'isPaused', 'pause'],
  ['one cut link', 'linkIsCutBothWays', 'partition'],
  ['a slow follower', 'linkChanged', 'unreliableMessages'],
  ['a stalled disk', 'diskIsStalled', 'slowDisk'],
  ['a missed command and a lost disk', 'lostDisk', 'lostDisk'],
  ['a slow clock', 'clockRate', 'clock'],
  ['a little loss', 'settingsChanged', 'settings'],
  ['slow disks', 'termIsSplit', 'splitVote'],
  ['a workload', 'appendedCommand', 'loggedRead'],
])('with %s, the beat that says %s is explained by %s', ([name, id, reason]) => {
  const beat = explainScriptedRun(name).find(({ ids, isStatus }) => !isStatus && ids.includes(id))
  expect(beat?.reason).toBe(reason)
})

test.for<Example>([
  ['a second change while the first cannot be committed', 'mustPostponeChange', 'membership.oneChange'],
  ['a commit without a reply', 'retryWouldDuplicate', 'duplicate'],
  ['a lost command', 'lostWithoutReply', 'lostWrite'],
  ['two leaders without a majority', 'rivalsWithoutMajority', 'twoLeaders'],
  ['a commit that the new leader missed', 'commitIsUnknown', 'unknownCommit'],
  ['an entry from an earlier term', 'cannotCommitYet', 'leader.ownTerm'],
  ['a stray entry', 'strayCommands', 'strayEntries'],
  ['a new server that is down', 'awaitsNewServers', 'membership.catchUp'],
  ['a workload', 'workload', 'request'],
  ['harmless faults', 'cannotHear', 'partition'],
  ['a slow clock', 'clockIsSlow', 'clock'],
  ['a fast clock', 'electionsRepeat', 'timing'],
  ['stalled disks on a majority', 'disksHaveStalled', 'slowDisk'],
  ['a leader that hears nobody', 'leadsOneWay', 'noMajority'],
  ['an even split', 'leadsWithoutMajority', 'noMajority'],
  ['a server that hears nobody', 'noLeader', 'noLeader'],
  ['a paused leader without a successor', 'leaderIsPaused', 'pause'],
  ['a command to a crashed server', 'undelivered', 'noReply'],
  ['a follower that is down', 'serversStopped', 'absentMinority'],
  ['a little loss', 'networkLoses', 'unreliableMessages'],
  ['one cut link with CheckQuorum', 'termKeepsRising', 'futileCampaign'],
  ['no fault', 'heartbeatsResetTimers', 'leader.heartbeat'],
  ['one server', 'leads', 'replication'],
])('with %s, the last status that says %s is explained by %s', ([name, id, reason]) => {
  const status = explainScriptedRun(name).findLast(({ ids, isStatus }) => isStatus && ids.includes(id))
  expect(status?.reason).toBe(reason)
})

test('a comparison of logs is explained by what decided it', () => {
  const explainComparison = (...steps: Step[]) =>
    explainRun({ ...FRESH_SCENARIO, ...shortRun({}, ELECT_S1, ...steps) }).find(({ ids }) =>
      ids.some((id) => id === 'lengthDecides' || id === 'laterTermDecides'),
    )?.reason
  const missSecondEntry: Step[] = [
    [50, put()],
    [100, crash(3), put()],
  ]
  expect(explainComparison(...missSecondEntry, [150, crash(1), restart(3), timeOut(3)])).toBe('longerLog')
  // S1 keeps two entries of term 1, and S3 gets one of term 2.
  const diverge: Step[] = [
    [50, cut(1, 2), cut(1, 3), put(), put()],
    [65, crash(1), timeOut(2)],
    [100, put(2)],
  ]
  const rejoin: Step = [150, crash(2), restore(1, 3), restart(1), timeOut(1)]
  expect(explainComparison(...diverge, rejoin)).toBe('laterTerm')
})

test('each stage of a partition and its repair has its own reason', async () => {
  const rests = explainRun(await loadReportedRun('minority-while-playing'))
  const reasonAt = (pattern: RegExp) => rests.find(({ text }) => pattern.test(text))?.reason
  expect(reasonAt(/appends .* but cannot commit/)).toBe('minorityWrite')
  expect(reasonAt(/still acts as leader/)).toBe('twoLeaders')
  expect(reasonAt(/both have entry/)).toBe('appendEntries.prevLog')
  expect(reasonAt(/deletes it/)).toBe('appendEntries.truncate')
  expect(reasonAt(/is lost/)).toBe('lostWrite')
})

test('a crash that takes the majority is explained by that, and a later beat by its own rule', () => {
  const rests = explainRun({
    ...FRESH_SCENARIO,
    ...SCRIPTED_RUNS['a commit that no running server knows of'],
  })
  const reasonAt = (pattern: RegExp) => rests.find(({ text }) => pattern.test(text))?.reason
  expect(reasonAt(/have crashed. No leader possible/)).toBe('noMajority')
  expect(reasonAt(/succeeded. No leader possible/)).toBe('reply')
})

test('no leader for lack of servers is explained by that, even if the caption does not repeat it', () => {
  const explain = (...crashed: number[]) => {
    const frame = frameOfRun(shortRun({}, ELECT_S1, [50, ...crashed.map(crash)]), 60)
    const caption = { claims: [stateClaim('noLeader')], isStatus: true as const }
    return chooseReason({} as CaptionSubject, caption, { frame, facts: [] })
  }
  expect([explain(1), explain(1, 2)]).toEqual(['noLeader', 'noMajority'])
})

test('a reason says if its rule is broken, if another is, or if the servers’ rules are unknown', () => {
  const getFrame = (settings: object) =>
    new HeadlessPlayback({ ...FRESH_SCENARIO, ...shortRun({ settings }, ELECT_S1) }).frameAt({
      kind: 'time',
      at: millis(100),
    })
  const [correct, broken] = [getFrame({}), getFrame({ voteTwice: true })]
  expect(toAnswer('requestVote.votedFor', correct).caveat).toBeNull()
  expect(toAnswer('requestVote.votedFor', broken).caveat).toMatch(/breaks the rule \(Vote twice in a term\)/)
  expect(toAnswer('leader.commit', broken).caveat).toMatch(/guarantees may fail/)
  expect(toAnswer('leader.commit', correct, TRACE).caveat).toMatch(/other code/)
})

test('a run whose bug has been turned off is not said to have broken a rule', () => {
  const repair = { kind: 'Change', settings: { voteTwice: false } } as const
  const setup = shortRun({ settings: { voteTwice: true } }, ELECT_S1, [50, repair])
  const frame = new HeadlessPlayback({ ...FRESH_SCENARIO, ...setup }).frameAt({
    kind: 'time',
    at: millis(100),
  })
  expect(toAnswer('leader.commit', frame).caveat).toMatch(/was on earlier/)
})

test('an impossible reply is explained by the repeated write that it is blamed on, and not by how reads work', () => {
  const playback = new HeadlessPlayback({ ...FRESH_SCENARIO, ...RETRIED_WRITE })
  const { findings } = playback.frameAt({ kind: 'time', at: millis(1000) }).safety
  const { at, event } = findings.find(({ kind }) => kind === 'Linearizability') ?? expect.unreachable()
  const frame = playback.frameAt({ kind: 'events', eventCount: event + 1 })
  const moment = {
    ...playback.momentAt(playback.schedule.viewingTimeOf({ at, eventCount: event + 1 })),
    frame,
  }
  expect(explainCaption(moment)).toMatchObject({
    id: 'duplicate',
    blame: expect.stringContaining('applied twice'),
  })
})

test('a single event is explained by the rule about higher terms only if it brings one', () => {
  const script: Step[] = [
    [10, timeOut(1)],
    [10, timeOut(2)],
    [100, timeOut(1)],
    [150, put()],
    [200, timeOut(3)],
  ]
  const playback = new HeadlessPlayback({ ...FRESH_SCENARIO, ...shortRun({}, ...script) })
  const { eventCount: total } = playback.frameAt({ kind: 'time', at: millis(300) })
  const events = range(1, total + 1).map((eventCount) => {
    const frame = playback.frameAt({ kind: 'events', eventCount })
    const time = playback.schedule.viewingTimeOf({ at: frame.lastEventAt, eventCount })
    const kinds = frame.lastEvent?.facts.map(({ kind }) => kind) ?? []
    return {
      kinds,
      reason: explainCaption({ ...playback.momentAt(time), frame, beat: null, phase: 'event' })?.id,
    }
  })
  const withoutNewTerm = events.filter(({ kinds }) => !kinds.includes('TermAdopted'))
  expect(withoutNewTerm.filter(({ reason }) => reason === 'server.higherTerm')).toEqual([])
  expect(withoutNewTerm.find(({ kinds }) => kinds.includes('VoteDenied'))?.reason).toBe('candidate.majority')
})
