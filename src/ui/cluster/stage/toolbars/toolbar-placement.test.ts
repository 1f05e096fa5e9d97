import { expect, test } from 'vitest'
import { SERVER_DISC_RADIUS } from '../layout/glyph-metrics.ts'
import { computeStageLayout, defaultStageInsets } from '../layout/stage-layout.ts'
import {
  listAreasToolbarShouldAvoid,
  overlapArea,
  positionServerToolbar,
  SERVER_TOOLBAR_SIZE_PX,
  serverToolbarBounds,
} from './toolbar-placement.ts'

const insets = { top: 50, bottom: 78 }
const COUNTS = [1, 2, 3, 4, 5, 6, 7, 8, 9]

function coveredBy(servers: number, width: number, height: number): number[] {
  const layout = computeStageLayout(servers, width, height, insets)
  const obstacles = listAreasToolbarShouldAvoid(layout)
  return layout.servers.map((_, i) => {
    const box = serverToolbarBounds(positionServerToolbar(layout, i + 1))
    return obstacles.reduce((sum, obstacle) => sum + overlapArea(box, obstacle), 0)
  })
}

test.for(COUNTS)('the toolbar covers nothing with %i servers', (servers) => {
  for (const covered of coveredBy(servers, 880, 611)) expect(covered).toBe(0)
  for (const covered of coveredBy(servers, 2340, 1780)) expect(covered).toBe(0)
})

test('on a phone, the toolbar does not cover the top server’s crown', () => {
  for (const servers of [1, 2, 3, 5, 7, 8, 9]) {
    const layout = computeStageLayout(servers, 390, 485, defaultStageInsets(390))
    const y = layout.servers[0]?.y ?? 0
    const crown = y - (SERVER_DISC_RADIUS + 25) * layout.scale
    const { top, bottom } = serverToolbarBounds(positionServerToolbar(layout, 1))
    expect(bottom <= crown || top > y).toBe(true)
    expect(top).toBeGreaterThanOrEqual(40)
  }
})

test('on side-by-side phone stages, the toolbar does not cover its server', () => {
  const layout = computeStageLayout(5, 390, 232, {
    ...defaultStageInsets(390),
    top: 22,
    reclaimableTop: 0,
    bottom: 22,
    hintHeight: 0,
  })
  for (const [i, { x, y }] of layout.servers.entries()) {
    const box = serverToolbarBounds(
      positionServerToolbar(layout, i + 1, { hasBadges: false, boxes: [], isSideBySide: true }),
    )
    const middle = { left: x - 12, top: y - 12, right: x + 12, bottom: y + 12 }
    expect(overlapArea(box, middle)).toBe(0)
    expect(box.top).toBeGreaterThanOrEqual(0)
    expect(box.bottom).toBeLessThanOrEqual(232)
  }
})

test('the toolbar avoids chips and voter set badges', () => {
  const layout = computeStageLayout(9, 782, 520, defaultStageInsets(782, 1))
  const bare = serverToolbarBounds(positionServerToolbar(layout, 9))
  const chip = { ...bare, bottom: bare.top + 10 }
  expect(overlapArea(bare, chip)).toBeGreaterThan(0)
  const moved = serverToolbarBounds(positionServerToolbar(layout, 9, { hasBadges: true, boxes: [chip] }))
  for (const obstacle of [chip, ...listAreasToolbarShouldAvoid(layout, true)])
    expect(overlapArea(moved, obstacle)).toBe(0)
})

test.for(COUNTS)(
  'on a small stage with %i servers, the toolbar stays in bounds and covers little',
  (servers) => {
    const [width, height] = [360, 458]
    const maxCovered = (SERVER_TOOLBAR_SIZE_PX.width * SERVER_TOOLBAR_SIZE_PX.height) / 4
    for (const covered of coveredBy(servers, width, height)) expect(covered).toBeLessThan(maxCovered)
    const layout = computeStageLayout(servers, width, height, insets)
    for (const [i] of layout.servers.entries()) {
      const { left, top, right, bottom } = serverToolbarBounds(positionServerToolbar(layout, i + 1))
      expect(Math.min(left, top)).toBeGreaterThanOrEqual(0)
      expect(right).toBeLessThanOrEqual(width)
      expect(bottom).toBeLessThanOrEqual(height)
    }
  },
)
