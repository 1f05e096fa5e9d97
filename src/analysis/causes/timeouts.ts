// Finds out why an election timer ran out, or why a leader's check for a quorum failed:
// 1. Replay the events during which the timer was running, and note the leaders and the lost or delayed messages.
// 2. Give each possible cause a weight: roughly the number of heartbeats or votes that it cost. For example, a leader
//    that was paused for three heartbeat intervals weighs 3, and one lost heartbeat weighs 1.
// 3. Keep the heaviest causes.
// `history.world` is one mutable object, so a `world` variable always shows the position that was last sought.

import type { Micros, ServerId } from '#core/base/ids.ts'
import { isVoter } from '#core/raft/model/configuration.ts'
import type { MessageKind } from '#core/raft/model/messages.ts'
import { currentConfiguration, findPeer } from '#core/raft/model/server.ts'
import { DRIFT_FREE_HOST_CLOCK } from '#core/simulation/cluster/host.ts'
import type { SimulationHistory } from '#core/simulation/history/history.ts'
import type { ExecutedEvent } from '#core/simulation/history/notable-events.ts'
import { NO_EVENT } from '#core/simulation/model/event-index.ts'
import type { World } from '#core/simulation/world.ts'
import {
  hostOf,
  isHeartbeat,
  LeadershipObserver,
  type LeadershipPeriod,
  type MessageFault,
  MessageObserver,
  replay,
} from './replay-logs.ts'
import { seekAfter } from './seek-after.ts'
import type { MessageProblem, TimeoutCause } from './timeout-causes.ts'

/** Why `server` did not hear from a leader, or from enough other servers, before a timer ran out. */
export interface TimeoutExplanation {
  readonly server: ServerId
  /** The main cause comes last. Empty if the replay found none. */
  readonly timeoutCauses: readonly TimeoutCause[]
}

const MAX_TIMEOUT_CAUSES = 3

/**
 * Explains an election timeout (§5.2), or a leader's failed quorum check (Thesis §6.2). Returns `null` for any
 * other event, including a timeout that the user forced or set the timer for. Changes the history's position.
 */
export function explainTimeout(
  history: SimulationHistory<unknown>,
  timeout: ExecutedEvent,
): TimeoutExplanation | null {
  const { trigger, facts } = timeout
  if (trigger.kind !== 'Timer' || wasTimerSetByUser(history, timeout)) return null
  const { server } = trigger
  for (const fact of facts) {
    if (fact.kind === 'BecameCandidate' || fact.kind === 'PreVoteStarted')
      return { server, timeoutCauses: rank(explainElectionTimeout(history, timeout, server)) }
    if (fact.kind === 'SteppedDown' && fact.why.kind === 'NoQuorum')
      return {
        server,
        timeoutCauses: rank(explainLostQuorum(history, timeout, server, fact.why.heard ?? [])),
      }
  }
  return null
}

function wasTimerSetByUser(
  { interventionEvents, world }: SimulationHistory<unknown>,
  { cause: timerSetBy }: ExecutedEvent,
): boolean {
  const scriptIndex = interventionEvents.indexOf(timerSetBy)
  const wasSetByScript = scriptIndex >= 0
  return wasSetByScript && world.setup.script[scriptIndex]?.act.kind === 'SetTimer'
}

/** A cause, with roughly the number of heartbeats or votes that it cost. */
interface WeightedCause {
  readonly cause: TimeoutCause
  readonly weight: number
}

/** Keeps the heaviest cause, and the next few that cost at least one whole message. The heaviest comes last. */
function rank(weighted: readonly WeightedCause[]): TimeoutCause[] {
  return weighted
    .toSorted((a, b) => b.weight - a.weight)
    .filter(({ weight }, i) => i === 0 || weight >= 1)
    .slice(0, MAX_TIMEOUT_CAUSES)
    .map(({ cause }) => cause)
    .reverse()
}

