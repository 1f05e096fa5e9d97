import { type CSSProperties, type ReactNode, useEffect, useRef } from 'react'
import { logIndex } from '../../../core/base/ids.ts'
import { Button } from '../../components/Button.tsx'
import { useMediaQuery } from '../../hooks/media-query.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { useElementSize } from '../../hooks/use-element-size.ts'
import { serializeHighlightedEntries, useHighlightTargets } from '../caption/spotlight.ts'
import { getMembershipStatus } from '../selectors/members.ts'
import { useStableServersSelector } from '../selectors/use-drawn-servers.ts'
import { IndexHeader } from './Indexes.tsx'
import { Scrollbar } from './Overview.tsx'
import { activateLogCell, findClickedLogCell, type LogCellPosition, logCellElementId } from './places.ts'
import { LogRow } from './Row.tsx'
import { findPeer, latestLeader, RowHeader } from './RowName.tsx'
import {
  computeFittedLogSizes,
  computeLogSizes,
  countLogColumns,
  countVisibleLogColumns,
  hasSingleLineCells,
  logSizesToCssVariables,
  OVERSCAN_COLUMNS,
  PRESENTATION_LOG_COLUMNS,
} from './sizes.ts'
import { useLogKeyboardNavigation } from './use-keys.ts'
import { useLogScroll } from './use-scroll.ts'
import './Logs.css'
import './large.css'
import './low.css'

interface Props {
  /** Scales the matrix up for presentation mode. */
  readonly large?: boolean
  /** Simplified for lessons: fits the whole log and hides the commitIndex, nextIndex and matchIndex markers. */
  readonly plain?: boolean
}

/** Shows all logs with a row per server and a column per index, as in Figure 7 of the Raft paper. */
export function LogMatrix({ large = false, plain = false }: Props) {
  const isWaiting = useRunState(({ frame }) => frame === null)
  return (
    <section className={large ? 'logs large' : 'logs'} aria-labelledby="logs-title">
      {isWaiting ? <Waiting /> : <Matrix large={large} plain={plain} />}
    </section>
  )
}

function Waiting() {
  return (
    <>
      <Heading />
      <p className="logs-empty">Waiting for the first moment of the simulation.</p>
    </>
  )
}

const NOTE = 'colour is the term; filled is committed'

function Heading({ children }: { children?: ReactNode }) {
  return (
    <div className="logs-header">
      <h2 id="logs-title">Logs</h2>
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
    <span className="logs-legend" title="What the leader keeps of each follower: nextIndex and matchIndex">
      <i className="next" /> next
      {isPipelined && (
        <>
          <i className="next probe" /> probing
        </>
      )}
      <i className="match" /> match
    </span>
  )
}

/** Makes the table a focusable ARIA grid. */
const gridAttributes = (active: string | undefined) =>
  ({ role: 'grid', tabIndex: 0, 'aria-activedescendant': active }) as const

