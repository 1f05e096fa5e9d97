import { afterEach, expect, test, vi } from 'vitest'
import { layoutOf } from './layout.ts'
import type { Palette } from './palette.ts'
import { TILE_WIDTH } from './tiles.ts'
import { type Look, TimelinePainting } from './timeline-painting.ts'

afterEach(() => vi.unstubAllGlobals())

/** Counts the pictures that are made. Nothing is drawn on them. */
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

const look: Look = {
  width: 2 * TILE_WIDTH,
  height: 200,
  ratio: 1,
  perPixel: 100,
  layout: layoutOf(200, 5),
  palette: {} as Palette,
  marks: [],
}

test('however far the window goes, the timeline draws on the same few tiles', () => {
  const sheets = countSheets()
  const painting = new TimelinePainting({ getContext: () => null } as never)
  painting.take({ kind: 'look', look })
  const goTo = (place: number) => {
    painting.take({ kind: 'show', start: place * TILE_WIDTH * 100, known: 0, playhead: 0, stressed: [] })
    for (const one of [place, place + 1, place + 2])
      painting.take({ kind: 'messages', place: one, lines: new Float32Array() })
  }
  goTo(0)
  goTo(1000)
  const { made } = sheets
  expect(made).toBeGreaterThan(0)
  for (let place = 2000; place < 50_000; place += 1000) goTo(place)
  painting.take({ kind: 'look', look: { ...look, perPixel: 50 } })
  goTo(1)
  expect(sheets.made).toBe(made)
})
