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
import { formatServerName } from '../../components/format.ts'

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
  const { voters, next } = members
  const isOld = voters.includes(id)
  const isNew = next?.includes(id) === true
  if (isOld && next === null) return 'voter'
  if (isOld && isNew) return 'both'
  if (isOld || isNew) return isOld ? 'old' : 'new'
  if (isLearner(members, id)) return 'learner'
  return leaderState?.change?.learners.includes(id) === true ? 'joining' : 'outside'
}

/**
 * Returns whether a server is a voter, a learner or outside the cluster. If the servers disagree, `countedBy`
 * lists those that consider it a member.
 */
export function getMembershipStatus(
  servers: readonly ServerView[],
  server: ServerView,
): { membership: MembershipStatus; countedBy: readonly ServerId[] } {
  const leaders = listLeaders(servers)
  const source = findServerWithCurrentMembership(servers)
  if (source === null) return { membership: 'voter', countedBy: [] }
  const observers = [source, ...leaders.filter((leader) => leader !== source)]
  const including = observers.filter((observer) => statusSeenBy(observer, server.id) !== 'outside')
  const [first] = including
  if (first !== undefined) {
    const isDisputed = including.length < observers.length
    return {
      membership: statusSeenBy(first, server.id),
      countedBy: isDisputed ? including.map(({ id }) => id) : [],
    }
  }
  const { index } = server.members
  const isRemoved = observers.some(({ members }) => members.committed && members.index > index)
  const membership = isRemoved ? 'outside' : statusSeenBy(server, server.id)
  return { membership, countedBy: membership === 'outside' ? [] : [server.id] }
}

/** Names the sources according to which `server` is a member, such as `S3` or `its own log`. */
export const describeMembershipSource = (server: ServerId, countedBy: readonly ServerId[]): string =>
  formatList(countedBy.map((id) => (id === server ? t('its own log') : formatServerName(id))))

/**
 * Describes the quorum, such as `3 of S1–S5 and 2 of S6–S8`. If rival leaders need different quorums, lists
 * each. Empty if membership has never changed and every server votes.
 */
export function describeRequiredMajority(servers: readonly ServerView[]): string {
  const source = findServerWithCurrentMembership(servers)
  if (source === null) return ''
  const others = listLeaders(servers).filter(
    (leader) => leader !== source && formatQuorum(leader.members) !== formatQuorum(source.members),
  )
  if (others.length > 0)
    return joinPhrases(
      ...[source, ...others].map(({ id, members }) =>
        t(/* id: quorumOfLeader */ '{leader}: {quorum}', {
          leader: formatServerName(id),
          quorum: formatQuorum(members),
        }),
      ),
    )
  const isInitial =
    source.members.index === 0 && servers.every(({ id }) => statusSeenBy(source, id) === 'voter')
  return isInitial ? '' : formatQuorum(source.members)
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

/** Returns the text in a configuration entry's cell. Two sets of members would look like a sum, so they are left out. */
export const formatConfigurationLabel = (configuration: Configuration): string =>
  configuration.next === null ? formatCompactConfiguration(configuration) : t('old+new')

/** Formats a log entry's command, or the servers of its configuration. */
export const formatEntryInFull = (payload: EntryPayload): string =>
  payload.kind === 'Configuration'
    ? formatCompactConfiguration(payload.configuration)
    : formatEntryPayload(payload)

/** Collapses three or more consecutive IDs into a range. */
function collapseRanges(set: readonly number[], name: (id: number) => string): string[] {
  const parts: string[] = []
  for (let i = 0; i < set.length; ) {
    let end = i
    while (set[end + 1] === (set[end] ?? 0) + 1) end++
    const run = set.slice(i, end + 1).map(name)
    parts.push(...(run.length > 2 ? [`${run[0]}–${run.at(-1)}`] : run))
    i = end + 1
  }
  return parts
}

/**
 * Returns the voters according to the leader, or else the most up-to-date server. In joint consensus, returns
 * the new set.
 */
export function getLatestVoterIds({ servers }: Pick<Frame, 'servers'>): readonly ServerId[] {
  const { voters, next } = clusterConfiguration(servers)
  return next ?? voters
}
