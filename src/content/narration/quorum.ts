import type { QuorumCount } from '#analysis/queries/cluster.ts'
import { msg, t } from '#core/i18n/translate.ts'

/**
 * The sentences about too few running members, not yet translated. Exported because the captions use them too.
 * `{shortage}` stands for the `tooFewUp` sentence, and `{members}` for a phrase from `describeQuorumCount`.
 */
export const QUORUM_MESSAGES = {
  everyServerDown: msg(/* id: everyServerDown */ 'No leader possible: every server is down.'),
  noLeaderPossible: msg(/* id: noLeaderPossible */ 'No leader possible: {shortage}'),
  noMajorityUp: msg(/* id: noMajorityUp */ 'No majority: {shortage}'),
  tooFewUp: msg(
    /* id: tooFewUp */ '{members} {total, plural, one {is} other {{count, plural, one {is} other {are}}}} up; a quorum requires {needed}.',
  ),
}

/**
 * Returns a sentence such as `2 of 5 servers are up; a quorum requires 3.`
 * @param serverCount The total number of servers, including non-members.
 */
export function describeRunningVoterShortage(running: QuorumCount, serverCount: number): string {
  const { count, size: total, needed } = running
  return t(QUORUM_MESSAGES.tooFewUp, {
    members: describeQuorumCount(running, serverCount),
    count,
    total,
    needed,
  })
}

/**
 * Returns a phrase such as `2 of 5 servers` or `1 of 3 new members`, with the simplest noun that is accurate: "voters"
 * if the configuration has learners, "servers" if every server was counted, and otherwise "members".
 * @param serverCount The total number of servers, including non-members.
 */
export function describeQuorumCount(
  { set, count, size, hasLearners }: QuorumCount,
  serverCount: number,
): string {
  const values = { set, count, size }
  if (hasLearners)
    return t(
      /* id: countOfVoters */ '{count} of {size} {set, select, old {old } new {new } other {}}{size, plural, one {voter} other {voters}}',
      values,
    )
  const countsEveryServer = set === 'only' && size === serverCount
  return countsEveryServer
    ? t(/* id: countOfServers */ '{count} of {size, plural, one {# server} other {# servers}}', values)
    : t(
        /* id: countOfMembers */ '{count} of {size} {set, select, old {old } new {new } other {}}{size, plural, one {member} other {members}}',
        values,
      )
}
