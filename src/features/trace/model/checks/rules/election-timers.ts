// When election timers are reset (§5.2). A single occurrence can be chance, so each rule waits for a pattern.
// Durations are measured against the trace's own heartbeats and timeouts.

import { extent } from 'd3-array'
import { isLeaderRequest } from '../../events/parsed-line.ts'
import type { TraceHistory } from '../../history/history.ts'
import type { TraceStep } from '../../history/step.ts'
import { defineRule, oncePerRun, receives } from './rule.ts'
import { holds, unchecked, violates } from './rule-result.ts'

/**
 * A follower does not time out while it receives AppendEntries from the current leader.
 *
 * Only a timeout within half a heartbeat interval of a request counts, and only if requests were arriving steadily.
 */
const heartbeatResetsTimer = defineRule({
  section: '§5.2',
  severity: 'warning',
  when: (step) => step.event.kind === 'timeout' && followedLeader(step),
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

/** Whether a timer that the request before the last one had reset could have expired by the time of a timeout. */
function mayHaveExpiredFirst(lastContact: TraceStep, timeoutAt: number, history: TraceHistory): boolean {
  const range = timeoutRange(history)
  const earlier = lastContact.lastLeaderContact
  return range !== null && earlier !== null && timeoutAt - earlier.event.at >= range.shortest
}

/** The range of the timeouts that no request from a leader can have affected. */
const timeoutRange = oncePerRun(({ steps }) =>
  measureTimeouts(listTimerWaits(steps).filter(({ start }) => !isLeaderRequest(start.received))),
)

/** Whether, until this step, the server was following a leader that it had heard from in its current term. */
function followedLeader({ lastLeaderContact, oldRole, oldTerm }: TraceStep): boolean {
  if (oldRole === 'candidate' || lastLeaderContact === null) return false
  return lastLeaderContact.messageTerm === (oldTerm ?? lastLeaderContact.term)
}

/**
 * Whether the leader's requests reach back a whole heartbeat interval before a timeout, with no heartbeat missing
 * between them. Otherwise, a correct timer may have fired just as the first heartbeat after a silence arrived.
 */
function hadSteadyHeartbeats(lastContact: TraceStep, timeoutAt: number, interval: number): boolean {
  let contact = lastContact
  while (timeoutAt - contact.event.at < interval) {
    const earlier = contact.lastLeaderContact
    if (!earlier?.received) return false
    const missesHeartbeat = contact.event.at - earlier.event.at >= 2 * interval
    if (missesHeartbeat) return false
    contact = earlier
  }
  return true
}

const MIN_TIMEOUT_SAMPLES = 3
/** How many postponed timeouts form a pattern. A single one does if this many refusals postponed it very far. */
const MIN_POSTPONEMENTS = 3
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
 * A trace does not show timers. The evidence is that servers which keep refusing requests wait much longer than
 * any undisturbed timeout in the run.
 */
const timerResetsOnlyForCause = defineRule({
  section: '§5.2',
  severity: 'warning',
  when: ({ event }) => event.kind === 'recv' || event.kind === 'timeout',
  needs: ['isAfterHandling'],
  check(step, history) {
    const postponed = postponedTimeouts(history).get(step)
    if (postponed === undefined) return holds()
    const { micros, count, longest } = postponed
    return violates({ micros, count, longest })
  },
})

/** A server's stretch from one reason to reset its timer to the next, with the requests that it refused meanwhile. */
interface TimerWait {
  readonly start: TraceStep
  end: TraceStep
  readonly refusals: TraceStep[]
}

/** The range of a run's undisturbed election timeouts, in µs. */
interface TimeoutRange {
  readonly shortest: number
  readonly longest: number
}

/** By `step`, a server had waited `micros` and refused `count` requests, though timeouts take at most `longest`. */
interface PostponedTimeout {
  readonly step: TraceStep
  readonly micros: number
  readonly count: number
  readonly longest: number
}

/** The postponed timeouts of a run by the step that shows them, or none if they form no pattern. */
const postponedTimeouts = oncePerRun(({ steps, recordedKinds }): Map<TraceStep, PostponedTimeout> => {
  const waits = listTimerWaits(steps)
  const range = measureTimeouts(waits)
  // A PreVote that fails resets the timer without a `timeout` line.
  if (range === null || recordedKinds.has('recv PreVote')) return new Map()
  // After the run's last timeout, a test may have stopped the timers.
  const lastTimeoutPlace = steps.findLast(({ event }) => event.kind === 'timeout')?.place ?? 0
  const postponed = waits
    .filter(({ start }) => start.place < lastTimeoutPlace)
    .map((wait) => findPostponement(wait, range))
    .filter((timeout) => timeout !== null)
  if (!formsPattern(postponed)) return new Map()
  return new Map(postponed.map((timeout) => [timeout.step, timeout]))
})

function listTimerWaits(steps: readonly TraceStep[]): TimerWait[] {
  const waits: TimerWait[] = []
  const currentWaits = new Map<number, TimerWait>()
  for (const step of steps) {
    const current = currentWaits.get(step.node)
    if (current !== undefined) current.end = step
    if (mayResetTimer(step)) {
      const wait = { start: step, end: step, refusals: [] }
      currentWaits.set(step.node, wait)
      waits.push(wait)
    } else if (refusesRequest(step)) current?.refusals.push(step)
  }
  return waits
}

/** Whether a correct server may reset its election timer at a step, or has none that the trace can follow. */
function mayResetTimer(step: TraceStep): boolean {
  const { event, received, role, oldRole } = step
  const startsElection = event.kind === 'timeout' || (role === 'candidate' && step.term !== step.oldTerm)
  const changesRoleByItself = event.kind === 'state' && role !== oldRole
  const hasNoKnownTimer = event.starts || step.followsGap || role === 'leader' || oldRole === 'leader'
  const heedsRequest = received !== null && !received.kind.endsWith('Reply') && !refusesRequest(step)
  return startsElection || changesRoleByItself || hasNoKnownTimer || heedsRequest
}

/** Whether a step denies a vote, or receives a request from the leader of an earlier term. */
function refusesRequest(step: TraceStep): boolean {
  if (receives(step, 'RequestVote')) return step.accepted === false
  const { received, messageTerm, term } = step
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
  const step = isOneTimeoutAfter(lastRefusal, end, range) ? end : lastRefusal
  const micros = step.event.at - start.event.at
  const isVoter = step.after.members?.includes(step.node) ?? true
  if (!isVoter || micros <= POSTPONED_FACTOR * range.longest) return null
  return { step, micros, count: refusals.length, longest: range.longest }
}

/**
 * Whether one of a wait's refusals came after a silence longer than any timeout, which can mean that the server's
 * process was paused.
 */
function mayHaveBeenPaused({ start, refusals }: TimerWait, { longest }: TimeoutRange): boolean {
  return refusals.some(({ event }, i) => event.at - (refusals[i - 1] ?? start).event.at > longest)
}

/** Whether `end` is a timeout that came just when it would if the refusal had reset the timer. */
function isOneTimeoutAfter(refusal: TraceStep, end: TraceStep, { shortest, longest }: TimeoutRange): boolean {
  if (end.event.kind !== 'timeout') return false
  const micros = end.event.at - refusal.event.at
  return micros >= (1 - TIMEOUT_TOLERANCE) * shortest && micros <= (1 + TIMEOUT_TOLERANCE) * longest
}

function formsPattern(postponed: readonly PostponedTimeout[]): boolean {
  if (postponed.length >= MIN_POSTPONEMENTS) return true
  return postponed.some(
    ({ micros, count, longest }) => count >= MIN_POSTPONEMENTS && micros > FAR_POSTPONED_FACTOR * longest,
  )
}

/** The rules about election timers. */
export const ELECTION_TIMER_RULES = {
  HeartbeatResetsTimer: heartbeatResetsTimer,
  TimerResetsOnlyForCause: timerResetsOnlyForCause,
}
