import type { ReactNode } from 'react'
import { candidateColor } from '../../components/format.ts'

export interface LegendItem {
  readonly name: string
  readonly icon: ReactNode
}

export const BASIC_ITEMS: readonly LegendItem[] = [
  {
    name: 'AppendEntries',
    icon: (
      <>
        <rect x="-8" y="-6" width="16" height="12" rx="3.5" className="legend-append" />
        <rect x="-3" y="-3" width="6" height="6" rx="1.5" style={{ fill: 'var(--term-4)' }} />
      </>
    ),
  },
  { name: 'Heartbeat', icon: <circle r="3.8" className="legend-heartbeat" /> },
  {
    name: 'RequestVote',
    icon: <Diamond />,
  },
  {
    name: 'Accepted',
    icon: (
      <>
        <circle r="6" style={{ fill: 'var(--msg-accept)' }} />
        <path d="M-2.5.2l1.7 1.8L2.7-2" className="legend-sign" />
      </>
    ),
  },
  {
    name: 'Refused',
    icon: (
      <>
        <circle r="6" style={{ fill: 'var(--msg-refuse)' }} />
        <path d="M-2-2l4 4M2-2l-4 4" className="legend-sign" />
      </>
    ),
  },
  { name: 'Client', icon: <path d="M-5-5l11 5-11 5z" className="legend-client" /> },
  {
    name: 'Lost',
    icon: (
      <path d="M0-3v-4M0 3v4M-3 0h-4M3 0h4M2-2l3-3M-2-2l-3-3M2 2l3 3M-2 2l-3 3" className="legend-lost" />
    ),
  },
  {
    name: 'Votes',
    icon: (
      <>
        <circle cx="4.5" r="5" style={{ fill: candidateColor(2) }} />
        <path d="M2.4.2l1.4 1.4L6.7-1.6" className="legend-sign" />
        <circle cx="-4.5" r="5" style={{ fill: candidateColor(1) }} />
        <path d="M-6.6.2l1.4 1.4L-2.3-1.6" className="legend-sign" />
      </>
    ),
  },
]

/** A feature beyond Raft §5 that adds symbols to the stage. */
export type Extension = 'preVote' | 'snapshot' | 'transfer' | 'lease' | 'checkQuorum' | 'disk'

export const EXTENSION_ITEMS: Readonly<Record<Extension, readonly LegendItem[]>> = {
  preVote: [
    {
      name: 'PreVote',
      icon: <Diamond dashes="2 2" />,
    },
    {
      name: 'Would grant',
      icon: (
        <g fill="none" stroke="var(--msg-accept)" strokeWidth="1.5">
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
          <path d="M-3-3h6M-3 0h6M-3 3h6" stroke="var(--term-4)" strokeWidth="1.6" />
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
  lease: [
    {
      name: 'Lease',
      icon: <TimerIcon disc={3.6} arc={6.2} color="var(--msg-accept)" width={2} />,
    },
  ],
  checkQuorum: [
    {
      name: 'CheckQuorum',
      icon: <TimerIcon disc={7} arc={4.5} color="var(--surface)" width={1.6} />,
    },
  ],
  disk: [
    {
      name: 'Disk writes',
      icon: (
        <g stroke="var(--ink-2)" strokeWidth="2.4" strokeLinecap="round">
          <path d="M-8 0H8" opacity=".25" />
          <path d="M-8 0H2" />
        </g>
      ),
    },
    {
      name: 'Not on disk',
      icon: (
        <rect
          x="-5.5"
          y="-5.5"
          width="11"
          height="11"
          rx="2"
          fill="var(--surface)"
          stroke="var(--term-4)"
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
      strokeDasharray={dashes}
    />
  )
}

interface TimerIconProps {
  /** The radius of the leader's disc. `arc` is the radius of the timer arc. */
  readonly disc: number
  readonly arc: number
  readonly color: string
  readonly width: number
}

function TimerIcon({ disc, arc, color, width }: TimerIconProps) {
  return (
    <>
      <circle r={disc} fill="var(--term-4)" />
      <path d={`M0-${arc}A${arc} ${arc} 0 1 1-${arc} 0`} fill="none" stroke={color} strokeWidth={width} />
    </>
  )
}
