// @module-tag long/stages

import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { canServerReachQuorum } from '#analysis/queries/cluster.ts'
import type { Level } from '#analysis/story/beat.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { formatClaim } from '#content/narration/facts/claim.ts'
import { isRuleId } from '#content/reasons/reasons.ts'
import { micros, millis } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED, splitByTestSize } from '#core/base/testing/test-size.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { ELECT_S1, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { TRACE } from '#engine/client/run/capabilities.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { chooseCaption } from './caption-text.ts'
import { chooseReason } from './choose-reason.ts'
import { toAnswer } from './explain-caption.ts'
import { describeClusterStatus } from './status/cluster-status.ts'
import { toCaptionSubject } from './subject/caption-subject.ts'
import { createRandomRun, SCRIPTED_RUNS } from './testing/fault-runs.ts'
import { loadReportedRun } from './testing/reported-runs.ts'
import { createEventfulRun } from './testing/stages/stage-situations.ts'

const RUN_COUNT = byTestSize({ full: 10, long: 200 })

/** Returns the caption and the reason of each beat, and of the statuses in which the run ends. */
function explainRun(scenario: Scenario, level: Level = 'detail') {
  const playback = new HeadlessPlayback(scenario, { level })
  const at = micros((scenario.script.at(-1)?.at ?? 0) + millis(400))
  const last = playback.frameAt({ kind: 'time', at })
  const beats = playback.schedule.beats.filter((beat) => beat.position.at <= at).slice(0, 150)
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
    reason: chooseReason(subject, caption, frame),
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
  'membership.catchUp': (server, frame) => isLeader(server, frame) && frame.settings.catchUp,
  'leader.heartbeat': isLeader,
  'leader.send': isLeader,
}

/** Lists the captions, of stepping and of Auto speed, that get no reason, or a rule that had no part in them. */
const listPoorReasons = (scenario: Scenario): string[] =>
  [...explainRun(scenario), ...explainRun(scenario, 'main')].flatMap(({ text, reason, frame, evaluated }) => {
    const isDue = (rule: RuleId) =>
      evaluated.includes(rule) || frame.servers.some((server) => RULES_OF_STATES[rule]?.(server, frame))
    return reason !== null && (!isRuleId(reason) || isDue(reason)) ? [] : `${reason}: ${text}`
  })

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
      expect(listPoorReasons({ ...FRESH_SCENARIO, ...setup })).toEqual([])
  },
)

test('so does each of the scripted runs', { tags: 'slow' }, () => {
  const setups = Object.values(SCRIPTED_RUNS)
  expect(setups.flatMap((setup) => listPoorReasons({ ...FRESH_SCENARIO, ...setup }))).toEqual([])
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
