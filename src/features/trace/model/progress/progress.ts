// A run can hang without breaking any rule. This file looks only at how a run ends: whether a leader is in contact
// with a majority, whether its entries get committed and applied, and which servers are left out.

import { greatest } from 'd3-array'
import type { TraceEvent } from '../events/event.ts'
import { isLeaderRequest } from '../events/parsed-line.ts'
import type { TraceHistory } from '../history/history.ts'
import type { TraceStep } from '../history/step.ts'
import { listDepositionStreaks, MIN_DEPOSED_LEADERS } from './depositions.ts'
import { MIN_CONTACTS_TO_COMMIT, Milestones, type QuorumContact } from './milestones.ts'
import { findUnappliedEntry } from './unapplied.ts'
import { createWaitMeter, LONG_WAIT_TIMEOUTS, listStepsSince, type Wait } from './waiting.ts'

/** Whether a cluster was making progress when its run ended. `lastEvents` has one event for each traced server. */
export type RunProgress = { readonly lastEvents: readonly TraceEvent[] } & (
  | { readonly status: 'unknown' }
  | { readonly status: 'stalled'; readonly stall: Stall }
  | {
      readonly status: 'progressing'
      readonly leader: number
      readonly commitIndex: number
      /** Whether `crash` lines show when the run ended. Otherwise, it may have gone on with every server blocked. */
      readonly showsEnd: boolean
      readonly stragglers: readonly Straggler[]
    }
)

/** What the end of a stalled run looks like. Each is an observation, and most can also be the network's doing. */
export type StallSymptom =
  | 'noLeader'
  | 'majorityDown'
  | 'majoritySilent'
  | 'noElections'
  | 'electionsUnanswered'
  | 'electionsFail'
  | 'leadersDeposed'
  | 'uncommitted'
  | 'unapplied'
  | 'stoppedApplying'

/** A lack of progress from the step `since` to the end of the run. */
interface Stall {
  readonly symptom: StallSymptom
  readonly since: TraceStep
  readonly wait: Wait
  /** Whether it is more than an ordinary election or repair that the end of the trace cut short. */
  readonly isLasting: boolean
  /** Whether a test may well have caused it, by stopping servers or with a short partition. */
  readonly mayBeIntended: boolean
}

/** A server that has long taken no part in the others' progress, although it logged no crash. */
export interface Straggler {
  readonly node: number
  readonly symptom: 'silent' | 'silentOrCutOff' | 'noLeader' | 'behind' | 'unapplied'
  readonly since: TraceStep
  readonly wait: Wait
}

/** A shorter wait, in election timeouts, is just work in flight. */
const NOTICEABLE_WAIT_TIMEOUTS = 2

/** Many tests end with a partition on purpose, so what looks like one gets more time. */
const LONG_PARTITION_TIMEOUTS = 8
/** A follower that has had this many requests from a leader gets less time. */
const MIN_REQUESTS_TO_CATCH_UP = 10

/** The evidence about the end of a run. */
interface RunEnd {
  readonly history: TraceHistory
  readonly milestones: Milestones
  readonly first: TraceStep
  readonly voters: readonly number[]
  /** The last step of each voter that has any. */
  readonly lastSteps: readonly TraceStep[]
  readonly waitSince: (step: TraceStep) => Wait
}

/** Says whether a run's cluster was making progress at its last line, and if not, since when. */
export function assessProgress(history: TraceHistory): RunProgress {
  const lastEvents = history.lastSteps.flatMap((step) => (step ? [findLastAction(step).event] : []))
  const end = gatherEvidence(history)
  if (end === null) return { status: 'unknown', lastEvents }
  const { lastQuorum, commitIndex } = end.milestones
  const hasLeader = lastQuorum !== null && isStillLeading(lastQuorum, end)
  const stall =
    findUnstableLeadership(end) ??
    findFruitlessWins(end) ??
    (hasLeader ? findStuckEntry(end) : describeLackOfLeader(end))
  if (stall !== null) return { status: 'stalled', stall, lastEvents }
  if (lastQuorum === null) return { status: 'unknown', lastEvents }
  const stragglers = end.lastSteps.flatMap((last) => findStraggler(last, lastQuorum, end) ?? [])
  return {
    status: 'progressing',
    leader: lastQuorum.leader,
    commitIndex,
    showsEnd: history.hasTimestamps && end.lastSteps.every(hasCrashed),
    stragglers,
    lastEvents,
  }
}

