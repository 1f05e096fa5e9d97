import type { ClusterProgressAnalysis, EntryCommitAnalysis } from '../../../analysis/ask/ask.ts'
import type { CommitRecoveryPlan, CommitRecoveryStep } from '../../../analysis/ask/commit-recovery.ts'
import type { ElectionForecast } from '../../../analysis/ask/elections.ts'
import type { EntryLossAnalysis } from '../../../analysis/ask/loss.ts'
import type { CommitObstacle } from '../../../analysis/queries/cluster.ts'
import type { LogEntryRef } from '../../../analysis/queries/world.ts'
import { unreachable } from '../../../core/base/assert.ts'
import { formatNodeName, type ServerId } from '../../../core/base/ids.ts'
import { formatList } from '../../../core/i18n/join.ts'
import type { VoteRefusalReason } from '../../../core/raft/model/election-facts.ts'
import { describeQuorumCount, describeRunningVoterShortage } from '../quorum.ts'
import {
  capitalize,
  describeDuration,
  formatNodeList,
  pluralForm,
  pluralize,
  spellOutNumber,
} from '../sentence.ts'

/** Display text for the answer to a question about the cluster: a short answer and its supporting sentences. */
export interface ClusterQuestionAnswerText {
  readonly answer: string
  readonly reasons: readonly string[]
  /** The paper section to cite, such as `§5.4.2`; `null` if none applies. */
  readonly rule: string | null
}

/** Returns the text that answers "Can this entry still be lost?" */
export function explainWhetherEntryCanBeLost(loss: EntryLossAnalysis): ClusterQuestionAnswerText {
  const { outcome, rulesIntact, holders, servers, isStoredOnAllServers, lossExample } = loss
  if (outcome === 'replaced' && !rulesIntact) return REPLACED_UNDER_BROKEN_RULE
  if (outcome === 'replaced')
    return explained('It is lost already.', ['Another entry is committed in its place.'], '§5.3')
  if (outcome === 'committed' && rulesIntact)
    return explained(
      'No, it is committed.',
      [
        'Every majority includes a server that stores it.',
        'That server does not vote for a candidate without it.',
      ],
      '§5.4.1',
    )
  if (lossExample !== null) {
    const leader = formatNodeName(lossExample.leader)
    const reason = lossExample.needsPowerCut
      ? `${leader} has not synced it to disk, and could become leader without it after a power cut.`
      : `${leader} does not store it and could become leader if conditions change. The others then replace it.`
    return outcome === 'committed'
      ? explained('Yes, although it is committed.', ['A rule of Raft was broken in this run.', reason], null)
      : explained('Yes.', [reason], holders.length * 2 > servers ? '§5.4.2' : '§5.3')
  }
  if (isStoredOnAllServers)
    return rulesIntact
      ? explained(
          'No.',
          [`All ${pluralize(servers, 'server')} store it, so every new leader has it.`],
          '§5.4.1',
        )
      : explained('No such future was found.', [`All ${pluralize(servers, 'server')} store it.`], null)
  return explained(
    'No such future was found.',
    [
      loss.tried === 0
        ? 'Every server has it in its log.'
        : 'Each attempt to have a server without it overwrite it failed.',
      outcome === 'committed' ? 'But a rule of Raft was broken in this run.' : 'That is no proof.',
    ],
    null,
  )
}

