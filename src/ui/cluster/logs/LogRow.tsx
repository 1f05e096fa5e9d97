import { type CSSProperties, memo } from 'react'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { EntryPayload } from '#core/raft/model/commands.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { PeerViewModel, ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName, termColor } from '../../components/format.ts'
import { estimateTextWidthEm } from '../../components/text-width.ts'
import { formatCompactConfiguration } from '../selectors/members.ts'
import { getLastIndexOnDisk, isCoveredBySnapshot } from '../selectors/storage.ts'
import { logCellElementId, logCellOffsetStyle } from './cell-navigation.ts'
import './cells.css'
import './cell-variants.css'

/** The server that a row of the log matrix shows, and the row's geometry and highlights. */
export interface LogRowProps {
  readonly server: ServerViewModel
  /** The leader's replication state for this server; `null` hides the nextIndex and matchIndex markers. */
  readonly peer: PeerViewModel | null
  /** Whether AppendEntries pipelining is on (Thesis §10.2.2). */
  readonly isPipelined: boolean
  /** The width of a log column, in CSS pixels. */
  readonly columnWidth: number
  readonly rowHeight: number
  /** Whether each log cell shows its command beside the term instead of below it. */
  readonly isSingleLine: boolean
  /** Scroll offset in CSS pixels, rounded down to a whole column. */
  readonly left: number
  /** Number of visible columns. */
  readonly visible: number
  /** The log index that has keyboard focus. */
  readonly active: number | null
  /** Space-separated log indexes to highlight. */
  readonly highlighted: string
  /** A phrase to append to the accessible name of a highlighted cell. */
  readonly highlightLabel: string
  /** Keeps the DOM IDs of the cells unique on a page with two log matrices. */
  readonly idPrefix: string
}

/** One server's row in the log matrix. */
export const LogRow = memo(function LogRow(props: LogRowProps) {
  const { server, peer, isPipelined, columnWidth, rowHeight, isSingleLine, left, active, highlighted } = props
  const highlightedIndexes = highlighted.split(' ').map(Number)
  const { id, state, commitIndex, pendingTruncationIndex, entries, lastIndex, snapshot, incoming } = server
  const durable = getLastIndexOnDisk(server)
  return (
    <tr
      className={`logs-row ${state}`}
      aria-rowindex={id + 1}
      aria-label={formatServerName(id)}
      style={{ height: rowHeight }}
    >
      {props.server.unknown?.includes('log') && (
        <td className="logs-behind" style={{ left: left + columnWidth + 4 }}>
          {t('log unknown')}
        </td>
      )}
      {isScrolledPast(props) && (
        <td className="logs-behind" style={{ left: left + columnWidth + 4 }}>
          {t('← ends with entry {index}', { index: lastIndex })}
        </td>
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
          isJoint={entry.command.kind === 'Configuration' && entry.command.configuration.next !== null}
          isWritten={entry.index <= durable}
          isRetained={isCoveredBySnapshot(server, entry.index)}
          status={
            entry.index <= commitIndex
              ? 'committed'
              : willBeTruncated(entry, pendingTruncationIndex)
                ? 'doomed'
                : props.server.unknown?.includes('commit')
                  ? 'open unknown'
                  : 'open'
          }
          columnWidth={columnWidth}
          isSingleLine={isSingleLine}
          isActive={active === entry.index}
          isHighlighted={highlightedIndexes.includes(entry.index)}
          highlightLabel={props.highlightLabel}
          idPrefix={props.idPrefix}
        />
      ))}
      {commitIndex > 0 && <IndexMarker kind="commit" x={commitIndex * columnWidth} />}
      {peer !== null && (
        <IndexMarker
          kind={isPipelined && peer.mode === 'probe' ? 'next probe' : 'next'}
          x={(peer.nextIndex - 0.5) * columnWidth}
        />
      )}
      {peer !== null && peer.matchIndex > 0 && (
        <IndexMarker kind="match" x={(peer.matchIndex - 0.5) * columnWidth} />
      )}
    </tr>
  )
}, arePropsEqual)

