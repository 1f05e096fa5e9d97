import { useEffect, useState } from 'react'

const SECOND_MS = 1000

/** Shows the elapsed lecture time, which a click resets, and the time of day. */
export function SpeakerClock() {
  const [startedAt, setStartedAt] = useState(() => Date.now())
  const [now, setNow] = useState(() => Date.now())
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), SECOND_MS)
    return () => clearInterval(timer)
  }, [])
  const seconds = Math.max(0, Math.floor((now - startedAt) / SECOND_MS))
  const elapsed = `${Math.floor(seconds / 60)}:${`${seconds % 60}`.padStart(2, '0')}`
  const time = new Date(now).toLocaleTimeString('en', {
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
  })
  return (
    <div className="speaker-clock">
      <button type="button" title="Start again from 0:00" onClick={() => setStartedAt(Date.now())}>
        {elapsed}
      </button>
      <span>{time}</span>
    </div>
  )
}
