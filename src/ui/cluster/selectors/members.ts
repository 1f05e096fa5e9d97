import { clusterConfiguration, configurationSource, leadersOf } from '../../../analysis/queries/cluster.ts'
import type { ServerId } from '../../../core/base/ids.ts'
import { type Configuration, majorityOf } from '../../../core/raft/configuration.ts'
import type { MembersFrame, ServerFrame } from '../../../engine/protocol/protocol.ts'
import { serverName } from '../../components/format.ts'

/** What a server is to the cluster: in joint consensus, a voter of the `old` set, of the `new` one, or of `both` (§6). */
export type Standing = 'voter' | 'old' | 'new' | 'both' | 'learner' | 'outside'

type Part = Pick<
  ServerFrame,
  'id' | 'state' | 'role' | 'currentTerm' | 'lastIndex' | 'lastTerm' | 'members' | 'office'
>

/** What one server counts another as, by its own configuration. */
function viewOf({ members: { voters, next }, office }: Part, id: ServerId): Standing {
  const isOld = voters.includes(id)
  const isNew = next?.includes(id) === true
  if (isOld && next === null) return 'voter'
  if (isOld && isNew) return 'both'
  if (isOld || isNew) return isOld ? 'old' : 'new'
  return office?.change?.learners.includes(id) === true ? 'learner' : 'outside'
}

/**
 * What a server is to the cluster, and `to` whom where that is disputed: for leaders of different minds, or while its
 * removal is not committed, so that it still counts itself.
 */
export function standingOf(servers: readonly Part[], server: Part): { standing: Standing; to: string } {
  const leaders = leadersOf(servers)
  const speaker = configurationSource(servers)
  if (speaker === null) return { standing: 'voter', to: '' }
  const judges = [speaker, ...leaders.filter((leader) => leader !== speaker)]
  const theirs = judges.filter((judge) => viewOf(judge, server.id) !== 'outside')
  const [first] = theirs
  const name = ({ id }: Part) => (id === server.id ? 'itself' : serverName(id))
  if (first !== undefined) {
    const isDisputed = theirs.length < judges.length
    return { standing: viewOf(first, server.id), to: isDisputed ? theirs.map(name).join(', ') : '' }
  }
  const { index } = server.members
  const isRemoved = judges.some(({ members }) => members.committed && members.index > index)
  const standing = isRemoved ? 'outside' : viewOf(server, server.id)
  return { standing, to: standing === 'outside' ? '' : 'itself' }
}

/** Which sets decide now, as `3 of S1–S5 and 2 of S6–S8`; each leader's, where they differ. Empty if nothing changes members. */
export function majorityText(servers: readonly Part[]): string {
  const speaker = configurationSource(servers)
  if (speaker === null) return ''
  const others = leadersOf(servers).filter(
    ({ members }) => quorumText(members) !== quorumText(speaker.members),
  )
  if (others.length > 0)
    return [speaker, ...others]
      .map(({ id, members }) => `${serverName(id)}: ${quorumText(members)}`)
      .join(', ')
  const isPlain = speaker.members.index === 0 && servers.every(({ id }) => viewOf(speaker, id) === 'voter')
  return isPlain ? '' : quorumText(speaker.members)
}

const quorumText = ({ voters, next }: MembersFrame): string =>
  next === null ? partText(voters) : `${partText(voters)} and ${partText(next)}`

const partText = (set: readonly ServerId[]): string => `${majorityOf(set)} of ${setText(set)}`

/** `S1–S4, S6` */
export const setText = (set: readonly number[]): string => runsOf(set, serverName).join(', ')

/** What fits into a cell of a log: `S1–5`, or `1–5+3–7` while both decide. */
export function cellText({ voters, next }: Configuration): string {
  const short = (set: readonly number[]) => runsOf(set, String).join()
  return next === null ? `S${short(voters)}` : `${short(voters)}+${short(next)}`
}

/** Three in a row or more are told by the first and the last. */
function runsOf(set: readonly number[], name: (id: number) => string): string[] {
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
export function membersOf({ servers }: { readonly servers: readonly ServerFrame[] }): readonly ServerId[] {
  const { voters, next } = clusterConfiguration(servers)
  return next ?? voters
}
