import { Crown } from 'lucide-react'
import { memo } from 'react'
import { listLeaders } from '../../../analysis/queries/cluster.ts'
import type { Frame, PeerFrame, ServerFrame } from '../../../engine/protocol/protocol.ts'
import { selectAndInspect } from '../../../services/selection/selection.ts'
import { formatServerName, termColor } from '../../components/format.ts'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'
import type { MembershipStatus } from '../selectors/members.ts'

interface RowHeaderProps {
  readonly id: ServerFrame['id']
  readonly state: ServerFrame['state']
  /** The server's term if it is the latest leader, otherwise 0. */
  readonly term: number
  readonly standing: MembershipStatus
  readonly isSelected: boolean
  /** Omits nextIndex and matchIndex from the label. */
  readonly plain: boolean
}

/** The server name at the start of a row. Clicking it selects the server. */
export const RowHeader = memo(function RowName({
  id,
  state,
  term,
  standing,
  isSelected,
  plain,
}: RowHeaderProps) {
  const run = useRun()
  const label = useThrottledRunState(({ frame }) => describeLog(frame, id, plain))
  const tag = standing === 'learner' || standing === 'outside' ? standing : null
  return (
    <button
      type="button"
      className={tag === null ? `logs-name ${state}` : `logs-name ${state} tagged`}
      aria-label={label}
      aria-pressed={isSelected}
      title={label}
      style={term > 0 ? { color: termColor(term) } : undefined}
      onClick={() => selectAndInspect(run, { kind: 'server', server: id })}
    >
      {formatServerName(id)}
      {term > 0 && <Crown fill="currentColor" />}
      {state === 'paused' && <span className="logs-paused" />}
      {tag !== null && <small>{tag}</small>}
    </button>
  )
})

/** Summarizes a server's log for the tooltip and for screen readers. */
function describeLog(frame: Frame | null, id: ServerFrame['id'], plain: boolean): string {
  const server = frame?.servers.find((one) => one.id === id)
  if (frame === null || server === undefined) return formatServerName(id)
  const { state, lastIndex, commitIndex, snapshot } = server
  const leader = latestLeader(frame.servers)
  const peer = plain ? null : findPeer(leader, id)
  const role =
    state === 'down'
      ? ', crashed'
      : `${state === 'paused' ? ', paused' : ''}${server === leader ? ', leader' : ''}`
  const base = snapshot === null ? '' : `snapshot up to ${snapshot.lastIncludedIndex}, `
  const entries = `entries ${(snapshot?.lastIncludedIndex ?? 0) + 1} to ${lastIndex}`
  const length =
    lastIndex === 0
      ? 'no entries'
      : `${base}${lastIndex === snapshot?.lastIncludedIndex ? '' : `${entries}, `}committed up to ${commitIndex}`
  const known = peer === null ? '' : `, nextIndex ${peer.nextIndex}, matchIndex ${peer.matchIndex}`
  return `${formatServerName(id)}${role}: ${length}${known}`
}

/** Returns the leader with the highest term, or `null` if there is none. */
export const latestLeader = (servers: readonly ServerFrame[]): ServerFrame | null =>
  listLeaders(servers)[0] ?? null

export const findPeer = (leader: ServerFrame | null, id: ServerFrame['id']): PeerFrame | null =>
  leader?.peers.find((peer) => peer.id === id) ?? null
