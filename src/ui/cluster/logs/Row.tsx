import { type CSSProperties, memo } from 'react'
import type { Payload } from '../../../core/raft/commands.ts'
import { commandText } from '../../../core/raft/format-command.ts'
import type { Entry } from '../../../core/raft/log.ts'
import type { PeerFrame, ServerFrame } from '../../../engine/protocol/protocol.ts'
import { serverName, termColor } from '../../components/format.ts'
import { cellText } from '../selectors/members.ts'
import { cellId, placedAt } from './places.ts'
import { SnapshotCells } from './SnapshotCells.tsx'
import './cells.css'
import './later.css'

export interface RowProps {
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
  readonly lit: string
}

/** One server's log, aligned with the others by index. */
export const Row = memo(function Row(props: RowProps) {
  const { server, peer, isPipelined, column, pitch, isLow, left, active, lit } = props
  const lights = lit.split(' ').map(Number)
  const { id, state, commitIndex, doomedFrom, entries, lastIndex, snapshot, incoming, writing } = server
  const durable = writing?.durableIndex ?? lastIndex
  return (
    <tr
      className={`logs-row ${state}`}
      aria-rowindex={id + 1}
      aria-label={serverName(id)}
      style={{ height: pitch }}
    >
      {isBehind(props) && (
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
          text={textOf(entry.command)}
          kind={entry.command.kind}
          isWritten={entry.index <= durable}
          fate={entry.index <= commitIndex ? 'committed' : isDoomed(entry, doomedFrom) ? 'doomed' : 'open'}
          column={column}
          isLow={isLow}
          isActive={active === entry.index}
          isLit={lights.includes(entry.index)}
        />
      ))}
      {commitIndex > 0 && <Mark kind="commit" x={commitIndex * column} />}
      {peer !== null && (
        <Mark
          kind={isPipelined && peer.mode === 'probe' ? 'next probe' : 'next'}
          x={(peer.nextIndex - 0.5) * column}
        />
      )}
      {peer !== null && peer.matchIndex > 0 && <Mark kind="match" x={(peer.matchIndex - 0.5) * column} />}
    </tr>
  )
}, isSame)

/** Most of what changes in a server is not drawn here. */
function isSame(a: RowProps, b: RowProps): boolean {
  return (
    a.column === b.column &&
    a.pitch === b.pitch &&
    a.isLow === b.isLow &&
    a.active === b.active &&
    a.lit === b.lit &&
    ((a.left === b.left && a.visible === b.visible) || (!needsLeft(a) && !needsLeft(b))) &&
    a.server.snapshot?.lastIncludedIndex === b.server.snapshot?.lastIncludedIndex &&
    a.server.incoming?.received === b.server.incoming?.received &&
    a.server.incoming?.lastIncludedIndex === b.server.incoming?.lastIncludedIndex &&
    a.server.writing?.durableIndex === b.server.writing?.durableIndex &&
    a.server.state === b.server.state &&
    a.server.commitIndex === b.server.commitIndex &&
    a.server.doomedFrom === b.server.doomedFrom &&
    a.server.lastIndex === b.server.lastIndex &&
    a.peer?.nextIndex === b.peer?.nextIndex &&
    a.peer?.mode === b.peer?.mode &&
    a.isPipelined === b.isPipelined &&
    a.peer?.matchIndex === b.peer?.matchIndex &&
    a.server.entries === b.server.entries
  )
}

/** Whether none of a log is in view. */
const isBehind = ({
  server: { lastIndex },
  column,
  left,
}: Pick<RowProps, 'server' | 'column' | 'left'>): boolean => lastIndex > 0 && lastIndex * column <= left

/** Whether something of it stands where the view begins. */
const needsLeft = (props: RowProps): boolean =>
  isBehind(props) || props.server.snapshot !== null || props.server.incoming !== null

const isDoomed = ({ index }: Entry, doomedFrom: number | null): boolean =>
  doomedFrom !== null && index >= doomedFrom

type Fate = 'committed' | 'open' | 'doomed'

const FATES: Readonly<Record<Fate, string>> = {
  committed: 'committed',
  open: 'not committed here',
  doomed: 'about to be erased',
}

const textOf = (payload: Payload): string =>
  payload.kind === 'Configuration' ? cellText(payload.configuration) : commandText(payload)

/** What entries are that are no commands. */
const WORDS: Partial<Readonly<Record<Payload['kind'], string>>> = {
  NoOp: '',
  OpenSession: 'opens a ',
  Configuration: 'members ',
}

/** How many characters of a command there is always room for. */
const ROOM = 3
/** How many characters of a set of members there is room for below the term, and beside it. */
const MEMBERS_ROOM = { below: 7, beside: 6 } as const

/** In joint consensus two sets; where they, or many members, do not fit, the cell's title has them. */
function shortText(text: string, isLow: boolean): string {
  if (text.length <= MEMBERS_ROOM[isLow ? 'beside' : 'below']) return text
  if (text.includes('+')) return 'joint'
  return isLow ? text : 'members'
}

interface CellProps {
  readonly server: number
  readonly index: number
  readonly term: number
  readonly text: string
  readonly kind: Payload['kind']
  readonly fate: Fate
  /** It is on the server's own disk. */
  readonly isWritten: boolean
  readonly column: number
  readonly isLow: boolean
  readonly isActive: boolean
  readonly isLit: boolean
}

const Cell = memo(function Cell(props: CellProps) {
  const { server, index, term, text, kind, fate, isWritten, column, isLow, isActive, isLit } = props
  const shown = kind === 'Configuration' ? shortText(text, isLow) : text
  const about = `${serverName(server)}, entry ${index}: ${WORDS[kind] ?? ''}${text}, term ${term}, ${FATES[fate]}${isWritten ? '' : ', not on its disk yet'}`
  return (
    <td
      className={`logs-cell ${fate}${text.length > ROOM ? ' long' : ''}${isWritten ? '' : ' unwritten'}${kind in WORDS ? ' own' : ''}${isActive ? ' active' : ''}${isLit ? ' lit' : ''}`}
      id={cellId(server, index)}
      aria-colindex={index}
      aria-label={about}
      title={about}
      data-server={server}
      data-index={index}
      style={
        {
          ...placedAt((index - 1) * column),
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

const Mark = memo(function Mark({
  kind,
  x,
}: {
  kind: 'commit' | 'next' | 'next probe' | 'match'
  x: number
}) {
  return <td className={`logs-mark ${kind}`} style={placedAt(x)} aria-hidden="true" />
})
