import { afterEach, expect, test, vi } from 'vitest'
import { computeTimelineLayout } from './layout.ts'
import type { TimelinePalette } from './palette.ts'
import { TILE_WIDTH_PX } from './tiles.ts'
import { type TimelineRenderConfig, TimelineRenderer } from './timeline-painting.ts'

afterEach(() => vi.unstubAllGlobals())

/** Stubs OffscreenCanvas and counts its instances. */
function countSheets(): { made: number } {
  const count = { made: 0 }
  const pen = new Proxy({}, { get: () => () => undefined, set: () => true })
  class Sheet {
    constructor() {
      count.made++
    }
    getContext = () => pen
  }
  vi.stubGlobal('OffscreenCanvas', Sheet)
  return count
}

const look: TimelineRenderConfig = {
  width: 2 * TILE_WIDTH_PX,
  height: 200,
  ratio: 1,
  perPixel: 100,
  layout: computeTimelineLayout(200, 5),
  palette: {} as TimelinePalette,
  marks: [],
}

test('scrolling and zooming reuse the same tile canvases', () => {
  const sheets = countSheets()
  const painting = new TimelineRenderer({ getContext: () => null } as never)
  painting.receive({ kind: 'look', look })
  const goTo = (place: number) => {
    painting.receive({
      kind: 'show',
      start: place * TILE_WIDTH_PX * 100,
      known: 0,
      playhead: 0,
      stressed: [],
    })
    for (const one of [place, place + 1, place + 2])
      painting.receive({ kind: 'messages', place: one, lines: new Float32Array() })
  }
  goTo(0)
  goTo(1000)
  const { made } = sheets
  expect(made).toBeGreaterThan(0)
  for (let place = 2000; place < 50_000; place += 1000) goTo(place)
  painting.receive({ kind: 'look', look: { ...look, perPixel: 50 } })
  goTo(1)
  expect(sheets.made).toBe(made)
})