/** Weighs the causes of server `id`'s timeout, according to what it was waiting for: a leader, a candidate or votes. */
function explainElectionTimeout(
  history: SimulationHistory<unknown>,
  timeout: ExecutedEvent,
  id: ServerId,
): WeightedCause[] {
  // A timeout's `cause` is the event that last reset the timer.
  seekAfter(history, timeout.cause)
  const { lastEvent: reset, world } = history
  const duration = timeout.at - world.now
  const arrived = reset?.trigger.kind === 'Arrival' ? reset.trigger.flight : null
  const vote = reset?.facts.find((fact) => fact.kind === 'VoteGranted')
  const { role } = hostOf(world, id).server
  // The candidate whose victory the server was waiting for: the one that it voted for, or itself.
  const candidate = vote?.candidate ?? (role === 'follower' ? null : id)

  // If a heartbeat or a vote request reset the timer, replay from its sending, because its sender may have failed while
  // the message was in flight.
  const wasResetByMessage = arrived !== null && (vote !== undefined || isHeartbeat(arrived.message.kind))
  const firstEvent = wasResetByMessage ? arrived.sentIn : timeout.cause
  // The two observers collect the evidence as `replay` shows them each event.
  const leadership = new LeadershipObserver(id)
  const messages = new MessageObserver()
  replay(history, firstEvent, timeout, leadership, messages)

  if (leadership.periods.length > 0) {
    const wait = { follower: id, duration, resetEvent: timeout.cause, event: timeout.event - 1 }
    return explainMissedHeartbeats(world, wait, leadership.periods, messages)
  }
  const { currentTerm: term } = hostOf(world, id).server
  const noLeader: TimeoutCause = { kind: 'NoLeader', term, event: timeout.cause }
  if (candidate === null)
    return [{ cause: noLeader, weight: 1 }, ...explainMissedVoteRequests(world, id, messages)]
  const candidateOutage = messages.crashesAndPauses.find(
    ({ server }) => server === candidate && server !== id,
  )
  if (candidateOutage !== undefined) return [{ cause: { ...candidateOutage, role: 'candidate' }, weight: 1 }]
  // With a weight of 0, `noLeader` is kept only if no other cause is found.
  return [...explainMissingVotes(world, candidate, messages), { cause: noLeader, weight: 0 }]
}

/**
 * Weighs the vote requests that did not reach a follower. They matter because granting a vote would have reset its
 * timer. Only the first candidate whose requests had a problem is considered.
 */
function explainMissedVoteRequests(
  world: World,
  follower: ServerId,
  messages: MessageObserver,
): WeightedCause[] {
  const faults = messages
    .listFaults(world)
    .filter(({ kind, to }) => kind === 'RequestVote' && to === follower)
  const fromFirstCandidate = faults.filter(({ from }) => from === faults[0]?.from)
  const weighted = weighMessageFaults(fromFirstCandidate, 'vote request', world.settings.heartbeatInterval)
  // Ignore a single lost request, or a delay of up to one heartbeat interval.
  return weighted.filter(({ weight }) => weight > 1)
}

/** Weighs the reasons why a candidate did not get the votes that it lacks. */
function explainMissingVotes(world: World, candidate: ServerId, messages: MessageObserver): WeightedCause[] {
  const isElectionMessage = (kind: MessageKind) => /^(RequestVote|PreVote)/.test(kind)
  const supporters = messages.voteAnswers
    .filter((vote) => vote.candidate === candidate && vote.answer === 'Counted')
    .map(({ voter }) => voter)
  return explainMissingReplies(world, candidate, supporters, isElectionMessage, messages)
}

