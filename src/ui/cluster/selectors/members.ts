import {
  clusterConfiguration,
  findConfigurationSource,
  listLeaders,
} from '../../../analysis/queries/cluster.ts'
import type { ServerId } from '../../../core/base/ids.ts'
import { type Configuration, majoritySize } from '../../../core/raft/configuration.ts'
import type { MembershipFrame, ServerFrame } from '../../../engine/protocol/protocol.ts'
import { serverName } from '../../components/format.ts'

/** What a server is to the cluster: in joint consensus, a voter of the `old` set, of the `new` one, or of `both` (§6). */
export type MembershipStatus = 'voter' | 'old' | 'new' | 'both' | 'learner' | 'outside'

type ServerView = Pick<
  ServerFrame,
  'id' | 'state' | 'role' | 'currentTerm' | 'lastIndex' | 'lastTerm' | 'members' | 'office'
>

/** What one server counts another as, by its own configuration. */
function statusSeenBy(
  { members: { voters, next }, leaderState }: ServerView,
  id: ServerId,
): MembershipStatus {
  const isOld = voters.includes(id)
  const isNew = next?.includes(id) === true
  if (isOld && next === null) return 'voter'
  if (isOld && isNew) return 'both'
  if (isOld || isNew) return isOld ? 'old' : 'new'
  return leaderState?.change?.learners.includes(id) === true ? 'learner' : 'outside'
}

/**
 * What a server is to the cluster, and `to` whom where that is disputed: for leaders of different minds, or while its
 * removal is not committed, so that it still counts itself.
 */
export function getMembershipStatus(
  servers: readonly ServerView[],
  server: ServerView,
): { standing: MembershipStatus; to: string } {
  const leaders = listLeaders(servers)
  const source = findConfigurationSource(servers)
  if (source === null) return { standing: 'voter', to: '' }
  const observers = [source, ...leaders.filter((leader) => leader !== source)]
  const including = observers.filter((observer) => statusSeenBy(observer, server.id) !== 'outside')
  const [first] = including
  const name = ({ id }: ServerView) => (id === server.id ? 'itself' : serverName(id))
  if (first !== undefined) {
    const isDisputed = including.length < observers.length
    return { standing: statusSeenBy(first, server.id), to: isDisputed ? including.map(name).join(', ') : '' }
  }
  const { index } = server.members
  const isRemoved = observers.some(({ members }) => members.committed && members.index > index)
  const standing = isRemoved ? 'outside' : statusSeenBy(server, server.id)
  return { standing, to: standing === 'outside' ? '' : 'itself' }
}

/** Which sets decide now, as `3 of S1–S5 and 2 of S6–S8`; each leader's, where they differ. Empty if nothing changes members. */
export function describeRequiredMajority(servers: readonly ServerView[]): string {
  const source = findConfigurationSource(servers)
  if (source === null) return ''
  const others = listLeaders(servers).filter(
    ({ members }) => formatQuorum(members) !== formatQuorum(source.members),
  )
  if (others.length > 0)
    return [source, ...others]
      .map(({ id, members }) => `${serverName(id)}: ${formatQuorum(members)}`)
      .join(', ')
  const isInitial =
    source.members.index === 0 && servers.every(({ id }) => statusSeenBy(source, id) === 'voter')
  return isInitial ? '' : formatQuorum(source.members)
}

const formatQuorum = ({ voters, next }: MembershipFrame): string =>
  next === null ? formatMajority(voters) : `${formatMajority(voters)} and ${formatMajority(next)}`

const formatMajority = (set: readonly ServerId[]): string =>
  `${majoritySize(set)} of ${formatServerRanges(set)}`

/** `S1–S4, S6` */
export const formatServerRanges = (set: readonly number[]): string =>
  collapseRanges(set, serverName).join(', ')

/** What fits into a cell of a log: `S1–5`, or `1–5+3–7` while both decide. */
export function formatCompactConfiguration({ voters, next }: Configuration): string {
  const short = (set: readonly number[]) => collapseRanges(set, String).join()
  return next === null ? `S${short(voters)}` : `${short(voters)}+${short(next)}`
}

/** Three in a row or more are told by the first and the last. */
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

/** The members as the leader knows them, or else the server that knows most; while they change, those to be. */
export function getLatestMembers({
  servers,
}: {
  readonly servers: readonly ServerFrame[]
}): readonly ServerId[] {
  const { voters, next } = clusterConfiguration(servers)
  return next ?? voters
}
