import { useEffect, useRef, useState } from 'react'
import { formatEventSentenceAsText } from '#content/narration/sentence.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { isSlowedByAtLeast } from '#engine/client/run/fixed-speed.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { useThrottledRunState } from '../../hooks/run-context.ts'
import { describeFactCached } from './rows.ts'

/** Playback must be at least this many times slower than real time for events to be announced. */
const MIN_SLOWDOWN = 100
/** Roughly the time that a screen reader needs for one sentence. */
const MIN_INTERVAL_MS = 1500

/** An ARIA live region that announces each manual step, and notable events during slow playback. */
export function ScreenReaderAnnouncer() {
  const frame = useThrottledRunState((state) =>
    state.playing && !isSlowedByAtLeast(state, MIN_SLOWDOWN) ? null : state.frame,
  )
  const playing = useThrottledRunState((state) => state.playing)
  const [text, setText] = useState('')
  const spoken = useRef({ event: -1, at: -MIN_INTERVAL_MS })
  useEffect(() => {
    if (frame === null) return
    const now = performance.now()
    const { event, at } = spoken.current
    if (frame.events === event || (playing && now - at < MIN_INTERVAL_MS)) return
    const announcement = announcementFor(frame, playing)
    if (announcement === '') return
    spoken.current = { event: frame.events, at: now }
    setText(announcement)
  }, [frame, playing])
  return (
    <p className="visually-hidden" aria-live="polite" aria-atomic="true">
      {text}
    </p>
  )
}

function announcementFor({ lastEvent }: Frame, playing: boolean): string {
  const sentences = (lastEvent?.facts ?? []).map(describeFactCached)
  const notable = sentences.filter(({ importance }) => importance === 'notable')
  const announced = notable.length > 0 || playing ? notable : sentences.slice(0, 1)
  return joinSentences(...announced.map(formatEventSentenceAsText))
}
