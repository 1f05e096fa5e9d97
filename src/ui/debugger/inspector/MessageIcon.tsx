import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { RingLabelGlyph } from '../../pictures/ring/drawing/RingLabelGlyph.tsx'
import { type Label, layOutLabel } from '../../pictures/ring/scene/label.ts'
import { listMessageLabels } from '../../pictures/ring/scene/message-labels.ts'

const FONT_SIZE_PX = 10
/** The side of the square that is cut out around the label's center, in the label's own pixels. */
const VIEW_BOX_SIZE = 20
/** Routine heartbeats and their replies have no labels, and are drawn as a dot. */
const HEARTBEAT: Label = { rows: [[{ kind: 'dot' }]] }

/** A small icon for a message in a list or heading. It is the plainest shape that the ring uses for it. */
export function MessageIcon({ flight }: { flight: InFlightMessage }) {
  // The labels are ordered from the most detailed to the plainest.
  const label = listMessageLabels(flight, { servers: [], facts: [] }).at(-1) ?? HEARTBEAT
  const { width, height } = layOutLabel(label, FONT_SIZE_PX)
  const left = width / 2 - VIEW_BOX_SIZE / 2
  const top = height / 2 - VIEW_BOX_SIZE / 2
  return (
    <svg
      viewBox={`${left} ${top} ${VIEW_BOX_SIZE} ${VIEW_BOX_SIZE}`}
      width="18"
      height="18"
      aria-hidden="true"
    >
      <RingLabelGlyph label={label} fontSize={FONT_SIZE_PX} minFontSize={FONT_SIZE_PX} />
    </svg>
  )
}
