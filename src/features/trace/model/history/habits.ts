// Raft leaves implementations some choices. These functions infer which ones a program made, from a whole run.

import { max, median, min } from 'd3-array'
import { isLessUpToDate, lastEntryOf, outcomeOf } from './logs.ts'
import type { TraceStep } from './step.ts'

const MIN_HEARTBEAT_SAMPLES = 3
/** A leader that was heard from within this many heartbeat intervals counts as alive. */
const LIVE_LEADER_HEARTBEATS = 1.5

/** The choices of a program that change what its trace must look like. */
export interface ProgramHabits {
  /** Whether every reply has the server's term after handling the request. Many programs fill it in earlier. */
  readonly hasExactReplyTerms: boolean
  /** Whether servers reply as soon as they handle a request, so that they must have saved their state by then. */
  readonly repliesAtOnce: boolean
  /** Whether the lines of a server show the replies that it sends. */
  readonly logsReplies: boolean
  /** Whether a crash can lose state that the trace shows, because the server had not yet saved or revealed it. */
  readonly savesInBackground: boolean
  /** Whether servers ignore RequestVote while they believe that there is a leader (Thesis §4.2.3). */
  readonly ignoresCandidates: 'yes' | 'no' | 'maybe'
  /**
   * The kinds of replies whose higher term a server has ignored while it was waiting for them. Other ignored
   * replies may answer a request from an earlier term, and dropping those is a common and safe choice.
   */
  readonly ignoredReplyKinds: ReadonlySet<string | undefined>
  /** The median time between heartbeats in µs, or `null` without enough heartbeats or without timestamps. */
  readonly heartbeatMicros: number | null
  /** The longest time in µs that a server with committed entries to apply took to apply the next one. */
  readonly longestApplyMicros: number
}

/** Infers a program's habits from the steps of one run, whose requests and replies are already paired. */
export function inferHabits(steps: readonly TraceStep[]): ProgramHabits {
  const appends = steps.filter((step) => step.received?.kind === 'AppendEntries' && step.isInOwnTerm)
  const votes = steps.filter(({ received, accepted }) => received?.kind === 'RequestVote' && accepted)
  // Some programs log no reply to InstallSnapshot, since it holds only a term.
  const snapshots = steps.filter(({ received }) => received?.kind === 'InstallSnapshot')
  const logsSnapshotReplies = snapshots.some(({ replyStep }) => replyStep !== null)
  // The reply to a server's last request may have been cut off.
  const requests = [...appends, ...votes, ...(logsSnapshotReplies ? snapshots : [])].filter(
    ({ next, replyStep }) => replyStep !== null || (next !== null && !next.followsGap),
  )
  const repliesAtOnce =
    requests.length > 0 &&
    requests.every(
      ({ event, replyStep }) => !event.isLoggedBeforeHandling && replyStep?.event.at === event.at,
    )
  const heartbeatMicros = measureHeartbeats(appends)
  return {
    hasExactReplyTerms: steps.every(hasExactReplyTerm),
    repliesAtOnce,
    logsReplies: steps.some(({ sent }) => sent?.kind.endsWith('Reply')),
    savesInBackground:
      !repliesAtOnce &&
      (steps.some(({ event }) => event.message !== null) ||
        steps.every(({ node }) => node === steps[0]?.node)),
    ignoresCandidates: inferIgnoresCandidates(steps, heartbeatMicros ?? 0),
    ignoredReplyKinds: findIgnoredReplyKinds(steps),
    heartbeatMicros,
    longestApplyMicros: measureLongestApply(steps),
  }
}

function hasExactReplyTerm({ sent, received, term, requestStep }: TraceStep): boolean {
  const arrivesUnset =
    received?.term === 0 && outcomeOf(received) === true && received.kind !== 'PreVoteReply'
  if (arrivesUnset) return false
  if (!sent?.kind.endsWith('Reply') || sent.kind === 'PreVoteReply') return true
  return (
    sent.term !== null &&
    sent.term >= Math.min(requestStep?.messageTerm ?? 0, term ?? Number.POSITIVE_INFINITY)
  )
}

