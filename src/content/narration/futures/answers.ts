// The text of the answers to three questions that the user can ask about the cluster: can this entry still be lost,
// what must happen before it is committed, and can the cluster make progress?
//
// Unless `rulesIntact`, the answers cannot rely on Raft's guarantees.

import type { ClusterProgressAnalysis, EntryCommitAnalysis } from '#analysis/ask/ask.ts'
import type { CommitRecoveryAction, CommitRecoveryPlan } from '#analysis/ask/commit-recovery.ts'
import type { EntryLossAnalysis } from '#analysis/ask/loss.ts'
import type { CommitObstacle } from '#analysis/queries/cluster.ts'
import type { CommandConflict } from '#analysis/queries/world.ts'
import { unreachable } from '#core/base/assert.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import { describeOneWayLinks } from '../one-way-links.ts'
import { describeQuorumCount, describeRunningVoterShortage } from '../quorum.ts'
import { describeDuration, formatNodeList } from '../sentence.ts'

/** Display text for the answer to a question about the cluster: a short answer and its supporting sentences. */
export interface ClusterQuestionAnswerText {
  readonly answer: string
  readonly reasons: readonly string[]
  /** The paper section to cite, such as `§5.4.2`; `null` if none applies. */
  readonly rule: string | null
}

/** Returns the text that answers "Can this entry still be lost?" */
export const explainWhetherEntryCanBeLost = (loss: EntryLossAnalysis): ClusterQuestionAnswerText =>
  prependConflicts(answerLoss(loss), loss.conflicts)

/**
 * Starts the reasons with a sentence for each conflicting command, as in "S2 has x←2 instead, with the same index and
 * term." Such a conflict violates Log Matching. Without the sentence, S2 would seem to have the entry.
 */
function prependConflicts(
  text: ClusterQuestionAnswerText,
  conflicts: readonly CommandConflict[],
): ClusterQuestionAnswerText {
  const serversByCommand = new Map<string, ServerId[]>()
  for (const { server, command } of conflicts) {
    const name = formatEntryPayload(command)
    serversByCommand.set(name, [...(serversByCommand.get(name) ?? []), server])
  }
  const sentences = [...serversByCommand].map(([command, ids]) =>
    t(
      /* id: hasOtherCommand */ '{servers} {count, plural, one {has} other {have}} {command} instead, with the same index and term.',
      { servers: formatNodeList(ids), count: ids.length, command },
    ),
  )
  return { ...text, reasons: [...sentences, ...text.reasons] }
}

const NO_LOSING_FUTURE = t(/* id: noLosingFuture */ 'No future was found in which it is lost.')
const BUT_RULE_WAS_BROKEN = t(
  /* id: ruleWasBrokenToo */ 'But a Raft rule or assumption was broken in this run.',
)
const REPLACED = t(/* id: replaced */ 'Another entry has been committed in its place.')

function answerLoss(loss: EntryLossAnalysis): ClusterQuestionAnswerText {
  const { outcome, rulesIntact, holders, serverCount, lossExample } = loss
  if (outcome === 'replaced' && !rulesIntact) return REPLACED_UNDER_BUG
  if (outcome === 'replaced')
    return createAnswer(t(/* id: alreadyLost */ 'It has already been lost.'), [REPLACED], '§5.3')
  if (outcome === 'committed' && rulesIntact)
    return createAnswer(
      t(/* id: safeBecauseCommitted */ 'No, it is committed.'),
      [
        t(/* id: majoritiesIntersect */ 'Every majority includes a server that stores the entry.'),
        t(/* id: holderRefusesVote */ 'That server will not vote for a candidate that lacks the entry.'),
      ],
      '§5.4.1',
    )
  if (lossExample === null) return answerWithoutLossExample(loss)

  const reason = explainLoss(lossExample, loss.conflicts)
  // With `mayBeOtherCommand`, an entry with this index and term was committed, but perhaps with a different command.
  // Then the answer does not call this entry committed.
  const isCertainlyCommitted = outcome === 'committed' && !loss.mayBeOtherCommand
  if (isCertainlyCommitted)
    return createAnswer(
      t(/* id: committedButCanBeLost */ 'Yes, even though it is committed.'),
      [t(/* id: ruleWasBroken */ 'A Raft rule or assumption was broken in this run.'), reason],
      null,
    )
  // Losing an entry that a majority stores is the case of Figure 8 (§5.4.2).
  const isOnMajority = holders.length * 2 > serverCount
  return createAnswer(t(/* id: canBeLost */ 'Yes.'), [reason], isOnMajority ? '§5.4.2' : '§5.3')
}

