// Rules that find out why committed entries do not reach a server's state machine in a trace (§5.3). An entry can get
// stuck at four points: the follower does not store it, the leader does not say that it is committed, the follower
// ignores that, or the server does not apply it. A single delay proves nothing, so the rules wait until a server
// `isStuck`.

import { extent, least } from 'd3-array'
import { isLeaderRequest } from '../../events/parsed-line.ts'
import type { TraceHistory } from '../../history/history.ts'
import { findTerm, lacksEntry } from '../../history/logs.ts'
import type { TraceTransition } from '../../history/transition.ts'
import { findUnappliedEntry } from '../../progress/unapplied.ts'
import { estimateElectionTimeout } from '../../progress/waiting.ts'
import type { TransitionWith } from './evidence.ts'
import { isStuck, MIN_BACKGROUND_REPEATS, MIN_REPEATS } from './is-stuck.ts'
import { comesBefore, defineRule, oncePerRun, receives, restarts } from './rule.ts'
import { holds, unchecked, violates } from './rule-result.ts'

/**
 * If leaderCommit > commitIndex, a follower advances its commitIndex to min(leaderCommit, index of last new entry).
 *
 * The evidence is a series of missed chances: accepted requests that allowed a higher commitIndex, but left it as it
 * was. Each series is reported once. A request counts only if it would commit an entry of the current term, because
 * some correct followers wait for one.
 */
const followerLearnsCommit = defineRule({
  section: '§5.3',
  severity: 'warning',
  when: acceptsRequestWithPrevLogIndex,
  needs: ['commit', 'leaderCommit', 'log', 'isAfterHandling'],
  check(transition, history) {
    const { commit, leaderCommit, log, lastAcknowledged } = transition
    const allowedCommit = Math.min(leaderCommit, lastAcknowledged)
    if (allowedCommit <= Math.max(commit, log.lastCompactedIndex)) return holds()
    const mayAwaitCurrentTerm = findTerm(log, allowedCommit) !== transition.term
    if (mayAwaitCurrentTerm) return holds()

    const { count, hasJustBecomeStuck } = recordMissedChance(transition, history)
    if (!hasJustBecomeStuck) return holds()
    return violates({ commit, leaderCommit, count })
  },
})

function acceptsRequestWithPrevLogIndex(transition: TraceTransition): boolean {
  const { accepted, entryId: prevLogEntry } = transition
  return receives(transition, 'AppendEntries') && accepted === true && prevLogEntry !== null
}

/** For each server, its latest series of missed chances, all at the same commitIndex. */
const missedChancesByServer = oncePerRun(() => new Map<number, TraceTransition[]>())

/**
 * Adds a transition to its server's series of missed chances, or starts a new series if commitIndex has changed.
 * @returns The length of the series, and whether this transition is the one that makes it count as stuck.
 */
function recordMissedChance(transition: TransitionWith<'commit'>, history: TraceHistory) {
  const byServer = missedChancesByServer(history)
  const earlier = byServer.get(transition.node) ?? []
  const series = earlier[0]?.commit === transition.commit ? earlier : []
  const wasStuck = isStuck(series, MIN_REPEATS, history)
  series.push(transition)
  byServer.set(transition.node, series)
  return { count: series.length, hasJustBecomeStuck: !wasStuck && isStuck(series, MIN_REPEATS, history) }
}

/** A delay in applying an entry is unusual once it is this many times the longest delay of any applied entry. */
const UNUSUAL_DELAY_FACTOR = 2

/**
 * If commitIndex > lastApplied, apply the next entry. This is checked when a server stops or the run ends.
 *
 * No-ops need not be applied. Any other entry is reported if its delay is unusual for this run and has lasted.
 */
