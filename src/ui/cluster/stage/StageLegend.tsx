import { ChevronDown } from 'lucide-react'
import { type CSSProperties, memo, type ReactNode } from 'react'
import { useStore } from 'zustand'
import { clusterLearners } from '#analysis/queries/cluster.ts'
import { unreachable } from '#core/base/assert.ts'
import { msg, t } from '#core/i18n/translate.ts'
import type { Message } from '#core/raft/model/messages.ts'
import { memoizePerRun } from '#engine/client/run/run.ts'
import { createErrorIsolatingStore } from '#engine/client/run/safe-store.ts'
import { getThrottledRunStores } from '#engine/client/run/throttled-stores.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { candidateColor, termColor } from '../../components/format.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { getCandidateIdFromMessage } from './canvas/message-glyphs.ts'
import './legend.css'

function activeExtensions({ settings, servers, upcoming, topology }: Frame): Extension[] {
  const { preVote, snapshotAt, reads, checkQuorum, diskLatency } = settings
  const isTransferring =
    servers.some(({ leaderState }) => leaderState?.transfer != null) ||
    upcoming.some((next) => 'flight' in next && next.flight.message.kind === 'TimeoutNow')
  const shown: Readonly<Record<Extension, boolean>> = {
    preVote,
    snapshot: snapshotAt > 0 || servers.some(({ snapshot }) => snapshot !== null),
    transfer: isTransferring,
    readIndex: settings.followerReads === 'readIndex',
    learner: clusterLearners(servers).length > 0,
    site: topology.sites.length > 0,
    lease: reads === 'lease',
    checkQuorum: checkQuorum || reads === 'lease',
    disk:
      diskLatency > 0 ||
      settings.replyBeforeFsync ||
      servers.some(
        (server) => (server.diskLatency ?? 0) > 0 || server.stalledUntil !== null || server.cache !== null,
      ),
    retained: servers.some(
      ({ snapshot }) => snapshot !== null && snapshot.lastCompactedIndex < snapshot.lastIncludedIndex,
    ),
  }
  return (Object.keys(shown) as Extension[]).filter((mark) => shown[mark])
}

/**
 * Explains the symbols on the stage. It starts collapsed unless it `hasRoom` beside the servers. In
 * presentation mode, it lists only the symbols currently in use.
 */
export const StageLegend = memo(function StageLegend({ hasRoom }: { hasRoom: boolean }) {
  return useUiState(isPresenting) ? <PresentationLegend /> : <FullLegend hasRoom={hasRoom} />
})

function PresentationLegend() {
  const visible = parseVisibleItems(useStore(getVisibleItemsStore(useRun()), (state) => state.keys))
  const style = useTermColorStyle()
  const extensions = useRunState(({ frame }) => (frame === null ? '' : activeExtensions(frame).join())).split(
    ',',
  )
  const marks = Object.entries(EXTENSION_ITEMS).flatMap(([kind, all]) =>
    all.filter(
      ({ name }) =>
        visible.has(name) || (SERVER_STATE_EXTENSIONS.includes(kind) && extensions.includes(kind)),
    ),
  )
  return (
    <div className="legend" style={style}>
      <ul>
        {[...BASIC_ITEMS.filter(({ name }) => visible.has(name)), ...marks].map((item) =>
          renderItem(item, visible.get(item.name)),
        )}
      </ul>
    </div>
  )
}

/** Returns the style that gives the legend's log entries and servers the color of the latest term. */
function useTermColorStyle(): CSSProperties {
  const term = useRunState(({ frame }) =>
    Math.max(1, ...(frame?.servers ?? []).map(({ currentTerm }) => currentTerm)),
  )
  return { '--legend-term': termColor(term) } as CSSProperties
}

/** The Raft extensions whose legend symbols are drawn on servers rather than as messages. */
const SERVER_STATE_EXTENSIONS: readonly string[] = ['learner', 'lease', 'checkQuorum', 'disk', 'retained']

function FullLegend({ hasRoom }: { hasRoom: boolean }) {
  const extensions = useRunState(({ frame }) => (frame === null ? '' : activeExtensions(frame).join()))
  const style = useTermColorStyle()
  return (
    <details className="legend" style={style} open={hasRoom} data-overlay={!hasRoom}>
      <summary>
        {t('Legend')} <ChevronDown size={13} aria-hidden="true" />
      </summary>
      <ul>{BASIC_ITEMS.map((item) => renderItem(item))}</ul>
      {extensions !== '' && (
        <ul className="legend-extensions">
          {extensions
            .split(',')
            .flatMap((kind) => EXTENSION_ITEMS[kind as Extension].map((item) => renderItem(item)))}
        </ul>
      )}
    </details>
  )
}

/** Shown when no particular election is meant. Two colors suggest that each candidate has its own. */
const SAMPLE_CANDIDATES = [1, 2]