/** Returns the text that answers "What must happen before this entry is committed?" */
export function explainHowEntryCanCommit(commit: EntryCommitAnalysis): ClusterQuestionAnswerText {
  const { outcome, rulesIntact, entry, knownBy, stored, servers, obstacles, leader, recoveryPlan } = commit
  if (outcome === 'committed')
    return knownBy.length > 0
      ? explained('Nothing: it is committed.', [], null)
      : explained(
          'It is committed, but no running server knows that.',
          ['A leader that stores it finds out by committing an entry from its own term.'],
          '§5.4.2',
        )
  if (outcome === 'replaced')
    return rulesIntact
      ? explained('It can never be committed.', ['Another entry is committed in its place.'], '§5.3')
      : REPLACED_UNDER_BROKEN_RULE
  const count = `${capitalize(describeQuorumCount(stored, servers))} ${stored.count < 2 ? 'has' : 'have'} it on disk`
  const isOld =
    leader?.hasEntry === true
      ? entry.term < leader.term
      : recoveryPlan?.steps.some(({ kind }) => kind === 'Command') === true
  const reasons = [
    stored.count * 2 > stored.size
      ? `${count}: a majority.`
      : `${count}, and a quorum is ${spellOutNumber(stored.needed)}.`,
    ...(isOld ? ['A leader counts only copies of entries of its own term. Older entries follow.'] : []),
    ...(leader !== null && !leader.hasEntry
      ? [`${formatNodeName(leader.id)} leads term ${leader.term} without it.`]
      : []),
    ...obstacles.map(describeObstacle),
  ]
  const rule = isOld ? '§5.4.2' : '§5.3'
  if (recoveryPlan === null) return explained('No future was found in which it is committed.', reasons, rule)
  if (recoveryPlan.steps.length === 0)
    return explained(
      describeCommitWait(commit),
      [
        ...reasons,
        `No help is needed: it is committed after ${describeDuration(recoveryPlan.timeToCommit)}.`,
      ],
      rule,
    )
  return explained(
    `One way: ${describeRemedy(recoveryPlan.steps)}.`,
    [
      `It is then committed after ${describeDuration(recoveryPlan.timeToCommit)}.`,
      ...describeAlternatives(recoveryPlan),
      ...reasons,
    ],
    rule,
  )
}

/**
 * Returns a sentence on what an uncommitted entry is waiting for, assuming that it will commit without the
 * user's help.
 */
function describeCommitWait({ entry, stored, leader }: EntryCommitAnalysis): string {
  const missing = stored.needed - stored.count
  if (leader === null || !leader.hasEntry) return 'It is waiting for a leader that stores it.'
  if (entry.term < leader.term) return 'It is waiting for a leader to commit an entry from its own term.'
  if (missing <= 0) return 'It is waiting for a leader to learn that a quorum stores it.'
  return stored.set === 'only'
    ? `It is waiting for ${pluralize(missing, 'more server')} to store it.`
    : 'It is waiting for majorities of both the old and the new members to store it.'
}

/** Returns the text that answers "Can the cluster still make progress?" */
export function explainWhetherClusterCanProgress({
  isRuledOut,
  obstacles,
  leader,
  recoveryPlan,
}: ClusterProgressAnalysis): ClusterQuestionAnswerText {
  const causes = obstacles.map(describeObstacle)
  if (recoveryPlan?.steps.length === 0) {
    const outcome =
      leader === null
        ? `A leader is elected, and a new command is committed after ${describeDuration(recoveryPlan.timeToCommit)}.`
        : `A new command is committed after ${describeDuration(recoveryPlan.timeToCommit)}.`
    return explained('Yes.', [outcome, ...describeClientMove(recoveryPlan), ...causes], null)
  }
  const remedies =
    recoveryPlan === null
      ? ['No remedy was found.']
      : [
          `One way out: ${describeRemedy(recoveryPlan.steps)}.`,
          `A new command is then committed after ${describeDuration(recoveryPlan.timeToCommit)}.`,
          ...describeClientMove(recoveryPlan),
          ...describeAlternatives(recoveryPlan),
        ]
  return isRuledOut
    ? explained('Not now.', [...causes, ...remedies], '§5.2')
    : explained('Left alone, it stalled in the future that was tried.', [...causes, ...remedies], null)
}