/** Measures the pauses before requests that are empty or repeated, since new entries are sent at once. */
function measureHeartbeats(appends: readonly TraceStep[]): number | null {
  const latest: TraceStep[] = []
  const pauses: number[] = []
  for (const step of appends) {
    const last = latest[step.node]
    latest[step.node] = step
    const isHeartbeat = !step.entries?.length || !step.accepted
    if (!isHeartbeat || last === undefined || last.messageTerm !== step.messageTerm) continue
    const pause = step.event.at - last.event.at
    if (pause > 0) pauses.push(pause)
  }
  return pauses.length < MIN_HEARTBEAT_SAMPLES ? null : (median(pauses) ?? null)
}

function measureLongestApply(steps: readonly TraceStep[]): number {
  const measure = (apply: TraceStep) => {
    let due = apply
    while (due.previous?.appliedIndex === 0 && (due.previous.commit ?? 0) >= apply.appliedIndex)
      due = due.previous
    return apply.event.at - due.event.at
  }
  return (
    max(
      steps.filter(({ appliedIndex }) => appliedIndex > 0),
      measure,
    ) ?? 0
  )
}

/** Whether a step's server leads, or has reason to believe that another one does. */
export const mayKnowLeader = ({ followsGap, role, lastLeaderContact }: TraceStep): boolean =>
  followsGap || role === 'leader' || (role !== 'candidate' && lastLeaderContact !== null)

/**
 * The extension shows when a candidate is ignored that would otherwise get the vote. It is ruled out if one is
 * ignored although there is no leader, or deposes a live leader other than by a leadership transfer.
 */
function inferIgnoresCandidates(
  steps: readonly TraceStep[],
  heartbeatMicros: number,
): ProgramHabits['ignoresCandidates'] {
  const requests = steps.filter(({ received }) => received?.kind === 'RequestVote')
  const ignored = requests.filter(({ ignoresTerm }) => ignoresTerm)
  if (ignored.some((step) => mayKnowLeader(step) && refusesEligibleCandidate(step))) return 'yes'
  if (ignored.some((step) => step.replyStep !== null && !mayKnowLeader(step))) return 'no'
  if (steps.some(receivesLeadershipTransfer)) return 'maybe'
  const shortestSilence = min(requests, measureDeposedLeaderSilence)
  if (shortestSilence === undefined) return 'maybe'
  return shortestSilence > LIVE_LEADER_HEARTBEATS * heartbeatMicros ? 'maybe' : 'no'
}

function refusesEligibleCandidate({ entryId, log, accepted }: TraceStep): boolean {
  if (entryId === null || log === null || accepted) return false
  return !isLessUpToDate(entryId, lastEntryOf(log))
}

function receivesLeadershipTransfer({ received }: TraceStep): boolean {
  return received?.kind === 'Other' && /timeout_?now|transfer/i.test(received.name)
}

/** If a step makes its server leave a leader's term, returns how many µs ago it last heard from that leader. */
function measureDeposedLeaderSilence(step: TraceStep): number | undefined {
  const { term, oldTerm, oldRole, lastLeaderContact, event } = step
  if (term === null || oldTerm === null || term <= oldTerm) return undefined
  if (oldRole === 'leader') return 0
  return lastLeaderContact?.messageTerm === oldTerm ? event.at - lastLeaderContact.event.at : undefined
}

function findIgnoredReplyKinds(steps: readonly TraceStep[]): Set<string | undefined> {
  const oldestRequests = new Map<string, number>()
  for (const { node, peer, sent, requestStep } of steps) {
    if (!sent?.kind.endsWith('Reply')) continue
    const key = `${node} ${peer} ${sent.kind} ${sent.term}`
    oldestRequests.set(
      key,
      Math.min(requestStep?.messageTerm ?? 0, oldestRequests.get(key) ?? Number.POSITIVE_INFINITY),
    )
  }
  const isAwaited = ({ node, peer, role, term, received }: TraceStep) =>
    role === (received?.kind === 'RequestVoteReply' ? 'candidate' : 'leader') &&
    oldestRequests.get(`${peer} ${node} ${received?.kind} ${received?.term}`) === term
  return new Set(
    steps.filter((step) => step.ignoresTerm && isAwaited(step)).map(({ received }) => received?.kind),
  )
}
