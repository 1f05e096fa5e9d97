// Figure 2 of the Raft paper: the receiver implementation of "AppendEntries RPC".

import { max } from 'd3'
import type { RunHistory } from '../../history/history.ts'
import { findTerm, lacksEntry, lastCoveredIndex, listNamedEntries, termsDiffer } from '../../history/logs.ts'
import type { TraceStep } from '../../history/step.ts'
import { appliesInHandlers } from './apply.ts'
import { findSnapshotRequest } from './install-snapshot.ts'
import { changes, defineRule, MAX_HANDLER_MICROS, receives } from './rule.ts'

/** The rules about how a follower's log and commitIndex change. */
export const APPEND_ENTRIES_RULES = {
  /** 2. Reply false if the log has no entry at prevLogIndex whose term matches prevLogTerm. */
  ConsistencyCheck: defineRule({
    section: '§5.3',
    severity: 'problem',
    when: (step) => namesPreviousEntry(step) && step.accepted !== false,
    needs: ['accepted', 'entryId', 'log', 'peer'],
    check(step) {
      const { entryId: prev, peer, event, replyStep, oldRole, oldTerm } = step
      const final = event.early ? replyStep?.log : step.log
      if (!final || step.coveredIndex < prev.index || (event.early && replyStep?.term !== step.messageTerm))
        return
      // The previous line may lack a snapshot, or a leader's no-op, that was added in the background.
      const mayBeOutdated =
        event.early || final.base >= prev.index || (oldRole !== 'follower' && prev.term === oldTerm)
      const log = step.oldLog ?? final
      if (!lacksEntry(log, prev) || (mayBeOutdated && !lacksEntry(final, prev))) return
      const hasNoEffect = step.entries?.length === 0 && log === final && step.commit === step.oldCommit
      const ownTerm = prev.index > log.length ? null : findTerm(log, prev.index)
      return { step: step.decision, peer, prev, ownTerm, length: log.length, isHarmless: hasNoEffect }
    },
  }),

  /** Otherwise, accept the request. A follower may refuse one that starts among its committed entries. */
  AcceptsMatchingEntries: defineRule({
    section: '§5.3',
    severity: 'warning',
    when: (step) => namesPreviousEntry(step) && step.accepted === false && step.role !== 'candidate',
    needs: ['entryId', 'messageTerm', 'peer', 'isAfterHandling'],
    check(step, { kinds }) {
      const { entryId: prev, messageTerm, peer, oldLog, log, acknowledged } = step
      if (messageTerm < Math.max(step.term ?? 0, step.replyStep?.sent?.term ?? 0)) return
      const details = { step: step.decision, peer, prev }
      if (oldLog !== null && log !== null) {
        const matches = prev.index === 0 || (prev.term > 0 && prev.term === findTerm(oldLog, prev.index))
        return (
          matches &&
          prev.index >= Math.max(log.base, step.commit ?? 0) && { ...details, acknowledgedIndex: null }
        )
      }
      // Without the log, an earlier acknowledgment shows the match, unless a snapshot or restart may have hidden it.
      if (acknowledged?.term !== messageTerm || prev.index > acknowledged.index) return 'log'
      return kinds.has('recv InstallSnapshot') || kinds.has('start')
        ? 'log'
        : { ...details, acknowledgedIndex: acknowledged.index }
    },
  }),

  /** 3. Delete entries only if they conflict with the leader's. Figure 13 says the same of snapshots. */
  DeletesOnlyConflicts: defineRule({
    section: '§5.3',
    severity: 'problem',
    when: (step) => changes(step, 'log') && !(step.role === 'leader' && step.oldRole === 'leader'),
    needs: ['log', 'oldLog', 'isAfterHandling'],
    check(step, run) {
      const { oldLog, log, keptLength, role } = step
      if (keptLength >= oldLog.length) return
      const snapshot = findSnapshotRequest(step, run)
      const requests = snapshot ? [snapshot, ...step.causes] : step.causes
      const [request] = requests
      if (request === undefined && !showsRequests(step, run)) return 'messageType'
      const named = requests.flatMap(({ received }) => listNamedEntries(received))
      const reach = Math.min(oldLog.length, Math.max(keptLength, log.base) + 1)
      if (named.some((entry) => entry.index <= reach && lacksEntry(oldLog, entry))) return
      const mayHideConflict =
        log.length > keptLength && named.some(({ index, term }) => index > 0 && term === 0)
      if (mayHideConflict || requests.some(({ received }) => !Number.isFinite(lastCoveredIndex(received))))
        return 'entries'
      const first = Math.max(keptLength, Math.min(log.base, oldLog.length - 1)) + 1
      const isUncommitted =
        first >
        Math.min(step.oldCommit ?? 0, request === step ? Number.POSITIVE_INFINITY : (step.commit ?? 0))
      const isUnacknowledged =
        first > (step.acknowledged?.index ?? 0) && (role !== 'leader' || run.electsItself(step))
      // A restart that was not logged loses the entries that were not saved yet. Other servers may have
      // committed them, but then the restart also takes commitIndex back below them.
      const mayBeLostInRestart = isUnacknowledged && (isUncommitted || first > (step.commit ?? first))
      if (mayBeLostInRestart && run.habits.savesInBackground && (!request || showsAcknowledgments(run)))
        return
      const leaderTerm = request ? run.findLeaderTerm(request.peer, request.messageTerm, first) : 0
      const isObsolete = isUncommitted && (leaderTerm < 0 || termsDiffer(leaderTerm, findTerm(oldLog, first)))
      const trigger = nameTrigger(step, request)
      return {
        first,
        last: oldLog.length,
        trigger,
        peer: request?.peer ?? null,
        isHarmless: request ? isObsolete : isUncommitted && isUnacknowledged,
      }
    },
  }),

  /** 3 and 4. Delete a conflicting entry and all that follow it, and append any new entries. */
  StoresEntries: defineRule({
    section: '§5.3',
    severity: 'problem',
    when: (step) => namesPreviousEntry(step) && step.accepted === true,
    needs: ['entryId', 'entries', 'log', 'peer', 'isAfterHandling'],
    check(step) {
      const { peer, log, oldLog, coveredIndex } = step
      const logs = [log, step.settled.log ?? log, step.replyStep?.log ?? log]
      const [prev, ...entries] = listNamedEntries(step.received)
      if (prev === undefined || logs.every((other) => lacksEntry(other, prev))) return
      const missing = entries.find((entry) => logs.every((other) => lacksEntry(other, entry)))
      if (missing !== undefined)
        return { step: step.decision, peer, entry: missing, fault: 'missing' } as const
      const hasReplaced = oldLog !== null && step.keptLength < Math.min(oldLog.length, coveredIndex)
      const entry = { index: coveredIndex + 1, term: findTerm(log, coveredIndex + 1) }
      return (
        hasReplaced && log.length > coveredIndex && ({ peer, entry, fault: 'keptAfterConflict' } as const)
      )
    },
  }),

  /** 4. A follower appends nothing but the entries of a request. */
  AppendsOnlyLeaderEntries: defineRule({
    section: '§5.3',
    severity: 'problem',
    when: (step) => changes(step, 'log') && step.role !== 'leader' && step.oldRole !== 'leader',
    needs: ['log', 'oldLog', 'role', 'oldRole', 'isAfterHandling'],
    check(step, run) {
      const { log, oldLog, oldRole, oldTerm } = step
      const [index, term] = [log.length, findTerm(log, log.length)]
      if (index <= Math.max(oldLog.length, log.base)) return
      if (step.event.kind === 'propose') return { index, term, isProposal: true }
      // A candidate can win, append and step down between two lines.
      if (run.of(step.node, term).hasLed || (oldRole === 'candidate' && term === oldTerm)) return
      if (run.mayHaveLedUnseen(step)) return
      // Some programs send snapshots, together with later entries, in an AppendEntries without entries.
      if (log.base > oldLog.length && step.entries?.length === 0) return
      const covered = max(step.causes, ({ received }) => lastCoveredIndex(received))
      if (covered === undefined && !showsRequests(step, run)) return 'messageType'
      return index > (covered ?? 0) && { index, term, isProposal: false }
    },
  }),

  /** 5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry). */
  FollowerCommitIndex: defineRule({
    section: '§5.3',
    severity: 'problem',
    when: (step) => changes(step, 'commit') && step.role !== 'leader' && step.oldRole !== 'leader',
    needs: ['commit', 'oldCommit', 'role', 'oldRole'],
    check(step, run) {
      const { commit, oldCommit, log, leaderContact } = step
      // A snapshot from elsewhere is committed. One that the server takes itself proves nothing.
      const isOwnSnapshot =
        step.event.kind === 'state' &&
        (log?.base ?? 0) <= (step.oldLog?.length ?? -1) &&
        !findSnapshotRequest(step, run)
      const trusted = isOwnSnapshot && !step.event.early ? step.before : step.after
      if (commit <= Math.max(oldCommit, trusted.snapshot ?? 0, trusted.log?.base ?? 0)) return
      if (run.mayHaveLedUnseen(step)) return
      // A background thread may act on the last request later.
      const mayBeDeferred = leaderContact?.received && !step.received?.kind.endsWith('Reply')
      const causes = isOwnSnapshot ? step.causes.filter((cause) => mayContain(cause, step, run)) : step.causes
      const requests = causes.length === 0 && mayBeDeferred ? [leaderContact] : causes
      const [request] = requests
      // A candidate can win and commit between two lines, and etcd starts with committed entries.
      if (request === undefined && (step.oldRole === 'candidate' || step.event.early)) return
      if (request === undefined && !showsRequests(step, run)) return 'messageType'
      if (requests.some((other) => receives(other, 'AppendEntries') && other.leaderCommit === null))
        return 'leaderCommit'
      const limit = max(requests, findCommitLimit) ?? 0
      if (commit <= limit) return
      const { peer = null, leaderCommit = null } = request ?? {}
      const isHarmless =
        log === null
          ? commit <= (leaderCommit ?? 0)
          : commit <= log.length && run.isCommitted(commit, findTerm(log, commit), step)
      return { commit, limit, peer, leaderCommit, isHarmless }
    },
  }),
}

