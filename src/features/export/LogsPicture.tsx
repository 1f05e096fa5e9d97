import type { CSSProperties } from 'react'
import { listLeaders } from '../../analysis/queries/cluster.ts'
import { formatEntryPayload } from '../../core/raft/format-command.ts'
import type { LogEntry } from '../../core/raft/log.ts'
import type { Frame, PeerFrame, ServerFrame } from '../../engine/protocol/protocol.ts'
import { formatCompactConfiguration } from '../../ui/cluster/selectors/members.ts'
import { CROWN_SVG_PATH } from '../../ui/cluster/stage/ServerGlyph.tsx'
import { serverName, termColor } from '../../ui/components/format.ts'

const NAMES = 58
const TOP = 24
const PITCH = 42
const CELL = 32
const KEY = 20
const GAP = 3
const LETTER = 6.9
const NARROWEST = 47
const WIDEST = 92

/** The pixel size and column layout of the logs in an exported image. */
export interface LogsLayout {
  readonly width: number
  readonly height: number
  readonly column: number
  readonly columns: number
}

/** The visible range of log indexes. */
interface View extends Pick<LogsLayout, 'column' | 'columns'> {
  /** The log index in the first column. */
  readonly first: number
}

/** Chooses a column width and count that fit the logs into `maxWidth` pixels. */
export function layOutLogs({ servers }: Frame, room: number): LogsLayout {
  const longest = Math.max(0, ...servers.map(({ lastIndex }) => lastIndex))
  const letters = Math.max(
    0,
    ...servers.flatMap(({ entries }) => entries.map((entry) => wordsOf(entry).length)),
  )
  const column = Math.min(WIDEST, Math.max(NARROWEST, Math.ceil(letters * LETTER + 14)))
  const most = Math.max(1, Math.floor((room - NAMES) / column))
  // Leave empty columns to suggest that the logs can grow.
  const columns = Math.min(most, Math.max(longest + 1, 6))
  return { width: NAMES + columns * column, height: TOP + servers.length * PITCH + KEY, column, columns }
}

const wordsOf = ({ command }: LogEntry): string =>
  command.kind === 'Configuration'
    ? formatCompactConfiguration(command.configuration)
    : formatEntryPayload(command)

/** Renders the last entries of every server's log as a static SVG for export. */
export function LogsPicture({ frame, layout }: { frame: Frame; layout: LogsLayout }) {
  const { servers } = frame
  const { column, columns, width, height } = layout
  const first = Math.max(1, Math.max(...servers.map(({ lastIndex }) => lastIndex)) - columns + 1)
  const view = { column, columns, first }
  const leader = listLeaders(servers)[0] ?? null
  return (
    <svg className="logs-picture" width={width} height={height}>
      <title>Logs</title>
      {Array.from({ length: columns }, (_, i) => (
        <text key={i} className="index" x={NAMES + (i + 0.5) * column - GAP / 2} y={14}>
          {first + i}
        </text>
      ))}
      {servers.map((server, i) => (
        <g key={server.id} transform={`translate(0 ${TOP + i * PITCH})`}>
          <Name server={server} />
          <Row server={server} view={view} />
          <Marks
            server={server}
            peer={leader?.peers.find(({ id }) => id === server.id) ?? null}
            view={view}
          />
        </g>
      ))}
      {leader !== null && leader.peers.length > 0 && (
        <g transform={`translate(${NAMES} ${height - 6})`}>
          <path className="next" d="M0 0h10l-5-6z" />
          <text className="key" x={14}>
            next entry to send
          </text>
          <circle className="match" cx={136} cy={-3} r={3} />
          <text className="key" x={144}>
            known to match
          </text>
        </g>
      )}
    </svg>
  )
}

