// Why entries are not replicated, committed or applied (§5.3). Each rule waits for a pattern that lasts.

import { countLeadingMatches } from '#core/base/count-while.ts'
import type { RunHistory } from '../../history/history.ts'
import { findTerm, lacksEntry, lastCoveredIndex, outcomeOf } from '../../history/logs.ts'
import type { TraceStep } from '../../history/step.ts'
import { isLeaderRequest } from '../../parsed-line.ts'
import { appliedIndexes } from './apply.ts'
import { becomesLeader, defineRule, oncePerRun, receives } from './rule.ts'

/** How often something has to happen, and for how many heartbeat intervals, before it counts as stuck. */
const MIN_REPEATS = 5
const MIN_HEARTBEATS = 4

/** For each server, the requests that allowed it to advance its current commitIndex. */
const unusedCommits = oncePerRun((): TraceStep[][] => [])

/** The rules about entries that get stuck on their way to the state machine. */
export const REPLICATION_PROGRESS_RULES = {
  /** If AppendEntries fails because of log inconsistency, decrement nextIndex and retry. */
  NextIndexBacksOff: defineRule({
    section: '§5.3',
    severity: 'warning',
    when: (step) => receives(step, 'AppendEntries'),
    needs: ['messageTerm', 'peer'],
    check(step, run) {
      const { peer, node, messageTerm, entryId } = step
      const { refusals = [], ignored = 0 } =
        unresolvedMismatches(run).get(`${peer} ${node} ${messageTerm}`) ?? {}
      if (refusals[0] !== step || ignored < MIN_REPEATS - 1 || !isStuck(refusals, MIN_REPEATS, run)) return
      return { node: peer, follower: node, index: entryId?.index ?? 0, count: refusals.length }
    },
  }),

  /** A leader sends its entries to the followers, and commits those of its own term that a majority stores. */
  LeaderMakesProgress: defineRule({
    section: '§5.3',
    severity: 'warning',
    when: becomesLeader,
    needs: ['term', 'log', 'commit', 'oldRole'],
    check({ node, term }, run) {
      const { steps, highestCommit } = run.of(node, term)
      const last = steps.findLast(({ role }) => role === 'leader')
      if (!last?.log) return
      const voters = run.votersAt(last)
      if (voters === null) return 'members'
      let index = Math.max(highestCommit, last.log.base) + 1
      while (index <= last.log.length && findTerm(last.log, index) !== term) index++
      if (index > last.log.length) return
      for (const [cause, replies] of Object.entries(listRepliesSince(run, node, term, index, voters)))
        if (isStuck(replies, 2 * MIN_REPEATS, run))
          return { step: replies[0] ?? last, cause, index, count: replies.length - 1 }
      return undefined
    },
  }),

  /** A follower advances its commitIndex to leaderCommit. Some wait for an entry of the current term. */
  FollowerLearnsCommit: defineRule({
    section: '§5.3',
    severity: 'warning',
    when: (step) => receives(step, 'AppendEntries') && step.accepted === true && step.entryId !== null,
    needs: ['commit', 'leaderCommit', 'log', 'isAfterHandling'],
    check(step, run) {
      const { node, commit, leaderCommit, log } = step
      const limit = Math.min(leaderCommit, step.coveredIndex)
      if (limit <= Math.max(commit, log.base) || findTerm(log, limit) !== step.term) return
      const earlier = unusedCommits(run)[node]
      const unused = earlier?.[0]?.commit === commit ? earlier : []
      const wasStuck = isStuck(unused, MIN_REPEATS, run)
      unusedCommits(run)[node] = unused
      unused.push(step)
      return !wasStuck && isStuck(unused, MIN_REPEATS, run) && { commit, leaderCommit, count: unused.length }
    },
  }),

  /** If commitIndex > lastApplied, apply the next entry. This is checked when a server stops or the run ends. */
  AppliesCommittedEntries: defineRule({
    section: '§5.3',
    severity: 'warning',
    when: ({ next, commit }) => (next === null || next.event.starts) && commit !== 0,
    needs: ['commit', 'log'],
    check(end, run) {
      if (!run.kinds.has('apply')) return 'applies'
      const since: TraceStep[] = []
      let step = end as TraceStep
      for (; step.previous !== null && step.appliedIndex === 0 && !step.event.starts; step = step.previous) {
        if (step.followsGap) return 'previousLine'
        since.push(step)
      }
      const { log, commit } = end
      // The first entry of a term may be a no-op, which is never applied.
      const mayBeNoOp = (at: number) =>
        !appliedIndexes(run).has(at) && findTerm(log, at) !== findTerm(log, at - 1)
      let index = Math.max(step.appliedIndex, log.base) + 1
      while (index <= Math.min(commit, log.length) && mayBeNoOp(index)) index++
      const due = since.filter((other) => (other.commit ?? 0) >= index).reverse()
      return (
        index <= log.length &&
        isStuck(due, 2 * MIN_REPEATS, run) && { step: due[0] ?? end, index, count: due.length - 1 }
      )
    },
  }),
}