/**
 * Answers when no simulated future lost the entry. That alone proves nothing, so the answer is "No" only if every
 * server stores the entry and Raft's rules are intact.
 */
function answerWithoutLossExample(loss: EntryLossAnalysis): ClusterQuestionAnswerText {
  const { outcome, rulesIntact, serverCount, futureCount } = loss
  // Every server has the entry on disk, and no pending message or disk write can overwrite it.
  const { isStoredOnAllServers } = loss
  // A snapshot does not show which entry it replaced. With Raft's rules broken, that may have been a different entry,
  // so do not say which servers store this one.
  if (loss.isCompacted && !rulesIntact) return createAnswer(NO_LOSING_FUTURE, [BUT_RULE_WAS_BROKEN], null)
  if (isStoredOnAllServers && rulesIntact)
    return createAnswer(
      t(/* id: cannotBeLost */ 'No.'),
      [
        t(
          /* id: storedEverywhere */ '{servers, plural, one {The only server stores} other {All # servers store}} it, so every new leader has it.',
          { servers: serverCount },
        ),
      ],
      '§5.4.1',
    )
  if (isStoredOnAllServers)
    return createAnswer(
      NO_LOSING_FUTURE,
      [
        t(
          /* id: storedEverywhereWithBug */ '{servers, plural, one {The only server stores} other {All # servers store}} it.',
          { servers: serverCount },
        ),
        BUT_RULE_WAS_BROKEN,
      ],
      null,
    )
  return createAnswer(
    NO_LOSING_FUTURE,
    [
      // A future is simulated only for a server that lacks the entry. If there was none, the entry is in every log,
      // although it may not be safely on every disk.
      futureCount === 0
        ? t(/* id: inEveryLog */ 'Every server has the entry in its log.')
        : t(
            /* id: attemptsFailed */ 'In every attempt, the servers that lack the entry failed to overwrite it.',
          ),
      outcome === 'committed' ? BUT_RULE_WAS_BROKEN : t(/* id: notAProof */ 'That is not a proof.'),
    ],
    null,
  )
}

/** Says how the entry is lost in the simulated future in which `leader` leads without it. */
function explainLoss(
  { leader, isCurrentLeader, needsPowerCut }: NonNullable<EntryLossAnalysis['lossExample']>,
  conflicts: readonly CommandConflict[],
): string {
  const server = formatNodeName(leader)
  // If the leader has another command with the same index and term, avoid saying that the entry is overwritten. The
  // consistency check compares only terms, so the followers keep their copies.
  if (conflicts.some((conflict) => conflict.server === leader))
    return t(
      /* id: couldCommitOtherCommand */ 'As leader, {server} could commit its own command at that index.',
      { server },
    )
  if (needsPowerCut)
    return t(
      /* id: notFlushed */ '{server} has not flushed the entry to disk and could become leader without it after a power failure.',
      { server },
    )
  return isCurrentLeader
    ? t(
        /* id: leaderCouldOverwrite */ 'The leader, {server}, does not store the entry and could overwrite it on the other servers.',
        { server },
      )
    : t(
        /* id: couldLeadWithoutEntry */ '{server} does not store the entry and could become leader if conditions change. The entry would then be overwritten on the other servers.',
        { server },
      )
}

/** Returns the text that answers "What must happen before this entry is committed?" */
export const explainHowEntryCanCommit = (commit: EntryCommitAnalysis): ClusterQuestionAnswerText =>
  prependConflicts(answerCommit(commit), commit.conflicts)

function answerCommit(commit: EntryCommitAnalysis): ClusterQuestionAnswerText {
  return commit.outcome === 'open' ? answerOpenCommit(commit) : answerDecidedCommit(commit)
}

/** Answers when the entry's outcome is decided: either it or another entry has been committed at its index. */
function answerDecidedCommit(commit: EntryCommitAnalysis): ClusterQuestionAnswerText {
  const { outcome, rulesIntact, knownBy } = commit
  if (outcome === 'committed' && commit.mayBeOtherCommand)
    return createAnswer(
      t(/* id: indexAndTermCommitted */ 'An entry with this index and term has been committed.'),
      [
        t(
          /* id: commandNotChecked */ 'After the faults in this run, it may have had another command. That was not checked.',
        ),
      ],
      null,
    )
  if (outcome === 'committed' && knownBy.length > 0)
    return createAnswer(t(/* id: knownCommitted */ 'Nothing: it is committed.'), [], null)
  if (outcome === 'committed')
    return createAnswer(
      t(/* id: unknownCommitted */ 'It is committed, but no running server knows that.'),
      // `commitsOldTerms` is a deliberate bug, with which a leader needs no entry from its own term.
      commit.commitsOldTerms
        ? []
        : [
            t(
              /* id: howLeaderFindsOut */ 'A leader that stores the entry finds out by committing an entry from its own term.',
            ),
          ],
      '§5.4.2',
    )
  return rulesIntact
    ? createAnswer(t(/* id: neverCommitted */ 'It can never be committed.'), [REPLACED], '§5.3')
    : REPLACED_UNDER_BUG
}