function describeObstacle(obstacle: CommitObstacle): string {
  switch (obstacle.kind) {
    case 'TooFewRunning':
      return `${capitalize(describeRunningVoterShortage(obstacle.running, obstacle.servers))}.`
    case 'NoConnectedQuorum':
      return 'No server can exchange messages with a majority.'
    case 'LeaderCutOff': {
      const { followers } = obstacle
      const leader = formatNodeName(obstacle.leader)
      const cutOff = `Right now the leader, ${leader}, cannot exchange messages with a majority.`
      if (followers.length === 0) return cutOff
      return `${cutOff} ${formatNodeList(followers)} can, but each heartbeat from ${leader} resets ${pluralForm(followers.length, 'its election timer', 'their election timers')}.`
    }
    case 'LostEntries': {
      const [leader, follower] = [formatNodeName(obstacle.leader), formatNodeName(obstacle.follower)]
      return `${leader}’s matchIndex still counts entries that ${follower} has lost, so ${leader} does not resend them. The next election resets matchIndex.`
    }
    case 'StalledDisks':
      return `The ${pluralForm(obstacle.servers.length, 'disk', 'disks')} of ${formatNodeList(obstacle.servers)} ${pluralForm(obstacle.servers.length, 'has', 'have')} stalled.`
    case 'WaitingForDisk':
      return `Messages from ${formatNodeList(obstacle.servers)} are waiting for a disk write.`
    default:
      return unreachable(obstacle)
  }
}

const describeAlternatives = ({ alternatives }: CommitRecoveryPlan): readonly string[] =>
  alternatives.length === 0 ? [] : [`You could instead ${alternatives.map(describeRemedy).join(', or ')}.`]

/**
 * Describes the actions that would let a stalled cluster commit, as in
 * `heal the network and have S2 win an election`.
 */
function describeRemedy(remedy: readonly CommitRecoveryStep[]): string {
  const phase = ({ kind }: CommitRecoveryStep) => ['Elect', 'Command'].indexOf(kind)
  const steps = remedy.toSorted((a, b) => phase(a) - phase(b)).map(describeStep)
  return formatList(steps)
}

function describeStep(step: CommitRecoveryStep): string {
  switch (step.kind) {
    case 'Heal':
      return 'heal the network'
    case 'Restart':
      return `restart ${formatNodeName(step.server)}`
    case 'Resume':
      return `resume ${formatNodeName(step.server)}`
    case 'Crash':
      return `crash ${formatNodeName(step.server)}`
    case 'Reboot':
      return `crash and restart ${formatNodeName(step.server)}`
    case 'Elect':
      return `have ${formatNodeName(step.server)} win an election`
    case 'Command':
      return 'send a new command'
    default:
      return unreachable(step)
  }
}

/**
 * The answer shown when an entry has been replaced by a committed one, but might return because a Raft rule
 * is broken.
 */
const REPLACED_UNDER_BROKEN_RULE: ClusterQuestionAnswerText = {
  answer: 'Another entry was committed at its index.',
  reasons: ['A rule of Raft was broken in this run, so that may not be final.'],
  rule: null,
}

const explained = (
  answer: string,
  reasons: readonly string[],
  rule: string | null,
): ClusterQuestionAnswerText => ({
  answer,
  reasons,
  rule,
})

const formatEntry = ({ index, term }: LogEntryRef): string => `entry ${index} of term ${term}`

/** Formats how many alternative runs were simulated to answer a question, as in `4 futures tried`. */
export const formatSimulatedRunCount = (tried: number): string =>
  `${tried} ${pluralForm(tried, 'future')} tried`

/** Returns the sentence that answers "Who can win an election now?", such as `S2, S3 and S5 can win.` */
export function describeElectionWinners(electionForecasts: readonly ElectionForecast[]): string {
  const winners = electionForecasts.filter(({ wins }) => wins).map(({ server }) => server)
  if (winners.length > 0) return `${formatNodeList(winners)} can win.`
  return electionForecasts.every(({ isRuledOut }) => isRuledOut)
    ? 'No server can win now.'
    : 'No server won in the futures that were tried.'
}

