// @module-tag long/captions

// Watches runs with faults at Auto speed. Every sentence about the state of the cluster must be true, its advice must
// work, every change must be told, and elections that keep repeating must be explained.

import { greatest, pairs, range } from 'd3-array'
import { dequal } from 'dequal'
import { expect, test } from 'vitest'
import { type Claim, formatClaim } from '#content/narration/facts/claim.ts'
import type { StateClaimId } from '#content/narration/facts/state-claims.ts'
import { millis } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { currentConfiguration, type Server } from '#core/raft/model/server.ts'
import type { Intervention, SimulationConfig } from '#core/simulation/model/script.ts'
import { ClaimChecker } from './testing/claim-checker.ts'
import { createRandomRun, SCRIPTED_RUNS } from './testing/fault-runs.ts'
import { ADVICE_ORACLES } from './testing/oracles/advice.ts'
import { hasBugOrLostDisk, PREDICTIONS, STATE_ORACLES } from './testing/oracles/state.ts'
import { type StatedValues, StateEvidence } from './testing/state-evidence.ts'
import { type Change, listChanges } from './testing/story/changes.ts'
import {
  type ClusterState,
  canReachMajority,
  listClusterStates,
  type ServerState,
} from './testing/story/cluster-state.ts'
import { formatOmission, listOmissions, listUntoldChanges } from './testing/story/omissions.ts'
import { listReadings, type Reading } from './testing/story/reading-times.ts'
import { formatSequence, pressImpatiently } from './testing/story/sequences.ts'
import type { CaptionSample } from './testing/story/viewer.ts'
import { watchRun } from './testing/watch-run.ts'

const RUN_COUNT = byTestSize({ full: 40, long: 2000 })
const USER_COUNT = byTestSize({ full: 12, long: 300 })
/** A later event of a group can still rewrite its caption before that has been read. */
const HURRIED_CAPTIONS = { perTest: 3, share: 0.06 }
const DELAYING_ACTS: readonly Intervention['kind'][] = ['Change', 'SetLink', 'Delay', 'SetDisk', 'StallDisk']
const FAULTS: readonly Intervention['kind'][] = [
  'Crash',
  'Pause',
  'Cut',
  'Isolate',
  'Partition',
  'Change',
  'SetLink',
]
/** The stretch in which endless elections must be explained. The stages of one repair can interrupt that for 25 s. */
const ENDING_MS = 35_000
const PATTERNS: readonly Claim['id'][] = ['electionsRepeat', 'deposeEachOther']

