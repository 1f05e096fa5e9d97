// Why entries are not replicated, committed or applied (§5.3). Each rule waits for a pattern that lasts.

import { countLeadingMatches } from '#core/base/count-while.ts'
import type { Log } from '#core/raft/model/log.ts'
import type { TraceHistory } from '../../history/history.ts'
import { findTerm, lacksEntry, lastCoveredIndex, outcomeOf } from '../../history/logs.ts'
import type { TraceStep } from '../../history/step.ts'
import { isLeaderRequest } from '../../parsed-line.ts'
import { appliedIndexes } from './apply.ts'
import type { StepWith } from './evidence.ts'
import { becomesLeader, defineRule, oncePerRun, receives } from './rule.ts'
import { holds, unchecked, violates } from './rule-result.ts'

/** How often something has to happen, and for how many heartbeat intervals, before it counts as stuck. */
const MIN_REPEATS = 5
const MIN_HEARTBEATS = 4
/** Work that programs often leave to a background thread gets more time. */
const MIN_BACKGROUND_REPEATS = 2 * MIN_REPEATS

/** Whether steps of one server are numerous and far enough apart not to be one burst of messages. */
function isStuck(steps: readonly TraceStep[], minCount: number, { habits }: TraceHistory): boolean {
  const duration = (steps.at(-1)?.event.at ?? 0) - (steps[0]?.event.at ?? 0)
  return steps.length >= minCount && duration >= MIN_HEARTBEATS * (habits.heartbeatMicros ?? 0)
}

/**
 * If AppendEntries fails because of log inconsistency, decrement nextIndex and retry.
 *
 * Only a mismatch that lasts until the end of the term counts, and it is reported at its first refusal. The leader
 * is not at fault if the refusals did not reach it.
 */
const nextIndexBacksOff = defineRule({
  section: '§5.3',
  severity: 'warning',
  when: (step) => receives(step, 'AppendEntries'),
  needs: ['messageTerm', 'peer'],
  check(step, history) {
    const { peer: leader, node: follower, messageTerm, entryId: prev } = step
    const mismatch = unresolvedMismatches(history).get(mismatchKey(leader, follower, messageTerm))
    if (mismatch?.refusals[0] !== step) return holds()
    const { refusals, informedRetries } = mismatch
    const leaderKnew = informedRetries >= MIN_REPEATS - 1
    if (!leaderKnew || !isStuck(refusals, MIN_REPEATS, history)) return holds()
    return violates({ follower, index: prev?.index ?? 0, count: refusals.length }, { server: leader })
  },
})

/** A follower's refusals of one leader's requests since prevLogIndex last fell. */
interface Mismatch {
  readonly refusals: TraceStep[]
  readonly prevLogIndex: number
  /** How many refusals the leader has received. */
  heardRefusals: number
  /** How many of the refused requests it sent although it had heard of earlier refusals. */
  informedRetries: number
}

type Mismatches = Map<string, Mismatch>

function mismatchKey(leader: number | null, follower: number | null, term: number | null): string {
  return `${leader} ${follower} ${term}`
}

/** The log mismatches that last until the end of their term. */
const unresolvedMismatches = oncePerRun((history) => {
  const mismatches: Mismatches = new Map()
  for (const step of history.steps) {
    if (leaderHearsRefusal(step)) recordHeardRefusal(mismatches, step)
    else if (sendsOrReceivesLeaderRequest(step)) recordRequest(mismatches, step, history)
  }
  return mismatches
})

function leaderHearsRefusal(step: TraceStep): boolean {
  const mayBeLeader = step.role === null || step.role === 'leader'
  return mayBeLeader && receives(step, 'AppendEntriesReply') && outcomeOf(step.received) !== true
}

function recordHeardRefusal(mismatches: Mismatches, { node, peer, messageTerm, term }: TraceStep): void {
  const mismatch = mismatches.get(mismatchKey(node, peer, messageTerm ?? term))
  if (mismatch !== undefined) mismatch.heardRefusals++
}

function sendsOrReceivesLeaderRequest(step: TraceStep): step is StepWith<'entryId'> {
  return isLeaderRequest(step.event.message) && step.entryId !== null
}

/** A request that matches or backs off ends a mismatch. One that is refused begins or continues one. */
function recordRequest(mismatches: Mismatches, step: StepWith<'entryId'>, history: TraceHistory): void {
  const { node, peer, messageTerm, received, entryId: prev } = step
  const key = received ? mismatchKey(peer, node, messageTerm) : mismatchKey(node, peer, messageTerm)
  const matches = matchesFollowerLog(step)
  if (matches === true || backsOff(step, mismatches.get(key))) mismatches.delete(key)
  if (matches !== false || !receivesCurrentAppendEntries(step)) return

  const mismatch = mismatches.get(key) ?? {
    refusals: [],
    prevLogIndex: prev.index,
    heardRefusals: 0,
    informedRetries: 0,
  }
  mismatches.set(key, mismatch)
  mismatch.refusals.push(step)
  if (isInformedRetry(mismatch, history)) mismatch.informedRetries++
}