/** Returns `null` if the trace would not show progress even if there was some. */
function gatherEvidence(history: TraceHistory): RunEnd | null {
  const [first] = history.steps
  if (first === undefined || !history.hasOrder || !wouldShowHeartbeats(history)) return null
  const milestones = new Milestones(history)
  const voters = history.votersAt(milestones.lastQuorum?.step ?? first)
  if (voters === null) return null
  const lastSteps = voters.flatMap((voter) => history.lastSteps[voter] ?? [])
  if (2 * lastSteps.length <= voters.length) return null
  return { history, milestones, first, voters, lastSteps, waitSince: createWaitMeter(history) }
}

/** Without any requests from a leader, only a complete record of messages, or of roles, proves that there were none. */
function wouldShowHeartbeats({ steps, recordedKinds, servers }: TraceHistory): boolean {
  if (steps.some(({ received, peer }) => isLeaderRequest(received) && peer !== null)) return true
  if (steps.every(({ role }) => role !== null && (role !== 'leader' || servers.length === 1))) return true
  const isUnderstood = ({ received, peer, isAfterHandling }: TraceStep) =>
    received === null || (received.kind !== 'Other' && peer !== null && isAfterHandling !== null)
  return recordedKinds.has('recv') && steps.every(isUnderstood)
}

/** Being stopped is not something that a server does. */
const findLastAction = (last: TraceStep): TraceStep => (hasCrashed(last) ? (last.previous ?? last) : last)

const hasCrashed = ({ event }: TraceStep): boolean => event.kind === 'crash'

const isLongAgo = (step: TraceStep, { waitSince }: RunEnd): boolean =>
  waitSince(step).timeouts >= NOTICEABLE_WAIT_TIMEOUTS

/** Whether the servers that meet a condition at their last step are too many for the rest to be a majority. */
const blocksMajority = ({ voters, lastSteps }: RunEnd, isAffected: (last: TraceStep) => boolean): boolean =>
  2 * lastSteps.filter(isAffected).length >= voters.length

/** A test ends by stopping all servers, which is not a loss of the leader. */
function isStillLeading({ step, leader, term }: QuorumContact, end: RunEnd): boolean {
  if (isLongAgo(step, end)) return false
  if (blocksMajority(end, (last) => term !== null && last.term !== null && last.term > term)) return false
  const last = end.history.lastSteps[leader]
  if (last === undefined || !end.history.inTerm(leader, term).hasLed) return true
  if (hasCrashed(last) && !end.lastSteps.every(hasCrashed)) return false
  return (findLastAction(last).role ?? 'leader') === 'leader'
}

function createStall(symptom: StallSymptom, since: TraceStep, { waitSince }: RunEnd): Stall {
  const wait = waitSince(since)
  return { symptom, since, wait, isLasting: wait.timeouts >= LONG_WAIT_TIMEOUTS, mayBeIntended: false }
}

/** Finds leaders being deposed one after another up to the end, with nothing committed meanwhile. */
function findUnstableLeadership(end: RunEnd): Stall | null {
  const lastCommitPlace = end.milestones.commits.at(-1)?.place ?? 0
  const streak = listDepositionStreaks(end.history).at(-1) ?? []
  const timeouts = streak.map(({ timeout }) => timeout).filter(({ place }) => place > lastCommitPlace)
  const [first, last] = [timeouts[0], timeouts.at(-1)]
  if (first === undefined || last === undefined || timeouts.length < MIN_DEPOSED_LEADERS) return null
  const hasSettled = isLongAgo(last, end)
  return hasSettled ? null : { ...createStall('leadersDeposed', first, end), isLasting: true }
}