/** Weighs the reasons why a leader heard only from `heard` during the minimum election timeout before its `check`. */
function explainLostQuorum(
  history: SimulationHistory<unknown>,
  check: ExecutedEvent,
  leader: ServerId,
  heard: readonly ServerId[],
): WeightedCause[] {
  history.seek(check.event)
  const { world } = history
  const { electionTimeoutMin, heartbeatInterval: interval } = world.settings
  const eventBeforeCheck = check.event - 1
  const periodStart = Math.max(0, check.at - electionTimeoutMin) as Micros
  history.goTo({ kind: 'time', at: periodStart, eventCountAtTime: 0 })
  const messages = new MessageObserver()
  replay(history, Math.min(world.event, eventBeforeCheck), check, messages)

  const leaderOutage = messages.crashesAndPauses.find(({ server }) => server === leader)
  const isReplicationMessage = (kind: MessageKind) => /^(AppendEntries|InstallSnapshot)/.test(kind)
  const weighted = explainMissingReplies(world, leader, heard, isReplicationMessage, messages)
  if (leaderOutage !== undefined) weighted.push({ cause: { ...leaderOutage, role: 'leader' }, weight: 1 })
  if (interval >= electionTimeoutMin)
    weighted.push({ cause: { kind: 'RareHeartbeats', leader, interval, event: eventBeforeCheck }, weight: 1 })
  return weighted
}

/** A follower's wait for a heartbeat, from the last reset of its election timer to the timeout. */
interface HeartbeatWait {
  readonly follower: ServerId
  /** In µs of simulated time. */
  readonly duration: number
  /** The event that reset the timer, and the last event before the timeout. */
  readonly resetEvent: number
  readonly event: number
}

// Both weights are below 1, so `rank` keeps a cause with such a weight only if nothing weighs more.
const JUST_ELECTED_WEIGHT = 0.9
const TIGHT_TIMEOUT_WEIGHT = 0.8

/** Weighs the reasons why a follower got no heartbeat although there was a leader for at least part of its wait. */
function explainMissedHeartbeats(
  world: World,
  wait: HeartbeatWait,
  periods: readonly LeadershipPeriod[],
  messages: MessageObserver,
): WeightedCause[] {
  const { heartbeatInterval } = world.settings
  const faults = messages
    .listFaults(world)
    .filter(({ kind, to }) => to === wait.follower && isHeartbeat(kind))
    // The heartbeat that reset the timer has made up for one that the network lost before.
    .filter(({ problem, event }) => problem !== 'Loss' || event > wait.resetEvent)
  const leaderCauses = periods.flatMap((period) => {
    const linkFaults = faults.filter(({ from }) => from === period.leader)
    return [
      ...weighMessageFaults(linkFaults, 'heartbeat', heartbeatInterval),
      ...weighInterruptions(period, heartbeatInterval),
      ...weighLeaderState(world, wait, period, linkFaults),
      ...weighRareHeartbeats(world, wait, period),
    ]
  })
  return [...leaderCauses, ...weighFastClock(world, wait)]
}

/** Weighs the heartbeats that a leader skipped, or did not send while it was paused. */
function weighInterruptions(
  { leader, pause, skippedHeartbeatEvents }: LeadershipPeriod,
  interval: Micros,
): WeightedCause[] {
  const weighted: WeightedCause[] = []
  const [firstSkip] = skippedHeartbeatEvents
  if (firstSkip !== undefined)
    weighted.push({
      cause: { kind: 'SkippedHeartbeats', leader, event: firstSkip },
      weight: skippedHeartbeatEvents.length,
    })
  if (pause !== null)
    weighted.push({
      cause: { kind: 'Paused', server: leader, role: 'leader', event: pause.event },
      weight: pause.duration / interval,
    })
  return weighted
}