/** Whether the follower accepts a request or, failing that, its log matches. Returns `null` if a step does not show. */
function matchesFollowerLog({ received, accepted, log, entryId: prev }: StepWith<'entryId'>): boolean | null {
  if (received === null) return null
  if (accepted !== null) return accepted
  return log === null ? null : !lacksEntry(log, prev)
}

function backsOff({ event, entryId: prev }: StepWith<'entryId'>, mismatch: Mismatch | undefined): boolean {
  return event.message?.kind === 'InstallSnapshot' || prev.index < (mismatch?.prevLogIndex ?? 0)
}

/** A request from another term is refused for its term, not for the log. */
function receivesCurrentAppendEntries(step: TraceStep): boolean {
  const ownTerm = step.term ?? step.replyStep?.sent?.term
  return receives(step, 'AppendEntries') && step.messageTerm === ownTerm
}

/** A request may have crossed the latest refusal on its way. If the trace shows no replies, all count as heard. */
function isInformedRetry({ heardRefusals, informedRetries }: Mismatch, history: TraceHistory): boolean {
  return heardRefusals > informedRetries + 1 || !history.recordedKinds.has('recv AppendEntriesReply')
}

/**
 * A leader sends its entries to the followers, and commits those of its own term that a majority stores.
 *
 * Each term is checked once, by the first entry of that term that the leader never committed. It is at fault only
 * if successful replies kept arriving.
 */
const leaderMakesProgress = defineRule({
  section: '§5.3',
  severity: 'warning',
  when: becomesLeader,
  needs: ['term', 'log', 'commit', 'oldRole'],
  check({ node: leader, term }, history) {
    const { steps, highestCommit } = history.inTerm(leader, term)
    const lastAsLeader = steps.findLast(({ role }) => role === 'leader')
    if (!lastAsLeader?.log) return holds()
    const voters = history.votersAt(lastAsLeader)
    if (voters === null) return unchecked('members')
    const index = findEntryOfTerm(lastAsLeader.log, term, highestCommit)
    if (index === null) return holds()

    const repliesByCause = listRepliesWhileStalled({ leader, term, index, voters }, history)
    const cause = STALL_CAUSES.find((each) => isStuck(repliesByCause[each], MIN_BACKGROUND_REPEATS, history))
    if (cause === undefined) return holds()
    const [firstReply = lastAsLeader, ...laterReplies] = repliesByCause[cause]
    return violates({ cause, index, count: laterReplies.length }, { at: firstReply })
  },
})

const STALL_CAUSES = ['uncommitted', 'unsent'] as const

/** An entry that a leader appended in its own term and never committed. */
interface StalledEntry {
  readonly leader: number
  readonly term: number
  readonly index: number
  readonly voters: readonly number[]
}

/** Returns the index of the first entry of `term` beyond both `afterIndex` and the snapshot, if there is one. */
function findEntryOfTerm(log: Log, term: number, afterIndex: number): number | null {
  for (let index = Math.max(afterIndex, log.base) + 1; index <= log.length; index++)
    if (findTerm(log, index) === term) return index
  return null
}

/**
 * Lists the successful replies that show a leader stalling. Those under `uncommitted` came once a majority had
 * acknowledged the entry. Those under `unsent` came from followers that were waiting for it, while a majority was
 * replying and the leader sent it to nobody.
 */
function listRepliesWhileStalled(entry: StalledEntry, history: TraceHistory) {
  const { leader, voters } = entry
  const isMajority = (servers: ReadonlySet<number>) =>
    2 * voters.filter((voter) => servers.has(voter)).length > voters.length
  const waiting = new Set(isEverSent(entry, history) ? [] : listWaitingFollowers(entry, history))
  const replying = new Set([leader])
  const acknowledging = new Set([leader])
  const uncommitted: TraceStep[] = []
  const unsent: TraceStep[] = []
  for (const reply of listSuccessfulReplies(entry, history)) {
    replying.add(reply.follower)
    if (certainlyAcknowledges(reply, entry, history)) acknowledging.add(reply.follower)
    if (isMajority(acknowledging)) uncommitted.push(reply.step)
    else if (isMajority(replying) && waiting.has(reply.follower)) unsent.push(reply.step)
  }
  return { uncommitted, unsent }
}

function isEverSent({ leader, term, index }: StalledEntry, history: TraceHistory): boolean {
  const { steps } = history.inTerm(leader, term)
  return steps.some(({ sent }) => isLeaderRequest(sent) && lastCoveredIndex(sent) >= index)
}