/** Answers when nothing has been committed at the entry's index yet. */
function answerOpenCommit(commit: EntryCommitAnalysis): ClusterQuestionAnswerText {
  const { recoveryPlan } = commit
  const reasons = listReasonsNotCommitted(commit)
  const rule = needsLaterEntry(commit) ? '§5.4.2' : '§5.3'
  if (recoveryPlan === null)
    return createAnswer(
      t(/* id: noCommittingFuture */ 'No future was found in which it is committed.'),
      reasons,
      rule,
    )
  const duration = describeDuration(recoveryPlan.timeToCommit)
  if (recoveryPlan.actions.length === 0)
    return createAnswer(
      describeCommitWait(commit),
      [
        ...reasons,
        t(
          /* id: commitsUnaided */ 'No intervention is needed: the entry will be committed after {duration}.',
          { duration },
        ),
      ],
      rule,
    )
  return createAnswer(
    t(/* id: oneWayToCommit */ 'One way: {steps}.', { steps: describeRemedy(recoveryPlan.actions) }),
    [
      t(/* id: commitsAfterRemedy */ 'It is then committed after {duration}.', { duration }),
      ...describeAlternatives(recoveryPlan),
      ...reasons,
    ],
    rule,
  )
}

function listReasonsNotCommitted(commit: EntryCommitAnalysis): string[] {
  const { stored, serverCount, obstacles, leader } = commit
  const copies = {
    members: describeQuorumCount(stored, serverCount),
    count: stored.count,
    total: stored.size,
    needed: stored.needed,
  }
  const isOnMajority = stored.count * 2 > stored.size
  const reasons = [
    isOnMajority
      ? t(
          /* id: majorityOnDisk */ '{members} {count, plural, one {has} other {have}} it on disk, which is a majority.',
          copies,
        )
      : t(
          /* id: shortOfQuorumOnDisk */ '{members} {total, plural, one {has} other {{count, plural, one {has} other {have}}}} it on disk; a quorum requires {needed}.',
          copies,
        ),
  ]
  if (needsLaterEntry(commit))
    reasons.push(
      t(
        /* id: onlyOwnTermCounts */ 'A leader counts replicas only for entries from its own term. Earlier entries are committed indirectly.',
      ),
    )
  if (leader !== null && !leader.hasEntry)
    reasons.push(
      t(/* id: leaderLacksEntry */ '{leader}, the leader of term {term}, does not have the entry.', {
        leader: formatNodeName(leader.id),
        term: leader.term,
      }),
    )
  return [...reasons, ...obstacles.map(describeObstacle)]
}

/** Whether the entry waits to be committed indirectly, by an entry from a later term (§5.4.2). */
function needsLaterEntry({ commitsOldTerms, entry, leader, recoveryPlan }: EntryCommitAnalysis): boolean {
  if (commitsOldTerms) return false
  if (leader?.hasEntry) return entry.term < leader.term
  // No current leader has the entry, so decide by whether the plan for committing it needs a new command.
  return recoveryPlan?.actions.some(({ kind }) => kind === 'Command') === true
}

/** Says what an uncommitted entry is waiting for, assuming that it will commit without the user's help. */
function describeCommitWait({ entry, stored, leader, commitsOldTerms }: EntryCommitAnalysis): string {
  const missingCopies = stored.needed - stored.count
  if (leader === null || !leader.hasEntry)
    return t(/* id: awaitsLeader */ 'The entry is waiting for a leader that stores it.')
  if (entry.term < leader.term && !commitsOldTerms)
    return t(/* id: awaitsOwnTermEntry */ 'It is waiting for a leader to commit an entry from its own term.')
  if (missingCopies <= 0)
    return t(
      /* id: awaitsAcknowledgments */ 'The entry is waiting for a leader to learn that a quorum stores it.',
    )
  const hasSingleConfiguration = stored.set === 'only'
  return hasSingleConfiguration
    ? t(
        /* id: awaitsReplicas */ 'It is waiting for {missing, plural, one {# more server} other {# more servers}} to store it.',
        { missing: missingCopies },
      )
    : t(
        /* id: awaitsBothMajorities */ 'It is waiting for majorities of both the old and the new members to store it.',
      )
}

