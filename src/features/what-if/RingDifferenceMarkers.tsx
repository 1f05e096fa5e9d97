import type { ServerDiffField } from '#analysis/compare/state-diff.ts'
import { describeServerDifferences } from '#content/narration/what-if.ts'
import { t } from '#core/i18n/translate.ts'
import { MessageOutlines } from '#ui/cluster/ring/drawing/Highlights.tsx'
import { SERVER_DISC_RADIUS } from '#ui/cluster/ring/layout/glyph-metrics.ts'
import { formatSvgTransform, type RingLayout } from '#ui/cluster/ring/layout/ring-layout.ts'
import type { RingScene } from '#ui/cluster/ring/scene/shapes.ts'
import { useRunState } from '#ui/hooks/run-context.ts'
import { useRunDifferences } from './hooks.ts'

interface Props {
  readonly scene: RingScene
  readonly side: 0 | 1
}

/** More signs than this would bury the messages, and so many cut links are plain to see without them. */
const MAX_LINK_MARKS = 4

/** Marks the servers and links that differ between the original and what-if runs, and while paused, the messages. */
export function RingDifferenceMarkers({ scene: { layout, messages }, side }: Props) {
  const isPlaying = useRunState(({ playing }) => playing)
  const difference = useRunDifferences(({ now }) => now)
  const links = difference.links.length > MAX_LINK_MARKS ? [] : difference.links
  return (
    <g className="diff-marks">
      {links.map(([from, to]) => (
        <LinkMark key={`${from}-${to}`} from={from} to={to} layout={layout} />
      ))}
      {difference.servers.map((diff) => (
        <ServerMark key={diff.server} id={diff.server} aspects={diff.in} layout={layout} />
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

/** A ≠ sign next to a server, with a tooltip that lists how it differs between the two compared runs. */
function ServerMark({
  id,
  aspects,
  layout,
}: {
  id: number
  aspects: readonly ServerDiffField[]
  layout: RingLayout
}) {
  const position = layout.servers[id - 1]
  if (position === undefined) return null
  return (
    <g transform={formatSvgTransform(position, layout.scale)}>
      <g transform={`translate(${-SERVER_DISC_RADIUS * 0.98} ${-SERVER_DISC_RADIUS * 0.92})`}>
        <NotEqualSign title={describeServerDifferences(aspects)} />
      </g>
    </g>
  )
}

/** How far a network link's ≠ sign is drawn from the icon that marks the link as cut. */
const LINK_MARK_OFFSET_PX = 21

function LinkMark({ from, to, layout }: { from: number; to: number; layout: RingLayout }) {
  const [a, b] = [layout.servers[from - 1], layout.servers[to - 1]]
  if (a === undefined || b === undefined) return null
  const [dx, dy] = [b.x - a.x, b.y - a.y]
  const fraction = 0.5 + LINK_MARK_OFFSET_PX / (Math.hypot(dx, dy) || 1)
  return (
    <g
      transform={formatSvgTransform(
        { x: a.x + dx * fraction, y: a.y + dy * fraction },
        Math.max(0.7, layout.scale),
      )}
    >
      <NotEqualSign title={t(/* id: linkCutInOneRun */ 'This link is cut in only one of the two runs.')} />
    </g>
  )
}

const NotEqualSign = ({ title }: { title: string }) => (
  <g className="diff-badge">
    <title>{title}</title>
    <circle r={11} />
    <path d="M-5-2.5H5M-5 2.5H5M3-6-3 6" />
  </g>
)
