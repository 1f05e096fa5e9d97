// Checks when the servers in a trace reset their election timers (§5.2). A trace does not show timers, so the rules
// infer resets from when timeouts occur, measured against the run's own heartbeats and timeouts. A single odd timeout
// can be chance, so each rule looks for supporting evidence. All times are in µs.

import { extent } from 'd3-array'
import { isLeaderRequest } from '../../events/parsed-line.ts'
import type { TraceHistory } from '../../history/history.ts'
import type { TraceTransition } from '../../history/transition.ts'
import { comesBefore, defineRule, oncePerRun, receives } from './rule.ts'
import { holds, unchecked, violates } from './rule-result.ts'

/**
 * A follower does not time out while it receives AppendEntries from the current leader.
 *
 * A timeout is reported if requests were arriving steadily, and the last came at most half a heartbeat interval ago.
 */
const heartbeatResetsTimer = defineRule({
  section: '§5.2',
  severity: 'warning',
  when: (transition) => transition.event.kind === 'timeout' && followedLeader(transition),
  needs: ['isAfterHandling'],
  check({ event, lastLeaderContact }, history) {
    const interval = history.habits.heartbeatMicros
    if (!history.hasTimestamps) return unchecked('timestamps')
    if (lastLeaderContact === null || interval === null) return unchecked('heartbeats')
    if (!hadSteadyHeartbeats(lastLeaderContact, event.at, interval)) return holds()
    const micros = event.at - lastLeaderContact.event.at
    if (micros > interval / 2) return holds()
    return violates({
      peer: lastLeaderContact.peer,
      micros,
      interval,
      looksLikeRace: mayHaveExpiredFirst(lastLeaderContact, event.at, history),
    })
  },
})

/**
 * Whether the timer may have expired just before the leader's last request was handled. That is possible if the
 * request before that one came at least the shortest timeout before `timeoutAt`.
 */
function mayHaveExpiredFirst(
  lastContact: TraceTransition,
  timeoutAt: number,
  history: TraceHistory,
): boolean {
  const range = rangeWithoutLeader(history)
  const earlier = lastContact.lastLeaderContact
  return range !== null && earlier !== null && timeoutAt - earlier.event.at >= range.shortest
}

/** The range of the run's timeouts, leaving out the waits that began with a leader's request. */
const rangeWithoutLeader = oncePerRun(({ transitions }) =>
  measureTimeouts(listTimerWaits(transitions).filter(({ start }) => !isLeaderRequest(start.received))),
)

/** Whether, until this transition, the server was following a leader that it had heard from in its current term. */
function followedLeader({ lastLeaderContact, oldRole, oldTerm }: TraceTransition): boolean {
  if (oldRole === 'candidate' || lastLeaderContact === null) return false
  // If the term before this line is unknown, use the one that the server had when it last heard from the leader.
  const ownTerm = oldTerm ?? lastLeaderContact.term
  return lastLeaderContact.messageTerm === ownTerm
}

/**
 * Whether the leader's requests reach back a whole heartbeat interval before a timeout, with no heartbeat missing
 * between them. Otherwise, a correct timer may have fired just as the first heartbeat after a silence arrived.
 */
function hadSteadyHeartbeats(lastContact: TraceTransition, timeoutAt: number, interval: number): boolean {
  let contact = lastContact
  while (timeoutAt - contact.event.at < interval) {
    const earlier = contact.lastLeaderContact
    // There is no earlier request. (A contact without a message is the server's start.)
    if (!earlier?.received) return false
    const missesHeartbeat = contact.event.at - earlier.event.at >= 2 * interval
    if (missesHeartbeat) return false
    contact = earlier
  }
  return true
}

/** How many undisturbed timeouts (with no refused request during the wait) are needed to trust their range. */
const MIN_TIMEOUT_SAMPLES = 3
/** How many postponed timeouts form a pattern. */
const MIN_POSTPONEMENTS = 3
/** A single timeout is enough if it was postponed very far, during a wait with at least this many refused requests. */
const MIN_REFUSALS_IN_ONE_WAIT = 3
/**
 * How many times the longest measured timeout a wait must last to count as postponed, or as postponed very far.
 * The margin is needed because the samples may miss the longest possible timeout.
 */
const POSTPONED_FACTOR = 1.4
const FAR_POSTPONED_FACTOR = 2
/** Timers are imprecise, so a timeout can lie this fraction outside the measured range. */
const TIMEOUT_TOLERANCE = 0.1

/**
 * Only a current leader's request or a granted vote resets the election timer. A refused request does not.
 *
 * The evidence is that servers which keep refusing requests wait much longer than any undisturbed timeout in the run.
 */
const timerResetsOnlyForCause = defineRule({
  section: '§5.2',
  severity: 'warning',
  when: ({ event }) => event.kind === 'recv' || event.kind === 'timeout',
  needs: ['isAfterHandling'],
  check(transition, history) {
    const postponed = postponedTimeouts(history).get(transition)
    if (postponed === undefined) return holds()
    const { micros, count, longest } = postponed
    return violates({ micros, count, longest })
  },
})

/** The time from one reason for a server to reset its timer to the next, with the requests refused meanwhile. */
interface TimerWait {
  readonly start: TraceTransition
  end: TraceTransition
  readonly refusals: TraceTransition[]
}

/** The range of a run's undisturbed election timeouts, in µs. */
interface TimeoutRange {
  readonly shortest: number
  readonly longest: number
}

/** A wait that lasted too long, as if refusing requests had reset the server's timer. */
interface PostponedTimeout {
  /** The transition that shows it: the late timeout, or else the last refusal. */
  readonly transition: TraceTransition
  /** How long the server had waited by then. */
  readonly micros: number
  /** How many requests it had refused. */
  readonly count: number
  /** The run's longest undisturbed timeout, for comparison. */
  readonly longest: number
}