/** Returns the text that answers "Can the cluster still make progress?" */
export function explainWhetherClusterCanProgress({
  isProvenStuck,
  haltsUnaided,
  obstacles,
  leader,
  recoveryPlan,
}: ClusterProgressAnalysis): ClusterQuestionAnswerText {
  const causes = obstacles.map(describeObstacle)
  // A plan without actions means that a new command commits with no help from the user.
  if (recoveryPlan?.actions.length === 0) {
    const duration = describeDuration(recoveryPlan.timeToCommit)
    const outcome =
      leader === null
        ? t(
            /* id: progressAfterElection */ 'A leader is elected, and a new command is committed after {duration}.',
            { duration },
          )
        : t(/* id: progressUnaided */ 'A new command is committed after {duration}.', { duration })
    return createAnswer(
      t(/* id: canProgress */ 'Yes.'),
      [outcome, ...describeClientMove(recoveryPlan), ...causes],
      null,
    )
  }
  const remedies =
    recoveryPlan === null
      ? [t(/* id: noRecoveryFound */ 'No way to recover was found.')]
      : [
          t(/* id: oneWayToRecover */ 'One way to recover: {steps}.', {
            steps: describeRemedy(recoveryPlan.actions),
          }),
          t(/* id: progressAfterRemedy */ 'A new command is then committed after {duration}.', {
            duration: describeDuration(recoveryPlan.timeToCommit),
          }),
          ...describeClientMove(recoveryPlan),
          ...describeAlternatives(recoveryPlan),
        ]
  const reasons = [...causes, ...remedies]
  if (isProvenStuck) return createAnswer(t(/* id: cannotProgress */ 'Not now.'), reasons, '§5.2')
  // Nothing is proven, so report only what happened in the simulation. The simulator halts if a server reaches a
  // state that is impossible in correct Raft.
  const answer = haltsUnaided
    ? t(
        /* id: haltedInFuture */ 'In a simulated future with no intervention, the cluster reached a state that correct Raft rules out.',
      )
    : t(/* id: stalledInFuture */ 'In a simulated future with no intervention, the cluster stalled.')
  return createAnswer(answer, reasons, null)
}

/** Describes one thing that keeps the cluster from committing. */
function describeObstacle(obstacle: CommitObstacle): string {
  switch (obstacle.kind) {
    case 'TooFewRunning':
      return describeRunningVoterShortage(obstacle.running, obstacle.servers)
    case 'NoConnectedQuorum':
      return t(/* id: noConnectedQuorum */ 'No server can exchange messages with a majority.')
    case 'LeaderCutOff': {
      const { followers } = obstacle
      const leader = formatNodeName(obstacle.leader)
      const cutOff = t(
        /* id: leaderCutOff */ 'Right now the leader, {leader}, cannot exchange messages with a majority.',
        { leader },
      )
      if (followers.length === 0) return cutOff
      return joinSentences(
        cutOff,
        t(
          /* id: followersKeptWaiting */ '{followers} can reach a majority, but each heartbeat from {leader} resets {count, plural, one {that follower’s election timer} other {their election timers}}.',
          { followers: formatNodeList(followers), leader, count: followers.length },
        ),
      )
    }
    case 'OneWayLinks':
      return describeOneWayLinks(obstacle)
    case 'LostEntries': {
      const [leader, follower] = [formatNodeName(obstacle.leader), formatNodeName(obstacle.follower)]
      return t(
        /* id: matchCountsLostEntries */ '{leader}’s matchIndex counts entries that {follower} does not have, so {leader} does not send them. Correct Raft never lowers matchIndex within a term.',
        { leader, follower },
      )
    }
    case 'StalledDisks':
      return t(
        /* id: disksStalled */ '{count, plural, one {The disk on {servers} has} other {The disks on {servers} have}} stalled.',
        { servers: formatNodeList(obstacle.servers), count: obstacle.servers.length },
      )
    case 'WaitingForDisk':
      return t(/* id: messagesAwaitDisk */ 'Messages from {servers} are waiting for a disk write.', {
        servers: formatNodeList(obstacle.servers),
      })
    default:
      return unreachable(obstacle)
  }
}

