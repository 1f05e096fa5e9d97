import { isSameMessageId, type MessageId } from '#core/simulation/model/script.ts'
import type { LinkOrWall } from '#engine/client/run/state.ts'
import { getLinkCut } from '#services/actions/cluster.ts'
import { useRunState } from '../../../components/hooks/run-context.ts'
import { distanceBetween, inflate, lerpPoint } from '../../common/geometry.ts'
import type { RingLayout } from '../layout/ring-layout.ts'
import type { SceneMessage } from '../scene/messages.ts'
import { formatWalls } from './LinkGlyphs.tsx'
import './highlights.css'

/** The gap between a highlighted link and the disc of the server at each end. */
const LINK_GAP_PX = 4
/** The gap between a message and its outline. `shape` is for a message reduced to a dot or a bare symbol. */
const OUTLINE_GAP_PX = { shape: 5, label: 3 } as const
const MAX_CORNER_RADIUS_PX = 14

interface Props {
  readonly layout: RingLayout
  readonly link: LinkOrWall
  /** Why the link is emphasized. `step` means that a step or the current event points it out. */
  readonly kind: 'step' | 'selected' | 'hovered'
}

/** Emphasizes the wall, or a link, with dashes if it is cut. Draws nothing if either server does not exist. */
export function LinkHighlight({ layout, link, kind }: Props) {
  const isCut = useRunState(({ frame }) => link !== 'wall' && getLinkCut(frame?.cuts ?? [], link) !== 'none')
  if (link === 'wall')
    return <path className={`link-${kind}`} data-wall fontSize={layout.fontSize} d={formatWalls(layout)} />
  const [from, to] = link.map((id) => layout.servers[id - 1])
  if (from === undefined || to === undefined) return null
  const trimmedShare = (layout.radius + LINK_GAP_PX) / (distanceBetween(from, to) || 1)
  const start = lerpPoint(from, to, trimmedShare)
  const end = lerpPoint(from, to, 1 - trimmedShare)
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

/** Outlines those of `messages` whose ID is among `names`. */
export function MessageOutlines({ messages, names, className }: OutlinesProps) {
  return messages
    .filter(({ flight }) => names.some((name) => isSameMessageId(name, flight.id)))
    .map(({ flight, box, mayBeCovered }) => {
      const outline = inflate(box, mayBeCovered ? OUTLINE_GAP_PX.shape : OUTLINE_GAP_PX.label)
      const rx = Math.min(MAX_CORNER_RADIUS_PX, outline.height / 2)
      return <rect key={flight.serial} className={className} {...outline} rx={rx} />
    })
}
