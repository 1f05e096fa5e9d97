import type { CSSProperties } from 'react'
import { clusterLearners, listLeaders } from '#analysis/queries/cluster.ts'
import { t } from '#core/i18n/translate.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { Frame, PeerViewModel, ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatCompactConfiguration } from '#ui/cluster/selectors/members.ts'
import { getLastIndexOnDisk, isCoveredBySnapshot } from '#ui/cluster/selectors/storage.ts'
import { CROWN_SVG_PATH } from '#ui/cluster/stage/diagram/ServerGlyph.tsx'
import { formatServerName, termColor } from '#ui/components/format.ts'
import { countTextColumns } from '#ui/components/text-width.ts'

const NAME_WIDTH_PX = 58
const HEADER_HEIGHT_PX = 24
const ROW_HEIGHT_PX = 42
const CELL_HEIGHT_PX = 32
const LEGEND_HEIGHT_PX = 20
const CELL_GAP_PX = 3
const CHAR_WIDTH_PX = 6.9
const MIN_COLUMN_WIDTH_PX = 47
const MAX_COLUMN_WIDTH_PX = 92

/** The pixel size and column layout of the logs in an exported image. */
export interface LogsImageLayout {
  readonly width: number
  readonly height: number
  readonly columnWidth: number
  readonly columns: number
}

/** The visible range of log indexes. */
interface VisibleRange extends Pick<LogsImageLayout, 'columnWidth' | 'columns'> {
  /** The log index in the first column. */
  readonly first: number
}

/** Chooses a column width and count that fit the logs into `maxWidth` pixels. */
export function layOutLogsImage({ servers }: Frame, maxWidth: number): LogsImageLayout {
  const longest = Math.max(0, ...servers.map(({ lastIndex }) => lastIndex))
  const maxLabelLength = Math.max(
    0,
    ...servers.flatMap(({ entries }) => entries.map((entry) => countTextColumns(formatEntryLabel(entry)))),
  )
  const columnWidth = Math.min(
    MAX_COLUMN_WIDTH_PX,
    Math.max(MIN_COLUMN_WIDTH_PX, Math.ceil(maxLabelLength * CHAR_WIDTH_PX + 14)),
  )
  const maxColumns = Math.max(1, Math.floor((maxWidth - NAME_WIDTH_PX) / columnWidth))
  // Leave empty columns to suggest that the logs can grow.
  const columns = Math.min(maxColumns, Math.max(longest + 1, 6))
  return {
    width: NAME_WIDTH_PX + columns * columnWidth,
    height: HEADER_HEIGHT_PX + servers.length * ROW_HEIGHT_PX + LEGEND_HEIGHT_PX,
    columnWidth,
    columns,
  }
}

const formatEntryLabel = ({ command }: LogEntry): string =>
  command.kind === 'Configuration'
    ? formatCompactConfiguration(command.configuration)
    : formatEntryPayload(command)

function truncateToColumns(text: string, columns: number): string {
  if (countTextColumns(text) <= columns) return text
  const kept = [...text]
  while (kept.length > 0 && countTextColumns(kept.join('')) >= columns) kept.pop()
  return `${kept.join('')}…`
}

/** Renders the last entries of every server's log as a static SVG for export. */
export function LogsImage({ frame, layout }: { frame: Frame; layout: LogsImageLayout }) {
  const { servers } = frame
  const { columnWidth, columns, width, height } = layout
  const first = Math.max(1, Math.max(...servers.map(({ lastIndex }) => lastIndex)) - columns + 1)
  const view = { columnWidth, columns, first }
  const leader = listLeaders(servers)[0] ?? null
  return (
    <svg className="logs-image" width={width} height={height}>
      <title>{t('Logs')}</title>
      {Array.from({ length: columns }, (_, i) => (
        <text key={i} className="index" x={NAME_WIDTH_PX + (i + 0.5) * columnWidth - CELL_GAP_PX / 2} y={14}>
          {first + i}
        </text>
      ))}
      {servers.map((server, i) => (
        <g key={server.id} transform={`translate(0 ${HEADER_HEIGHT_PX + i * ROW_HEIGHT_PX})`}>
          <ServerLabel server={server} isLearner={clusterLearners(servers).includes(server.id)} />
          <Row server={server} view={view} />
          <IndexMarkers
            server={server}
            peer={leader?.peers.find(({ id }) => id === server.id) ?? null}
            view={view}
          />
        </g>
      ))}
      {leader !== null && leader.peers.length > 0 && (
        <g transform={`translate(${NAME_WIDTH_PX} ${height - 6})`}>
          <path className="next" d="M0 0h10l-5-6z" />
          <text className="key" x={14}>
            {t('next entry to send')}
          </text>
          <circle className="match" cx={136} cy={-3} r={3} />
          <text className="key" x={144}>
            {t('known to match')}
          </text>
        </g>
      )}
    </svg>
  )
}

