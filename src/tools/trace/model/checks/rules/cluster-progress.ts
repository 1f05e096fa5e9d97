// Rules that find out why the cluster in a trace, or one of its servers, has stopped working (§5.6). A partition or a
// lossy network can look the same as a bug, so these are warnings.
//
// Each rule is tied to a transition. A rule about the whole run selects the run's first transition, and one about a
// server selects its last, so that each is checked once.

import { median } from 'd3-array'
import { isLeaderRequest } from '../../events/parsed-line.ts'
import type { TraceHistory } from '../../history/history.ts'
import type { TraceTransition } from '../../history/transition.ts'
import { listDepositionStreaks, MIN_DEPOSED_LEADERS } from '../../progress/depositions.ts'
import { assessProgress } from '../../progress/progress.ts'
import { createWaitMeter, LONG_WAIT_TIMEOUTS } from '../../progress/waiting.ts'
import { defineRule, oncePerRun } from './rule.ts'
import { holds, unchecked, violates } from './rule-result.ts'

/** Whether a run's cluster was making progress at its last line. */
export const progressAtEnd = oncePerRun(assessProgress)

const isFirstTransitionOfRun = ({ causalPosition }: TraceTransition): boolean => causalPosition === 0

/**
 * A cluster is available as long as a majority of its servers are running and can communicate (§2).
 *
 * The evidence is a run whose last several election timeouts pass without a leader that reaches a majority, or
 * without its entries being committed and applied. It is not reported if `crash` lines or a short partition explain it.
 */
const clusterMakesProgress = defineRule({
  section: '§5.6',
  severity: 'warning',
  when: isFirstTransitionOfRun,
  needs: [],
  check(_, history) {
    const progress = progressAtEnd(history)
    if (progress.status !== 'stalled') return holds()
    const { symptom, since, wait, isLasting, mayBeIntended } = progress.stall
    // Skip an ordinary election or repair that the trace's end cut short, and a stall that a test may have caused.
    if (!isLasting || mayBeIntended) return holds()
    return violates({ symptom, micros: wait.micros }, { at: since })
  },
})

/**
 * A follower or candidate that hears nothing for an election timeout starts an election.
 *
 * The evidence is a server that logs no crash, but writes no line for five timeouts while the others make progress. (If
 * they make none, `ClusterMakesProgress` reports that instead.)
 */
const serverKeepsRunning = defineRule({
  section: '§5.2',
  severity: 'warning',
  when: ({ next }) => next === null,
  needs: ['role'],
  check({ node }, history) {
    const progress = progressAtEnd(history)
    if (progress.status !== 'progressing') return holds()
    const straggler = progress.stragglers.find((server) => server.node === node)
    if (straggler === undefined) return holds()
    const { symptom, since: lastActivity, wait } = straggler
    const wasLeader = lastActivity.role === 'leader'
    // A leader or a server with PreVote also writes nothing when it is merely cut off. Its symptom is `silentOrCutOff`,
    // which is reported only for a leader that was sent a higher term and so should have stepped down.
    const failsToStepDown =
      symptom === 'silentOrCutOff' && wasLeader && isSentHigherTerm(lastActivity, history)
    if (symptom !== 'silent' && !failsToStepDown) return holds()
    return violates({ micros: wait.micros, wasLeader }, { at: lastActivity })
  },
})

/** Whether, after a leader's last transition, another server answers one of its requests with a higher term. */
function isSentHigherTerm(last: TraceTransition, history: TraceHistory): boolean {
  const { term } = last
  if (term === null) return false
  return listRepliesAfter(last, history).some(({ sent }) => {
    const replyTerm = sent?.term ?? null
    return replyTerm !== null && replyTerm > term
  })
}

/** How many replies to a server must fail to arrive before it is reported. */
const MIN_UNHEARD_REPLIES = 10

/**
 * Servers respond to RPCs, and handle the replies to their own (§5.1).
 *
 * The evidence is a server that receives nothing during the run's last several election timeouts, while others keep
 * replying to its requests. Only kinds of replies whose arrival the trace records are counted.
 */
const serverReceivesMessages = defineRule({
  section: '§5.1',
  severity: 'warning',
  when: ({ next }) => next === null,
  needs: [],
  check(end, history) {
    const lastReceipt = findLastReceiptOrStart(end)
    const replies = listRepliesAfter(lastReceipt, history).filter(({ sent }) =>
      history.recordedKinds.has(`recv ${sent?.kind}`),
    )
    const lastReply = replies.at(-1)
    if (lastReply === undefined || replies.length < MIN_UNHEARD_REPLIES) return holds()
    // The servers' lines can be compared only if the file or its timestamps put them in order.
    if (!history.hasOrder) return holds()
    const timeUntilRunEnds = createWaitMeter(history)
    const firstReply = replies[0] ?? lastReply
    const timeoutsSpanned = timeUntilRunEnds(firstReply).timeouts - timeUntilRunEnds(lastReply).timeouts
    if (timeoutsSpanned < LONG_WAIT_TIMEOUTS) return holds()
    return violates({ count: replies.length }, { at: lastReceipt })
  },
})

/** Returns a server's latest transition up to `end` that receives a message or starts it, or else its first. */
function findLastReceiptOrStart(end: TraceTransition): TraceTransition {
  let transition = end
  while (transition.previous !== null && transition.received === null && !transition.event.isStart)
    transition = transition.previous
  return transition
}

/** Lists the transitions, from the given one on, that send a reply to its server. */
const listRepliesAfter = (
  { node, causalPosition }: TraceTransition,
  { transitions }: TraceHistory,
): TraceTransition[] =>
  transitions
    .slice(causalPosition)
    .filter(({ peer, requestTransition }) => peer === node && requestTransition !== null)

/**
 * A leader sends heartbeats often enough to keep its followers from timing out: broadcastTime ≪ electionTimeout.
 *
 * The evidence is a streak of leaders, each deposed by a follower that had heard from it, timed out, and then
 * reached it with RequestVote. So the leader had neither crashed nor been cut off.
 */
const leadersStayInOffice = defineRule({
  section: '§5.6',
  severity: 'warning',
  when: ({ event }) => event.kind === 'timeout',
  needs: ['term'],
  check(transition, history) {
    const streak = streaksByFirstTimeout(history).get(transition) ?? []
    if (streak.length < MIN_DEPOSED_LEADERS) return holds()
    if (!history.hasTimestamps) return unchecked('timestamps')
    const silence = median(streak, ({ timeout, lastContact }) => timeout.event.at - lastContact.event.at) ?? 0
    const interval = history.habits.heartbeatMicros
    // This timeout has already begun the next term.
    const firstDeposedTerm = transition.term - 1
    return violates({
      term: firstDeposedTerm,
      count: streak.length,
      silence,
      hadHeartbeats: streak.some(({ lastContact }) => isLeaderRequest(lastContact.received)),
      wasHeartbeatOverdue: interval === null || silence > interval,
    })
  },
})

/** The streaks of leaders that were deposed by their followers, each keyed by its first timeout. */
const streaksByFirstTimeout = oncePerRun(
  (history) => new Map(listDepositionStreaks(history).map((streak) => [streak[0]?.timeout, streak])),
)

/** The rules about the availability of the whole cluster. */
export const CLUSTER_PROGRESS_RULES = {
  LeadersStayInOffice: leadersStayInOffice,
  ServerKeepsRunning: serverKeepsRunning,
  ServerReceivesMessages: serverReceivesMessages,
  ClusterMakesProgress: clusterMakesProgress,
}
