import { expect, test } from 'vitest'
import { micros, serverId } from '#core/base/ids.ts'
import { distributeServers, type Topology } from '#core/simulation/model/topology.ts'
import { overlapArea } from './free-space.ts'
import { isInsidePolygon } from './polygon.ts'
import { layOutRing } from './topology-layout.ts'

const NAMES = ['Virginia', 'Oregon', 'Ireland', 'Tokyo', 'Sydney']

/** Returns sites whose servers are not consecutive, with C1 in the last site and C2 next to S1. */
function createTopology(servers: number, siteCount: number): Topology {
  const names = NAMES.slice(0, siteCount)
  const ids = Array.from({ length: servers }, (_, i) => serverId(i + 1))
  const listed = names.map((name, i) => ({ name, servers: i === 0 ? ids.slice(-1) : [] }))
  return {
    sites: distributeServers(listed, ids),
    latencies: names.map((a) => names.map((b) => micros(a === b ? 500 : 40_000))),
    disconnected: [],
    clients: Object.fromEntries([
      [11, { kind: 'site', site: names.at(-1) ?? '' }],
      [12, { kind: 'server', server: serverId(1) }],
    ]),
  }
}

test.for([
  ['a laptop', 500, 450, 11],
  ['a phone', 390, 484, 11],
  ['a wide pane', 1100, 340, 11],
  ['present mode', 690, 540, 20],
] as const)(
  'on %s, everything is drawn inside its own site and no other',
  { tags: 'slow' },
  ([, width, height, minFontSize]) => {
    for (const serverCount of [1, 2, 3, 5, 9])
      for (const siteCount of [1, 2, 3, 5]) {
        const topology = createTopology(serverCount, siteCount)
        const layout = layOutRing({ serverCount, topology }, { width, height, minFontSize })
        const sitesAt = (point: { x: number; y: number }) =>
          layout.sites.flatMap(({ name, outline }) => (isInsidePolygon(point, outline) ? [name] : [])).join()
        const siteOf = (id: number) =>
          topology.sites.find((site) => site.servers.includes(serverId(id)))?.name
        const context = `${serverCount} servers in ${siteCount} sites`
        expect(layout.servers.map(sitesAt), context).toEqual(layout.servers.map((_, i) => siteOf(i + 1)))
        expect(
          layout.sites.map(({ label }) => sitesAt(label)),
          context,
        ).toEqual(NAMES.slice(0, siteCount))
        expect(layout.clients.map(sitesAt), context).toEqual([NAMES[siteCount - 1], siteOf(1)])
        if (siteCount > 3) continue
        expect(layout.latencyLabels, context).toHaveLength((siteCount * (siteCount - 1)) / 2)
        const labels = [...layout.sites.map(({ label }) => label), ...layout.latencyLabels]
        const discs = layout.servers.map((at) => ({
          ...at,
          width: 2 * layout.radius,
          height: 2 * layout.radius,
        }))
        const covering = labels.filter((a) =>
          [...labels, ...discs].some((b) => a !== b && overlapArea(a, b) > 0),
        )
        expect(covering, context).toEqual([])
      }
  },
)

test('a client without a place is drawn outside all sites', () => {
  const topology = { ...createTopology(5, 2), clients: {} }
  const { clients, sites } = layOutRing(
    { serverCount: 5, topology },
    { width: 390, height: 484, minFontSize: 11 },
  )
  expect(clients.filter((at) => sites.some(({ outline }) => isInsidePolygon(at, outline)))).toEqual([])
})

test('a client at a site that a partition divides stands on neither side, and no name of a site reaches the wall', {
  tags: 'slow',
}, () => {
  const topology = createTopology(5, 2)
  const apart = topology.sites.flatMap(({ servers }) => servers.slice(0, 1))
  const sides = [apart, topology.sites.flatMap(({ servers }) => servers.slice(1))]
  const layout = layOutRing({ serverCount: 5, topology, sides }, { width: 390, height: 150, minFontSize: 11 })
  const wallX = layout.walls[0]?.a.x ?? expect.unreachable()
  expect(layout.clients[0]?.x).toBe(wallX)
  expect(layout.sites.map(({ label }) => Math.abs(label.x - wallX) > label.width / 2)).toEqual([
    true,
    true,
    true,
    true,
  ])
})
