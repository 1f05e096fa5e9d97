import type { PointerEvent } from 'react'
import type { Scroll } from './scroll.ts'

interface Props {
  readonly scroll: Scroll
  /** The part of the log that is in view. */
  readonly share: number
  /** The strip's, in CSS pixels. */
  readonly width: number
  /** The part of the log that is behind the latest snapshot. */
  readonly compacted: number
}

const SHORTEST_THUMB = 28

/** A slim strip that stands for the whole log; a click or drag on it goes there. The grid itself takes the keys. */
export function Overview({ scroll, share, width, compacted }: Props) {
  const length = Math.max(SHORTEST_THUMB, Math.round(share * width))
  const offset = scroll.furthest <= 0 ? 0 : (scroll.left / scroll.furthest) * (width - length)
  const pull = (event: PointerEvent<HTMLDivElement>) => {
    if (event.buttons !== 1) return
    event.currentTarget.setPointerCapture(event.pointerId)
    const { left, width } = event.currentTarget.getBoundingClientRect()
    const at = ((event.clientX - left) / width - share / 2) / Math.max(1e-9, 1 - share)
    scroll.to(Math.max(0, Math.min(1, at)) * scroll.furthest)
  }

  return (
    <div className="logs-overview" aria-hidden="true" onPointerDown={pull} onPointerMove={pull}>
      <span>
        {compacted > 0 && <i style={{ width: `${(100 * compacted).toFixed(2)}%` }} />}
        <b style={{ width: length, marginLeft: offset }} />
      </span>
    </div>
  )
}
