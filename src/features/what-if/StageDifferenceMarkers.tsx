import type { ClusterStateDiff, ServerDiffField } from '#analysis/compare/state-diff.ts'
import { describeServerDifferences } from '#content/narration/what-if.ts'
import { t } from '#core/i18n/translate.ts'
import { isSameMessageId } from '#ui/cluster/selectors/messages.ts'
import { messageProgressFraction } from '#ui/cluster/stage/canvas/message-glyphs.ts'
import { getCutLinkMarkPosition } from '#ui/cluster/stage/layout/cut-marks.ts'
import { SERVER_DISC_RADIUS } from '#ui/cluster/stage/layout/glyph-metrics.ts'
import {
  formatSvgTransform,
  pointOnMessagePath,
  type StageLayout,
} from '#ui/cluster/stage/layout/stage-layout.ts'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import { useRunDifferences } from './hooks.ts'

interface Props {
  readonly layout: StageLayout
  readonly side: 0 | 1
}

/** Marks the servers, log entries, messages and links that differ between the original and what-if runs. */
export function StageDifferenceMarkers({ layout, side }: Props) {
  const difference = useRunDifferences(({ now }) => now)
  return (
    <g className="diff-marks">
      {difference.links.map(([from, to]) => (
        <LinkMark key={`${from}-${to}`} from={from} to={to} layout={layout} />
      ))}
      {difference.servers.map((diff) => (
        <ServerMark key={diff.server} id={diff.server} aspects={diff.in} layout={layout} />
      ))}
      <EntryMarks layout={layout} entries={difference.entries} />
      <MessageMarks layout={layout} names={difference.messages[side]} />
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
  layout: StageLayout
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

function LinkMark({ from, to, layout }: { from: number; to: number; layout: StageLayout }) {
  const [a, b] = [layout.servers[from - 1], layout.servers[to - 1]]
  if (a === undefined || b === undefined) return null
  const [dx, dy] = [b.x - a.x, b.y - a.y]
  const fraction = getCutLinkMarkPosition(layout, from, to) + LINK_MARK_OFFSET_PX / (Math.hypot(dx, dy) || 1)
  return (
    <g
      transform={formatSvgTransform(
        { x: a.x + dx * fraction, y: a.y + dy * fraction },
        Math.max(0.7, layout.scale),
      )}
    >
      <NotEqualSign title={t('This link is cut in only one of the two runs.')} />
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

/** Underlines the log entries that differ between the two compared runs. */
function EntryMarks({ layout, entries }: { layout: StageLayout; entries: ClusterStateDiff['entries'] }) {
  const servers = useRunState(({ frame }) => frame?.servers)
  return servers?.map(({ id, tail, lastIndex, snapshot }) => {
    const position = layout.servers[id - 1]
    const shown = Math.min(tail.length, layout.tail - (snapshot === null ? 0 : 1))
    const first = lastIndex - shown + 1
    const cells = entries.filter(({ server, index }) => server === id && index >= first && index <= lastIndex)
    if (position === undefined || snapshot !== null || cells.length === 0) return null
    return (
      <g key={id} transform={formatSvgTransform(position, layout.scale)}>
        {cells.map(({ index }) => (
          <path
            key={index}
            className="diff-entry"
            d={`M${-shown * 6.5 + (index - first) * 13 + 1.5} ${SERVER_DISC_RADIUS + 27}h10`}
          />
        ))}
      </g>
    )
  })
}

/**
 * While playback is paused, circles the messages that are in flight in this compared run but not the other.
 */
function MessageMarks({ layout, names }: { layout: StageLayout; names: ClusterStateDiff['messages'][0] }) {
  const run = useRun()
  const flights = useRunState(({ frame, playing }) => (playing ? null : frame?.inFlightMessages))
  return flights
    ?.filter((inFlight) => names.some((name) => isSameMessageId(name, inFlight.name)))
    .map((inFlight) => {
      const { from, to } = inFlight.message
      const { x, y } = pointOnMessagePath(layout, from, to, messageProgressFraction(inFlight, run.player.now))
      return (
        <circle
          key={inFlight.serial}
          className="message-highlight"
          cx={x}
          cy={y}
          r={13 * Math.max(0.8, layout.scale)}
        />
      )
    })
}
