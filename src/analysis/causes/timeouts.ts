// Finds out why a timer ran out, by replaying the events during which it was running.

import type { Micros, ServerId } from '#core/base/ids.ts'
import { isVoter } from '#core/raft/model/configuration.ts'
import type { MessageKind } from '#core/raft/model/messages.ts'
import { currentConfiguration, findPeer } from '#core/raft/model/server.ts'
import { DRIFT_FREE_HOST_CLOCK } from '#core/simulation/cluster/host.ts'
import type { SimulationHistory } from '#core/simulation/history/history.ts'
import type { ExecutedEvent } from '#core/simulation/history/notable-events.ts'
import type { World } from '#core/simulation/world.ts'
import {
  hostOf,
  isHeartbeat,
  LeadershipLog,
  type LeadershipPeriod,
  type MessageFault,
  MessageLog,
  replay,
} from './replay-logs.ts'
import type { TimeoutCause } from './timeout-causes.ts'

/** Why `server` did not hear from a leader, or from enough other servers, before a timer ran out. */
export interface TimeoutExplanation {
  readonly server: ServerId
  /** The main cause comes last. Empty if the replay found none. */
  readonly timeoutCauses: readonly TimeoutCause[]
}

const MAX_TIMEOUT_CAUSES = 3

/**
 * Explains an election timeout (§5.2), or a leader's failed quorum check (Thesis §6.2). Returns `null` for any
 * other event, including a timeout that an intervention forced or timed. Changes the history's position.
 */
export function explainTimeout(
  history: SimulationHistory<unknown>,
  timeout: ExecutedEvent,
): TimeoutExplanation | null {
  const { what, facts } = timeout
  if (what.kind !== 'Timer') return null
  const { server } = what
  const { interventionEvents, world } = history
  if (world.setup.script[interventionEvents.indexOf(timeout.cause)]?.act.kind === 'SetTimer') return null
  for (const fact of facts) {
    if (fact.kind === 'BecameCandidate' || fact.kind === 'PreVoteStarted')
      return { server, timeoutCauses: rank(explainElectionTimeout(history, timeout, server)) }
    if (fact.kind === 'SteppedDown' && fact.why.kind === 'NoQuorum')
      return { server, timeoutCauses: rank(explainLostQuorum(history, timeout, server, fact.why.heard)) }
  }
  return null
}

/** A cause, with roughly the number of heartbeats or votes that it cost. */
type Weighted = readonly [timeoutCause: TimeoutCause, weight: number]

/** Keeps the heaviest cause, and others that cost at least one whole message. The heaviest comes last. */
function rank(weighted: readonly Weighted[]): TimeoutCause[] {
  return weighted
    .toSorted(([, a], [, b]) => b - a)
    .filter(([, weight], i) => i === 0 || weight >= 1)
    .slice(0, MAX_TIMEOUT_CAUSES)
    .map(([timeoutCause]) => timeoutCause)
    .reverse()
}

function explainElectionTimeout(
  history: SimulationHistory<unknown>,
  timeout: ExecutedEvent,
  id: ServerId,
): Weighted[] {
  history.seek(timeout.cause + 1)
  const { lastEvent: reset, world } = history
  const duration = timeout.at - world.now
  const flight = reset?.what.kind === 'Arrival' ? reset.what.flight : null
  const vote = reset?.facts.find((fact) => fact.kind === 'VoteGranted')
  const { role } = hostOf(world, id).server
  const candidate = vote?.candidate ?? (role === 'follower' ? null : id)
  // The sender of the message that reset the timer may have failed while that message was in flight.
  const first =
    flight !== null && (vote !== undefined || isHeartbeat(flight.message.kind)) ? flight.cause : timeout.cause
  const periods = new LeadershipLog(id)
  const messages = new MessageLog()
  replay(history, first, timeout, periods, messages)
  if (periods.all.length > 0)
    return explainMissedHeartbeats(
      world,
      { follower: id, duration, event: timeout.event - 1 },
      periods.all,
      messages,
    )
  const { currentTerm: term } = hostOf(world, id).server
  const noLeader: Weighted = [{ kind: 'NoLeader', term, event: timeout.cause }, 0]
  if (candidate === null) {
    // Granting a vote also resets the timer, so vote requests that were lost or held up for long matter too.
    const requests = messages.list(world).filter(({ kind, to }) => kind === 'RequestVote' && to === id)
    const own = requests.filter(({ from }) => from === requests[0]?.from)
    const missed = weighMessageFaults(own, 'vote request', world.settings.heartbeatInterval)
    return [[noLeader[0], 1], ...missed.filter(([, weight]) => weight > 1)]
  }
  const stop = messages.stops.find(({ server }) => server === candidate && server !== id)
  if (stop !== undefined) return [[{ ...stop, role: 'candidate' }, 1]]
  const isElection = (kind: MessageKind) => /^(RequestVote|PreVote)/.test(kind)
  const granted = messages.votes.flatMap((other) =>
    other.candidate === candidate && other.answer === 'Counted' ? other.voter : [],
  )
  return [...explainMissingReplies(world, candidate, granted, isElection, messages), noLeader]
}

