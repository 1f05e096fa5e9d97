import { useLayoutEffect, useRef } from 'react'
import { formatNodeName } from '../../../core/base/ids.ts'
import type { InFlightMessage } from '../../../core/simulation/flight.ts'
import { formatMillis } from '../../components/format.ts'
import { useRun } from '../../hooks/run-context.ts'
import { Countdown } from '../panels/Countdown.tsx'
import { messageProgressAt } from '../stage/flights.ts'

/** A progress bar from sender to receiver, updated outside React on every animation frame. */
export function MessageProgress({ flight }: { flight: InFlightMessage }) {
  const run = useRun()
  const bar = useRef<HTMLDivElement>(null)
  useLayoutEffect(
    () =>
      run.player.onTick((now) => {
        bar.current?.style.setProperty('scale', `${messageProgressAt(flight, now).toFixed(4)} 1`)
      }),
    [flight, run.player.onTick],
  )
  const { message, sentAt, at, lost } = flight
  return (
    <div className="message-progress">
      <span className="mono">{formatNodeName(message.from)}</span>
      <div className="message-track" data-lost={lost === null ? undefined : ''}>
        <div ref={bar} className="message-bar" />
        {lost !== null && (
          <span
            className="message-loss"
            style={{ left: `${messageProgressAt(flight, at) * 100}%` }}
            aria-hidden="true"
          >
            ×
          </span>
        )}
      </div>
      <span className="mono">{formatNodeName(message.to)}</span>
      <p>
        Sent at <span className="mono">{formatMillis(sentAt)} ms</span>,{' '}
        {lost === null ? 'arrives' : lost === 'Cut' ? 'is dropped at the cut link' : 'is lost on the way'} at{' '}
        <span className="mono">{formatMillis(at)} ms</span>, in{' '}
        <span className="mono">
          <Countdown at={at} />
        </span>
      </p>
    </div>
  )
}
