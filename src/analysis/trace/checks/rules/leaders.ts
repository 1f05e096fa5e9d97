// Figure 2 of the Raft paper: "Rules for Servers: Leaders".

import { findTerm, listNamedEntries, termsDiffer } from '../../history/logs.ts'
import { findCommitSupport, findQuorumShortfall } from '../../history/quorum.ts'
import type { TraceStep } from '../../history/step.ts'
import { isLeaderRequest } from '../../parsed-line.ts'
import { changes, defineRule, MAX_HANDLER_MICROS, oncePerRun, receives } from './rule.ts'

/** Term 0 stands for an unknown term, unless the terms of other entries are understood. */
const showsEntryTerms = oncePerRun(({ steps }) =>
  steps.some(({ log }) => log && findTerm(log, log.length) > 0),
)

/** The rules about what a leader appends, sends and commits. */
export const LEADER_RULES = {
  /** If a command is received from a client, append an entry with the current term. */
  AppendsInOwnTerm: defineRule({
    section: '§5.3',
    severity: 'problem',
    when: (step) => changes(step, 'log') && step.role === 'leader',
    needs: ['log', 'oldLog', 'term', 'oldTerm', 'isAfterHandling'],
    check({ log, oldLog, term, oldTerm }, run) {
      const entryTerm = findTerm(log, log.length)
      const hasAppended = term === oldTerm && log.length > Math.max(oldLog.length, log.base)
      if (hasAppended && entryTerm === 0 && !showsEntryTerms(run)) return 'entries'
      return hasAppended && entryTerm !== term && { index: log.length, entryTerm, term }
    },
  }),

  /** Send AppendEntries with the leader's own entries and commitIndex. */
  RequestMatchesLeader: defineRule({
    section: '§5.3',
    severity: 'problem',
    when: ({ event }) => isLeaderRequest(event.message),
    needs: ['messageTerm', 'peer'],
    check(step, run) {
      const { messageTerm: term, event, received } = step
      const [node, peer] = received ? [step.peer, step.node] : [step.node, step.peer]
      const { steps, hasGap, hasLed, hasRewrittenLog, highestCommit } = run.of(node, term)
      if (!hasLed || hasRewrittenLog || (received && run.kinds.has(`send ${received.kind}`))) return
      if (hasGap) return 'previousLine'
      for (const { index, term: value } of listNamedEntries(event.message)) {
        const own = run.findLeaderTerm(node, term, index)
        // The last entries of the leader's own term may have no line.
        if (termsDiffer(value, own < 0 ? term : own))
          return { fault: 'entry', node, peer, index, value, own } as const
      }
      // The leader may commit more in the background, which only its next line shows.
      const isImmediate = !received && step.term === term && run.habits.repliesAtOnce
      const { next = null } = (isImmediate ? step : steps.findLast(({ role }) => role === 'leader')) ?? {}
      const isLast = next === null || next.event.starts || next.event.kind === 'crash'
      const own = Math.max(
        (isImmediate ? step.commit : null) ?? highestCommit,
        (isLast ? 0 : next.commit) ?? highestCommit,
      )
      const index = step.leaderCommit ?? 0
      return (
        index > own &&
        !(received && isLast) &&
        ({ fault: 'commit', node, peer, index, value: 0, own } as const)
      )
    },
  }),

  /** Set commitIndex = N only if log[N].term == currentTerm (Figure 8). */
  CommitsOwnTerm: defineRule({
    section: '§5.4.2',
    severity: 'problem',
    when: commitsAsLeader,
    needs: ['commit', 'oldCommit', 'oldRole', 'oldTerm', 'log'],
    check(step, run) {
      const { commit: index, log, node } = step
      const [term, entryTerm] = [leaderTermOf(step), findTerm(log, index)]
      if (!termsDiffer(entryTerm, term) || index <= (step.before.snapshot ?? 0)) return
      // An entry that an earlier leader committed, or that every server stores, can no longer be overwritten.
      const isEverywhere = run.servers.every(
        (other) => other === node || run.findMatch(other, term, step) >= index,
      )
      return {
        index,
        entryTerm,
        term,
        isHarmless: isEverywhere || run.isCommitted(index, entryTerm, step, term),
      }
    },
  }),

  /** Set commitIndex = N only if a majority of matchIndex[i] ≥ N. */
  CommitsOnMajority: defineRule({
    section: '§5.3',
    severity: 'problem',
    when: commitsAsLeader,
    needs: ['commit', 'oldCommit', 'oldRole', 'oldTerm'],
    check(step, run) {
      const { commit: index, log, before, after } = step
      const term = leaderTermOf(step)
      if (before.members !== after.members) return 'members'
      if (index <= (before.snapshot ?? 0) || (log !== null && termsDiffer(findTerm(log, index), term))) return
      const { event } = step
      const [nextReply] = step.findReceipts('next', 1)
      const isAlone =
        event.kind === 'state' &&
        run.kinds.has('recv AppendEntriesReply') &&
        step.oldRole === 'leader' &&
        (nextReply?.event.at ?? Number.POSITIVE_INFINITY) - event.at > MAX_HANDLER_MICROS
      const showsCause = isAlone || receives(step, 'AppendEntriesReply', 'InstallSnapshotReply')
      const shortfall = findQuorumShortfall(run, step, showsCause, (voter) =>
        findCommitSupport(run, step, term, index, voter),
      )
      return shortfall && typeof shortfall !== 'string' ? { ...shortfall, index } : shortfall
    },
  }),
}

/** Whether a leader's commitIndex rises at a step, or may do so. It may step down on the same line. */
function commitsAsLeader(step: TraceStep): boolean {
  const { role, oldRole, commit, oldCommit, received, event } = step
  const leads =
    (role ?? 'leader') === 'leader' ||
    (oldRole === 'leader' && /Vote|Reply/.test(received?.kind ?? '') && !event.early)
  return leads && changes(step, 'commit') && (commit === null || oldCommit === null || commit > oldCommit)
}

const leaderTermOf = ({ role, term, oldTerm }: TraceStep): number => (role === 'leader' ? term : oldTerm) ?? 0