test.for([
  ['one server', 10, 'leads isOwnMajority'],
  ['no fault', 15, 'leads heartbeatsResetTimers'],
  ['a removed server', 100, 'electionsRepeat wasLeftOut shutDownToSettle usePreVoteToSettle'],
  ['a follower that is down', 20, 'serversStopped majorityRemains'],
  ['a workload', 60, 'workload'],
  ['a workload that outruns the log', 110, 'keepsSendingSnapshots discardsEntriesTooSoon remediesToSettle'],
  ['a long catch-up under a workload', 100, 'stillCatchingUp workload'],
  ['a paused follower that misses many', 85, 'serversStopped lackEntries bringBackToCatchUp'],
  ['a missed command and a lost disk', 45, 'serversStopped logsDiffer'],
  ['a slow follower', 45, 'leads noReply stillCopying serversStopped lackCommands bringBackToCatchUp'],
  ['an isolated leader', 25, 'heartbeatsCut'],
  ['an isolated leader with many entries', 55, 'rivalsWithOneMajority uncommittedEntries healToRejoin'],
  ['a paused leader', 15, 'wasPaused'],
  ['two leaders without a majority', 30, 'rivalsWithoutMajority healAndRestart'],
  ['a leader that hears nobody', 20, 'leadsOneWay onlyReaches healToRejoin'],
  ['a candidate that reaches nobody', 45, 'noLeaderAndNoMajority onlyHears healAndRestart'],
  ['every server down', 20, 'everyServerDown noLeader tooFewUp restartForMajority'],
  ['too few servers and a cut', 40, 'noLeader tooFewUp restartAndHeal'],
  ['an even split', 25, 'leadsWithoutMajority keepTimingOut healForMajority'],
  ['a joint change without a new majority', 105, 'leadsWithoutJointMajority'],
  ['many stray entries', 65, 'strayEntries nextCommandReplaces'],
  ['a stray entry on a crashed server', 45, 'serversStopped uncommittedCommands bringBackAndSend'],
  ['a doomed entry on a crashed server', 75, 'serversStopped doomedCommands bringBackToCatchUp'],
  ['an entry from an earlier term', 40, 'cannotCommitYet needsOwnEntry nextCommandCommits'],
  ['a commit that the new leader missed', 50, 'commitIsUnknown needsOwnEntry nextCommandRevealsCommit'],
  ['a commit without a reply', 70, 'committedWithoutReply retryWouldDuplicate'],
  ['a lost command', 85, 'lostWithoutReply mustRetryLostCommand'],
  ['a command to a crashed server', 25, 'undelivered mustRetry'],
  ['the same with a bug', 25, 'noReply mayWaitOrRetry'],
  ['a patient client', 25, 'noReply keepsRetrying'],
  ['a held command', 25, 'undelivered messageIsHeld mustRetry'],
  ['a held reply', 50, 'committedWithoutReply messageIsHeld retryWouldDuplicate'],
  ['held vote requests', 25, 'leads messagesAreHeld'],
  ['a stalled disk', 60, 'heartbeatsAwaitedDisk strayCommands noReplyMayRetry nextCommandReplaces'],
  ['stalled disks on a majority', 35, 'commitAwaitsDisks disksHaveStalled'],
  ['one cut link', 60, 'deposeEachOther neitherHears restoreLinkToSettle'],
  ['a server that hears nobody', 65, 'votesCut electionsRepeat cannotHear healToSettle'],
  ['lossy links', 65, 'votesLost electionsRepeat linksLose stopLossToSettle'],
  ['a slow network', 45, 'heartbeatsLate votesLate electionsRepeat latencyNearTimeout remediesToSettle'],
  ['slow disks', 55, 'votesAwaitedDisk electionsRepeat diskNearTimeout remediesToSettle'],
  ['equal timeouts', 50, 'electionsRepeat votesKeepSplitting remediesToSettle'],
  ['a fast clock', 35, 'electionsRepeat clockIsFast resetClockToSettle'],
  ['heartbeats every second', 60, 'electionsRepeat intervalNearTimeout remediesToSettle'],
  ['a leader with slow links', 40, 'leads linksAreSlow'],
  ['a second change while the first cannot be committed', 70, 'leadsWithoutMajority mustPostponeChange'],
  ['a change before any command', 30, 'cannotChangeYet needsOwnEntry nextCommandEndsWait'],
  ['a slow clock', 15, 'clockIsSlow'],
  ['a link that is cut one way', 20, 'serversCutOff onlyReaches healToRejoin'],
  [
    'a paused leader without a successor',
    30,
    'noLeaderPossible leaderIsPaused keepTimingOut bringBackForMajority',
  ],
  ['split votes by chance', 95, 'electionsRepeat votesKeepSplitting tieWillBreak'],
  ['harmless faults', 50, 'leads linksAreSlow networkReorders'],
  ['a bearable latency', 20, 'leads networkIsSlow'],
  ['the only server waits for its disk', 20, 'leads diskIsSlow'],
  [
    'a short timer that outlives its setting',
    70,
    'heartbeatsTooRare electionsRepeat intervalNearTimeout remediesToSettle',
  ],
  ['a cut between followers, and slow disks', 30, 'leads linkStaysCut disksAreSlow'],
  ['rare heartbeats and some loss', 20, 'heartbeatsLost'],
  ['total loss', 40, 'leadsWithoutMajority networkLoses stopLossToSettle'],
  ['too few servers and heavy loss', 45, 'noLeader tooFewUp remediesToSettle'],
  ['too few servers, of which one is paused and isolated', 15, 'noMajorityUp'],
] as const)('with %s, the first %i seconds truly say: %s', ([name, seconds, ids]) => {
  const samples = watchRun(SCRIPTED_RUNS[name], { viewingMs: 1000 * seconds, stepMs: 1000 })
  expect(samples.flatMap(({ claims }) => claims.map(({ id }) => id))).toEqual(
    expect.arrayContaining(ids.split(' ')),
  )
  expect(listFalseClaims(new StateEvidence(SCRIPTED_RUNS[name]), samples)).toEqual([])
})

