import { memo } from 'react'
import { describeMessageContents } from '#content/narration/message-contents.ts'
import { formatMessageTitle } from '#content/narration/messages.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { isHeld } from '#core/simulation/cluster/message-progress.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { selectAndOpenSidePanel } from '#services/selection/selection.ts'
import { useRun, useThrottledRunState } from '../../components/hooks/run-context.ts'
import { tRich } from '../../components/rich-message.ts'
import { Countdown } from '../panels/Countdown.tsx'
import { MessageIcon } from './MessageIcon.tsx'
import './inspector.css'
import '../panels/panels.css'

const MAX_LISTED_MESSAGES = 24

/** The debugger's list of in-flight messages, in order of arrival. Clicking one selects it and shows its details. */
export function MessageList() {
  const frame = useThrottledRunState((state) => state.frame)
  if (frame === null) return null
  const listed = frame.inFlightMessages.slice(0, MAX_LISTED_MESSAGES)
  const unlistedCount = frame.inFlightCount - listed.length
  return (
    <div className="panel">
      {listed.length === 0 ? (
        <p className="panel-empty">{t('No messages are in flight. Step forward until one is sent.')}</p>
      ) : (
        <ol className="message-list" aria-label={t('Messages in flight')}>
          {listed.map((flight) => (
            <MessageRow key={flight.serial} flight={flight} />
          ))}
        </ol>
      )}
      {unlistedCount > 0 && (
        <p className="inspector-empty">
          {t('{count, plural, one {# more message is} other {# more messages are}} in flight.', {
            count: unlistedCount,
          })}
        </p>
      )}
    </div>
  )
}

const MessageRow = memo(function MessageRow({ flight }: { flight: InFlightMessage }) {
  const run = useRun()
  const { message, id, endsAt, lossReason } = flight
  return (
    <li>
      <button type="button" onClick={() => selectAndOpenSidePanel(run, { kind: 'message', message: id })}>
        <MessageIcon flight={flight} />
        <span>
          <b>
            {formatNodeName(message.from)} → {formatNodeName(message.to)}
          </b>{' '}
          {formatMessageTitle(message.kind)} <small>{describeMessageContents(message)}</small>
        </span>
        <small>
          {isHeld(flight)
            ? t('held')
            : lossReason === null
              ? tRich('in {duration}', { duration: <Countdown at={endsAt} /> })
              : t('will be lost')}
        </small>
      </button>
    </li>
  )
})
