import { Crown } from 'lucide-react'
import { type CSSProperties, memo, type PointerEvent, type ReactNode, useEffect, useId, useRef } from 'react'
import { isRunningLeader, listLeaders } from '#analysis/queries/cluster.ts'
import { logIndex } from '#core/base/ids.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { HighlightTarget } from '#core/scenario/tour-step.ts'
import type { Frame, PeerViewModel, ServerViewModel } from '#engine/protocol/protocol.ts'
import { selectAndOpenSidePanel } from '#services/selection/selection.ts'
import { Button } from '../../components/Button.tsx'
import { formatServerName, termColor } from '../../components/format.ts'
import { useElementSize, useMediaQuery } from '../../hooks/browser.ts'
import { useRun, useRunState, useThrottledRunState } from '../../hooks/run-context.ts'
import { serializeHighlightedEntries, useHighlightTargets } from '../caption/highlights.ts'
import { getMembershipStatus, type MembershipStatus } from '../selectors/members.ts'
import { useServersSelectorIgnoringTimers } from '../selectors/stable-servers.ts'
import {
  activateLogCell,
  findClickedLogCell,
  type LogCellPosition,
  logCellOffsetStyle,
  useLogKeyboardNavigation,
} from './cell-navigation.ts'
import { LogRow } from './LogRow.tsx'
import {
  computeComparedLogMatrixSizes,
  computeFittedLogMatrixSizes,
  computeLogMatrixSizes,
  countLogColumns,
  countVisibleLogColumns,
  hasSingleLineLogCells,
  LOG_OVERSCAN_COLUMNS,
  logSizesToCssVariables,
  PRESENTATION_LOG_COLUMNS,
} from './sizes.ts'
import { type LogScrollPosition, type LogScrollState, useLogScroll } from './use-log-scroll.ts'
import { useRevealRuleEntry } from './use-reveal-rule-entry.ts'
import './log-matrix.css'
import './large.css'
import './single-line.css'

interface Props {
  /** Whether to enlarge the log table for presentation mode. */
  readonly large?: boolean
  /** Whether to simplify the log table for lessons: no scrolling and no index markers. */
  readonly plain?: boolean
  /** Set if these are the logs of one of two runs that are shown side by side. */
  readonly comparison?: LogComparison | undefined
  /** The height that the rows should fit into, as far as their minimum height allows. */
  readonly maxRowsHeightPx?: number | undefined
}

/** How the logs of one run relate to those of the run beside it. */
interface LogComparison {
  /** The accessible name of this run's logs. */
  readonly label: string
  /** The entries that the other run does not have. They are marked in place of the caption's entries. */
  readonly differences: readonly HighlightTarget[]
  /** The length of the longest log in either run. With a shared `position`, it keeps their columns aligned. */
  readonly longest: number
  readonly position: LogScrollPosition
  /** The minimum font size in present mode, in CSS pixels, or `null` outside it. */
  readonly minFontSize: number | null
}

/** Shows all logs with a row per server and a column per index, as in Figure 7 of the Raft paper. */
export function LogMatrix({ large = false, plain = false, comparison, maxRowsHeightPx }: Props) {
  const isWaiting = useRunState(({ frame }) => frame === null)
  return (
    <section className={large ? 'logs large' : 'logs'} aria-label={comparison?.label ?? t('Logs')}>
      {isWaiting ? (
        <LoadingState />
      ) : (
        <Matrix large={large} plain={plain} comparison={comparison} maxRowsHeightPx={maxRowsHeightPx} />
      )}
    </section>
  )
}

function LoadingState() {
  return (
    <>
      <Heading />
      <p className="logs-empty">{t('Waiting for the simulation to start.')}</p>
    </>
  )
}

const NOTE = t('color: term; filled: known to be committed')

function Heading({ children }: { children?: ReactNode }) {
  return (
    <div className="logs-header">
      <h2>{t('Logs')}</h2>
      <span className="logs-note" title={NOTE}>
        {NOTE}
      </span>
      {children}
    </div>
  )
}

/** Explains the nextIndex and matchIndex markers. */
function MarkerLegend({ isPipelined }: { isPipelined: boolean }) {
  return (
    <span
      className="logs-legend"
      title={t('What the leader tracks for each follower: nextIndex and matchIndex')}
    >
      <i className="next" /> {tInContext('nextIndex marker', 'next')}
      {isPipelined && (
        <>
          <i className="next probe" /> {t('probing')}
        </>
      )}
      <i className="match" /> {tInContext('matchIndex marker', 'match')}
    </span>
  )
}

