import type { ReactNode } from 'react'
import { formatNodeName, NEVER } from '#core/base/ids.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { isVoter, majoritySize } from '#core/raft/model/configuration.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { PeerViewModel, ServerViewModel } from '#engine/protocol/protocol.ts'
import { EditableVariable } from '../../controls/editing/EditableState.tsx'
import { Countdown, ElapsedTime } from '../panels/Countdown.tsx'
import { PanelSection } from '../panels/panel-parts.tsx'
import './inspector.css'

interface Props {
  readonly server: ServerViewModel
  readonly settings: Settings
}

interface Column {
  readonly name: string
  readonly render: (peer: PeerViewModel) => ReactNode
}

/** With more columns than this, the table gets the class `many`, which lets its headings wrap. */
const MAX_UNWRAPPED_COLUMNS = 5

/**
 * Renders one row for each peer, or nothing if the server is a follower or has no peers. A leader has nextIndex,
 * matchIndex and timers for each follower, and a candidate has each peer's vote.
 */
export function PeersTable({ server, settings }: Props) {
  const { role, peers } = server
  if (role === 'follower' || peers.length === 0) return null
  const isLeader = role === 'leader'
  const columns = [
    ...(isLeader ? leaderColumns(server, settings) : [REPLY_COLUMN]),
    timerColumn(server, t('retry in'), 'retryDue'),
  ]
  return (
    <PanelSection
      title={formatTitle(role)}
      note={isLeader ? t('in memory, reset after each election') : formatVoteTally(server)}
    >
      <table className={columns.length > MAX_UNWRAPPED_COLUMNS ? 'inspector-peers many' : 'inspector-peers'}>
        <thead>
          <tr>
            <th scope="col">{t('Server')}</th>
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
    </PanelSection>
  )
}

function formatTitle(role: ServerViewModel['role']): string {
  if (role === 'leader') return t('Followers')
  return role === 'candidate' ? t('Votes') : t('Pre-votes')
}

/** Returns the columns of a leader's peer table, omitting those of disabled features. */
function leaderColumns(server: ServerViewModel, settings: Settings): Column[] {
  const { lastIndex, peers } = server
  const columns: Column[] = [
    {
      name: 'nextIndex',
      render: ({ id, nextIndex }) => (
        <EditableVariable variable={{ server, name: 'nextIndex', peer: id }}>{nextIndex}</EditableVariable>
      ),
    },
    {
      name: 'matchIndex',
      render: ({ id, matchIndex }) => (
        <>
          <EditableVariable variable={{ server, name: 'matchIndex', peer: id }}>
            {matchIndex}
          </EditableVariable>
          {matchIndex === lastIndex && <span className="inspector-full"> {t('all')}</span>}
        </>
      ),
    },
  ]
  const isPipelining = settings.pipeline > 0
  if (isPipelining || peers.some(({ mode }) => mode === 'snapshot'))
    columns.push({ name: t('mode'), render: formatReplicationMode })
  if (isPipelining)
    columns.push({ name: t('in flight'), render: ({ inFlight }) => `${inFlight}/${settings.pipeline}` })
  if (settings.checkQuorum || settings.reads === 'lease')
    columns.push({
      name: t('since reply'),
      render: ({ heardAt }) =>
        heardAt === null ? <Placeholder>{t('never')}</Placeholder> : <ElapsedTime at={heardAt} />,
    })
  return [...columns, timerColumn(server, t('heartbeat in'), 'heartbeatDue')]
}

const REPLY_COLUMN: Column = {
  name: t('reply'),
  render: ({ vote }) => <span className="inspector-vote">{VOTE_LABELS[vote]}</span>,
}

const VOTE_LABELS = { awaited: t('… pending'), granted: t('✓ granted'), refused: t('✗ refused') } as const

const MODE_LABELS = { probe: t('probe'), replicate: t('replicate'), snapshot: t('snapshot') } as const

/** Formats a follower's replication mode, such as `probe`, `replicate` or `snapshot 40 of 116 B`. */
export const formatReplicationMode = ({ mode, sending }: Pick<PeerViewModel, 'mode' | 'sending'>): string =>
  sending === null
    ? MODE_LABELS[mode]
    : t('snapshot {offset} of {bytes} B', { offset: sending.offset, bytes: sending.bytes })

/** Formats a candidate's vote count, such as `2 of the 3 it needs`. Joint consensus (§6) has a count per voter set. */
export function formatVoteTally({
  id,
  peers,
  members,
  lacksOwnVote,
}: Pick<ServerViewModel, 'id' | 'peers' | 'members' | 'lacksOwnVote'>): string {
  const { voters, next: newVoters } = members
  // A candidate votes for itself, unless a deliberately injected bug has kept it from doing so (`lacksOwnVote`).
  const hasGranted = (voter: number) =>
    voter === id ? !lacksOwnVote : peers.some((peer) => peer.id === voter && peer.vote === 'granted')
  const countVotes = (set: readonly number[]) => set.filter(hasGranted).length
  const counts = { votes: countVotes(voters), needed: majoritySize(voters) }
  const tally =
    newVoters === null
      ? t('{votes} of the {needed} it needs', counts)
      : t('{votes} of {needed} in C-old and {newVotes} of {newNeeded} in C-new', {
          ...counts,
          newVotes: countVotes(newVoters),
          newNeeded: majoritySize(newVoters),
        })
  return joinPhrases(tally, isVoter(members, id) && !lacksOwnVote && t('including its own'))
}

const Placeholder = ({ children }: { children: ReactNode }) => (
  <span className="inspector-empty">{children}</span>
)

/** Returns a column that counts down to one of the per-peer timers. Timers stop while the server is not running. */
const timerColumn = ({ state }: ServerViewModel, name: string, due: 'heartbeatDue' | 'retryDue'): Column => ({
  name,
  render(peer) {
    if (peer[due] === NEVER) return <Placeholder>–</Placeholder>
    return state === 'up' ? <Countdown at={peer[due]} /> : <Placeholder>{t('stopped')}</Placeholder>
  },
})