/** Returns one sentence that lists the other sets of actions that would also work, or no sentence if there are none. */
function describeAlternatives({ alternatives }: CommitRecoveryPlan): readonly string[] {
  if (alternatives.length === 0) return []
  const steps = alternatives
    .map(describeRemedy)
    .reduce((steps, otherSteps) =>
      t(/* id: eitherRemedy */ '{steps}, or {otherSteps}', { steps, otherSteps }),
    )
  return [t(/* id: otherRemedies */ 'Alternatively, {steps}.', { steps })]
}

/**
 * Lists the actions that would let a stalled cluster commit, as in
 * `heal the network, then have S2 win an election`. `remedy` must not be empty.
 */
function describeRemedy(remedy: readonly CommitRecoveryAction[]): string {
  const repairs = remedy.filter(({ kind }) => kind !== 'Elect' && kind !== 'Command')
  const elections = remedy.filter(({ kind }) => kind === 'Elect')
  const commands = remedy.filter(({ kind }) => kind === 'Command')
  return [repairs, elections, commands]
    .filter((phase) => phase.length > 0)
    .map((phase) => formatList(phase.map(describeAction)))
    .reduce((steps, nextSteps) => t(/* id: remedyPhases */ '{steps}, then {nextSteps}', { steps, nextSteps }))
}

function describeAction(action: CommitRecoveryAction): string {
  switch (action.kind) {
    case 'Heal':
      return t(/* id: healNetwork */ 'heal the network')
    case 'Restart':
      return t(/* id: restartStep */ 'restart {server}', { server: formatNodeName(action.server) })
    case 'Resume':
      return t(/* id: resumeStep */ 'resume {server}', { server: formatNodeName(action.server) })
    case 'Crash':
      return t(/* id: crashStep */ 'crash {server}', { server: formatNodeName(action.server) })
    case 'Reboot':
      return t(/* id: rebootStep */ 'crash and restart {server}', { server: formatNodeName(action.server) })
    case 'Elect':
      return t(/* id: electStep */ 'have {server} win an election', { server: formatNodeName(action.server) })
    case 'Command':
      return t(/* id: sendNewCommand */ 'send a new command')
    default:
      return unreachable(action)
  }
}

/** The answer for an entry that a committed one has replaced, but that might return because a Raft rule is broken. */
const REPLACED_UNDER_BUG: ClusterQuestionAnswerText = {
  answer: t(/* id: replacedWithBug */ 'Another entry was committed at its index.'),
  reasons: [
    t(
      /* id: mayNotBeFinal */ 'A Raft rule or assumption was broken in this run, so that outcome may not be final.',
    ),
  ],
  rule: null,
}

const createAnswer = (
  answer: string,
  reasons: readonly string[],
  rule: string | null,
): ClusterQuestionAnswerText => ({ answer, reasons, rule })

/** Formats how many alternative runs were simulated to answer a question, as in `4 futures simulated`. */
export const formatSimulatedRunCount = (tried: number): string =>
  t(/* id: futuresSimulated */ '{tried, plural, one {# future} other {# futures}} simulated', { tried })

/** Returns the title of the example run that demonstrates an answer: `How entry 2 from term 3 can be lost`. */
export function formatExampleRunTitle(
  answer: EntryLossAnalysis | EntryCommitAnalysis | ClusterProgressAnalysis,
): string {
  switch (answer.kind) {
    case 'loss':
      return t(/* id: howEntryIsLost */ 'How entry {index} from term {term} can be lost', {
        index: answer.entry.index,
        term: answer.entry.term,
      })
    case 'commit':
      return t(/* id: howEntryCommits */ 'How entry {index} from term {term} can be committed', {
        index: answer.entry.index,
        term: answer.entry.term,
      })
    case 'progress':
      return t(/* id: howCommandCommits */ 'How a new command is committed')
    default:
      return unreachable(answer)
  }
}

/**
 * The analysis tests for progress by having the client, C1, send a command. If it had to move C1 next to a server to do
 * so, this returns one sentence that says so. Otherwise, it returns no sentence.
 */
function describeClientMove({ future }: CommitRecoveryPlan): string[] {
  const [server] = future.script.flatMap(({ act }) =>
    act.kind === 'PlaceClient' && act.place?.kind === 'server' ? [formatNodeName(act.place.server)] : [],
  )
  return server === undefined
    ? []
    : [
        t(
          /* id: clientWasMoved */ 'C1 cannot reach {server} over the network, so this result assumes that C1 is next to it.',
          { server },
        ),
      ]
}
