import { dequal } from 'dequal'
import { memo } from 'react'
import { displayTerm } from '#core/base/numbering.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { formatServerName } from '../../components/format.ts'
import { EntryGlyph } from '../scene/EntryGlyph.tsx'
import { type Box, clamp, estimateLabelWidth, inflate, truncateLabel } from '../scene/geometry.ts'
import { ROLE_NAMES } from '../selectors/roles.ts'
import { logCellElementId } from './cell-position.ts'
import { describeCell, describeLog, describeSnapshot, describeStateMachine } from './describe-log.ts'
import { DISC_TEXT_RATIO, NameGlyph } from './NameGlyph.tsx'
import { opacityAttribute, ShapeList, SnapshotGlyph, translateTo } from './ShapeDrawing.tsx'
import type { CellOutline, LogCell, LogRow, SnapshotCell } from './scene/rows.ts'
import { discOf, formatEntryLabel } from './scene/shapes.ts'
import type { StateMachineBox } from './scene/state-machines.ts'
import { shiftBack, shiftRight } from './scroll-shift.ts'

interface Props {
  readonly row: LogRow
  readonly fontSize: number
  readonly minFontSize: number
  /** The width of a server's name, in CSS pixels. */
  readonly nameWidth: number
  /** The entries are drawn this many pixels to the right, in a group that moves them back. See `measureScrollShift`. */
  readonly scrollShift: number
  /** Keeps the DOM IDs of the cells unique on a page with two drawings. */
  readonly idPrefix: string
  /** The log index that has the keyboard focus. */
  readonly activeIndex: number | null
}

/** Draws a server's name, log and state machine as a row of an ARIA grid. */
export const RowDrawing = memo(function RowDrawing(props: Props) {
  const { row, minFontSize, scrollShift, idPrefix, activeIndex } = props
  const { server, snapshot, cells, machine, opacity } = row
  const shared = { server: server.id, minFontSize, idPrefix }
  return (
    <g
      role="row"
      aria-rowindex={server.id + 1}
      aria-label={formatServerName(server.id)}
      className={`logs-row ${server.state}`}
      data-textless={!row.hasText || undefined}
      opacity={opacityAttribute(opacity)}
    >
      <RowName {...props} />
      {snapshot !== null && (
        <SnapshotDrawing
          {...shared}
          cell={snapshot}
          isActive={activeIndex === snapshot.snapshot.lastCompactedIndex}
        />
      )}
      <g transform={shiftBack(scrollShift)}>
        {cells.map((cell, i) => (
          <CellDrawing
            key={cell.entry.index}
            {...shared}
            cell={shiftRight(cell, scrollShift)}
            isActive={activeIndex === cell.entry.index}
            outlineWidth={activeIndex === null ? measureOutline(cells, i) : cell.box.width}
            maxOutlineGap={cell.outline === 'highlighted' ? row.maxOutlineGap : undefined}
          />
        ))}
      </g>
      {row.missing.map(({ box, isViolation }) => (
        <rect
          key={box.x}
          className="logs-missing"
          data-violation={isViolation || undefined}
          {...inflate(box, -1)}
          rx={Math.min(7, 0.2 * box.height)}
        />
      ))}
      {machine !== null && (
        <StateMachineDrawing server={server.id} machine={machine} minFontSize={minFontSize} />
      )}
    </g>
  )
}, dequal)

/**
 * Returns the width that the outline of the cell at a position spans. Highlighted neighbors share one outline, which
 * the first of them draws, so the others get `null`.
 */
function measureOutline(cells: readonly LogCell[], position: number): number | null {
  const { box } = cells[position] as LogCell
  const isJoined = (i: number) => cells[i]?.outline === 'highlighted' && cells[i].box.y === box.y
  if (!isJoined(position)) return box.width
  if (isJoined(position - 1)) return null
  let last = position
  while (isJoined(last + 1)) last++
  return (cells[last] as LogCell).box.x - box.x + box.width
}

/** A word under a server's name that says why it may not count. */
function findTag({ server, membership }: LogRow): string | null {
  if (server.state !== 'up') return server.state === 'down' ? t('crashed') : t('paused')
  if (membership === 'learner' || membership === 'joining') return t('learner')
  return membership === 'outside' ? tInContext('not a cluster member', 'outside') : null
}

/** A name with its tag below it, as far as there is room. */
function fitPlainName({ row, fontSize, minFontSize, nameWidth }: Props) {
  const { server, nameBox, isLeader } = row
  const { width, height } = nameBox
  const tag = findTag(row)
  const size = Math.max(minFontSize, Math.min(1.15 * fontSize, 0.8 * height))
  const hasTag =
    tag !== null && height >= size + minFontSize && estimateLabelWidth(tag, minFontSize) <= 1.15 * width
  const name = truncateLabel(formatServerName(server.id), size, nameWidth)
  // Where there is no room for the word, a server without a vote is in parentheses, as in a configuration entry.
  const isBracketed = !hasTag && tag !== null && server.state === 'up' && !isLeader
  return {
    text: isBracketed ? `(${name})` : name,
    notes: hasTag ? [tag] : [],
    box: { ...nameBox, width: nameWidth },
    fontSize: size,
  }
}

/** A disc, followed by the server's tag or role and by its term. A low row keeps the first of these. */
function fitDiscName({ row, minFontSize, nameWidth }: Props) {
  const { server, nameBox, disc } = row
  const role = disc?.hasRole && server.role !== 'follower' ? ROLE_NAMES[server.role] : null
  const term = disc?.hasTerm ? t('term {term}', { term: displayTerm(server.currentTerm) }) : null
  const notes = [findTag(row) ?? role, term].filter((note) => note !== null)
  const width = Math.min(nameWidth, Math.max(0.86 * nameBox.height, 1.6 * minFontSize))
  const size = Math.max(minFontSize, DISC_TEXT_RATIO * width)
  return {
    text: truncateLabel(formatServerName(server.id), size, width),
    notes: notes.slice(0, nameBox.height >= 1.8 * minFontSize ? 2 : 1),
    box: { ...nameBox, width },
    fontSize: size,
    disc: discOf(server),
  }
}

