import { useEffect, useRef } from 'react'
import type { StatusDiffInterval } from '../../analysis/compare/status-diff.ts'
import { requestRedraw } from '../../engine/client/run/frame-loop.ts'
import { isPresenting, useUiState } from '../../services/ui-state/page.ts'
import { presentationMinFontSize } from '../../ui/cluster/stage/layout/stage-layout.ts'
import { timelineCamera } from '../../ui/cluster/timeline/camera.ts'
import { computeTimelineLayout, serverLaneY } from '../../ui/cluster/timeline/model/layout.ts'
import { useRun, useThrottledRunState } from '../../ui/hooks/run-context.ts'
import { useElementSize } from '../../ui/hooks/use-element-size.ts'
import { findDivergentIntervals } from './state/lanes.ts'
import { useBothRunsSelector, useRunComparison } from './use-pair.ts'

/** Intervals narrower than this get no ≠ sign. */
const SIGN_WIDTH_PX = 13

/** Underlines each server's timeline lane wherever its status differs between the two runs. */
export function TimelineDifferenceMarkers() {
  const pair = useRunComparison()
  const run = useRun()
  const presenting = useUiState(isPresenting)
  const servers = useThrottledRunState(({ frame }) => frame?.servers.length ?? 0)
  const text = useBothRunsSelector(() => JSON.stringify(findDivergentIntervals(pair)))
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
  const stretches = (JSON.parse(text) as readonly StatusDiffInterval[]).filter(
    ({ server }) => server <= servers,
  )
  return (
    <div className="what-if-lanes" ref={box}>
      {stretches.map(({ server, from, to }) => (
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
