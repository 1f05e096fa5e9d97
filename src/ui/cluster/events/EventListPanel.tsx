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
import { openCauseList } from '#services/actions/causes.ts'
import { seekToEvent } from '#services/actions/playback.ts'
import type { ButtonProps } from '../../components/Button.tsx'
import { Button } from '../../components/Button.tsx'
import { formatMillisWithoutUnit, termColor } from '../../components/format.ts'
import { NarrationSentenceText, PaperSectionLink } from '../../components/rich-text.tsx'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'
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

/** The number of older facts that each click on "Show earlier" adds to the event list. */
const PAGE_SIZE = 40

type Importance = EventListFilter['importance']

/** Side panel that lists the run's events as sentences, and marks the current one. */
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

  /**
   * The index of the first item in the event list, fixed while the user has scrolled away from the current
   * event.
   */
  const [pinnedAt, setPinnedAt] = useState<number | null>(null)
  const upTo = run.records.factsUpTo(frame.eventCount)
  const isLoading = run.records.lacksFactsUpTo(frame.eventCount)
  const from = pinnedAt === null ? null : Math.max(0, pinnedAt - run.records.evicted.facts)
  const pastRows = getThrottledRunStores(run).isCrowded() ? MAX_PAST_EVENT_ROWS_WHEN_BUSY : undefined
  const list = buildEventListSlice(
    run.records.facts,
    upTo,
    frame,
    filter,
    !playing,
    from,
    isLoading,
    pastRows,
  )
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
  const { rows, first, hasEarlier, hasGap, isTruncated } = list
  const scroller = useRef<HTMLDivElement>(null)
  const { isScrolledAway, setScrolledAway, onScroll, inView } = useAutoScroll(
    scroller,
    frame.eventCount,
    playing,
    isTruncated,
  )
  useLayoutEffect(
    () => setPinnedAt((old) => (isScrolledAway ? (old ?? evicted.facts + first) : null)),
    [isScrolledAway, first, evicted, setPinnedAt],
  )
  const pastEnd = rows.findLastIndex(({ tense }) => tense !== 'ahead') + 1
  const last = isTruncated ? undefined : rows[pastEnd - 1]
  // Under load every row changes on each update, so render only the visible ones and reuse their elements.
  const recyclesRows = getThrottledRunStores(run).isCrowded() && !isScrolledAway
  const pastStart = recyclesRows ? Math.max(0, pastEnd - inView.past) : 0
  const renderRow = (row: EventListRow, i: number, lines: readonly EventListRow[]) => (
    <EventRow
      {...row}
      key={recyclesRows ? `place ${i}` : row.key}
      color={leaderColor(run, row)}
      latest={row === last}
      showCauseLink={row.event === last?.event && lines[i - 1]?.event !== row.event}
    />
  )
  const showEarlier = () => {
    setScrolledAway(true)
    setPinnedAt(evicted.facts + Math.max(0, first - PAGE_SIZE))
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
                {hasGap ? (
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
            {rows
              .slice(pastEnd, playing && !isScrolledAway ? pastEnd + inView.ahead : undefined)
              .map(renderRow)}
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

  /** Whether this is the last row at or before the playhead. */
  readonly latest: boolean
  /** Shows the "Why?" button, which lists the event's causes. */
  readonly showCauseLink: boolean
}

/** A recorded fact with its time, subject and paper reference. Clicking it seeks to the event. */
const EventRow = memo(function EventRow(props: EventRowProps) {
  const run = useRun()
  const { event, at, cause, sentence, color, tense, latest, showCauseLink } = props
  const { name, rest } = splitLeadingName(sentence)
  return (
    <li
      className="events-row"
      data-tense={tense}
      data-importance={sentence.importance}
      data-latest={latest ? '' : undefined}
      aria-current={tense === 'now' ? 'step' : undefined}
    >
      <time>
        {formatMillisWithoutUnit(at)}
        <span className="visually-hidden"> ms</span>
      </time>
      <span className="events-actor" style={color === null ? undefined : { color }}>
        {name}
      </span>
      <button
        type="button"
        className="events-seek"
        tabIndex={latest ? 0 : -1}
        onClick={() => seekToEvent(run, event + 1)}
        onKeyDown={moveRowFocus}
      >
        <NarrationSentenceText parts={rest} />
      </button>
      {showCauseLink && cause >= 0 && (
        <button
          type="button"
          className="events-why"
          title={t('List the causes of this event')}
          onClick={() => openCauseList(run, event)}
        >
          {t('Why?')}
        </button>
      )}
      {sentence.rule !== null && (
        <PaperSectionLink className="events-section" rule={sentence.rule} tabIndex={latest ? 0 : -1} />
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
