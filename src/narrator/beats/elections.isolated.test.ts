// @module-tag long/stages

// Steps through elections. Each sentence must be true, the votes must add up, and each step-down must have a cause.

import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { type Claim, formatClaim } from '#content/narration/facts/claim.ts'
import { millis } from '#core/base/ids.ts'
import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { BUG_IDS } from '#core/bugs/bugs.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { isElectionStage } from '#core/scenario/stages.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import {
  type Act,
  change,
  crash,
  cut,
  restart,
  type Step,
  shortRun,
  slowLink,
  timeOut,
  transfer,
} from '#core/simulation/testing/short-scripts.ts'
import { stubAnimationFrames } from '#engine/client/run/testing/animation-frames.ts'
import { findStageRest } from '#engine/client/schedule/stage-rests.ts'
import { buildLogsScene } from '#ui/pictures/logs/scene/logs-scene.ts'
import { buildRingScene } from '#ui/pictures/ring/scene/ring-scene.ts'
import { loadReportedRun } from '../testing/reported-runs.ts'
import { listFalseStageClaims } from '../testing/stages/false-stage-claims.ts'
import { type WatchedEvent, watchEvents } from '../testing/stages/stage-oracle.ts'
import { listUntoldTerms } from '../testing/stages/term-changes.ts'
import { type SeenRest, Stepper } from '../testing/stepper.ts'
import { watchRun } from '../testing/watch-run.ts'

stubAnimationFrames()

const RUN_COUNT = byTestSize({ full: 27, long: 900 })

const listStages = (rests: readonly SeenRest[]) => rests.map(({ caption }) => caption?.stage)
const say = ({ claims }: SeenRest) => claims.map(formatClaim).join(' ')

test('a plain election has six stages, and the picture shows each change at its own', async () => {
  const rests = await stepAndCheck(FRESH_SCENARIO, 4)
  expect(listStages(rests)).toEqual(['timeOut', 'campaign', 'newTerm', 'vote', 'outcome', 'announce'])
  const [timeout, campaign, newTerm, vote] = rests.map(({ moment }) => moment.frame.servers)
  expect(timeout?.[2]).toMatchObject({ role: 'follower', currentTerm: 0, votedFor: null })
  expect(campaign?.[2]).toMatchObject({ role: 'candidate', currentTerm: 1, votedFor: 3 })
  expect(newTerm?.[3]).toMatchObject({ currentTerm: 1, votedFor: null })
  expect(vote?.[3]).toMatchObject({ votedFor: 3 })
})

test.for([
  ['older-last-term', /S3’s last entry is from term 2, and S1’s from term 1.*\n.*protects committed entry 1/],
  ['behind-candidate', /Length breaks the tie.*S5 cannot win term 2.*S5 learns of term 3 from S2/s],
  ['rival-yields', /S5’s heartbeat tells S2 who leads term 1. S2 abandons/],
  ['deposed-leader-votes', /steps down.\nS3 votes for S2/],
  ['high-term-returns', /S2 learns of term 5 from S3’s rejection/],
  ['pre-vote', /S3 hears from no leader, and times out.\nS3 asks if it could be elected. Its term/],
  ['nine-contested', /S2 cannot win term 3.*\nS7 cannot win term 3/],
] as const)('the reported run %s is told rule by rule', async ([name, expected]) => {
  expect((await stepAndCheck(await loadReportedRun(name))).map(say).join('\n')).toMatch(expected)
})

test('a voter is still in the term of its ballot when that is told', async () => {
  const rests = await stepAndCheck(await loadReportedRun('figure-8-by-hand'))
  const leads = rests.flatMap(({ caption, moment }) =>
    (caption?.stage === 'vote' ? caption.neighbors : []).flatMap(({ fact }) =>
      fact.kind === 'VoteRefused' && fact.why.kind === 'AlreadyVoted'
        ? (moment.frame.servers[fact.server - 1]?.currentTerm ?? 0) - fact.term
        : [],
    ),
  )
  expect(new Set(leads)).toEqual(new Set([0]))
})