test('scripted runs reach every sentence, and each is true', { tags: 'slow' }, async () => {
  const runs = Object.entries(SCRIPTED_RUNS).map(([name, setup]) => ({
    name,
    setup,
    samples: watchRun(setup, { viewingMs: 170_000, stepMs: 1000 }),
  }))
  expect
    .soft(
      runs.flatMap(({ name, setup, samples }) =>
        listFailures(setup, samples).map((text) => `${name}: ${text}`),
      ),
    )
    .toEqual([])

  const reached = new Set<string | null>(
    runs.flatMap(({ samples }) => samples.flatMap(({ claims }) => claims.map(({ id }) => id))),
  )
  // Two leaders of which neither is cut off last only for a round trip.
  expect.soft(Object.keys(STATE_ORACLES).filter((id) => !reached.has(id))).toEqual(['rivals'])

  const transcript = runs.map(({ name, samples }) => [name, ...listStateCaptions(samples)].join('\n  '))
  await expect(`${transcript.join('\n\n')}\n`).toMatchFileSnapshot('testing/state-captions.txt')
})

/** A candidate withdraws and refuses over logs, and followers catch up twice after one fault. */
const UNUSUAL_SEEDS = [497, 1811]

test(`${RUN_COUNT} random runs are told truly and completely, and can be read`, { tags: 'slow' }, () => {
  const failures: string[] = []
  const readings: Reading[] = []
  for (const seed of new Set([
    ...UNUSUAL_SEEDS,
    ...range((FUZZ_SEED - 1) * RUN_COUNT, FUZZ_SEED * RUN_COUNT),
  ])) {
    const setup = createRandomRun(seed)
    const samples = watchRun(setup, { stepMs: 400 })
    const found = [...listFailures(setup, samples), ...listOmittedChanges(setup, samples)]
    failures.push(...found.map((text) => `seed ${seed}: ${text}`))
    readings.push(...listReadings(samples))
  }
  expect(failures).toEqual([])
  const hurried = readings.filter(({ missingMs }) => missingMs > 0)
  expect(hurried.length).toBeLessThanOrEqual(
    HURRIED_CAPTIONS.perTest + HURRIED_CAPTIONS.share * readings.length,
  )
})

test(`${USER_COUNT} impatient users see each action at once, and a true, complete and readable story`, {
  tags: 'slow',
}, async () => {
  const checker = new ClaimChecker()
  const failures: string[] = []
  const readings: Reading[] = []
  for (const seed of range((FUZZ_SEED - 1) * USER_COUNT, FUZZ_SEED * USER_COUNT)) {
    const { viewer, ...sequence } = await pressImpatiently(seed)
    const viewing = { ...sequence, ...(await viewer.watchUntilRest()) }
    const { scenario, samples } = viewing
    checker.checkRun(formatSequence(viewing), scenario, {
      time: (scenario.script.at(-1)?.at ?? 0) + millis(400),
    })
    const found = [
      ...listFalseClaims(new StateEvidence(scenario), samples),
      ...listOmissions(viewing).map(formatOmission),
      ...listUnseenActions(scenario, samples),
    ]
    failures.push(...found.map((text) => `${formatSequence(viewing)}: ${text}`))
    readings.push(...listReadings(samples))
  }
  expect([...failures, ...checker.failures.values()]).toEqual([])
  const hurried = readings.filter(({ missingMs }) => missingMs > 0)
  expect(hurried.length).toBeLessThanOrEqual(
    HURRIED_CAPTIONS.perTest + HURRIED_CAPTIONS.share * readings.length,
  )
})

/**
 * Lists the actions after which the very next caption is still the old one. A command that follows another to the same
 * server, with no fault in between, need only be in the picture at once.
 */
