import type { ReactNode } from 'react'
import { formatNodeName, type Micros } from '../../../core/base/ids.ts'
import { majoritySize } from '../../../core/raft/model/configuration.ts'
import type { Settings } from '../../../core/simulation/settings.ts'
import type { PeerViewModel, ServerViewModel } from '../../../engine/protocol/protocol.ts'
import { Countdown, ElapsedTime } from '../panels/Countdown.tsx'

interface Props {
  readonly server: ServerViewModel
  readonly settings: Settings
}

interface Column {
  readonly name: string
  readonly render: (peer: PeerViewModel) => ReactNode
}

/**
 * Table of per-peer state: replication progress for a leader, votes for a candidate. Renders nothing for a
 * follower.
 */
export function PeersTable({ server, settings }: Props) {
  const { role, peers } = server
  if (role === 'follower' || peers.length === 0) return null
  const isLeader = role === 'leader'
  const columns = isLeader ? leaderColumns(server, settings) : candidateColumns(server)
  return (
    <section>
      <h3>
        {isLeader ? 'Its followers' : role === 'candidate' ? 'Votes' : 'Pre-votes'}{' '}
        <small>{isLeader ? 'in memory, reset by each election' : formatVoteTally(server)}</small>
      </h3>
      <table className={columns.length > 5 ? 'inspector-peers many' : 'inspector-peers'}>
        <thead>
          <tr>
            <th scope="col">Server</th>
            {columns.map(({ name }) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {peers.map((peer) => (
            <tr key={peer.id} data-vote={isLeader ? undefined : peer.vote}>
              <th scope="row">{formatNodeName(peer.id)}</th>
              {columns.map(({ name, render }) => (
                <td key={name}>{render(peer)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

/** Returns the columns of a leader's peer table, omitting those of disabled features. */
function leaderColumns({ lastIndex, peers, state }: ServerViewModel, settings: Settings): Column[] {
  const isRunning = state === 'up'
  const columns: Column[] = [
    { name: 'nextIndex', render: ({ nextIndex }) => nextIndex },
    {
      name: 'matchIndex',
      render: ({ matchIndex }) => (
        <>
          {matchIndex}
          {matchIndex === lastIndex && <span className="inspector-full"> all</span>}
        </>
      ),
    },
  ]
  if (settings.pipeline > 0 || peers.some(({ mode }) => mode === 'snapshot'))
    columns.push({ name: 'mode', render: formatReplicationMode })
  if (settings.pipeline > 0)
    columns.push({ name: 'in flight', render: ({ inFlight }) => `${inFlight}/${settings.pipeline}` })
  if (settings.checkQuorum || settings.reads === 'lease')
    columns.push({
      name: 'heard ago',
      render: ({ heardAt }) => (heardAt < 0 ? <None>never</None> : <ElapsedTime at={heardAt} />),
    })
  return [
    ...columns,
    {
      name: 'heartbeat in',
      render: ({ heartbeatDue }) => <TimerCountdown at={heartbeatDue} isRunning={isRunning} />,
    },
    { name: 'retry in', render: ({ retryDue }) => <TimerCountdown at={retryDue} isRunning={isRunning} /> },
  ]
}

const candidateColumns = ({ state }: ServerViewModel): Column[] => [
  { name: 'answer', render: ({ vote }) => <span className="inspector-vote">{VOTE_LABELS[vote]}</span> },
  { name: 'retry in', render: ({ retryDue }) => <TimerCountdown at={retryDue} isRunning={state === 'up'} /> },
]

const VOTE_LABELS = { awaited: '… awaited', granted: '✓ granted', refused: '✗ refused' } as const

/** Formats a follower's replication mode, such as `probe`, `replicate` or `snapshot 40 of 116 B`. */
export const formatReplicationMode = ({ mode, sending }: Pick<PeerViewModel, 'mode' | 'sending'>): string =>
  sending === null ? mode : `${mode} ${sending.offset} of ${sending.bytes} B`

/** Formats a candidate's vote count, such as `2 of the 3 it needs`. Joint consensus has one per voter set. */
export function formatVoteTally({
  id,
  peers,
  members,
}: Pick<ServerViewModel, 'id' | 'peers' | 'members'>): string {
  const { voters, next } = members
  const grants = (voter: number) =>
    voter === id || peers.some((peer) => peer.id === voter && peer.vote === 'granted')
  const countVotes = (set: readonly number[]) => set.filter(grants).length
  const own = voters.includes(id) || next?.includes(id) === true ? ', its own included' : ''
  if (next === null) return `${countVotes(voters)} of the ${majoritySize(voters)} it needs${own}`
  return `${countVotes(voters)} of ${majoritySize(voters)} in C-old and ${countVotes(next)} of ${majoritySize(next)} in C-new${own}`
}

const None = ({ children }: { children: ReactNode }) => <span className="inspector-empty">{children}</span>

function TimerCountdown({ at, isRunning }: { at: Micros; isRunning: boolean }) {
  if (at === Infinity) return <None>–</None>
  return isRunning ? <Countdown at={at} /> : <None>stopped</None>
}
