import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { TIMELINE_TILE_WIDTH_PX } from '../model/tiles.ts'
import { TileLayer } from './tile-layer.ts'

const SCALE = { height: 200, ratio: 1, microsPerPixel: 100 }
const TILE_MICROS = TIMELINE_TILE_WIDTH_PX * SCALE.microsPerPixel
const createElement = vi.fn(() => ({ getContext: () => ({ scale: () => undefined }) }))

beforeEach(() => void vi.spyOn(document, 'createElement').mockImplementation(createElement as never))
afterEach(() => vi.unstubAllGlobals())

function createLayer() {
  const layer = new TileLayer()
  layer.reset(SCALE)
  /** Shows three tiles from `index` on, and returns the indexes of those that are drawn. */
  const show = (index: number, time = 0) => {
    const drawn: number[] = []
    const view = { start: index * TILE_MICROS, width: 2 * TIMELINE_TILE_WIDTH_PX }
    layer.redraw(view, time, (_, { start }) => drawn.push(start / TILE_MICROS))
    return drawn
  }
  return { layer, show }
}

test('scrolling draws only the tiles that come into view', () => {
  const { show } = createLayer()
  expect([show(0), show(0), show(1), show(0)]).toEqual([[0, 1, 2], [], [3], []])
})

test('a changed tile is redrawn after a pause, or at once if that is asked for', () => {
  const { layer, show } = createLayer()
  show(0)
  layer.invalidate(1.5 * TILE_MICROS, 1.6 * TILE_MICROS)
  expect([show(0, 10), layer.hasPending]).toEqual([[], true])
  expect([show(0, 100), layer.hasPending]).toEqual([[1], false])
  layer.invalidate(1.5 * TILE_MICROS, Infinity, true)
  expect(show(0, 110)).toEqual([1, 2])
})

test('scrolling and zooming reuse the same tile canvases', () => {
  createElement.mockClear()
  const { layer, show } = createLayer()
  for (let index = 0; index < 50_000; index += 1000) show(index)
  layer.reset({ ...SCALE, microsPerPixel: 50 })
  show(1)
  expect(createElement).toHaveBeenCalledTimes(3)
})