/** Finds the same where lost messages hide who deposed each leader, which takes more of them. */
function findFruitlessWins(end: RunEnd): Stall | null {
  const wins = end.milestones.fruitlessWins
  const [first, last] = [wins[0], wins.at(-1)]
  if (first === undefined || last === undefined || wins.length < 2 * MIN_DEPOSED_LEADERS) return null
  return end.waitSince(last).timeouts >= LONG_WAIT_TIMEOUTS ? null : createStall('leadersDeposed', first, end)
}

function describeLackOfLeader(end: RunEnd): Stall {
  const since = end.milestones.lastQuorum?.step ?? end.first
  const stall = createStall('noLeader', since, end)
  const isDown = (last: TraceStep) => hasCrashed(last) && isLongAgo(last, end)
  if (blocksMajority(end, isDown)) return { ...stall, symptom: 'majorityDown', mayBeIntended: true }

  // A server that has only just started may be the one that the others were waiting for.
  const lastStart = end.history.steps.findLast(({ event }) => event.starts) ?? since
  if (!stall.isLasting || end.waitSince(lastStart).timeouts < LONG_WAIT_TIMEOUTS)
    return { ...stall, isLasting: false }
  const symptom = nameLackOfLeader(since, end)
  return {
    ...stall,
    symptom,
    mayBeIntended: mayBePartition(symptom, end) && stall.wait.timeouts < LONG_PARTITION_TIMEOUTS,
  }
}

function nameLackOfLeader(since: TraceStep, end: RunEnd): StallSymptom {
  const steps = end.history.steps.slice(since.place + 1)
  const elections = steps.filter(startsElection)
  const halfway = elections[Math.floor(elections.length / 2)]
  if (halfway === undefined) return 'noElections'
  if (blocksMajority(end, (last) => isSilent(last, end))) return 'majoritySilent'
  const receipts = steps.filter(({ place, received }) => place >= halfway.place && received !== null)
  const connected = new Set(receipts.flatMap(({ node, peer }) => (node === peer ? [] : [node, peer])))
  return blocksMajority(end, ({ node }) => !connected.has(node)) ? 'electionsUnanswered' : 'electionsFail'
}

const isSilent = (last: TraceStep, end: RunEnd): boolean => isLongAgo(findLastAction(last), end)

/** Whether a cluster that once worked now behaves as if it was partitioned. */
function mayBePartition(symptom: StallSymptom, end: RunEnd): boolean {
  if (end.milestones.lastQuorum === null) return false
  if (symptom !== 'electionsUnanswered' && symptom !== 'majoritySilent') return false
  return end.lastSteps.every(
    (last) => isSilentWhenCutOff(findLastAction(last), end.history) || !isSilent(last, end),
  )
}

/** A leader has no timeouts to record, and neither has a server whose PreVote reaches nobody (Thesis §9.6). */
const isSilentWhenCutOff = ({ role }: TraceStep, { recordedKinds }: TraceHistory): boolean =>
  role === null || role === 'leader' || recordedKinds.has('recv PreVote')

function startsElection({ event, role, term, oldTerm }: TraceStep): boolean {
  const asksForVotes = event.message?.kind === 'RequestVote' || event.message?.kind === 'PreVote'
  return event.kind === 'timeout' || asksForVotes || (role === 'candidate' && term !== oldTerm)
}

/** Finds an entry that the leader does not commit, or that too many servers do not apply. */
function findStuckEntry(end: RunEnd): Stall | null {
  const { pendingSince, pendingContacts } = end.milestones
  if (pendingSince !== null && isLongAgo(pendingSince, end)) {
    const stall = createStall('uncommitted', pendingSince, end)
    return { ...stall, isLasting: stall.isLasting && pendingContacts >= MIN_CONTACTS_TO_COMMIT }
  }
  const blocked = findMajorityOnset(end, (last) => findInterruptedApply(last, end))
  if (blocked !== null) return { ...createStall('stoppedApplying', blocked, end), isLasting: true }
  const overdue = findMajorityOnset(end, (last) => findOverdueApply(last, end))
  return overdue === null ? null : { ...createStall('unapplied', overdue, end), isLasting: true }
}

