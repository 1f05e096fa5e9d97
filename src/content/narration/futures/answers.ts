// The text of the answer to "Can the cluster still make progress?"

import type { ClusterProgressAnalysis } from '#analysis/ask/ask.ts'
import type { CommitRecoveryPlan, RepairAction } from '#analysis/ask/commit-recovery.ts'
import type { CommitObstacle } from '#analysis/queries/obstacles.ts'
import { unreachable } from '#core/base/assert.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { formatNodeList } from '../node-list.ts'
import { describeOneWayLinks } from '../one-way-links.ts'
import { describeRunningVoterShortage } from '../quorum.ts'
import { describeDuration } from '../sentence.ts'

/** Display text for the answer to a question about the cluster: a short answer and its supporting sentences. */
export interface ClusterQuestionAnswerText {
  readonly answer: string
  readonly reasons: readonly string[]
  /** The paper section to cite, such as `§5.4.2`; `null` if none applies. */
  readonly rule: string | null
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

/** Lists the actions that would let a stalled cluster commit, as in `heal the network and restart S2`. */
const describeRemedy = (remedy: readonly RepairAction[]): string => formatList(remedy.map(describeAction))

function describeAction(action: RepairAction): string {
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
    default:
      return unreachable(action)
  }
}

const createAnswer = (
  answer: string,
  reasons: readonly string[],
  rule: string | null,
): ClusterQuestionAnswerText => ({ answer, reasons, rule })

/** Formats how many alternative runs were simulated to answer a question, as in `4 futures simulated`. */
export const formatSimulatedRunCount = (tried: number): string =>
  t(/* id: futuresSimulated */ '{tried, plural, one {# future} other {# futures}} simulated', { tried })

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
