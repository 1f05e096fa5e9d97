import type { LucideIcon } from 'lucide-react'
import {
  HardDrive,
  HeartPulse,
  Hourglass,
  Layers,
  RotateCw,
  ScrollText,
  Send,
  Timer,
  Users,
} from 'lucide-react'
import { memo, type ReactNode } from 'react'
import { describeHaltReason } from '#content/narration/safety/status.ts'
import { emphasizeLeadingName } from '#content/narration/sentence.ts'
import { describeUpcomingEvent } from '#content/narration/upcoming.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { Intervention, ScriptItem } from '#core/simulation/model/script.ts'
import type { UpcomingSimulationEvent } from '#engine/protocol/protocol.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { seekToEvent } from '#services/actions/playback.ts'
import { selectAndOpenSidePanel } from '#services/selection/selection.ts'
import { Button } from '../../components/Button.tsx'
import { NarrationSentenceText } from '../../components/rich-text.tsx'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'
import { MessageActions } from '../actions/MessageActions.tsx'
import { DueIn } from '../panels/Countdown.tsx'
import { PanelNotice } from '../panels/panel-parts.tsx'
import { isMessageSelected } from '../selectors/messages.ts'
import { MessageIcon } from './MessageIcon.tsx'
import { getUpcomingEventInfo, isSameUpcomingEvent, upcomingEventKey } from './upcoming-events.ts'
import './upcoming.css'

/** Side panel that lists the scheduled deliveries, timers and interventions, with actions to change them. */
export function UpcomingEventsPanel() {
  const upcoming = useThrottledRunState((state) => state.frame?.upcoming ?? NO_EVENTS)
  const script = useThrottledRunState((state) => state.scenario.script)
  const selection = useThrottledRunState((state) => state.selection)
  if (upcoming.length === 0) return <EmptyState />
  return (
    <>
      <ol className="upcoming-list" aria-label={t('Upcoming events')}>
        {upcoming.map((next) => {
          const selected = 'flight' in next && isMessageSelected(selection, next.flight.name)
          return (
            <UpcomingEventRow key={upcomingEventKey(next)} next={next} script={script} selected={selected} />
          )
        })}
      </ol>
      <OverflowNote />
    </>
  )
}

/** Shows the total number of in-flight messages if there are too many to draw. */
function OverflowNote() {
  const all = useThrottledRunState((state) => state.frame?.inFlightCount ?? 0)
  const drawn = useThrottledRunState((state) => state.frame?.inFlightMessages.length ?? 0)
  if (all === drawn) return null
  return (
    <p className="upcoming-overflow">
      {t('{count, number} messages are in flight. Only the first {drawn} to arrive are drawn.', {
        count: all,
        drawn,
      })}
    </p>
  )
}

const NO_EVENTS: readonly UpcomingSimulationEvent[] = []

function EmptyState() {
  const run = useRun()
  const end = useThrottledRunState((state) => state.frame?.end ?? null)
  const broken = useThrottledRunState((state) => state.frame?.safety.brokenAssumption)
  return (
    <div className="panel">
      {end === null ? (
        <PanelNotice
          title={t('Nothing is scheduled.')}
          note={t(
            'No messages are in flight and no timers are running. Restart or resume a server, or send a command.',
          )}
        />
      ) : (
        <PanelNotice title={t('The run ends here.')} note={describeHaltReason(end.fact, broken)}>
          <Button small onClick={() => seekToEvent(run, end.event)}>
            {t('Rewind one event')}
          </Button>
        </PanelNotice>
      )}
    </div>
  )
}

interface Props {
  readonly next: UpcomingSimulationEvent
  readonly script: readonly ScriptItem[]
  readonly selected: boolean
}

/** A list row for a scheduled event, with a countdown, a description and actions. */
export const UpcomingEventRow = memo(function UpcomingEventRow({ next, script, selected }: Props) {
  const run = useRun()
  const resolved = getUpcomingEventInfo(next, script)
  if (resolved === null) return null
  const description = <NarrationSentenceText parts={emphasizeLeadingName(describeUpcomingEvent(resolved))} />
  const flight = 'flight' in next ? next.flight : null
  return (
    <li className="upcoming-row" data-kind={next.kind} aria-current={selected ? 'true' : undefined}>
      <span className="upcoming-time">
        <DueIn at={next.at} />
      </span>
      <span className="upcoming-icon">{iconOf(next)}</span>
      {flight === null ? (
        <span className="upcoming-text">{description}</span>
      ) : (
        <button
          type="button"
          className="upcoming-text"
          title={t('Select this message')}
          onClick={() => selectAndOpenSidePanel(run, { kind: 'message', message: flight.name })}
        >
          {description}
        </button>
      )}
      {flight === null ? <NowButton next={next} /> : <MessageActions message={flight.name} />}
    </li>
  )
}, arePropsEqual)

/** Whether two upcoming event rows render the same. Compares by value, as each frame has new objects. */
function arePropsEqual(a: Props, b: Props): boolean {
  return a.selected === b.selected && a.script === b.script && isSameUpcomingEvent(a.next, b.next)
}

function NowButton({ next }: { next: UpcomingSimulationEvent }) {
  const run = useRun()
  const intervention = triggerIntervention(next)
  if (intervention === null) return null
  return (
    <span className="upcoming-actions">
      <Button
        small
        variant="quiet"
        title={t('Trigger it now')}
        onClick={() => addIntervention(run, intervention)}
      >
        {tInContext('button', 'Now')}
      </Button>
    </span>
  )
}

/** Returns the intervention that fires a timer immediately, or `null` if there is none. */
function triggerIntervention(next: UpcomingSimulationEvent): Intervention | null {
  switch (next.kind) {
    case 'Election':
      return { kind: 'TimeOut', server: next.server }
    case 'Heartbeat':
      return { kind: 'Heartbeat', server: next.server }
    case 'Retry':
      return { kind: 'Retry', server: next.server, peer: next.peer }
    case 'ClientWait':
      return { kind: 'ClientTimeOut', client: next.client, serial: next.operation.serial }
    default:
      return null
  }
}

const TIMER_ICONS: Readonly<
  Record<Exclude<UpcomingSimulationEvent['kind'], 'Arrival' | 'Loss'>, LucideIcon>
> = {
  Election: Timer,
  Heartbeat: HeartPulse,
  Retry: RotateCw,
  Written: HardDrive,
  DiskRecovery: HardDrive,
  Snapshot: Layers,
  QuorumCheck: Users,
  Batch: Send,
  TransferEnd: Hourglass,
  CatchUpEnd: Hourglass,
  ClientWait: Hourglass,
  ClientCommand: Send,
  Act: ScrollText,
}

function iconOf(next: UpcomingSimulationEvent): ReactNode {
  if ('flight' in next) return <MessageIcon flight={next.flight} />
  const Icon = TIMER_ICONS[next.kind]
  return <Icon aria-hidden="true" />
}
