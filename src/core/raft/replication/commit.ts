import { type LogIndex, logIndex, type ServerId } from '../../base/ids.ts'
import { allowedQuorumShortfall, breaksReportedRule, triggerBugIfEnabled } from '../model/broken-rules.ts'
import { isKeyValueCommand } from '../model/commands.ts'
import { highestValueReachedByQuorum, listVoters } from '../model/configuration.ts'
import { InvariantViolationError, type RaftContext } from '../model/effects.ts'
import { entryAt, type LogEntry, lastIndex, termAt } from '../model/log.ts'
import type { AppendEntries } from '../model/messages.ts'
import type { JointOrMinorityQuorum } from '../model/replication-facts.ts'
import type { CommittedTerm } from '../model/rules.ts'
import { currentConfiguration, findPeer, type Server } from '../model/server.ts'
import { type ApplyEntryResult, applyEntry } from '../model/state-machine.ts'
import { scheduleCompactionIfNeeded } from './compaction.ts'
import { appliesUncommitted, stopsAtOldEntry } from './injected-bugs.ts'

/**
 * Advances the leader's commitIndex to the highest entry of its own term that a majority stores (§5.3,
 * §5.4.2; Figure 2, last rule for leaders). Entries of earlier terms are committed along with it, never by
 * counting replicas, because a later leader could still erase them (Figure 8).
 */
export function advanceCommitIndex(server: Server, context: RaftContext): void {
  const { id, currentTerm: term, commitIndex, log } = server
  if (commitIndex >= log.length) return
  const index = highestOnMajority(server, allowedQuorumShortfall(context.settings))
  const entryTerm = index > commitIndex ? termAt(log, index) : null
  if (entryTerm === term && stopsAtOldEntry(server, index, context)) return
  const isOld = entryTerm !== null && entryTerm !== term
  const isHeld = isOld && !triggerBugIfEnabled(server, 'commitOldTerms', context)
  const commits = entryTerm !== null && !isHeld
  context.rules?.report('leader.commit', commits, { index, commitIndex, holders: holdersOf(server, index) })
  const onMinority = commits && commitsOnMinority(server, index, context)
  // The leader checks after every input, but reports only once that it is holding an entry back.
  if (entryTerm === null || (isHeld && index === server.lastReportedHeldIndex)) return
  context.rules?.report('leader.ownTerm', isHeld, { index, entryTerm, currentTerm: term }, isOld && !isHeld)
  if (isHeld) {
    server.lastReportedHeldIndex = index
    const by = storedBy(server, index, context)
    context.out.fact({ kind: 'CommitHeld', server: id, rule: '§5.4.2', index, entryTerm, term, ...by })
    return
  }
  const first = logIndex(commitIndex + 1)
  let earlier = 0
  for (let i = first; i <= index; i++) if (termAt(log, i) !== term) earlier++
  const storedOn = holdersOf(server, index)
  setCommitIndex(server, index)
  const fact = {
    kind: 'Committed',
    server: id,
    rule: '§5.4.2',
    first,
    last: index,
    storedOn,
    earlier,
  } as const
  context.out.fact(onMinority ? { ...fact, onMinority } : fact)
}

/**
 * The highest index that a majority of the voters stores (§5.3); in joint consensus, a majority of both sets
 * (§6).
 */
const highestOnMajority = (server: Server, shortfall: number): LogIndex =>
  logIndex(
    highestValueReachedByQuorum(
      currentConfiguration(server),
      (voter) => lastStoredOn(server, voter),
      shortfall,
    ),
  )

/** Returns a follower's matchIndex or, for the leader itself, the last index that has reached its disk. */
const lastStoredOn = (leader: Server, voter: ServerId): number =>
  voter === leader.id
    ? leader.durableIndex
    : Math.min(findPeer(leader, voter)?.matchIndex ?? 0, leader.log.length)

const isOnMinority = (server: Server, index: LogIndex, { settings }: RaftContext): boolean =>
  settings.countMinority && index > highestOnMajority(server, 0)

const commitsOnMinority = (server: Server, index: LogIndex, context: RaftContext): boolean =>
  isOnMinority(server, index, context) && breaksReportedRule(server, 'countMinority', context)

function storedBy(
  server: Server,
  index: LogIndex,
  context: RaftContext,
): { readonly storedBy?: JointOrMinorityQuorum } {
  if (isOnMinority(server, index, context)) return { storedBy: 'Minority' }
  return currentConfiguration(server).next === null ? {} : { storedBy: 'Majorities' }
}

const holdersOf = (server: Server, index: LogIndex): ServerId[] =>
  listVoters(currentConfiguration(server)).filter((voter) => lastStoredOn(server, voter) >= index)

/**
 * Whether the leader has committed an entry of its own term, and so knows everything that is committed (§8,
 * Thesis §6.4).
 */
export const hasCommittedInCurrentTerm = ({ log, commitIndex, currentTerm }: Server): boolean =>
  termAt(log, commitIndex) === currentTerm

