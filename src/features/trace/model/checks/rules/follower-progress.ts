// Why committed entries do not reach a server's state machine (§5.3). Each rule waits for a pattern that lasts.

import { extent, minIndex } from 'd3-array'
import { isLeaderRequest } from '../../events/parsed-line.ts'
import type { TraceHistory } from '../../history/history.ts'
import { findTerm, lacksEntry } from '../../history/logs.ts'
import type { TraceStep } from '../../history/step.ts'
import { findUnappliedEntry } from '../../progress/unapplied.ts'
import { estimateElectionTimeout } from '../../progress/waiting.ts'
import type { StepWith } from './evidence.ts'
import { isStuck, MIN_BACKGROUND_REPEATS, MIN_REPEATS } from './is-stuck.ts'
import { defineRule, oncePerRun, receives } from './rule.ts'
import { holds, unchecked, violates } from './rule-result.ts'

/**
 * If leaderCommit > commitIndex, a follower advances its commitIndex to min(leaderCommit, index of last new entry).
 *
 * Some followers wait for an entry of the current term. A commitIndex is reported once, when it becomes stuck.
 */
const followerLearnsCommit = defineRule({
  section: '§5.3',
  severity: 'warning',
  when: (step) => receives(step, 'AppendEntries') && step.accepted === true && step.entryId !== null,
  needs: ['commit', 'leaderCommit', 'log', 'isAfterHandling'],
  check(step, history) {
    const { commit, leaderCommit, log } = step
    const allowedCommit = Math.min(leaderCommit, step.coveredIndex)
    if (allowedCommit <= Math.max(commit, log.base)) return holds()
    const mayAwaitCurrentTerm = findTerm(log, allowedCommit) !== step.term
    if (mayAwaitCurrentTerm) return holds()

    const missedChances = openMissedChances(step, history)
    const isAlreadyReported = isStuck(missedChances, MIN_REPEATS, history)
    missedChances.push(step)
    if (isAlreadyReported || !isStuck(missedChances, MIN_REPEATS, history)) return holds()
    return violates({ commit, leaderCommit, count: missedChances.length })
  },
})

const missedChancesByServer = oncePerRun((): TraceStep[][] => [])

/** Returns the growing list of requests that allowed a step's server to advance the commitIndex that it still has. */
function openMissedChances({ node, commit }: StepWith<'commit'>, history: TraceHistory): TraceStep[] {
  const byServer = missedChancesByServer(history)
  const earlier = byServer[node]
  if (earlier?.[0]?.commit === commit) return earlier
  byServer[node] = []
  return byServer[node]
}

/**
 * If commitIndex > lastApplied, apply the next entry. This is checked when a server stops or the run ends.
 *
 * No-ops need not be applied, and the server must have handled many events since it committed the entry, or have
 * taken far longer than any server took for another entry.
 */
const appliesCommittedEntries = defineRule({
  section: '§5.3',
  severity: 'warning',
  when: ({ next, commit }) => (next === null || next.event.starts) && commit !== 0,
  needs: ['commit', 'log'],
  check(end, history) {
    if (!history.recordedKinds.has('apply')) return unchecked('applies')
    const unapplied = findUnappliedEntry(end, history)
    if (unapplied === null) return holds()
    const { index, stepsWhileDue, mayLackLines, isOverdue } = unapplied
    if (mayLackLines) return unchecked('previousLine')
    const [commitStep = end, ...laterSteps] = stepsWhileDue
    const isUsualDelay = end.event.at - commitStep.event.at < 2 * history.habits.longestApplyMicros
    if (isUsualDelay || (!isOverdue && !isStuck(stepsWhileDue, MIN_BACKGROUND_REPEATS, history)))
      return holds()
    return violates({ index, count: laterSteps.length }, { at: commitStep })
  },
})

const MIN_FRUITLESS_REQUESTS = 10