function Name({ server: { id, state, role, currentTerm } }: { server: ServerFrame }) {
  const leads = role === 'leader' && state !== 'down'
  return (
    <g style={{ fill: leads ? termColor(currentTerm) : state === 'down' ? 'var(--ink-3)' : 'var(--ink)' }}>
      <text className="name" x={4} y={21}>
        {serverName(id)}
      </text>
      {leads && <path transform="translate(27 10) scale(0.6)" d={CROWN_SVG_PATH} />}
      {state !== 'up' && (
        <text className="state" x={4} y={33}>
          {state === 'down' ? 'off' : 'paused'}
        </text>
      )}
    </g>
  )
}

function Row({ server, view }: { server: ServerFrame; view: View }) {
  const { entries, snapshot, state } = server
  const { first, columns, column } = view
  const base = snapshot?.lastIncludedIndex ?? 0
  const xOf = (index: number) => NAMES + (index - first) * column
  return (
    <g opacity={state === 'down' ? 0.55 : undefined}>
      {snapshot !== null && base >= first && (
        <g style={{ '--term': termColor(snapshot.lastIncludedTerm) } as CSSProperties}>
          <rect className="snapshot" x={NAMES} width={xOf(base + 1) - NAMES - GAP} height={CELL} rx={5} />
          <path
            className="snapshot"
            d={`M${NAMES + 6} 7H${xOf(base + 1) - GAP - 6}M${NAMES + 6} 25H${xOf(base + 1) - GAP - 6}`}
          />
          <text className="words" x={NAMES + 8} y={20} style={{ textAnchor: 'start' }}>
            {base - first < 1 ? `…${base}` : `snapshot to ${base}, term ${snapshot.lastIncludedTerm}`}
          </text>
        </g>
      )}
      {entries
        .filter(({ index }) => index >= first && index < first + columns)
        .map((entry) => (
          <Cell key={entry.index} server={server} entry={entry} x={xOf(entry.index)} width={column - GAP} />
        ))}
    </g>
  )
}

interface CellProps {
  readonly server: ServerFrame
  readonly entry: LogEntry
  readonly x: number
  readonly width: number
}

function Cell({
  server: { commitIndex, pendingTruncationIndex, writing, lastIndex },
  entry,
  x,
  width,
}: CellProps) {
  const { index, term } = entry
  const isDoomed = pendingTruncationIndex !== null && index >= pendingTruncationIndex
  const isWritten = index <= (writing?.durableIndex ?? lastIndex)
  const look = !isWritten ? 'unwritten' : index <= commitIndex ? 'committed' : 'open'
  const words = wordsOf(entry)
  const room = Math.floor((width - 8) / LETTER)
  const shown = words.length > room ? `${words.slice(0, room - 1)}…` : words
  return (
    <g style={{ '--term': termColor(term) } as CSSProperties}>
      <rect className={look} x={x} width={width} height={CELL} rx={5} />
      <text className="term" x={x + 5} y={12}>
        {term}
      </text>
      <text className="words" x={x + width - 4.5} y={26}>
        {shown}
      </text>
      {isDoomed && <path className="doomed" d={`M${x + 4} 22H${x + width - 4}`} />}
    </g>
  )
}

/** Draws the commitIndex bar, and the leader's nextIndex and matchIndex markers below the row. */
function Marks({ server, peer, view }: { server: ServerFrame; peer: PeerFrame | null; view: View }) {
  const { first, columns, column } = view
  const isIn = (index: number) => index >= first && index < first + columns
  const middle = (index: number) => NAMES + (index - first + 0.5) * column - GAP / 2
  const { commitIndex } = server
  return (
    <>
      {commitIndex > 0 && isIn(commitIndex) && (
        <path className="commit" d={`M${middle(commitIndex + 0.5)} -3V${CELL + 3}`} />
      )}
      {peer !== null && isIn(peer.nextIndex) && (
        <path className="next" d={`M${middle(peer.nextIndex) - 5} ${CELL + 7}h10l-5-6z`} />
      )}
      {peer !== null && peer.matchIndex > 0 && isIn(peer.matchIndex) && (
        <circle className="match" cx={middle(peer.matchIndex)} cy={CELL + 4} r={3} />
      )}
    </>
  )
}
