import { type CSSProperties, memo } from 'react'
import type { EntryPayload } from '../../../core/raft/commands.ts'
import { formatEntryPayload } from '../../../core/raft/format-command.ts'
import type { LogEntry } from '../../../core/raft/log.ts'
import type { PeerFrame, ServerFrame } from '../../../engine/protocol/protocol.ts'
import { serverName, termColor } from '../../components/format.ts'
import { formatCompactConfiguration } from '../selectors/members.ts'
import { logCellElementId, logOffsetStyle } from './places.ts'
import { SnapshotCells } from './SnapshotCells.tsx'
import './cells.css'
import './later.css'

export interface LogRowProps {
  readonly server: ServerFrame
  /** What the leader knows of it; `null` for the leader itself, and without one. */
  readonly peer: PeerFrame | null
  /** The leader tells probing from replicating (D 10.2.2). */
  readonly isPipelined: boolean
  /** From column to column, and from row to row, in CSS pixels. */
  readonly column: number
  readonly pitch: number
  /** The cells are too low for two lines: what an entry says stands beside its term. */
  readonly isLow: boolean
  /** How far the matrix is scrolled, in whole columns, in CSS pixels. */
  readonly left: number
  /** How many columns are in view. */
  readonly visible: number
  /** The entry that the keyboard is at. */
  readonly active: number | null
  /** The indexes of the entries that the words on the page speak of. */
  readonly highlighted: string
}

/** One server's log, aligned with the others by index. */
export const LogRow = memo(function Row(props: LogRowProps) {
  const { server, peer, isPipelined, column, pitch, isLow, left, active, highlighted } = props
  const highlightedIndexes = highlighted.split(' ').map(Number)
  const { id, state, commitIndex, pendingTruncationIndex, entries, lastIndex, snapshot, incoming, writing } =
    server
  const durable = writing?.durableIndex ?? lastIndex
  return (
    <tr
      className={`logs-row ${state}`}
      aria-rowindex={id + 1}
      aria-label={serverName(id)}
      style={{ height: pitch }}
    >
      {isScrolledPast(props) && (
        <td
          className="logs-behind"
          style={{ left: left + column + 4 }}
        >{`← ends with entry ${lastIndex}`}</td>
      )}
      {(snapshot !== null || incoming !== null) && <SnapshotCells {...props} />}
      {entries.map((entry) => (
        <Cell
          key={entry.index}
          server={id}
          index={entry.index}
          term={entry.term}
          text={payloadText(entry.command)}
          kind={entry.command.kind}
          isWritten={entry.index <= durable}
          status={
            entry.index <= commitIndex
              ? 'committed'
              : isDoomed(entry, pendingTruncationIndex)
                ? 'doomed'
                : 'open'
          }
          column={column}
          isLow={isLow}
          isActive={active === entry.index}
          isHighlighted={highlightedIndexes.includes(entry.index)}
        />
      ))}
      {commitIndex > 0 && <IndexMarker kind="commit" x={commitIndex * column} />}
      {peer !== null && (
        <IndexMarker
          kind={isPipelined && peer.mode === 'probe' ? 'next probe' : 'next'}
          x={(peer.nextIndex - 0.5) * column}
        />
      )}
      {peer !== null && peer.matchIndex > 0 && (
        <IndexMarker kind="match" x={(peer.matchIndex - 0.5) * column} />
      )}
    </tr>
  )
}, arePropsEqual)

/** Most of what changes in a server is not drawn here. */
function arePropsEqual(a: LogRowProps, b: LogRowProps): boolean {
  return (
    a.column === b.column &&
    a.pitch === b.pitch &&
    a.isLow === b.isLow &&
    a.active === b.active &&
    a.highlighted === b.highlighted &&
    ((a.left === b.left && a.visible === b.visible) || (!dependsOnScroll(a) && !dependsOnScroll(b))) &&
    a.server.snapshot?.lastIncludedIndex === b.server.snapshot?.lastIncludedIndex &&
    a.server.incoming?.received === b.server.incoming?.received &&
    a.server.incoming?.lastIncludedIndex === b.server.incoming?.lastIncludedIndex &&
    a.server.writing?.durableIndex === b.server.writing?.durableIndex &&
    a.server.state === b.server.state &&
    a.server.commitIndex === b.server.commitIndex &&
    a.server.pendingTruncationIndex === b.server.pendingTruncationIndex &&
    a.server.lastIndex === b.server.lastIndex &&
    a.peer?.nextIndex === b.peer?.nextIndex &&
    a.peer?.mode === b.peer?.mode &&
    a.isPipelined === b.isPipelined &&
    a.peer?.matchIndex === b.peer?.matchIndex &&
    a.server.entries === b.server.entries
  )
}

