// Only a slice of the rows is rendered. The slice follows the current event until the user scrolls away. Then it is
// pinned, so that playback does not move the text that the user is reading.

import {
  type Dispatch,
  type KeyboardEvent,
  memo,
  type SetStateAction,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { splitLeadingName } from '#content/narration/sentence.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getThrottledRunStores } from '#engine/client/run/throttled-stores.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { seekToEvent } from '#services/actions/playback.ts'
import { openWhy } from '#services/actions/why.ts'
import type { ButtonProps } from '../../components/Button.tsx'
import { Button } from '../../components/Button.tsx'
import { formatMillisWithoutUnit, termColor } from '../../components/format.ts'
import { useRun, useThrottledRunState } from '../../components/hooks/run-context.ts'
import { NarrationSentenceText, PaperSectionLink } from '../../components/rich-text.tsx'
import { PanelNotice } from '../panels/panel-parts.tsx'
import { ServerFilterButton, useServerFilter } from '../panels/ServerFilter.tsx'
import {
  buildEventListSlice,
  type EventListFilter,
  type EventListRow,
  type EventListSlice,
  findServerLeadershipTermAtEvent,
  MAX_PAST_EVENT_ROWS_WHEN_BUSY,
} from './rows.ts'
import { useAutoScroll } from './use-auto-scroll.ts'
import './event-list.css'
import '../panels/panels.css'

/** The number of older facts that each click on "Show earlier" adds to the event list. */
const PAGE_SIZE = 40

type Importance = EventListFilter['importance']

/**
 * Side panel that lists the run's events as sentences, and marks the current one. Each row describes one fact, and
 * clicking it seeks to that event.
 */
export function EventListPanel() {
  const frame = useThrottledRunState((state) => state.frame)
  const [importance, setImportance] = useState<Importance>('all')
  const server = useServerFilter()
  if (frame === null) return <p className="panel events-loading">{t('Starting the cluster…')}</p>
  const filterProps = (choice: Importance): Partial<ButtonProps> => ({
    small: true,
    variant: 'quiet',
    'aria-pressed': choice === importance,
    onClick: () => setImportance(choice),
  })
  return (
    <div className="events">
      <EventList frame={frame} filter={{ importance, server }} />
      <fieldset className="events-filter">
        <legend className="visually-hidden">{t('Event filter')}</legend>
        <ServerFilterButton />
        <Button {...filterProps('notable')} title={t('Show only key events')}>
          {tInContext('event filter', 'Key')}
        </Button>
        <Button {...filterProps('all')} title={t('Show all events, including minor ones')}>
          {t('All')}
        </Button>
      </fieldset>
    </div>
  )
}

function EventList({ frame, filter }: { frame: Frame; filter: EventListFilter }) {
  const run = useRun()
  const playing = useThrottledRunState((state) => state.playing)
  // Before an event's first fact, the frame would suggest that the event has none.
  const isBeforeFacts =
    useThrottledRunState(({ stage }) => stage !== undefined) && frame.lastEvent?.facts.length === 0
  const { records } = run
  // The index of the fact at which the list is pinned, or `null`. Old facts get evicted from the front of
  // `records.facts`. This index counts them too, so that an eviction does not change which fact it refers to.
  const [pinnedAt, setPinnedAt] = useState<number | null>(null)
  const isLoading = records.lacksFactsUpTo(frame.eventCount)
  const isTooFastToRead = getThrottledRunStores(run).isCrowded()
  const list = buildEventListSlice(records.facts, frame, {
    pastFactCount: records.factsUpTo(frame.eventCount),
    filter,
    // While paused, list everything that happened in the current event, regardless of the filter.
    expandCurrent: !playing && !isBeforeFacts,
    pinnedFirst: pinnedAt === null ? null : Math.max(0, pinnedAt - records.evicted.facts),
    isLoading,
    pastRows: isTooFastToRead ? MAX_PAST_EVENT_ROWS_WHEN_BUSY : undefined,
  })
  if (list.rows.length === 0 && !isLoading && filter.server === null) return <EmptyState frame={frame} />
  return <ScrollingRows list={list} frame={frame} playing={playing} setPinnedAt={setPinnedAt} />
}

interface ScrollingRowsProps {
  readonly list: EventListSlice
  readonly frame: Frame
  readonly playing: boolean
  readonly setPinnedAt: Dispatch<SetStateAction<number | null>>
}

/** The past and future rows, as two lists in one scroll container. */
function ScrollingRows({ list, frame, playing, setPinnedAt }: ScrollingRowsProps) {
  const run = useRun()
  const { evicted } = run.records
  // If the slice is truncated, none of its rows is the latest.
  const { rows, firstFactIndex, hasEarlier, isPastLoading, isTruncated } = list
  const scroller = useRef<HTMLDivElement>(null)
  const { isScrolledAway, setScrolledAway, onScroll, rowsInView } = useAutoScroll(scroller, {
    eventCount: frame.eventCount,
    playing,
    isTruncated,
  })
  // Pin the list at its current first fact when the user scrolls away, and unpin it when they return.
  // `firstFactIndex` counts only the facts still in memory, so add the number of evicted ones, `evicted.facts`.
  useLayoutEffect(
    () => setPinnedAt((pinnedAt) => (isScrolledAway ? (pinnedAt ?? evicted.facts + firstFactIndex) : null)),
    [isScrolledAway, firstFactIndex, evicted, setPinnedAt],
  )

  // The rows from `pastStart` to `pastEnd` lead up to the current event, and those from there to `futureEnd` follow it.
  const pastEnd = rows.findLastIndex(({ tense }) => tense !== 'ahead') + 1
  // When events come too fast to read, every row changes on each update. Render only the visible past rows then, and
  // key the rows by position, so that React reuses their elements.
  const isTooFastToRead = getThrottledRunStores(run).isCrowded()
  const recyclesRows = isTooFastToRead && !isScrolledAway
  const pastStart = recyclesRows ? Math.max(0, pastEnd - rowsInView.past) : 0
  // While the list follows playback, render only the future rows that fit below the current event.
  const futureEnd = playing && !isScrolledAway ? pastEnd + rowsInView.ahead : rows.length
  const latestRow = isTruncated ? undefined : rows[pastEnd - 1]

  const renderRow = (row: EventListRow, i: number, siblings: readonly EventListRow[]) => {
    const isFirstRowOfEvent = siblings[i - 1]?.event !== row.event
    return (
      <EventRow
        {...row}
        key={recyclesRows ? `place ${i}` : row.key}
        color={leaderColor(run, row)}
        isLatest={row === latestRow}
        showCauseLink={row.event === latestRow?.event && isFirstRowOfEvent}
      />
    )
  }
  const showEarlier = () => {
    setScrolledAway(true)
    setPinnedAt(evicted.facts + Math.max(0, firstFactIndex - PAGE_SIZE))
  }
  return (
    <>
      <div className="events-container">
        <div
          ref={scroller}
          className="events-lists"
          data-scrolled-away={isScrolledAway ? '' : undefined}
          onScroll={onScroll}
        >
          <ol className="events-list" aria-label={t('What happened')}>
            {hasEarlier && (
              <li className="events-more">
                {isPastLoading ? (
                  t('Loading earlier events…')
                ) : (
                  <button type="button" className="text-button" onClick={showEarlier}>
                    {t('Show earlier')}
                  </button>
                )}
              </li>
            )}
            {rows.slice(pastStart, pastEnd).map(renderRow)}
          </ol>
          <ol className="events-list" aria-label={t('Later events')} hidden={pastEnd === rows.length}>
            {rows.slice(pastEnd, futureEnd).map(renderRow)}
          </ol>
        </div>
      </div>
      {isScrolledAway && (
        <Button small className="events-back" onClick={() => setScrolledAway(false)}>
          {t('Back to now')}
        </Button>
      )}
    </>
  )
}

function EmptyState({ frame }: { frame: Frame }) {
  const run = useRun()
  return (
    <div className="panel">
      <PanelNotice
        title={t('No events yet.')}
        note={t('Each server waits a random amount of time. The first one to time out starts an election.')}
      >
        <Button small onClick={() => seekToEvent(run, frame.eventCount + 1)}>
          {t('Go to the first event')}
        </Button>
      </PanelNotice>
    </div>
  )
}

function leaderColor(run: Run, { server, event }: EventListRow): string | null {
  if (server === null) return null
  const term = findServerLeadershipTermAtEvent(run.records.statusChanges, server, event)
  return term === null ? null : termColor(term)
}

interface EventRowProps extends Omit<EventListRow, 'key' | 'server'> {
  /** The color of the term in which this row's server was leader, or `null` if it was not leading then. */
  readonly color: string | null
  /** Whether this is the last row at or before the current event. Tab skips the other rows' sentences and links. */
  readonly isLatest: boolean
  /** Shows the "Why?" button, which lists the event's causes. */
  readonly showCauseLink: boolean
}

/** A recorded fact with its time, the server or client that acted, and a link to the paper. */
const EventRow = memo(function EventRow(props: EventRowProps) {
  const run = useRun()
  const { event, at, cause, sentence, color, tense, isLatest, showCauseLink } = props
  const { name: actorName, rest } = splitLeadingName(sentence)
  const hasCause = cause >= 0
  // `event` is a zero-based index, and `seekToEvent` takes the number of events that have happened.
  const seekToJustAfterEvent = () => seekToEvent(run, event + 1)
  return (
    <li
      className="events-row"
      data-tense={tense}
      data-importance={sentence.importance}
      data-latest={isLatest ? '' : undefined}
      aria-current={tense === 'now' ? 'step' : undefined}
    >
      <time>
        {formatMillisWithoutUnit(at)}
        <span className="visually-hidden"> ms</span>
      </time>
      <span className="events-actor" style={color === null ? undefined : { color }}>
        {actorName}
      </span>
      <button
        type="button"
        className="events-seek"
        tabIndex={isLatest ? 0 : -1}
        onClick={seekToJustAfterEvent}
        onKeyDown={moveRowFocus}
      >
        <NarrationSentenceText parts={rest} />
      </button>
      {showCauseLink && hasCause && (
        <button
          type="button"
          className="events-why"
          title={t('List the causes of this event')}
          onClick={() => openWhy(run, { event, topic: 'event' })}
        >
          {t('Why?')}
        </button>
      )}
      {sentence.rule !== null && (
        <PaperSectionLink className="events-section" rule={sentence.rule} tabIndex={isLatest ? 0 : -1} />
      )}
    </li>
  )
})

/** Moves focus between rows with the arrow keys, so that Tab can skip the list. */
function moveRowFocus(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return
  const lists = event.currentTarget.closest('.events-lists')
  const buttons = [...(lists?.querySelectorAll<HTMLElement>('.events-seek') ?? [])]
  const next = buttons[buttons.indexOf(event.currentTarget) + (event.key === 'ArrowDown' ? 1 : -1)]
  if (next === undefined) return
  event.preventDefault()
  next.focus()
}
