import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { RingLabelGlyph } from '../ring/drawing/RingLabelGlyph.tsx'
import { type Label, layOutLabel } from '../ring/scene/label.ts'
import { listMessageLabels } from '../ring/scene/message-labels.ts'

const FONT_SIZE_PX = 10
const HEARTBEAT: Label = { rows: [[{ kind: 'dot' }]] }

/** Draws the smallest form that a message has on the ring. */
export function MessageIcon({ flight }: { flight: InFlightMessage }) {
  const label = listMessageLabels(flight, { servers: [], facts: [] }).at(-1) ?? HEARTBEAT
  const { width, height } = layOutLabel(label, FONT_SIZE_PX)
  return (
    <svg viewBox={`${width / 2 - 10} ${height / 2 - 10} 20 20`} width="18" height="18" aria-hidden="true">
      <RingLabelGlyph label={label} fontSize={FONT_SIZE_PX} minFontSize={FONT_SIZE_PX} />
    </svg>
  )
}