function listUnseenActions({ script }: SimulationConfig, samples: readonly CaptionSample[]): string[] {
  const followsCommand = (index: number) => {
    const { act } = script[index] ?? expect.unreachable()
    const sinceFault = script.slice(0, index).map((item) => item.act)
    sinceFault.splice(0, sinceFault.findLastIndex(({ kind }) => kind !== 'Command') + 1)
    return (
      act.kind === 'Command' && sinceFault.some((other) => 'server' in other && other.server === act.server)
    )
  }
  return pairs(samples)
    .filter(
      ([before, after]) =>
        before.isInterrupted && !after.isInterrupted && dequal(before.claims, after.claims),
    )
    .filter(
      ([before, { actionCount = 0 }]) =>
        actionCount === before.actionCount || !followsCommand(actionCount - 1),
    )
    .map(([{ atMs }]) => `no caption for the action at ${atMs} ms`)
}

test.for([
  ['one cut link', ['deposeEachOther', 'neitherHears', 'restoreLinkToSettle']],
  ['lost votes', ['electionsRepeat', 'networkLoses', 'stopLossToSettle']],
  ['a removed server', ['electionsRepeat', 'wasLeftOut', 'shutDownToSettle', 'usePreVoteToSettle']],
  ['rare heartbeats and some loss', ['electionsRepeat', 'intervalNearTimeout', 'remediesToSettle']],
  ['rare heartbeats', ['electionsRepeat', 'intervalNearTimeout', 'remediesToSettle']],
] as const)('with %s, one caption names the cause and stays', { tags: 'slow' }, ([name, ids]) => {
  const captions = watchRun(SCRIPTED_RUNS[name], { viewingMs: 120_000, stepMs: 1000 }).map(({ claims }) =>
    claims.map(({ id }) => id).join(),
  )
  expect(new Set(captions.slice(-20))).toEqual(new Set([ids.join()]))
})

test('a missing majority is named before a removed server', () => {
  const samples = watchRun(SCRIPTED_RUNS['a removed follower returns without a majority'], { stepMs: 1000 })
  expect(samples.at(-1)?.claims).toMatchObject([
    { id: 'noLeader' },
    {},
    {
      values: {
        remedies: [
          { kind: 'restart', servers: [1] },
          { kind: 'shutDown', servers: [3] },
        ],
      },
    },
  ])
})

/** Lists the sentences that are false, each once, and says so if the run ends amid unexplained elections. */
function listFailures(setup: SimulationConfig, samples: readonly CaptionSample[]): string[] {
  const run = new StateEvidence(setup)
  const falseClaims = listFalseClaims(run, samples)
  const ending = samples.filter(({ atMs }) => atMs >= (samples.at(-1)?.atMs ?? 0) - ENDING_MS)
  const isExplained = ending.some(({ claims }) => claims.some(({ id }) => PATTERNS.includes(id)))
  return [...falseClaims, ...(isInTurmoil(run) && !isExplained ? ['the elections are not explained'] : [])]
}

/** Leaves `run` at the last sample. */
function listFalseClaims(run: StateEvidence, samples: readonly CaptionSample[]): string[] {
  const checked = new Set<string>()
  const failures = new Map<string, string>()
  for (const { claims, eventCount, atMs } of samples) {
    run.advanceTo(eventCount)
    for (const claim of claims.filter(isStateClaim)) {
      // Following advice is slow, so that is done once between two interventions.
      const key = JSON.stringify([
        claim.id,
        claim.values,
        claim.id in ADVICE_ORACLES ? run.world.interventionCount : eventCount,
      ])
      if (!checked.has(key) && !isTrue(claim, run))
        failures.set(claim.id, `“${formatClaim(claim)}” at ${atMs} ms`)
      checked.add(key)
    }
  }
  return [...failures.values()]
}

function listOmittedChanges(setup: SimulationConfig, samples: readonly CaptionSample[]): string[] {
  const states = listClusterStates(setup, samples.at(-1)?.eventCount ?? 0)
  // Where messages are slow, an entry that arrives late need not have been missed.
  const hasDelays = setup.script.some(({ act }) => DELAYING_ACTS.includes(act.kind))
  const changes = listChanges(states, hasDelays ? Infinity : setup.settings.latencyMax)
  // After a lost disk, the simulator vouches neither for a tie nor for a commit.
  const hasLostDisk = setup.script.some(({ act }) => act.kind.startsWith('RestartWithout'))
  return listUntoldChanges(
    changes.filter((change) => !isRepetition(change, setup, states)),
    samples,
  )
    .filter(({ kind }) => !(hasLostDisk && (kind === 'splitVote' || kind === 'commit')))
    .map((omission) => `omits ${formatOmission(omission)}`)
}