const renderItem = ({ name, icon, isPerCandidate }: LegendItem, candidates = SAMPLE_CANDIDATES) => (
  <li key={name}>
    {t(name)}
    <svg width="20" height="16" viewBox="-10 -8 20 16" aria-hidden="true">
      {isPerCandidate
        ? candidates.map((id, i) => (
            <g
              key={id}
              transform={`translate(${candidates.length === 1 ? 0 : 6 * (i / (candidates.length - 1) - 0.5)})`}
              style={{ color: candidateColor(id) }}
            >
              {icon}
            </g>
          ))
        : icon}
    </svg>
  </li>
)

/** How long a message type stays in the legend after its last message is gone, to prevent flicker. */
const LINGER_MS = 2500

/**
 * Returns a store that lists the message types recently in flight, each with its candidate's ID or 0, as a
 * string such as `Heartbeat:0,RequestVote:3`.
 */
const getVisibleItemsStore = memoizePerRun((run) => {
  const { throttled } = getThrottledRunStores(run)
  const store = createErrorIsolatingStore({ keys: '' })
  const seen = new Map<string, number>()
  const update = (): void => {
    const { frame, playing } = throttled.getState()
    const now = performance.now()
    if (!playing) seen.clear()
    for (const { message } of frame?.inFlightMessages ?? [])
      seen.set(`${legendNameOf(message)}:${getCandidateIdFromMessage(message) ?? 0}`, now)
    for (const [key, at] of seen) if (now - at > LINGER_MS) seen.delete(key)
    const keys = [...seen.keys()].sort().join()
    if (keys !== store.getState().keys) store.setState({ keys })
  }
  update()
  throttled.subscribe(update)
  return store
})

/** Maps each legend item's name to the candidates whose messages it stands for. */
function parseVisibleItems(keys: string): Map<string, number[]> {
  const items = new Map<string, number[]>()
  for (const [name = '', id] of keys.split(',').map((key) => key.split(':')))
    items.set(name, [...(items.get(name) ?? []), Number(id)])
  return items
}

function legendNameOf(message: Message): string {
  switch (message.kind) {
    case 'RequestVote':
    case 'PreVote':
    case 'InstallSnapshot':
    case 'TimeoutNow':
    case 'ReadIndex':
      return message.kind
    case 'RequestVoteReply':
      return message.voteGranted ? msg('Votes') : msg('Refused')
    case 'PreVoteReply':
      return message.voteGranted ? msg('Would grant') : msg('Refused')
    case 'AppendEntries':
      return message.entries.length === 0 ? msg('Heartbeat') : 'AppendEntries'
    case 'AppendEntriesReply':
      return message.success ? msg('Accepted') : msg('Refused')
    case 'InstallSnapshotReply':
      return msg('Accepted')
    case 'ReadIndexReply':
      return message.readIndex === null ? msg('Refused') : msg('Accepted')
    case 'ClientRequest':
      return msg('Client')
    case 'ClientReply':
      return message.result === null ? msg('Refused') : msg('Accepted')
    default:
      return unreachable(message)
  }
}

interface LegendItem {
  /** Identifies the item. It stays in English, and is translated when shown. */
  readonly name: string
  readonly icon: ReactNode
  /** Whether the icon is drawn once for each candidate, with `currentColor` set to the candidate's color. */
  readonly isPerCandidate?: true
}

const BASIC_ITEMS: readonly LegendItem[] = [
  {
    name: 'AppendEntries',
    icon: (
      <>
        <rect x="-8" y="-6" width="16" height="12" rx="3.5" className="legend-append" />
        <rect x="-3" y="-3" width="6" height="6" rx="1.5" style={{ fill: 'var(--legend-term)' }} />
      </>
    ),
  },
  { name: msg('Heartbeat'), icon: <circle r="3.8" className="legend-heartbeat" /> },
  {
    name: 'RequestVote',
    icon: <Diamond />,
    isPerCandidate: true,
  },
  {
    name: msg('Accepted'),
    icon: (
      <>
        <circle r="6" style={{ fill: 'var(--msg-accept)' }} />
        <path d="M-2.5.2l1.7 1.8L2.7-2" className="legend-sign" />
      </>
    ),
  },
  {
    name: msg('Refused'),
    icon: (
      <>
        <circle r="6" style={{ fill: 'var(--msg-refuse)' }} />
        <path d="M-2-2l4 4M2-2l-4 4" className="legend-sign" />
      </>
    ),
  },
  { name: msg('Client'), icon: <path d="M-5-5l11 5-11 5z" className="legend-client" /> },
  {
    name: msg('Lost'),
    icon: (
      <path d="M0-3v-4M0 3v4M-3 0h-4M3 0h4M2-2l3-3M-2-2l-3-3M2 2l3 3M-2 2l-3 3" className="legend-lost" />
    ),
  },
  {
    name: msg('Votes'),
    isPerCandidate: true,
    icon: (
      <>
        <circle r="5" fill="currentColor" />
        <path d="M-2.1.2l1.4 1.4L2.2-1.6" className="legend-sign" />
      </>
    ),
  },
]

