// Why a whole cluster is unavailable (§5.6). A partition or a lossy network can look the same, so these are warnings.

import { median } from 'd3'
import type { TraceHistory } from '../../history/history.ts'
import type { TraceStep } from '../../history/step.ts'
import { isLeaderRequest } from '../../parsed-line.ts'
import { defineRule, oncePerRun } from './rule.ts'
import { holds, unchecked, violates } from './rule-result.ts'

const MIN_UNANSWERED_ELECTIONS = 8

/**
 * A cluster is available as long as a majority of its servers are running and can communicate (§2).
 *
 * The evidence is a server that ends the run with one election after another, while too many of the others write no
 * line at all. A running server would at least time out. Servers that log a crash explain the silence.
 */
const majorityResponds = defineRule({
  section: '§5.6',
  severity: 'warning',
  when: ({ next, role }) => next === null && role === 'candidate',
  needs: [],
  check(end, history) {
    const elections = listFinalElections(end)
    const first = elections[0]
    const reference = elections.at(-MIN_UNANSWERED_ELECTIONS)
    if (first === undefined || reference === undefined) return holds()
    if (!history.hasOrder) return unchecked('order')
    const voters = history.votersAt(end)
    if (voters === null) return unchecked('members')
    const lastSteps = voters.flatMap((voter) => history.lastSteps[voter] ?? [])
    const silent = lastSteps.filter(({ place, event }) => place < reference.place && event.kind !== 'crash')
    const leavesMajority = 2 * (voters.length - silent.length) > voters.length
    if (leavesMajority) return holds()
    const lastActions = silent.map(({ node, event }) => ({ node, kind: event.kind }))
    return violates({ count: elections.length, lastActions }, { at: first })
  },
})

/** Lists, oldest first, the timeouts of a server since it last received a message or started. */
function listFinalElections(end: TraceStep): TraceStep[] {
  const timeouts: TraceStep[] = []
  for (let step: TraceStep | null = end; step?.received === null && !step.event.starts; step = step.previous)
    if (step.event.kind === 'timeout') timeouts.push(step)
  return timeouts.reverse()
}

const MIN_DEPOSED_LEADERS = 4

/**
 * A leader sends heartbeats often enough to keep its followers from timing out: broadcastTime ≪ electionTimeout.
 *
 * The evidence is a streak of terms, each ended by a follower that had heard from the leader, timed out, and then
 * reached that leader, still in office, with its RequestVote. So the leader had neither crashed nor been cut off.
 */
const leadersStayInOffice = defineRule({
  section: '§5.6',
  severity: 'warning',
  when: ({ event }) => event.kind === 'timeout',
  needs: ['term'],
  check(step, history) {
    const byTerm = depositions(history)
    const term = step.term - 1
    const startsStreak = byTerm.get(term)?.timeout === step && !byTerm.has(term - 1)
    if (!startsStreak) return holds()
    const streak: Deposition[] = []
    for (let next = byTerm.get(term); next !== undefined; next = byTerm.get(term + streak.length))
      streak.push(next)
    if (streak.length < MIN_DEPOSED_LEADERS) return holds()
    if (!history.hasTimestamps) return unchecked('timestamps')
    const silence = median(streak, ({ timeout, lastContact }) => timeout.event.at - lastContact.event.at) ?? 0
    const interval = history.habits.heartbeatMicros
    const wasHeartbeatOverdue = interval === null || silence > interval
    return violates({ term, count: streak.length, silence, wasHeartbeatOverdue })
  },
})

/** A follower's timeout that ended a leader's term, and its last request from that leader. */
interface Deposition {
  readonly timeout: TraceStep
  readonly lastContact: TraceStep
}

/** By term, the first timeout that deposed a leader which was alive and within reach. */
const depositions = oncePerRun((history) => {
  const byTerm = new Map<number, Deposition>()
  for (const step of history.steps) {
    const deposition = findDeposition(step, history)
    if (deposition !== null && step.oldTerm !== null) byTerm.set(step.oldTerm, deposition)
  }
  return byTerm
})

/** Returns the timeout behind a step, if the step is a leader's receipt of RequestVote from one of its followers. */
function findDeposition(step: TraceStep, history: TraceHistory): Deposition | null {
  const { received, oldRole, oldTerm, term, peer } = step
  const isDeposed = oldRole === 'leader' && oldTerm !== null && term === oldTerm + 1
  if (received?.kind !== 'RequestVote' || !isDeposed) return null
  const [timeout] = history.inTerm(peer, term).steps
  const lastContact = timeout?.lastLeaderContact ?? null
  if (timeout?.event.kind !== 'timeout' || lastContact === null) return null
  const hadHeardFromLeader = isLeaderRequest(lastContact.received) && lastContact.messageTerm === oldTerm
  return hadHeardFromLeader ? { timeout, lastContact } : null
}

/** The rules about the availability of the whole cluster. */
export const CLUSTER_PROGRESS_RULES = {
  MajorityResponds: majorityResponds,
  LeadersStayInOffice: leadersStayInOffice,
}
