import type { CSSProperties } from 'react'
import type { ServerFrame } from '../../../engine/protocol/protocol.ts'
import { formatServerName, termColor } from '../../components/format.ts'
import { logCellElementId } from './places.ts'

interface SnapshotCellsProps {
  readonly server: ServerFrame
  /** The column width and the scroll offset, in CSS pixels. */
  readonly column: number
  readonly left: number
  /** Number of visible columns. */
  readonly visible: number
  /** The log index that has the keyboard focus. */
  readonly active: number | null
}

/** The server's snapshot and the progress of any incoming snapshot (Raft §7). */
export function SnapshotCells(props: SnapshotCellsProps) {
  const { server, column, left } = props
  const { snapshot, incoming, lastIndex } = server
  return (
    <>
      {snapshot !== null && snapshot.lastIncludedIndex * column > left && (
        <SnapshotCell {...props} snapshot={snapshot} />
      )}
      {incoming !== null && (
        <td
          className="logs-incoming"
          style={{ left: Math.max(left + column, lastIndex * column) + 3, width: 4 * column - 6 }}
          title={`Receives a snapshot up to entry ${incoming.lastIncludedIndex}`}
        >
          <s style={{ width: `${(100 * incoming.received) / Math.max(1, incoming.bytes)}%` }} />
          {`snapshot to ${incoming.lastIncludedIndex}: ${incoming.received}/${incoming.bytes} B`}
        </td>
      )}
    </>
  )
}

/** A snapshot can span very many columns, so only this many are drawn left of the viewport. */
const SNAPSHOT_OVERSCAN_COLUMNS = 6

/** A block that spans the compacted entries. Its last column looks like the last included entry. */
function SnapshotCell({
  server,
  snapshot,
  column,
  left,
  visible,
  active,
}: SnapshotCellsProps & { snapshot: NonNullable<ServerFrame['snapshot']> }) {
  const { lastIncludedIndex: last, lastIncludedTerm: term, bytes } = snapshot
  const from = Math.max(0, left - SNAPSHOT_OVERSCAN_COLUMNS * column)
  // If the block's end is scrolled out of view, its label sticks to the left edge.
  const isCut = last * column > left + visible * column
  const label = `${formatServerName(server.id)}: snapshot of entries 1 to ${last}, the last of term ${term}, ${bytes} bytes`
  return (
    <td
      className={active === last ? 'logs-snapshot active' : 'logs-snapshot'}
      id={logCellElementId(server.id, last)}
      aria-colindex={last}
      aria-label={label}
      title={label}
      data-server={server.id}
      data-index={last}
      style={
        {
          left: from,
          width: last * column - from - 3,
          '--logs-term': termColor(term),
          '--logs-digits': `${term}`.length,
          '--logs-letters': `…${last}`.length,
          '--logs-inset': isCut ? `${left - from + 8}px` : undefined,
        } as CSSProperties
      }
    >
      <span className={isCut ? 'cut' : undefined}>
        {isCut ? `snapshot to ${last}, term ${term}` : last > 2 && 'snapshot'}
      </span>
      {!isCut && (
        <div>
          <i>{term}</i>
          <b>…{last}</b>
        </div>
      )}
    </td>
  )
}