/** A feature beyond Raft §5 that adds symbols to the stage. */
type Extension =
  | 'preVote'
  | 'snapshot'
  | 'transfer'
  | 'readIndex'
  | 'learner'
  | 'site'
  | 'lease'
  | 'checkQuorum'
  | 'disk'
  | 'retained'

const EXTENSION_ITEMS: Readonly<Record<Extension, readonly LegendItem[]>> = {
  preVote: [
    {
      name: 'PreVote',
      icon: <Diamond dashes="2 2" />,
      isPerCandidate: true,
    },
    {
      name: msg('Would grant'),
      isPerCandidate: true,
      icon: (
        <g fill="none" stroke="currentColor" strokeWidth="1.5">
          <circle r="6" strokeDasharray="2 2" />
          <path d="M-2.5.2l1.7 1.8L2.7-2" />
        </g>
      ),
    },
  ],
  snapshot: [
    {
      name: 'InstallSnapshot',
      icon: (
        <>
          <rect x="-6" y="-7" width="12" height="14" rx="2.5" className="legend-append" />
          <path d="M-3-3h6M-3 0h6M-3 3h6" stroke="var(--legend-term)" strokeWidth="1.6" />
        </>
      ),
    },
  ],
  transfer: [
    {
      name: 'TimeoutNow',
      icon: (
        <path
          d="M-6.5 5.5-7.5-4.5-3-.5 0-6.5 3-.5 7.5-4.5 6.5 5.5z"
          className="legend-vote"
          strokeLinejoin="round"
        />
      ),
    },
  ],
  readIndex: [
    { name: 'ReadIndex', icon: <path d="M-3.5-6h7L7 0 3.5 6h-7L-7 0z" className="legend-client" /> },
  ],
  learner: [
    {
      name: msg('Learner'),
      icon: (
        <rect
          x="-6.5"
          y="-6.5"
          width="13"
          height="13"
          rx="3"
          fill="var(--surface)"
          stroke="var(--edge)"
          strokeWidth="1.5"
        />
      ),
    },
  ],
  site: [
    {
      name: msg('Site'),
      icon: <rect x="-9" y="-6.5" width="18" height="13" rx="3" className="site-outline" />,
    },
  ],
  lease: [
    {
      name: msg('Lease'),
      icon: <TimerIcon disc={3.6} arc={6.2} color="var(--msg-accept)" width={2} />,
    },
  ],
  checkQuorum: [
    {
      name: 'CheckQuorum',
      icon: <TimerIcon disc={7} arc={4.5} color="var(--surface)" width={1.6} />,
    },
  ],
  retained: [
    {
      name: msg('Retained entry'),
      icon: (
        <>
          <rect x="-6" y="-6" width="12" height="12" rx="2" fill="var(--legend-term)" opacity=".5" />
          <path d="M-6-5.5H6M-6-3.5H6" stroke="var(--ink)" />
        </>
      ),
    },
  ],
  disk: [
    {
      name: msg('Disk writes'),
      icon: (
        <g stroke="var(--ink-2)" strokeWidth="2.4" strokeLinecap="round">
          <path d="M-8 0H8" opacity=".25" />
          <path d="M-8 0H2" />
        </g>
      ),
    },
    {
      name: msg('Not on disk'),
      icon: (
        <rect
          x="-5.5"
          y="-5.5"
          width="11"
          height="11"
          rx="2"
          fill="var(--surface)"
          stroke="var(--legend-term)"
          strokeWidth="1.5"
          strokeDasharray="1.6 1.8"
        />
      ),
    },
  ],
}

/** The vote request symbol, dashed for a pre-vote. */
function Diamond({ dashes }: { dashes?: string }) {
  return (
    <rect
      x="-4.5"
      y="-4.5"
      width="9"
      height="9"
      transform="rotate(45)"
      className="legend-vote"
      style={{ stroke: 'currentColor' }}
      strokeDasharray={dashes}
    />
  )
}

interface TimerIconProps {
  /** The radius of the circle that represents the server in the icon. */
  readonly disc: number
  readonly arc: number
  readonly color: string
  readonly width: number
}

function TimerIcon({ disc, arc, color, width }: TimerIconProps) {
  return (
    <>
      <circle r={disc} fill="var(--legend-term)" />
      <path d={`M0-${arc}A${arc} ${arc} 0 1 1-${arc} 0`} fill="none" stroke={color} strokeWidth={width} />
    </>
  )
}