/**
 * Whether a change is a step of an election that need not be told: the second one of a minority or of removed servers,
 * one without any majority, or any from the fourth term since the last fault.
 * `listFailures` checks that those are explained as a whole.
 */
function isRepetition(
  { kind, event, repeatsEvent, server }: Change,
  { script }: SimulationConfig,
  states: readonly ClusterState[],
): boolean {
  if (kind !== 'candidacy' && kind !== 'withdrawal' && kind !== 'splitVote') return false
  const state = states[event + 1] as ClusterState
  const faultAt = script.findLast(({ at, act }) => at <= state.at && FAULTS.includes(act.kind))?.at ?? 0
  const atFault = states.find(({ at }) => at >= faultAt) as ClusterState
  const highestTerm = ({ servers }: ClusterState) => Math.max(...servers.map(({ term }) => term))
  // A removed server still counts itself, but no other server does.
  const isRemoved = ({ name, majority }: ServerState) =>
    majority > 1 && !state.servers.some((other) => other.name !== name && other.reachable.includes(name))
  const hasMajority = state.servers.some((one) => canReachMajority(one) && !isRemoved(one))
  const wasRemoved = script.some(
    ({ act }) => act.kind === 'ChangeMembers' && act.remove.some((id) => `S${id}` === server),
  )
  const isIgnoredAgain = state.servers.some(
    ({ role, term }) => role === 'leader' && term + 2 <= highestTerm(state),
  )
  const isFutile = repeatsEvent !== undefined || !hasMajority || (wasRemoved && isIgnoredAgain)
  return isFutile || highestTerm(state) - highestTerm(atFault) >= 4
}

const isStateClaim = (claim: Claim): claim is Claim & { id: StateClaimId } =>
  claim.id !== null && claim.id in STATE_ORACLES

function isTrue({ id, values }: Claim & { id: StateClaimId }, run: StateEvidence): boolean {
  if (PREDICTIONS.includes(id) && hasBugOrLostDisk(run)) return false
  return STATE_ORACLES[id](values as StatedValues, run)
}

/** Whether servers that can reach a majority have begun five terms since the last intervention, and keep doing so. */
function isInTurmoil(run: StateEvidence): boolean {
  const { now, settings, setup, interventionCount } = run.world
  // A server that has missed its removal counts a majority that the cluster no longer has.
  const servers = run.world.hosts.map(({ server }) => server)
  const bestInformed = greatest(servers, ({ configurations }) => configurations.at(-1)?.index) as Server
  if (!currentConfiguration(bestInformed).voters.some((id) => run.hasMajority(id))) return false
  const changeTimes = setup.script
    .slice(0, interventionCount)
    .map(({ at, act }) => at + (act.kind === 'StallDisk' ? act.duration : 0))
  const since = Math.max(...changeTimes, now - 20 * settings.electionTimeoutMax)
  const terms = run.promotions
    .filter(({ id, role, at }) => role === 'candidate' && at > since && run.hasMajority(id))
    .map(({ term }) => term)
  const startsTerm = (later: StateEvidence) =>
    later.promotions.some(({ id, role }) => role === 'candidate' && later.hasMajority(id))
  const hasLastingLeader = run.leaders.some(
    (id) => run.hasMajority(id) && run.server(id).currentTerm < (terms.at(-4) ?? 0),
  )
  const isRecent = now - (run.promotions.at(-1)?.at ?? 0) < 5 * settings.electionTimeoutMax
  return new Set(terms).size >= 5 && isRecent && !hasLastingLeader && run.after().reaches(startsTerm, 2)
}

const listStateCaptions = (samples: readonly CaptionSample[]): Set<string> =>
  new Set(
    samples
      .filter(({ claims }) => claims.some(isStateClaim))
      .map(({ claims }) => claims.map(formatClaim).join(' ')),
  )
