import { useEffect, useEffectEvent } from 'react'
import { formatPoint, type Point } from '../../pictures/common/geometry.ts'
import { type DragListener, trackDrags } from '../../pictures/ring/gestures/track-drags.ts'
import './pointer-trail.css'

const SURFACES = '.presentation > :not(footer), .speaker-slide, .ring-pane'
/** The controls for which a drag has a meaning of its own. */
const CONTROLS = 'input, textarea, select, canvas, [role=slider], .logs-scrollbar, .dialog, .presenter-only'

/**
 * While `isOn`, a drag on the slide leaves a fading trail, unless it holds something on the ring.
 * @param onDraw Gets each new piece of the trail, in the viewport's CSS pixels.
 */
export function usePointerTrail(isOn: boolean, onDraw?: (piece: readonly Point[]) => void): void {
  const onPress = useEffectEvent(({ target, pointerId }: PointerEvent): DragListener | null => {
    if (!(target instanceof Element) || !target.closest(SURFACES) || target.closest(CONTROLS)) return null
    const ring = target.closest('.ring-pane')
    return {
      isHolding: () => false,
      onChange(path) {
        if (path.length === 1 || ring?.hasPointerCapture(pointerId)) return
        const piece = path.slice(-2).map(({ x, y }) => ({ x: x - scrollX, y: y - scrollY }))
        drawTrail(piece)
        onDraw?.(piece)
      },
      onEnd() {},
    }
  })
  useEffect(() => {
    const mounted = new AbortController()
    if (isOn) trackDrags(document.body, onPress, mounted.signal)
    return () => mounted.abort()
  }, [isOn])
}

/** Draws a piece of a trail through points of the viewport. It fades and removes itself, so it needs no state. */
export function drawTrail(piece: readonly Point[]): void {
  const layer = document.querySelector('.pointer-trail') ?? appendSvg(document.body, 'svg')
  layer.classList.add('pointer-trail')
  const line = appendSvg(layer, 'path')
  line.setAttribute('d', `M${piece.map(formatPoint).join('L')}`)
  line.addEventListener('animationend', () => (layer.childElementCount > 1 ? line : layer).remove())
}

const appendSvg = (parent: Element, tag: string): Element =>
  parent.appendChild(document.createElementNS('http://www.w3.org/2000/svg', tag))
