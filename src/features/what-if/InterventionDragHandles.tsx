import { type KeyboardEvent, type RefObject, useEffect, useRef } from 'react'
import { describeIntervention } from '#content/narration/interventions.ts'
import type { Micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import { formatMillisWithoutUnit } from '#ui/components/format.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { timelineCamera } from '#ui/debugger/timeline/camera.ts'
import { useTimelineMarkerPositions } from '#ui/debugger/timeline/use-marker-positions.ts'
import { useChanges } from './hooks.ts'
import { rescheduleIntervention } from './state/actions.ts'
import './what-if.css'

/** How far each arrow key moves an intervention, in µs of simulated time. */
const KEY_OFFSET_MICROS: Readonly<Record<string, number>> = { ArrowLeft: -1000, ArrowRight: 1000 }
const SHIFT_KEY_FACTOR = 10
const MICROS_PER_MS = 1000

/**
 * Timeline handles that move the what-if interventions to other times, with the pointer or the arrow keys. The run
 * updates during the drag.
 */
export function InterventionDragHandles() {
  const { added } = useChanges()
  const box = useRef<HTMLDivElement>(null)
  useTimelineMarkerPositions(box)
  return (
    <div className="what-if-handles" ref={box}>
      {added.map((item, i) => (
        <Handle key={i} item={item} />
      ))}
    </div>
  )
}

function Handle({ item }: { item: ScriptItem }) {
  const run = useRun()
  const handle = useRef<HTMLDivElement>(null)
  const move = (at: number, coalesce: boolean) =>
    rescheduleIntervention(run, item, Math.max(0, Math.round(at)) as Micros, coalesce)
  useDrag(handle, (x, coalesce) => move(timelineCamera.timeAt(x), coalesce))
  const onKey = (event: KeyboardEvent) => {
    const offset = KEY_OFFSET_MICROS[event.key]
    if (offset === undefined) return
    event.preventDefault()
    // The moves of a key that is held down are undone together.
    move(item.at + offset * (event.shiftKey ? SHIFT_KEY_FACTOR : 1), event.repeat)
  }
  return (
    <div
      className="what-if-handle"
      ref={handle}
      data-at={item.at}
      role="slider"
      tabIndex={0}
      aria-label={t('Intervention time: {intervention}', { intervention: describeIntervention(item.act) })}
      aria-valuemin={0}
      aria-valuenow={item.at / MICROS_PER_MS}
      aria-valuetext={`${formatMillisWithoutUnit(item.at)} ms`}
      title={t('Drag to change the time')}
      onKeyDown={onKey}
    />
  )
}

/**
 * Makes an element draggable, and reports the pointer's x position (px) within its parent. Every move but the
 * first is flagged with `coalesce`, so that the whole drag can be undone at once.
 */
function useDrag(
  handle: RefObject<HTMLElement | null>,
  onDrag: (x: number, coalesce: boolean) => void,
): void {
  // Each move renders a new `onDrag`. The listeners read it from a ref, so that they can stay for the whole drag.
  const latestOnDrag = useRef(onDrag)
  useEffect(() => {
    latestOnDrag.current = onDrag
  })
  useEffect(() => {
    const element = handle.current
    if (element === null) return
    const controller = new AbortController()
    let hasMoved = false
    // Both listeners stop propagation, or the timeline would move its playhead too.
    const on = (kind: 'pointerdown' | 'pointermove', listener: (event: PointerEvent) => void) =>
      element.addEventListener(kind, listener, { signal: controller.signal })
    on('pointerdown', (event) => {
      event.stopPropagation()
      hasMoved = false
      element.setPointerCapture(event.pointerId)
    })
    on('pointermove', (event) => {
      event.stopPropagation()
      const track = element.parentElement?.getBoundingClientRect()
      if (track === undefined || !element.hasPointerCapture(event.pointerId)) return
      latestOnDrag.current(event.clientX - track.left, hasMoved)
      hasMoved = true
    })
    return () => controller.abort()
  }, [handle])
}