/** Returns the attributes that make a table a focusable ARIA grid. `active` is the focused cell's DOM ID. */
const gridAttributes = (active: string | undefined) =>
  ({ role: 'grid', tabIndex: 0, 'aria-activedescendant': active }) as const

function Matrix({ large, plain, comparison, maxRowsHeightPx }: Required<Props>) {
  const run = useRun()
  const servers = useRunState(useServersSelectorIgnoringTimers())
  const isPipelined = useRunState(({ frame }) => frame !== null && frame.settings.pipeline > 0)
  const hasEnded = useRunState(({ frame }) => frame?.end != null)
  const view = useRef<HTMLDivElement>(null)
  const track = useRef<HTMLTableElement>(null)
  const { width } = useElementSize(view, { width: 560 }, 'parent')
  const selected = useRunState(({ selection }) => (selection?.kind === 'server' ? selection.server : 0))
  const isShortWindow = useMediaQuery('(max-height: 760px) and (min-width: 901px)')
  const initialLength = useRunState(({ scenario }) =>
    Math.max(0, ...(scenario.initial ?? []).map(({ log }) => log.length)),
  )
  const longest = Math.max(comparison?.longest ?? 0, ...servers.map((server) => server.lastIndex))
  // When presenting a scenario that starts with long logs, show only the terms.
  const termsOnly = large && initialLength > 0 && longest >= PRESENTATION_LOG_COLUMNS
  const sizes = comparison
    ? computeComparedLogMatrixSizes(width, servers.length, comparison.minFontSize, isShortWindow)
    : plain && !large
      ? computeFittedLogMatrixSizes(width, servers.length, longest, isShortWindow)
      : {
          ...computeLogMatrixSizes(width, servers.length, {
            large,
            terms: termsOnly,
            isShortWindow,
            maxRowsHeightPx,
            initialLength,
          }),
          termsOnly,
        }
  const visible = countVisibleLogColumns(width, sizes)
  const columns = countLogColumns(longest, width, sizes)
  const total = sizes.nameWidth + columns * sizes.columnWidth
  const scroll = useLogScroll(
    view,
    track,
    sizes.columnWidth,
    Math.max(0, total - width),
    comparison?.position,
  )
  useRevealRuleEntry(scroll, sizes.columnWidth)
  const { isAtHead } = scroll
  const firstShown = Math.floor(scroll.left / sizes.columnWidth) + 1
  const leader = latestLeader(servers)
  const markerSource = plain ? null : leader
  const compacted = Math.max(...servers.map(({ snapshot }) => snapshot?.lastCompactedIndex ?? 0))

  useEffect(() => {
    const first = isAtHead ? 'head' : logIndex(Math.max(1, firstShown - LOG_OVERSCAN_COLUMNS))
    run.player.setLogWindow({ first, columns: visible + LOG_OVERSCAN_COLUMNS * (isAtHead ? 1 : 2) })
  }, [isAtHead, firstShown, visible, run.player.setLogWindow])

  const reveal = ({ index }: LogCellPosition) => {
    const start = (index - 1) * sizes.columnWidth
    const end = start + sizes.columnWidth - (width - sizes.nameWidth)
    const at = scroll.left
    if (start < at || end > at) scroll.scrollTo(start < at ? start : end)
  }
  const highlights = useHighlightTargets()
  const idPrefix = useId()
  const { active, activeCellId, onKey } = useLogKeyboardNavigation(servers, firstShown, reveal)
  return (
    <>
      <Heading>
        {isAtHead && markerSource !== null && markerSource.peers.length > 0 && (
          <MarkerLegend isPipelined={isPipelined} />
        )}
        {!isAtHead && (
          <Button small className="logs-follow" onClick={() => scroll.scrollTo(columns * sizes.columnWidth)}>
            {t('Follow new entries')}
          </Button>
        )}
      </Heading>
      <div
        className={`logs-frame${plain ? ' plain' : ''}${sizes.termsOnly ? ' terms-only' : hasSingleLineLogCells(sizes) ? ' compact' : ''}`}
        style={logSizesToCssVariables(sizes) as CSSProperties}
      >
        <div className="logs-names">
          {servers.map((server) => (
            <RowHeader
              key={server.id}
              id={server.id}
              state={server.state}
              term={isRunningLeader(server) || server === leader ? server.currentTerm : 0}
              membership={getMembershipStatus(servers, server).membership}
              isSelected={server.id === selected}
              plain={plain}
            />
          ))}
        </div>
        <div className="logs-view" ref={view}>
          <table
            className={longest === 0 ? 'logs-grid empty' : 'logs-grid'}
            ref={track}
            {...gridAttributes(activeCellId && idPrefix + activeCellId)}
            aria-label={comparison?.label ?? t('Logs')}
            aria-rowcount={servers.length + 1}
            aria-colcount={columns}
            style={{
              width:
                (visible >= columns
                  ? columns
                  : Math.ceil(columns / COLUMN_GROWTH_STEP) * COLUMN_GROWTH_STEP) * sizes.columnWidth,
            }}
            onKeyDown={onKey}
            onClick={(event) => {
              const cell = findClickedLogCell(event)
              if (cell !== null) activateLogCell(run, servers, cell)
            }}
          >
            <thead>
              <IndexHeader
                first={firstShown}
                columns={visible}
                columnWidth={sizes.columnWidth}
                last={columns}
              />
            </thead>
            <tbody>
              {servers.map((server) => (
                <LogRow
                  key={server.id}
                  server={server}
                  peer={findPeer(markerSource, server.id)}
                  isPipelined={isPipelined}
                  columnWidth={sizes.columnWidth}
                  rowHeight={sizes.rowHeight}
                  isSingleLine={hasSingleLineLogCells(sizes)}
                  left={(firstShown - 1) * sizes.columnWidth}
                  visible={visible}
                  active={active?.server === server.id ? active.index : null}
                  highlighted={serializeHighlightedEntries(comparison?.differences ?? highlights, server.id)}
                  highlightLabel={comparison ? t('differs from the other run') : ''}
                  idPrefix={idPrefix}
                />
              ))}
            </tbody>
          </table>
        </div>
        {longest === 0 && !servers.some(({ unknown }) => unknown?.includes('log')) && (
          <p className="logs-empty">
            {hasEnded
              ? t('No entries were appended.')
              : run.isRecorded
                ? t('No entries yet.')
                : t('No entries yet: send a command.')}
          </p>
        )}
      </div>
      {visible >= columns ? (
        SCROLLBAR_PLACEHOLDER
      ) : (
        <Scrollbar
          scroll={scroll}
          visibleFraction={visible / columns}
          width={width}
          compacted={compacted / columns}
        />
      )}
    </>
  )
}