const appliesCommittedEntries = defineRule({
  section: '§5.3',
  severity: 'warning',
  when: ({ next, commit }) => (next === null || restarts(next)) && commit !== 0,
  needs: ['commit', 'log'],
  check(end, history) {
    if (!history.recordedKinds.has('apply')) return unchecked('applies')
    const unapplied = findUnappliedEntry(end, history)
    if (unapplied === null) return holds()
    const { index, transitionsWhileDue, mayLackLines, isOverdue } = unapplied
    // The entry's `apply` line may have been lost.
    if (mayLackLines) return unchecked('previousLine')
    const [commitTransition = end, ...laterTransitions] = transitionsWhileDue
    const delayMicros = end.event.at - commitTransition.event.at
    const isUsualDelay = delayMicros < UNUSUAL_DELAY_FACTOR * history.habits.longestApplyMicros
    if (isUsualDelay) return holds()
    // The server must have kept running for several heartbeats. `isOverdue` is false if their interval is unknown.
    // `isStuck` then uses the number of lines, with the higher threshold for work on a background thread.
    const hasLasted = isOverdue || isStuck(transitionsWhileDue, MIN_BACKGROUND_REPEATS, history)
    if (!hasLasted) return holds()
    return violates({ index, count: laterTransitions.length }, { at: commitTransition })
  },
})

/** How many requests must leave a lagging follower's log unchanged before it counts as stuck. */
const MIN_FRUITLESS_REQUESTS = 10

/**
 * A leader retries until all followers eventually store all entries (§5.3), and sends a snapshot if it has discarded
 * them (§7).
 *
 * The evidence is a follower that ends the run receiving one request after another, while its log stays the same and
 * lacks a committed entry. A leader that is still lowering prevLogIndex is making progress, so it is not reported.
 */
const followerCatchesUp = defineRule({
  section: '§5.3',
  severity: 'warning',
  when: ({ next, role }) => next === null && role === 'follower',
  needs: ['term', 'log'],
  check(end, history) {
    const { transitions } = history.inTerm(end.node, end.term)
    const requests = listRequestsWithoutProgress(transitions).filter((request) =>
      lacksCommittedEntry(request, history),
    )
    const [first] = requests
    if (first === undefined || !isStuck(requests, MIN_FRUITLESS_REQUESTS, history)) return holds()
    if (history.hasTimestamps && mayBeOneBurst(requests, history)) return holds()
    const leaderLog = history.inTerm(first.peer, end.term).leaderLogs.at(-1)
    const needsSnapshot = leaderLog !== undefined && leaderLog.lastCompactedIndex > end.log.length
    const obstacle = nameObstacle(requests, needsSnapshot)
    return violates({ leader: first.peer, count: requests.length, obstacle }, { at: first })
  },
})

/**
 * Lists the leader's requests that a follower has received since the last progress. Progress is a change in the
 * follower's log, or the rejection of a lower prevLogIndex than any before, which shows the leader backing up.
 */
function listRequestsWithoutProgress(transitions: readonly TraceTransition[]): TraceTransition[] {
  const requests = listTransitionsSinceLogChanged(transitions).filter(
    (transition) => isLeaderRequest(transition.received) && transition.isInOwnTerm,
  )
  const lowestRejection = least(requests, ({ accepted, entryId: prevLogEntry }) =>
    accepted === false ? prevLogEntry?.index : undefined,
  )
  return lowestRejection === undefined ? requests : requests.slice(requests.indexOf(lowestRejection))
}

/** Lists a server's transitions after the last one that changed its log, or all of them if none did. */
function listTransitionsSinceLogChanged(transitions: readonly TraceTransition[]): readonly TraceTransition[] {
  const lastChange = transitions.findLast(changesLog)
  return lastChange === undefined ? transitions : transitions.slice(transitions.indexOf(lastChange) + 1)
}

/** Whether a transition resizes the log or overwrites an entry. */
function changesLog({ log, oldLog, unchangedLength }: TraceTransition): boolean {
  const changesLength = log?.length !== oldLog?.length
  const writesEntries = unchangedLength < (log?.length ?? 0)
  return changesLength || writesEntries
}

