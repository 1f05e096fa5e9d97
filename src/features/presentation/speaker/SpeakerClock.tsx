import { useEffect, useState } from 'react'
import { activeCatalog, t } from '#core/i18n/translate.ts'
import './speaker.css'
import { declareStored } from '#services/storage/stored-value.ts'

const SECOND_MS = 1000
const storedClock = declareStored({
  key: 'whitewater.speakerClock',
  isPerTab: true,
  parse: (json) => json as { startedAt: number; shownAt: number } | null,
})
/**
 * The clock unmounts while the speaker's or the projector's window reloads, and its timer continues afterward. If it
 * was gone for this long, a new lecture is assumed, and the timer starts over.
 */
const MAX_ABSENCE_MS = 5 * 60 * SECOND_MS

/** Shows the speaker the elapsed lecture time, which a click resets, and the time of day. */
export function SpeakerClock() {
  const [startedAt, setStartedAt] = useState(loadStartTime)
  const [now, setNow] = useState(() => Date.now())
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), SECOND_MS)
    return () => clearInterval(timer)
  }, [])
  useEffect(() => void storedClock.set({ startedAt, shownAt: now }), [startedAt, now])
  // Just after a reset, `startedAt` is later than `now` until the next tick.
  const elapsedSeconds = Math.max(0, Math.floor((now - startedAt) / SECOND_MS))
  const timeOfDay = new Date(now).toLocaleTimeString(activeCatalog().locale, {
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
  })
  return (
    <div className="speaker-clock">
      <button type="button" title={t('Reset the timer')} onClick={() => setStartedAt(Date.now())}>
        {formatMinutesAndSeconds(elapsedSeconds)}
      </button>
      <span>{timeOfDay}</span>
    </div>
  )
}

/** Returns the saved start time if the clock was on screen recently, or else the present, in ms since the epoch. */
function loadStartTime(): number {
  const saved = storedClock.get()
  return saved !== null && Date.now() - saved.shownAt < MAX_ABSENCE_MS ? saved.startedAt : Date.now()
}

/** Formats a duration such as 605 seconds as "10:05". */
function formatMinutesAndSeconds(totalSeconds: number): string {
  const minutes = Math.floor(totalSeconds / 60)
  const seconds = String(totalSeconds % 60).padStart(2, '0')
  return `${minutes}:${seconds}`
}
