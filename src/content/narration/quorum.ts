import type { QuorumCount } from '#analysis/queries/cluster.ts'
import { msg, t } from '#core/i18n/translate.ts'

/** The sentences about too few running members. Captions state them as claims. */
export const QUORUM_MESSAGES = {
  everyServerDown: msg(/* id: everyServerDown */ 'No leader possible: every server is down.'),
  noLeaderPossible: msg(/* id: noLeaderPossible */ 'No leader possible: {shortage}'),
  noMajorityUp: msg(/* id: noMajorityUp */ 'No majority: {shortage}'),
  tooFewUp: msg(
    /* id: tooFewUp */ '{members} {total, plural, one {is} other {{count, plural, one {is} other {are}}}} up; a quorum requires {needed}.',
  ),
}

/**
 * Returns a sentence such as `2 of 5 servers are up; a quorum requires 3.` `servers` is the total number
 * of servers, including non-members.
 */
export function describeRunningVoterShortage(running: QuorumCount, servers: number): string {
  const { count, size: total, needed } = running
  return t(QUORUM_MESSAGES.tooFewUp, { members: describeQuorumCount(running, servers), count, total, needed })
}

/**
 * Returns a phrase such as `2 of 5 servers` or `1 of 3 new members`. `servers` is the total number
 * of servers, including non-members.
 */
export function describeQuorumCount({ set, count, size, hasLearners }: QuorumCount, servers: number): string {
  const values = { set, count, size }
  if (hasLearners)
    return t(
      /* id: countOfVoters */ '{count} of {size} {set, select, old {old } new {new } other {}}{size, plural, one {voter} other {voters}}',
      values,
    )
  return set === 'only' && size === servers
    ? t(/* id: countOfServers */ '{count} of {size, plural, one {# server} other {# servers}}', values)
    : t(
        /* id: countOfMembers */ '{count} of {size} {set, select, old {old } new {new } other {}}{size, plural, one {member} other {members}}',
        values,
      )
}
