import { afterEach, expect, test, vi } from 'vitest'
import { computeTimelineLayout } from '../model/layout.ts'
import { TIMELINE_TILE_WIDTH_PX } from '../model/tiles.ts'
import type { TimelinePalette } from './palette.ts'
import { type TimelineRenderConfig, TimelineRenderer } from './timeline-renderer.ts'

afterEach(() => vi.unstubAllGlobals())

/** Stubs OffscreenCanvas and counts its instances. */
function countCanvases(): { made: number } {
  const count = { made: 0 }
  const context = new Proxy({}, { get: () => () => undefined, set: () => true })
  class FakeCanvas {
    constructor() {
      count.made++
    }
    getContext = () => context
  }
  vi.stubGlobal('OffscreenCanvas', FakeCanvas)
  return count
}

const config: TimelineRenderConfig = {
  width: 2 * TIMELINE_TILE_WIDTH_PX,
  height: 200,
  ratio: 1,
  microsPerPixel: 100,
  layout: computeTimelineLayout(200, 5),
  palette: {} as TimelinePalette,
  marks: [],
}

test('scrolling and zooming reuse the same tile canvases', () => {
  const canvases = countCanvases()
  const renderer = new TimelineRenderer({ getContext: () => null } as never)
  renderer.receive({ kind: 'configure', config })
  const goTo = (index: number) => {
    renderer.receive({
      kind: 'show',
      start: index * TIMELINE_TILE_WIDTH_PX * 100,
      simulatedUntil: 0,
      playhead: 0,
      highlights: [],
    })
    for (const tile of [index, index + 1, index + 2])
      renderer.receive({ kind: 'messages', index: tile, lines: new Float32Array() })
  }
  goTo(0)
  goTo(1000)
  const { made } = canvases
  expect(made).toBeGreaterThan(0)
  for (let index = 2000; index < 50_000; index += 1000) goTo(index)
  renderer.receive({ kind: 'configure', config: { ...config, microsPerPixel: 50 } })
  goTo(1)
  expect(canvases.made).toBe(made)
})
