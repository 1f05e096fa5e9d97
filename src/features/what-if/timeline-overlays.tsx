import { type KeyboardEvent, type RefObject, useEffect, useRef } from 'react'
import {
  findServerStatusDiffIntervals,
  type ServerStatusDiffInterval,
} from '#analysis/compare/status-diff.ts'
import { describeIntervention } from '#content/narration/interventions.ts'
import type { Micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import { requestRedraw } from '#engine/client/run/frame-loop.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { presentationMinFontSize } from '#ui/cluster/ring/layout/ring-layout.ts'
import { timelineCamera } from '#ui/cluster/timeline/camera.ts'
import { computeTimelineLayout, serverLaneY } from '#ui/cluster/timeline/model/layout.ts'
import { useTimelineMarkerPositions } from '#ui/cluster/timeline/use-marker-positions.ts'
import { formatMillisWithoutUnit } from '#ui/components/format.ts'
import { useElementSize } from '#ui/hooks/browser.ts'
import { useRun, useThrottledRunState } from '#ui/hooks/run-context.ts'
import { useComparedRunsSelector, useRunComparison, useWhatIfChangeSummary } from './hooks.ts'
import { rescheduleIntervention } from './state/actions.ts'
import type { RunComparison } from './state/comparison.ts'

/** The width that a ≠ sign needs on the timeline. Narrower difference markers omit the sign. */
const SIGN_WIDTH_PX = 13

/** Underlines each server's timeline lane wherever its status differs between the two runs. */
export function TimelineDifferenceMarkers() {
  const comparison = useRunComparison()
  const run = useRun()
  const presenting = useUiState(isPresenting)
  const servers = useThrottledRunState(({ frame }) => frame?.servers.length ?? 0)
  const divergent = useComparedRunsSelector(() => findDivergentIntervals(comparison))
  const box = useRef<HTMLDivElement>(null)
  const signWidth = presenting ? presentationMinFontSize() : SIGN_WIDTH_PX
  // Any render may add marks that have no position yet.
  useEffect(requestRedraw)
  useEffect(
    () =>
      run.player.onTick((now) => {
        for (const line of box.current?.children ?? []) {
          if (!(line instanceof HTMLElement)) continue
          const [stroke, sign] = line.children
          if (!(stroke instanceof HTMLElement && sign instanceof HTMLElement)) continue
          const { from, to } = line.dataset
          const left = Math.max(0, timelineCamera.xOf(Number(from)))
          const right = Math.min(timelineCamera.width, timelineCamera.xOf(Math.min(Number(to), now)))
          line.hidden = right <= left
          line.style.transform = `translateX(${left}px)`
          stroke.style.transform = `scaleX(${Math.max(0, right - left)})`
          sign.hidden = right - left < signWidth
        }
      }),
    [run.player.onTick, signWidth],
  )
  const { height } = useElementSize(box, { height: 190 })
  const layout = computeTimelineLayout(height, servers, presenting)
  // A server that exists only in the other run has no lane here.
  const intervals = divergent.filter(({ server }) => server <= servers)
  return (
    <div className="what-if-lanes" ref={box}>
      {intervals.map(({ server, from, to }) => (
        <div
          key={`${server} ${from}`}
          data-from={from}
          data-to={to}
          style={{ top: serverLaneY(layout, server) + 5 }}
        >
          <i />
          <b>≠</b>
        </div>
      ))}
    </div>
  )
}

/** Returns the intervals, up to the playhead, in which a server's status differs between the two runs. */
const findDivergentIntervals = ({ original, variant }: RunComparison): readonly ServerStatusDiffInterval[] =>
  // The variant has no records until its worker first responds.
  variant.records.statusChanges.length === 0
    ? []
    : findServerStatusDiffIntervals(
        original.records.statusChanges,
        variant.records.statusChanges,
        Math.floor(original.player.now) as Micros,
      )

const KEY_STEP_MICROS = 1000

/** Timeline handles for dragging the what-if interventions to other times. The run updates during the drag. */
export function InterventionDragHandles() {
  const { interventions } = useWhatIfChangeSummary()
  const box = useRef<HTMLDivElement>(null)
  useTimelineMarkerPositions(box)
  return (
    <div className="what-if-handles" ref={box}>
      {interventions.map((item, i) => (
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
    const by = event.key === 'ArrowRight' ? KEY_STEP_MICROS : event.key === 'ArrowLeft' ? -KEY_STEP_MICROS : 0
    if (by === 0) return
    event.preventDefault()
    move(item.at + by * (event.shiftKey ? 10 : 1), event.repeat)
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
      aria-valuenow={item.at / 1000}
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
  const latest = useRef(onDrag)
  useEffect(() => {
    latest.current = onDrag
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
      latest.current(event.clientX - track.left, hasMoved)
      hasMoved = true
    })
    return () => controller.abort()
  }, [handle])
}