function Matrix({ large, plain }: Required<Props>) {
  const run = useRun()
  const servers = useRunState(useStableServersSelector())
  const isPipelined = useRunState(({ frame }) => frame !== null && frame.settings.pipeline > 0)
  const hasEnded = useRunState(({ frame }) => frame?.end != null)
  const view = useRef<HTMLDivElement>(null)
  const track = useRef<HTMLTableElement>(null)
  const { width } = useElementSize(view, { width: 560 }, 'parent')
  const selected = useRunState(({ selection }) => (selection?.kind === 'server' ? selection.server : 0))
  const isLow = useMediaQuery('(max-height: 760px) and (min-width: 901px)')
  const hasInitialLogs = useRunState(({ scenario }) => scenario.initial !== null)
  const longest = Math.max(...servers.map((server) => server.lastIndex))
  // When presenting a scenario that starts with long logs, show only the terms.
  const termsOnly = large && hasInitialLogs && longest >= PRESENTATION_LOG_COLUMNS
  const sizes =
    plain && !large
      ? computeFittedLogSizes(width, servers.length, longest, isLow)
      : { ...computeLogSizes(width, servers.length, { large, terms: termsOnly, low: isLow }), termsOnly }
  const visible = countVisibleLogColumns(width, sizes)
  const columns = countLogColumns(longest, width, sizes)
  const total = sizes.names + columns * sizes.column
  const scroll = useLogScroll(view, track, sizes.column, Math.max(0, total - width))
  const { isAtHead } = scroll
  const firstShown = Math.floor(scroll.left / sizes.column) + 1
  const leader = latestLeader(servers)
  const markerSource = plain ? null : leader
  const compacted = Math.max(...servers.map(({ snapshot }) => snapshot?.lastIncludedIndex ?? 0))

  useEffect(() => {
    const first = isAtHead ? 'head' : logIndex(Math.max(1, firstShown - OVERSCAN_COLUMNS))
    run.player.setLogWindow({ first, columns: visible + OVERSCAN_COLUMNS * (isAtHead ? 1 : 2) })
  }, [isAtHead, firstShown, visible, run.player.setLogWindow])

  const reveal = ({ index }: LogCellPosition) => {
    const start = (index - 1) * sizes.column
    const end = start + sizes.column - (width - sizes.names)
    const at = scroll.left
    if (start < at || end > at) scroll.scrollTo(start < at ? start : end)
  }
  const highlights = useHighlightTargets()
  const { active, isActiveHere, onKey } = useLogKeyboardNavigation(servers, firstShown, reveal)
  return (
    <>
      <Heading>
        {isAtHead && markerSource !== null && markerSource.peers.length > 0 && (
          <MarkerLegend isPipelined={isPipelined} />
        )}
        {!isAtHead && (
          <Button small className="logs-follow" onClick={() => scroll.scrollTo(columns * sizes.column)}>
            Follow the head
          </Button>
        )}
      </Heading>
      <div
        className={`logs-frame${plain ? ' plain' : ''}${sizes.termsOnly ? ' terms-only' : hasSingleLineCells(sizes) ? ' compact' : ''}`}
        style={logSizesToCssVariables(sizes) as CSSProperties}
      >
        <div className="logs-names">
          {servers.map((server) => (
            <RowHeader
              key={server.id}
              id={server.id}
              state={server.state}
              term={server === leader ? server.currentTerm : 0}
              standing={getMembershipStatus(servers, server).standing}
              isSelected={server.id === selected}
              plain={plain}
            />
          ))}
        </div>
        <div className="logs-view" ref={view}>
          <table
            className={longest === 0 ? 'logs-grid empty' : 'logs-grid'}
            ref={track}
            {...gridAttributes(
              active !== null && isActiveHere ? logCellElementId(active.server, active.index) : undefined,
            )}
            aria-labelledby="logs-title"
            aria-rowcount={servers.length + 1}
            aria-colcount={columns}
            style={{
              width:
                (visible >= columns
                  ? columns
                  : Math.ceil(columns / COLUMN_GROWTH_STEP) * COLUMN_GROWTH_STEP) * sizes.column,
            }}
            onKeyDown={onKey}
            onClick={(event) => {
              const cell = findClickedLogCell(event)
              if (cell !== null) activateLogCell(run, servers, cell)
            }}
          >
            <thead>
              <IndexHeader first={firstShown} columns={visible} column={sizes.column} last={columns} />
            </thead>
            <tbody>
              {servers.map((server) => (
                <LogRow
                  key={server.id}
                  server={server}
                  peer={findPeer(markerSource, server.id)}
                  isPipelined={isPipelined}
                  column={sizes.column}
                  pitch={sizes.pitch}
                  isLow={hasSingleLineCells(sizes)}
                  left={(firstShown - 1) * sizes.column}
                  visible={visible}
                  active={active?.server === server.id ? active.index : null}
                  highlighted={serializeHighlightedEntries(highlights, server.id)}
                />
              ))}
            </tbody>
          </table>
        </div>
        {longest === 0 && (
          <p className="logs-empty">
            {hasEnded
              ? 'No entries were made.'
              : run.isRecorded
                ? 'No entries yet.'
                : 'No entries yet: send a command.'}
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

/** A scrollable table grows by this many columns at a time, because each resize triggers layout. */
const COLUMN_GROWTH_STEP = 64

/** Reserves the scrollbar's space while the whole log fits. */
const SCROLLBAR_PLACEHOLDER = <div className="logs-overview" data-idle="true" />
