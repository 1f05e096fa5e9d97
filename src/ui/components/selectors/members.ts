// Works out which servers are members of the cluster, and formats configurations for display. Each server
// uses the latest configuration in its own log (§6), so during a membership change the servers can disagree.
// The views then mainly use the configuration of the leader, or else of the most up-to-date server.
// `findServerWithCurrentMembership` picks that server, which this file calls the *authority*.

import {
  clusterConfiguration,
  findServerWithCurrentMembership,
  listLeaders,
} from '#analysis/queries/cluster.ts'
import type { ServerId } from '#core/base/ids.ts'
import { formatList, joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { EntryPayload } from '#core/raft/model/commands.ts'
import { type Configuration, isLearner, majoritySize } from '#core/raft/model/configuration.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import type { Frame, MembershipViewModel, ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../format.ts'

/**
 * A server's place in the cluster configuration. During joint consensus (Raft §6), a voter is in the `old`
 * configuration, the `new` one, or `both`. A `learner` is a permanent non-voting member, whereas a `joining`
 * server is only catching up before it gets a vote (Thesis §4.2.1).
 */
export type MembershipStatus = 'voter' | 'old' | 'new' | 'both' | 'learner' | 'joining' | 'outside'

type ServerView = Pick<
  ServerViewModel,
  'id' | 'state' | 'role' | 'currentTerm' | 'lastIndex' | 'lastTerm' | 'members' | 'leaderState'
>

/** Returns the status of server `id` according to another server's configuration. */
function statusSeenBy({ members, leaderState }: ServerView, id: ServerId): MembershipStatus {
  const { voters, next: newVoters } = members
  const isOld = voters.includes(id)
  const isNew = newVoters?.includes(id) === true
  if (isOld && newVoters === null) return 'voter'
  if (isOld && isNew) return 'both'
  if (isOld) return 'old'
  if (isNew) return 'new'
  if (isLearner(members, id)) return 'learner'
  return leaderState?.change?.learners.includes(id) === true ? 'joining' : 'outside'
}

/**
 * Returns whether a server is a voter, a learner or outside the cluster. If the servers disagree, `recognizedBy`
 * lists those that consider it a member. If they agree, whether on a member or a non-member, it is empty.
 */
export function getMembershipStatus(
  servers: readonly ServerView[],
  server: ServerView,
): { membership: MembershipStatus; recognizedBy: readonly ServerId[] } {
  const leaders = listLeaders(servers)
  const authority = findServerWithCurrentMembership(servers)
  if (authority === null) return { membership: 'voter', recognizedBy: [] }
  // First ask the authority and any rival leaders.
  const observers = [authority, ...leaders.filter((leader) => leader !== authority)]
  const acceptingObservers = observers.filter((observer) => statusSeenBy(observer, server.id) !== 'outside')
  const [first] = acceptingObservers
  if (first !== undefined) {
    const isDisputed = acceptingObservers.length < observers.length
    return {
      membership: statusSeenBy(first, server.id),
      recognizedBy: isDisputed ? acceptingObservers.map(({ id }) => id) : [],
    }
  }
  // None of them considers the server a member. If any server has committed a newer configuration without it,
  // the server has been removed. Otherwise, use the configuration in its own log.
  const ownConfigurationIndex = server.members.index
  const isRemoved = servers.some(
    (other) =>
      other.members.committed &&
      other.members.index > ownConfigurationIndex &&
      statusSeenBy(other, server.id) === 'outside',
  )
  const membership = isRemoved ? 'outside' : statusSeenBy(server, server.id)
  return { membership, recognizedBy: membership === 'outside' ? [] : [server.id] }
}

/** Names the sources according to which `server` is a member, such as `S3` or `its own log`. */
export const describeMembershipSource = (server: ServerId, recognizedBy: readonly ServerId[]): string =>
  formatList(recognizedBy.map((id) => (id === server ? t('its own log') : formatServerName(id))))

/**
 * Describes the quorum, such as `3 of S1–S5 and 2 of S6–S8`. If rival leaders need different quorums, lists
 * each. Empty if membership has never changed and every server votes.
 */
export function describeRequiredMajority(servers: readonly ServerView[]): string {
  const authority = findServerWithCurrentMembership(servers)
  if (authority === null) return ''
  const rivals = listLeaders(servers).filter(
    (leader) => leader !== authority && formatQuorum(leader.members) !== formatQuorum(authority.members),
  )
  if (rivals.length > 0)
    return joinPhrases(
      ...[authority, ...rivals].map(({ id, members }) =>
        t(/* id: quorumOfLeader */ '{leader}: {quorum}', {
          leader: formatServerName(id),
          quorum: formatQuorum(members),
        }),
      ),
    )
  const isInitial =
    authority.members.index === 0 && servers.every(({ id }) => statusSeenBy(authority, id) === 'voter')
  return isInitial ? '' : formatQuorum(authority.members)
}

const formatQuorum = ({ voters, next }: MembershipViewModel): string =>
  formatList((next === null ? [voters] : [voters, next]).map(formatMajority))

const formatMajority = (set: readonly ServerId[]): string =>
  t(/* id: majorityOfVoters */ '{majority} of {voters}', {
    majority: majoritySize(set),
    voters: formatServerIdRanges(set),
  })

/** Formats sorted server IDs with ranges, such as `S1–S4, S6`. */
export const formatServerIdRanges = (set: readonly number[]): string =>
  collapseRanges(set, formatServerName).join(', ')

/** Formats a configuration briefly: `S1–5`, or `1–5+3–7` in joint consensus. Learners follow in parentheses. */
export function formatCompactConfiguration({ voters, next, learners }: Configuration): string {
  if (voters.length === 0) return t('none')
  const short = (set: readonly number[]) => collapseRanges(set, String).join()
  const voting = next === null ? `S${short(voters)}` : `${short(voters)}+${short(next)}`
  return learners === undefined ? voting : `${voting}(${short(learners)})`
}

/**
 * Returns the text in a configuration entry's cell. A joint configuration is only called "old+new", since
 * `1–5+3–7` would look like a sum.
 */
export const formatConfigurationLabel = (configuration: Configuration): string =>
  configuration.next === null ? formatCompactConfiguration(configuration) : t('old+new')

/** Formats a log entry's command, or the servers of its configuration. */
export const formatEntryInFull = (payload: EntryPayload): string =>
  payload.kind === 'Configuration'
    ? formatCompactConfiguration(payload.configuration)
    : formatEntryPayload(payload)

/** Formats sorted IDs, with three or more consecutive ones as a range: 1, 2, 3, 5, 6 gives `1–3`, `5`, `6`. */
function collapseRanges(ids: readonly number[], format: (id: number) => string): string[] {
  const runs: number[][] = []
  for (const id of ids) {
    const lastRun = runs.at(-1)
    if (lastRun?.at(-1) === id - 1) lastRun.push(id)
    else runs.push([id])
  }
  return runs.flatMap((run) => {
    const names = run.map(format)
    return names.length > 2 ? [`${names[0]}–${names.at(-1)}`] : names
  })
}

/**
 * Returns the voters according to the leader, or else the most up-to-date server. In joint consensus, returns
 * the new set.
 */
export function getLatestVoterIds({ servers }: Pick<Frame, 'servers'>): readonly ServerId[] {
  const { voters, next } = clusterConfiguration(servers)
  return next ?? voters
}
