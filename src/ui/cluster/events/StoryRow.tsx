import { type KeyboardEvent, memo } from 'react'
import type { EventSentence } from '../../../content/narration/sentence.ts'
import { seekToEvent } from '../../../services/actions/navigate.ts'
import { formatMillis } from '../../components/format.ts'
import { PaperSectionLink } from '../../components/Section.tsx'
import { SentenceText } from '../../components/Telling.tsx'
import { useRun } from '../../hooks/run-context.ts'
import { Countdown } from '../panels/Countdown.tsx'
import type { EventListRow } from './rows.ts'

export interface EventRowProps {
  readonly event: number
  readonly at: number
  readonly cause: number
  readonly sentence: EventSentence
  /** The term color if the row's server was a leader at the time, otherwise `null`. */
  readonly color: string | null
  readonly tense: EventListRow['tense']
  /** Whether this is the last row at or before the playhead. */
  readonly latest: boolean
  /** Shows the "why?" button, which seeks to the event's cause. */
  readonly showCauseLink: boolean
}

/** A recorded fact with its time, subject and paper reference. Clicking it seeks to the event. */
export const EventRow = memo(function StoryRow(props: EventRowProps) {
  const run = useRun()
  const { event, at, cause, sentence, color, tense, latest, showCauseLink } = props
  return (
    <li
      className="events-row"
      data-tense={tense}
      data-importance={sentence.weight}
      data-latest={latest ? '' : undefined}
      aria-current={tense === 'now' ? 'step' : undefined}
    >
      <time>
        {formatMillis(at)}
        <span className="visually-hidden"> ms</span>
      </time>
      <span className="events-actor" style={color === null ? undefined : { color }}>
        {sentence.subject}
      </span>
      <button
        type="button"
        className="events-seek"
        tabIndex={latest ? 0 : -1}
        onClick={() => seekToEvent(run, event + 1)}
        onKeyDown={moveRowFocus}
      >
        <SentenceText sentence={sentence} />
      </button>
      {showCauseLink && cause >= 0 && (
        <button
          type="button"
          className="events-why"
          title="Go to the event that led to this one"
          onClick={() => seekToEvent(run, cause + 1)}
        >
          why?
        </button>
      )}
      {sentence.rule !== null && (
        <PaperSectionLink className="events-section" rule={sentence.rule} tabIndex={latest ? 0 : -1} />
      )}
    </li>
  )
})

/** A scheduled event with a countdown. */
export const PreviewRow = memo(function ComingRow({ at, sentence }: { at: number; sentence: EventSentence }) {
  return (
    <li className="events-row" data-tense="ahead">
      <time>
        <span className="events-delay">in </span>
        <Countdown at={at} />
      </time>
      <span className="events-actor">{sentence.subject}</span>
      <span className="events-text">
        <SentenceText sentence={sentence} />
      </span>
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
