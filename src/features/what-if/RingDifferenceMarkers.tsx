import type { ClusterStateDiff } from '#analysis/compare/state-diff.ts'
import { useRunState } from '#ui/components/hooks/run-context.ts'
import { MessageOutlines } from '#ui/pictures/ring/drawing/Highlights.tsx'
import { SERVER_DISC_RADIUS } from '#ui/pictures/ring/layout/glyph-metrics.ts'
import { formatSvgTransform, type RingLayout } from '#ui/pictures/ring/layout/ring-layout.ts'
import type { RingScene } from '#ui/pictures/ring/scene/shapes.ts'
import { type ComparisonClaim, formatComparisonClaims } from './claims/sentences.ts'
import { useRunDifferences } from './hooks.ts'
import './what-if.css'
import '#ui/pictures/ring/drawing/highlights.css'

interface Props {
  /** The shapes that the ring currently draws. */
  readonly scene: RingScene
  /** 0 for the original run, 1 for the what-if run. */
  readonly side: 0 | 1
}

/** If more links than this differ, none is marked. The signs would cover the messages, and the cuts are obvious. */
const MAX_LINK_MARKS = 4

/** Marks the servers and links that differ between the original and what-if runs, and while paused, the messages. */
export function RingDifferenceMarkers({ scene: { layout, messages }, side }: Props) {
  const isPlaying = useRunState(({ playing }) => playing)
  const difference = useRunDifferences(({ stateDiff }) => stateDiff)
  const links = difference.links.length > MAX_LINK_MARKS ? [] : difference.links
  return (
    <g className="diff-marks">
      {links.map((link) => (
        <LinkMark key={String(link)} link={link} layout={layout} />
      ))}
      {difference.servers.map((diff) => (
        <ServerMark key={diff.server} diff={diff} layout={layout} />
      ))}
      {!isPlaying && (
        <MessageOutlines
          messages={messages}
          names={difference.messages[side]}
          className="message-highlight"
        />
      )}
    </g>
  )
}

/** Places a server's ≠ sign at the upper left of its disc. */
const SERVER_MARK_OFFSET = { x: -SERVER_DISC_RADIUS * 0.98, y: -SERVER_DISC_RADIUS * 0.92 }

/** A ≠ sign next to a server, with a tooltip that lists how it differs between the two compared runs. */
function ServerMark({ diff, layout }: { diff: ClusterStateDiff['servers'][number]; layout: RingLayout }) {
  const position = layout.servers[diff.server - 1]
  if (position === undefined) return null
  return (
    <g transform={formatSvgTransform(position, layout.scale)}>
      <g transform={`translate(${SERVER_MARK_OFFSET.x} ${SERVER_MARK_OFFSET.y})`}>
        <NotEqualSign claim={{ id: 'serverDiffers', ...diff }} />
      </g>
    </g>
  )
}

/** How far a network link's ≠ sign is drawn from the icon that marks the link as cut. */
const LINK_MARK_OFFSET_PX = 21
/** A link's ≠ sign shrinks with the ring, but not below this scale. */
const MIN_LINK_MARK_SCALE = 0.7

/** A ≠ sign on the link between two servers, a little past its midpoint. */
function LinkMark({ link, layout }: { link: ClusterStateDiff['links'][number]; layout: RingLayout }) {
  const [from, to] = link
  const start = layout.servers[from - 1]
  const end = layout.servers[to - 1]
  if (start === undefined || end === undefined) return null
  const dx = end.x - start.x
  const dy = end.y - start.y
  // Avoid dividing by zero if the two servers coincide.
  const length = Math.hypot(dx, dy) || 1
  const fraction = 0.5 + LINK_MARK_OFFSET_PX / length
  const position = { x: start.x + dx * fraction, y: start.y + dy * fraction }
  return (
    <g transform={formatSvgTransform(position, Math.max(MIN_LINK_MARK_SCALE, layout.scale))}>
      <NotEqualSign claim={{ id: 'linkDiffers', link }} />
    </g>
  )
}

const NotEqualSign = ({ claim }: { claim: ComparisonClaim }) => (
  <g className="diff-badge">
    <title>{formatComparisonClaims(claim)}</title>
    <circle r={11} />
    <path d="M-5-2.5H5M-5 2.5H5M3-6-3 6" />
  </g>
)