/** Returns the latest of the servers' onsets of some condition, if a majority of them has one. */
function findMajorityOnset(
  { lastSteps, voters }: RunEnd,
  findOnset: (last: TraceStep) => TraceStep | null,
): TraceStep | null {
  const onsets = lastSteps.flatMap((last) => findOnset(findLastAction(last)) ?? [])
  return 2 * onsets.length > voters.length ? (greatest(onsets, ({ place }) => place) ?? null) : null
}

/** Returns a server's last step if it applies an entry there, and has more to apply. */
function findInterruptedApply(last: TraceStep, end: RunEnd): TraceStep | null {
  const isStoppedByTest = last.next !== null && !isLongAgo(last, end)
  if (isStoppedByTest) return null
  return last.appliedIndex > 0 && findUnappliedEntry(last, end.history) !== null ? last : null
}

/** Returns the step since which a server has had a committed entry to apply, if that was too long ago. */
function findOverdueApply(last: TraceStep, { history }: RunEnd): TraceStep | null {
  const unapplied = findUnappliedEntry(last, history)
  return unapplied?.isOverdue && !unapplied.mayLackLines ? (unapplied.stepsWhileDue[0] ?? null) : null
}

/** Returns the first way in which a server has long been left out, unless it has been down for a while. */
function findStraggler(last: TraceStep, { leader }: QuorumContact, end: RunEnd): Straggler | null {
  if (hasCrashed(last) && end.waitSince(last).timeouts >= 1) return null
  const { node } = last
  const action = findLastAction(last)
  const overdue = findOverdueApply(action, end)
  if (overdue !== null) return { node, symptom: 'unapplied', since: overdue, wait: end.waitSince(overdue) }
  if (node === leader) return null
  const onsets = [
    [isSilentWhenCutOff(action, end.history) ? 'silentOrCutOff' : 'silent', action],
    ['noLeader', findLastTimeWithLeader(action)],
    ['behind', findMissedCommit(action, leader, end)],
  ] as const
  for (const [symptom, since] of onsets) {
    if (since === null) continue
    const wait = end.waitSince(since)
    const requests = listStepsSince(since, action).filter(({ received }) => isLeaderRequest(received))
    const isLong =
      wait.timeouts >=
      (requests.length >= MIN_REQUESTS_TO_CATCH_UP ? NOTICEABLE_WAIT_TIMEOUTS : LONG_WAIT_TIMEOUTS)
    if (isLong) return { node, symptom, since, wait }
  }
  return null
}

/** Returns the last step at which a server started, stepped down as leader, or received a leader's request. */
function findLastTimeWithLeader(last: TraceStep): TraceStep {
  const isInContact = ({ event, received, role, oldRole }: TraceStep) =>
    event.starts || isLeaderRequest(received) || (oldRole === 'leader' && role !== 'leader')
  let step = last
  while (step.previous !== null && !isInContact(step)) step = step.previous
  return step
}

/** Returns the step since which a server's commitIndex has stood still below the leader's, if it does. */
function findMissedCommit(
  last: TraceStep,
  leader: number,
  { history, milestones }: RunEnd,
): TraceStep | null {
  const leaderCommit = history.lastSteps[leader]?.commit ?? null
  if (last.commit === null || leaderCommit === null) return null
  const commit = Math.max(last.commit, last.log?.base ?? 0)
  if (commit >= leaderCommit) return null
  const missed = milestones.commits.find((step) => (step.commit ?? 0) > commit)
  if (missed === undefined) return null
  const lastChange = listStepsSince(missed, last).findLast(
    (step) => step.event.starts || step.commit !== step.oldCommit,
  )
  return lastChange ?? missed
}
