// Why a cluster has no stable leader (§5.2). A single occurrence can be chance, so each rule waits for a pattern.
// Durations are measured against the trace's own heartbeats and timeouts.

import { extent } from 'd3'
import type { TraceStep } from '../../history/step.ts'
import { isLeaderRequest } from '../../parsed-line.ts'
import { defineRule, oncePerRun, receives } from './rule.ts'

const MIN_TIMEOUT_SAMPLES = 3
const MIN_POSTPONED_TIMEOUTS = 3
const MIN_FAILED_ELECTIONS = 6

/** The rules about election timers and failed elections. */
export const ELECTION_PROGRESS_RULES = {
  /** A follower does not time out while it receives AppendEntries from the current leader. */
  HeartbeatResetsTimer: defineRule({
    section: '§5.2',
    severity: 'warning',
    when: ({ event, leaderContact, oldRole, oldTerm }) =>
      event.kind === 'timeout' &&
      oldRole !== 'candidate' &&
      leaderContact !== null &&
      leaderContact.messageTerm === (oldTerm ?? leaderContact.term),
    needs: ['isAfterHandling'],
    check({ event, leaderContact: last }, { habits: { heartbeatMicros: interval } }) {
      if (last === null || interval === null) return 'heartbeats'
      // A timer can fire just as the first heartbeat after a silence arrives, so an earlier one is needed too.
      let first = last
      while (event.at - first.event.at < interval) {
        const earlier = first.leaderContact
        if (!earlier?.received || first.event.at - earlier.event.at >= 2 * interval) return
        first = earlier
      }
      const micros = event.at - last.event.at
      return 2 * micros <= interval && { peer: last.peer, micros, interval }
    },
  }),

  /** Only a current leader's request or a granted vote resets the election timer. */
  TimerResetsOnlyForCause: defineRule({
    section: '§5.2',
    severity: 'warning',
    when: ({ event }) => event.kind === 'recv' || event.kind === 'timeout',
    needs: ['isAfterHandling'],
    check: (step, run) => postponedTimeouts(run).get(step),
  }),

  /** Randomized timeouts resolve split votes quickly, and a candidate with a majority becomes leader. */
  ElectionsSucceed: defineRule({
    section: '§5.2',
    severity: 'warning',
    when: (step) => receives(step, 'RequestVote'),
    needs: ['messageTerm', 'peer'],
    check(step, run) {
      const { messageTerm: term, peer } = step
      const failures = failedElections(run)
      const { first, cause } = failures.get(term) ?? {}
      if (first !== step || failures.get(term - 1)?.cause === cause) return
      let count = 1
      while (failures.get(term + count)?.cause === cause) count++
      return count >= MIN_FAILED_ELECTIONS && { node: peer, cause, term, count }
    },
  }),
}

/** The steps at which a server has waited much longer than any undisturbed timeout, refusing requests meanwhile. */
const postponedTimeouts = oncePerRun(({ steps, kinds }) => {
  const waits = listTimerWaits(steps)
  const samples = waits.filter(({ refusals, end }) => refusals.length === 0 && end.event.kind === 'timeout')
  const [shortest = 0, longest = 0] = extent(samples, ({ start, end }) => end.event.at - start.event.at)
  const lastTimeout = steps.findLast(({ event }) => event.kind === 'timeout')?.place ?? 0
  const postponed = waits.flatMap(({ start, refusals, end }) => {
    const last = refusals.at(-1)
    // A long gap between the messages can mean that the server was paused.
    const isBusy = refusals.every(({ event }, i) => event.at - (refusals[i - 1] ?? start).event.at <= longest)
    if (last === undefined || !isBusy) return []
    const sinceRefusal = end.event.at - last.event.at
    const restartedThere =
      end.event.kind === 'timeout' && sinceRefusal >= 0.9 * shortest && sinceRefusal <= 1.1 * longest
    const step = restartedThere ? end : last
    const micros = step.event.at - start.event.at
    const isVoter = step.after.members?.includes(step.node) ?? true
    const timersRun = lastTimeout > start.place
    return isVoter && timersRun && micros > 1.4 * longest
      ? [{ step, micros, count: refusals.length, longest }]
      : []
  })
  // A PreVote that fails resets the timer without a `timeout` line.
  const isMeasurable = samples.length >= MIN_TIMEOUT_SAMPLES && longest > 0 && !kinds.has('recv PreVote')
  const isPattern =
    postponed.length >= MIN_POSTPONED_TIMEOUTS ||
    postponed.some(({ micros, count }) => count >= MIN_POSTPONED_TIMEOUTS && micros > 2 * longest)
  return new Map(isMeasurable && isPattern ? postponed.map((wait) => [wait.step, wait]) : [])
})

