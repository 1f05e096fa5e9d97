import { isSameMessageId, type MessageId } from '#core/simulation/model/script.ts'
import type { ServerPair } from '#engine/client/run/state.ts'
import { getLinkCut } from '#services/actions/cluster.ts'
import { useRunState } from '../../../hooks/run-context.ts'
import { distanceBetween, inflate, lerpPoint } from '../../scene/geometry.ts'
import type { RingLayout } from '../layout/ring-layout.ts'
import type { SceneMessage } from '../scene/messages.ts'

interface Props {
  readonly layout: RingLayout
  readonly link: ServerPair
  /** `step` is a highlight in a step. */
  readonly kind: 'step' | 'selected' | 'hovered'
}

/** Emphasizes the link between two servers, with dashes if it is cut. Draws nothing if either server is not on the ring. */
export function LinkHighlight({ layout, link, kind }: Props) {
  const isCut = useRunState(({ frame }) => getLinkCut(frame?.cuts ?? [], link) !== 'none')
  const [a, b] = link.map((id) => layout.servers[id - 1])
  if (a === undefined || b === undefined) return null
  const trim = (layout.radius + 4) / (distanceBetween(a, b) || 1)
  const [start, end] = [lerpPoint(a, b, trim), lerpPoint(a, b, 1 - trim)]
  return (
    <line
      className={kind === 'step' ? 'link-highlight' : `link-${kind}`}
      data-cut={isCut || undefined}
      x1={start.x}
      y1={start.y}
      x2={end.x}
      y2={end.y}
    />
  )
}

interface OutlinesProps {
  readonly messages: readonly SceneMessage[]
  readonly names: readonly MessageId[]
  readonly className: 'message-highlight' | 'message-selected'
}

/** Outlines the messages with the given names. */
export function MessageOutlines({ messages, names, className }: OutlinesProps) {
  return messages
    .filter(({ flight }) => names.some((name) => isSameMessageId(name, flight.name)))
    .map(({ flight, box, isShape }) => {
      const outline = inflate(box, isShape ? 5 : 3)
      const rx = Math.min(14, outline.height / 2)
      return <rect key={flight.serial} className={className} {...outline} rx={rx} />
    })
}