/**
 * A leader retries until all followers eventually store all entries (§5.3), and sends a snapshot if it has discarded
 * them (§7).
 *
 * The evidence is a follower that ends the run receiving one request after another, while its log stays the same and
 * lacks a committed entry. A prevLogIndex that keeps reaching new lows is slow, but not stuck.
 */
const followerCatchesUp = defineRule({
  section: '§5.3',
  severity: 'warning',
  when: ({ next, role }) => next === null && role === 'follower',
  needs: ['term', 'log'],
  check(end, history) {
    const requests = listRequestsWithoutProgress(history.inTerm(end.node, end.term).steps).filter((request) =>
      lacksCommittedEntry(request, history),
    )
    const [first] = requests
    if (first === undefined || !isStuck(requests, MIN_FRUITLESS_REQUESTS, history)) return holds()
    if (history.hasTimestamps && mayBeOneBurst(requests, history)) return holds()
    const leaderLog = history.inTerm(first.peer, end.term).leaderLogs.at(-1)
    const needsSnapshot = leaderLog !== undefined && leaderLog.base > end.log.length
    const obstacle = nameObstacle(requests, needsSnapshot)
    return violates({ leader: first.peer, count: requests.length, obstacle }, { at: first })
  },
})

/** Lists the leader's requests among a follower's steps since its log last changed or prevLogIndex reached a new low. */
function listRequestsWithoutProgress(steps: readonly TraceStep[]): TraceStep[] {
  const lastChange = steps.findLastIndex(
    ({ log, oldLog, unchangedLength }) =>
      log?.length !== oldLog?.length || unchangedLength < (log?.length ?? 0),
  )
  const requests = steps
    .slice(lastChange + 1)
    .filter((step) => isLeaderRequest(step.received) && step.isInOwnTerm)
  const lowest = minIndex(requests, ({ accepted, entryId }) =>
    accepted === false ? entryId?.index : undefined,
  )
  return requests.slice(Math.max(0, lowest))
}

/** Whether a follower lacks the entry at leaderCommit, or the one after its log although that is committed. */
function lacksCommittedEntry({ log, leaderCommit, place }: TraceStep, { committed }: TraceHistory): boolean {
  if (log === null) return false
  return [leaderCommit ?? 0, log.length + 1].some((index) => {
    const entry = committed.get(index)
    return entry !== undefined && entry.step.place < place && lacksEntry(log, { index, term: entry.term })
  })
}

type Obstacle = 'snapshotIgnored' | 'snapshotNotSent' | 'rejected' | 'entriesIgnored' | 'entriesNotSent'

function nameObstacle(requests: readonly TraceStep[], needsSnapshot: boolean): Obstacle {
  if (requests.some((request) => receives(request, 'InstallSnapshot'))) return 'snapshotIgnored'
  if (needsSnapshot) return 'snapshotNotSent'
  const later = requests.slice(1)
  if (later.some(({ accepted }) => accepted === false)) return 'rejected'
  return later.some(({ accepted, entries }) => accepted === null && entries?.length)
    ? 'entriesIgnored'
    : 'entriesNotSent'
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
    const index = Math.max(commit, log.base) + 1
    const committed = history.committed.get(index)
    if (committed?.step.term !== term || lacksEntry(log, { index, term: committed.term })) return holds()
    const requests = history
      .inTerm(follower, term)
      .steps.filter(
        (step) =>
          step.place > committed.step.place &&
          step.received !== null &&
          step.isInOwnTerm &&
          step.leaderCommit !== null,
      )
    const [first] = requests
    if (first === undefined || requests.some(({ leaderCommit }) => (leaderCommit ?? index) >= index))
      return holds()
    if (!isStuck(requests, MIN_REPEATS, history)) return holds()
    if (!history.hasTimestamps) return unchecked('timestamps')
    if (mayBeOneBurst(requests, history)) return holds()
    return violates({ follower, index, count: requests.length }, { at: first, server: committed.step.node })
  },
})

/** Many commands at once can put a long series of outdated requests on their way, but not for a whole timeout. */
function mayBeOneBurst(requests: readonly TraceStep[], history: TraceHistory): boolean {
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