function ServerLabel({
  server: { id, state, role, currentTerm },
  isLearner,
}: {
  server: ServerViewModel
  isLearner: boolean
}) {
  const leads = role === 'leader' && state !== 'down'
  return (
    <g style={{ fill: leads ? termColor(currentTerm) : state === 'down' ? 'var(--ink-3)' : 'var(--ink)' }}>
      <text className="name" x={4} y={21}>
        {formatServerName(id)}
      </text>
      {leads && <path transform="translate(27 10) scale(0.6)" d={CROWN_SVG_PATH} />}
      {(state !== 'up' || isLearner) && (
        <text className="state" x={4} y={33}>
          {{ down: t('down'), paused: t('paused'), up: t('learner') }[state]}
        </text>
      )}
    </g>
  )
}

function Row({ server, view }: { server: ServerViewModel; view: VisibleRange }) {
  const { entries, snapshot, state } = server
  const { first, columns, columnWidth } = view
  const base = snapshot?.lastCompactedIndex ?? 0
  const xOf = (index: number) => NAME_WIDTH_PX + (index - first) * columnWidth
  return (
    <g opacity={state === 'down' ? 0.55 : undefined}>
      {snapshot !== null && base >= first && (
        <g style={{ '--term': termColor(snapshot.lastIncludedTerm) } as CSSProperties}>
          <rect
            className="snapshot"
            x={NAME_WIDTH_PX}
            width={xOf(base + 1) - NAME_WIDTH_PX - CELL_GAP_PX}
            height={CELL_HEIGHT_PX}
            rx={5}
          />
          <path
            className="snapshot"
            d={`M${NAME_WIDTH_PX + 6} 7H${xOf(base + 1) - CELL_GAP_PX - 6}M${NAME_WIDTH_PX + 6} 25H${xOf(base + 1) - CELL_GAP_PX - 6}`}
          />
          <text className="label" x={NAME_WIDTH_PX + 8} y={20} style={{ textAnchor: 'start' }}>
            {base - first < 1
              ? `…${snapshot.lastIncludedIndex}`
              : t('snapshot to {index}, term {term}', {
                  index: snapshot.lastIncludedIndex,
                  term: snapshot.lastIncludedTerm,
                })}
          </text>
        </g>
      )}
      {entries
        .filter(({ index }) => index >= first && index < first + columns)
        .map((entry) => (
          <Cell
            key={entry.index}
            server={server}
            entry={entry}
            x={xOf(entry.index)}
            width={columnWidth - CELL_GAP_PX}
          />
        ))}
    </g>
  )
}

interface CellProps {
  readonly server: ServerViewModel
  readonly entry: LogEntry
  readonly x: number
  readonly width: number
}

function Cell({ server, entry, x, width }: CellProps) {
  const { commitIndex, pendingTruncationIndex } = server
  const { index, term } = entry
  const isDoomed = pendingTruncationIndex !== null && index >= pendingTruncationIndex
  const isWritten = index <= getLastIndexOnDisk(server)
  const status = !isWritten ? 'unwritten' : index <= commitIndex ? 'committed' : 'open'
  const shown = truncateToColumns(formatEntryLabel(entry), Math.floor((width - 8) / CHAR_WIDTH_PX))
  return (
    <g style={{ '--term': termColor(term) } as CSSProperties}>
      <rect className={status} x={x} width={width} height={CELL_HEIGHT_PX} rx={5} />
      <text className="term" x={x + 5} y={12}>
        {term}
      </text>
      <text className="label" x={x + width - 4.5} y={26}>
        {shown}
      </text>
      {isCoveredBySnapshot(server, index) && (
        <path className="retained" d={`M${x + 3} 1.5h${width - 6}m0 2H${x + 3}`} />
      )}
      {isDoomed && <path className="doomed" d={`M${x + 4} 22H${x + width - 4}`} />}
    </g>
  )
}

/** Draws the commitIndex bar, and the leader's nextIndex and matchIndex markers below the row. */
function IndexMarkers({
  server,
  peer,
  view,
}: {
  server: ServerViewModel
  peer: PeerViewModel | null
  view: VisibleRange
}) {
  const { first, columns, columnWidth } = view
  const isVisible = (index: number) => index >= first && index < first + columns
  const middle = (index: number) => NAME_WIDTH_PX + (index - first + 0.5) * columnWidth - CELL_GAP_PX / 2
  const { commitIndex } = server
  return (
    <>
      {commitIndex > 0 && isVisible(commitIndex) && (
        <path className="commit" d={`M${middle(commitIndex + 0.5)} -3V${CELL_HEIGHT_PX + 3}`} />
      )}
      {peer !== null && isVisible(peer.nextIndex) && (
        <path className="next" d={`M${middle(peer.nextIndex) - 5} ${CELL_HEIGHT_PX + 7}h10l-5-6z`} />
      )}
      {peer !== null && peer.matchIndex > 0 && isVisible(peer.matchIndex) && (
        <circle className="match" cx={middle(peer.matchIndex)} cy={CELL_HEIGHT_PX + 4} r={3} />
      )}
    </>
  )
}