function explainLostQuorum(
  history: SimulationHistory<unknown>,
  check: ExecutedEvent,
  leader: ServerId,
  heard: readonly ServerId[],
): Weighted[] {
  history.seek(check.event)
  const { world } = history
  const { electionTimeoutMin, heartbeatInterval: interval } = world.settings
  history.goTo({
    kind: 'time',
    at: Math.max(0, check.at - electionTimeoutMin) as Micros,
    eventCountAtTime: 0,
  })
  const messages = new MessageLog()
  replay(history, Math.min(world.event, check.event - 1), check, messages)
  const stop = messages.stops.find(({ server }) => server === leader)
  const isReplication = (kind: MessageKind) => /^(AppendEntries|InstallSnapshot)/.test(kind)
  const timeoutCauses = explainMissingReplies(world, leader, heard, isReplication, messages)
  if (stop !== undefined) timeoutCauses.push([{ ...stop, role: 'leader' }, 1])
  if (interval >= electionTimeoutMin)
    timeoutCauses.push([{ kind: 'RareHeartbeats', leader, interval, event: check.event - 1 }, 1])
  return timeoutCauses
}

/** The time in which a follower's election timer ran out. */
interface HeartbeatWait {
  readonly follower: ServerId
  /** In µs of simulated time. */
  readonly duration: number
  /** The last event before the timeout. */
  readonly event: number
}

/** These are less than one heartbeat, so `rank` keeps such a cause only if nothing weighs more. */
const JUST_ELECTED_WEIGHT = 0.9
const TIGHT_TIMEOUT_WEIGHT = 0.8

function explainMissedHeartbeats(
  world: World,
  wait: HeartbeatWait,
  periods: readonly LeadershipPeriod[],
  messages: MessageLog,
): Weighted[] {
  const { heartbeatInterval: interval } = world.settings
  const faults = messages.list(world).filter(({ kind, to }) => to === wait.follower && isHeartbeat(kind))
  const leaderCauses = periods.flatMap((period) => {
    const linkFaults = faults.filter(({ from }) => from === period.leader)
    return [
      ...weighMessageFaults(linkFaults, 'heartbeat', interval),
      ...weighInterruptions(period, interval),
      ...weighLeaderState(world, wait, period, linkFaults),
      ...weighRareHeartbeats(world, wait, period),
    ]
  })
  return [...leaderCauses, ...weighFastClock(world, wait)]
}

/** Weighs the heartbeats that a leader skipped, or did not send while it was paused. */
function weighInterruptions({ leader, pause, skips }: LeadershipPeriod, interval: Micros): Weighted[] {
  const weighted: Weighted[] = []
  const [firstSkip] = skips
  if (firstSkip !== undefined)
    weighted.push([{ kind: 'SkippedHeartbeats', leader, event: firstSkip }, skips.length])
  if (pause !== null)
    weighted.push([
      { kind: 'Paused', server: leader, role: 'leader', event: pause.event },
      pause.duration / interval,
    ])
  return weighted
}

/** Weighs the first that applies: the leader no longer leads, has removed the follower, is new, or has a slow clock. */
function weighLeaderState(
  world: World,
  { follower, duration, event }: HeartbeatWait,
  { leader, electedAt, skips, end }: LeadershipPeriod,
  linkFaults: readonly MessageFault[],
): Weighted[] {
  const { heartbeatInterval: interval } = world.settings
  if (end !== null) return [[end.timeoutCause, end.duration / interval]]
  if (findPeer(hostOf(world, leader).server, follower) === undefined)
    return [[{ kind: 'Removed', leader, follower, event }, duration / interval]]
  const isHeartbeatUnderWay = linkFaults.length > 0 && linkFaults.every(({ fate }) => fate === 'InFlight')
  if (electedAt >= 0 && skips.length === 0 && isHeartbeatUnderWay)
    return [[{ kind: 'JustElected', leader, event: electedAt }, JUST_ELECTED_WEIGHT]]
  const speed = getClockSpeed(world, leader)
  const timeLost = (1 - speed) * duration
  return speed < 1 ? [[{ kind: 'SlowClock', server: leader, event }, timeLost / interval]] : []
}

