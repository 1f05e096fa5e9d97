// The sentences that explain why a run has failed `checkRecovery`.

import type { RecoveryFailure, RecoveryObstacle } from '#analysis/search/recovery.ts'
import { unreachable } from '#core/base/assert.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { canHaveEffect, INTERVENTION_TRAITS } from '#core/simulation/interventions/intervention-traits.ts'
import { formatNodeList } from '../narration/node-list.ts'
import { describeDuration } from '../narration/sentence.ts'

const MICROS_PER_SECOND = 1_000_000

/** Says that the faults have stopped, and which servers stay down. */
export const describeEndOfFaults = ({ leftDown }: RecoveryFailure): string =>
  leftDown.length === 0
    ? t(/* id: recoveryNoFaults */ 'From here on, there are no faults.')
    : t(
        /* id: recoveryMinorityDown */ 'From here on, the only fault is that {servers} {count, plural, one {stays} other {stay}} down. The other servers form a majority.',
        { servers: formatNodeList(leftDown), count: leftDown.length },
      )

/** Says how long the cluster had to recover. The wording leaves open whether it recovers later. */
export const describeRecoveryTimeout = ({ timeLimit }: RecoveryFailure): string =>
  t(
    /* id: recoveryTimeout */ 'The cluster does not recover within {seconds} s: that takes a stable leader and a new command applied on every running member.',
    { seconds: timeLimit / MICROS_PER_SECOND },
  )

/** Says what is missing at the time limit. */
export function describeRecoveryObstacle(obstacle: RecoveryObstacle): string {
  switch (obstacle.kind) {
    case 'NoLeader':
      return t(
        /* id: recoveryNoLeader */ 'There has been no leader for at least {seconds} s. The highest term is {term}.',
        { seconds: Math.floor(obstacle.duration / MICROS_PER_SECOND), term: obstacle.highestTerm },
      )
    case 'UnstableLeader':
      return joinSentences(
        t(
          /* id: recoveryUnstableLeader */ 'No server has been leader for all of the last {duration}. Since the faults stopped, {count, plural, one {# election has} other {# elections have}} been won.',
          { duration: describeDuration(obstacle.needed), count: obstacle.elections },
        ),
        obstacle.isCommitted
          ? t('The new command was committed nonetheless.')
          : t('No server has applied the new command.'),
      )
    case 'NotCommitted':
      return joinSentences(
        t('{leader} is the leader, but it has not applied the new command.', {
          leader: formatNodeName(obstacle.leader),
        }),
        describeOverestimate(obstacle),
      )
    case 'NotApplied':
      return joinSentences(
        t(
          /* id: recoveryNotApplied */ 'The leader, {leader}, has committed the new command, but {servers} {count, plural, one {has} other {have}} not applied it.',
          {
            leader: formatNodeName(obstacle.leader),
            servers: formatNodeList(obstacle.members.map(({ server }) => server)),
            count: obstacle.members.length,
          },
        ),
        describeOverestimate(obstacle),
      )
    default:
      return unreachable(obstacle)
  }
}

/**
 * Points out a follower whose log is shorter than the leader's matchIndex for it, because the leader does not resend
 * the entries in between. Returns an empty string if there is no such follower.
 */
function describeOverestimate({ members }: Extract<RecoveryObstacle, { members: unknown }>): string {
  const member = members.find(({ lastIndex, matchIndex }) => matchIndex > lastIndex)
  if (member === undefined) return ''
  const { server, matchIndex, lastIndex } = member
  return t(
    /* id: recoveryMatchIndexTooHigh */ 'The leader’s matchIndex for {server} is {matchIndex}, but that server’s log ends at index {lastIndex}.',
    { server: formatNodeName(server), matchIndex, lastIndex },
  )
}

/** Lists the assumptions of Raft that the run's settings or faults break and that are known to prevent progress. */
export function describeLikelyRecoveryCauses({
  run: { settings, script },
  obstacle,
}: RecoveryFailure): string[] {
  const losesData = script.some(
    ({ act }) => INTERVENTION_TRAITS[act.kind].assumptions === 'broken' && canHaveEffect(act, 'dataLoss'),
  )
  const causes = losesData
    ? [t(/* id: recoveryDataLoss */ 'A disk lost data, which Raft assumes never happens.')]
    : []

  // The remaining causes prevent a stable leader, so they do not apply if there is one.
  const hasStableLeader = 'leader' in obstacle
  if (hasStableLeader) return causes
  const { heartbeatInterval, electionTimeoutMin, electionTimeoutMax, latencyMin, latencyMax } = settings
  const timeout = describeDuration(electionTimeoutMin)
  if (heartbeatInterval >= electionTimeoutMin)
    causes.push(
      t(
        /* id: recoverySlowHeartbeat */ 'The heartbeat interval is {interval}, but a follower can time out after {timeout} (§5.6).',
        { interval: describeDuration(heartbeatInterval), timeout },
      ),
    )
  if (2 * latencyMax >= electionTimeoutMin)
    causes.push(
      t(
        /* id: recoverySlowNetwork */ 'A round trip can take {duration}, but a candidate can time out after {timeout} (§5.6).',
        { duration: describeDuration(2 * latencyMax), timeout },
      ),
    )
  if (electionTimeoutMax - electionTimeoutMin < latencyMin)
    causes.push(
      t(
        /* id: recoveryNarrowTimeouts */ 'The election timeouts differ by less than the shortest latency, which makes split votes likely (§5.2).',
      ),
    )
  return causes
}