test('the refusals of a second request are told with the votes that they rest on', async () => {
  const rests = await stepAndCheck(await loadReportedRun('rival-yields'))
  expect(rests.filter(({ caption }) => caption?.stage === 'vote').map(say)).toEqual([
    'S3 and S4 vote for S5. S1 votes for S2. Each refuses any other candidate in this term.',
  ])
})

test('a winner says whose lost vote it had to ask for again', async () => {
  const run = shortRun({}, [1, crash(3), cut(2, 1), timeOut(1)], [40, { kind: 'Heal' }])
  const rests = await stepAndCheck({ ...FRESH_SCENARIO, ...run })
  expect(rests.map(say).join('\n')).toMatch(/2 of 3. It had to ask S2 again.$/m)
})

test('Auto speed does not compare logs for a term that is decided', () => {
  const run = shortRun({ logs: ['1', '1', '11'] }, [1, slowLink(1, 3, 40), timeOut(1)])
  const ids = watchRun(run, { viewingMs: 30_000, stepMs: 1000 }).map(({ claims }) => claims[0]?.id)
  expect(ids).toContain('isLeader')
  expect(ids).not.toContain('lastTermsAreEqual')
})

test('a comparison marks the two last entries, and the votes after it have one card', async () => {
  const stepper = await Stepper.open({
    ...FRESH_SCENARIO,
    ...shortRun({ logs: ['111', '12', '12'] }, [1, timeOut(1)]),
  })
  const [, compare, vote] = (await stepper.press(1, 3)).map(({ moment, subject }) => {
    const options = { width: 745, height: 420, subject, isAtRest: true }
    return {
      cards: buildRingScene(moment, options).decisions,
      marks: buildLogsScene(moment, options).stageMarks,
    }
  })
  expect(compare).toMatchObject({
    cards: [],
    marks: [{ style: 'mismatch' }, { style: 'sent' }, { text: 'last term 1 < 2' }],
  })
  expect(vote?.cards).toHaveLength(1)
})

test('Auto speed gives only the first refusal over logs its stages', async () => {
  const samples = watchRun(await loadReportedRun('high-term-returns'), { stepMs: 1000 })
  const countCaptions = (id: Claim['id']) =>
    samples.filter(({ claims }, i) => claims[0]?.id === id && samples[i - 1]?.claims[0]?.id !== id).length
  expect([countCaptions('groupRefusedVote'), countCaptions('oneLogIsEmpty')]).toEqual([2, 1])
})

test('a step of version 1.4 still finds its rest in an election', async () => {
  const stepper = await Stepper.open({
    ...(await loadReportedRun('deposed-leader-votes')),
    view: FRESH_SCENARIO.view,
  })
  const rests = await stepper.press(1, 20)
  const findRest = (topic: string, stage: 'event' | 'stepDown') => {
    const { position } =
      rests.find(({ moment }) => moment.beat?.topic === topic)?.moment ?? expect.unreachable()
    return [
      findStageRest(stepper.run.player.steppingSchedule, { ...position, stage: undefined }, stage),
      position,
    ]
  }
  for (const [found, expected] of [findRest('voteGranted', 'event'), findRest('stepDown', 'stepDown')])
    expect(found).toEqual(expected)
})

/** Several votes that break a rule, a needless retry, a candidate with no peers, and a reply that rejects nothing. */
const UNUSUAL_SEEDS = [161, 185, 280, 299]

test.for([...new Set([...UNUSUAL_SEEDS, ...range((FUZZ_SEED - 1) * RUN_COUNT, FUZZ_SEED * RUN_COUNT)])])(
  'the elections of random run %i are told truly and completely',
  { tags: 'slow' },
  async (seed) => {
    const rests = await stepAndCheck(createContestedRun(seed), seed % 4 === 0 ? 1 : undefined)
    expect(rests.length).toBeGreaterThan(0)
  },
)