/** A timeout of less than two intervals leaves little or no room for the next heartbeat, even without a fault. */
function weighRareHeartbeats(
  world: World,
  { follower, duration, event }: HeartbeatWait,
  { leader, end }: LeadershipPeriod,
): Weighted[] {
  const { heartbeatInterval: interval } = world.settings
  const timeoutOnOwnClock = duration * getClockSpeed(world, follower)
  if (end !== null || timeoutOnOwnClock >= 2 * interval) return []
  const weight = timeoutOnOwnClock < interval ? 1 : TIGHT_TIMEOUT_WEIGHT
  return [[{ kind: 'RareHeartbeats', leader, interval, event }, weight]]
}

function weighFastClock(world: World, { follower, duration, event }: HeartbeatWait): Weighted[] {
  const speed = getClockSpeed(world, follower)
  if (speed <= 1) return []
  const timeGained = (speed - 1) * duration
  return [[{ kind: 'FastClock', server: follower, event }, timeGained / world.settings.heartbeatInterval]]
}

/** Returns 1 for a clock without drift, and more for a fast one. */
const getClockSpeed = (world: World, id: ServerId): number =>
  hostOf(world, id).clock.rate / DRIFT_FREE_HOST_CLOCK.rate

/** Groups the faults on one link by fate. A holdup weighs as many heartbeat intervals as it lasted. */
function weighMessageFaults(
  faults: readonly MessageFault[],
  message: 'heartbeat' | 'vote request',
  interval: Micros,
): Weighted[] {
  const isDelayed = faults.some(({ fate }) => fate === 'Delayed')
  return [...new Set(faults.map(({ fate }) => fate))].flatMap((kind): Weighted[] => {
    const group = faults.filter(({ fate }) => fate === kind)
    const longest = group.reduce((a, b) => (b.duration > a.duration ? b : a))
    // Heartbeats that a paused follower queued are handled before its timer, and a delay is counted once.
    if (kind === 'RecipientPaused' || kind === 'RecipientDown' || (kind === 'InFlight' && isDelayed))
      return []
    const { from, to, event, duration } = longest
    const weight = kind === 'Disk' || kind === 'InFlight' ? duration / interval : group.length
    return [[{ kind, message, from, to, count: message === 'heartbeat' ? group.length : 1, event }, weight]]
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
  messages: MessageLog,
): Weighted[] {
  const configuration = currentConfiguration(hostOf(world, sender).server)
  const missing = world
    .ids()
    .filter((id) => id !== sender && isVoter(configuration, id) && !answered.includes(id))
  const faults = messages.list(world).filter(({ kind }) => isRelevant(kind))
  const refusals = missing.flatMap(
    (id) => messages.votes.find(({ candidate, voter }) => candidate === sender && voter === id) ?? [],
  )
  const weighted: Weighted[] = []
  for (const kind of ['SplitVote', 'Refused'] as const) {
    const group = refusals.filter(({ answer }) => answer === kind)
    const voters = group.map(({ voter }) => voter)
    if (group[0] !== undefined)
      weighted.push([{ kind, candidate: sender, voters, event: group[0].event }, group.length])
  }
  const worst = missing.flatMap((id) => {
    if (refusals.some(({ voter }) => voter === id)) return []
    const exchange = faults.filter(({ kind, from, to }) =>
      kind.endsWith('Reply') ? from === id && to === sender : from === sender && to === id,
    )
    // A message that is merely slow counts only if none was lost.
    const severity = ({ fate, duration }: MessageFault) =>
      fate === 'Disk' || fate === 'InFlight' ? duration : Number.MAX_VALUE
    return exchange.toSorted((a, b) => severity(b) - severity(a)).slice(0, 1)
  })
  const toCause = ({ fate: kind, kind: sent, from, to, event }: MessageFault) => {
    const message = from !== sender ? 'reply' : isHeartbeat(sent) ? 'request' : 'vote request'
    return { kind, message, from, to, count: 1, event } as const
  }
  const causes = worst.map(toCause)
  for (const cause of causes) {
    const alike = causes.filter(({ kind, message }) => kind === cause.kind && message === cause.message)
    const weight = alike.length + 0.5
    // Each crash or pause is a cause of its own. One example stands for the others.
    if (cause.kind === 'RecipientDown' || cause.kind === 'RecipientPaused') weighted.push([cause, weight])
    else if (alike[0] === cause)
      weighted.push([{ ...cause, count: alike.length, others: alike.slice(1) }, weight])
  }
  return weighted
}