/** Lists the voters whose last request in the term was a heartbeat that matched up to just before the entry. */
function listWaitingFollowers({ term, index, voters }: StalledEntry, history: TraceHistory): number[] {
  return voters.filter((voter) => {
    const lastRequest = history.inTerm(voter, term).steps.findLast((step) => receives(step, 'AppendEntries'))
    return lastRequest?.entries?.length === 0 && lastRequest.coveredIndex === index - 1
  })
}

/** A leader's step that receives a follower's reply. */
interface Reply {
  readonly step: TraceStep
  readonly follower: number
  /** How many replies of any outcome the leader has had from this follower in the term, including this one. */
  readonly ordinal: number
}

/** Lists the replies, other than refusals, that the leader received while it led and had the entry. */
function listSuccessfulReplies({ leader, term, index }: StalledEntry, history: TraceHistory): Reply[] {
  const replies: Reply[] = []
  const counts = new Map<number, number>()
  for (const step of history.inTerm(leader, term).steps) {
    const { peer: follower, received, role, log } = step
    if (follower === null || !receives(step, 'AppendEntriesReply', 'InstallSnapshotReply')) continue
    const ordinal = (counts.get(follower) ?? 0) + 1
    counts.set(follower, ordinal)
    const leadsWithEntry = role === 'leader' && log !== null && log.length >= index
    if (leadsWithEntry && outcomeOf(received) !== false) replies.push({ step, follower, ordinal })
  }
  return replies
}

/** Replies can be late, so one covers the entry for sure only once there are more than those that do not. */
function certainlyAcknowledges(reply: Reply, { term, index }: StalledEntry, history: TraceHistory): boolean {
  const { matchAtReplies } = history.inTerm(reply.follower, term)
  const sentWithoutEntry = countLeadingMatches(matchAtReplies, (match) => match < index)
  const matchIndex = history.findMatch(reply.follower, term, reply.step)
  return reply.ordinal > sentWithoutEntry && Number.isFinite(matchIndex) && matchIndex >= index
}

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
 * No-ops need not be applied, and the server must have handled many events since it committed the entry.
 */
const appliesCommittedEntries = defineRule({
  section: '§5.3',
  severity: 'warning',
  when: ({ next, commit }) => (next === null || next.event.starts) && commit !== 0,
  needs: ['commit', 'log'],
  check(end, history) {
    if (!history.recordedKinds.has('apply')) return unchecked('applies')
    const { lastApplied, stepsSince } = findLastApplied(end)
    if (stepsSince.some(({ followsGap }) => followsGap)) return unchecked('previousLine')
    const index = findNextToApply(end, lastApplied, history)
    if (index > end.log.length) return holds()

    const stepsWhileDue = stepsSince.filter(({ commit }) => (commit ?? 0) >= index)
    if (!isStuck(stepsWhileDue, MIN_BACKGROUND_REPEATS, history)) return holds()
    const [commitStep = end, ...laterSteps] = stepsWhileDue
    return violates({ index, count: laterSteps.length }, { at: commitStep })
  },
})

/** Returns lastApplied as of a step, and the server's steps since it last applied an entry or started. */
function findLastApplied(end: TraceStep): { lastApplied: number; stepsSince: TraceStep[] } {
  const latestFirst: TraceStep[] = []
  let step = end
  while (step.previous !== null && step.appliedIndex === 0 && !step.event.starts) {
    latestFirst.push(step)
    step = step.previous
  }
  return { lastApplied: step.appliedIndex, stepsSince: latestFirst.reverse() }
}

/** Returns the first index beyond lastApplied, the snapshot, and any committed no-ops that follow them. */
function findNextToApply(
  { log, commit }: StepWith<'log' | 'commit'>,
  lastApplied: number,
  history: TraceHistory,
): number {
  let index = Math.max(lastApplied, log.base) + 1
  while (index <= Math.min(commit, log.length) && mayBeNoOp(log, index, history)) index++
  return index
}

/** The first entry of a term may be a no-op if no server applies it. */
function mayBeNoOp(log: Log, index: number, history: TraceHistory): boolean {
  const isFirstOfTerm = findTerm(log, index) !== findTerm(log, index - 1)
  return isFirstOfTerm && !appliedIndexes(history).has(index)
}

/** The rules about entries that get stuck on their way to the state machine. */
export const REPLICATION_PROGRESS_RULES = {
  NextIndexBacksOff: nextIndexBacksOff,
  LeaderMakesProgress: leaderMakesProgress,
  FollowerLearnsCommit: followerLearnsCommit,
  AppliesCommittedEntries: appliesCommittedEntries,
}
