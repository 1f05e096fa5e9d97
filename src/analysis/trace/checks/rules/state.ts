// Figure 2 of the Raft paper: "State", and the rule about terms in "Rules for Servers: All Servers".

import { NO_VOTE } from '../../event.ts'
import { mayKnowLeader } from '../../history/habits.ts'
import type { RunHistory } from '../../history/history.ts'
import type { TraceStep } from '../../history/step.ts'
import { changes, defineRule, restarts } from './rule.ts'

/** The rules about terms, and about what survives a restart. */
export const STATE_RULES = {
  /** currentTerm increases monotonically and is persistent. A crash may lose a term that nobody has seen. */
  TermIncreases: defineRule({
    section: '§5.1',
    severity: 'problem',
    when: ({ event }) => event.kind !== 'apply' && event.kind !== 'crash',
    needs: ['term'],
    check(step, { habits, kinds }) {
      const { term, oldTerm, oldRole, commit, oldCommit, announcedTerm, event } = step
      // etcd logs a message when it is queued, which is before the term is saved.
      const isAnnounced = term < announcedTerm && !(event.starts && event.early)
      // Only a restart resets commitIndex, so that shows one even without a `start` line.
      const seemsRestarted = event.starts || (commit !== null && commit < (oldCommit ?? 0))
      // A candidate that has not asked for votes yet may still be saving its term, however fast others reply.
      const isUnsentCandidacy =
        oldRole === 'candidate' && announcedTerm < (oldTerm ?? 0) && kinds.has('send RequestVote')
      const mayBeUnsaved =
        habits.savesInBackground || isUnsentCandidacy || (seemsRestarted && kinds.has('send'))
      // The missing lines may show a restart, or may not.
      if (!isAnnounced && !mayBeUnsaved && step.followsGap && term < (step.previous?.term ?? 0))
        return 'previousLine'
      if (!isAnnounced && (term >= (oldTerm ?? 0) || mayBeUnsaved)) return
      const isHarmless = !isAnnounced && event.starts
      return { term, oldTerm: Math.max(announcedTerm, oldTerm ?? 0), isRestart: event.starts, isHarmless }
    },
  }),

  /** votedFor is persistent, and is cleared only in a new term. */
  VoteIsKept: defineRule({
    section: '§5.2',
    severity: 'problem',
    when: (step) => restarts(step) || changes(step, 'vote'),
    needs: ['vote', 'term', 'oldTerm', 'isAfterHandling'],
    check(step, run) {
      const { node, term, vote, event } = step
      const candidate = step.before.vote ?? NO_VOTE
      if (term !== step.oldTerm || vote !== NO_VOTE || candidate === NO_VOTE) return
      const { steps, hasLed } = run.of(node, term)
      const isOwn = candidate === node
      const isSent = steps.some(
        (other) => other.place < step.place && other.sentVote === candidate && other.isInOwnTerm,
      )
      if (!isSent && !(isOwn && run.habits.repliesAtOnce)) return !run.habits.logsReplies && 'accepted'
      // Clearing votedFor is a latent bug, which breaks safety only when the server votes again.
      const isHarmless = !event.starts || (isOwn && !hasLed) || isCutOff(step, run)
      return { term, candidate, isRestart: event.starts, isHarmless }
    },
  }),

  /** The log is persistent: a server saves entries before it acknowledges them. */
  LogIsKept: defineRule({
    section: 'Fig. 2',
    severity: 'problem',
    when: restarts,
    needs: ['log', 'oldLog', 'isAfterHandling'],
    check(step, run) {
      const { keptLength, oldLog, oldCommit } = step
      const isAcknowledged = keptLength < (step.acknowledged?.index ?? 0)
      if (keptLength === oldLog.length) return
      if (!isAcknowledged && !run.habits.repliesAtOnce) return !run.habits.logsReplies && 'accepted'
      const isCounted = isAcknowledged || keptLength < (oldCommit ?? 0)
      return {
        first: keptLength + 1,
        last: oldLog.length,
        isCounted,
        isHarmless: !isCounted || isCutOff(step, run),
      }
    },
  }),

  /** Servers start as followers. */
  StartsAsFollower: defineRule({
    section: '§5.2',
    severity: 'warning',
    when: restarts,
    needs: ['role'],
    check: ({ role, term, oldTerm }, { servers }) =>
      (role === 'leader' || role === 'candidate') && term === oldTerm && servers.length > 1 && { role },
  }),

  /** commitIndex increases monotonically. It is volatile, so a restart may reset it. */
  CommitIndexIncreases: defineRule({
    section: 'Fig. 2',
    severity: 'warning',
    when: (step) => changes(step, 'commit'),
    needs: ['commit', 'oldCommit'],
    check: ({ commit, oldCommit }) => commit < oldCommit && { commit, oldCommit },
  }),

  /** If a request or reply has a higher term, adopt it and become a follower. PreVote is exempt (Thesis §9.6). */
  AdoptsHigherTerm: defineRule({
    section: '§5.1',
    severity: 'problem',
    when: ({ received }) =>
      received !== null && received.kind !== 'Other' && !received.kind.startsWith('PreVote'),
    needs: ['term', 'messageTerm', 'peer'],
    check(step, { habits }) {
      const { term, messageTerm, peer, accepted } = step
      const kind = step.received?.kind
      if (!step.ignoresTerm || (kind?.endsWith('Reply') && !habits.ignoredReplyKinds.has(kind))) return
      if (kind === 'RequestVote' && !accepted && habits.ignoresCandidates !== 'no' && mayKnowLeader(step))
        return
      // Ignoring a message is as safe as losing it. Acting on it in the old term is not.
      return { peer, kind, term, messageTerm, isHarmless: !accepted }
    },
  }),

  /** Every RPC: reply false if term < currentTerm. */
  RejectsStaleTerm: defineRule({
    section: '§5.1',
    severity: 'problem',
    when: ({ received }) =>
      ['RequestVote', 'AppendEntries', 'InstallSnapshot'].includes(received?.kind ?? ''),
    needs: ['messageTerm', 'peer'],
    check(step) {
      const { messageTerm, peer, received, event, oldTerm } = step
      const term =
        step.term === null
          ? step.announcedTerm
          : Math.min(step.term, event.early ? step.term : (oldTerm ?? 0))
      return (
        messageTerm < term &&
        step.accepted && { step: step.decision, peer, kind: received?.kind, term, messageTerm }
      )
    },
  }),
}

/** Whether the server may have been stopped while it was saving: its last line made the change, and got no further. */
function isCutOff(restart: TraceStep, run: RunHistory): boolean {
  const last = restart.previous
  if (last === null || last.sent === null || !run.kinds.has(`recv ${last.sent.kind}`)) return false
  const madeChange =
    last.before.vote !== last.vote || (last.log !== last.oldLog && last.keptLength <= restart.keptLength)
  const { grants, replies } = run.of(last.peer, last.messageTerm)
  const reply = last.sent.kind === 'RequestVoteReply' ? grants.get(last.node) : replies.get(last.node)?.at(-1)
  return madeChange && !(reply !== undefined && run.mayPrecede(last, reply))
}