/** Weighs the first that applies: the leader no longer leads, has removed the follower, is new, or has a slow clock. */
function weighLeaderState(
  world: World,
  { follower, duration, event }: HeartbeatWait,
  { leader, electionEvent, skippedHeartbeatEvents, end }: LeadershipPeriod,
  linkFaults: readonly MessageFault[],
): WeightedCause[] {
  const { heartbeatInterval } = world.settings
  if (end !== null) return [{ cause: end.reason, weight: end.leaderlessDuration / heartbeatInterval }]
  if (findPeer(hostOf(world, leader).server, follower) === undefined)
    return [{ cause: { kind: 'Removed', leader, follower, event }, weight: duration / heartbeatInterval }]
  // A period has an `electionEvent` only if the election was among the replayed events.
  const wasElectedDuringWait = electionEvent !== NO_EVENT
  const isHeartbeatInFlight =
    linkFaults.length > 0 && linkFaults.every(({ problem }) => problem === 'InFlight')
  if (wasElectedDuringWait && skippedHeartbeatEvents.length === 0 && isHeartbeatInFlight)
    return [{ cause: { kind: 'JustElected', leader, event: electionEvent }, weight: JUST_ELECTED_WEIGHT }]
  const speed = getClockSpeed(world, leader)
  const timeLost = (1 - speed) * duration
  return speed < 1
    ? [{ cause: { kind: 'SlowClock', server: leader, event }, weight: timeLost / heartbeatInterval }]
    : []
}

/** Blames the heartbeat interval if the timeout was under two intervals, which leaves little or no time to spare. */
function weighRareHeartbeats(
  world: World,
  { follower, duration, event }: HeartbeatWait,
  { leader, end }: LeadershipPeriod,
): WeightedCause[] {
  const { heartbeatInterval: interval } = world.settings
  const timeoutOnOwnClock = duration * getClockSpeed(world, follower)
  if (end !== null || timeoutOnOwnClock >= 2 * interval) return []
  const weight = timeoutOnOwnClock < interval ? 1 : TIGHT_TIMEOUT_WEIGHT
  return [{ cause: { kind: 'RareHeartbeats', leader, interval, event }, weight }]
}

function weighFastClock(world: World, { follower, duration, event }: HeartbeatWait): WeightedCause[] {
  const speed = getClockSpeed(world, follower)
  if (speed <= 1) return []
  const timeGained = (speed - 1) * duration
  const weight = timeGained / world.settings.heartbeatInterval
  return [{ cause: { kind: 'FastClock', server: follower, event }, weight }]
}

/** Returns 1 for a clock without drift, and more for a fast one. */
const getClockSpeed = (world: World, id: ServerId): number =>
  hostOf(world, id).clock.rate / DRIFT_FREE_HOST_CLOCK.rate

/** Whether a message with this problem is only waiting for a disk or traveling on a slow link. */
const isMerelySlow = (problem: MessageProblem): boolean => problem === 'Disk' || problem === 'InFlight'

/**
 * Returns one cause for each problem that the messages on one link had. Slowness weighs as many heartbeat intervals as
 * the longest wait lasted. Any other problem weighs as many messages as it affected.
 */
function weighMessageFaults(
  faults: readonly MessageFault[],
  message: 'heartbeat' | 'vote request',
  interval: Micros,
): WeightedCause[] {
  const problems = new Set(faults.map(({ problem }) => problem))
  return [...problems].flatMap((problem): WeightedCause[] => {
    // The recipient's own pause or crash does not explain its timeout. A resumed server handles its queued messages
    // before its timer, and a restart resets the timer.
    if (problem === 'RecipientPaused' || problem === 'RecipientDown') return []
    // A message that the user delayed is also still in flight. Count it only as delayed.
    if (problem === 'InFlight' && problems.has('Delayed')) return []
    const group = faults.filter((fault) => fault.problem === problem)
    const { from, to, event, duration } = group.reduce((longest, fault) =>
      fault.duration > longest.duration ? fault : longest,
    )
    // The cause reports how many heartbeats were affected, or how many servers' vote requests: here, one candidate's.
    const count = message === 'heartbeat' ? group.length : 1
    const weight = isMerelySlow(problem) ? duration / interval : group.length
    return [{ cause: { kind: problem, message, from, to, count, event }, weight }]
  })
}