/** The number of columns by which the log table widens at a time, to avoid a reflow for each new entry. */
const COLUMN_GROWTH_STEP = 64

/** Reserves the scrollbar's space while the whole log fits. */
const SCROLLBAR_PLACEHOLDER = <div className="logs-overview" data-idle="true" />

interface IndexHeaderProps {
  readonly first: number
  readonly columns: number
  readonly columnWidth: number
  readonly last: number
}

/** The header row of log indexes. */
const IndexHeader = memo(function IndexHeader({ first, columns, columnWidth, last }: IndexHeaderProps) {
  const from = Math.max(1, first - LOG_OVERSCAN_COLUMNS)
  const to = Math.min(last, first + columns + LOG_OVERSCAN_COLUMNS)
  return (
    <tr className="logs-indexes" aria-rowindex={1}>
      {Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i).map((index) => (
        <th
          key={index}
          className="logs-index"
          scope="col"
          aria-colindex={index}
          style={logCellOffsetStyle((index - 1) * columnWidth)}
        >
          {index}
        </th>
      ))}
    </tr>
  )
})

interface RowHeaderProps {
  readonly id: ServerViewModel['id']
  readonly state: ServerViewModel['state']
  /** The server's term if it is in the leader role, otherwise 0. */
  readonly term: number
  readonly membership: MembershipStatus
  readonly isSelected: boolean
  /** Whether to omit nextIndex and matchIndex from the row's tooltip and accessible name. */
  readonly plain: boolean
}