/** Whether steps of one server are numerous and far enough apart not to be one burst of messages. */
function isStuck(steps: readonly TraceStep[], minCount: number, { habits }: RunHistory): boolean {
  const duration = (steps.at(-1)?.event.at ?? 0) - (steps[0]?.event.at ?? 0)
  return steps.length >= minCount && duration >= MIN_HEARTBEATS * (habits.heartbeatMicros ?? 0)
}

/** A follower's refusals since prevLogIndex last fell. `ignored` counts those after the leader heard of others. */
interface Mismatch {
  readonly refusals: TraceStep[]
  readonly prevLogIndex: number
  heard: number
  ignored: number
}

/** The log mismatches that last until the end of their term, keyed by leader, follower and term. */
const unresolvedMismatches = oncePerRun(({ steps, kinds }) => {
  const mismatches = new Map<string, Mismatch>()
  for (const step of steps) {
    const { node, peer, messageTerm, received, entryId: prev, log, event } = step
    if (
      received?.kind === 'AppendEntriesReply' &&
      !outcomeOf(received) &&
      (step.role ?? 'leader') === 'leader'
    ) {
      const mismatch = mismatches.get(`${node} ${peer} ${messageTerm ?? step.term}`)
      if (mismatch !== undefined) mismatch.heard++
    }
    if (!isLeaderRequest(event.message) || prev === null) continue
    const key = received ? `${peer} ${node} ${messageTerm}` : `${node} ${peer} ${messageTerm}`
    const matches = received && (step.accepted ?? (log && !lacksEntry(log, prev)))
    const backsOff =
      event.message?.kind === 'InstallSnapshot' || prev.index < (mismatches.get(key)?.prevLogIndex ?? 0)
    if (matches || backsOff) mismatches.delete(key)
    const isCurrent = messageTerm === (step.term ?? step.replyStep?.sent?.term)
    if (received?.kind !== 'AppendEntries' || matches !== false || !isCurrent) continue
    const mismatch = mismatches.get(key) ?? { refusals: [], prevLogIndex: prev.index, heard: 0, ignored: 0 }
    mismatches.set(key, mismatch)
    mismatch.refusals.push(step)
    if (mismatch.heard > mismatch.ignored + 1 || !kinds.has('recv AppendEntriesReply')) mismatch.ignored++
  }
  return mismatches
})

/**
 * Lists a leader's successful replies from the time that a majority had acknowledged entry `index`, and those
 * from up-to-date followers that it never sent the entry to.
 */
function listRepliesSince(
  run: RunHistory,
  leader: number,
  term: number,
  index: number,
  voters: readonly number[],
) {
  const { steps } = run.of(leader, term)
  const isSent = steps.some(({ sent }) => isLeaderRequest(sent) && lastCoveredIndex(sent) >= index)
  const isMajority = (servers: Set<number>) =>
    2 * voters.filter((voter) => servers.has(voter)).length > voters.length
  const [acknowledging, replying] = [new Set([leader]), new Set([leader])]
  const idle = new Set(
    voters.filter((voter) => {
      const last = run.of(voter, term).steps.findLast((step) => receives(step, 'AppendEntries'))
      return last?.entries?.length === 0 && last.coveredIndex === index - 1
    }),
  )
  const counts: number[] = []
  const stalled = { uncommitted: [] as TraceStep[], unsent: [] as TraceStep[] }
  for (const reply of steps) {
    const { peer, received, role, log } = reply
    if (peer === null || !receives(reply, 'AppendEntriesReply', 'InstallSnapshotReply')) continue
    counts[peer] = (counts[peer] ?? 0) + 1
    if (outcomeOf(received) === false || role !== 'leader' || (log?.length ?? 0) < index) continue
    replying.add(peer)
    const { matchAtReplies } = run.of(peer, term)
    // Replies can be late, so one covers the entry for sure only once there are more than those that do not.
    const isLateEnough = counts[peer] > countLeadingMatches(matchAtReplies, (match) => match < index)
    const match = run.findMatch(peer, term, reply)
    if (isLateEnough && match >= index && Number.isFinite(match)) acknowledging.add(peer)
    if (isMajority(acknowledging)) stalled.uncommitted.push(reply)
    else if (!isSent && isMajority(replying) && idle.has(peer)) stalled.unsent.push(reply)
  }
  return stalled
}