/**
 * Finds, for each voter outside `answered`, why `sender` lacks its vote or reply. A cause weighs as many
 * voters as it affected in the same way.
 */
function explainMissingReplies(
  world: World,
  sender: ServerId,
  answered: readonly ServerId[],
  isRelevant: (kind: MessageKind) => boolean,
  messages: MessageObserver,
): WeightedCause[] {
  const configuration = currentConfiguration(hostOf(world, sender).server)
  const missing = world
    .ids()
    .filter((id) => id !== sender && isVoter(configuration, id) && !answered.includes(id))
  const faults = messages.listFaults(world).filter(({ kind }) => isRelevant(kind))
  // The vote of a missing voter was never counted, so any answer that it gave is a refusal.
  const refusals = missing.flatMap(
    (id) => messages.voteAnswers.find(({ candidate, voter }) => candidate === sender && voter === id) ?? [],
  )
  const silent = missing.filter((id) => !refusals.some(({ voter }) => voter === id))
  const worstFaults = silent.flatMap((id) => findWorstFault(faults, sender, id) ?? [])
  return [...weighRefusals(sender, refusals), ...weighFailedExchanges(sender, worstFaults)]
}

/** Returns one cause for the voters that had voted for another candidate, and one for all other refusals. */
function weighRefusals(candidate: ServerId, refusals: MessageObserver['voteAnswers']): WeightedCause[] {
  const weighted: WeightedCause[] = []
  for (const refusalKind of ['SplitVote', 'Refused'] as const) {
    const group = refusals.filter(({ answer }) => answer === refusalKind)
    const voters = group.map(({ voter }) => voter)
    if (group[0] !== undefined)
      weighted.push({
        cause: { kind: refusalKind, candidate, voters, event: group[0].event },
        weight: group.length,
      })
  }
  return weighted
}

/** Returns the most serious fault among `sender`'s requests to `peer` and their replies. */
function findWorstFault(
  faults: readonly MessageFault[],
  sender: ServerId,
  peer: ServerId,
): MessageFault | undefined {
  const exchange = faults.filter(({ kind, from, to }) =>
    kind.endsWith('Reply') ? from === peer && to === sender : from === sender && to === peer,
  )
  // A message that is merely slow counts only if there was no other problem, and then the slowest one does.
  return (
    exchange.find(({ problem }) => !isMerelySlow(problem)) ??
    exchange.toSorted((a, b) => b.duration - a.duration)[0]
  )
}

/** Makes lost or late messages outweigh refusals if both cost the same number of votes. */
const FAILED_EXCHANGE_TIE_BREAK = 0.5

/** Weighs `faults`, which has one fault for each peer that did not answer `sender`, and merges those that are alike. */
function weighFailedExchanges(sender: ServerId, faults: readonly MessageFault[]): WeightedCause[] {
  const causes = faults.map(({ problem, kind: messageKind, from, to, event }) => {
    const isReplicationRequest = messageKind === 'AppendEntries' || messageKind === 'InstallSnapshot'
    const request = isReplicationRequest ? 'request' : 'vote request'
    const message = from === sender ? request : 'reply'
    return { kind: problem, message, from, to, count: 1, event } as const
  })
  const weighted: WeightedCause[] = []
  for (const cause of causes) {
    const alike = causes.filter(({ kind, message }) => kind === cause.kind && message === cause.message)
    const weight = alike.length + FAILED_EXCHANGE_TIE_BREAK
    // Each crash or pause is a cause of its own. For any other problem, the first cause represents all that are alike.
    if (cause.kind === 'RecipientDown' || cause.kind === 'RecipientPaused') weighted.push({ cause, weight })
    else if (alike[0] === cause)
      weighted.push({ cause: { ...cause, count: alike.length, others: alike.slice(1) }, weight })
  }
  return weighted
}