/**
 * Whether a follower lacks an entry that was committed before it received a request. Two indexes are tested: the
 * request's leaderCommit, where the log may hold a conflicting entry or none, and the first index beyond the log.
 */
function lacksCommittedEntry(request: TraceTransition, { committed }: TraceHistory): boolean {
  const { log, leaderCommit } = request
  if (log === null) return false
  return [leaderCommit ?? 0, log.length + 1].some((index) => {
    const entry = committed.get(index)
    return (
      entry !== undefined &&
      comesBefore(entry.transition, request) &&
      lacksEntry(log, { index, term: entry.term })
    )
  })
}

/** What keeps a lagging follower from getting the entries that it lacks. */
type CatchUpObstacle =
  'snapshotIgnored' | 'snapshotNotSent' | 'rejected' | 'entriesIgnored' | 'entriesNotSent'

/** Names what keeps a follower from catching up, given the requests that made no progress. */
function nameObstacle(requests: readonly TraceTransition[], needsSnapshot: boolean): CatchUpObstacle {
  if (requests.some((request) => receives(request, 'InstallSnapshot'))) return 'snapshotIgnored'
  if (needsSnapshot) return 'snapshotNotSent'
  // Skip the first request, which may be the rejection that still counted as progress.
  const later = requests.slice(1)
  if (later.some(({ accepted }) => accepted === false)) return 'rejected'
  const leavesEntriesUnanswered = later.some(({ accepted, entries }) => accepted === null && entries?.length)
  return leavesEntriesUnanswered ? 'entriesIgnored' : 'entriesNotSent'
}

/**
 * A leader includes its commitIndex in AppendEntries, including heartbeats, so that followers find out (§5.3).
 *
 * The evidence is a follower that ends the run with an entry that its leader has committed, while request after
 * request has a lower leaderCommit.
 */
const leaderSendsCommit = defineRule({
  section: '§5.3',
  severity: 'warning',
  when: ({ next, role }) => next === null && role === 'follower',
  needs: ['term', 'commit', 'log'],
  check({ node: follower, term, commit, log }, history) {
    const index = Math.max(commit, log.lastCompactedIndex) + 1
    const committed = history.committed.get(index)
    const wasCommittedInThisTerm = committed !== undefined && committed.transition.term === term
    if (!wasCommittedInThisTerm) return holds()
    const committedEntry = { index, term: committed.term }
    if (lacksEntry(log, committedEntry)) return holds()

    const laterInTerm = history
      .inTerm(follower, term)
      .transitions.filter((transition) => comesBefore(committed.transition, transition))
    const requests = laterInTerm.filter(
      ({ received, isInOwnTerm, leaderCommit }) => received !== null && isInOwnTerm && leaderCommit !== null,
    )
    const [first] = requests
    const wasCommitSent = requests.some(({ leaderCommit }) => leaderCommit !== null && leaderCommit >= index)
    if (first === undefined || wasCommitSent) return holds()
    if (!isStuck(requests, MIN_REPEATS, history)) return holds()
    if (!history.hasTimestamps) return unchecked('timestamps')
    if (mayBeOneBurst(requests, history)) return holds()
    return violates(
      { follower, index, count: requests.length },
      { at: first, server: committed.transition.node },
    )
  },
})

/**
 * Whether the requests all arrived within one election timeout. They then prove nothing, because a burst of
 * commands can put many requests in flight that are outdated when they arrive.
 */
function mayBeOneBurst(requests: readonly TraceTransition[], history: TraceHistory): boolean {
  const [first = 0, last = 0] = extent(requests, ({ event }) => event.at)
  return last - first < estimateElectionTimeout(history)
}

/** The rules about committed entries that get stuck on their way to a state machine. */
export const FOLLOWER_PROGRESS_RULES = {
  FollowerCatchesUp: followerCatchesUp,
  LeaderSendsCommit: leaderSendsCommit,
  FollowerLearnsCommit: followerLearnsCommit,
  AppliesCommittedEntries: appliesCommittedEntries,
}
