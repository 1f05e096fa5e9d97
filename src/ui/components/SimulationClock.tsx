import { useEffect, useRef } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { onThrottledTick } from '#engine/client/run/throttled-stores.ts'
import { setElementText } from './dom.ts'
import { formatMillisWithoutUnit } from './format.ts'
import './simulation-clock.css'

/**
 * Displays the simulated time that playback has reached, in milliseconds. The text is updated ten times per second
 * during playback, straight in the DOM and without a React render.
 */
export function SimulationClock({ run }: { run: Run }) {
  const time = useRef<HTMLSpanElement>(null)
  useEffect(() => {
    let displayedText = ''
    return onThrottledTick(run, (nowMicros) => {
      const text = formatMillisWithoutUnit(nowMicros)
      if (time.current === null || displayedText === text) return
      setElementText(time.current, text)
      displayedText = text
    })
  }, [run])
  return (
    <span className="transport-clock">
      <span className="transport-digits">
        <span className="visually-hidden">{t('Simulated time')} </span>
        <span ref={time} translate="no">
          0.0
        </span>{' '}
        <small>ms</small>
      </span>
    </span>
  )
}
