import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { serverId } from '#core/base/ids.ts'
import { boxAround, boxesOverlap, distanceToBox } from '../../common/geometry.ts'
import { getChipsBox } from './chips.ts'
import { getCrownBox, getOuterRadius } from './glyph-metrics.ts'
import { layOutPartition } from './partition-layout.ts'
import { measureSpacing } from './polygon.ts'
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

/** No chip, and the chip that names the majority on one, two and three lines. */
const PHONE_CHIPS = [null, { width: 119, height: 24 }, { width: 146, height: 37 }, { width: 146, height: 51 }]

test.for(range(2, 10))('on a phone, %i servers stay apart and uncovered, whole or split', (count) => {
  const ids = range(count).map((i) => serverId(i + 1))
  const splitAt = (size: number) =>
    [ids.slice(0, size), ids.slice(size)].map((servers) => ({ servers, ring: servers }))
  // The ring's height while the logs have the room, and while the ring has it.
  for (const height of [Math.max(145, 80 + 10 * count), 246])
    for (const chips of PHONE_CHIPS) {
      const name = JSON.stringify({ height, chips })
      const whole = computeRingLayout(count, { width: 390, height, minFontSize: 11, chips })
      expect(measureSpacing(whole.servers) / whole.radius, name).toBeGreaterThan(2.6)
      const splits = range(1, count).map((size) => layOutPartition(whole, splitAt(size), chips).layout)
      for (const { servers, clients, radius } of [whole, ...splits]) {
        expect(measureSpacing(servers), name).toBeGreaterThan(2 * getOuterRadius(radius))
        const boxes = [
          ...clients.map((client) => boxAround(client, client)),
          ...(chips ? [getChipsBox(whole, chips)] : []),
        ]
        const covered = servers.filter((at) =>
          boxes.some((box) => distanceToBox(at, box) < radius || boxesOverlap(getCrownBox(at, radius), box)),
        )
        expect(covered, name).toEqual([])
      }
    }
})
