import type { PointerEvent } from 'react'
import type { LogScrollState } from './scroll.ts'

interface ScrollbarProps {
  readonly scroll: LogScrollState
  readonly visibleFraction: number
  /** Track width in CSS pixels. */
  readonly width: number
  /** Fraction of the log that the latest snapshot covers. */
  readonly compacted: number
}

const MIN_THUMB_PX = 28

/**
 * A pointer-only scrollbar that also shows the compacted range. Keyboard users scroll through the grid
 * itself.
 */
export function Scrollbar({ scroll, visibleFraction, width, compacted }: ScrollbarProps) {
  const length = Math.max(MIN_THUMB_PX, Math.round(visibleFraction * width))
  const offset = scroll.maxLeft <= 0 ? 0 : (scroll.left / scroll.maxLeft) * (width - length)
  const onDrag = (event: PointerEvent<HTMLDivElement>) => {
    if (event.buttons !== 1) return
    event.currentTarget.setPointerCapture(event.pointerId)
    const { left, width } = event.currentTarget.getBoundingClientRect()
    const at = ((event.clientX - left) / width - visibleFraction / 2) / Math.max(1e-9, 1 - visibleFraction)
    scroll.scrollTo(Math.max(0, Math.min(1, at)) * scroll.maxLeft)
  }

  return (
    <div className="logs-overview" aria-hidden="true" onPointerDown={onDrag} onPointerMove={onDrag}>
      <span>
        {compacted > 0 && <i style={{ width: `${(100 * compacted).toFixed(2)}%` }} />}
        <b style={{ width: length, marginLeft: offset }} />
      </span>
    </div>
  )
}
