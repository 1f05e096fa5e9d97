// The selection outlives the delivery, and the user can rewind to before the message was sent, so the panel covers both
// a message that is in flight and one that is not.
//
// Times are in simulated µs.

import { type ReactNode, useState } from 'react'
import { describeFact } from '#content/narration/facts/describe-fact.ts'
import { describeMessageContents } from '#content/narration/message-contents.ts'
import { formatMessageTitle } from '#content/narration/messages.ts'
import { formatSentenceParts } from '#content/narration/sentence.ts'
import { formatNodeName, type NodeId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { isHeld } from '#core/simulation/cluster/message-progress.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { MessageRecord } from '#core/simulation/history/records.ts'
import { isSameMessageId, type MessageId } from '#core/simulation/model/script.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { pausePlayback, seekToEvent, seekToTime } from '#services/actions/playback.ts'
import { setSelection } from '#services/selection/selection.ts'
import { selectSidePanelTab } from '#services/ui-state/ui-store.ts'
import { Button } from '../../components/Button.tsx'
import { formatMillisWithoutUnit } from '../../components/format.ts'
import { useRun, useThrottledRunState } from '../../components/hooks/run-context.ts'
import { tRich } from '../../components/rich-message.ts'
import { listUndelivered } from '../../components/selectors/messages.ts'
import { listFeatureMessageActions } from '../../controls/actions/target-actions.ts'
import { EditableArrival } from '../../controls/editing/EditableArrival.tsx'
import { findVoteRefusal } from '../../pictures/ring/scene/recent-facts.ts'
import { Countdown } from '../panels/Countdown.tsx'
import { PanelNotice } from '../panels/panel-parts.tsx'
import { MessageContents } from './MessageContents.tsx'
import { MessageIcon } from './MessageIcon.tsx'
import { MessageList } from './MessageList.tsx'
import './inspector.css'
import '../panels/panels.css'

/** Side panel with the selected message's times and fields. Without a selection, it lists the in-flight messages. */
export function MessagePanel() {
  const run = useRun()
  const frame = useThrottledRunState((state) => state.frame)
  const selectedId = useThrottledRunState((state) =>
    state.selection?.kind === 'message' ? state.selection.message : null,
  )
  // A message disappears from the frame when it is delivered, so remember it in order to keep showing its contents.
  const [remembered, setRemembered] = useState<InFlightMessage | null>(null)
  const showList = () => {
    setSelection(run, null)
    selectSidePanelTab('messages')
  }
  if (frame === null) return null
  if (selectedId === null) return <MessageList />
  const flight = listUndelivered(frame).find((other) => isSameMessageId(other.id, selectedId)) ?? null
  if (flight !== null && flight !== remembered) setRemembered(flight)
  const isSelectedRemembered = remembered !== null && isSameMessageId(remembered.id, selectedId)
  const lastKnown = isSelectedRemembered ? remembered : null
  const countAfterSend = flight === null ? null : countEventsThroughSend(flight.sentIn)
  return (
    <div className="panel">
      {flight === null ? (
        <NotInFlightDetails id={selectedId} lastKnown={lastKnown} />
      ) : (
        <InFlightDetails flight={flight} frame={frame} />
      )}
      <div className="inspector-actions">
        {countAfterSend !== null && (
          <button type="button" className="text-button" onClick={() => seekToEvent(run, countAfterSend)}>
            {t('Go to the moment it was sent')}
          </button>
        )}
        <button type="button" className="text-button" onClick={showList}>
          {t('Choose another message')}
        </button>
      </div>
    </div>
  )
}

/**
 * Returns how many events have happened once a message is sent, or `null` if no event sent it.
 * @param sendEvent The zero-based index of the event that sent the message. It is negative if none did.
 */
const countEventsThroughSend = (sendEvent: number): number | null => (sendEvent >= 0 ? sendEvent + 1 : null)

/** Shows a message that is on its way, or that has arrived at a paused server and is queued there. */
function InFlightDetails({ flight, frame }: { flight: InFlightMessage; frame: Frame }) {
  const { message } = flight
  const isQueued = frame.servers.some(({ waiting }) => waiting.includes(flight))
  return (
    <>
      <Title flight={flight} />
      <RefusalReason flight={flight} />
      {isQueued ? (
        <p>
          {t('The message has arrived and is queued until {server} resumes.', {
            server: formatNodeName(message.to),
          })}
        </p>
      ) : (
        <>
          <p className="message-schedule">{describeSchedule(flight)}</p>
          <FeatureButtons flight={flight} frame={frame} />
        </>
      )}
      <MessageContents flight={flight} isEditable={!isQueued} />
    </>
  )
}

/** Buttons for the message actions that optional features add. Those without an icon are in the action bar instead. */
function FeatureButtons({ flight, frame }: { flight: InFlightMessage; frame: Frame }) {
  const run = useRun()
  return (
    <span className="button-row">
      {listFeatureMessageActions(run, frame, flight).map(
        ({ label, Icon, disabledReason, onSelect }) =>
          Icon && (
            <Button key={label} small disabledReason={disabledReason} onClick={onSelect}>
              <Icon />
              {label}
            </Button>
          ),
      )}
    </span>
  )
}

/** For a reply that refuses a vote, says why. The reply does not carry the reason, so the run's records supply it. */
function RefusalReason({ flight }: { flight: InFlightMessage }) {
  const refusal = findVoteRefusal(useRun().records.facts, flight)
  return refusal && <p>{formatSentenceParts(describeFact(refusal).parts)}</p>
}

function Title({ flight }: { flight: InFlightMessage }) {
  const { message, id } = flight
  return (
    <header className="panel-title">
      <MessageIcon flight={flight} />
      <b>{formatMessageTitle(message.kind)}</b>
      <span className="mono">
        {formatNodeName(message.from)} → {formatNodeName(message.to)}
      </span>
      <span>{describeMessageContents(message)}</span>
      {id.copy > 0 && <span className="chip">{t('copy {copy}', { copy: id.copy })}</span>}
    </header>
  )
}

/**
 * Says when a message was, or will be, sent and what became of it.
 * @param lastKnown The message as this panel last saw it in flight, or `null` if it never did.
 */
function NotInFlightDetails({ id, lastKnown }: { id: MessageId; lastKnown: InFlightMessage | null }) {
  const run = useRun()
  const record = run.records.messages.findLast((sent) => isSameMessageId(sent, id))
  const now = useThrottledRunState((state) => state.frame?.time ?? 0)
  return (
    <>
      {lastKnown === null ? (
        <p className="panel-title">{formatEndpoints(id)}</p>
      ) : (
        <Title flight={lastKnown} />
      )}
      <PanelNotice
        title={t('This message is not in flight.')}
        note={
          record === undefined ? t('It has not been sent in this run yet.') : describeDelivery(record, now)
        }
      >
        {record !== undefined && <SeekButtons record={record} />}
      </PanelNotice>
      {lastKnown !== null && <MessageContents flight={lastKnown} isEditable={false} />}
    </>
  )
}

function describeDelivery(record: MessageRecord, now: number): string {
  const { sentAt, endsAt, lossReason, to } = record
  const [sent, end] = [formatTime(sentAt), formatTime(endsAt)]
  if (now < sentAt) return t('It will be sent at {sent}.', { sent })
  if (isHeld(record)) return t('Sent at {sent}; held until delivered', { sent })
  if (lossReason) return t('It was sent at {sent} and lost at {end}.', { sent, end })
  return t('It was sent at {sent} and reached {recipient} at {end}.', {
    sent,
    end,
    recipient: formatNodeName(to),
  })
}

const formatTime = (micros: number): string => `${formatMillisWithoutUnit(micros)} ms`

/** Buttons that seek to the sending of a message, if an event sent it, and to its arrival or loss. */
function SeekButtons({ record }: { record: MessageRecord }) {
  const run = useRun()
  const countAfterSend = countEventsThroughSend(record.event)
  const seekToDelivery = () => {
    pausePlayback(run)
    seekToTime(run, record.endsAt)
  }
  return (
    <span className="button-row">
      {countAfterSend !== null && (
        <Button small onClick={() => seekToEvent(run, countAfterSend)}>
          {t('Go to the moment it was sent')}
        </Button>
      )}
      {!isHeld(record) && (
        <Button small onClick={seekToDelivery}>
          {record.lossReason ? t('Go to the moment it was lost') : t('Go to the moment it arrived')}
        </Button>
      )}
    </span>
  )
}

const formatEndpoints = ({ from, to }: MessageId): string =>
  t('Message {from} → {to}', { from: formatNodeName(from as NodeId), to: formatNodeName(to as NodeId) })

/** Says when a message was sent, and when it will arrive or be lost. Only a time of arrival is editable. */
function describeSchedule(flight: InFlightMessage): ReactNode {
  const { sentAt, endsAt, lossReason } = flight
  const willArrive = lossReason === null
  const mono = (content: ReactNode) => <span className="mono">{content}</span>
  if (isHeld(flight)) return tRich('Sent at {sent}; held until delivered', { sent: mono(formatTime(sentAt)) })
  const times = {
    sent: mono(formatTime(sentAt)),
    end: mono(
      willArrive ? (
        <EditableArrival flight={flight}>{formatTime(endsAt)}</EditableArrival>
      ) : (
        formatTime(endsAt)
      ),
    ),
    remaining: mono(<Countdown at={endsAt} />),
  }
  if (willArrive) return tRich('Sent at {sent}; arrives at {end} (in {remaining})', times)
  return lossReason === 'Cut'
    ? tRich('Sent at {sent}; will be dropped by the cut link at {end} (in {remaining})', times)
    : tRich('Sent at {sent}; will be lost in transit at {end} (in {remaining})', times)
}
