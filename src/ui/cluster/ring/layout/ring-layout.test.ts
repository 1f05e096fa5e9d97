import { expect, test } from 'vitest'
import { boxAround, boxesOverlap, distanceToBox } from '../../scene/geometry.ts'
import { computeRingLayout } from './ring-layout.ts'
import { getChipCorner } from './spots.ts'

test.each([
  { name: 'a laptop', width: 614, height: 490, minFontSize: 12 },
  { name: 'one side of a comparison', width: 683, height: 230, minFontSize: 12 },
  { name: 'a phone', width: 390, height: 310, minFontSize: 12 },
  { name: 'a comparison on a phone', width: 390, height: 210, minFontSize: 12 },
  { name: 'present mode', width: 690, height: 470, minFontSize: 20 },
])('on $name, no client lies under the status chips or on a server', (pane) => {
  for (let count = 1; count <= 9; count++) {
    const layout = computeRingLayout(count, pane)
    for (const box of layout.clients.map((client) => boxAround(client, client))) {
      expect(boxesOverlap(box, getChipCorner(layout)), `${count} servers`).toBe(false)
      const nearest = Math.min(...layout.servers.map((at) => distanceToBox(at, box)))
      expect(nearest, `${count} servers`).toBeGreaterThan(layout.radius)
    }
  }
})