/** A heartbeat without prevLogIndex makes no claim about the log. */
const namesPreviousEntry = (step: TraceStep): boolean =>
  receives(step, 'AppendEntries') && !(step.entryId === null && step.entries?.length === 0)

/** Whether a request that caused a step's change would show in the trace, and would have been understood. */
const showsRequests = (step: TraceStep, run: RunHistory): boolean =>
  run.kinds.has('recv AppendEntries') && (step.received ?? step.previous?.received)?.kind !== 'Other'

/** Whether a follower's acknowledgment would show on its own lines. A run may end before any is sent. */
const showsAcknowledgments = ({ kinds, habits }: RunHistory): boolean =>
  kinds.has('send AppendEntriesReply') || (habits.logsReplies && !kinds.has('recv AppendEntriesReply'))

/** Whether a request was handled before a step, or its handler may have written the step's line. */
const mayContain = (request: TraceStep, step: TraceStep, run: RunHistory): boolean =>
  request.event.at - step.event.at <= MAX_HANDLER_MICROS || appliesInHandlers(run)

/** Returns the highest commitIndex that a request allows. */
function findCommitLimit({ leaderCommit, received, accepted, entryId }: TraceStep): number {
  const matched = entryId === null ? Number.POSITIVE_INFINITY : lastCoveredIndex(received)
  return accepted === false ? 0 : Math.min(leaderCommit ?? matched, matched)
}

/** Names what a server was doing when it deleted entries. */
function nameTrigger({ log, oldLog, role }: TraceStep, request: TraceStep | undefined) {
  if (request?.received?.kind === 'InstallSnapshot') return 'installSnapshot' as const
  if ((log?.base ?? 0) > (oldLog?.base ?? 0)) return 'compaction' as const
  if (request !== undefined) return 'appendEntries' as const
  return role === 'leader' ? ('election' as const) : ('other' as const)
}