/** Returns a run of 1 to 9 servers with tight timeouts, one kind of trouble, and random interventions. */
function createContestedRun(seed: number): Scenario {
  const random = new RandomSequence(seed, RandomPurpose.Search, 0)
  const servers = 1 + (seed % 9)
  const pick = () => random.between(1, servers)
  const trouble = random.pick<Partial<Settings>>([
    { loss: 200_000 },
    { duplicate: 200_000, reorder: 300_000 },
    { preVote: true },
    { checkQuorum: true },
    { membership: 'joint' },
    { diskLatency: millis(8) },
    { [random.pick(BUG_IDS)]: true },
  ] as Partial<Settings>[])
  const steps = range(8).map((i): Step => {
    const [a, b] = [pick(), pick()]
    const choices: Act[][] = [
      [timeOut(a), timeOut(b)],
      [crash(a), restart(a)],
      [cut(a, b), { kind: 'Command', server: a, command: { kind: 'Put', key: 'x', value: `${i}` } }],
      [transfer(a, b)],
      [change([], [a]), timeOut(b)],
    ]
    return [200 + 45 * i, ...random.pick(choices)]
  })
  const settings = { ...FRESH_SCENARIO.settings, electionTimeoutMax: millis(180), ...trouble }
  const logs = range(servers).map(() => random.pick(['', '1', '11', '12']))
  return { ...FRESH_SCENARIO, ...shortRun({ servers, logs }, ...steps), settings, seed }
}

async function stepAndCheck(scenario: Scenario, selected?: number): Promise<SeenRest[]> {
  const stepper = await Stepper.open({ ...scenario, view: FRESH_SCENARIO.view }, selected)
  const rests = await stepper.press(1, 80)
  const events = watchEvents(scenario, rests.at(-1)?.moment.frame.eventCount ?? 0)
  const ofElections = rests.filter(({ caption }) => isElectionStage(caption?.stage))
  expect(listFalseStageClaims(scenario, ofElections, events)).toEqual([])
  expect(events.slice(0, -1).flatMap((_, event) => listUntold(event, events, rests))).toEqual([])
  expect(await listUntoldTerms(events, rests, stepper)).toEqual([])
  return rests
}

/** A vote that breaks a rule is told as that bug. */
const VOTE_IDS: readonly Claim['id'][] = [
  'voted',
  'groupVoted',
  'holdsVotes',
  'voteTwice',
  'voteWithoutComparing',
  'compareLengthOnly',
]

/** Lists the votes that a winner counts in an event but that were not told before, and a step-down without its cause. */
function listUntold(event: number, events: readonly WatchedEvent[], rests: readonly SeenRest[]): string[] {
  const { before, after, received } = events[event] as WatchedEvent
  const listClaims = (about: number) =>
    rests
      .filter(
        ({ caption, moment }) =>
          moment.frame.eventCount <= event + 1 && caption?.neighbors.some((record) => record.event === about),
      )
      .flatMap(({ claims }) => claims)
  const [old, now] = [before, after].map((servers) => received && servers[received.to - 1])
  if (!received || !old || !now) return []
  if (old.role === 'leader' && now.currentTerm > old.currentTerm && now.role !== 'leader') {
    const namesSender = listClaims(event).some(
      ({ values }) => (values.sender ?? values.leader) === received.from,
    )
    return namesSender ? [] : [`why S${now.id} steps down: ${listClaims(event).map(formatClaim)}`]
  }
  if (old.role !== 'candidate' || now.role !== 'leader') return []
  const counted = old.peers.filter(({ id, vote }) => vote === 'granted' || id === received.from)
  return counted.flatMap(({ id }) => {
    const votedIn = events.findIndex(
      ({ after }) => after[id - 1]?.currentTerm === now.currentTerm && after[id - 1]?.votedFor === now.id,
    )
    const isTold = listClaims(votedIn).some(
      ({ id: claimId, values }) =>
        VOTE_IDS.includes(claimId) && [values.voters ?? values.servers ?? values.server].flat().includes(id),
    )
    // A bug can make a winner count a vote that was never cast.
    return isTold || votedIn === -1 ? [] : `the vote of S${id}: ${listClaims(votedIn).map(formatClaim)}`
  })
}