/** The server name at the start of a row. Clicking it selects the server. */
const RowHeader = memo(function RowHeader({
  id,
  state,
  term,
  membership,
  isSelected,
  plain,
}: RowHeaderProps) {
  const run = useRun()
  const label = useThrottledRunState(({ frame }) => describeLog(frame, id, plain))
  const tag =
    membership === 'learner' || membership === 'joining'
      ? t('learner')
      : membership === 'outside'
        ? tInContext('not a cluster member', 'outside')
        : null
  return (
    <button
      type="button"
      className={tag === null ? `logs-name ${state}` : `logs-name ${state} tagged`}
      aria-label={label}
      aria-pressed={isSelected}
      title={label}
      style={term > 0 ? { color: termColor(term) } : undefined}
      onClick={() => selectAndOpenSidePanel(run, { kind: 'server', server: id })}
    >
      {formatServerName(id)}
      {term > 0 && <Crown fill="currentColor" />}
      {state === 'paused' && <span className="logs-paused" />}
      {tag !== null && <small>{tag}</small>}
    </button>
  )
})

/** Summarizes a server's log for the tooltip and for screen readers. */
function describeLog(frame: Frame | null, id: ServerViewModel['id'], plain: boolean): string {
  const server = frame?.servers.find((candidate) => candidate.id === id)
  if (frame === null || server === undefined) return formatServerName(id)
  const { state, lastIndex, commitIndex, snapshot, unknown = [] } = server
  const leader = latestLeader(frame.servers)
  const peer = plain ? null : findPeer(leader, id)
  const name = joinPhrases(
    formatServerName(id),
    state === 'down' && t('crashed'),
    state === 'paused' && t('paused'),
    server === leader && t('leader'),
  )
  const first = (snapshot?.lastCompactedIndex ?? 0) + 1
  const contents =
    lastIndex === 0
      ? t('no entries')
      : joinPhrases(
          snapshot !== null && t('snapshot up to {index}', { index: snapshot.lastIncludedIndex }),
          first <= lastIndex && t('entries {first} to {last}', { first, last: lastIndex }),
          unknown.includes('commit')
            ? t('commitIndex unknown')
            : t('known to be committed up to {index}', { index: commitIndex }),
        )
  const peerIndexes = peer === null ? [] : [`nextIndex ${peer.nextIndex}`, `matchIndex ${peer.matchIndex}`]
  const log = unknown.includes('log') ? t('log unknown') : joinPhrases(contents, ...peerIndexes)
  return t('{server}: {log}', { server: name, log })
}

/** Returns the leader with the highest term, or `null` if there is none. */
const latestLeader = (servers: readonly ServerViewModel[]): ServerViewModel | null =>
  listLeaders(servers)[0] ?? null

const findPeer = (leader: ServerViewModel | null, id: ServerViewModel['id']): PeerViewModel | null =>
  leader?.peers.find((peer) => peer.id === id) ?? null

interface ScrollbarProps {
  readonly scroll: LogScrollState
  readonly visibleFraction: number
  /** The width of the scrollbar's track, in CSS pixels. */
  readonly width: number
  /** Fraction of the log that the latest snapshot covers. */
  readonly compacted: number
}

const MIN_THUMB_PX = 28

/**
 * A pointer-only scrollbar that also shows the compacted range. Keyboard users scroll through the grid
 * itself.
 */
function Scrollbar({ scroll, visibleFraction, width, compacted }: ScrollbarProps) {
  const length = Math.max(MIN_THUMB_PX, Math.round(visibleFraction * width))
  const offset = scroll.maxLeft <= 0 ? 0 : (scroll.left / scroll.maxLeft) * (width - length)
  const onDrag = (event: PointerEvent<HTMLDivElement>) => {
    if (event.buttons !== 1) return
    event.currentTarget.setPointerCapture(event.pointerId)
    const { left, width } = event.currentTarget.getBoundingClientRect()
    const at = ((event.clientX - left) / width - visibleFraction / 2) / Math.max(1e-9, 1 - visibleFraction)
    scroll.scrollTo(Math.max(0, Math.min(1, at)) * scroll.maxLeft)
  }

  return (
    <div className="logs-overview" aria-hidden="true" onPointerDown={onDrag} onPointerMove={onDrag}>
      <span>
        {compacted > 0 && <i style={{ width: `${(100 * compacted).toFixed(2)}%` }} />}
        <b style={{ width: length, marginLeft: offset }} />
      </span>
    </div>
  )
}