function RowName(props: Props) {
  const { row, minFontSize } = props
  const { server, nameBox, isLeader } = row
  const { width, height } = nameBox
  const label = describeLog(row)
  return (
    <g role="rowheader">
      <g
        role="button"
        tabIndex={0}
        className="logs-name"
        aria-label={label}
        aria-pressed={row.isSelected}
        data-server={server.id}
        transform={translateTo(nameBox)}
      >
        <title>{label}</title>
        <rect x={-4} y={-1} width={width + 4} height={height + 2} rx={6} />
        <NameGlyph
          {...(row.disc === null ? fitPlainName(props) : fitDiscName(props))}
          leaderTerm={isLeader ? server.currentTerm : null}
          noteFontSize={minFontSize}
          style={row.isInViolation ? 'violation' : server.state === 'up' ? undefined : 'down'}
        />
      </g>
    </g>
  )
}

interface CellProps<Cell> extends Pick<Props, 'minFontSize' | 'idPrefix'> {
  readonly server: number
  readonly cell: Cell
  readonly isActive: boolean
}

function cellAttributes(
  { server, cell, idPrefix, isActive }: CellProps<LogCell | SnapshotCell>,
  index: number,
) {
  return {
    role: 'gridcell',
    id: idPrefix + logCellElementId({ server, index }),
    className: ['logs-cell', cell.outline, isActive && 'active'].filter(Boolean).join(' '),
    'aria-colindex': index + 1,
    'data-server': server,
    'data-index': index,
    transform: translateTo(cell.box),
    opacity: opacityAttribute(cell.opacity),
  }
}

interface EntryCellProps extends CellProps<LogCell> {
  readonly outlineWidth: number | null
  readonly maxOutlineGap: number | undefined
}

const CellDrawing = memo(function CellDrawing(props: EntryCellProps) {
  const { server, cell, minFontSize, isActive, outlineWidth, maxOutlineGap } = props
  const { entry, box, look, previous } = cell
  const description = describeCell(server, cell)
  const label = formatEntryLabel(entry.command, cell.hasLabel)
  const glyph = {
    term: entry.term,
    hasTerm: cell.hasTerm,
    label,
    width: box.width,
    height: box.height,
    minFontSize,
  }
  return (
    <g {...cellAttributes(props, entry.index)} aria-label={description}>
      <title>{description}</title>
      <EntryGlyph look={look} {...glyph} />
      {previous !== null && (
        <g opacity={opacityAttribute(previous.opacity)}>
          <EntryGlyph look={previous.look} {...glyph} />
        </g>
      )}
      {cell.isRetained && (
        <rect
          className="logs-snapshot-rim"
          x={2}
          y={2}
          width={Math.max(0, box.width - 4)}
          height={Math.max(0, box.height - 4)}
          rx={3}
        />
      )}
      {outlineWidth !== null && (
        <Outline
          box={{ ...box, width: outlineWidth }}
          outline={cell.outline}
          isActive={isActive}
          maxGap={maxOutlineGap}
        />
      )}
    </g>
  )
}, dequal)

function SnapshotDrawing(props: CellProps<SnapshotCell>) {
  const { server, cell, minFontSize, isActive } = props
  const { snapshot, box, outline } = cell
  const description = describeSnapshot(server, snapshot)
  return (
    <g {...cellAttributes(props, snapshot.lastCompactedIndex)} aria-label={description}>
      <title>{description}</title>
      <SnapshotGlyph
        {...snapshot}
        hasState={cell.hasState}
        highlight={cell.highlight}
        term={snapshot.lastIncludedTerm}
        width={box.width}
        height={box.height}
        minFontSize={minFontSize}
      />
      <Outline box={box} outline={outline} isActive={isActive} />
    </g>
  )
}

interface OutlineProps {
  readonly box: Box
  readonly outline: CellOutline
  readonly isActive: boolean
  readonly maxGap?: number | undefined
}

/** Draws the frame around a cell whose top left corner is at the origin. The class of the cell colors it. */
export function Outline({ box, outline, isActive, maxGap = Infinity }: OutlineProps) {
  if (outline === null && !isActive) return null
  // The gap sets it off from a solid cell, and leaves a dotted border visible.
  const gap = Math.min(maxGap, clamp(0.09 * Math.min(box.width, box.height), 2.5, 4.5))
  const rx = Math.min(7, 0.2 * box.height) + gap
  return <rect className="logs-outline" {...inflate({ ...box, x: 0, y: 0 }, gap)} rx={rx} />
}

interface StateMachineProps {
  readonly server: number
  readonly machine: StateMachineBox
  readonly minFontSize: number
}

const StateMachineDrawing = memo(function StateMachineDrawing({
  server,
  machine,
  minFontSize,
}: StateMachineProps) {
  const { box, store, texts, highlight } = machine
  const description = describeStateMachine(server, store)
  const rect = { ...box, rx: Math.min(8, box.height / 4) }
  return (
    <g role="gridcell" className="logs-machine" aria-label={description}>
      <title>{description}</title>
      <rect {...rect} />
      {highlight > 0 && <rect className="changed" {...rect} opacity={opacityAttribute(highlight)} />}
      <ShapeList shapes={texts} minFontSize={minFontSize} />
    </g>
  )
}, dequal)