/** Returns the title of the example run that demonstrates an answer: `How entry 2 of term 3 can be lost`. */
export function formatExampleRunTitle(
  answer: EntryLossAnalysis | EntryCommitAnalysis | ClusterProgressAnalysis,
): string {
  switch (answer.kind) {
    case 'loss':
      return `How ${formatEntry(answer.entry)} can be lost`
    case 'commit':
      return `How ${formatEntry(answer.entry)} can be committed`
    case 'progress':
      return 'How a new command is committed'
    default:
      return unreachable(answer)
  }
}

/** Describes the result of one server's simulated election, as in `loses: S2 and S3 have newer logs`. */
export function describeElectionForecast(candidacy: ElectionForecast): string {
  const { noElectionReason, wins, voters, refusals, reachesQuorum, waitedForDisk } = candidacy
  if (noElectionReason === 'unconfirmed') return describeUnconfirmedLeader(candidacy)
  if (noElectionReason !== null) return NO_ELECTION_TEXT[noElectionReason]
  if (wins) return voters.length === 0 ? 'wins' : `wins with ${formatSortedServers(voters)}`
  const refused = (kind: VoteRefusalReason['kind']) => {
    const ids = refusals.filter(({ why }) => why.kind === kind).map(({ voter }) => voter)
    return ids.length === 0
      ? null
      : `loses: ${formatSortedServers(ids)} ${REFUSAL_TEXT[kind][ids.length === 1 ? 0 : 1]}`
  }
  if (!reachesQuorum) return 'loses: it cannot exchange messages with a majority'
  if (waitedForDisk) return 'loses: its election times out while its vote requests wait for its disk'
  return (
    refused('LogBehind') ??
    refused('HearsLeader') ??
    refused('AlreadyVoted') ??
    refused('StaleTerm') ??
    'loses: too few votes arrive in time'
  )
}

function describeUnconfirmedLeader({ reachesQuorum, lacksCommitted }: ElectionForecast): string {
  if (reachesQuorum)
    return lacksCommitted
      ? 'still acts as leader, but it lacks a committed entry'
      : 'still acts as leader, but no majority confirmed it in the future that was tried'
  return lacksCommitted
    ? 'still acts as leader, but cannot win: it reaches no majority and lacks a committed entry'
    : 'still acts as leader, but it reaches no majority'
}

const NO_ELECTION_TEXT = {
  down: 'is down, so it cannot ask for votes',
  paused: 'is paused, so it cannot ask for votes',
  leads: 'is the leader already',
  learner: 'is a learner, so it does not start elections',
  waits: 'does not start an election now',
} as const

/** The singular and plural verb phrase for each reason to refuse a vote. */
const REFUSAL_TEXT: Readonly<Record<VoteRefusalReason['kind'], readonly [string, string]>> = {
  LogBehind: ['has a newer log', 'have newer logs'],
  AlreadyVoted: ['has already voted in that term', 'have already voted in that term'],
  HearsLeader: ['still recognizes a leader', 'still recognize a leader'],
  StaleTerm: ['is in a later term', 'are in a later term'],
}

const formatSortedServers = (ids: readonly ServerId[]): string =>
  formatNodeList([...ids].sort((a, b) => a - b))

/** Returns a heading such as `Two can win` that counts the servers able to win an election. */
export function formatElectionWinnersHeading(
  electionForecasts: readonly Pick<ElectionForecast, 'wins' | 'isRuledOut'>[],
): string {
  const winners = electionForecasts.filter(({ wins }) => wins).length
  if (winners > 0) return `${['One', 'Two', 'Three', 'Four', 'Five'][winners - 1] ?? winners} can win`
  return electionForecasts.every(({ isRuledOut }) => isRuledOut)
    ? 'None of them can win'
    : 'None of them won when they tried'
}

/** Says so if the test command could only be sent by moving the client. */
const describeClientMove = ({ future }: CommitRecoveryPlan): string[] =>
  future.script.some(({ act }) => act.kind === 'PlaceClient')
    ? ['This assumes a client next to the leader, because the network keeps C1 from reaching it.']
    : []