/** Whether none of a log is in view. */
const isScrolledPast = ({
  server: { lastIndex },
  column,
  left,
}: Pick<LogRowProps, 'server' | 'column' | 'left'>): boolean => lastIndex > 0 && lastIndex * column <= left

/** Whether something of it stands where the view begins. */
const dependsOnScroll = (props: LogRowProps): boolean =>
  isScrolledPast(props) || props.server.snapshot !== null || props.server.incoming !== null

const isDoomed = ({ index }: LogEntry, doomedFrom: number | null): boolean =>
  doomedFrom !== null && index >= doomedFrom

type CellStatus = 'committed' | 'open' | 'doomed'

const STATUS_LABELS: Readonly<Record<CellStatus, string>> = {
  committed: 'committed',
  open: 'not committed here',
  doomed: 'about to be erased',
}

const payloadText = (payload: EntryPayload): string =>
  payload.kind === 'Configuration'
    ? formatCompactConfiguration(payload.configuration)
    : formatEntryPayload(payload)

/** What entries are that are no commands. */
const PAYLOAD_PREFIXES: Partial<Readonly<Record<EntryPayload['kind'], string>>> = {
  NoOp: '',
  OpenSession: 'opens a ',
  Configuration: 'members ',
}

/** How many characters of a command there is always room for. */
const MAX_UNCLIPPED_CHARS = 3
/** How many characters of a set of members there is room for below the term, and beside it. */
const MAX_CONFIGURATION_CHARS = { below: 7, beside: 6 } as const

/** In joint consensus two sets; where they, or many members, do not fit, the cell's title has them. */
function abbreviateConfiguration(text: string, isLow: boolean): string {
  if (text.length <= MAX_CONFIGURATION_CHARS[isLow ? 'beside' : 'below']) return text
  if (text.includes('+')) return 'joint'
  return isLow ? text : 'members'
}

interface CellProps {
  readonly server: number
  readonly index: number
  readonly term: number
  readonly text: string
  readonly kind: EntryPayload['kind']
  readonly status: CellStatus
  /** It is on the server's own disk. */
  readonly isWritten: boolean
  readonly column: number
  readonly isLow: boolean
  readonly isActive: boolean
  readonly isHighlighted: boolean
}

const Cell = memo(function Cell(props: CellProps) {
  const { server, index, term, text, kind, status, isWritten, column, isLow, isActive, isHighlighted } = props
  const shown = kind === 'Configuration' ? abbreviateConfiguration(text, isLow) : text
  const label = `${serverName(server)}, entry ${index}: ${PAYLOAD_PREFIXES[kind] ?? ''}${text}, term ${term}, ${STATUS_LABELS[status]}${isWritten ? '' : ', not on its disk yet'}`
  return (
    <td
      className={`logs-cell ${status}${text.length > MAX_UNCLIPPED_CHARS ? ' long' : ''}${isWritten ? '' : ' unwritten'}${kind in PAYLOAD_PREFIXES ? ' own' : ''}${isActive ? ' active' : ''}${isHighlighted ? ' lit' : ''}`}
      id={logCellElementId(server, index)}
      aria-colindex={index}
      aria-label={label}
      title={label}
      data-server={server}
      data-index={index}
      style={
        {
          ...logOffsetStyle((index - 1) * column),
          '--logs-term': termColor(term),
          '--logs-digits': `${term}`.length,
          '--logs-letters': shown.length,
        } as CSSProperties
      }
    >
      <i>{term}</i>
      <b>{shown}</b>
    </td>
  )
})

const IndexMarker = memo(function Mark({
  kind,
  x,
}: {
  kind: 'commit' | 'next' | 'next probe' | 'match'
  x: number
}) {
  return <td className={`logs-mark ${kind}`} style={logOffsetStyle(x)} aria-hidden="true" />
})