/** Whether two sets of props render the same log row. Ignores server state that the row does not display. */
function arePropsEqual(a: LogRowProps, b: LogRowProps): boolean {
  return (
    a.columnWidth === b.columnWidth &&
    a.rowHeight === b.rowHeight &&
    a.isSingleLine === b.isSingleLine &&
    a.active === b.active &&
    a.highlighted === b.highlighted &&
    ((a.left === b.left && a.visible === b.visible) || (!dependsOnScroll(a) && !dependsOnScroll(b))) &&
    a.server.snapshot?.lastIncludedIndex === b.server.snapshot?.lastIncludedIndex &&
    a.server.incoming?.received === b.server.incoming?.received &&
    a.server.incoming?.lastIncludedIndex === b.server.incoming?.lastIncludedIndex &&
    a.server.snapshot?.lastCompactedIndex === b.server.snapshot?.lastCompactedIndex &&
    getLastIndexOnDisk(a.server) === getLastIndexOnDisk(b.server) &&
    a.server.unknown?.join() === b.server.unknown?.join() &&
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

/** Whether the log ends to the left of the viewport. */
const isScrolledPast = ({
  server: { lastIndex },
  columnWidth,
  left,
}: Pick<LogRowProps, 'server' | 'columnWidth' | 'left'>): boolean =>
  lastIndex > 0 && lastIndex * columnWidth <= left

/** Whether a log row must re-render on scrolling, because part of it sticks to the left edge. */
const dependsOnScroll = (props: LogRowProps): boolean =>
  isScrolledPast(props) ||
  props.server.unknown?.includes('log') ||
  props.server.snapshot !== null ||
  props.server.incoming !== null

const willBeTruncated = ({ index }: LogEntry, truncateFrom: number | null): boolean =>
  truncateFrom !== null && index >= truncateFrom

type CellStatus = 'committed' | 'open' | 'open unknown' | 'doomed'

const STATUS_LABELS: Readonly<Record<CellStatus, string>> = {
  committed: t('committed'),
  open: t('not known to be committed'),
  'open unknown': t('commitIndex unknown'),
  doomed: t('about to be deleted'),
}

const payloadText = (payload: EntryPayload): string =>
  payload.kind === 'Configuration'
    ? formatCompactConfiguration(payload.configuration)
    : formatEntryPayload(payload)

/** The kinds of entries that are not client commands. */
const INTERNAL_KINDS: readonly EntryPayload['kind'][] = ['NoOp', 'OpenSession', 'Configuration']

/** Returns a text's width as a number of Latin letters in a log cell's monospaced font. */
const countLetterWidths = (text: string): number => Math.round(estimateTextWidthEm(text, 0.6) / 0.6)

/** The longest command, in characters, that always fits in a log cell. */
const MAX_UNCLIPPED_CHARS = 3
/**
 * The longest membership label that fits in a log cell, depending on whether it is below or beside the term.
 */
const MAX_CONFIGURATION_CHARS = { below: 7, beside: 6 } as const

/** Replaces a cluster configuration's text with "joint" or "members" if it is too long for a log cell. */
function abbreviateConfiguration({ text, isJoint, isSingleLine }: CellProps): string {
  if (text.length <= MAX_CONFIGURATION_CHARS[isSingleLine ? 'beside' : 'below']) return text
  if (isJoint) return t('joint')
  return isSingleLine ? text : t('members')
}

/** Describes a log cell for its tooltip and for screen readers. */
function describeCell(props: CellProps): string {
  const { server, index, term, text, kind, status, isWritten, isRetained, isHighlighted, highlightLabel } =
    props
  const command =
    kind === 'OpenSession'
      ? t('opens a session')
      : kind === 'Configuration'
        ? t('members {members}', { members: text })
        : text
  return joinPhrases(
    t('{server}, entry {index}: {command}', { server: formatServerName(server), index, command }),
    term === 0 ? t('term unknown') : t('term {term}', { term }),
    STATUS_LABELS[status],
    !isWritten && t('not on its disk yet'),
    isRetained && t('covered by the snapshot but retained'),
    isHighlighted && highlightLabel,
  )
}

interface CellProps extends Pick<LogRowProps, 'highlightLabel' | 'idPrefix'> {
  readonly server: number
  readonly index: number
  readonly term: number
  readonly text: string
  readonly kind: EntryPayload['kind']
  /** Whether the entry is a joint configuration (§6). */
  readonly isJoint: boolean
  readonly status: CellStatus
  /** Whether the entry is on this server's disk. */
  readonly isWritten: boolean
  /** Whether the server's snapshot also covers the entry. */
  readonly isRetained: boolean
  readonly columnWidth: number
  readonly isSingleLine: boolean
  readonly isActive: boolean
  readonly isHighlighted: boolean
}

const Cell = memo(function Cell(props: CellProps) {
  const {
    server,
    index,
    term,
    text,
    kind,
    status,
    isWritten,
    isRetained,
    columnWidth,
    isActive,
    isHighlighted,
  } = props
  const shown = kind === 'Configuration' ? abbreviateConfiguration(props) : text
  const label = describeCell(props)
  return (
    <td
      className={`logs-cell ${status}${countLetterWidths(text) > MAX_UNCLIPPED_CHARS ? ' long' : ''}${isWritten ? '' : ' unwritten'}${isRetained ? ' retained' : ''}${INTERNAL_KINDS.includes(kind) ? ' internal' : ''}${isActive ? ' active' : ''}${isHighlighted ? ' highlighted' : ''}`}
      id={props.idPrefix + logCellElementId(server, index)}
      aria-colindex={index}
      aria-label={label}
      title={label}
      data-server={server}
      data-index={index}
      style={
        {
          ...logCellOffsetStyle((index - 1) * columnWidth),
          '--logs-term': termColor(term),
          '--logs-digits': `${term}`.length,
          '--logs-letters': countLetterWidths(shown),
        } as CSSProperties
      }
    >
      <i>{term || '?'}</i>
      <b>{shown}</b>
    </td>
  )
})

const IndexMarker = memo(function IndexMarker({
  kind,
  x,
}: {
  kind: 'commit' | 'next' | 'next probe' | 'match'
  x: number
}) {
  return <td className={`logs-mark ${kind}`} style={logCellOffsetStyle(x)} aria-hidden="true" />
})

interface SnapshotCellsProps extends Pick<LogRowProps, 'idPrefix'> {
  readonly server: ServerViewModel
  /** The width of a log column, in CSS pixels. */
  readonly columnWidth: number
  readonly left: number
  /** Number of visible columns. */
  readonly visible: number
  /** The log index that has the keyboard focus. */
  readonly active: number | null
}

/** Renders a server's snapshot in its log row, and the progress of any incoming snapshot (Raft §7). */
function SnapshotCells(props: SnapshotCellsProps) {
  const { server, columnWidth, left } = props
  const { snapshot, incoming, lastIndex } = server
  return (
    <>
      {snapshot !== null && snapshot.lastCompactedIndex * columnWidth > left && (
        <SnapshotCell {...props} snapshot={snapshot} />
      )}
      {incoming !== null && (
        <td
          className="logs-incoming"
          style={{
            left: Math.max(left + columnWidth, lastIndex * columnWidth) + 3,
            width: 4 * columnWidth - 6,
          }}
          title={t('Receiving a snapshot up to entry {index}', { index: incoming.lastIncludedIndex })}
        >
          <s style={{ width: `${(100 * incoming.received) / Math.max(1, incoming.bytes)}%` }} />
          {t('snapshot to {index}: {received}/{bytes} B', {
            index: incoming.lastIncludedIndex,
            received: incoming.received,
            bytes: incoming.bytes,
          })}
        </td>
      )}
    </>
  )
}

/** How far a snapshot's cell may extend past the left edge of the viewport, in columns. */
const SNAPSHOT_OVERSCAN_COLUMNS = 6

/** Renders a snapshot as one wide cell that spans the compacted log entries. */
function SnapshotCell({
  server,
  snapshot,
  columnWidth,
  left,
  visible,
  active,
  idPrefix,
}: SnapshotCellsProps & { snapshot: NonNullable<ServerViewModel['snapshot']> }) {
  const { lastCompactedIndex: last, lastIncludedIndex: covered, lastIncludedTerm: term, bytes } = snapshot
  const from = Math.max(0, left - SNAPSHOT_OVERSCAN_COLUMNS * columnWidth)
  // If the block's end is scrolled out of view, its label sticks to the left edge.
  const isClipped = last * columnWidth > left + visible * columnWidth
  const label = t('{server}: snapshot of entries 1 to {index}, the last from term {term}, {bytes} bytes', {
    server: formatServerName(server.id),
    index: covered,
    term,
    bytes,
  })
  return (
    <td
      className={active === last ? 'logs-snapshot active' : 'logs-snapshot'}
      id={idPrefix + logCellElementId(server.id, last)}
      aria-colindex={last}
      aria-label={label}
      title={label}
      data-server={server.id}
      data-index={last}
      style={
        {
          left: from,
          width: last * columnWidth - from - 3,
          '--logs-term': termColor(term),
          '--logs-digits': `${term}`.length,
          '--logs-letters': `…${covered}`.length,
          '--logs-inset': isClipped ? `${left - from + 8}px` : undefined,
        } as CSSProperties
      }
    >
      <span className={isClipped ? 'cut' : undefined}>
        {isClipped
          ? t('snapshot to {index}, term {term}', { index: covered, term })
          : last > 2 && t('snapshot')}
      </span>
      {!isClipped && (
        <div>
          <i>{term}</i>
          <b>…{covered}</b>
        </div>
      )}
    </td>
  )
}