/** The postponed timeouts of a run by the transition that shows them, or none if they form no pattern. */
const postponedTimeouts = oncePerRun(
  ({ transitions, recordedKinds }): Map<TraceTransition, PostponedTimeout> => {
    const waits = listTimerWaits(transitions)
    const range = measureTimeouts(waits)
    // Waits cannot be measured in a run with PreVote, where a failed round resets the timer without a `timeout` line.
    if (range === null || recordedKinds.has('recv PreVote')) return new Map()
    // Ignore the waits that begin after the run's last timeout, since a test may have stopped the timers by then.
    const lastTimeout = transitions.findLast(({ event }) => event.kind === 'timeout')
    const postponed = waits
      .filter(({ start }) => lastTimeout !== undefined && comesBefore(start, lastTimeout))
      .map((wait) => findPostponement(wait, range))
      .filter((timeout) => timeout !== null)
    if (!formsPattern(postponed)) return new Map()
    return new Map(postponed.map((timeout) => [timeout.transition, timeout]))
  },
)

/** Divides each server's transitions into waits. A new wait begins wherever a correct server may reset its timer. */
function listTimerWaits(transitions: readonly TraceTransition[]): TimerWait[] {
  const waits: TimerWait[] = []
  const currentWaits = new Map<number, TimerWait>()
  for (const transition of transitions) {
    const current = currentWaits.get(transition.node)
    if (current !== undefined) current.end = transition
    if (mayResetTimer(transition)) {
      const wait = { start: transition, end: transition, refusals: [] }
      currentWaits.set(transition.node, wait)
      waits.push(wait)
    } else if (refusesRequest(transition)) current?.refusals.push(transition)
  }
  return waits
}

/**
 * Whether a correct server may reset its election timer at a transition. That is also assumed where the timer's state
 * is unknown: at a start, after missing lines, and for a leader.
 */
function mayResetTimer(transition: TraceTransition): boolean {
  const { event, received, role, oldRole } = transition
  const startsElection =
    event.kind === 'timeout' || (role === 'candidate' && transition.term !== transition.oldTerm)
  const changesRoleByItself = event.kind === 'state' && role !== oldRole
  const hasNoKnownTimer = event.isStart || transition.followsGap || role === 'leader' || oldRole === 'leader'
  const heedsRequest = received !== null && !received.kind.endsWith('Reply') && !refusesRequest(transition)
  return startsElection || changesRoleByItself || hasNoKnownTimer || heedsRequest
}

/** Whether a transition denies a vote, or receives a request from the leader of an earlier term. */
function refusesRequest(transition: TraceTransition): boolean {
  if (receives(transition, 'RequestVote')) return transition.accepted === false
  const { received, messageTerm, term } = transition
  return isLeaderRequest(received) && messageTerm !== null && term !== null && messageTerm < term
}

/**
 * Measures the waits that ended in a timeout and had no refusals. Returns `null` if the run has too few
 * undisturbed timeouts, or no timestamps.
 */
function measureTimeouts(waits: readonly TimerWait[]): TimeoutRange | null {
  const samples = waits.filter(({ refusals, end }) => refusals.length === 0 && end.event.kind === 'timeout')
  const [shortest = 0, longest = 0] = extent(samples, ({ start, end }) => end.event.at - start.event.at)
  return samples.length >= MIN_TIMEOUT_SAMPLES && longest > 0 ? { shortest, longest } : null
}

/**
 * Describes a wait with refusals that lasted too long, or returns `null` for any other wait. A server that is not
 * a voter is exempt, because it never times out.
 */
function findPostponement(wait: TimerWait, range: TimeoutRange): PostponedTimeout | null {
  const { start, refusals, end } = wait
  const lastRefusal = refusals.at(-1)
  if (lastRefusal === undefined || mayHaveBeenPaused(wait, range)) return null
  const transition = isOneTimeoutAfter(lastRefusal, end, range) ? end : lastRefusal
  const micros = transition.event.at - start.event.at
  const isVoter = transition.after.members?.includes(transition.node) ?? true
  if (!isVoter || micros <= POSTPONED_FACTOR * range.longest) return null
  return { transition, micros, count: refusals.length, longest: range.longest }
}

/**
 * Whether one of a wait's refusals came after a silence longer than any timeout, which can mean that the server's
 * process was paused.
 */
function mayHaveBeenPaused({ start, refusals }: TimerWait, { longest }: TimeoutRange): boolean {
  return refusals.some((refusal, i) => {
    const silenceStart = refusals[i - 1] ?? start
    return refusal.event.at - silenceStart.event.at > longest
  })
}

/** Whether `end` is a timeout that came just when it would if the refusal had reset the timer. */
function isOneTimeoutAfter(
  refusal: TraceTransition,
  end: TraceTransition,
  { shortest, longest }: TimeoutRange,
): boolean {
  if (end.event.kind !== 'timeout') return false
  const micros = end.event.at - refusal.event.at
  return micros >= (1 - TIMEOUT_TOLERANCE) * shortest && micros <= (1 + TIMEOUT_TOLERANCE) * longest
}

function formsPattern(postponed: readonly PostponedTimeout[]): boolean {
  if (postponed.length >= MIN_POSTPONEMENTS) return true
  return postponed.some(
    ({ micros, count, longest }) =>
      count >= MIN_REFUSALS_IN_ONE_WAIT && micros > FAR_POSTPONED_FACTOR * longest,
  )
}

/** The rules about election timers. */
export const ELECTION_TIMER_RULES = {
  HeartbeatResetsTimer: heartbeatResetsTimer,
  TimerResetsOnlyForCause: timerResetsOnlyForCause,
}