/** Lists the stretches from one reason to reset a timer to the next, with the requests refused in between. */
function listTimerWaits(steps: readonly TraceStep[]) {
  const waits: { start: TraceStep; end: TraceStep; refusals: TraceStep[] }[] = []
  const open: typeof waits = []
  for (const step of steps) {
    const { node, event, received, messageTerm, term, role } = step
    const isStale = isLeaderRequest(received) && (messageTerm ?? 0) < (term ?? 0)
    const isRefusal = isStale || (received?.kind === 'RequestVote' && step.accepted === false)
    const isRequest = received !== null && !received.kind.endsWith('Reply')
    const isCandidacy = event.kind === 'timeout' || (role === 'candidate' && term !== step.oldTerm)
    const givesUp = event.kind === 'state' && role !== step.oldRole
    const hasNoTimer = event.starts || step.followsGap || role === 'leader' || step.oldRole === 'leader'
    if (open[node] !== undefined) open[node].end = step
    if (isCandidacy || givesUp || hasNoTimer || (isRequest && !isRefusal)) {
      open[node] = { start: step, end: step, refusals: [] }
      waits.push(open[node])
    } else if (isRefusal) open[node]?.refusals.push(step)
  }
  return waits
}

/** The terms without a leader in which candidates reached a majority of servers, each with its first request. */
const failedElections = oncePerRun((run) => {
  const elections = new Map<number, { first: TraceStep; candidates: Set<number>; receivers: Set<number> }>()
  const ledTerms = new Set<number | null>()
  for (const step of run.steps) {
    const { received, messageTerm: term, node, peer } = step
    if (step.role === 'leader') ledTerms.add(step.term)
    if (isLeaderRequest(step.event.message)) ledTerms.add(term)
    if (
      received?.kind !== 'RequestVote' ||
      term === null ||
      peer === null ||
      peer === node ||
      term < (step.term ?? 0)
    )
      continue
    const election = elections.get(term) ?? { first: step, candidates: new Set(), receivers: new Set() }
    elections.set(term, election)
    election.candidates.add(peer)
    election.receivers.add(node)
  }
  const isMajority = (count: number) => 2 * count > run.servers.length
  const failures = new Map<number, { first: TraceStep; cause: 'splitVote' | 'majorityIgnored' }>()
  for (const [term, { first, candidates, receivers }] of elections) {
    if (ledTerms.has(term) || !isMajority(new Set([...candidates, ...receivers]).size)) continue
    const hasEnoughVotes = (node: number) =>
      isMajority(run.servers.filter((voter) => voter === node || run.of(voter, term).votes.has(node)).length)
    const countVotes = (node: number) =>
      1 +
      [...run.of(node, term).grants.values()].filter(
        (grant) => grant.peer !== node && grant.role === 'candidate' && grant.term === term,
      ).length
    if ([...candidates].map(countVotes).some(isMajority))
      failures.set(term, { first, cause: 'majorityIgnored' })
    else if ([...candidates].some((node) => receivers.has(node)) && ![...candidates].some(hasEnoughVotes))
      failures.set(term, { first, cause: 'splitVote' })
  }
  return failures
})