/** Returns the values that `hasCommittedInCurrentTerm` compares, for reporting a rule. */
export const describeCommittedTerm = ({ log, commitIndex, currentTerm }: Server): CommittedTerm => ({
  commitIndex,
  entryTerm: termAt(log, commitIndex),
  currentTerm,
})

/**
 * Raises a follower's commitIndex to the leader's (Figure 2, AppendEntries step 5). It stops at the last
 * index that the request covers, because later entries may differ from the leader's.
 */
export function learnCommitIndex(
  server: Server,
  request: AppendEntries,
  vouched: LogIndex,
  context: RaftContext,
): void {
  const { leaderCommit } = request
  const { commitIndex } = server
  const last = logIndex(Math.min(leaderCommit, vouched))
  const advances = last > commitIndex
  context.rules?.report('appendEntries.commit', advances, {
    leaderCommit,
    lastNewIndex: vouched,
    commitIndex,
    to: last,
  })
  if (!advances) return
  const first = logIndex(commitIndex + 1)
  setCommitIndex(server, last)
  const { id } = server
  context.out.fact({ kind: 'CommitLearned', server: id, rule: '§5.3', first, last, leader: request.leaderId })
}

/**
 * Sets commitIndex and discards a partially received snapshot that is now obsolete.
 * @throws InvariantViolationError if commitIndex would decrease.
 */
export function setCommitIndex(server: Server, to: LogIndex): void {
  const from = server.commitIndex
  if (to < from) throw new InvariantViolationError(server, { kind: 'CommitMovesBack', from, to })
  server.commitIndex = to
  if (server.incoming !== null && server.incoming.snapshot.lastIncludedIndex <= to) server.incoming = null
}

/**
 * Applies newly committed entries to the state machine in order (§5.3; Figure 2, "All Servers"). A leader
 * also replies to the clients that sent them (§8).
 */
export function applyCommitted(server: Server, context: RaftContext): void {
  const { id, lastApplied, commitIndex } = server
  const last = appliesUncommitted(server, context) ? lastIndex(server.log) : commitIndex
  if (last <= lastApplied) return
  context.rules?.report('server.apply', true, { commitIndex, lastApplied, to: last }, last > commitIndex)
  while (server.lastApplied < last) applyNextEntry(server, context)
  context.out.fact({ kind: 'Applied', server: id, rule: '§5.3', first: logIndex(lastApplied + 1), last })
  scheduleCompactionIfNeeded(server, context)
}

/** Applies the entry after lastApplied, which must exist, and answers its client if this leader appended it. */
export function applyNextEntry(server: Server, context: RaftContext): void {
  server.lastApplied = logIndex(server.lastApplied + 1)
  const entry = entryAt(server.log, server.lastApplied)
  const outcome = applyEntry(server, entry)
  reportOutcome(server, entry, outcome, context)
  answerClient(server, entry, outcome, context)
}

/**
 * Reports whether applying an entry opened or ended a client session, or skipped a command. Only the leader
 * emits facts, since all servers get the same outcome.
 */
function reportOutcome(
  server: Server,
  { index, request, command }: LogEntry,
  { result, skipped, ended }: ApplyEntryResult,
  { out, rules }: RaftContext,
): void {
  if (request === null) return
  const { id } = server
  const { client, serial } = request
  if (command.kind === 'OpenSession')
    rules?.report('session.open', true, { client, index, evictedCount: ended.length })
  const isClosed = skipped === 'Repeated' && result === null
  if (skipped === 'Repeated') rules?.report('session.duplicate', true, { client, serial, index, isClosed })
  if (skipped === 'SessionExpired') rules?.report('session.expired', true, { client, serial, index })
  if (server.role !== 'leader') return
  const why = isClosed ? 'Closed' : skipped
  if (why !== null)
    out.fact({ kind: 'CommandSkipped', server: id, rule: 'Thesis §6.3', client, index, serial, why })
  for (const endedSession of ended)
    out.fact({ kind: 'SessionEnded', server: id, rule: 'Thesis §6.3', ...endedSession })
  if (command.kind === 'OpenSession')
    out.fact({ kind: 'SessionOpened', server: id, rule: 'Thesis §6.3', client, session: index })
}

/**
 * Sends the client the result of an applied entry, if this leader appended it. In joint consensus, the reply
 * waits for the final configuration.
 */
function answerClient(
  server: Server,
  { command, index, term, request }: LogEntry,
  { result, skipped }: ApplyEntryResult,
  context: RaftContext,
): void {
  if (request === null || result === null || server.role !== 'leader' || term !== server.currentTerm) return
  if (command.kind === 'Configuration' && command.configuration.next !== null) return
  const { client, serial } = request
  const { id } = server
  if (isKeyValueCommand(command))
    context.out.fact({
      kind: 'CommandAnswered',
      server: id,
      rule: '§8',
      client,
      index,
      command,
      result,
      skipped,
    })
  context.out.send({ kind: 'ClientReply', from: id, to: client, leader: id, serial, result, upTo: index })
}
